namespace Tomada.Cli.Trips;

/// <summary>The sentences of a trip's story in one language; times come as texts.</summary>
internal interface IStoryWords
{
    /// <summary>How a day is written, as NodaTime patterns have it.</summary>
    string Day { get; }

    string ZoneOfAll(string zone);

    string Asked(TripFacts trip, string at);

    string Waited(string? servedAt);

    string StillWaits(string until);

    string WaitedInVain { get; }

    string OtherChoice { get; }

    string Promised(TripFacts trip, string at);

    string BeingAsked(string until);

    string Refused(RefusalFacts refusal);

    string Expired { get; }

    string TakenBack { get; }

    /// <summary>Said of a trip that was to replace another and was not promised.</summary>
    string EarlierStands { get; }

    /// <summary>Said of a stop that was replaced after it broke, or too late to be free.</summary>
    string TookItsPlace { get; }

    /// <summary>Said of a stop that the driver made longer.</summary>
    string Longer(string firstUntil);

    /// <summary>What became of a promised stop.</summary>
    /// <param name="stop">The stop.</param>
    /// <param name="charged">From when until when the car charged; null when it did not.</param>
    string Fate(StopFacts stop, string? charged);

    string Nothing(bool isOver);

    string Sum(string company, TripSum sum, bool isOver);

    /// <summary>Whether the money has moved.</summary>
    /// <param name="periods">Those that have a part of it.</param>
    /// <param name="isOpen">Whether a part is in none yet.</param>
    string Settled(PeriodFacts[] periods, bool isOpen);

    string UnknownPenalty { get; }
}
