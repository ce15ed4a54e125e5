using System.Collections.Immutable;
using Tomada.Ledger.Tests.AdHoc;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>Tariffs with a price for each quarter of an hour of two days.</summary>
public class QuarterHourTests
{
    private const string Zone = "Europe/Berlin";
    private const long MinuteMs = 60_000;

    private static readonly Timestamp s_summer = Timestamp.Parse("2026-03-29T01:00:00Z");
    private static readonly Timestamp s_winter = Timestamp.Parse("2026-10-25T01:00:00Z");

    // The second days have 23, 24 and 25 hours. Each session has more readings than are kept.
    [Theory]
    [InlineData(3, 28)]
    [InlineData(6, 10)]
    [InlineData(10, 24)]
    public void Long_sessions_cost_what_a_sum_over_their_minutes_gives(int month, int day)
    {
        DateOnly first = new(2026, month, day);
        OcpiTariff tariff = Spot(first);
        long midnightMs = new DateTimeOffset(first, default, TimeSpan.Zero)
            .ToUnixTimeMilliseconds();
        for (int seed = 0; seed < 3; seed++)
        {
            Random random = new(seed);
            Timestamp start = new(midnightMs + (random.Next(20 * 60, 24 * 60) * MinuteMs));
            List<TimedReading> readings = [new(start, 0)];
            long expectedNanos = 0;
            for (int left = random.Next(300, 600); left > 0; left--)
            {
                (Timestamp at, long meterWh, _) = readings[^1];
                int energyWh = random.Next(1, 400);
                expectedNanos += energyWh * PriceOf(QuarterAt(at, first));
                readings.Add(new(new(at.UnixMs + MinuteMs), meterWh + energyWh));
            }

            SessionReadings reserved = readings.Skip(1).Aggregate(
                new SessionReadings(Zone, [readings[0]]), (all, each) => all.WithRoomFor(each));
            Assert.Equal(LedgerLimits.ReadingsMax, reserved.Readings.Length);
            Assert.All(
                [
                    reserved.Priced(new TimeWindow(start, readings[^1].At)),
                    ReportedPeriods.Of(start, readings).Priced(Zone),
                ],
                (PricedSession session) => Assert.Equal(
                    expectedNanos, OcpiPricing.Price(tariff, session).AfterTaxesMicros * 1_000));
        }
    }

    [Fact]
    public void Edition_3_takes_32_elements_and_names_the_remedy()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 3 });
        OcpiTariff tariff = Spot(new(2026, 11, 23));
        string? WhyNot(Body body) => Admission.Refuse(
            world.State, world.Transaction(B, body), world.State.Time, Verify);
        OcpiTariff First(int count) => tariff with { Elements = tariff.Elements[..count] };

        Assert.Null(WhyNot(new PutOcpiTariff(TariffOf(B), First(32))));
        Assert.Equal(
            "elements: the tariff has 33, but the ledger takes 1 to 32; use fewer and longer price "
            + "periods, or raise the network to edition 4 with 'tomada network upgrade'",
            WhyNot(new PutOcpiTariff(TariffOf(B), First(33))));
        AdHocSession session = new(world);
        Assert.Null(WhyNot(session.With(new TariffContent(null, First(32)))));
        Assert.NotNull(WhyNot(session.With(new TariffContent(null, First(33)))));
    }

    [Fact]
    public void A_trip_of_the_most_legs_is_not_too_complex()
    {
        LedgerWorld world = WithStations();
        OcpiTariff tariff = Spot(new(2026, 11, 23));
        Assert.Equal(
            Outcome.Applied, world.Submit(B, new PutOcpiTariff(TariffOf(B), tariff)).Outcome);

        TransactionEntry entry = world.Submit(A, Trip([.. Enumerable.Range(0, LegId.NumberMax)
            .Select(slot => Leg(Evse(B), slot, 50_000) with { Tariff = tariff.Hash() })]));

        Assert.Equal(Outcome.Applied, entry.Outcome);
    }

    [Fact]
    public void The_largest_report_and_its_price_fit_into_one_entry()
    {
        const long Most = 1_000_000_000_000;
        LedgerWorld world = OfFive();
        AdHocSession session = new(world);
        ReportCharge report = session.With(new TariffContent(null, Spot(default) with
        {
            Elements = [.. Enumerable.Repeat(Padded(1), LedgerLimits.OcpiElementsMax)],
        }));
        report = report with
        {
            Periods = [.. Enumerable.Repeat(
                report.Periods[0] with { EnergyWh = LedgerLimits.EnergyWhMax },
                VoucherLimits.PeriodsMax)],
        };
        int room = LedgerLimits.OcpiElementsBytesMax
            - (LedgerLimits.OcpiElementsMax * OcpiElement.Codec.Encode(Padded(1)).Length);
        PriceLine line = new(
            PriceDimension.Time, ReservationKind.Reservation, LedgerLimits.OcpiElementsMax, Start,
            Most, Most, Most, 1_000_000, long.MaxValue);

        // The margins are for optional fields and the other effects.
        Assert.InRange(
            world.Transaction(B, report).Encoded.Length + room,
            0, LedgerLimits.TransactionBytesMax - 2_000);
        Assert.InRange(
            LedgerLimits.OcpiPricesMax * PriceLine.Codec.Encode(line).Length,
            0, LedgerLimits.EntryBytesMax - LedgerLimits.TransactionBytesMax - 4_000);
    }

    [Theory]
    [InlineData("600 price components")]
    [InlineData("200 different start and end times")]
    [InlineData("use fewer restrictions")]
    public void A_tariff_beyond_a_limit_cannot_be_decoded(string expected)
    {
        OcpiElement ElementAt(int number) => expected[0] switch
        {
            '6' => Padded(3),
            '2' => Padded(1) with { Restrictions = new(ClockAt(0).AddMinutes(number)) },
            _ => Padded(2),
        };
        byte[] bytes = OcpiTariff.Codec.Encode(Spot(default) with
        {
            Elements = [.. Enumerable.Range(0, LedgerLimits.OcpiElementsMax).Select(ElementAt)],
        });

        Assert.False(OcpiTariff.Codec.TryDecode(bytes, out _, out string? why));
        Assert.Contains(expected, why, StringComparison.Ordinal);
    }

    private static OcpiElement Padded(int prices) => new(
        [.. Enumerable.Range(1, prices).Select(
            type => new OcpiPrice((PriceDimension)type, 1_000_000_000_000, 1_000_000, 86_400))],
        new(ClockAt(0), ClockAt(1), DateOnly.MinValue, DateOnly.MaxValue, 70_000, 80_000,
            MinPowerW: 70_000, MaxPowerW: 80_000, MinDurationS: 70_000, MaxDurationS: 80_000));

    /// <summary>Uses the two clock changes of 2026, and no time zone data.</summary>
    private static int QuarterAt(Timestamp at, DateOnly first)
    {
        DateTime local = DateTime.UnixEpoch.AddMilliseconds(at.UnixMs)
            .AddHours(at >= s_summer && at < s_winter ? 2 : 1);
        return (int)((local - first.ToDateTime(default)).Ticks / TimeSpan.TicksPerMinute / 15);
    }

    private static long PriceOf(int quarter) => (100 + (quarter * 7_919L % 900)) * 1_000;

    private static TimeOnly ClockAt(int quarter) => TimeOnly.MinValue.AddMinutes(15 * quarter);

    private static OcpiTariff Spot(DateOnly first)
    {
        ImmutableArray<OcpiElement> elements = [.. Enumerable.Range(0, 2 * 96).Select(
            each => new OcpiElement(
                [new(PriceDimension.Energy, PriceOf(each), null, 1)],
                new(ClockAt(each), ClockAt(each + 1), first.AddDays(each / 96),
                    first.AddDays(1 + (each / 96)))))];
        return new(Currency.Brl, TaxIncluded.Yes, elements, null, null, LocalClock.Version);
    }
}
