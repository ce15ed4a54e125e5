using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Evses;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes that decide whether EVSEs are in service and take reservations.</summary>
internal static class OfferEndpoints
{
    public static void Map(ControlRoutes routes, Func<LedgerClient> client)
    {
        routes.Submit(
            new("/evses/{name}/mode", "setEvseMode", StaffRole.Operate,
                "Open or pause reservations, or take an EVSE out of service.", EvseEndpoints.Name),
            Body (EvseModeRequest request, HttpContext context) =>
            {
                LedgerClient ledger = client();
                LedgerState state = ledger.State;
                return Change(
                    state, ledger.Now(), EvseEndpoints.Require(state, ledger.Self, context),
                    request);
            });
        routes.Post(
            new("/offer-renewals", "renewOffers", StaffRole.Operate,
                "Renew the offers of the EVSEs that are in service."),
            (RenewOffersRequest request, HttpContext context) =>
            {
                routes.RequireQuorum(context);
                return RenewAsync(client(), request, context.RequestAborted);
            });
    }

    /// <summary>Creates the transaction that sets the mode of an EVSE.</summary>
    /// <exception cref="ControlProblemException">The mode is unknown, or it puts a reservation at
    /// risk that the request does not list.</exception>
    internal static SetEvseAvailability Change(
        LedgerState state, Timestamp now, Evse evse, EvseModeRequest request)
    {
        EvseId id = evse.Published.Evse;
        Timestamp until = now.Plus(EvseLimits.OfferLife);
        // A published fault ends when the charging station works again, not by a change of mode.
        Availability inService = evse.Availability == Availability.OutOfOrder
            ? Availability.OutOfOrder
            : Availability.Available;
        switch (request.Mode)
        {
            case "RESERVABLE":
                return new(id, inService, until);
            case "NO_RESERVATIONS":
                return new(id, inService, until, Reservable: false);
            case "OUT_OF_SERVICE":
                RequireAccepted(Reservations.List(state, [id], now), request.Reservations ?? []);
                return new(id, Availability.Inoperative, until);
            default:
                throw ControlProblem.Invalid(
                    "mode", request.Mode, "RESERVABLE, NO_RESERVATIONS or OUT_OF_SERVICE");
        }
    }

    private static void RequireAccepted(
        IEnumerable<EvseReservationAnswer> reservations, string[] accepted)
    {
        if (reservations.FirstOrDefault(
            each => each.Penalty is not null && !accepted.Contains(each.Leg)) is { } other)
        {
            throw ControlProblem.Unprocessable(
                $"{other.Evse} has a reservation that you have not confirmed. Review the "
                + "reservations and their penalties, and try again.",
                $"{other.Evse} tem uma reserva que você não confirmou. Confira as reservas e as "
                + "multas e tente novamente.");
        }
    }

    private static async Task<RenewOffersAnswer> RenewAsync(
        LedgerClient ledger, RenewOffersRequest request, CancellationToken stop)
    {
        Timestamp now = ledger.Now();
        Evse[] due =
        [
            .. from evse in EvseSnapshot.EvsesOf(ledger.State, ledger.Self)
               where evse.Availability != Availability.Inoperative
               where evse.AvailableUntil < now.Plus(EvseLimits.RenewalSkip)
               where request.Expired || now < evse.AvailableUntil
               orderby evse.AvailableUntil.UnixMs
               select evse,
        ];
        TransactionResult[] results = await Task.WhenAll(
            due.Take(EvseLimits.RenewalsMax).Select(evse => ledger.SubmitAsync(
                new SetEvseAvailability(
                    evse.Published.Evse, evse.Availability, now.Plus(EvseLimits.OfferLife),
                    evse.Reservable),
                stop)));
        int renewed = results.Count(each => each.IsApplied);
        return renewed > 0 || results.Length == 0
            ? new RenewOffersAnswer(renewed, due.Length - renewed)
            : throw ControlProblem.Unprocessable($"No offer was renewed. {results[0].Explain()}");
    }
}
