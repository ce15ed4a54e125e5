using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Where a trip stands by what blocks say of it: for trips that have left the ledger's state.
/// </summary>
internal sealed class TripFold(TripId trip, int legs)
{
    private readonly LegState[] _legs = [.. Enumerable.Repeat(LegState.Released, legs)];

    /// <summary>REFUSED until a block says more: such a proposal never became a trip.</summary>
    public TripState State { get; private set; } = TripState.Refused;

    /// <summary>Whether blocks told its end.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>As a car is told.</summary>
    public ReservationBody Body => ReservationMaking.Body(trip, State, _legs);

    /// <summary>The trip that an effect is about; null when it moves none.</summary>
    public static TripId? TripOf(Effect effect) =>
        effect is TripWaits waits ? waits.Trip : HandlerLedger.TripOf(effect);

    /// <summary>Takes the next effect of the trip, in the log's order.</summary>
    public void On(Effect effect)
    {
        switch (effect)
        {
            case TripWaits:
                Stand(TripState.Waiting, LegState.Waiting);
                break;
            case TripHeld:
                Stand(TripState.Held, LegState.Held);
                break;
            case TripConfirmed:
                Stand(TripState.Confirmed, LegState.Confirmed);
                break;
            case TripRefused:
                End(TripState.Refused);
                break;
            case TripExpired:
                End(TripState.Expired);
                break;
            case SessionStarted started:
                _legs[started.Session.Leg.Number - 1] = LegState.Charging;
                break;
            case AttemptFailed failed:
                _legs[failed.Session.Leg.Number - 1] = LegState.Confirmed;
                break;
            case LegEnded ended:
                _legs[ended.Leg.Number - 1] = ended.End;
                break;
            case LegExtended or LegMoved or LegGivenUp:
                break;
            case TripEnded ended:
                End(ended.End);
                break;
            default:
                throw new System.Diagnostics.UnreachableException(effect.ToString());
        }
    }

    private void End(TripState state)
    {
        // What was never confirmed has no ends of single legs.
        Stand(state, State is TripState.Held or TripState.Waiting ? LegState.Released : null);
        HasEnded = true;
    }

    private void Stand(TripState state, LegState? all)
    {
        State = state;
        if (all is { } each)
        {
            Array.Fill(_legs, each);
        }
    }
}
