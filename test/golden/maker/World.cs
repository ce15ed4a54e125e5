using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>What the stories speak of: companies, sites, price lists and plugs.</summary>
internal static class World
{
    /// <summary>A Saturday; in the night to Sunday Lisbon puts its clocks back.</summary>
    public static readonly Timestamp Start = Timestamp.Parse("2026-10-24T12:00:00Z");

    public static readonly CompanyId A = CompanyId.Parse("br-aaa");
    public static readonly CompanyId B = CompanyId.Parse("br-bbb");
    public static readonly CompanyId C = CompanyId.Parse("pt-ccc");
    public static readonly CompanyId D = CompanyId.Parse("br-ddd");
    public static readonly CompanyId E = CompanyId.Parse("br-eee");
    public static readonly CompanyId Stranger = CompanyId.Parse("br-zzz");

    public static readonly ImmutableArray<CompanyId> Founders = [A, B, C];

    /// <summary>A digest that is of nothing on the ledger.</summary>
    public static readonly Digest Nothing = Digest.Of("nothing"u8);

    public static readonly TripId NoTrip = new(Nothing);

    public static EvseId Evse(CompanyId company, int number = 1) =>
        EvseId.Parse($"{company}/evse-{number}");

    public static LocationId Site(CompanyId company) => LocationId.Parse($"{company}/site");

    /// <summary>"day" is a simple price list, "night" one in OCPI's full form.</summary>
    public static TariffId TariffOf(CompanyId company, string name = "day") =>
        TariffId.Parse($"{company}/{name}");

    public static Currency CurrencyOf(CompanyId company) =>
        company == C ? Currency.Eur : Currency.Brl;

    public static Tariff Simple(CompanyId company) => new(
        CurrencyOf(company),
        [
            new TariffElement(
            [
                new PriceComponent(TariffDimension.Energy, 2_000_000, 1),
                new PriceComponent(TariffDimension.Time, 3_000_000, 60),
                new PriceComponent(TariffDimension.Flat, 500_000, 1),
            ]),
        ]);

    /// <summary>
    /// Dear from one to two at night: an hour that Lisbon has twice when clocks are put back.
    /// </summary>
    public static OcpiTariff Full(CompanyId company) => new(
        CurrencyOf(company),
        TaxIncluded.No,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Time, 1_000_000, 230_000, 60)],
                new PriceRestrictions { Reservation = ReservationKind.Reservation }),
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Energy, 900_000, 230_000, 1)],
                new PriceRestrictions
                {
                    StartTime = new TimeOnly(1, 0),
                    EndTime = new TimeOnly(2, 0),
                    Days = [Weekday.Saturday, Weekday.Sunday],
                }),
            new OcpiElement(
            [
                new OcpiPrice(PriceDimension.Energy, 400_000, 230_000, 1),
                new OcpiPrice(PriceDimension.ParkingTime, 6_000_000, 230_000, 300),
            ]),
        ],
        new PriceLimit(500_000, null),
        new PriceLimit(60_000_000, 75_000_000),
        LocalClock.Version);

    public static PutLocation Location(CompanyId company, string? zone = null) => new(
        Site(company),
        $"Posto São João, {company}",
        "BR-101, km 12 \"norte\"",
        company == C ? "Elvas" : "Salvador",
        company == C ? 38_880_000 : -12_970_000,
        company == C ? -7_160_000 : -38_500_000,
        zone ?? (company == C ? "Europe/Lisbon" : "America/Bahia"));

    public static PutEvse Plug(EvseId evse, string tariff = "day") => new(
        evse,
        Site(evse.Company),
        StationKey(evse).Public,
        [
            new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000),
            new Connector(2, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000),
        ],
        TariffOf(evse.Company, tariff));

    public static Ed25519Key StationKey(EvseId evse) => Company.KeyOf($"station {evse}");

    /// <summary>From a time on the grid, in UTC: "2026-10-24T13:00".</summary>
    public static TimeWindow Window(string from, int minutes = 30)
    {
        Timestamp start = Timestamp.Parse($"{from}:00Z");
        return new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(minutes)));
    }

    /// <summary>A window that starts some hours after the next full hour.</summary>
    public static TimeWindow Later(Chain chain, int hours = 1, int minutes = 30)
    {
        const long HourMs = 3_600_000;
        Timestamp start = new(((chain.Next.UnixMs / HourMs) + 1 + hours) * HourMs);
        return new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(minutes)));
    }

    /// <summary>A tariff with only an energy price, in millionths per kWh.</summary>
    public static Tariff PerKwh(long priceMicros, Currency? currency = null) => new(
        currency ?? Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, priceMicros, 1)])]);

    public static Timestamp MinutesAgo(int minutes) =>
        new(TimeProvider.System.GetUtcNow().AddMinutes(-minutes).ToUnixTimeMilliseconds());

    public static Money Brl(long cents) => new(cents, Currency.Brl);

    public static byte[] Secret(TimeWindow window) => Company.Seed($"secret {window.From}");

    /// <summary>A leg at the EVSE's present price.</summary>
    public static LegRequest Leg(Chain chain, EvseId evse, TimeWindow window, long cap = 9_000) =>
        new(
            evse,
            window,
            20_000,
            chain.State.TariffHashes[chain.State.Evses[evse].Published.Tariff],
            new Money(cap, CurrencyOf(evse.Company)),
            LegRequest.HashSecret(Secret(window)));

    public static ProposeTrip Trip(params ImmutableArray<LegRequest> legs) => new(
        Digest.Of("driver"u8), PriorityClass.Normal, 30_000, legs);
}
