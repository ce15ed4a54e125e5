using System.Collections.Immutable;
using System.Text.Json;
using NodaTime;
using NodaTime.Text;
using Tomada.Ledger;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Control;

/// <summary>
/// The control API's part for prices before they are published: what a driver would pay by a price
/// list, by the rules' own arithmetic.
/// </summary>
internal static class PriceControl
{
    /// <summary>A short stop, a stop on a journey, and a long one.</summary>
    private static readonly ImmutableArray<(int Minutes, long EnergyWh)> s_typical =
        [(30, 10_000), (30, 30_000), (60, 50_000)];

    private static readonly LocalDateTimePattern s_local =
        LocalDateTimePattern.CreateWithInvariantCulture("yyyy-MM-dd'T'HH:mm");

    public static void MapPrices(this IEndpointRouteBuilder control, NodeStatus status) =>
        control.MapPost(
            "/prices/estimate",
            (HttpRequest request, string? at, string? zone, CancellationToken stop) =>
                ControlApi.WithJsonAsync(request, status, status.Desk, (json, desk) =>
                    Task.FromResult(Estimate(json, at, zone, status, desk.State, desk.Now())),
                    stop)).Needs(StaffRole.Look);

    /// <param name="json">A price list, as it would be submitted.</param>
    /// <param name="at">Local date and time of the charges' start; null: now.</param>
    /// <param name="zone">IANA name of the site's zone; null: UTC.</param>
    /// <param name="status">Counts bad input.</param>
    /// <param name="state">The ledger.</param>
    /// <param name="now">The ledger clock.</param>
    private static IResult Estimate(
        JsonElement json, string? at, string? zone, NodeStatus status, LedgerState state,
        Timestamp now)
    {
        if (!Body.Codec.TryReadJson(json, out Body? list, out string? why))
        {
            return status.BadInput("control", why);
        }

        if (list is not PutTariff && list is not PutOcpiTariff
            || (list is PutOcpiTariff { Tariff.TimeZones: { } zones } && !ZoneData.Has(zones)))
        {
            return status.BadInput(
                "control", "only price lists with time zones that this program has are priced");
        }

        string named = zone ?? "UTC";
        if (!LocalClock.IsZone(state.Edition, named))
        {
            return status.BadInput("control", "zone is an IANA time zone as America/Bahia");
        }

        if (at is not null)
        {
            ParseResult<LocalDateTime> start = s_local.Parse(at);
            if (!start.Success)
            {
                return status.BadInput("control", "at is a local time as 2026-11-23T16:55");
            }

            DateTimeZone clock = LocalClock.Zone(LocalClock.VersionOf(state.Edition), named);
            now = new Timestamp(
                clock.AtLeniently(start.Value).ToInstant().ToUnixTimeMilliseconds());
        }

        if (list is PutOcpiTariff full && state.Edition.ChecksZonesAndCurrencies)
        {
            // Price the tariff as the rules would store it.
            list = full with { Tariff = full.Tariff.WithZonesOf(state.Edition) };
        }

        return MoneyControl.Answer(writer => Write(writer, list, state, now, named));
    }

    private static void Write(
        Utf8JsonWriter json, Body list, LedgerState state, Timestamp from, string zone)
    {
        json.WriteStartObject();
        json.WriteString("from", from.ToString());
        MoneyControl.Array(json, "charges", s_typical, (writer, each) =>
        {
            writer.WriteStartObject();
            writer.WriteNumber("minutes", each.Minutes);
            writer.WriteNumber("energyWh", each.EnergyWh);
            writer.WritePropertyName("total");
            TimeWindow window = new(from, from.Plus(TimeSpan.FromMinutes(each.Minutes)));
            Money.Codec.WriteJson(writer, Price(list, window, each.EnergyWh, zone));
            writer.WriteEndObject();
        });
        IEnumerable<Body> network = PublishedControl.PricesOf(state);
        if (PriceUnits.FarFromUsual([list], network) is var (price, usual))
        {
            json.WriteStartObject("unusual");
            json.WriteString("type", EnumNames.UpperSnake(price.Type.ToString()));
            json.WriteString("currency", price.Currency.Code);
            json.WriteNumber("micros", price.Micros);
            json.WriteNumber("usualMicros", usual.Micros);
            json.WriteEndObject();
        }

        json.WriteEndObject();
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
