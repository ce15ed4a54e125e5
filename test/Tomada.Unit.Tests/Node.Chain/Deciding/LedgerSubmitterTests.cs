using CsCheck;
using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Deciding;

public sealed class LedgerSubmitterTests : IDisposable
{
    private static readonly CompanyId s_self = CompanyId.Parse("br-aaa");
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");
    private static readonly TimeSpan s_moment = TimeSpan.FromMilliseconds(1);
    private static readonly Submission s_applied = new(default, Outcome.Applied, null);
    private static readonly Submission s_undecided = new(default, null, "busy");
    private static readonly Submission s_failed = s_undecided with { HasFailed = true };
    private static readonly Submission s_rejected =
        new(default, Outcome.Refused(OutcomeCode.WrongState, "not open"), "rejected");

    private readonly FakeTimeProvider _clock = new(new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly LocalLedger _ledger;

    public LedgerSubmitterTests()
    {
        _ledger = new LocalLedger(s_self, Rules.Default, _clock);
        _ledger.Offer(s_evse, new(Digest.Of([9])), _ledger.Now().Plus(TimeSpan.FromDays(10)));
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _ledger.Dispose();

    [Fact]
    public void A_transaction_is_sent_again_exactly_after_the_delay_of_its_failures() =>
        Gen.Frequency(
            (1, Gen.Const(s_applied)), (8, Gen.Const(s_undecided)), (8, Gen.Const(s_rejected)),
            (4, Gen.Const(s_failed))).Array[1, 40].Sample(ends =>
        {
            LedgerSubmitter submitter = new(_ledger.Desk);
            ClosePeriod body = new(1);
            (int pause, int rejected) = (0, 0);
            foreach (Submission end in ends)
            {
                Assert.Null(submitter.Begin("duty", body));
                Assert.NotNull(submitter.Begin("duty", new ClosePeriod(2)));
                pause = end.Outcome is null ? Math.Clamp(2 * pause, 1, 8) : 0;
                bool isRejected = end == s_rejected || end == s_failed;
                rejected = isRejected ? Math.Clamp(2 * rejected, 8, 3_600) : rejected;
                rejected = end == s_applied ? 0 : rejected;

                TimeSpan delay = submitter.End("duty", body, end);

                Assert.Equal(TimeSpan.FromSeconds(isRejected ? rejected : pause), delay);
                if (end != s_applied)
                {
                    _clock.Advance(delay - s_moment);
                    Assert.Equal(new(end, s_moment, false), submitter.Begin("duty", body));
                    _clock.Advance(s_moment);
                }
            }
        });

    [Fact]
    public void A_transaction_that_keeps_failing_is_retried_in_the_last_seconds_of_its_deadline()
    {
        (LegId leg, Timestamp from) = _ledger.Reserve(s_self, s_evse, new byte[32]);
        Trip trip = _ledger.State.Trips[leg.Trip];
        Timestamp until = trip.Legs[0].Request.Window.Until;
        Timestamp start = _ledger.Now();
        Voucher voucher = new(
            Digest.Of([1]), s_self, new(s_self, "site"), "America/Bahia", [Digest.Of([2])],
            new TimeWindow(start, until), new Money(100, Currency.Brl), start,
            Vouchers.ReportBy(_ledger.State.Rules, start));
        ReportCharge report = Vouchers.Report(
            _ledger.State, new SignedVoucher(voucher, new byte[64]), s_evse,
            TariffContent.Find(_ledger.State, trip.Legs[0].Request.Tariff)!,
            ReportedPeriods.Of(start, [new(until, 999)]), ChargeWitness.Backend);
        Timestamp lapse = new(until.UnixMs + _ledger.State.Rules.SessionGraceMs);
        SessionId session = new(leg, 1);
        (Body, Timestamp)[] duties =
        [
            (new AnswerLeg(leg, null), trip.DecideBy),
            (new AcceptLegs([leg]), trip.DecideBy),
            (new MoveLeg(leg, s_evse), from),
            (new BreakLeg(new(leg, s_evse, BreakReason.Occupied, start), null), until),
            (new UseLeg(leg, new byte[32], start), until),
            (new BreakLeg(new(leg, s_evse, BreakReason.Occupied, start), null), lapse),
            (new UseLeg(leg, new byte[32], start), lapse),
            (new StartSession(new(session, s_evse, new byte[32], start, 0), new byte[64]), lapse),
            (new ReportMeter(new(session, 1, until, 9), new byte[64]), lapse),
            (new EndSession(new(session, 1, until, 9, EndReason.Driver), new byte[64]), lapse),
            (report, Vouchers.DeadlineOf(_ledger.State, voucher)),
        ];
        Gen<Submission[]> failures = Pick(s_undecided, s_rejected, s_failed).Array[1, 9];
        Gen.Select(Pick(duties), Gen.Double[0, 0.9], failures).Sample((duty, at, ends) =>
        {
            (Body body, Timestamp deadline) = duty;
            Timestamp now = start.Plus(deadline.Since(start) * at);
            LedgerSubmitter submitter = new(_ledger.Desk with { Now = () => now });
            Timestamp last = now;
            for (int i = 0; now < deadline; i++)
            {
                last = now;
                Assert.Null(submitter.Begin("duty", body));
                TimeSpan delay = submitter.End("duty", body, ends[i % ends.Length]);
                Assert.InRange(delay, SubmitLimits.UndecidedMin, SubmitLimits.RejectedMax);
                _clock.Advance(delay);
                now = now.Plus(delay);
            }

            Assert.InRange(deadline.Since(last), s_moment, SubmitLimits.UndecidedMin);
        });
    }

    [Fact]
    public void Only_a_transaction_that_differs_in_more_than_its_time_avoids_the_delay()
    {
        LedgerSubmitter submitter = new(_ledger.Desk);
        SetEvseAvailability offer = new(s_evse, Availability.Available, _ledger.Now());
        submitter.End("offer", offer, s_rejected);

        Assert.NotNull(submitter.Begin("offer", offer with { ValidUntil = new(1) }));
        Assert.Null(submitter.Begin("other", offer));
        Assert.Null(
            submitter.Begin("offer", offer with { Availability = Availability.OutOfOrder }));
    }

    [Fact]
    public async Task An_earlier_rejection_is_not_the_outcome_of_a_later_request()
    {
        LedgerSubmitter submitter = new(_ledger.Desk);
        ClosePeriod body = new(9);
        Assert.False((await submitter.SubmitAsync("duty", body, Stop)).Outcome!.IsApplied);
        long height = _ledger.State.Height;

        Assert.Null((await submitter.SubmitAsync("duty", body, Stop)).Outcome);
        Assert.Equal(height, _ledger.State.Height);

        submitter.Forget("duty");
        Assert.NotNull((await submitter.SubmitAsync("duty", body, Stop)).Outcome);
    }

    [Fact]
    public async Task A_canceled_submission_frees_its_key()
    {
        LedgerSubmitter submitter = new(_ledger.Desk);
        using CancellationTokenSource stop = new();
        _ledger.Delay = _ => new TaskCompletionSource().Task;
        Task waiting = submitter.SubmitAsync("duty", new ClosePeriod(9), stop.Token);
        Assert.False(submitter.IsIdle);

        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.True(submitter.IsIdle);
    }

    private static Gen<T> Pick<T>(params T[] values) =>
        Gen.Int[0, values.Length - 1].Select(at => values[at]);
}
