using NodaTime;
using NodaTime.TimeZones;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Tariffs;

public sealed class ZoneDataTests
{
    // 2026d puts Winnipeg's clock back on 2026-11-01; by 2026f it stays where it is.
    private const string Winnipeg = "America/Winnipeg";

    [Fact]
    public void Every_version_is_the_file_that_chains_were_priced_by()
    {
        SortedDictionary<string, string> hashes = new(StringComparer.Ordinal)
        {
            ["2026d"] = "96c023bfd0be2f902d7e1e1e0e773f29d8b80ea4a28bb4fd7b08f56bcf590144",
            ["2026f"] = "b17c31650e9163761b50645b4ab3806649deb24be55c790857fdd004b5611be3",
        };

        Assert.Equal(hashes.Keys, ZoneData.Versions);
        Assert.Equal(
            hashes.Keys.Select(version => $"{version}.nzd"),
            typeof(ZoneData).Assembly.GetManifestResourceNames().Order(StringComparer.Ordinal));
        Assert.All(hashes, each => Assert.Equal(each.Value, Digest.Of(File(each.Key)).ToString()));
        Assert.All(hashes.Keys, version => Assert.Equal(version, VersionInside(File(version))));
    }

    [Fact]
    public void Edition_1_has_the_first_and_others_are_not_carried()
    {
        Assert.Equal("2026d", ZoneData.First);
        Assert.Equal((ZoneData.First, "2026f"), (ZoneData.Versions[0], ZoneData.Newest));
        Assert.True(ZoneData.Has(ZoneData.First));
        Assert.False(ZoneData.Has("1999a"));
        Assert.Throws<InvariantBrokenException>(() => ZoneData.Of("1999a"));
    }

    [Theory]
    [InlineData("2026d", 60)] // at 02:00 it becomes 01:00: the free hour begins an hour later
    [InlineData("2026f", 0)]
    public void A_session_is_priced_by_the_zones_that_its_tariff_names(string version, int dear)
    {
        OcpiPrice hour = new(PriceDimension.Time, 6_000_000, null, 1);
        OcpiTariff tariff = new(
            Currency.Eur,
            TaxIncluded.No,
            [
                new OcpiElement([hour with { PriceMicros = 0 }], new PriceRestrictions
                {
                    StartTime = new TimeOnly(2, 0),
                    EndTime = new TimeOnly(4, 0),
                }),
                new OcpiElement([hour]),
            ],
            null,
            null,
            version);

        // From 07:00 UTC on, which is 02:00 in summer.
        Timestamp from = new(1_793_516_400_000);
        PricedSession session = new(
            [new ChargingPeriod(
                new TimeWindow(from, from.Plus(TimeSpan.FromHours(2))), Activity.Charging, 0)],
            false,
            Winnipeg);

        Assert.Equal(dear * 100_000L, OcpiPricing.Price(tariff, session).BeforeTaxesMicros);
    }

    [Fact]
    public void The_versions_have_the_same_names_and_differ_in_few_zones()
    {
        (IDateTimeZoneProvider old, IDateTimeZoneProvider next) =
            (ZoneData.Of("2026d"), ZoneData.Of("2026f"));
        ZoneEqualityComparer same = ZoneEqualityComparer.ForInterval(
            new Interval(Instant.FromUtc(2026, 1, 1, 0, 0), Instant.FromUtc(2040, 1, 1, 0, 0)));

        Assert.Equal(old.Ids, next.Ids);
        Assert.Equal(
            ["America/Havana", "America/Rainy_River", Winnipeg, "Canada/Central", "Cuba"],
            old.Ids.Where(id => !same.Equals(old[id], next[id])));
    }

    private static string VersionInside(byte[] file) =>
        TzdbDateTimeZoneSource.FromStream(new MemoryStream(file)).TzdbVersion;

    private static byte[] File(string version)
    {
        using Stream file =
            typeof(ZoneData).Assembly.GetManifestResourceStream($"{version}.nzd")!;
        using MemoryStream bytes = new();
        file.CopyTo(bytes);
        return bytes.ToArray();
    }
}
