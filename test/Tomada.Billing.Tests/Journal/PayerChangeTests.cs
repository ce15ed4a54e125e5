using Tomada.Charging;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

/// <summary>While staff change a session's payer, never two payers owe it.</summary>
public sealed class PayerChangeTests : IAsyncDisposable
{
    private readonly JournalWorld _world = new();

    private SessionReview Review => _world.Network.Cpo.Review;

    private PaymentRequests Requests => _world.Network.EmspNode.Emsp.Requests;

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

    [Theory]
    [InlineData(null, (int)Payer.OwnDriver)]
    [InlineData(null, (int)Payer.Member)]
    [InlineData((int)Payer.Member, (int)Payer.OwnDriver)]
    [InlineData((int)Payer.OwnDriver, (int)Payer.Member)]
    [InlineData((int)Payer.OwnDriver, (int)Payer.Partner)]
    [InlineData((int)Payer.Guest, (int)Payer.OwnDriver)]
    public async Task A_repeated_change_of_payer_changes_nothing(int? first, int next)
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync((Payer?)first, 10);
        BillChanges change = new(Amount: new(1_500, Currency.Brl), Card: CardOf(next));
        await DecideAsync(session, change);
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        await AssertRepeatsAsync(session, change);

        await AcceptAsync();
        await AssertRepeatsAsync(session, change);
        await _world.RestartAsync(CpoId);
        await AssertRepeatsAsync(session, change);
        CompanyId home = next == (int)Payer.Member ? EmspId : CpoId;
        await AssertRepeatsAsync(session, new(Payer: home));

        Assert.Equal((home, 1_500), (Find(session).Home, Find(session).Cost?.Amount));
        Assert.False(Find(session).NeedsReview);
        Assert.Empty(Requests.List());
    }

    [Fact]
    public async Task Another_card_or_amount_of_the_same_eMSP_is_no_repetition()
    {
        await _world.OpenAsync();
        _world.Network.CpoNode.Cards.Add(new("0CA10CA1", Driver: "caio"));
        CpoSession session = await _world.ChargeAsync(null, 10);
        await ChangeAsync(session, Payer.OwnDriver);
        await _world.PassAsync(TimeSpan.FromMinutes(5));

        await DecideAsync(session, new(Card: "0CA10CA1"));
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        Assert.Equal((0, 2_500), (OwedBy("bia"), OwedBy("caio")));

        await DecideAsync(session, new(Amount: new(1_000, Currency.Brl), Card: "0CA10CA1"));
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        Assert.Equal((0, 1_000), (OwedBy("bia"), OwedBy("caio")));

        await ChangeAsync(session, Payer.OwnDriver);
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        Assert.Equal((1_400, 0), (OwedBy("bia"), OwedBy("caio")));

        await _world.Network.Time.RunAsync(Review.WriteOffAsync(session.Id, null));
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        await ChangeAsync(session, Payer.OwnDriver);
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        Assert.Equal((1_400, 0), (OwedBy("bia"), OwedBy("caio")));
    }

    [Theory]
    [InlineData((int)Payer.Member)]
    [InlineData((int)Payer.Partner)]
    public async Task The_former_driver_counts_neither_the_session_nor_its_energy(int next)
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync(Payer.OwnDriver, 10);

        await ChangeAsync(session, (Payer)next);
        await _world.PassAsync(TimeSpan.FromSeconds(30));
        await AcceptAsync();

        Assert.Empty((await _world.SearchAsync(CpoId, new(Driver: "bia"))).ReadAll());
        CompanyCharge receipt = Assert.Single(
            DriverCharges.List(_world.SourcesOf(CpoId), "bia", default, _world.Now, 10));
        Assert.Equal((ChargeState.WrittenOff, 0), (receipt.Status, receipt.EnergyWh));
        Assert.All(
            await _world.SumAsync(CpoId, new()),
            all => Assert.Equal((1, 10_000), (all.Sessions, all.EnergyWh)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData((int)Payer.Member)]
    [InlineData((int)Payer.Guest)]
    public async Task A_change_to_an_own_driver_returns_the_billed_session(int? first)
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync((Payer?)first, 10);

        CpoSession changed = await ChangeAsync(session, Payer.OwnDriver);

        Assert.Equal((CpoState.Recorded, false), (changed.State, changed.NeedsReview));
    }

    private CpoSession Find(CpoSession session) => _world.Network.Cpo.Store.Find(session.Id)!;

    private long OwedBy(string driver) =>
        Bills.Where(each => each.Item.Driver == driver).Sum(each => (each.Net + each.Tax).Amount);

    private async Task AcceptAsync()
    {
        foreach (WaitingRequest each in Requests.List())
        {
            Assert.True(await _world.Network.Time.RunAsync(Requests.AcceptAsync(each)));
        }

        await _world.PassAsync(TimeSpan.FromSeconds(30));
        await _world.PassAsync(TimeSpan.FromMinutes(5));
    }

    private async Task AssertRepeatsAsync(CpoSession session, BillChanges change)
    {
        (string, int) before = Describe();
        await DecideAsync(session, change);
        await _world.PassAsync(TimeSpan.FromMinutes(5));
        Assert.Equal(before, Describe());

        (string, int) Describe() => (
            Convert.ToHexString(CpoSession.Codec.Encode(Find(session))),
            _world.Network.CpoNode.Emsp.Bills.Read(rows => rows.Journal.List(0, 100)).Count);
    }

    private Task<CpoSession> ChangeAsync(CpoSession session, Payer payer) =>
        DecideAsync(session, new(Card: CardOf((int)payer)));

    private async Task<CpoSession> DecideAsync(CpoSession session, BillChanges changes)
    {
        ReviewResult result = await _world.Network.Time.RunAsync(
            Review.BillAsync(session.Id, null, null, null, changes));
        Assert.Null(result.Why);
        return result.Session;
    }
}
