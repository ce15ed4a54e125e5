namespace Tomada.Ledger.Tests.Trips;

/// <summary>A charging stop as the reference sees it; times are Unix milliseconds.</summary>
internal sealed class PlainLeg(string owner, string evse, long from, long until)
{
    public string Owner => owner;

    public string Evse => evse;

    public long From => from;

    public long Until { get; set; } = until;

    /// <summary>Its driver said too late that he does not come.</summary>
    public bool IsGivenUp { get; set; }

    /// <summary>The name of the trip that took its place; empty: none did.</summary>
    public string ReplacedBy { get; set; } = "";

    public LegState State { get; set; } = LegState.Held;

    public long ChargesFrom { get; set; }

    /// <summary>Cents that the driver's company owes its owner; below zero: the other way
    /// round.</summary>
    public long Owes { get; set; }

    public bool Takes =>
        State is LegState.Held or LegState.Accepted or LegState.Confirmed or LegState.Charging;
}

/// <summary>A trip as the reference sees it.</summary>
internal sealed class PlainTrip
{
    public required string Name { get; init; }

    public required string Home { get; init; }

    public required PriorityClass Priority { get; init; }

    public required long AnswerWithin { get; init; }

    /// <summary>What was asked for, then what else would do.</summary>
    public required PlainLeg[][] Choices { get; init; }

    /// <summary>0: it does not wait.</summary>
    public long WaitsUntil { get; init; }

    public PlainTrip? Replaces { get; init; }

    /// <summary>From 1; 0: the whole trip.</summary>
    public int ReplacedLeg { get; init; }

    public PlainLeg[] Legs { get; set; } = [];

    public TripState State { get; set; }

    public long DecideBy { get; set; }

    /// <summary>Who began to wait before has a lower one.</summary>
    public int Place { get; set; }

    public long SnoozesUntil { get; set; }
}
