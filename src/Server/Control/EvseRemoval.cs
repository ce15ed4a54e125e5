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
/// reservation outlives a withdrawal and needs its station, so an EVSE in use is not deleted. If
/// only the ledger's step was done, the same request finishes the gateway's.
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
        LedgerState state = ledger.State;
        (LocationId? found, EvseId[] evses) = Find(state, request);
        EvseId[] left = FindLeftInGateway(state, request, chargers);
        if (found is null && left.Length == 0)
        {
            string id = ControlProblem.Shorten(request.Evse ?? request.Location!);
            throw ControlProblem.NotFound(
                $"Your company has no EVSE or location '{id}'. Check the ID.",
                $"Sua empresa não tem o ponto de recarga ou local '{id}'. Confira o ID.");
        }

        TransactionResult[] results =
            found is { } location ? await WithdrawAsync(location, evses) : [];

        // A driver may have reserved or started meanwhile, and still needs the station.
        EvseId[] withdrawn = [.. evses.Where((_, at) => results[at].IsApplied), .. left];
        EvseId[] used = Array.FindAll(withdrawn, IsInUse);
        string[] removed =
            await chargers.RemoveEvsesAsync([.. withdrawn.Except(used)], CancellationToken.None);
        if (Array.Find(results, each => !each.IsApplied) is { } failed)
        {
            throw ControlProblem.Unprocessable(
                $"Not everything was deleted. {failed.Explain()}",
                $"Nem tudo foi excluído. Detalhes em inglês: {failed.Explain()}");
        }

        return used.Intersect(chargers.ListEvses().Select(x => x.Evse)).ToArray() is [var kept, ..]
            ? throw ControlProblem.Unprocessable(
                $"{kept} was withdrawn, but its charging station stays connected for a reservation "
                + "or a running session. Delete it again after that has ended.",
                $"{kept} foi retirado, mas a estação continua conectada por causa de uma reserva "
                + "ou de uma sessão em andamento. Exclua de novo depois que ela terminar.")
            : new RemovedEvsesAnswer([.. withdrawn.Select(each => each.ToString())], removed);
    }

    /// <summary>A withdrawn EVSE soon leaves the ledger's state, and only the gateway then has its
    /// location.</summary>
    private static EvseId[] FindLeftInGateway(
        LedgerState state, RemoveEvsesRequest request, ChargerAdmission chargers) =>
    [
        .. from each in chargers.ListEvses()
           let known = state.Evses.GetValueOrDefault(each.Evse)
           where known is not { IsWithdrawn: false }
           where $"{each.Evse}" == request.Evse
               || ((known?.Published.Location ?? each.Location) is { } at
                   && $"{at}" == request.Location)
           select each.Evse,
    ];

    private Task<TransactionResult[]> WithdrawAsync(LocationId location, EvseId[] evses)
    {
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
        return Task.WhenAll(
            bodies.Select(each => ledger.SubmitAsync(each, CancellationToken.None)));
    }

    private bool IsInUse(EvseId evse) =>
        Reservations.List(ledger.State, [evse], ledger.Now()).Any()
        || cpo.Store.FindLatest(evse) is { State: CpoState.Charging };

    /// <summary>Finds what is still published. The location is null if nothing is.</summary>
    private (LocationId? Location, EvseId[] Evses) Find(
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

        // A location with only withdrawn EVSEs leaves the ledger with the last of them.
        PutLocation? empty = state.Locations.Values.FirstOrDefault(each =>
            each.Location.Company == ledger.Self && $"{each.Location}" == request.Location
            && !state.Of(Tables.SiteEvses).ContainsKey(each.Location));
        return (empty?.Location, []);
    }
}
