namespace Tomada.Api.Control;

/// <summary>Calls the control API's routes for fault reports and the driver app.</summary>
public sealed class DriverAppClient(ControlClient control)
{
    /// <summary>Gets a page of fault reports, newest first.</summary>
    public Task<FaultReportPageAnswer> FaultReportsAsync(
        string? evse, bool isOpen, long? before, CancellationToken stop) =>
        control.GetAsync<FaultReportPageAnswer>(
            FormattableString.Invariant($"fault-reports?before={before}")
                + $"&evse={Uri.EscapeDataString(evse ?? "")}&open={(isOpen ? "true" : "false")}",
            stop);

    public Task ResolveAsync(long number, CancellationToken stop) => control.PostAsync<TextAnswer>(
        "fault-reports/resolved", ControlClient.Json(new ResolveFaultRequest(number)), stop);

    public Task<DriverAppSettings> SettingsAsync(CancellationToken stop) =>
        control.GetAsync<DriverAppSettings>("driver-app", stop);

    public Task SetSupportAsync(SupportContact contact, CancellationToken stop) =>
        ChangeAsync("support", contact, stop);

    public Task SetPushAsync(bool isEnabled, CancellationToken stop) =>
        ChangeAsync("push", new SetPushRequest(isEnabled), stop);

    public Task SetPushServicesAsync(string[]? services, CancellationToken stop) =>
        ChangeAsync("push-services", new SetPushServicesRequest(services), stop);

    private Task<DriverAppSettings> ChangeAsync<T>(string path, T body, CancellationToken stop) =>
        control.PostAsync<DriverAppSettings>($"driver-app/{path}", ControlClient.Json(body), stop);
}
