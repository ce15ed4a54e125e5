using System.Collections.Immutable;
using NodaTime;
using NodaTime.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Prices typical sessions under an unpublished tariff or price rule.</summary>
internal static class PriceEndpoint
{
    /// <summary>A short stop, a stop on a journey, and a long one.</summary>
    private static readonly ImmutableArray<(int Minutes, long EnergyWh)> s_typical =
        [(30, 10_000), (30, 30_000), (60, 50_000)];

    private static readonly LocalDateTimePattern s_local =
        LocalDateTimePattern.CreateWithInvariantCulture("yyyy-MM-dd'T'HH:mm");

    private static readonly ControlParameter s_at = new(
        "at", typeof(string), "The local start time, such as 2026-11-23T16:55. Default: now.");

    private static readonly ControlParameter s_zone = new(
        "zone", typeof(string), "The IANA time zone of the location. Default: UTC.");

    public static void Map(ControlRoutes routes, Func<LedgerClient> ledger)
    {
        routes.Post(
            new("/prices/estimate", "estimatePrices", StaffRole.Look,
                "Price three typical sessions under a `PutTariff` or `PutOcpiTariff` without "
                + "publishing it.", s_at, s_zone),
            (Body tariff, HttpContext context) => Estimate(
                tariff, s_at.Text(context), s_zone.Text(context) ?? "UTC", ledger()));
        routes.Post(
            new("/prices/samples", "samplePrices", StaffRole.Look,
                "Price the same sessions under a rule of a retail plan or an agreement."),
            (PriceSamplesRequest request, HttpContext _) =>
                Sample(request.Rule, ledger().State, ledger().Now()));
    }

    private static PriceSamplesAnswer Sample(PriceRule rule, LedgerState state, Timestamp start)
    {
        ILookup<TariffId, EvseId> uses = state.Evses.Values.Where(each => !each.IsWithdrawn)
            .Select(each => each.Published)
            .Where(each => rule.Current is null || rule.Current == PriceRule.CurrentOf(each))
            .ToLookup(each => each.Tariff, each => each.Evse);
        TariffId[] matching =
        [
            .. from each in state.TariffHashes
               where rule.Cpo is null || rule.Cpo == each.Key.Company
               where TariffBook.CurrencyOf(state, each.Value) == rule.Currency
               orderby uses[each.Key].Count() descending
               select each.Key,
        ];
        if (matching is not [var id, ..])
        {
            return new PriceSamplesAnswer(null, 0, []);
        }

        TariffContent tariff = TariffHistory.FindCurrent(state, id)!;
        (RetailTariff list, RetailTariff ruled) = (new(null, tariff), new(rule, tariff));
        string zone = uses[id].Select(x => RetailPlans.TimeZoneOf(state, x)).FirstOrDefault("UTC");
        return new PriceSamplesAnswer(
            id.ToString(), list.EnergyRate ?? 0,
            [
                .. from each in s_typical
                   let time = new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(each.Minutes)))
                   select new PriceSampleAnswer(
                       each.Minutes, each.EnergyWh, list.Estimate(zone, time, each.EnergyWh),
                       ruled.Estimate(zone, time, each.EnergyWh)),
            ]);
    }

    private static EstimateAnswer Estimate(Body body, string? at, string zone, LedgerClient ledger)
    {
        LedgerState state = ledger.State;
        Body tariff = AsStored(body, state.Edition);
        if (!LocalClock.IsZone(state.Edition, zone))
        {
            throw ControlProblem.Invalid("zone", zone, "an IANA time zone such as America/Bahia");
        }

        Timestamp start = at is null ? ledger.Now() : ParseStart(at, zone, state.Edition);
        return new EstimateAnswer(
            start,
            [
                .. from each in s_typical
                   let end = start.Plus(TimeSpan.FromMinutes(each.Minutes))
                   let window = new TimeWindow(start, end)
                   select new EstimatedChargeAnswer(
                       each.Minutes, each.EnergyWh, Price(tariff, window, each.EnergyWh, zone)),
            ],
            PriceChecks.FindUnusual([tariff], PublishedRecords.PricesOf(state)),
            PriceChecks.ListGaps([tariff], zone, ledger.Now()).FirstOrDefault());
    }

    /// <summary>Returns the tariff as the ledger would store it.</summary>
    private static Body AsStored(Body body, Edition edition) => body switch
    {
        PutOcpiTariff { Tariff.TimeZones: { } zones } when !ZoneData.Has(zones) =>
            throw ControlProblem.BadRequest(
                $"This version of Tomada does not have the time zone database '{zones}'. Set "
                + $"the tariff's timeZones to '{LocalClock.VersionOf(edition)}'."),
        PutOcpiTariff ocpi => ocpi with { Tariff = ocpi.Tariff.WithZonesOf(edition) },
        PutTariff => body,
        _ => throw ControlProblem.Invalid("kind", body.Kind, "PutTariff or PutOcpiTariff"),
    };

    private static Timestamp ParseStart(string at, string zone, Edition edition)
    {
        ParseResult<LocalDateTime> start = s_local.Parse(at);
        if (!start.Success)
        {
            throw ControlProblem.Invalid("at", at, "a local time such as 2026-11-23T16:55");
        }

        DateTimeZone clock = LocalClock.Zone(LocalClock.VersionOf(edition), zone);
        return new Timestamp(clock.AtLeniently(start.Value).ToInstant().ToUnixTimeMilliseconds());
    }

    private static Money Price(Body list, TimeWindow window, long energyWh, string zone) =>
        list is PutOcpiTariff full
            ? OcpiPricing.Price(
                full.Tariff,
                new PricedSession(
                    [new ChargingPeriod(window, Activity.Charging, energyWh)], false, zone))
                .AfterTaxes
            : TariffEngine.Price(((PutTariff)list).Tariff, window, energyWh).Total;
}
