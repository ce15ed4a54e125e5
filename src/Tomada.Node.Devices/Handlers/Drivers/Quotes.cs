using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Drivers;

/// <summary>Prices a session before its start. The EVSE and its connector must exist.</summary>
internal static class Quotes
{
    private const long HourMs = 3_600_000;

    /// <param name="state">The ledger.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="self">The driver's eMSP.</param>
    /// <param name="request">The connector and the energy.</param>
    /// <param name="due">The driver's reservation that is due at the EVSE, if any.</param>
    public static QuoteReply Make(
        LedgerState state, Timestamp now, CompanyId self, QuoteRequest request, LegId? due)
    {
        PutEvse evse = state.Evses[request.Evse].Published;
        Quote quote = due is { } leg
            ? TermsOf(state.Trips[leg.Trip].Legs[leg.Number - 1].Request)
            : TermsOf(state, now, request);
        long durationMs = Math.Clamp(
            quote.EnergyWh * HourMs / ConnectorOf(evse, request).MaxPowerW,
            1_000, LedgerLimits.SessionMsMax);
        Money estimate = ReportPricing.Price(
            TariffContent.Find(state, quote.Tariff)!,
            state.Locations[evse.Location].TimeZone,
            ReportedPeriods.Of(
                now, [new TimedReading(new Timestamp(now.UnixMs + durationMs), quote.EnergyWh)]));
        Booking? next = state.Calendar.GetValueOrDefault(request.Evse, [])
            .FirstOrDefault(each => each.Window.Until > now);
        return new QuoteReply(
            quote,
            estimate with { Amount = Math.Min(estimate.Amount, quote.Maximum.Amount) },
            durationMs,
            request.Evse.Company == self || state.Edition.HasVouchers,
            due is null && next is not null
                ? new Timestamp(next.Window.From.UnixMs - state.Rules.LeadMs)
                : null,
            due);
    }

    /// <summary>
    /// Returns the terms of an ad hoc session. They do not depend on the time, because the maximum
    /// uses the tariff's highest prices. It also covers the leg that request/charge would reserve.
    /// </summary>
    public static Quote TermsOf(LedgerState state, Timestamp now, QuoteRequest request)
    {
        Evse evse = state.Evses[request.Evse];
        Connector connector = ConnectorOf(evse.Published, request);
        Digest tariff = state.TariffHashes[connector.Tariff ?? evse.Published.Tariff];
        TimeSpan needed = ChargingNow.TimeFor(
            new ChargeRequest(request.Evse, request.EnergyWh, request.Connector), evse);
        long gridMs = state.Rules.GridMs;
        long lengthMs = Math.Min(
            ((long)needed.TotalMilliseconds + gridMs - 1) / gridMs * gridMs,
            LedgerLimits.SessionMsMax);
        long energyWh = Math.Max(
            request.EnergyWh + EnergyIn(EmspLimits.QuoteOverrun),
            EnergyIn(EmspLimits.QuoteAtLeast));

        // The CPO checks the first cap with the power of the EVSE's strongest connector.
        long firstMs = (long)ChargingLimits.FirstReading.TotalMilliseconds;
        energyWh = Math.Max(energyWh, EnergyCheck.PowerOf(evse.Published) * firstMs / HourMs);
        Money maximum = TariffBook.Most(
            state, tariff, new TimeWindow(now, new Timestamp(now.UnixMs + lengthMs)),
            Math.Min(energyWh, LedgerLimits.EnergyWhMax));
        return new Quote(tariff, request.EnergyWh, maximum);

        long EnergyIn(TimeSpan time) => connector.MaxPowerW * (long)time.TotalMilliseconds / HourMs;
    }

    private static Quote TermsOf(LegRequest leg) => new(leg.Tariff, leg.EnergyWh, leg.PriceCap);

    private static Connector ConnectorOf(PutEvse evse, QuoteRequest request) =>
        evse.Connectors.First(each => each.Number == request.Connector);
}
