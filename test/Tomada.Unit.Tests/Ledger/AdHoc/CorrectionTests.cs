using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.AdHoc;

/// <summary>Limits on revoking a CDR and reporting its session again.</summary>
public class CorrectionTests
{
    private static readonly Digest s_evidence = Digest.Of([7]);

    private LedgerWorld _world = OfFive();
    private AdHocSession _session;

    public CorrectionTests() => _session = new AdHocSession(_world);

    [Fact]
    public void An_open_dispute_continues_against_the_next_CDR()
    {
        ReportAndDispute();

        SessionId second = Correct(attempt: 2, energyWh: 19_000);

        Dispute dispute = _world.State.Of(Tables.Disputes)[second];
        Assert.Equal(
            (DisputeState.AwaitsOwner, DisputeReason.LessEnergy, s_evidence),
            (dispute.State, dispute.Reason, dispute.Evidence));
        Assert.Equal((Brl(3_800), Brl(1_000)), (dispute.Total, dispute.Admitted));
        _world.PassDays(3);
        Assert.Equal(Brl(1_000), ClearingRules.Exposure(_world.State, A, Currency.Brl));
    }

    [Fact]
    public void The_admitted_amount_is_not_disputed_and_does_not_clear_the_way_for_more()
    {
        ReportAndDispute();

        Assert.Equal(CdrState.Issued, StateOf(Correct(attempt: 2, energyWh: 5_000)));
        Assert.Equal(CdrState.Disputed, StateOf(Correct(attempt: 3, energyWh: 20_000)));
    }

    [Fact]
    public void A_withdrawn_dispute_does_not_come_back()
    {
        ReportAndDispute();
        _world.Apply(A, new WithdrawDispute(Correct(attempt: 2, energyWh: 19_000)));

        Assert.Equal(CdrState.Issued, StateOf(Correct(attempt: 3, energyWh: 19_000)));
    }

    [Fact]
    public void A_CPO_that_has_not_paid_the_refund_cannot_be_paid_again()
    {
        _session.ReportAndAccept();
        _world.Apply(C, new ClosePeriod(1));
        _world.Apply(B, new RevokeCharge(_session.Id));
        _world.Apply(B, new ClosePeriod(2));
        ReportCharge again = _session.Report with { Attempt = 2 };

        Assert.Equal(ReasonCode.RefundUnpaid, _world.ReasonOf(B, again));

        _world.Apply(B, new ReportPayment(2, 1, s_evidence));
        Assert.Equal(ReasonCode.RefundUnpaid, _world.ReasonOf(B, again));
        _world.Apply(A, new ConfirmPayment(2, 1, s_evidence));
        _world.Apply(B, again);
    }

    [Fact]
    public void Edition_3_nets_a_refund_first_and_allows_no_further_report_while_it_is_unpaid()
    {
        _world = OfFive(Rules.Default with { Edition = 3 });
        _session = new AdHocSession(_world);
        _session.ReportAndAccept();
        _world.Apply(C, new ClosePeriod(1));
        SessionId second = Correct(attempt: 2, energyWh: 20_000);
        _world.Apply(B, new ClosePeriod(2));
        _world.PassDays(3);
        _world.Apply(B, new ClosePeriod(3));
        _world.Apply(B, new RevokeCharge(second));

        Assert.Equal(
            ReasonCode.RefundUnpaid, _world.ReasonOf(B, _session.Report with { Attempt = 3 }));
    }

    private CdrState StateOf(SessionId id) => _world.State.Cdrs[id].State;

    private void ReportAndDispute()
    {
        _world.Apply(B, _session.Report);
        _world.Apply(
            A, new DisputeCdr(_session.Id, DisputeReason.LessEnergy, s_evidence, Brl(1_000)));
    }

    private SessionId Correct(int attempt, long energyWh)
    {
        ReportCharge report = _session.Report with
        {
            Attempt = attempt,
            Periods = [new(_session.At(0), Activity.Charging, energyWh)],
        };
        _world.Apply(B, new RevokeCharge(_session.Id with { Attempt = attempt - 1 }));
        _world.Apply(B, report);
        return report.Session;
    }
}
