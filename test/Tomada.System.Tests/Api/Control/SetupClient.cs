using Tomada.Api.Control;

namespace Tomada.Api.Tests.Control;

/// <summary>Calls the control API's routes for drivers, imports and the OCPP gateway.</summary>
internal sealed class SetupClient(ControlClient control)
{
    public Task<SetupAnswer> ProgressAsync(CancellationToken stop) =>
        control.GetAsync<SetupAnswer>("setup", stop);

    public Task<GatewayAnswer> GatewayAsync(CancellationToken stop) =>
        control.GetAsync<GatewayAnswer>("ocpp/gateway", stop);

    public Task<GatewayAnswer> SetGatewayAsync(GatewayRequest request, CancellationToken stop) =>
        control.PostAsync<GatewayAnswer>("ocpp/gateway", ControlClient.Json(request), stop);

    public Task<TextAnswer> ChargerKeyAsync(ChargerKeyRequest request, CancellationToken stop) =>
        control.PostAsync<TextAnswer>("ocpp/keys", ControlClient.Json(request), stop);

    public Task<DriverListAnswer> DriversAsync(ListDriversRequest search, CancellationToken stop) =>
        control.PostAsync<DriverListAnswer>("drivers/search", ControlClient.Json(search), stop);

    public Task<DriverAnswer> SaveDriverAsync(SaveDriverRequest driver, CancellationToken stop) =>
        control.PostAsync<DriverAnswer>("drivers", ControlClient.Json(driver), stop);

    public Task<TextAnswer> DriverLinkAsync(DriverLinkRequest driver, CancellationToken stop) =>
        control.PostAsync<TextAnswer>("drivers/links", ControlClient.Json(driver), stop);

    /// <summary>Compares one OCPI file with the ledger.</summary>
    public Task<ImportPreviewAnswer> PreviewImportAsync(
        byte[] file, bool adopt, string? tariff, CancellationToken stop) =>
        control.PostAsync<ImportPreviewAnswer>(
            $"import/preview?adopt={(adopt ? "true" : "false")}"
            + $"&tariff={Uri.EscapeDataString(tariff ?? "")}",
            file, stop);

    public Task<ImportRunAnswer> StartImportAsync(string preview, CancellationToken stop) =>
        control.PostAsync<ImportRunAnswer>(
            "import", ControlClient.Json(new StartImportRequest(preview)), stop);

    public Task<ImportRunAnswer> ImportAsync(CancellationToken stop) =>
        control.GetAsync<ImportRunAnswer>("import", stop);
}
