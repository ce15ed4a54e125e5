using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>Derives a trip's state from the effects of blocks.</summary>
internal static class TripFold
{
    /// <summary>The trip that an effect is about; null when it moves none.</summary>
    public static TripId? TripOf(Effect effect) =>
        effect is TripWaits waits ? waits.Trip : HandlerLedger.TripOf(effect);

    /// <summary>Returns a trip's state after one of its effects.</summary>
    public static TripState After(Effect effect, TripState before) => effect switch
    {
        TripWaits => TripState.Waiting,
        TripHeld => TripState.Held,
        TripConfirmed => TripState.Confirmed,
        TripRefused => TripState.Refused,
        TripExpired => TripState.Expired,
        TripEnded ended => ended.End,
        _ => before,
    };
}
