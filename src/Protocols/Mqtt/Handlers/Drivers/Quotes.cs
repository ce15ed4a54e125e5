using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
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
    /// <param name="plan">The plan of that reservation, or else from <see cref="Pin"/>.</param>
    /// <param name="held">The driver's later reservation at the EVSE, if any.</param>
    public static QuoteReply Make(
        LedgerState state, Timestamp now, CompanyId self, QuoteRequest request, LegId? due,
        PinnedPlan? plan = null, LegId? held = null)
    {
        PutEvse evse = state.Evses[request.Evse].Published;
        Leg? leg = state.FindLeg(due);
        Quote quote = leg is null ? TermsOf(state, now, request) : TermsOf(leg.Request);
        TariffContent tariff = TariffContent.Find(state, quote.Tariff)!;
        plan = leg is null ? plan : plan?.For(leg, tariff);
        quote = plan?.Show(quote) ?? quote;
        long durationMs = Math.Clamp(
            quote.EnergyWh * HourMs / ConnectorOf(evse, request).MaxPowerW,
            1_000, LedgerLimits.SessionMsMax);
        string timeZone = state.Locations[evse.Location].TimeZone;
        ReportedPeriods session = ReportedPeriods.Of(
            now, [new TimedReading(new Timestamp(now.UnixMs + durationMs), quote.EnergyWh)]);
        Money estimate = ReportPricing.Price(tariff, timeZone, session);
        estimate = plan?.Price(evse.Evse, [tariff], timeZone, session, estimate)?.Total ?? estimate;
        return new QuoteReply(
            quote,
            estimate with { Amount = Math.Min(estimate.Amount, quote.Maximum.Amount) },
            durationMs,
            CanStart: true,
            due is null
                ? AdHocPolicy.FindNext(state, request.Evse, Capabilities.Station, now, held).LeaveBy
                : null,
            due);
    }

    /// <summary>
    /// Returns the terms of an ad hoc session at the list price. They do not depend on the time,
    /// because the maximum uses the tariff's highest prices. It also covers the leg that
    /// request/charge would reserve.
    /// </summary>
    public static Quote TermsOf(LedgerState state, Timestamp now, QuoteRequest request)
    {
        Evse evse = state.Evses[request.Evse];
        Connector connector = ConnectorOf(evse.Published, request);
        Digest tariff = state.TariffHashes[connector.Tariff ?? evse.Published.Tariff];
        TimeSpan needed = ChargingNow.TimeFor(request.EnergyWh, request.Connector, evse);
        long gridMs = state.Rules.GridMs;
        long lengthMs = Math.Min(
            ((long)needed.TotalMilliseconds + gridMs - 1) / gridMs * gridMs,
            LedgerLimits.SessionMsMax);
        Money maximum = TariffBook.Most(
            state, tariff, new TimeWindow(now, new Timestamp(now.UnixMs + lengthMs)),
            MostEnergyWh(evse.Published, request));
        return new Quote(tariff, request.EnergyWh, maximum);
    }

    /// <summary>Pins a plan for an ad hoc session, with the maximum that the driver sees.</summary>
    public static PinnedPlan? Pin(
        LedgerState state, Timestamp now, QuoteRequest request, RetailPlan? plan)
    {
        if (plan is null)
        {
            return null;
        }

        Quote list = TermsOf(state, now, request);
        long energyWh = MostEnergyWh(state.Evses[request.Evse].Published, request);
        return plan.Pin(state, [(request.Evse, list.Maximum.Currency)]) with
        {
            Maximum = plan.At(state, request.Evse, list.Tariff).Maximum(list.Maximum, energyWh),
        };
    }

    private static long MostEnergyWh(PutEvse evse, QuoteRequest request)
    {
        Connector connector = ConnectorOf(evse, request);
        long energyWh = Math.Max(
            request.EnergyWh + EnergyIn(EmspLimits.QuoteOverrun),
            EnergyIn(EmspLimits.QuoteAtLeast));

        // The CPO checks the first cap with the power of the EVSE's strongest connector.
        long firstMs = (long)ChargingLimits.FirstReading.TotalMilliseconds;
        energyWh = Math.Max(energyWh, EnergyCheck.PowerOf(evse) * firstMs / HourMs);
        return Math.Min(energyWh, LedgerLimits.EnergyWhMax);

        long EnergyIn(TimeSpan time) => connector.MaxPowerW * (long)time.TotalMilliseconds / HourMs;
    }

    private static Quote TermsOf(LegRequest leg) => new(leg.Tariff, leg.EnergyWh, leg.PriceCap);

    private static Connector ConnectorOf(PutEvse evse, QuoteRequest request) =>
        evse.Connectors.First(each => each.Number == request.Connector);
}
