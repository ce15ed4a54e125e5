using Tomada.Charging;
using Tomada.Node.Roaming.Cpo;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

/// <summary>While staff change a session's payer, never two payers owe it.</summary>
public sealed class PayerChangeTests : IAsyncDisposable
{
    private readonly JournalWorld _world = new();

    private SessionReview Review => _world.Network.Cpo.Review;

    private IEnumerable<JournalLine> Bills => _world.Network.CpoNode.Emsp.Bills
        .Read(rows => rows.Journal.List(0, 100))
        .Where(each => each.Account == JournalAccount.Drivers);

    private long DriversOwe => Bills.Sum(each => (each.Net + each.Tax).Amount);

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task An_own_driver_is_credited_while_another_member_still_decides()
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync(Payer.OwnDriver, 10);
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        Assert.NotEqual(0, DriversOwe);

        await ChangeAsync(session, Payer.Member);
        await _world.PassAsync(TimeSpan.FromMinutes(5));

        Assert.NotNull(_world.Network.Cpo.Store.Find(session.Id)!.Request);
        Assert.Equal((0, 0), (DriversOwe, Bills.Sum(each => each.EnergyWh)));
    }

    [Fact]
    public async Task A_decision_that_the_own_eMSP_is_booking_can_be_repeated_but_not_replaced()
    {
        await _world.OpenAsync();
        CpoSession asking = Preview(await _world.ChargeAsync(null, 10), Payer.OwnDriver).Session;
        await _world.PassAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(
            asking.Request!.Authorization,
            Preview(asking, Payer.OwnDriver).Session.Request!.Authorization);
        Assert.NotNull(Preview(asking, Payer.Partner).Why);

        ReviewResult Preview(CpoSession session, Payer payer) =>
            Review.Preview(session, null, null, new(Card: CardOf((int)payer)), null);
    }

    [Fact]
    public async Task A_change_to_a_partner_that_a_backup_had_not_finished_is_held()
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync(Payer.Member, 10);
        CpoSession asking = Review.Preview(
            session, null, null, new(Card: CardOf((int)Payer.Partner)), null).Session;
        CpoSession revoking = session.Apply(new CpoEvent.StaffWroteOff(true, false)) with
        {
            Decided = asking.Decided,
            Correction = asking.Correction,
        };
        Assert.NotNull(revoking.NextRequest);

        // Written past the workers, as if the backup had come before their next step.
        await _world.Network.Cpo.Store.SaveAsync(revoking);
        await _world.RestoreAsync(_world.Network.BackUp(CpoId), isComplete: false);

        CpoSession held = _world.Network.Cpo.Store.Find(session.Id)!;
        Assert.Equal(
            (CpoState.Held, HoldCode.MayBeInvoiced, null),
            (held.State, held.MainCause, held.Request));
    }

    private async Task ChangeAsync(CpoSession session, Payer payer) =>
        Assert.Null((await _world.Network.Time.RunAsync(
            Review.BillAsync(session.Id, null, null, null, new(Card: CardOf((int)payer))))).Why);
}
