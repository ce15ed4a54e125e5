using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The routes behind the <c>tomada ocpp</c> commands.</summary>
internal static class ChargerEndpoints
{
    private static readonly ControlParameter s_charger =
        new("charger", typeof(string), "Only the station with this ID.");

    public static void Map(ControlRoutes routes, ChargerAdmission chargers)
    {
        string dataDirectory = chargers.DataDirectory;
        routes.Get(
            new("/ocpp/chargers", "listChargers", StaffRole.Look,
                "List the OCPP charging stations that may connect.", s_charger),
            context => RunAsync(
                () => Task.FromResult(ChargerList.Read(dataDirectory, s_charger.Text(context)))));
        routes.Post(
            new("/ocpp/chargers", "addCharger", StaffRole.Operate,
                "Add an OCPP charging station, or replace its settings."),
            (AddChargerRequest request, HttpContext context) =>
                ChangeAsync(request, context, chargers.AddAsync));
        routes.Post(
            new("/ocpp/removed", "removeCharger", StaffRole.Operate,
                "Remove an OCPP charging station. Its EVSEs stay on the ledger."),
            (RemoveChargerRequest request, HttpContext context) => ChangeAsync(
                request, context, (_, stop) => chargers.RemoveAsync(request.Charger, stop)));
        MapOperations(routes, new ChargerControl(dataDirectory));
        routes.Get(
            new("/ocpp/power-limits", "listPowerLimits", StaffRole.Look,
                "List the power limits of locations, with each station's share."),
            _ => RunAsync(() => Task.FromResult(LocationPower.Read(dataDirectory))));
        Post<PowerLimitRequest, PowerLimitAnswer[]>(
            routes, "power-limits", "setPowerLimit", chargers.SetPowerLimitAsync,
            "Limit the power that a location's OCPP stations draw together.");
        Post<RemovePowerLimitRequest, PowerLimitAnswer[]>(
            routes, "power-limits/removed", "removePowerLimit",
            (request, stop) => LocationPower.RemoveAsync(dataDirectory, request.Location, stop),
            "Remove the power limit of a location.");
    }

    private static void MapOperations(ControlRoutes routes, ChargerControl control)
    {
        Post<ChargerResetRequest, ChargerResultAnswer>(
            routes, "reset", "resetCharger", control.ResetAsync,
            "Restart an OCPP charging station.");
        Post<ChargerUnlockRequest, ChargerResultAnswer>(
            routes, "unlock", "unlockCharger", control.UnlockAsync,
            "Unlock a connector whose cable is stuck.");
        Post<ChargerReadRequest, ChargerConfigurationAnswer>(
            routes, "configuration/read", "readChargerConfiguration", control.ReadAsync,
            "Read settings from an OCPP charging station.");
        Post<ChargerSettingRequest, ChargerResultAnswer>(
            routes, "configuration", "changeChargerConfiguration", control.ChangeAsync,
            "Change a setting of an OCPP charging station.");
        Post<ChargerStartRequest, ChargerResultAnswer>(
            routes, "start", "startCharger", control.StartAsync,
            "Start a session for a card, or free of charge.");
        Post<ChargerStopRequest, ChargerResultAnswer>(
            routes, "stop", "stopCharger", control.StopAsync,
            "Stop the session at a connector.");
        Post<ChargerAvailabilityRequest, ChargerResultAnswer>(
            routes, "availability", "setChargerAvailability", control.SetAvailabilityAsync,
            "Make a station or connector operative or inoperative.");
        Post<ChargerFirmwareRequest, ChargerResultAnswer>(
            routes, "firmware", "updateChargerFirmware", control.UpdateFirmwareAsync,
            "Start a firmware update. The list of stations shows its progress.");
        Post<ChargerDiagnosticsRequest, ChargerResultAnswer>(
            routes, "diagnostics", "getChargerDiagnostics", control.GetDiagnosticsAsync,
            "Start a diagnostics upload. The list of stations shows its progress.");
        Post<ChargerFreeChargingRequest, ChargerResultAnswer>(
            routes, "free-charging", "setFreeCharging", control.SetFreeChargingAsync,
            "Switch free charging for unknown cards on or off.");
        Post<ChargerSendRequest, ChargerResponseAnswer[]>(
            routes, "requests", "sendToChargers", control.SendAsync,
            "Send any OCPP request to one charging station or to many.");
    }

    private static void Post<TRequest, T>(
        ControlRoutes routes, string path, string name,
        Func<TRequest, CancellationToken, Task<T>> handle, string summary)
        where TRequest : class => routes.Post(
            new($"/ocpp/{path}", name, StaffRole.Operate, summary),
            (TRequest request, HttpContext context) => ChangeAsync(request, context, handle));

    private static Task<T> ChangeAsync<TRequest, T>(
        TRequest request, HttpContext context, Func<TRequest, CancellationToken, Task<T>> handle)
        where TRequest : class
    {
        StaffGuard.SetLogSubject(context, SubjectOf(request));
        return RunAsync(() => handle(request, context.RequestAborted));
    }

    /// <summary>Leaves out cards, URLs, payloads and values, which can be secret.</summary>
    private static string SubjectOf(object request) => request switch
    {
        AddChargerRequest each => each.Charger,
        RemoveChargerRequest each => each.Charger,
        ChargerResetRequest each => each.Charger,
        ChargerReadRequest each => each.Charger,
        ChargerFirmwareRequest each => each.Charger,
        ChargerDiagnosticsRequest each => each.Charger,
        ChargerSettingRequest each => $"{each.Charger} {each.Key}",
        ChargerUnlockRequest each => $"{each.Charger} connector {each.Connector}",
        ChargerStopRequest each => $"{each.Charger} connector {each.Connector}",
        ChargerStartRequest each =>
            $"{each.Charger} connector {each.Connector}{(each.Free ? " free" : "")}",
        ChargerAvailabilityRequest each =>
            $"{each.Charger} {(each.Operative ? "operative" : "inoperative")}",
        ChargerFreeChargingRequest each => $"{each.Charger} {(each.On ? "on" : "off")}",
        ChargerSendRequest each when !ChargerControl.IsAction(each.Action) => "invalid action",
        ChargerSendRequest { Chargers: [_, ..] names } each =>
            $"{each.Action} to {names.Length}: {string.Join(' ', names)}",
        ChargerSendRequest each => $"{each.Action} to {(each.All ? "all" : each.Location)}",
        PowerLimitRequest each => $"{each.Location} {each.LimitW} W",
        RemovePowerLimitRequest each => each.Location,
        _ => throw new UnreachableException(request.GetType().Name),
    };

    /// <summary>Converts the errors of the gateway's code to responses.</summary>
    internal static async Task<T> RunAsync<T>(Func<Task<T>> handle)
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
