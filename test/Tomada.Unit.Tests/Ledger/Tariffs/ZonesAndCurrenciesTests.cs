using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>The time zones and currencies that each edition accepts.</summary>
public sealed class ZonesAndCurrenciesTests
{
    private const string Mistyped = "America/Sao Paulo";

    private static readonly CompanyId s_cpo = LedgerWorld.B;
    private static readonly TariffId s_id = LedgerWorld.TariffOf(s_cpo);
    private static readonly OcpiPrice s_energy = new(PriceDimension.Energy, 2_000_000, null, 1);

    private static readonly OcpiTariff s_plain = new(
        Currency.Brl, TaxIncluded.Yes, [new OcpiElement([s_energy])], null, null, "2026d");

    /// <summary>1.00 a kWh before 08:00, and 2.00 from then on.</summary>
    private static readonly OcpiTariff s_night = s_plain with
    {
        Elements =
        [
            new OcpiElement(
                [s_energy with { PriceMicros = 1_000_000 }],
                new PriceRestrictions(TimeOnly.MinValue, new TimeOnly(8, 0))),
            new OcpiElement([s_energy]),
        ],
    };

    [Theory]
    [InlineData(Mistyped)]
    [InlineData("america/bahia")]
    [InlineData("UTC+99")]
    [InlineData("América/São_Paulo")]
    public void An_unknown_zone_is_rejected_from_edition_3_on(string zone)
    {
        Assert.Null(Rejection(World(2), Location(zone)));
        Assert.Equal(ReasonCode.TimeZoneUnknown, Rejection(World(3), Location(zone)));
    }

    [Theory]
    [InlineData("America/Sao_Paulo")]
    [InlineData("Brazil/East")]
    [InlineData("UTC")]
    [InlineData("UTC+05:30")]
    public void Zones_aliases_and_offsets_are_accepted(string zone) =>
        Assert.Null(Rejection(World(3), Location(zone)));

    [Theory]
    [InlineData("BRR")]
    [InlineData("XAU")]
    [InlineData("XTS")]
    [InlineData("CLF")]
    [InlineData("HRK")]
    public void An_unknown_currency_is_rejected_from_edition_3_on(string code)
    {
        Currency currency = Currency.Parse(code);
        Body[] tariffs =
        [
            new PutTariff(s_id, LedgerWorld.Price with { Currency = currency }),
            new PutOcpiTariff(s_id, s_plain with { Currency = currency }),
        ];

        Assert.All(tariffs, each => Assert.Null(Rejection(World(2), each)));
        Assert.All(
            tariffs, each => Assert.Equal(ReasonCode.CurrencyUnknown, Rejection(World(3), each)));
    }

    [Fact]
    public void The_currencies_of_edition_3_never_change() => Assert.Equal(
        "0b9d5f081d87f7714b2e30857b4cba0b350b5ffa26ffc0696f1d4abf8c33a8d3",
        Digest.Of(System.Text.Encoding.ASCII.GetBytes(string.Join(' ', TariffCurrencies.All)))
            .ToString());

    [Theory]
    [InlineData(2, "2026d", 100)]
    [InlineData(3, "2026f", 200)]
    public void From_edition_3_on_a_new_tariff_reads_the_clock_as_opening_hours_do(
        int edition, string version, long price)
    {
        // In Winnipeg, 13:30 UTC is 07:30 by 2026d and 08:30 by 2026f.
        LedgerWorld world = World(edition);
        OpenHours fromEight = new([new OpenSpan(Weekday.Monday, 480, 1_200)], [], []);
        Assert.Null(Rejection(world, Location("America/Winnipeg") with { Hours = fromEight }));
        Assert.Null(Rejection(world, new PutOcpiTariff(s_id, s_night)));

        Book(world);

        Digest hash = world.State.TariffHashes[s_id];
        Assert.Equal((s_night with { TimeZones = version }).Hash(), hash);
        Assert.Equal(hash, world.State.OcpiTariffs[hash].Hash());
        Assert.Equal(
            price,
            TariffBook.Estimate(world.State, LedgerWorld.Evse(s_cpo), LedgerWorld.Slot(1), 1_000)
                .Amount);
    }

    [Theory]
    [InlineData("2026d")]
    [InlineData("2026f")]
    public void A_tariff_without_local_times_keeps_its_hash(string version)
    {
        LedgerWorld world = World(3);
        OcpiTariff sent = s_plain with { TimeZones = version };

        Assert.Null(Rejection(world, new PutOcpiTariff(s_id, sent)));

        Assert.Equal(sent.Hash(), world.State.TariffHashes[s_id]);
    }

    [Fact]
    public void A_leg_keeps_its_zones_when_its_tariff_is_published_again_after_the_raise()
    {
        LedgerWorld world = World(2);
        world.Submit(s_cpo, new PutOcpiTariff(s_id, s_night));
        TripId trip = Book(world);
        Raise(world);

        Assert.Null(Rejection(world, new PutOcpiTariff(s_id, s_night)));

        Digest pinned = world.State.Trips[trip].Legs[0].Request.Tariff;
        Assert.Equal("2026d", world.State.OcpiTariffs[pinned].TimeZones);
        Assert.Equal("2026f", world.State.OcpiTariffs[world.State.TariffHashes[s_id]].TimeZones);
    }

    [Fact]
    public void A_booked_location_may_repair_an_unknown_zone_once_from_edition_3_on()
    {
        LedgerWorld world = World(2);
        world.Submit(s_cpo, Location(Mistyped));
        Book(world);
        world.Submit(s_cpo, new PutOcpiTariff(s_id, s_plain));
        Book(world, slot: 2);
        Assert.Equal(ReasonCode.ZoneOfBookedSite, Rejection(world, Location("America/Sao_Paulo")));
        Raise(world);

        Assert.Null(Rejection(world, Location("America/Sao_Paulo")));
        Assert.Equal(ReasonCode.ZoneOfBookedSite, Rejection(world, Location("America/Manaus")));
    }

    [Fact]
    public void A_repair_waits_for_the_legs_whose_price_it_would_change()
    {
        LedgerWorld world = World(2);
        world.Submit(s_cpo, Location(Mistyped));
        world.Submit(s_cpo, new PutOcpiTariff(s_id, s_night));
        TripId byLocalTime = Book(world);
        world.Submit(s_cpo, new PutOcpiTariff(s_id, s_plain));
        Book(world, slot: 2);
        Raise(world);
        Assert.Equal(ReasonCode.ZoneOfBookedSite, Rejection(world, Location("America/Sao_Paulo")));

        Assert.True(world.Submit(LedgerWorld.A, new CancelTrip(byLocalTime)).Outcome.IsApplied);

        Assert.Null(Rejection(world, Location("America/Sao_Paulo")));
    }

    /// <summary>Raises a network from edition 2 to 3.</summary>
    internal static void Raise(LedgerWorld world)
    {
        SetRules vote = new(world.State.Rules with { Version = 2, Edition = 3 });
        world.Submit(LedgerWorld.A, vote);
        world.Submit(LedgerWorld.B, vote);
        Assert.Equal(3, world.State.Edition.Number);
    }

    private static LedgerWorld World(int edition) =>
        LedgerWorld.WithStations(Rules.Default with { Edition = edition });

    private static PutLocation Location(string zone) =>
        LedgerWorld.Site(s_cpo) with { TimeZone = zone };

    private static ReasonCode? Rejection(LedgerWorld world, Body body) =>
        world.Submit(s_cpo, body).Outcome.Reason?.Code;

    private static TripId Book(LedgerWorld world, int slot = 1) => world.Confirm(
        LedgerWorld.A,
        LedgerWorld.Leg(LedgerWorld.Evse(s_cpo), slot) with
        {
            Tariff = world.State.TariffHashes[s_id],
        });
}
