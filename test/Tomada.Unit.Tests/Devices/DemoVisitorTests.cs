using System.Text.Json.Nodes;
using Tomada.Demo.Cars;
using Tomada.Demo.Live;
using Tomada.Routing;

namespace Tomada.Devices.Tests;

public sealed class DemoVisitorTests
{
    private static readonly VehicleModel s_car = DemoData.Load().Car with { BatteryWh = 60_000 };

    [Fact]
    public void Her_own_car_takes_the_planned_energy_of_that_stop()
    {
        JsonObject itinerary = Itinerary("""
            [{"arrivalSocPermille": 100, "departureSocPermille": 900},
             {"arrivalSocPermille": 200, "departureSocPermille": 700}]
            """);

        PlannedCharge? charge = PlannedCharge.Read(itinerary, leg: 2);

        Assert.Equal(
            (60_000, 200, 30_000),
            (charge?.Vehicle.BatteryWh, charge?.ArrivalSocPermille, charge?.EnergyWh));
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("[7]")]
    [InlineData("""[{"arrivalSocPermille": 100}]""")]
    [InlineData("""[{"arrivalSocPermille": "100", "departureSocPermille": 900}]""")]
    [InlineData("""[{"arrivalSocPermille": 100, "departureSocPermille": 1001}]""")]
    [InlineData("""[{"arrivalSocPermille": 900, "departureSocPermille": 100}]""")]
    public void An_itinerary_that_does_not_describe_the_stop_is_no_plan(string stops) =>
        Assert.Null(PlannedCharge.Read(Itinerary(stops), leg: 1));

    private static JsonObject Itinerary(string stops) => JsonNode.Parse($$"""
        {"stops": {{stops}},
         "route": {"request": {"vehicle": {{CarClient.DescribeVehicle(s_car)}} } } }
        """)!.AsObject();
}
