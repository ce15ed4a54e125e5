using CsCheck;
using Tomada.Ledger;
using static Tomada.Charging.CpoEvent;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

public class LifecycleTests
{
    private static readonly EndChecks s_passing = new(() => null, (_, _, _) => null);

    private readonly Site _site = new(isBackend: true);

    private Ended End => new(_site.State, Cpo, s_passing, At(30));

    private FactsChanged Facts =>
        new(_site.State, _site, null, LacksArchive: false, new(() => [], 1), Loss: default);

    [Fact]
    public void Any_sequence_of_events_keeps_the_rules_of_a_session()
    {
        CpoSession usual = _site.Charge(10_000) with { Backend = new(BackendStage.Final) };
        CpoSession[] starts =
        [
            usual, usual with { Grant = null }, usual with { Home = Cpo }, _site.Charge(0),
            _site.ChargeReserved(10_000), Offline(cap: 100),
        ];
        CpoEvent[] events = ListEvents(usual);
        HashSet<Type> unused = [.. typeof(CpoEvent).GetNestedTypes()];

        // Random events seldom apply, so each step checks all and takes one that does.
        Gen.Select(Gen.Int[0, starts.Length - 1], Gen.Int[0, 9_999].Array[12]).Sample(
            (start, choices) =>
            {
                CpoSession session = starts[start];
                foreach (int choice in choices)
                {
                    CpoEvent[] effective = [.. events.Where(each => Changes(session, each))];
                    unused.ExceptWith(effective.Select(each => each.GetType()));
                    session = session.Apply(effective[choice % effective.Length]);
                }

                CpoSession read = CpoSession.Codec.Decode(CpoSession.Codec.Encode(session));
                Assert.Equal((session.Hold, session.EmspWait), (read.Hold, read.EmspWait));
            },
            iter: 100);

        Assert.Equal([typeof(Loaded)], unused);
    }

    [Theory]
    [InlineData(100, CpoState.Held)]
    [InlineData(1_999, CpoState.Held)]
    [InlineData(2_000, CpoState.Charging)]
    public void A_hold_for_a_low_cap_follows_the_cap(long cap, CpoState state)
    {
        CpoSession ended = Offline(cap: 100).Apply(End);
        CpoSession held = ended.Apply(new Blocked(BillingPolicy.WhyHeld(ended, _site)!));

        CpoSession after = (held with { Grant = Offline(cap).Grant }).Apply(Facts);

        Assert.Equal((state, Brl(cap)), (after.State, SessionHold.ProposeAmount(after)));
        Assert.All(after.Causes, each => Assert.Equal(Brl(cap), each.Limit));
    }

    [Fact]
    public void A_session_that_was_held_on_an_old_edition_is_billed()
    {
        HoldCause stored = new(HoldCode.EditionBillsMore, null, Brl(3_000), Brl(2_000), Number: 3);
        CpoSession held = _site.Charge(10_000).Apply(End).Apply(new Blocked(stored));

        Assert.Equal(CpoState.Held, held.State);
        Assert.Equal(CpoState.Reporting, held.Apply(Facts).Apply(End).State);
    }

    [Fact]
    public void A_complete_archive_returns_a_session_to_the_search_for_its_cdr()
    {
        CpoSession held = _site.Charge(10_000)
            .Apply(End with { Checks = s_passing with { LacksArchive = () => true } });
        EndChecks found = s_passing with { FindEarlierCdr = () => new(_site.Id, 1) };

        Assert.Same(held, held.Apply(Facts with { LacksArchive = true }));
        Assert.Equal(CpoState.Reporting, held.Apply(Facts).Apply(End).State);
        Assert.True(
            held.Apply(Facts).Apply(End with { Checks = found }).HasCause(HoldCode.OverlapsCdr));
    }

    [Fact]
    public void Late_news_outlasts_a_delay()
    {
        HoldCause news = new(HoldCode.LateReport, EnergyWh: 5);
        CpoSession delayed = _site.Charge(10_000).Apply(End).Apply(new Delayed());

        CpoSession done = delayed.Apply(new LateNews(delayed.Causes.Add(news)))
            .Apply(new Delayed()).Apply(new NothingToBill());

        Assert.Equal(news, Assert.Single(done.Causes));
    }

    [Fact]
    public void A_hold_stays_if_staff_may_have_decided_about_its_charge()
    {
        CpoSession held = _site.Charge(10_000)
            .Apply(End with { Checks = s_passing with { LacksArchive = () => true } });
        CpoSession twin = held with { Id = default };
        CpoSession waived = twin.Apply(new StaffWroteOff(false));

        Assert.NotSame(held, held.Apply(Facts with { Neighbors = new(() => [twin], 1) }));
        Assert.Same(held, held.Apply(Facts with { Neighbors = new(() => [waived], 1) }));
        Assert.NotSame(held, held.Apply(Facts with { Loss = new(held.HeardAt.UnixMs) }));
        Assert.Same(held, held.Apply(Facts with { Loss = new(held.HeardAt.UnixMs + 1) }));
    }

    [Fact]
    public void A_duplicate_of_a_session_that_awaits_acceptance_is_held()
    {
        CpoSession duplicate = _site.Charge(10_000).Apply(End);
        CpoSession asked = (duplicate with { Id = default, Decided = duplicate.Total })
            .Apply(new PaymentRequested(RequestFor(duplicate), null));

        CpoSession after = duplicate.Apply(new TimesKnown(new Neighbors(() => [asked], 1)));

        Assert.Equal(CpoState.Held, asked.State);
        Assert.True(after.HasCause(HoldCode.OverlapsSession));
    }

    [Theory]
    [InlineData(1_500, 1_500)]
    [InlineData(-1, 2_000)]
    public void A_hold_proposes_the_backends_lower_total(long total, long proposed)
    {
        CpoSession ended = _site.Charge(10_000).Apply(End) with
        {
            Backend = new(BackendStage.Final, Terms: new(Brl(total))),
        };
        CpoSession held = ended.Apply(new Blocked(BillingPolicy.WhyHeld(ended, _site)!));

        Assert.Equal(Brl(proposed), SessionHold.ProposeAmount(held));
        Assert.Null(SessionHold.ProposeAmount(held.Apply(new StaffWroteOff(false))));
    }

    [Fact]
    public void An_earlier_hold_for_a_lower_total_ends()
    {
        CpoSession ended = _site.Charge(10_000).Apply(End) with
        {
            Backend = new(BackendStage.Final, Terms: new(Brl(1_500))),
        };
        CpoSession held = ended.Apply(new Blocked(BillingPolicy.WhyHeld(ended, _site)!));

        Assert.Equal((CpoState.Held, CpoState.Charging), (held.State, held.Apply(Facts).State));
    }

    [Fact]
    public void A_certain_part_is_billed_only_if_no_other_doubt_is_behind_its_cause()
    {
        CpoSession usual = _site.Charge(10_000);
        CpoSession held = _site.Priced(usual with
        {
            Report = usual.Report with { Readings = [new(At(15), 9_000), new(At(30), 4_000)] },
        }).Apply(End);
        DeadlineNears due = new(End, Facts);
        EndChecks found = s_passing with { FindEarlierCdr = () => new(_site.Id, 1) };
        CpoSession twin = usual.Apply(End) with { Id = default };
        CpoSession otherCard = held with
        {
            Backend = new(BackendStage.Final, Terms: new(null, Doubt: new(HoldCode.OtherCard))),
        };

        Assert.Equal((CpoState.Reporting, Brl(800)), (held.Apply(due).State, held.Apply(due).Cost));
        Assert.Same(held, held.Apply(due with { End = End with { Checks = found } }));
        Assert.Same(
            held, held.Apply(due with { Facts = Facts with { Neighbors = new(() => [twin], 1) } }));
        Assert.Same(otherCard, otherCard.Apply(due));
    }

    [Fact]
    public void A_session_that_another_CDR_may_bill_is_never_billed_unseen()
    {
        CpoSession usual = _site.Charge(10_000);
        CpoSession running = usual with { Backend = new(BackendStage.Running) };
        CpoSession conflicting = usual with
        {
            Backend = new(BackendStage.Ended),
            Report = usual.Report with { Doubt = new("it may repeat a CDR") },
        };

        Assert.All([running.Apply(new FellSilent()), conflicting.Apply(End)], each =>
        {
            Assert.Same(each, each.Apply(new DeadlineNears(End, Facts)));
            Assert.NotNull(OtherCauses.Find(each, End, Facts));
        });
    }

    [Fact]
    public void The_deadline_is_the_vouchers_or_else_the_last_time_to_ask()
    {
        (LedgerState state, CpoSession session) = (_site.State, _site.Charge(10_000));

        Assert.Equal(session.Voucher!.ReportBy, SessionHold.DeadlineOf(state, Cpo, session));
        Assert.Equal(
            CorrectionPolicy.DeadlineOf(state, At(0)),
            SessionHold.DeadlineOf(state, Cpo, session with { Grant = null }));
        Assert.Null(SessionHold.DeadlineOf(state, Cpo, session with { Home = Cpo }));
    }

    /// <summary>Checks one step, and returns whether it changed the session.</summary>
    private static bool Changes(CpoSession before, CpoEvent happened)
    {
        CpoSession after = before.Apply(happened);
        if (ReferenceEquals(before, after))
        {
            return false;
        }

        Require(after is not { State: CpoState.Held, Hold: null }, "a held session has a cause");
        Require(after is not { State: CpoState.Billed, Cdr: null }, "a billed one has a CDR");
        Require(after is { EmspWait: null } or { State: CpoState.Reporting }, "only reports wait");
        Require(
            after.Request is not null == after.HasCause(HoldCode.AwaitsAcceptance),
            "staff see each open request");
        Require(
            before.Decided is null || after.Decided is not null
                || happened is BackendCorrected or RequestRejected,
            "a decision stands until the backend or the eMSP overturns it");
        Require(
            after.State != CpoState.Reporting || before.State == CpoState.Reporting
                || happened is Ended or DeadlineNears or StaffBilled or RequestAccepted,
            "only the final checks and staff start a report");
        Require(
            before.State is not (CpoState.Billed or CpoState.WrittenOff)
                || after.State == before.State
                || happened is StaffBilled or StaffWroteOff or BackendCorrected or BackendVoided,
            "only staff and the backend reopen a closed session");
        Require(
            before is not { IsSubmitting: true, EmspWait: null }
                || happened is not (StaffBilled or StaffWroteOff),
            "staff do not change a session that is being submitted");
        Require(after.Apply(happened) == after, "a repeated event changes nothing");
        return true;

        void Require(bool holds, string rule) => Assert.True(
            holds, holds ? null : $"{happened.GetType().Name} in {before.State} breaks: {rule}");
    }

    private CpoSession Offline(long cap)
    {
        CpoSession session = _site.Charge(10_000, cap);
        return session with { Grant = session.Grant! with { IsLate = true } };
    }

    private PaymentRequest RequestFor(CpoSession session) => new(
        session.Grant!.Id, Emsp, session.Offer!, session.Voucher!.Location, session.TimeZone,
        _site.TariffOf(session.Offer!), session.Period, 10_000, Brl(2_000), At(40));

    private CpoEvent[] ListEvents(CpoSession usual)
    {
        Ended end = End;
        CpoSession other = usual.Apply(end) with { Id = default };
        _site.Apply(BillingPolicy.CreateTransaction(_site.State, other, _site), minute: 31);
        Cdr cdr = _site.State.Cdrs.Values.Single();
        PaymentRequest request = RequestFor(usual);
        return
        [
            new Loaded(), new Reported(), new FellSilent(), new Authorized(), end, End,
            end with { Checks = s_passing with { LacksArchive = () => true } },
            new EndedReserved("jump"), new TimesKnown(new Neighbors(() => [other], 1)),
            new NeighborChanged(other.Apply(new BackendVoided(false)), new(() => [], 1)),
            new DeadlineNears(end, Facts), new Delayed(),
            Facts, new EmspDeferred("later\n"), new WaitEnded(),
            new Blocked(new HoldCause(HoldCode.CapTooLow, Emsp, Brl(2_000), Brl(1))),
            new LegLost(new HoldCause(HoldCode.ReservedElsewhere, Id: $"{Spare}")),
            new CdrCreated(cdr), new CdrRevoked(), new NothingToBill(), new CdrRecovered(cdr, true),
            new ListedByEmsp(Emsp), new Superseded(), new BackendVoided(true),
            new BackendCorrected(2), new BackendCorrected(99), new InvoiceInDoubt(),
            new InvoiceInDoubt(IsDecisionOld: true),
            new LateNews([new(HoldCode.LateReport, EnergyWh: 5)]), new StaffBilled(false),
            new StaffBilled(true), new StaffWroteOff(true), new StaffWroteOff(false),
            new StaffDismissed(cdr), new StaffDismissed(LiveCdr: null),
            new PaymentRequested(request, null),
            new RequestAccepted(_site.State, Cpo, usual.Grant!), new RequestRejected("no"),
        ];
    }
}
