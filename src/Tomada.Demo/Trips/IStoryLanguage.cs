using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>The sentences of a trip's story in one language. Times are preformatted.</summary>
internal interface IStoryLanguage
{
    /// <summary>The NodaTime pattern for a date.</summary>
    string Day { get; }

    string ZoneOfAll(string zone);

    string Asked(TripFacts trip, string at);

    string Waited(string? servedAt);

    string StillWaits(string until);

    string WaitExpired { get; }

    string OtherChoice { get; }

    string Confirmed(TripFacts trip, string at);

    string AwaitsOperators(string until);

    string Refused(RefusalFacts refusal);

    string Expired { get; }

    string Canceled { get; }

    /// <summary>For a replacement trip that was not confirmed.</summary>
    string EarlierUnchanged { get; }

    /// <summary>For a stop that was replaced after it failed, or too late to be free.</summary>
    string Replaced { get; }

    /// <summary>For a stop that the driver extended.</summary>
    string Extended(string firstUntil);

    /// <summary>The outcome of a confirmed stop.</summary>
    /// <param name="stop">The stop.</param>
    /// <param name="charged">The charging times; null if the car did not charge.</param>
    string Outcome(StopFacts stop, string? charged);

    string Credited(Money credit);

    string Nothing(bool isOver);

    string Sum(string company, TripSum sum, bool isOver);

    /// <summary>The state of the settlement.</summary>
    /// <param name="periods">The periods that include part of the amount.</param>
    /// <param name="isOpen">Whether a part is not in a closed period yet.</param>
    string Settled(PeriodFacts[] periods, bool isOpen);

    string UnknownPenalty { get; }
}
