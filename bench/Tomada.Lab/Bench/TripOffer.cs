using System.Globalization;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// What companies offer to drivers who cross three of them. A journey is half an hour at an EVSE of
/// each, one after the other; no two journeys share any time. They are spread over so many EVSEs
/// that calendars are as full as in a busy month.
/// </summary>
/// <param name="companies">In driving order.</param>
/// <param name="now">The ledger clock; the first journey begins in an hour or two.</param>
/// <param name="evses">The EVSEs of each company.</param>
internal sealed class TripOffer(IReadOnlyList<CompanyId> companies, Timestamp now, int evses)
{
    /// <summary>The companies that one journey stops at.</summary>
    public const int Legs = 3;

    private const int EvsesOfSite = 10;
    private const long HourMs = 3_600_000;
    private const long WindowMs = HourMs / 2;
    private const long DecideWithinMs = 60_000;
    private const long EnergyWh = 100;

    // The holds of all journeys together stay below the credit limit of one company.
    private static readonly Money s_priceCap = new(20, Currency.Brl);

    private static readonly Tariff s_price = new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, 1_990_000, 1)])]);

    private static readonly Digest s_tariff = s_price.Hash();

    private readonly Timestamp _first = new(((now.UnixMs / HourMs) + 2) * HourMs);

    /// <summary>
    /// How many journeys there are: so many that the last one still ends within the horizon.
    /// </summary>
    private long JourneysMax => evses * 1_400L;

    /// <summary>What the companies publish: each step needs the one before.</summary>
    public IEnumerable<IEnumerable<(int Company, Body Body)>> Steps()
    {
        int sites = evses / EvsesOfSite;
        yield return ByCompany(1, (company, _) => new PutTariff(TariffOf(company), s_price));
        yield return ByCompany(sites, (company, site) =>
            BenchBody.Padded(company, SiteOf(company, site).Name, "1", BenchBody.BodyBytes));
        yield return ByCompany(evses, (company, evse) => new PutEvse(
            EvseOf(company, evse),
            SiteOf(company, evse % sites),
            new PublicKey(Digest.Of(BitConverter.GetBytes(evse))),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
            TariffOf(company)));
        Timestamp until = now.Plus(TimeSpan.FromDays(1));
        yield return ByCompany(evses, (company, evse) => new SetEvseAvailability(
            EvseOf(company, evse), Availability.Available, until));
    }

    /// <summary>Asks for a journey.</summary>
    /// <param name="journey">Its number, from 0.</param>
    /// <param name="driver">Who asks: a number that nobody else has.</param>
    /// <param name="firstCpo">The first of the consecutive companies; null takes turns.</param>
    public ProposeTrip Ask(long journey, long driver, int? firstCpo = null)
    {
        if (journey >= JourneysMax)
        {
            throw UserException.Failed(
                $"all {JourneysMax} journeys are taken; measure for fewer --seconds");
        }

        Digest secret = Digest.Of(BitConverter.GetBytes(driver));
        IEnumerable<int> stops = Enumerable.Range(firstCpo ?? (int)journey, Legs)
            .Select(i => i % companies.Count).Order();
        return new ProposeTrip(
            secret,
            PriorityClass.Normal,
            DecideWithinMs,
            [
                .. stops.Select(i => new LegRequest(
                    EvseOf(companies[i], (int)(journey % evses)),
                    WindowOf((journey / evses) + i),
                    EnergyWh,
                    s_tariff,
                    s_priceCap,
                    secret)),
            ]);
    }

    private TimeWindow WindowOf(long number) => new(
        new Timestamp(_first.UnixMs + (number * WindowMs)),
        new Timestamp(_first.UnixMs + ((number + 1) * WindowMs)));

    private IEnumerable<(int Company, Body Body)> ByCompany(
        int count, Func<CompanyId, int, Body> make) =>
        Enumerable.Range(0, count).SelectMany(number =>
            companies.Select((company, i) => (i, make(company, number))));

    private static TariffId TariffOf(CompanyId company) => new(company, "day");

    private static LocationId SiteOf(CompanyId company, int number) =>
        new(company, string.Create(CultureInfo.InvariantCulture, $"site-{number:D4}"));

    private static EvseId EvseOf(CompanyId company, int number) =>
        new(company, string.Create(CultureInfo.InvariantCulture, $"evse-{number:D4}"));
}
