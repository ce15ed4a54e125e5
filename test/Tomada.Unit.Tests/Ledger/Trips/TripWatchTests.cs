using Tomada.Ledger.Tests.Charging;
using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>Which period a trip's way leads to when several blocks net one.</summary>
public sealed class TripWatchTests
{
    private static readonly Digest s_reference = Digest.Of([1]);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();
    private readonly SessionId _session;
    private readonly TripWatch _watch;
    private LedgerState _state;

    public TripWatchTests()
    {
        Plug plug = Plug.Charged(
            _world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B, 2), slot: 0);
        _session = plug.Id;
        _world.Submit(LedgerWorld.A, new AcknowledgeCdr(_session));
        _watch = new TripWatch(_session.Leg.Trip);
        _world.Blocks.ForEach(block => StagesOf(block));
        _state = AcceptedCharges.AddTo(_world.State);
    }

    [Fact]
    public void What_is_accepted_while_a_period_is_netted_belongs_to_the_next()
    {
        Assert.Empty(Next(LedgerWorld.C, new ClosePeriod(1)));
        Assert.Equal(["acceptance"], Next(LedgerWorld.A, new AcceptCdr(_session)));
        Assert.Empty(Next());
        Assert.Equal(PeriodState.Closed, _state.Periods[1].State);
        Assert.Null(SettledIn);
        Assert.Empty(Pay(1));

        Assert.Equal(["netting"], Next(LedgerWorld.C, new ClosePeriod(2)));
        Assert.Equal(2, SettledIn);
        Assert.Equal(["payment"], Pay(2));
    }

    [Fact]
    public void What_was_accepted_before_belongs_to_it_however_many_blocks_it_takes()
    {
        Next(LedgerWorld.A, new AcceptCdr(_session));
        Assert.Empty(Next(LedgerWorld.C, new ClosePeriod(1)));
        Assert.Empty(Next());

        Assert.Equal(["netting"], Next());
        Assert.Equal(1, SettledIn);
        Assert.Equal(["payment"], Pay(1));
    }

    [Fact]
    public void A_disputed_charge_of_which_nothing_is_owed_belongs_to_none()
    {
        Next(LedgerWorld.A, new DisputeCdr(
            _session, DisputeReason.LessEnergy, s_reference, new Money(0, Currency.Brl)));
        Assert.Equal(["dispute"], Next(LedgerWorld.B, new CreditCdr(_session)));

        Next(LedgerWorld.C, new ClosePeriod(1));
        Next();
        Assert.Empty(Next());
        Assert.Equal(PeriodState.Closed, _state.Periods[1].State);
    }

    [Fact]
    public void What_is_accepted_behind_the_cut_off_in_its_block_belongs_to_the_next()
    {
        // Those of other companies come before the proposer's own.
        Assert.Equal(["acceptance"], Next(
            _world.Transaction(LedgerWorld.C, new ClosePeriod(1)),
            _world.Transaction(LedgerWorld.A, new AcceptCdr(_session))));
        Next();
        Assert.Empty(Next());

        Assert.Equal(["netting"], Next(LedgerWorld.C, new ClosePeriod(2)));
        Assert.Equal(2, SettledIn);
    }

    private int? SettledIn => _state.Standing(_state.Cdrs[_session]).SettledIn;

    /// <summary>Reports a payment of A or B, whose money the trip's is in.</summary>
    private string[] Pay(int period)
    {
        Payment payment = _state.Periods[period].Payments.First(
            each => each.From != LedgerWorld.C || each.To != LedgerWorld.C);
        return Next(payment.From, new ReportPayment(period, payment.Number, s_reference));
    }

    private string[] Next(CompanyId company, Body body) => Next(_world.Transaction(company, body));

    private string[] Next(params SignedTransaction[] transactions)
    {
        AppliedBlock block = BlockExecution.Build(
            _state, transactions, _state.Time.Plus(TimeSpan.FromSeconds(1)), LedgerWorld.A, [1],
            LedgerWorld.Verify);
        Assert.All(
            block.Entries.OfType<TransactionEntry>(),
            each => Assert.Equal(Outcome.Applied, each.Outcome));
        _state = block.After;
        return StagesOf(block);
    }

    private string[] StagesOf(AppliedBlock block) =>
    [
        .. block.Entries
            .Select((entry, i) => _watch.StageOf(entry, block.Transactions[i], block.Seal.Time))
            .OfType<string>(),
    ];
}
