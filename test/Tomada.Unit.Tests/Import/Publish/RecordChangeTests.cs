using Tomada.Import.Publishing;
using Tomada.Ledger;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Import.Tests.Publish;

/// <summary>The comparison that the command, spreadsheets, imports and backends share.</summary>
public sealed class RecordChangeTests
{
    private readonly LedgerWorld _world = WithStations();
    private readonly PutEvse _evse = Plug(Evse(A));

    [Fact]
    public void Equal_records_need_no_transaction() => Assert.All<Body>(
        [new PutTariff(TariffOf(A), Price), Site(A), _evse],
        each => Assert.False(Compare(each).IsNeeded));

    [Fact]
    public void A_changed_record_differs_and_is_not_new() => Assert.All<Body>(
        [Site(A) with { Name = "Other" }, _evse with { Label = "Other" }],
        each => Assert.True(Compare(each) is { Differs: true, IsNew: false, RepricesEvse: false }));

    [Fact]
    public void Another_tariff_reprices_an_EVSE() =>
        Assert.True(Compare(_evse with { Tariff = new(A, "night") }).RepricesEvse);

    [Fact]
    public void A_withdrawn_EVSE_is_new_although_the_ledger_keeps_it_for_a_reservation()
    {
        _world.Confirm(B, Leg(_evse.Evse, slot: 0));
        _world.SubmitAll(A, [new WithdrawEvse(_evse.Evse)]);

        Assert.True(_world.State.Evses[_evse.Evse].IsWithdrawn);
        Assert.True(Compare(_evse) is { IsNew: true, Differs: false });
    }

    private RecordChange Compare(Body wanted) => RecordChange.Of(_world.State, wanted);
}
