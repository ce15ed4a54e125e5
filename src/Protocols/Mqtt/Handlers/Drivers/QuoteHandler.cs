using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Drivers;

/// <summary>Quotes a driver's own price, and checks at the start that it still holds.</summary>
internal sealed class QuoteHandler(HandlerLedger ledger, EmspService emsp)
{
    public Reply Answer(MessageId id, string driver, QuoteRequest request)
    {
        (LedgerState state, Timestamp now) = (ledger.State(), ledger.Now());
        if (emsp.FindDueLeg(driver, request.Evse)?.Leg is { } due)
        {
            PinnedPlan? reserved = emsp.Plans.FindLeg(due)?.Plan;
            return Reply.Done(id, Quotes.Make(state, now, ledger.Self, request, due, reserved));
        }

        if (AdHocPolicy.LacksPrice(
            state, [Offer.Pick(Offer.At(state, request.Evse), request.Evse, request.Connector)!],
            now))
        {
            return Reply.Refused(id, ReplyCode.Unavailable, AdHocPolicy.NoPrice);
        }

        RetailPlan? plan = emsp.Plans.Of(driver);
        QuoteReply reply = Quotes.Make(
            state, now, ledger.Self, request, null, Quotes.Pin(state, now, request, plan),
            emsp.FindHeldLeg(driver, request.Evse));
        return plan?.At(state, request.Evse, reply.Quote.Tariff).IsAllowed == false
            ? ReservationMaking.Excluded(id, request.Evse)
            : Reply.Done(id, reply);
    }

    /// <summary>
    /// Returns the ad hoc start, with the reserved terms, that lets a driver charge
    /// before the reservation window. Returns null for any other start.
    /// </summary>
    public RemoteStart? FindEarlyStart(RemoteStart start)
    {
        (LedgerState state, Timestamp now) = (ledger.State(), ledger.Now());
        if (start.AsEarlyStart(state, now) is not { } early)
        {
            return null;
        }

        // The app has shown the terms of the reservation.
        LegId id = start.Leg!.Leg;
        (LegRequest leg, PinnedPlan? plan) =
            (state.FindLeg(id)!.Request, emsp.Plans.FindLeg(id)?.Plan);
        if (start.IsUntilFull || emsp.IsUntilFull(id))
        {
            // Without a quote, today's plan would apply.
            PinnedPlan? current =
                emsp.Plans.Of(start.Driver)?.Pin(state, [(leg.Evse, leg.PriceCap.Currency)]);
            return current?.Version == plan?.Version ? early : null;
        }

        Quote reserved = new(leg.Tariff, leg.EnergyWh, leg.PriceCap);
        plan = plan?.For(state.FindLeg(id)!, TariffContent.Find(state, leg.Tariff));
        return early with { Quote = reserved, Plan = plan };
    }

    /// <summary>
    /// Replaces a start's quote with the list terms, which bound the voucher, and pins the plan.
    /// Returns the rejection if the terms have changed.
    /// </summary>
    public Reply? Accept(MessageId id, ref RemoteStart start)
    {
        if (start.Quote is not { } accepted)
        {
            return null;
        }

        (LedgerState state, Timestamp now) = (ledger.State(), ledger.Now());
        QuoteRequest request = new(start.Evse, start.Connector!.Value, accepted.EnergyWh);
        Quote list = Quotes.TermsOf(state, now, request);
        PinnedPlan? plan = Quotes.Pin(state, now, request, emsp.Plans.Of(start.Driver));
        Quote current = plan?.Show(list) ?? list;

        // An older client drops the plan's version, and then the maximum alone must match.
        if (start.Leg is null && current == accepted with { Plan = accepted.Plan ?? current.Plan })
        {
            start = start with { Quote = list, Plan = plan };
            return null;
        }

        string why = start.Leg is not { Leg: var due }
            ? $"body.quote: the terms have changed, and the maximum is now {current.Maximum}; "
                + "request a new quote"
            : $"body.quote: leg {due} is due at this EVSE; start it without a quote";
        return Reply.Refused(id, ReplyCode.Conflict, why) with { Reason = "PRICE_CHANGED" };
    }
}
