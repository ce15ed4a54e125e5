using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Emsp.EmspNode;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>The simulator prices generated CDRs again, with a formula of its own.</summary>
public sealed class RepricedCdrTests : IAsyncLifetime
{
    private readonly Random _random = new(356);
    private EmspNode _node = null!;
    private DriverSession _session = null!;

    private static int Count => CheckLevel.IsLong ? 10_000 : 600;

    private string Zone => _session.Voucher!.Voucher.TimeZone;

    public async ValueTask InitializeAsync()
    {
        _node = await StartAsync();
        await _node.PutAsync(Token());
        _session = _node.Service.Find((await _node.TapAsync()).Voucher!.Voucher.Leg)!;
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Theory]
    [InlineData("2.1.1")]
    [InlineData("2.2.1")]
    [InlineData("2.3.0")]
    public void The_periods_and_the_tariff_give_the_total(string version)
    {
        for (int at = 0; at < Count; at++)
        {
            OwedCharge charge = at % 10 == 0 ? CreateNoShow() : CreateCharge();
            JsonNode tariff = Check(version, charge, charge.Cdr.Total)["tariffs"]![0]!;

            // A tariff that only states the total would pass that check for every CDR.
            Assert.True(tariff.Text("id") == IdOf(charge) || IsBeyondOcpi(version, charge));
        }
    }

    [Theory]
    [InlineData("2.1.1")]
    [InlineData("2.2.1")]
    [InlineData("2.3.0")]
    public void So_they_do_after_a_credit_under_reverse_charge_and_without_details(string version)
    {
        for (int at = 0; at < Count; at++)
        {
            OwedCharge charge = at % 5 == 0 ? CreateNoShow() : CreateCharge();
            charge = _random.Next(5) switch
            {
                0 => charge with { Cdr = ReverseCharging.Apply(charge.Cdr, charge.Price, true) },
                1 when !charge.IsNoShow => charge with { Periods = [] },
                2 => charge with { Tariff = null },
                _ => charge,
            };
            Money total = charge.Cdr.Total;
            Check(version, charge, total with { Amount = total.Amount * Pick(0, 1, 3, 3) / 3 });
        }
    }

    [Fact]
    public void A_pause_of_the_station_is_not_charging_time()
    {
        Timestamp start = _node.Ledger.Now();
        ReportedPeriods periods = ReportedPeriods.Of(
            start,
            [
                new(start.Plus(TimeSpan.FromMinutes(6)), 300),
                new(start.Plus(TimeSpan.FromMinutes(24)), 300, Activity.Unbilled),
            ]);
        OwedCharge charge = ChargeOf(new(null, EmspNode.Tariff), periods);
        JsonNode pause = Check("2.2.1", charge, charge.Cdr.Total)["charging_periods"]![1]!;
        Assert.Equal(
            ("ENERGY", 0m, null),
            (pause.Items("dimensions").Single().Text("type"),
                pause.Items("dimensions").Single().Number("volume"), pause.Text("tariff_id")));
    }

    [Fact]
    public void A_moment_of_parking_has_a_volume_because_it_can_cost_a_whole_step()
    {
        Timestamp start = _node.Ledger.Now();
        ReportedPeriods periods = ReportedPeriods.Of(
            start,
            [At(60_000, 300), At(60_034, 300), At(120_000, 600), At(120_141, 600)]);
        OwedCharge charge = ChargeOf(new(null, EmspNode.Tariff), periods);

        Assert.DoesNotContain(
            Check("2.2.1", charge, charge.Cdr.Total).Items("charging_periods")
                .Select(each => each.Child("dimensions", "type", "PARKING_TIME").Number("volume")),
            volume => volume == 0);

        TimedReading At(int ms, long wh) => new(new(start.UnixMs + ms), wh);
    }

    private static string IdOf(OwedCharge charge) =>
        OutgoingIds.Of(Operator, $"tariff/{charge.Cdr.Tariff}");

    private static bool IsBeyondOcpi(string version, OwedCharge charge)
    {
        if (charge.Tariff!.Ocpi is not { } tariff)
        {
            return false;
        }

        bool resumes = charge.Periods.SkipWhile(each => each.Activity != Activity.Parking)
            .Any(each => each.Activity == Activity.Charging);
        bool hasTimeStep = tariff.Elements.SelectMany(each => each.Components).Any(each =>
            each is { Type: PriceDimension.Time or PriceDimension.ParkingTime, StepSize: > 1 });
        bool needs221 = charge.IsNoShow || charge.Price!.Limit != MetLimit.None
            || tariff.Elements.Any(each => each.Restrictions?.MaxPowerW is not null);
        return (resumes && hasTimeStep) || (charge.IsNoShow && tariff.MinPrice is not null)
            || (version == "2.1.1" && needs221);
    }

    private JsonObject Check(string version, OwedCharge charge, Money owed)
    {
        OcpiConnection connection = _node.Partner.Connection with
        {
            Version = Enum.GetValues<OcpiVersion>().Single(each => each.Number() == version),
        };
        SessionJson json = new(
            new FeedDirectory(_node.Context), _node.Ledger.State, connection, _session,
            _node.Wall.GetUtcNow(), null);
        JsonObject cdr = OcpiBodies.Write(
            connection, ObjectKind.Cdr, json.Cdr(charge, 0, owed, null, true), isPatch: false);
        cdr.Remove("location");
        Assert.Single(cdr.Items("tariffs"));
        Assert.Distinct(cdr.Items("charging_periods").Select(x => x.Time("start_date_time")));
        string? mismatch = CdrRepricing.FindMismatch(cdr, Zone);
        Assert.True(mismatch is null, $"{mismatch}: {cdr.ToJsonString()}");
        return cdr;
    }

    private T Pick<T>(params T[] values) => values[_random.Next(values.Length)];

    private Timestamp CreateStart() =>
        _node.Ledger.Now().Plus(TimeSpan.FromMilliseconds(_random.Next(7 * 86_400_000)));

    private OwedCharge CreateCharge()
    {
        Timestamp start = CreateStart();
        (Timestamp at, long meterWh) = (start, 0);
        List<TimedReading> readings = [];
        for (int left = _random.Next(1, 9); left > 0; left--)
        {
            int ms = Pick(_random.Next(1, 1_500), 600_000, _random.Next(7_200_000));
            at = at.Plus(TimeSpan.FromMilliseconds(ms));
            meterWh += Pick(0L, 3_700, 11_000, _random.Next(50_000)) * ms / 3_600_000;
            readings.Add(new(at, meterWh, Pick<Activity?>(null, null, null, Activity.Unbilled)));
        }

        ImmutableArray<PriceComponent> simple =
        [
            .. Enum.GetValues<TariffDimension>()
                .Select(type => new PriceComponent(type, _random.Next(9_000_000), Pick(1, 60))),
        ];
        return ChargeOf(
            _random.Next(6) == 0
                ? new(new(Currency.Brl, [new(simple)]), null)
                : new(null, CreateTariff()),
            ReportedPeriods.Of(start, readings));
    }

    private OwedCharge ChargeOf(TariffContent tariff, ReportedPeriods periods)
    {
        (_, SessionPrice? price, Money total) = ReportPricing.PriceInDetail(tariff, Zone, periods);
        return ChargeOf(tariff, periods.Priced(Zone).Periods, price, total);
    }

    private OwedCharge ChargeOf(
        TariffContent tariff, ImmutableArray<ChargingPeriod> periods, SessionPrice? price,
        Money total)
    {
        SessionId id = new(_session.Leg, 1);
        TimeWindow window = new(periods[0].Window.From, periods[^1].Window.Until);
        Cdr cdr = new(
            id, Home, EmspNode.Evse, tariff.Hash(), window, periods.Sum(x => x.EnergyWh), [], total,
            CdrState.Issued, window.Until, null, null);
        CdrPrice? lines = price is null
            ? null
            : new(id, price.Lines, price.BeforeTaxes, price.AfterTaxes, price.Limit);
        return new OwedCharge("key", cdr, lines, periods, null) { Tariff = tariff };
    }

    private OwedCharge CreateNoShow()
    {
        Timestamp start = CreateStart();
        ImmutableArray<ChargingPeriod> held =
        [
            new(
                new(start, start.Plus(TimeSpan.FromSeconds(_random.Next(1, 7_200)))),
                Activity.Reserved, 0),
        ];
        OcpiTariff tariff = CreateTariff();
        SessionPrice price = OcpiPricing.Price(tariff, new PricedSession(held, true, Zone));
        return ChargeOf(new(null, tariff), held, price, price.AfterTaxes) with { IsNoShow = true };
    }

    private OcpiTariff CreateTariff() => new(
        Currency.Brl, Pick(Enum.GetValues<TaxIncluded>()),
        [
            .. Enumerable.Range(0, _random.Next(4)).Select(_ => CreateElement(CreateRule())),
            CreateElement(null),
        ],
        _random.Next(8) == 0 ? new(5_000_000, Pick<long?>(null, 5_950_000)) : null,
        _random.Next(8) == 0 ? new(40_000_000, Pick<long?>(null, 47_600_000)) : null,
        LocalClock.Version);

    private OcpiElement CreateElement(PriceRestrictions? rule) => new(
        [
            .. Enum.GetValues<PriceDimension>().Where(x => x == PriceDimension.Energy
                || _random.Next(2) == 0).Select(type => new OcpiPrice(
                    type, _random.Next(9_000_000), Pick<int?>(null, 70_000, 190_000),
                    Pick(1, 1, 60, 900))),
        ],
        rule);

    private PriceRestrictions CreateRule() => Pick<PriceRestrictions>(
        new(StartTime: new(_random.Next(24), 0), EndTime: new(_random.Next(24), 30)),
        new(Days: [Weekday.Monday, Weekday.Wednesday, Weekday.Saturday]),
        new(MinWh: _random.Next(20_000)),
        new(MaxDurationS: Pick(600, 3_600)),
        new(MinDurationS: Pick(600, 3_600)),
        new(MaxPowerW: 11_000),
        new(MinCurrentMa: 16_000),
        new(Reservation: Pick(Enum.GetValues<ReservationKind>())));
}
