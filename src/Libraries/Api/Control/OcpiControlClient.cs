namespace Tomada.Api.Control;

/// <summary>The calls of <see cref="ControlClient"/> about OCPI connections.</summary>
public static class OcpiControlClient
{
    public static Task<OcpiAnswer> OcpiAsync(this ControlClient control, CancellationToken stop) =>
        control.GetAsync<OcpiAnswer>("ocpi", stop);

    public static Task<OcpiAnswer> ListenOcpiAsync(
        this ControlClient control, OcpiListenRequest request, CancellationToken stop) =>
        control.PostAsync<OcpiAnswer>("ocpi/listener", ControlClient.Json(request), stop);

    public static Task<OcpiHandshakeAnswer> AddOcpiAsync(
        this ControlClient control, AddOcpiRequest request, CancellationToken stop) =>
        control.PostAsync<OcpiHandshakeAnswer>(
            "ocpi/connections", ControlClient.Json(request), stop);

    public static Task<OcpiConnectionAnswer> SetOcpiAsync(
        this ControlClient control, string name, SetOcpiRequest request, CancellationToken stop) =>
        control.PostAsync<OcpiConnectionAnswer>(
            PathOf(name, "settings"), ControlClient.Json(request), stop);

    public static Task<OcpiHandshakeAnswer> RenewOcpiAsync(
        this ControlClient control, string name, RenewOcpiRequest request,
        CancellationToken stop) =>
        control.PostAsync<OcpiHandshakeAnswer>(
            PathOf(name, "renewal"), ControlClient.Json(request), stop);

    /// <summary>Checks a backend. This pulls all its locations, so it can take minutes.</summary>
    public static async Task<OcpiCheckAnswer> CheckOcpiAsync(
        this ControlClient control, string name, int days, CancellationToken stop)
    {
        using ByteArrayContent request = new(ControlClient.Json(new CheckOcpiRequest(days)))
        {
            Headers = { ContentType = new("application/json") },
        };
        return await control.UploadAsync<OcpiCheckAnswer>(PathOf(name, "check"), request, stop);
    }

    /// <summary>Starts the removal. The connection is listed until it has ended.</summary>
    public static Task<OcpiAnswer> RemoveOcpiAsync(
        this ControlClient control, string name, bool force, CancellationToken stop) =>
        control.PostAsync<OcpiAnswer>(
            PathOf(name, "removal"), ControlClient.Json(new RemoveOcpiRequest(force)), stop);

    public static Task<OcpiTraceAnswer[]> OcpiTraceAsync(
        this ControlClient control, string name, long after, bool bodies, CancellationToken stop) =>
        control.GetAsync<OcpiTraceAnswer[]>(
            PathOf(name, FormattableString.Invariant($"trace?after={after}"))
            + (bodies ? "&bodies=true" : ""),
            stop);

    /// <summary>Gets a page of problems, oldest first. An empty page is the end.</summary>
    public static Task<OcpiProblemAnswer[]> OcpiProblemsAsync(
        this ControlClient control, string? name, string? kind, long after,
        CancellationToken stop) =>
        control.GetAsync<OcpiProblemAnswer[]>(
            FormattableString.Invariant($"ocpi/problems?after={after}")
            + $"&connection={Uri.EscapeDataString(name ?? "")}"
            + $"&kind={Uri.EscapeDataString(kind ?? "")}",
            stop);

    public static Task<OcpiProblemAnswer> ResolveOcpiProblemAsync(
        this ControlClient control, long number, string action, CancellationToken stop) =>
        control.PostAsync<OcpiProblemAnswer>(
            FormattableString.Invariant($"ocpi/problems/{number}"),
            ControlClient.Json(new ResolveOcpiRequest(action)), stop);

    private static string PathOf(string name, string action) =>
        $"ocpi/connections/{Uri.EscapeDataString(name)}/{action}";
}
