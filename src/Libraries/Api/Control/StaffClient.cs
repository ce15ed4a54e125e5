using System.Globalization;

namespace Tomada.Api.Control;

/// <summary>Calls the control API's routes for staff accounts, API tokens and the audit log.
/// </summary>
public sealed class StaffClient(ControlClient control)
{
    public Task<StaffAccountAnswer[]> AccountsAsync(CancellationToken stop) =>
        control.GetAsync<StaffAccountAnswer[]>("staff", stop);

    /// <summary>Creates an invitation, and the account if it is new.</summary>
    public Task<LinkAnswer> InviteAsync(InviteStaffRequest request, CancellationToken stop) =>
        control.PostAsync<LinkAnswer>("staff/invitations", ControlClient.Json(request), stop);

    /// <summary>Replaces an account's roles, and returns them as text.</summary>
    public Task<string> SetRolesAsync(StaffRolesRequest request, CancellationToken stop) =>
        TextAsync("staff/roles", request, stop);

    public Task RemoveAsync(string name, CancellationToken stop) =>
        TextAsync("staff/removed", new NameRequest(name), stop);

    public Task<StaffSignInAnswer[]> SignInsAsync(CancellationToken stop) =>
        control.GetAsync<StaffSignInAnswer[]>("staff/sign-ins", stop);

    /// <summary>Ends sign-ins, and returns their number as text, such as "2 sign-ins".</summary>
    public Task<string> SignOutAsync(string accountOrId, CancellationToken stop) =>
        TextAsync("staff/sign-ins/revoked", new NameRequest(accountOrId), stop);

    /// <summary>Enables the accounts and API tokens of a restored backup, and lists them.</summary>
    public Task<string[]> ConfirmAsync(CancellationToken stop) => control.PostAsync<string[]>(
        "staff/confirmed", ControlClient.Json(new EmptyRequest()), stop);

    public Task<ApiTokenAnswer[]> TokensAsync(CancellationToken stop) =>
        control.GetAsync<ApiTokenAnswer[]>("tokens", stop);

    public Task<NewApiTokenAnswer> CreateTokenAsync(
        CreateApiTokenRequest request, CancellationToken stop) =>
        control.PostAsync<NewApiTokenAnswer>("tokens", ControlClient.Json(request), stop);

    public Task RevokeTokenAsync(string name, CancellationToken stop) =>
        TextAsync("tokens/revoked", new NameRequest(name), stop);

    /// <summary>Gets a page of the audit log, newest first.</summary>
    public Task<AuditPageAnswer> AuditLogAsync(
        long? before, string? actor, CancellationToken stop) => control.GetAsync<AuditPageAnswer>(
        string.Create(
            CultureInfo.InvariantCulture,
            $"audit-log?before={before}&actor={Uri.EscapeDataString(actor ?? "")}"),
        stop);

    private async Task<string> TextAsync<T>(string path, T request, CancellationToken stop) =>
        (await control.PostAsync<TextAnswer>(path, ControlClient.Json(request), stop)).Text;
}
