using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// What the payer of a session in review owes however its doubt is resolved. The node bills that
/// shortly before the ledger would stop accepting it.
/// </summary>
public static class CertainPart
{
    public const string Note = "The node billed the certain part before the deadline.";

    /// <summary>Returns whether the session is in the last part of its time to report.</summary>
    public static bool IsDue(LedgerState state, CpoSession session, Timestamp now) =>
        BillingPolicy.DeadlineOf(state, session) is { } deadline
        && state.DecidedTime(now) <= deadline
        && deadline.UnixMs - now.UnixMs
            <= state.Rules.ReportTimeMs * ChargingLimits.CertainPartPercent / 100;

    /// <summary>
    /// Returns whether only the size of a session's bill is in doubt. With an unknown start, the
    /// node no longer has every tariff that may apply.
    /// </summary>
    public static bool MayExist(CpoSession session) =>
        session is { State: CpoState.Held or CpoState.Charging, Hold: not null }
        && session is { LedgerId: not null, Cdr: null, Next: null, Report.TimeDoubt: null }
        && !MayBeBilledElsewhere(session)
        && session.Causes.All(each => each.Code
            is HoldCode.StationSilent or HoldCode.ReadingsFall or HoldCode.EnergyInDoubt
            or HoldCode.CapTooLow or HoldCode.VoucherForLaterTariff);

    /// <summary>
    /// Returns whether a backend's CDR with other times may have billed a session. That CDR
    /// conflicts with it, or the session never ended and so cannot be compared.
    /// </summary>
    internal static bool MayBeBilledElsewhere(CpoSession session) => session
        is { Backend.Stage: BackendStage.Running }
        or { Backend: not null, Report.Doubt.ClaimedWh: null };

    /// <summary>
    /// Ends a session at its last reading. If the readings fall, only the last energy is certain,
    /// and nothing shows how the time was used.
    /// </summary>
    internal static CpoSession Cut(CpoSession session, CpoEvent.FactsChanged facts)
    {
        (ReportRequest report, EnergyReading last) = (session.Report, session.Last);
        CpoSession cut = session with
        {
            Report = report with
            {
                Reason = report.Reason ?? SessionEndReason.Unknown,
                Readings = report.Readings.Any(each => each.EnergyWh > last.EnergyWh)
                    ? [last with { Time = TimeUse.Unbilled }]
                    : report.Readings,
            },
        };
        if (cut.Backend is not { } backend)
        {
            return facts.Costs.Priced(cut);
        }

        BackendStage stage =
            backend.Stage == BackendStage.Ended ? BackendStage.Overdue : backend.Stage;
        return TotalPolicy.Apply(
            cut with { Backend = backend with { Stage = stage } }, facts.Costs, facts.Others);
    }

    /// <summary>Returns the amount of a cut session, or null if none is certain.</summary>
    internal static Money? FindAmount(CpoSession part, CpoEvent.FactsChanged facts)
    {
        if (TotalPolicy.WhyHeld(part, facts.Costs, facts.Others) is not null)
        {
            return null;
        }

        Money cost = part.Cost!.Value;
        Offer? first = part.Grant?.StartOffer ?? part.Offer;
        Money due = TotalPolicy.PriceUnder(first, part, facts.Costs)!.Value;
        long amount = Math.Min(cost.Amount, due.Amount);
        return due.Currency == cost.Currency && amount > 0 ? cost with { Amount = amount } : null;
    }
}
