using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>A block parks the expiry of a trip, and a change of the rules releases it.</summary>
internal static class ParkingStory
{
    public static Chain Tell()
    {
        Chain chain = new("golden parking", isSimulated: false, Start, A, B, C);
        StationStory.Publish(chain);
        TripId held = new(chain.Apply(A, Trip(Leg(chain, Evse(B), Later(chain)))).Digest);
        chain.Skip(TimeSpan.FromMinutes(1));
        chain.Seal(TimerWork.Of(chain.State.Of(Tables.Deadlines).Keys.First().Subject));
        chain.Expect(chain.State.Trips[held].State == TripState.Held, "the expiry is parked");
        MembershipStory.Change(chain, chain.State.Rules);
        chain.Apply(A, Location(A));
        chain.Apply(B, Location(B));
        chain.Expect(chain.State.Of(Tables.Parked).IsEmpty, "the expiry is released");
        return chain;
    }
}
