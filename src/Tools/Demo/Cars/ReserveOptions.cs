using System.CommandLine;
using Tomada.DeviceApi;

namespace Tomada.Demo.Cars;

/// <summary>How a driver wants a reservation to be made.</summary>
/// <param name="DecideWithinMs">Time for operators to accept; default: the network's rule.</param>
/// <param name="IsInstead">Whether it replaces the reserved trip.</param>
/// <param name="Wait">How to wait for a stop that is taken; null to not wait.</param>
/// <param name="Priority">Default: normal.</param>
/// <param name="Stop">The number of the only stop to replace; null for the whole trip.</param>
/// <param name="IsUntilFull">Whether the sessions may pass the reserved energy and time.</param>
public sealed record ReservePreferences(
    long? DecideWithinMs = null,
    bool IsInstead = false,
    WaitBody? Wait = null,
    TripPriority? Priority = null,
    int? Stop = null,
    bool IsUntilFull = false)
{
    /// <summary>Applies the preferences to a request.</summary>
    public ReserveRequest Apply(ReserveRequest request) => request with
    {
        DecideWithinMs = DecideWithinMs,
        Wait = Wait,
        Priority = Priority,
        UntilFull = IsUntilFull ? true : null,
    };

    /// <summary>How much longer than usual the reply may take.</summary>
    public TimeSpan ExtraTime =>
        TimeSpan.FromMilliseconds((DecideWithinMs ?? 0) + (Wait?.WithinMs ?? 0), 0);
}

/// <summary>The options of <c>reserve</c>.</summary>
internal sealed class ReserveOptions
{
    private readonly Option<int?> _within = new("--within")
    {
        Description = "Seconds for the operators to accept. Default: the network's rule.",
    };

    private readonly Option<bool> _instead = new("--instead")
    {
        Description = "Replace the reserved trip, which stays valid until every operator has "
            + "accepted the new one.",
    };

    private readonly Option<int?> _stop = new("--stop")
    {
        Description = "With --instead, replace only the stop with this number.",
    };

    private readonly Option<int?> _wait = new("--wait")
    {
        Description = "If a stop is taken, join its waiting list for this many minutes of ledger "
            + "time. Default: do not wait.",
    };

    private readonly Option<int?> _later = new("--later")
    {
        Description = "With --wait, accept stops up to this many minutes later. Default: 0.",
    };

    private readonly Option<TripPriority?> _priority = new("--priority")
    {
        Description = "normal (default), emergency (the car cannot reach another station) or "
            + "flexible (others go first).",
        CustomParser = result => OptionValue.Parse<TripPriority?>(result, text =>
            text.ToUpperInvariant() switch
            {
                "EMERGENCY" => TripPriority.Emergency,
                "NORMAL" => TripPriority.Normal,
                "FLEXIBLE" => TripPriority.Flexible,
                _ => throw new FormatException(
                    $"'{text}' is not a priority. Use emergency, normal or flexible."),
            }),
    };

    private readonly Option<int[]> _or = new("--or")
    {
        Description = "With --wait, also accept the plan with this number, which must have as "
            + "many stops. Repeatable.",
    };

    private readonly Option<bool> _untilFull = UntilFull();

    public Option<LegBody[]> Legs { get; } = new("--leg")
    {
        Description = "Reserve a stop without a plan: EVSE,FROM,UNTIL,WH, such as br-aaa/x,"
            + "2026-11-23T14:00:00.000Z,2026-11-23T14:30:00.000Z,20000. Repeat for each stop.",
        CustomParser = result => [.. result.Tokens.Select(
            token => OptionValue.Parse(result, CarText.Leg, token.Value)!)],
    };

    public static Option<bool> UntilFull() => new("--until-full")
    {
        Description = "Charge past the reserved energy and time, while the EVSE is free. Default: "
            + "stop as reserved.",
    };

    public void AddTo(Command command)
    {
        foreach (Option option in new Option[]
        {
            _within, _instead, _stop, _wait, _later, _or, _priority, _untilFull,
        })
        {
            command.Add(option);
        }
    }

    /// <summary>Reads the options.</summary>
    /// <param name="parsed">The command.</param>
    /// <param name="planOf">Finds a plan by its number.</param>
    /// <exception cref="CarRefusedException">An option needs another that is missing.</exception>
    public ReservePreferences Read(ParseResult parsed, Func<int, PlanBody> planOf)
    {
        ReservePreferences prefs = new(
            parsed.GetValue(_within) * 1_000L,
            parsed.GetValue(_instead),
            Wait(parsed, planOf),
            parsed.GetValue(_priority),
            parsed.GetValue(_stop),
            parsed.GetValue(_untilFull));
        return prefs is { Stop: not null, IsInstead: false }
            ? throw new CarRefusedException(
                CarResult.Misused("--stop works only with --instead. Add --instead."))
            : prefs;
    }

    private WaitBody? Wait(ParseResult parsed, Func<int, PlanBody> planOf)
    {
        int[] or = parsed.GetValue(_or) ?? [];
        int? later = parsed.GetValue(_later);
        if (parsed.GetValue(_wait) is not { } minutes)
        {
            return or.Length == 0 && later is null ? null : throw new CarRefusedException(
                CarResult.Misused("--later and --or work only with --wait. Add --wait MINUTES."));
        }

        return new WaitBody(
            minutes * 60_000L,
            later * 60_000L,
            or.Length == 0 ? null : [.. or.Select(each => new ChoiceBody(
                [.. planOf(each).Stops.Select(LegOf)]))]);
    }

    private static LegBody LegOf(StopBody stop) =>
        new(stop.Evse, stop.Window, stop.EnergyWh, stop.Connector);
}
