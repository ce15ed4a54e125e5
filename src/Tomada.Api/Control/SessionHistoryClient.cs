using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The calls of <see cref="ControlClient"/> about sessions and their disputes.</summary>
public static class SessionHistoryClient
{
    /// <summary>Gets a page of the company's sessions. Pass null for the first page.</summary>
    public static Task<SessionHistoryAnswer> SessionHistoryAsync(
        this ControlClient control, string? page, CancellationToken stop) =>
        control.GetAsync<SessionHistoryAnswer>($"session-history?page={page}", stop);

    /// <summary>Gets a session or fee with its evidence.</summary>
    public static Task<SessionDetailAnswer> SessionDetailAsync(
        this ControlClient control, string id, CancellationToken stop) =>
        control.GetAsync<SessionDetailAnswer>(
            $"session-history/detail?id={Uri.EscapeDataString(id)}", stop);

    /// <summary>Stores a statement for a dispute.</summary>
    public static Task<DisputeStatementAnswer> AddDisputeStatementAsync(
        this ControlClient control, DisputeStatementRequest request, CancellationToken stop) =>
        control.PostAsync<DisputeStatementAnswer>(
            "dispute-statements", ControlClient.Json(request), stop);

    /// <summary>Gets a company's statement in a dispute.</summary>
    public static Task<DisputeStatementAnswer> DisputeStatementAsync(
        this ControlClient control, CompanyId company, Digest hash, CancellationToken stop) =>
        control.GetAsync<DisputeStatementAnswer>(
            $"dispute-statements/{hash}?company={company}", stop);
}
