using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public class ChargePeriodTests
{
    private const string Payload =
        """{"RD":[{"TX":"B","RV":1,"RU":"kWh","ST":"G"},{"TX":"E","RV":3,"RU":"kWh","ST":"G"}]}""";

    private const string Signature = """{"SD":"3006020101020101"}""";
    private const string Ocmf = $"OCMF|{Payload}|{Signature}";

    private static readonly DateTimeOffset s_start = new(2027, 1, 5, 10, 0, 0, TimeSpan.Zero);

    // A period is its minute and its dimensions. A result is each period's minute and its Wh,
    // and the initial of its time if that is stated.
    [Theory]
    [InlineData(10, 0, "", "0:10000")]
    [InlineData(10, 0.25, "", "0:10000 45:0P")]
    [InlineData(10, 0, "0 ENERGY=10 TIME=0.5; 30 PARKING_TIME=0.5", "0:10000 30:0P")]
    [InlineData(10, 0, "30 PARKING_TIME=0.5; 0 ENERGY=10", "0:10000 30:0P")]
    [InlineData(10, 0, "0 ENERGY=10 TIME=0.75 PARKING_TIME=0.25", "0:10000 45:0P")]
    [InlineData(10, 0.5, "0 ENERGY=10; 30 ENERGY=0", "0:10000 30:0P")]
    [InlineData(10, 0, "0 ENERGY=9.9; 30 ENERGY=0.1 PARKING_TIME=0.5", "0:10000 30:0P")]
    [InlineData(10, 0, "0 ENERGY=1; 30 ENERGY=3", "0:2500 30:7500")]
    [InlineData(10, 0, "0 ENERGY=4000; 30 ENERGY=6000", "0:4000 30:6000")]
    [InlineData(10_000, 0, "0 ENERGY=4; 30 ENERGY=6", "0:4000 30:6000")]
    [InlineData(10_000, 0, "1 ENERGY=4; 30 ENERGY=6", "0:4000 30:6000")]
    [InlineData(10, 0, "1 ENERGY=0.004; 30 ENERGY=0.006", "0:4000 30:6000")]
    [InlineData(10, 0, "0 TIME=0.25; 15 TIME=0.75", "0:2500 15:7500")]
    [InlineData(10, 0, "0 ENERGY=4; 30 TIME=0.5", "0:4000U 30:6000")]
    [InlineData(10, 0, "0 ENERGY=0 TIME=0.5; 30 ENERGY=10 TIME=0.5", "0:0C 30:10000")]
    [InlineData(10, 0, "0 ENERGY=10 TIME=0.25", "0:10000 15:0U")]
    [InlineData(10, 0, "0 ENERGY=10 TIME=0.9999", "0:10000")]
    [InlineData(10, 0, "0 ENERGY=10 TIME=0", "0:10000U")]
    [InlineData(10, 0, "0 ENERGY=10; 15 PARKING_TIME=0; 45 PARKING_TIME=1", "0:10000 15:0U 45:0P")]
    [InlineData(10, 0, "0 ENERGY=10; 30 PARKING_TIME=0.25", "0:10000 30:0U 45:0P")]
    [InlineData(10, 0.25, "0 ENERGY=4; 15 ENERGY=0; 30 ENERGY=6", "0:4000 15:0P 30:6000")]
    [InlineData(10, 0, "0 ENERGY=10; 30 ENERGY=0", "0:10000 30:0")]
    [InlineData(10, 0, "0 ENERGY_IMPORT=4; 30 ENERGY_IMPORT=6", "0:4000 30:6000")]
    [InlineData(10, 0, "0 ENERGY_IMPORT=8000; 15 ENERGY=4; 60 ENERGY=6", "0:4000 15:6000")]
    [InlineData(10, 0, "1 ENERGY=10 TIME=1; 60 PARKING_TIME=0.5", "0:10000")]
    [InlineData(10, 0.75, "0 ENERGY=9.9; 30 ENERGY=0.1", "0:10000 15:0U 30:0P")]
    [InlineData(0, 1, "", "0:0P")]
    [InlineData(10, 0, "0 RESERVATION_TIME=0.25; 15 ENERGY=10", "15:10000")]
    [InlineData(10, 0, "-5 ENERGY=4; 30 ENERGY=5; 90 ENERGY=1", "0:4000 30:6000")]
    [InlineData(10, 1, "0 PARKING_TIME=1", "0:10000")]
    [InlineData(0, 0, "0 ENERGY=0 TIME=1", "0:0C")]
    [InlineData(5_000, 0, "", "0:1000000")]
    public void The_total_energy_is_spread_over_the_charging_periods(
        double kwh, double parkingHours, string periods, string expected)
    {
        JsonObject cdr = CreateCdr(kwh, periods);
        cdr["total_parking_time"] = parkingHours;

        ReportedPeriods result = PeriodsOf(cdr);

        long startMs = s_start.ToUnixTimeMilliseconds();
        Assert.Equal(expected, string.Join(' ', result.Periods.Zip(
            ChargePeriods.ToReadings(ChargeFields.ReadCdr(new OcpiFields(cdr)), result),
            (each, reading) => $"{(each.From.UnixMs - startMs) / 60_000}:{each.EnergyWh}"
                + reading.Time?.ToString()[..1])));
        Assert.Equal(startMs + 3_600_000, result.End.UnixMs);
    }

    // Periods that are stamped with their end, and one period for each dimension.
    [Theory]
    [InlineData(2, "30 ENERGY=10; 60 ENERGY=10; 120 PARKING_TIME=1")]
    [InlineData(3, "0 ENERGY=20; 0 TIME=2; 0 PARKING_TIME=1")]
    [InlineData(3, "0 PARKING_TIME=1; 0 TIME=2; 0 ENERGY=20")]
    public void An_hour_of_parking_is_billed_in_every_form_of_periods(int hours, string periods)
    {
        JsonObject cdr = CreateCdr(20, periods);
        cdr["end_date_time"] = OcpiJson.Time(s_start.AddHours(hours));
        cdr["total_parking_time"] = 1;

        ReportedPeriods result = PeriodsOf(cdr);

        Assert.Equal(20_000, result.EnergyWh);
        Assert.Equal(0, result.UnbilledMs);
        Assert.Equal(
            TimeSpan.FromHours(1),
            result.End.Since(result.Periods.Single(x => x.Activity == Activity.Parking).From));
    }

    [Theory]
    [InlineData(20.02, "BRL", false)]
    [InlineData(19.97, "BRL", true)]
    [InlineData(0, "BRL", false)]
    [InlineData(20, "EUR", true)]
    public void A_total_differs_by_more_than_two_cents(double total, string currency, bool differs)
    {
        Tariff tariff = new(
            Currency.Brl,
            [new TariffElement([new PriceComponent(TariffDimension.Energy, 2_000_000, 1)])]);

        CdrComparison comparison = CdrComparison.Of(
            new(currency, 1, (decimal)total), new(tariff, null), "UTC",
            PeriodsOf(CreateCdr(10, "")));

        Assert.Equal(differs, comparison.Differs);
    }

    [Theory]
    [InlineData("", Ocmf, true)]
    [InlineData("", Ocmf, false)]
    [InlineData(Ocmf, "", false)]
    [InlineData(Payload, Signature, false)]
    [InlineData("OCMF|" + Payload, Signature, true)]
    [InlineData(Payload, "3006020101020101", false)]
    public void Every_form_of_an_OCMF_record_gives_the_same_bytes(
        string plain, string given, bool isBase64)
    {
        JsonObject value = new()
        {
            ["plain_data"] = plain,
            ["signed_data"] =
                isBase64 ? Convert.ToBase64String(Encoding.UTF8.GetBytes(given)) : given,
        };

        Assert.Equal(new SignedValue("OCMF", Ocmf), Assert.Single(ReadSigned(value)));
    }

    [Fact]
    public void Signed_values_may_be_long_but_not_without_limit()
    {
        Assert.Single(ReadSigned(new JsonObject { ["signed_data"] = new string('!', 65_536) }));
        Assert.Equal("signed_values", Assert.Throws<OcpiFieldException>(
            () => ReadSigned(new JsonObject { ["signed_data"] = new string('!', 65_537) })).Field);
    }

    // A result is the first and the last minute of each time.
    [Theory]
    [InlineData(0, "", "")]
    [InlineData(0, "0 ENERGY=10 TIME=0.9999", "")]
    [InlineData(0.5, "0 ENERGY=10 TIME=0.5; 30 PARKING_TIME=0.5", "")]
    [InlineData(0.5, "0 ENERGY=10; 30 ENERGY=0", "")]
    [InlineData(0.25, "0 ENERGY=4; 15 ENERGY=0; 30 ENERGY=6", "")]
    [InlineData(0, "0 ENERGY=10 TIME=0.75 PARKING_TIME=0.25", "0-60")]
    [InlineData(0, "0 PARKING_TIME=0.5; 30 ENERGY=10 PARKING_TIME=0.25", "30-60")]
    [InlineData(0, "0 ENERGY=10 TIME=0.25; 30 PARKING_TIME=0.25", "0-30 30-60")]
    [InlineData(0.1667, "0 ENERGY=4; 20 ENERGY=0; 30 ENERGY=6", "30-60")]
    [InlineData(0.75, "0 ENERGY=0; 30 ENERGY=10", "30-60")]
    [InlineData(0.5, "0 ENERGY=10; 30 MAX_CURRENT=0", "")]
    [InlineData(0.5, "0 ENERGY=9.9; 30 ENERGY=0.1", "")]
    [InlineData(0.75, "0 ENERGY=9.9; 30 ENERGY=0.1", "0-30")]
    [InlineData(0.25, "", "0-60")]
    [InlineData(0.25, "0 ENERGY=4; 30 ENERGY=6", "0-60")]
    public void The_order_is_unknown_within_a_period_that_sums_several_kinds_of_time(
        double parkingHours, string periods, string expected)
    {
        JsonObject cdr = CreateCdr(10, periods);
        cdr["total_parking_time"] = parkingHours;

        Assert.Equal(expected, string.Join(' ', ListUnordered(cdr).Select(
            each => $"{each.From.UnixMs / 60_000}-{each.Until.UnixMs / 60_000}")));
    }

    [Fact]
    public void Summed_periods_beyond_the_limit_count_as_one()
    {
        JsonObject cdr = CreateCdr(10, string.Join(
            "; ", Enumerable.Range(0, 300).Select(i => $"{i} ENERGY=1 TIME=0.01")));
        cdr["end_date_time"] = OcpiJson.Time(s_start.AddMinutes(300));

        TimeWindow[] all = ListUnordered(cdr);

        Assert.Equal(VoucherLimits.PeriodsMax, all.Length);
        Assert.Equal(new TimeWindow(all[^2].Until, new(300 * 60_000)), all[^1]);
    }

    private static TimeWindow[] ListUnordered(JsonObject cdr) =>
    [
        .. ChargePeriods.ListUnordered(
            ChargeFields.ReadCdr(new OcpiFields(cdr)),
            time => new((long)(time - s_start).TotalMilliseconds)),
    ];

    private static SignedValue[] ReadSigned(JsonObject value) =>
    [
        .. SignedDataReader.Read(new OcpiFields(new JsonObject
        {
            ["encoding_method"] = "OCMF",
            ["signed_values"] = new JsonArray(value),
        }))!.Value,
    ];

    private static ReportedPeriods PeriodsOf(JsonObject cdr) => ChargePeriods.Of(
        ChargeFields.ReadCdr(new OcpiFields(cdr)), time => new(time.ToUnixTimeMilliseconds()));

    private static JsonObject CreateCdr(double kwh, string periods) => new()
    {
        ["id"] = "1",
        ["start_date_time"] = OcpiJson.Time(s_start),
        ["end_date_time"] = OcpiJson.Time(s_start.AddHours(1)),
        ["cdr_token"] = new JsonObject { ["uid"] = "AB" },
        ["cdr_location"] = new JsonObject { ["id"] = "L", ["evse_uid"] = "E" },
        ["currency"] = "BRL",
        ["total_cost"] = new JsonObject { ["excl_vat"] = 0 },
        ["total_energy"] = kwh,
        ["charging_periods"] = new JsonArray(
            [.. periods.Split("; ", StringSplitOptions.RemoveEmptyEntries).Select(CreatePeriod)]),
    };

    private static JsonObject CreatePeriod(string text)
    {
        string[] words = text.Split(' ');
        return new JsonObject
        {
            ["start_date_time"] = OcpiJson.Time(
                s_start.AddMinutes(int.Parse(words[0], CultureInfo.InvariantCulture))),
            ["dimensions"] = new JsonArray(
            [
                .. words.Skip(1).Select(each => each.Split('='))
                    .Select(each => new JsonObject { ["type"] = each[0], ["volume"] = each[1] }),
            ]),
        };
    }
}
