using Tomada.DeviceApi;
using Tomada.Ledger;

namespace Tomada.Charging;

/// <summary>
/// A session that ran across a restore arrives in two halves. Its eMSP lists the start, and its
/// charging station sends a stop without a start. Staff must decide about it only once.
/// </summary>
public static class LostStop
{
    private const string MayBeLost =
        "it was running when this node lost data, so the station's records may show more energy";

    /// <summary>
    /// A gateway is restored with its node. If the stop of a transaction came in the gap, the
    /// gateway ends it at the last reading that it still has, as after a power cut. This returns
    /// whether a report can be such an end.
    /// </summary>
    public static bool MayAffect(LedgerState state, ReportRequest report, DataLoss loss) =>
        report is { Gateway: true } and ({ Reason: SessionEndReason.Fault } or { Doubt: not null })
        && loss.MayInclude(state, CpoSession.LastOf(report).At);

    /// <summary>Adds a doubt to such a report, so that staff look for the rest.</summary>
    public static ReportRequest AddDoubt(ReportRequest report) => report with
    {
        Doubt = report.Doubt is { } other
            ? other with { Why = $"{other.Why}{HoldSentences.Also}{MayBeLost}" }
            : new(MayBeLost),
    };

    /// <summary>Returns whether a session is a first half that staff have not decided.</summary>
    public static bool IsAwaitedBy(CpoSession session) =>
        session is { State: CpoState.Held, Decided: null }
        && session.Causes.Any(each => each.Code == HoldCode.LostInRestore);

    /// <summary>Finds the second half, which must be the very next session at the EVSE.</summary>
    public static CpoSession? Find(CpoSession lost, IEnumerable<CpoSession> atEvse)
    {
        CpoSession? next = atEvse.Where(each => each.Start > lost.Start).MinBy(each => each.Start);
        return next is { State: CpoState.Held, Decided: null, Grant: null, Last.EnergyWh: 0 }
            && next.Report.Doubt is { Why: var why }
            && why.StartsWith(EnergyDoubt.StopWithoutStart, StringComparison.Ordinal)
                ? next
                : null;
    }

    /// <summary>Adds the final meter value to the hold. It can be repeated.</summary>
    public static CpoEvent Note(CpoSession lost, CpoSession stop) => new CpoEvent.LateNews(
        [.. lost.Causes.Union([new(HoldCode.EnergyInDoubt, Detail: stop.Report.Doubt!.Why)])]);
}
