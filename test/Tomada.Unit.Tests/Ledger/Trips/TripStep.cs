namespace Tomada.Ledger.Tests.Trips;

/// <summary>
/// What somebody tries. A pick names one of the trips that fit; a word of 0 is a mistake: another
/// company's word, or one about any trip.
/// </summary>
public abstract record TripStep
{
    private TripStep()
    {
    }

    /// <summary>
    /// A wish for legs: at once, or with so many choices to wait for; replaced: 0 a whole trip, 1
    /// to 3 that leg of it, otherwise nothing.
    /// </summary>
    public sealed record Ask(
        int Home, int Word, (int Evse, int From, int Quarters)[] Legs, int Wait, int Replaced)
        : TripStep;

    /// <summary>An owner's, for one leg or for all of them.</summary>
    public sealed record Answer(int Pick, int Leg, int Word) : TripStep;

    public sealed record Cancel(int Pick, int Leg, int Word) : TripStep;

    /// <summary>Five more minutes at a stop for each point of the word.</summary>
    public sealed record Extend(int Pick, int Leg, int Word) : TripStep;

    public sealed record Snooze(int Pick, int Minutes, int Word) : TripStep;

    /// <summary>For a fault; a word of 8 or 9: because nobody came.</summary>
    public sealed record Break(int Pick, int Leg, int Word) : TripStep;

    /// <summary>Begins a session, or ends the one that runs.</summary>
    public sealed record Charge(int Pick, int Leg, int Word) : TripStep;

    public sealed record Offer(int Evse, bool IsOffered) : TripStep;
}
