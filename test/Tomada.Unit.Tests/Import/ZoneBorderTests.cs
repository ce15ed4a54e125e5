using Tomada.Import.Ocpi;
using Tomada.Import.Zones;
using Tomada.Ledger;
using Tomada.Routing;

namespace Tomada.Import.Tests;

public sealed class ZoneBorderTests
{
    [Theory]
    [InlineData("BR", -16.68, -49.25, "America/Sao_Paulo")]
    [InlineData("BR", -15.83, -48.06, "America/Sao_Paulo")]
    [InlineData("BR", -25.52, -54.58, "America/Sao_Paulo")]
    [InlineData("BR", -15.60, -56.10, "America/Cuiaba")]
    [InlineData("BR", -9.97, -67.81, "America/Rio_Branco")]
    [InlineData("ES", 37.26, -6.95, "Europe/Madrid")]
    [InlineData("ES", 28.12, -15.43, "Atlantic/Canary")]
    [InlineData("PT", 37.74, -25.67, "Atlantic/Azores")]
    [InlineData("US", 29.76, -95.37, "America/Chicago")]
    [InlineData("AU", -34.93, 138.60, "Australia/Adelaide")]
    public void A_town_has_the_zone_of_its_side_of_the_border(
        string country, double latitude, double longitude, string zone) =>
        Assert.Equal(zone, TimeZones.Of(country, At(latitude, longitude)));

    [Theory]
    [InlineData(-17.33, -53.20, "America/Sao_Paulo")]
    [InlineData(-21.72, -52.42, "America/Campo_Grande")]
    [InlineData(-10.07, -67.05, "America/Rio_Branco")]
    public void The_true_zone_is_possible_where_the_table_is_wrong(
        double latitude, double longitude, string zone) =>
        Assert.True(TimeZones.Fits(zone, At(latitude, longitude)));

    [Fact]
    public void Every_zone_of_the_table_is_known() =>
        Assert.All(ZoneBorders.Zones, zone => Assert.True(LocalClock.IsZone(zone), zone));

    [Fact]
    public void Every_position_has_a_zone_and_a_country_gets_one_of_its_own()
    {
        string[] countries =
            [.. ZoneData.Places(LocalClock.Version).Select(each => each.CountryCode).Distinct()];
        for (int seed = 0; seed < 2 * countries.Length; seed++)
        {
            Random random = new(seed);
            GeoPoint at = At(random.Next(-90, 91), random.Next(-180, 181));
            string country = countries[seed % countries.Length];

            Assert.NotEmpty(ZoneBorders.Near(at, 1));
            Assert.True(TimeZones.IsIn(country, TimeZones.Of(country, at)!), $"seed {seed}");
        }
    }

    private static GeoPoint At(double latitude, double longitude) =>
        new((int)(latitude * 1e6), (int)(longitude * 1e6));
}
