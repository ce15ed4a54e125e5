using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Evses;
using Tomada.Node.Ocpi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// The route that withdraws EVSEs or a location, and takes them out of the OCPP gateway. A
/// reservation outlives a withdrawal and needs its station, so an EVSE in use is not deleted.
/// </summary>
internal sealed class EvseRemoval(LedgerClient ledger, CpoService cpo, OcpiService ocpi)
{
    public static void Map(
        ControlRoutes routes, Func<EvseRemoval> self, ChargerAdmission chargers) => routes.Post(
        new("/evse-removals", "removeEvses", StaffRole.Operate,
            "Delete an EVSE or a location that has no reservation and no running session."),
        (RemoveEvsesRequest request, HttpContext context) =>
        {
            StaffGuard.SetLogSubject(
                context, ControlProblem.Shorten(request.Evse ?? request.Location ?? ""));
            routes.RequireQuorum(context);
            return ChargerEndpoints.RunAsync(() => self().RemoveAsync(request, chargers));
        });

    // It cannot be canceled, so that the gateway follows the ledger also if the client leaves.
    private async Task<RemovedEvsesAnswer> RemoveAsync(
        RemoveEvsesRequest request, ChargerAdmission chargers)
    {
        (LocationId location, EvseId[] evses) = Find(ledger.State, request);
        if (OcpiViews.SitesOf(ocpi)?.ConnectionOf(location) is { } backend)
        {
            throw ControlProblem.Unprocessable(
                $"Location {location} comes from the backend '{backend}'. Delete it there.",
                $"O local {location} vem do backend '{backend}'. Exclua-o lá.");
        }

        if (evses.Where(IsInUse).ToArray() is [var used, ..])
        {
            throw ControlProblem.Unprocessable(
                $"{used} has a reservation or a running session, so nothing was deleted. Stop "
                + "taking reservations, and try again after the last one.",
                $"{used} tem uma reserva ou uma sessão em andamento, então nada foi excluído. "
                + "Pause as novas reservas e tente de novo depois da última.");
        }

        Body[] bodies = evses.Length == 0
            ? [new WithdrawLocation(location)]
            : [.. evses.Select(each => new WithdrawEvse(each))];
        TransactionResult[] results = await Task.WhenAll(
            bodies.Select(each => ledger.SubmitAsync(each, CancellationToken.None)));

        // A driver may have reserved or started meanwhile, and still needs the station.
        EvseId[] unused = [.. evses.Where((each, at) => results[at].IsApplied && !IsInUse(each))];
        string[] removed = await chargers.RemoveEvsesAsync(unused, CancellationToken.None);
        return Array.Find(results, each => !each.IsApplied) is { } failed
            ? throw ControlProblem.Unprocessable(
                $"Not everything was deleted. {failed.Explain()}",
                $"Nem tudo foi excluído. Detalhes em inglês: {failed.Explain()}")
            : new RemovedEvsesAnswer([.. evses.Select(each => each.ToString())], removed);
    }

    private bool IsInUse(EvseId evse) =>
        Reservations.List(ledger.State, [evse], ledger.Now()).Any()
        || cpo.Store.FindLatest(evse) is { State: CpoState.Charging };

    private (LocationId Location, EvseId[] Evses) Find(
        LedgerState state, RemoveEvsesRequest request)
    {
        if (request.Evse is null == request.Location is null)
        {
            throw ControlProblem.BadRequest(
                "Give either 'evse' or 'location'.", "Informe um ponto de recarga ou um local.");
        }

        PutEvse[] evses =
        [
            .. EvseSnapshot.EvsesOf(state, ledger.Self).Select(each => each.Published)
                .Where(x => $"{x.Evse}" == request.Evse || $"{x.Location}" == request.Location),
        ];
        if (evses.Length > 0)
        {
            return (evses[0].Location, [.. evses.Select(each => each.Evse)]);
        }

        string id = ControlProblem.Shorten(request.Evse ?? request.Location!);
        return state.Locations.Values.FirstOrDefault(each =>
            each.Location.Company == ledger.Self && $"{each.Location}" == request.Location)
            is { } empty
            ? (empty.Location, [])
            : throw ControlProblem.NotFound(
                $"Your company has no EVSE or location '{id}'. Check the ID.",
                $"Sua empresa não tem o ponto de recarga ou local '{id}'. Confira o ID.");
    }
}
