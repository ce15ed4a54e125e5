using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Handlers;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Deciding;

public class BackgroundSubmissionTests
{
    private static readonly CancellationToken s_never = CancellationToken.None;
    private static readonly int s_firstRejectionTicks =
        (int)(SubmitLimits.RejectedMin / HandlerLimits.Tick);

    private readonly FakeTimeProvider _clock = new();
    private int _submitted;

    [Fact]
    public void What_got_into_no_block_rests_before_it_is_submitted_again()
    {
        LedgerSubmitter submitter = Submitter(() => new Submission(default, null, "busy"));
        submitter.TryStart("duty", new ClosePeriod(1), s_never);
        for (int i = 1; i < SubmitLimits.UndecidedMin / HandlerLimits.Tick; i++)
        {
            _clock.Advance(HandlerLimits.Tick);
            submitter.TryStart("duty", new ClosePeriod(1), s_never);
        }

        Assert.Equal(1, _submitted);
        _clock.Advance(HandlerLimits.Tick);
        submitter.TryStart("duty", new ClosePeriod(1), s_never);
        Assert.Equal(2, _submitted);
    }

    [Fact]
    public void What_a_rule_refused_rests_longer_each_time_and_is_not_given_up()
    {
        LedgerSubmitter submitter = Submitter(() => new Submission(
            default, Outcome.Refused(OutcomeCode.WrongState, "not open"), "refused"));
        List<int> triedAt = [];
        for (int tick = 0; tick < 10 * s_firstRejectionTicks; tick++)
        {
            int before = _submitted;
            submitter.TryStart("duty", new ClosePeriod(1), s_never);
            if (_submitted > before)
            {
                triedAt.Add(tick / s_firstRejectionTicks);
            }

            _clock.Advance(HandlerLimits.Tick);
        }

        Assert.Equal([0, 1, 3, 7], triedAt);
    }

    [Fact]
    public void What_made_a_rule_throw_rests_like_what_a_rule_refused()
    {
        LedgerSubmitter submitter = Submitter(
            () => new Submission(default, null, "a rule failed") { HasFailed = true });
        for (int tick = 0; tick < 10 * s_firstRejectionTicks; tick++)
        {
            submitter.TryStart("duty", new ClosePeriod(1), s_never);
            _clock.Advance(HandlerLimits.Tick);
        }

        Assert.Equal(4, _submitted);
    }

    [Fact]
    public void Another_body_under_the_key_of_a_refused_one_is_submitted_at_once()
    {
        LedgerSubmitter submitter = Submitter(() => new Submission(
            default, Outcome.Refused(OutcomeCode.WrongState, "not open"), "refused"));
        submitter.TryStart("duty", new ClosePeriod(1), s_never);
        submitter.TryStart("duty", new ClosePeriod(2), s_never);
        Assert.Equal(2, _submitted);
    }

    [Fact]
    public void What_a_rule_refused_is_not_submitted_again_at_once()
    {
        LedgerSubmitter submitter = Submitter(() => new Submission(
            default, Outcome.Refused(OutcomeCode.WrongState, "not open"), "refused"));
        submitter.TryStart("duty", new ClosePeriod(1), s_never);
        submitter.TryStart("duty", new ClosePeriod(1), s_never);
        Assert.Equal(1, _submitted);
    }

    [Fact]
    public void A_defect_while_submitting_stops_the_node()
    {
        InvariantBrokenException defect = new("a text fits");
        LedgerSubmitter submitter = Submitter(() => throw defect);
        submitter.TryStart("duty", new ClosePeriod(1), s_never);
        Assert.Same(defect, submitter.Failed.Exception?.InnerException);
    }

    private LedgerSubmitter Submitter(Func<Submission> end) => new(
        new HandlerLedger(
            CompanyId.Parse("br-aaa"),
            () => throw new InvalidOperationException("not needed"),
            () => default,
            (_, _) =>
            {
                _submitted++;
                return Task.FromResult(end());
            },
            (_, _) => throw new InvalidOperationException("not needed"),
            _clock));
}
