using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Tomada.DeviceApi;

namespace Tomada.Ocpp.Tests;

/// <summary>Sampled values of both OCPP versions.</summary>
public sealed class MeterValuesTests
{
    private const string Ocmf = """OCMF|{"RD":[{"TX":"B"}]}|{"SD":"00"}""";

    [Theory]
    [InlineData("""{"value":"70.125"}""", 70.125)]
    [InlineData("""{"value":"70.125","unit":"kWh"}""", 70_125)]
    [InlineData("""{"value":7,"unitOfMeasure":{"unit":"Wh","multiplier":3}}""", 7_000)]
    [InlineData("""{"value":705,"unitOfMeasure":{"unit":"kWh","multiplier":-1}}""", 70_500)]
    [InlineData("""{"value":"7"},{"value":"900","location":"Inlet"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"900","location":"Cable"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"900","context":"Transaction.Begin"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"900","context":"Sample.Clock"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"900","unit":"W"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"900","format":"SignedData"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"9","measurand":"Energy.Active.Export.Register"}""", 7)]
    [InlineData("""{"value":"7"},{"value":"3","phase":"L1"}""", 7)]
    [InlineData("""{"value":"3","phase":"L1"},{"value":"4","phase":"L2-N"}""", 7)]
    [InlineData("""{"value":"7","phase":"L1"},{"value":"7","phase":"L1"}""", 7)]
    [InlineData("""{"value":"7","phase":"L1"},{"value":"4","phase":"N"}""", 7)]
    public void The_register_is_the_outlets(string values, double wh) =>
        Assert.Equal((decimal)wh, Assert.Single(Parse(values)).Register?.Wh);

    [Theory]
    [InlineData("""{"value":"900","location":"Inlet"}""")]
    [InlineData("""{"value":"900","location":"EV"}""")]
    [InlineData("""{"value":"-5"}""")]
    [InlineData("""{"value":"NaN"}""")]
    [InlineData("""{"value":"1e27"}""")]
    [InlineData("""{"value":"5","unit":"varh"}""")]
    [InlineData("""{"value":5,"unitOfMeasure":{"multiplier":40}}""")]
    [InlineData("""{"value":99999999999999,"unitOfMeasure":{"unit":"kWh","multiplier":9}}""")]
    public void An_unusable_register_has_a_reason(string values)
    {
        MeterSample sample = Assert.Single(Parse(values));
        Assert.Null(sample.Register);
        Assert.NotNull(sample.Unusable);
    }

    [Fact]
    public void Entries_of_one_time_are_joined()
    {
        MeterSample sample = Assert.Single(Parse(
            """{"value":"90"}""", """{"value":"30","phase":"L1"}""",
            """{"value":"7.4","unit":"kW","measurand":"Power.Active.Import"}""",
            """{"value":"41.5","measurand":"SoC","location":"EV"}"""));
        Assert.Equal((90, 7_400, 415), (sample.Register?.Wh, sample.PowerW, sample.SocPermille));
    }

    [Fact]
    public void OCMF_is_extracted_from_every_wrapping()
    {
        string hex = Convert.ToHexString(Encoding.UTF8.GetBytes(Ocmf));
        string base64 = Convert.ToBase64String(Encoding.UTF8.GetBytes(Ocmf));
        string wrapper = $$"""{"signedMeterData":"{{base64}}","publicKey":"KEY"}""";
        foreach (string value in (string[])[Ocmf, hex, base64])
        {
            Assert.Equal(new SignedValue("OCMF", Ocmf), SignedOf(Signed16(value)));
        }

        SignedValue withKey = new("OCMF", Ocmf, "KEY");
        Assert.Equal(withKey, SignedOf(Signed16(wrapper)));
        Assert.Equal(withKey, SignedOf($$"""{"value":5,"signedMeterValue":{{wrapper}} }"""));
    }

    [Fact]
    public void Another_format_is_kept_as_it_came() => Assert.Equal(
        new SignedValue("EDL", "GxsbGw=="),
        SignedOf("""{"signedMeterValue":{"signedMeterData":"GxsbGw==","encodingMethod":"EDL"}}"""));

    [Fact]
    public void A_signed_value_that_is_too_long_is_dropped_with_a_reason()
    {
        MeterSample sample =
            Assert.Single(Parse(Signed16(Ocmf + new string('x', DeviceLimits.SignedValueMax))));
        Assert.Empty(sample.SignedValues);
        Assert.NotNull(sample.Unusable);
    }

    [Fact]
    public void Start_end_errors_and_the_key_outlast_periodic_signed_values()
    {
        static SignedValue Of(string type, int page) =>
            new("OCMF", $$"""OCMF|{"PG":"T{{page}}","RD":[{"TX": "{{type}}"}]}|{}""");
        ImmutableArray<SignedValue> kept = SignedValueList.Add([], [
            Of("C", 1) with { PublicKey = "KEY" },
            .. Enumerable.Range(2, 9).Select(i => Of("C", i)),
            Of("X", 11), Of("X", 12), Of("B", 0), Of("E", 13), Of("E", 13)]);
        Assert.Equal(
            [Of("X", 11) with { PublicKey = "KEY" }, Of("X", 12), Of("B", 0), Of("E", 13)],
            kept.ToArray());
    }

    private static string Signed16(string value) =>
        $$"""{"format":"SignedData","value":{{JsonSerializer.Serialize(value)}} }""";

    private static SignedValue SignedOf(string values) =>
        Assert.Single(Assert.Single(Parse(values)).SignedValues);

    private static ImmutableArray<MeterSample> Parse(params string[] entries) => MeterValues.Parse(
        JsonElement.Parse("""{"meterValue":[""" + string.Join(',', entries.Select(each =>
            $$"""{"timestamp":"2026-05-04T12:00:00Z","sampledValue":[{{each}}]}""")) + "]}"),
        "meterValue");
}
