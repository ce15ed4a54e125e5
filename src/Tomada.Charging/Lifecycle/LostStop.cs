using Tomada.DeviceApi;

namespace Tomada.Charging;

/// <summary>
/// A session that ran across a restore arrives in two halves. Its eMSP lists the start, and its
/// charging station sends a stop without a start. Staff must decide about it only once.
/// </summary>
public static class LostStop
{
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
