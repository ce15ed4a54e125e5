using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Stores the reports of charging stations. They may repeat and come in any order.
/// </summary>
internal sealed class ReportIntake(
    HandlerLedger ledger, TimeProvider wall, CpoStore store, SessionBook book,
    SessionPricing pricing, DataLoss loss)
{
    /// <summary>Stores a report. Returns null if too many sessions are open.</summary>
    public async Task<ReportReply?> ReportAsync(ReportRequest report)
    {
        bool willRepeat = report.WillRepeat == true;
        report = Bounded(report with { WillRepeat = null });
        bool mayLackStop = LostStop.MayAffect(ledger.State(), report, loss);
        report = mayLackStop ? LostStop.AddDoubt(report) : report;
        Digest id = CpoSession.IdOf(report.Evse, report.Session.ToString());
        CpoSession? stored = await book.UpdateAsync(id, known =>
        {
            CpoSession? next = known is null ? Create(id, report) : Merge(known, report);
            return mayLackStop && next?.Report == report ? next with { MayLackStop = true } : next;
        });
        if (!willRepeat && book.IsUnsaved(id))
        {
            await book.SaveAsync([id]);
        }

        if (stored is { Grant: null, Leg: null } && report.Authorization is { } lost)
        {
            // The station's own report replaces the session that its eMSP listed after a restore.
            await book.ApplyAsync(
                CpoSession.IdOf(report.Evse, LostSessions.NameOf(lost).ToString()),
                _ => new CpoEvent.Superseded());
        }

        return stored is null ? null : new ReportReply(report.Reason is null ? stored.Stop : null);
    }

    private static bool IsNewer(ReportRequest report, CpoSession known)
    {
        EnergyReading last = CpoSession.LastOf(report);
        return known.Report.Reason is null
            && (report.Reason is not null
                || (last.At, last.EnergyWh).CompareTo((known.Last.At, known.Last.EnergyWh)) > 0);
    }

    /// <summary>Brings absurd times into a range that can be priced. Staff still see them.
    /// </summary>
    public ReportRequest Bounded(ReportRequest report)
    {
        long nowMs = ledger.Now().UnixMs;
        long rangeMs = (long)CpoLimits.TimeRange.TotalMilliseconds;
        return report with
        {
            StartedAt = Bound(report.StartedAt),
            Readings = report.Readings.IsDefault
                ? []
                : [.. report.Readings.Select(each => each with { At = Bound(each.At) })],
        };

        Timestamp Bound(Timestamp time) =>
            new(Math.Clamp(time.UnixMs, nowMs - rangeMs, nowMs + rangeMs));
    }

    /// <summary>Creates a session. Returns null if too many are open.</summary>
    public CpoSession? Create(Digest id, ReportRequest report)
    {
        if (!book.HasRoomFor(report))
        {
            return null;
        }

        LedgerState state = ledger.State();
        CpoSession session = SessionLifecycle.Open(id, report, wall.Now()) with
        {
            Offer = Offer.Pick(
                pricing.Pin(state, report.Evse, report.StartedAt), report.Evse, report.Connector),
            TimeZone = pricing.FindEvse(state, report.Evse, report.StartedAt)?.TimeZone ?? "UTC",
        };
        return pricing.Priced(Authorize(session, report.Authorization));
    }

    /// <summary>Applies a report to its session. Returns null if that changes nothing.</summary>
    public CpoSession? Merge(CpoSession known, ReportRequest report)
    {
        bool isNewer = IsNewer(report, known);
        if (known.Decided is not null || known.State is not (CpoState.Charging or CpoState.Held))
        {
            return isNewer ? AfterDecision(known, report) : null;
        }

        CpoSession session = isNewer
            ? known.Apply(new CpoEvent.Reported()) with { Report = report, HeardAt = wall.Now() }
            : known;
        if (known is { Grant: null, Leg: null })
        {
            session = Authorize(session, report.Authorization);
        }
        else if (isNewer && known is { Grant: not null, Report.Connector: null }
            && report.Connector is not null)
        {
            session = session with
            {
                Offer = Offer.Pick(known.Grant.Offers, report.Evse, report.Connector),
            };
        }

        return ReferenceEquals(session, known) ? null : pricing.Priced(session);
    }

    /// <summary>Keeps a report that arrives after staff have closed a silent session.</summary>
    private CpoSession AfterDecision(CpoSession known, ReportRequest report)
    {
        long energyWh = CpoSession.LastOf(report).EnergyWh;
        bool differs = report.Reason is not null && energyWh != known.Total.EnergyWh;
        known = known with { Report = report, HeardAt = wall.Now() };
        HoldCause why = new(HoldCode.LateReport, EnergyWh: energyWh);
        return differs ? known.Apply(new CpoEvent.LateNews([why])) : known;
    }

    /// <summary>Gives a session the authorization that it names, or stops it.</summary>
    public CpoSession Authorize(CpoSession session, Digest? id)
    {
        if (id is null)
        {
            return session;
        }

        ReportRequest report = session.Report;
        if (book.FindByGrant(id.Value) is not null)
        {
            return Stopped(session, "its authorization was used by another session");
        }

        if (store.FindGrant(id.Value) is not { } grant)
        {
            return Stopped(session, "its authorization is unknown");
        }

        if (Offer.Pick(grant.Offers, report.Evse, report.Connector) is not { } offer)
        {
            return Stopped(session, "its authorization is for another EVSE");
        }

        if (report.StartedAt >= grant.StartBy)
        {
            return Stopped(session, $"its authorization expired at {grant.StartBy}");
        }

        // A station can start before it asks, or at another connector than the one with a price.
        TimeWindow start = new(report.StartedAt, new Timestamp(report.StartedAt.UnixMs + 1));
        bool isPriced = PriceGaps.List(pricing.TariffOf(offer).Ocpi, grant.TimeZone, start) is [];
        return session.Apply(new CpoEvent.Authorized()) with
        {
            Grant = grant with { Offers = [.. grant.Offers.Where(x => x.Evse == report.Evse)] },
            Home = grant.Home,
            Offer = offer,
            TimeZone = grant.TimeZone,
            Stop = grant.Stop ?? (isPriced ? null : AdHocPolicy.NoPrice),
        };
    }

    private static CpoSession Stopped(CpoSession session, string why) =>
        session.Stop is null ? session with { Stop = why } : session;
}
