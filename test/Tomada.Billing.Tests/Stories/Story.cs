using System.Collections.Immutable;
using Tomada.Testing.Driver;

namespace Tomada.Billing.Tests.Stories;

internal enum Protocol
{
    Mqtt,
    Ocpp16,
    Ocpp201,
    Ocpi211,
    Ocpi221,
    Ocpi230,
}

/// <summary>What the car and the charging station do.</summary>
internal enum Use
{
    Charging,

    /// <summary>The car takes none of the power that is on offer.</summary>
    Declining,

    /// <summary>The charging station offers no power.</summary>
    Withheld,
}

/// <summary>How a backend's totals differ from its published tariff.</summary>
internal enum Habit
{
    None,

    /// <summary>The first minute of parking is free, which OCPI cannot express.</summary>
    GivesGrace,

    /// <summary>Totals are rounded down to five cents.</summary>
    RoundsDown,

    /// <summary>A session under 0.5 kWh is free.</summary>
    WaivesSmall,
}

/// <summary>The time between two meter readings.</summary>
internal sealed record Phase(Use Use, int Seconds, int Wh = 0)
{
    public override string ToString() => $"{Use} {Seconds} s" + (Wh > 0 ? $" {Wh} Wh" : "");
}

/// <summary>A tariff, in cents.</summary>
internal sealed record Prices(int PerKwh, int PerChargingHour, int PerParkingHour, int PerSession)
{
    /// <summary>The tax that is added to every price.</summary>
    public int VatPercent { get; init; }

    /// <summary>Parking is free for this long after the start.</summary>
    public int FreeParkingSeconds { get; init; }

    /// <summary>If it is not 0, the energy beyond it costs half.</summary>
    public int TierWh { get; init; }

    /// <summary>The fee for an unused reservation.</summary>
    public int PerNoShow { get; init; }

    public static Prices Draw(Dice dice) => new(
        dice.Int(30, 300),
        dice.OneIn(3) ? 0 : dice.Int(600, 3_600),
        dice.OneIn(4) ? 0 : dice.Int(600, 3_600),
        dice.OneIn(2) ? 0 : dice.Int(50, 300));

    public override string ToString() =>
        $"{PerKwh}/kWh + {PerChargingHour}/h charging + {PerParkingHour}/h parking + {PerSession}"
        + (VatPercent > 0 ? $" + {VatPercent}%" : "")
        + (FreeParkingSeconds > 0 ? $", parking after {FreeParkingSeconds} s" : "")
        + (TierWh > 0 ? $", half after {TierWh} Wh" : "");
}

/// <summary>One car at one EVSE.</summary>
/// <param name="Evse">The EVSE's number, from 1.</param>
/// <param name="Driver">The number of the card's holder, from 1.</param>
/// <param name="Offset">The start, in seconds after the episode's.</param>
/// <param name="Phases">What happens until the transaction stops.</param>
/// <param name="Lingers">The seconds for which the car stays after that.</param>
internal sealed record Visit(
    int Evse, int Driver, int Offset, ImmutableArray<Phase> Phases, int Lingers)
{
    public int Wh => WhAfter(Phases.Length);

    public int Seconds => SecondsAfter(Phases.Length) + Lingers;

    public int WhAfter(int phases) => Phases.Take(phases).Sum(each => each.Wh);

    public int SecondsAfter(int phases) => Phases.Take(phases).Sum(each => each.Seconds);

    public override string ToString() =>
        $"driver {Driver} at EVSE {Evse} after {Offset} s: {string.Join(", ", Phases)}"
        + (Lingers > 0 ? $", stays {Lingers} s" : "");
}

/// <summary>One or two visits at the same time, and what goes wrong in reporting them.</summary>
/// <param name="Seed">Determines the details of the distortions.</param>
/// <param name="Visits">They use different EVSEs and cards.</param>
/// <param name="Distortions">What goes wrong.</param>
internal sealed record Episode(
    long Seed, ImmutableArray<Visit> Visits, ImmutableSortedSet<Distortion> Distortions)
{
    public int Seconds => Visits.Max(each => each.Offset + each.Seconds);

    /// <summary>The time without a car before the episode, in seconds.</summary>
    public int Gap { get; init; } = DiceFor(Seed, "gap").Of(10, 20, 60, 200);

    /// <summary>How long after the end the delayed messages arrive, in seconds.</summary>
    public int Delay { get; init; } =
        DiceFor(Seed, "delay").Of(10, 30, 120, 900, 7_200, 30 * 3_600);

    /// <summary>How far the clock is ahead if it is wrong, in seconds.</summary>
    public int ClockError { get; init; } =
        DiceFor(Seed, "clock").Of(-10_800, -3_600, -600, -150, -40, 40, 150, 600, 3_600, 7_200);

    /// <summary>How far the clock jumps ahead if it does, in seconds.</summary>
    public int ClockJump { get; init; } =
        DiceFor(Seed, "jump").Of(-3_600, -600, -90, 90, 600, 3_600);

    /// <summary>The seconds at which things happen, where the seed does not decide.</summary>
    public Dictionary<Distortion, int> Times { get; init; } = [];

    /// <summary>The tariff after a change, if the seed does not decide it.</summary>
    public Prices? NewPrices { get; init; }

    public bool IsDelayed => Has(Distortion.Offline, Distortion.LosesLink, Distortion.RegainsLink);

    public Prices PricesAfter(Distortion change) =>
        NewPrices ?? Prices.Draw(DiceFor($"prices {change}"));

    public bool Has(params ReadOnlySpan<Distortion> any) =>
        any.ToArray().Any(Distortions.Contains);

    /// <summary>Returns choices that stay the same while the story is shrunk.</summary>
    public Dice DiceFor(string purpose) => DiceFor(Seed, purpose);

    /// <summary>Returns the second at which something happens. No reading has that time.</summary>
    public int TimeOf(Distortion what) => Times.GetValueOrDefault(
        what, (DiceFor($"{what}").Int(0, 99) * Seconds / 1_000 * 10) + 5);

    public override string ToString() =>
        $"After {Gap} s, with seed {Seed}: " + string.Join(", ", Distortions.Select(Describe))
        + string.Concat(Visits.Select(each => $"\n    {each}"));

    private static Dice DiceFor(long seed, string purpose) =>
        new((long)(Dice.Hash(seed, purpose) >> 1));

    private string Describe(Distortion what) => what switch
    {
        Distortion.ClockWrong => $"{what} by {ClockError} s",
        Distortion.ClockJumps => $"{what} by {ClockJump} s at {TimeOf(what)} s",
        Distortion.Offline => $"{what} until {Delay} s after the end",
        Distortion.LosesLink => $"{what} at {TimeOf(what)} s until {Delay} s after the end",
        Distortion.RegainsLink or Distortion.PriceChangesDuring or Distortion.CpoRestarts
            or Distortion.EmspRestarts or Distortion.GatewayRestarts =>
            $"{what} at {TimeOf(what)} s",
        _ => $"{what}",
    };
}

/// <summary>What really happens at one location.</summary>
internal sealed record Story(Protocol Protocol, Prices Prices, ImmutableArray<Episode> Episodes)
{
    public const int Evses = 2;

    /// <summary>The driver whose card is from the CPO itself.</summary>
    public const int OwnDriver = 9;

    /// <summary>Determines the delays of messages.</summary>
    public long Seed { get; init; }

    public Habit Habit { get; init; }

    /// <summary>Whether every card is the token of an eMSP outside the network.</summary>
    public bool HasOutsidePayers { get; init; }

    public static Distortion[] PriceChanges { get; } =
    [
        Distortion.PriceChangesBefore, Distortion.PriceChangesDuring, Distortion.PriceChangesAfter,
    ];

    public IEnumerable<int> Drivers =>
        Episodes.SelectMany(each => each.Visits).Select(each => each.Driver).Distinct();

    public bool IsOcpp => Protocol is Protocol.Ocpp16 or Protocol.Ocpp201;

    public IEnumerable<Prices> AllPrices => Episodes
        .SelectMany(each => each.Distortions.Intersect(PriceChanges).Select(each.PricesAfter))
        .Prepend(Prices);

    public override string ToString() =>
        $"{Protocol}, {Prices}, habit {Habit}, seed {Seed}"
        + (HasOutsidePayers ? ", outside payers" : "")
        + string.Concat(Episodes.Select(each => $"\n  {each}"));
}
