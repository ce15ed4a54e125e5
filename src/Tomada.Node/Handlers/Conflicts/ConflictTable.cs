using System.Collections.Immutable;
using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Conflicts;

/// <summary>What the ledger promised of an EVSE, and what the EVSE says.</summary>
/// <param name="Leg">Confirmed or Charging.</param>
/// <param name="Window">The leg's, on the ledger clock.</param>
/// <param name="LeadMs">Of the rules.</param>
/// <param name="Shown">What can be believed of the EVSE now.</param>
/// <param name="IsTheirTurn">Whether the EVSE says that it is this leg that stands there.</param>
/// <param name="For">How long it has shown the same, in wall time.</param>
/// <param name="Now">The ledger clock.</param>
internal sealed record Situation(
    LegState Leg,
    TimeWindow Window,
    long LeadMs,
    EvseStatus Shown,
    bool IsTheirTurn,
    TimeSpan For,
    Timestamp Now)
{
    public bool IsConfirmed => Leg == LegState.Confirmed;

    public bool IsInWindow => Window.Contains(Now);

    public bool IsSoon =>
        Now.UnixMs >= Window.From.UnixMs - LeadMs && Now < Window.Until;

    public bool IsOut => Shown is EvseStatus.OUTOFORDER or EvseStatus.Inoperative;

    public bool IsTaken => Shown is EvseStatus.Charging or EvseStatus.Blocked;

    public bool Lasts => For >= HandlerLimits.BrokenFor;
}

/// <summary>What the owner's node does about a leg.</summary>
internal enum LegAct
{
    /// <summary>Nothing: it passes by itself, or the rules end it.</summary>
    Wait = 1,

    /// <summary>The EVSE stays the leg's.</summary>
    Keep = 2,

    /// <summary>BreakLeg, and the driver is offered something else.</summary>
    Break = 3,
}

/// <summary>A row of the table; the first that holds counts.</summary>
/// <param name="Name">The conflict.</param>
/// <param name="Ledger">What the ledger says.</param>
/// <param name="Device">What the device says.</param>
/// <param name="When">When it is so.</param>
/// <param name="Does">What is done, for readers.</param>
/// <param name="Act">What is done.</param>
/// <param name="Reason">Of a break.</param>
/// <param name="Holds">Whether the row is about the situation.</param>
internal sealed record ConflictRow(
    string Name,
    string Ledger,
    string Device,
    string When,
    string Does,
    LegAct Act,
    BreakReason? Reason,
    Func<Situation, bool> Holds);

/// <summary>
/// Every conflict between what the ledger promised and what a station says, with what is done. What
/// a device says is true now; whose the future is, the ledger says. Where they contradict each
/// other the owner says so on the ledger, by BreakLeg.
/// </summary>
internal static class ConflictTable
{
    private static readonly string s_lasts = string.Create(
        CultureInfo.InvariantCulture,
        $"for {HandlerLimits.BrokenFor.TotalSeconds:0} s of wall time");

    private static readonly string s_occupiedFor = string.Create(
        CultureInfo.InvariantCulture, $"{HandlerLimits.OccupiedFor.TotalMinutes:0} min");

    public static ImmutableArray<ConflictRow> Rows { get; } =
    [
        new(
            "the reserved car has arrived", "leg confirmed", "CHARGING or BLOCKED, for this leg",
            "at any time", "Wait for the station's signed session start.",
            LegAct.Wait, null,
            x => x.IsConfirmed && x.IsTaken && x.IsTheirTurn),
        new(
            "the station does not respond", "leg confirmed", "UNKNOWN", "before the window ends",
            "Wait. This is not a fault, because the leg's secret also works offline.",
            LegAct.Wait, null,
            x => x.IsConfirmed && x.Shown == EvseStatus.Unknown && x.Now < x.Window.Until),
        new(
            "a fault during a reservation", "leg confirmed", "OUTOFORDER",
            $"{s_lasts}, between the start of the lead time and the end of the window",
            "Send BreakLeg with FAULTED, and offer the car alternatives.",
            LegAct.Break, BreakReason.Faulted,
            x => x.IsConfirmed && x.Shown == EvseStatus.OUTOFORDER && x.IsSoon && x.Lasts),
        new(
            "switched off during a reservation", "leg confirmed", "INOPERATIVE",
            $"{s_lasts}, between the start of the lead time and the end of the window",
            "Send BreakLeg with INOPERATIVE, and offer the car alternatives.",
            LegAct.Break, BreakReason.Inoperative,
            x => x.IsConfirmed && x.Shown == EvseStatus.Inoperative && x.IsSoon && x.Lasts),
        new(
            "a fault that may be repaired in time", "leg confirmed", "OUTOFORDER or INOPERATIVE",
            "for a shorter time, or before the lead time",
            "Wait. If the fault persists, the EVSE is published as unavailable.",
            LegAct.Wait, null,
            x => x.IsConfirmed && x.IsOut && x.Now < x.Window.Until),
        new(
            "another car occupies the window", "leg confirmed",
            "CHARGING or BLOCKED, not for this leg",
            $"{s_lasts}, at least {s_occupiedFor} after the window began",
            "Send BreakLeg with OCCUPIED, and offer the car alternatives.",
            LegAct.Break, BreakReason.Occupied,
            x => x.IsConfirmed && x.IsTaken && x.Lasts && x.Now < x.Window.Until
                && x.Now >= x.Window.From.Plus(HandlerLimits.OccupiedFor)),
        new(
            "another car just before or at the start", "leg confirmed",
            "CHARGING or BLOCKED, not for this leg", "earlier than that",
            "Wait. The other driver has been given a time to leave.",
            LegAct.Wait, null,
            x => x.IsConfirmed && x.IsTaken && x.Now < x.Window.Until),
        new(
            "the car is late", "leg confirmed", "AVAILABLE or RESERVED", "in the window",
            "Keep the EVSE reserved until the window ends.",
            LegAct.Keep, null,
            x => x.IsConfirmed && x.IsInWindow),
        new(
            "the car did not show up", "leg confirmed", "anything", "after the window",
            "Wait. A start that was signed within the window is valid until the grace period ends. "
                + "The leg then ends as UNUSED, with the tariff's fee.",
            LegAct.Wait, null,
            x => x.IsConfirmed && x.Now >= x.Window.Until),
        new(
            "the car overstays", "leg charging", "anything", "after the window",
            "Wait. The session continues until the car is unplugged or the grace period ends, and "
                + "PARKING_TIME prices the idle time. For the next leg, another car occupies the "
                + "window.",
            LegAct.Wait, null,
            x => x.Leg == LegState.Charging && x.Now >= x.Window.Until),
        new(
            "no conflict", "leg confirmed or charging", "anything else", "at any time",
            "Keep the EVSE reserved.",
            LegAct.Keep, null,
            _ => true),
    ];

    /// <summary>The row that the situation is in.</summary>
    public static ConflictRow Decide(Situation situation) =>
        Rows.First(row => row.Holds(situation));
}
