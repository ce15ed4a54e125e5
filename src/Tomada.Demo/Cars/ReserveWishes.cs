using System.CommandLine;
using Tomada.DeviceApi;

namespace Tomada.Demo.Cars;

/// <summary>How a driver wants his stops.</summary>
/// <param name="DecideWithinMs">Time for the owners to answer; default the network's rule.</param>
/// <param name="IsInstead">In place of the trip that is reserved.</param>
/// <param name="Stop">The number of the one stop whose place it takes; null for the whole
/// trip.</param>
/// <param name="Wait">Null when he does not wait for what is taken.</param>
/// <param name="Priority">Default: as any other trip.</param>
public sealed record ReserveWish(
    long? DecideWithinMs = null,
    bool IsInstead = false,
    WaitBody? Wait = null,
    TripPriority? Priority = null,
    int? Stop = null)
{
    /// <summary>A request as he wants it.</summary>
    public ReserveRequest Of(ReserveRequest request) => request with
    {
        DecideWithinMs = DecideWithinMs,
        Wait = Wait,
        Priority = Priority,
    };

    /// <summary>How much longer than other answers this one may take.</summary>
    public TimeSpan Patience =>
        TimeSpan.FromMilliseconds((DecideWithinMs ?? 0) + (Wait?.WithinMs ?? 0), 0);
}

/// <summary>The options of <c>reserve</c>.</summary>
internal sealed class ReserveWishes
{
    private readonly Option<int?> _within = new("--within")
    {
        Description = "Seconds that the owners have to answer; default the network's rule.",
    };

    private readonly Option<bool> _instead = new("--instead")
    {
        Description = "In place of the trip that is reserved: that one stands until every "
            + "owner has accepted the new one.",
    };

    private readonly Option<int?> _stop = new("--stop")
    {
        Description = "With --instead: only in place of this stop of the trip, by its number.",
    };

    private readonly Option<int?> _wait = new("--wait")
    {
        Description = "Where a stop is taken: waits so many minutes for it, by the ledger clock, "
            + "and takes it before anybody who asks later.",
    };

    private readonly Option<int?> _later = new("--later")
    {
        Description = "With --wait: all stops may be so many minutes later.",
    };

    private readonly Option<TripPriority?> _priority = new("--priority")
    {
        Description = "emergency: the car reaches no other station; flexible: others go first.",
        CustomParser = result => OptionValue.Parse<TripPriority?>(result, text =>
            text.ToUpperInvariant() switch
            {
                "EMERGENCY" => TripPriority.Emergency,
                "NORMAL" => TripPriority.Normal,
                "FLEXIBLE" => TripPriority.Flexible,
                _ => throw new FormatException("allowed are emergency, normal and flexible"),
            }),
    };

    private readonly Option<int[]> _or = new("--or")
    {
        Description = "With --wait: another plan that would do, by its number. It has as many "
            + "stops. May be given more than once.",
    };

    public Option<LegBody[]> Legs { get; } = new("--leg")
    {
        Description = "Reserves without a plan: EVSE,FROM,UNTIL,WH, as br-aaa/x,"
            + "2026-11-23T14:00:00.000Z,2026-11-23T14:30:00.000Z,20000. Once for each leg.",
        CustomParser = result => [.. result.Tokens.Select(
            token => OptionValue.Parse(result, CarText.Leg, token.Value)!)],
    };

    public void AddTo(Command command)
    {
        foreach (Option option in new Option[]
        {
            _within, _instead, _stop, _wait, _later, _or, _priority,
        })
        {
            command.Add(option);
        }
    }

    /// <summary>What was wished.</summary>
    /// <param name="parsed">The command.</param>
    /// <param name="planOf">The plan of a number.</param>
    /// <exception cref="CarRefusedException">Options that do nothing without --wait.</exception>
    public ReserveWish Read(ParseResult parsed, Func<int, PlanBody> planOf)
    {
        ReserveWish wish = new(
            parsed.GetValue(_within) * 1_000L,
            parsed.GetValue(_instead),
            Wait(parsed, planOf),
            parsed.GetValue(_priority),
            parsed.GetValue(_stop));
        return wish is { Stop: not null, IsInstead: false }
            ? throw new CarRefusedException(
                CarResult.Misused("--stop says which stop goes: add --instead"))
            : wish;
    }

    private WaitBody? Wait(ParseResult parsed, Func<int, PlanBody> planOf)
    {
        int[] or = parsed.GetValue(_or) ?? [];
        int? later = parsed.GetValue(_later);
        if (parsed.GetValue(_wait) is not { } minutes)
        {
            return or.Length == 0 && later is null ? null : throw new CarRefusedException(
                CarResult.Misused("--later and --or are for a driver who waits: add --wait"));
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
