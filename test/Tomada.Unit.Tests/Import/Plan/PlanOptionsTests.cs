using System.CommandLine;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Tests.Plan;

public class PlanOptionsTests
{
    private readonly PlanOptions _options = new();

    [Theory]
    [InlineData("--via 43.7,3.0", "43.7,3.0")]
    [InlineData("--via -12.9,-38.5", "-12.9,-38.5")]
    [InlineData("--via aracaju,maceio", "aracaju|maceio")]
    [InlineData("--via aracaju,-9.6,-35.7,cabo 1,2,3,4", "aracaju|-9.6,-35.7|cabo|1,2|3,4")]
    public void A_list_of_places_keeps_its_positions_whole(string words, string places) =>
        Assert.Equal(places.Split('|'), Read(words).Via!.Value.Select(each => each.Place));

    [Fact]
    public void The_top_speed_and_the_battery_reach_the_request()
    {
        PlanRequest request = Read("--speed-max 110 --battery 51.5");
        Assert.Equal((110, 51_500), (request.SpeedMaxKmh, request.BatteryWh));
    }

    [Theory]
    [InlineData("0.5")]
    [InlineData("51500")]
    [InlineData("large")]
    public void A_battery_that_is_not_in_kwh_is_rejected(string size) => Assert.Contains(
        "1 to 1000 kWh", Assert.Single(Parse($"--battery {size}").Errors).Message);

    private ParseResult Parse(string words)
    {
        Command command = new("plan");
        _options.AddTo(command);
        return command.Parse(words);
    }

    private PlanRequest Read(string words) => _options.Read(
        Parse(words), "here", "there", 900, VehicleModels.All[0], Currency.Brl, place => place);
}
