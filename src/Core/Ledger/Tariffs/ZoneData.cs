using System.Collections.Immutable;
using NodaTime;
using NodaTime.TimeZones;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// The versions of the IANA time zones that this program carries (Tariffs/Zones). Neither the
/// machine's zones nor those inside NodaTime are asked: an update of either would change prices
/// that were agreed on, and stored chains would not open.
/// </summary>
public static class ZoneData
{
    /// <summary>The version that edition 1 of the ledger's rules knows.</summary>
    public const string First = "2026d";

    private static readonly ImmutableSortedDictionary<string, Lazy<Zones>> s_carried =
        new[] { First, "2026f" }.ToImmutableSortedDictionary(
            version => version, version => new Lazy<Zones>(() => Read(version)),
            StringComparer.Ordinal);

    /// <summary>All that are carried, as 2026d, oldest first.</summary>
    public static ImmutableArray<string> Versions { get; } = [.. s_carried.Keys];

    public static string Newest => Versions[^1];

    public static bool Has(string version) => s_carried.ContainsKey(version);

    /// <summary>The zones of a version by their names, and UTC with any offset.</summary>
    /// <param name="version">One that is carried (<see cref="Has"/>).</param>
    public static IDateTimeZoneProvider Of(string version) => At(version).ByName;

    /// <summary>Where the zones of a version are; for advice alone, never for a price.</summary>
    /// <param name="version">One that is carried (<see cref="Has"/>).</param>
    public static IEnumerable<TzdbZoneLocation> Places(string version) =>
        At(version).Source.ZoneLocations ?? [];

    private static Zones At(string version)
    {
        Invariant.Require(Has(version), $"time zones {version} are carried");
        return s_carried[version].Value;
    }

    private static Zones Read(string version)
    {
        using var file = typeof(ZoneData).Assembly.GetManifestResourceStream($"{version}.nzd");
        TzdbDateTimeZoneSource source = TzdbDateTimeZoneSource.FromStream(file!);
        return new Zones(source, new DateTimeZoneCache(source));
    }

    private sealed record Zones(TzdbDateTimeZoneSource Source, IDateTimeZoneProvider ByName);
}
