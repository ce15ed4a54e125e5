namespace Tomada.Api.Control;

/// <summary>Calls the control API's routes for company details and bank accounts.</summary>
public sealed class CompanyDetailsClient(ControlClient control)
{
    public Task<CompanyDetailsAnswer> ReadAsync(CancellationToken stop) =>
        control.GetAsync<CompanyDetailsAnswer>("company-details", stop);

    public Task<CompanyDetailsAnswer> SaveAsync(
        SaveCompanyRecordRequest request, CancellationToken stop) =>
        control.PostAsync<CompanyDetailsAnswer>(
            "company-details", ControlClient.Json(request), stop);

    public Task<CompanyDetailsAnswer> DecideAsync(
        DecideDetailsRequest request, CancellationToken stop) =>
        control.PostAsync<CompanyDetailsAnswer>(
            "company-details/decided", ControlClient.Json(request), stop);

    public Task<CompanyDetailsAnswer> RemoveAsync(
        RemoveCompanyRecordRequest request, CancellationToken stop) =>
        control.PostAsync<CompanyDetailsAnswer>(
            "company-details/removed", ControlClient.Json(request), stop);
}
