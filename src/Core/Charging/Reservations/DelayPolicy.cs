using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Decides how a reported delay holds a stop. The ledger lets a CPO free an EVSE 15 minutes after
/// the window's start, so the nodes count those minutes from the reported arrival instead.
/// </summary>
public static class DelayPolicy
{
    /// <summary>Returns whether an arrival is a delay of a leg that the driver holds.</summary>
    public static bool IsDelay(LedgerState state, LegId id, Timestamp arrival) =>
        state.FindLeg(id) is { State: LegState.Confirmed, GivenUpAt: null } leg
        && arrival > leg.Request.Window.From;

    /// <summary>Returns the time from which the CPO may free a leg's EVSE.</summary>
    public static Timestamp FreeFrom(Trip trip, Leg leg, Timestamp? arrival) => new(Math.Max(
        NoShowRules.FreeFrom(trip, leg).UnixMs, arrival?.UnixMs + LedgerLimits.NoShowMs ?? 0));

    /// <summary>Returns whether the CPO freed a leg while its driver was still expected.</summary>
    /// <remarks>A leg without a fee that the driver canceled late can look the same.</remarks>
    public static bool WasFreedEarly(LedgerState state, LegId id, Timestamp arrival)
    {
        if (state.FindLeg(id)
            is not { State: LegState.Unused, GivenUpAt: { } freedAt, ReplacedBy: null } leg)
        {
            return false;
        }

        // The fee of a cancellation is booked later, when the CPO has released the EVSE.
        Trip trip = state.Trips[id.Trip];
        Timestamp bookedAt = state.Of(Tables.BrokenLegs).GetValueOrDefault(id)?.At ?? freedAt;
        return bookedAt == freedAt && freedAt >= NoShowRules.FreeFrom(trip, leg)
            && freedAt < leg.Request.Window.Until && freedAt < FreeFrom(trip, leg, arrival);
    }
}
