using CsCheck;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

public class BillingTests
{
    private static readonly EndChecks s_passing = new(() => null, (_, _, _) => null);

    private readonly Site _site = new(isBackend: true);

    [Fact]
    public void A_session_that_was_moved_to_its_vouchers_start_overlaps_only_its_copy()
    {
        TimeWindow moved = new(new(2_000), new(2_001));
        Assert.False(Overlaps.Conflict(moved, new(new(1_000), new(4_000)), 1));
        Assert.True(Overlaps.Conflict(moved, moved, 1));
        Assert.True(Overlaps.Conflict(new(new(2_000), new(3_000)), new(new(1), new(4_000)), 1));
    }

    [Theory]
    [InlineData("roaming", CpoState.Reporting, null)]
    [InlineData("own driver", CpoState.Recorded, null)]
    [InlineData("no energy", CpoState.Recorded, null)]
    [InlineData("free", CpoState.Recorded, null)]
    [InlineData("reserved without energy", CpoState.Reporting, null)]
    [InlineData("no payer", CpoState.Held, "nobody pays: it has no authorization")]
    [InlineData("doubt", CpoState.Held, "the energy is in doubt: the meter jumped")]
    [InlineData("falling", CpoState.Held, "the energy is in doubt: the readings fall to 5 Wh")]
    [InlineData("future", CpoState.Held, "its end 2026-11-23T13:36")]
    [InlineData("too much", CpoState.Held, "the EVSE delivers at most")]
    [InlineData("other connector", CpoState.Held, "connector 2 had no tariff")]
    public void An_ended_session_is_billed_recorded_or_held(
        string scene, CpoState state, string? review)
    {
        CpoSession usual = _site.Charge(10_000);
        ReportRequest report = usual.Report;
        CpoSession ended = End(_site, scene switch
        {
            "own driver" => usual with { Home = Cpo },
            "no energy" => _site.Charge(0),
            "free" => usual with { Grant = null, Report = report with { Free = true } },
            "reserved without energy" => _site.ChargeReserved(0),
            "no payer" => usual with { Grant = null },
            "doubt" => usual with { Report = report with { Doubt = new("the meter jumped") } },
            "falling" => usual with
            {
                Report = report with { Readings = [new(At(1), 900), new(At(2), 5)] },
            },
            "future" => usual with { Report = report with { Readings = [new(At(36), 9)] } },
            "too much" => _site.Charge(200_000),
            "other connector" => usual with
            {
                Backend = new(BackendStage.Final),
                Report = report with { Connector = 2 },
            },
            _ => usual,
        });

        Assert.Equal((state, review is null), (ended.State, ended.Review is null));
        Assert.StartsWith(review ?? "", ended.Review ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void Readings_that_fall_are_held_even_if_they_fall_to_zero() => Gen
        .Select(Gen.Int[0, 2], Gen.Int[100, 10_000]).Sample((lastWh, fallWh) =>
        {
            CpoSession usual = _site.Charge(10_000);
            ReportRequest report = usual.Report with
            {
                Readings = [new(At(20), lastWh + fallWh), new(At(30), lastWh)],
            };
            CpoSession ended = End(_site, usual with { Report = report });

            Assert.Equal(
                (CpoState.Held, $"the energy is in doubt: the readings fall to {lastWh} Wh"),
                (ended.State, ended.Review));
        });

    [Fact]
    public void An_earlier_cdr_or_a_bad_signature_holds_the_session()
    {
        CpoSession session = _site.Charge(10_000);
        session = session with
        {
            Report = session.Report with { SignedValues = [new("OCMF", "data")] },
        };
        EndChecks repeated = s_passing with { FindEarlierCdr = () => new SessionId(_site.Id, 1) };
        EndChecks forged = s_passing with { CheckSigned = (_, _, _) => "wrong key" };

        Assert.Equal(CpoState.Reporting, End(_site, session).State);
        Assert.Equal(CpoState.Held, End(_site, session, repeated).State);
        Assert.Equal("the signed meter values fail: wrong key", End(_site, session, forged).Review);
    }

    [Fact]
    public void A_session_is_billed_once_at_its_price_or_its_cap() => Gen
        .Select(Gen.Int[1, 70], Gen.Int[1, 15_000]).Sample(
            (kwh, cap) =>
            {
                Site site = new();
                CpoSession ended = End(site, site.Charge(kwh * 1_000, cap));
                CpoSession billed = Settle(site, ended);

                // A node that restarts before it has stored the result comes to the same one.
                Assert.Equal(billed, Settle(site, ended));
                Assert.Equal(Brl(Math.Min(kwh * 200, cap)), site.State.Cdrs.Values.Single().Total);
                Assert.Equal(CpoState.Billed, billed.State);
                Assert.Equal(kwh * 200 > cap, billed.Review is not null);
            },
            iter: 30);

    [Fact]
    public void A_correction_replaces_the_cdr_and_a_write_off_revokes_it()
    {
        CpoSession billed = Settle(_site, End(_site, _site.Charge(10_000)));
        CpoSession corrected = Settle(_site, _site.Priced(
            billed with { State = CpoState.Reporting, Attempt = 2, Decided = new(At(30), 4_000) }));

        Assert.True(LegReports.IsRevoked(_site.State, billed.Cdr!.Value));
        Assert.Equal(Brl(800), _site.State.Cdrs[corrected.Cdr!.Value].Total);
        Assert.Equal(
            CpoState.WrittenOff, Settle(_site, corrected with { State = CpoState.Revoking }).State);
        Assert.False(BillingPolicy.FindCdr(_site.State, corrected).IsLive);
    }

    [Fact]
    public void A_reserved_session_uses_its_leg_before_it_is_billed()
    {
        CpoSession session = _site.ChargeReserved(10_000);
        Assert.Equal(SessionTask.UseLeg, BillingPolicy.NextTask(session));

        _site.Apply(new UseLeg(_site.Id, LedgerWorld.Secret(0), At(0)), minute: 0);
        session = session with { Reservation = new SessionId(_site.Id, 1) };
        Assert.Equal(SessionTask.End, BillingPolicy.NextTask(session));

        CpoSession billed = Settle(_site, End(_site, session));
        Assert.Equal((CpoState.Billed, Brl(2_000)), (billed.State, billed.Cost));

        CpoSession corrected =
            billed with { State = CpoState.Reporting, Attempt = 2, Decided = new(At(30), 4_000) };
        Assert.True(BillingPolicy.CreateTransaction(_site.State, corrected, _site)
            is ReportLeg { Replaces: true });
        Assert.Equal(Brl(800), Settle(_site, corrected).Cost);
    }

    [Fact]
    public void A_session_is_held_if_its_voucher_expires_or_the_ledger_rejects_it()
    {
        CpoSession ended = End(_site, _site.Charge(10_000));
        LedgerState state = _site.State;
        Timestamp deadline = BillingPolicy.DeadlineOf(state, ended)!.Value;
        Outcome rejected = Outcome.Refused(ReasonCode.LegUnknown);

        Assert.Null(BillingPolicy.FindResult(state, ended, deadline));
        Assert.True(BillingPolicy.FindResult(state, ended, deadline.Plus(TimeSpan.FromSeconds(1)))
            is CpoEvent.Blocked { Cause.Code: HoldCode.VoucherExpired });
        Assert.True(BillingPolicy.FindResult(state, state, ended, rejected)
            is CpoEvent.Blocked { Cause.Code: HoldCode.LedgerRejected });

        // An earlier submission of the same report got into a block first.
        Settle(_site, ended);
        Assert.Null(BillingPolicy.FindResult(state, _site.State, ended, rejected));
    }

    [Theory]
    [InlineData(2_000, 30, 600, false)]
    [InlineData(2_000, 31, 30, true)]
    [InlineData(1_999, 100_000, 600, false)]
    [InlineData(1_999, 30, 100_000, true)]
    public void A_session_above_its_cap_waits_longer_for_an_unreachable_emsp(
        long cap, int wallMinute, int ledgerMinute, bool maySubmit) => Assert.Equal(
        maySubmit,
        BillingPolicy.MaySubmit(
            _site.State, End(_site, _site.Charge(10_000, cap)), At(wallMinute), At(ledgerMinute)));

    /// <summary>The session has cost 20.00, and its next reading will add 10.00.</summary>
    [Theory]
    [InlineData(3_000, null, false)]
    [InlineData(2_999, null, true)]
    [InlineData(2_999, 14, false)]
    [InlineData(2_999, 15, true)]
    public void A_session_stops_before_its_next_reading_would_exceed_the_cap(
        long cap, int? failingSeconds, bool stops) => Assert.Equal(stops, _site.WhyStop(
        _site.State, _site.Charge(10_000, cap),
        failingSeconds is { } seconds ? At(30).Plus(TimeSpan.FromSeconds(-seconds)) : null,
        At(30)) is not null);

    [Fact]
    public void A_backend_stops_at_the_price_cap_and_before_another_reservation()
    {
        CpoSession adHoc = _site.Charge(1_000);
        adHoc = adHoc with { Report = adHoc.Report with { Evse = Site.Evse } };
        CpoSession atBackend = adHoc with { Backend = new(BackendStage.Running) };

        Assert.Null(_site.WhyStop(_site.State, adHoc, null, At(-15)));
        Assert.Null(_site.WhyStop(_site.State, atBackend, null, At(-16)));
        Assert.NotNull(_site.WhyStop(_site.State, atBackend, null, At(-15)));
        Assert.Null(_site.WhyStop(_site.State, _site.ChargeReserved(24_000), null, At(30)));
        Assert.NotNull(_site.WhyStop(_site.State, _site.ChargeReserved(25_000), null, At(30)));
    }

    [Theory]
    [InlineData("credited", true)]
    [InlineData("moved", true)]
    [InlineData("still overlaps", false)]
    [InlineData("written off by staff", false)]
    [InlineData("has another doubt", false)]
    [InlineData("has no CDR", false)]
    public void An_overlap_ends_when_the_backend_credits_or_moves_the_other_session(
        string scene, bool isReleased)
    {
        CpoSession first =
            End(_site, _site.Charge(10_000)) with { Backend = new(BackendStage.Final) };
        CpoSession second = first with { Id = Digest.Of([2]) };
        second = scene switch
        {
            "has another doubt" =>
                second.Apply(new CpoEvent.Blocked(new HoldCause(HoldCode.EnergyInDoubt))),
            "has no CDR" => second with { Backend = new(BackendStage.Overdue) },
            _ => second,
        };
        CpoSession held = second.Apply(new CpoEvent.TimesKnown(new Neighbors(() => [first], 1)));
        CpoSession other = scene switch
        {
            "moved" => first with { Report = first.Report with { StartedAt = At(60) } },
            "still overlaps" => first,
            "written off by staff" =>
                first with { State = CpoState.WrittenOff, Decided = first.Last },
            _ => first with { State = CpoState.WrittenOff },
        };

        Assert.Equal(CpoState.Held, held.State);
        CpoSession after = held.Apply(new CpoEvent.NeighborChanged(other, new(() => [other], 1)));
        Assert.Equal(isReleased ? CpoState.Charging : CpoState.Held, after.State);
        Assert.Equal(isReleased ? 0 : 1, after.Causes.Length);
    }

    private static CpoSession End(Site site, CpoSession session, EndChecks? checks = null) =>
        session.Apply(new CpoEvent.Ended(site.State, Cpo, checks ?? s_passing, At(30)));

    /// <summary>Submits what the policy asks for: at most a revocation and a report.</summary>
    private static CpoSession Settle(Site site, CpoSession session)
    {
        for (int i = 0; i < 2 && BillingPolicy.FindResult(site.State, session, At(31)) is null; i++)
        {
            site.Apply(BillingPolicy.CreateTransaction(site.State, session, site), minute: 31);
        }

        return session.Apply(BillingPolicy.FindResult(site.State, session, At(31))!);
    }
}
