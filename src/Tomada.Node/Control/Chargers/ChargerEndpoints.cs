using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control.Chargers;

/// <summary>The routes behind <c>tomada ocpp list</c>, <c>add</c> and <c>remove</c>.</summary>
internal static class ChargerEndpoints
{
    public static void MapChargers(
        this ControlRoutes routes, NodeStatus status, string dataDirectory)
    {
        ChargerAdmission chargers = new(dataDirectory, status);
        routes.Get(
            new("/ocpp/chargers", "listChargers", StaffRole.Look,
                "List the OCPP charging stations that may connect."),
            _ => RunAsync(() => Task.FromResult(ChargerList.Read(dataDirectory))));
        routes.Post(
            new("/ocpp/chargers", "addCharger", StaffRole.Operate,
                "Add an OCPP charging station, or replace its settings."),
            (AddChargerRequest request, HttpContext context) =>
                RunAsync(() => chargers.AddAsync(request, context.RequestAborted)));
        routes.Post(
            new("/ocpp/removed", "removeCharger", StaffRole.Operate,
                "Remove an OCPP charging station. Its EVSEs stay on the ledger."),
            (RemoveChargerRequest request, HttpContext context) =>
                RunAsync(() => chargers.RemoveAsync(request.Charger, context.RequestAborted)));
    }

    private static async Task<T> RunAsync<T>(Func<Task<T>> handle)
    {
        try
        {
            return await handle();
        }
        catch (UserException error)
        {
            throw new ControlProblemException(
                (int)ChargerStatus.FromExitCode(error.ExitCode), error.Message);
        }
    }
}
