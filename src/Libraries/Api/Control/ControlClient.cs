using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>
/// Calls the control API of a node on this machine, found through its data directory.
/// </summary>
public sealed class ControlClient : IDisposable
{
    private readonly HttpClient _http;
    private readonly string _directory;

    private ControlClient(HttpClient http, string directory) =>
        (_http, _directory) = (http, directory);

    /// <exception cref="UserException">The directory names no running node.</exception>
    public static ControlClient Open(string directory)
    {
        NodeEndpoints? endpoints = NodeEndpoints.TryLoad(directory);
        if (endpoints is { Control: null, Http: not null })
        {
            throw UserException.Unreachable(Directory.Exists(Path.Combine(directory, "keys"))
                ? $"{directory} belongs to a standby. Run the command on the company's active node."
                : $"{directory} belongs to a follower, which has no company and no control API. "
                    + $"Check it with http://{endpoints.Http}/readyz, its log and its metrics.");
        }

        if (endpoints is not { Control: { } control })
        {
            throw UserException.Unreachable(Directory.Exists(Path.Combine(directory, "keys"))
                ? $"{directory} has no {NodeEndpoints.FileName}: its node is not running, or is "
                    + $"still starting. Start it with: tomada node --data {ShellWord.Of(directory)}"
                : $"{directory} is not a data directory: it has no keys and no "
                    + $"{NodeEndpoints.FileName}. Check --data and your current folder.");
        }

        // A proxy would see the token.
        HttpClient http = new(new SocketErrorHandler(new SocketsHttpHandler { UseProxy = false }))
        {
            BaseAddress = new Uri($"http://{control}"),
        };
        http.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", ControlToken.LoadOrCreate(directory));
        return new ControlClient(http, directory);
    }

    public Task<StatusAnswer> StatusAsync(CancellationToken stop) =>
        GetAsync<StatusAnswer>("status", stop);

    public Task<HealthAnswer> HealthAsync(CancellationToken stop) =>
        GetAsync<HealthAnswer>("health", stop);

    public Task<StationAnswer[]> StationsAsync(CancellationToken stop) =>
        GetAsync<StationAnswer[]>("stations", stop);

    /// <summary>Lists the company's published locations, tariffs and EVSEs.</summary>
    public async Task<IReadOnlyList<Body>> PublishedAsync(CancellationToken stop) =>
        await GetAsync<Body[]>("published", stop);

    /// <summary>Lists the company's withdrawn EVSEs that the ledger still keeps.</summary>
    public async Task<IReadOnlyList<Body>> WithdrawnAsync(CancellationToken stop) =>
        await GetAsync<Body[]>("published?kind=withdrawn", stop);

    public Task<RenewOffersAnswer> RenewOffersAsync(
        RenewOffersRequest request, CancellationToken stop) =>
        PostAsync<RenewOffersAnswer>("offer-renewals", Json(request), stop);

    /// <summary>Lists every company's tariffs.</summary>
    public async Task<IReadOnlyList<Body>> PricesAsync(CancellationToken stop) =>
        await GetAsync<Body[]>("prices", stop);

    /// <summary>Creates a token that opens a restricted ledger.</summary>
    public Task<ReaderTokenAnswer> CreateReaderTokenAsync(long validMs, CancellationToken stop) =>
        PostAsync<ReaderTokenAnswer>("reader-tokens", Json(new ReaderTokenRequest(validMs)), stop);

    /// <summary>Creates a single-use sign-in link for the staff app.</summary>
    /// <param name="roles">The roles to grant; none grants all.</param>
    /// <param name="stop">Cancels the request.</param>
    public Task<LinkAnswer> LinkAsync(IEnumerable<string> roles, CancellationToken stop) =>
        PostAsync<LinkAnswer>("links", Json(new LinkRequest([.. roles])), stop);

    /// <summary>Gets the open period's forecast and everything that is unpaid.</summary>
    public Task<MoneyOverviewAnswer> MoneyAsync(CancellationToken stop) =>
        GetAsync<MoneyOverviewAnswer>("money", stop);

    /// <summary>Gets the network rules and the open votes to change them.</summary>
    public Task<RulesAnswer> RulesAsync(CancellationToken stop) =>
        GetAsync<RulesAnswer>("rules", stop);

    /// <summary>Gets a page of CDRs, newest first.</summary>
    public Task<CdrPageAnswer> CdrsAsync(long? before, CancellationToken stop) =>
        CdrsAsync(null, null, before, stop);

    /// <summary>Gets a page of CDRs, without those that cannot match an ID's start or a period.
    /// </summary>
    public Task<CdrPageAnswer> CdrsAsync(
        string? id, int? period, long? before, CancellationToken stop) => GetAsync<CdrPageAnswer>(
        FormattableString.Invariant($"cdrs?id={id}&period={period}&{Before(before)}"), stop);

    /// <summary>Gets a page of the drivers' ad hoc sessions, newest first.</summary>
    public Task<DriverSessionPageAnswer> DriverSessionsAsync(
        string? driver, long? card, Timestamp? from, Timestamp? until, long? before,
        CancellationToken stop) => GetAsync<DriverSessionPageAnswer>(
        FormattableString.Invariant($"driver-sessions?card={card}&from={from}&until={until}")
            + $"&driver={Uri.EscapeDataString(driver ?? "")}&{Before(before)}",
        stop);

    /// <summary>Gets the sums of the drivers' bills; by default of the last month.</summary>
    public Task<DriverBillsAnswer> DriverBillsAsync(string? month, CancellationToken stop) =>
        GetAsync<DriverBillsAnswer>(
            $"driver-bills?month={Uri.EscapeDataString(month ?? "")}", stop);

    public Task<OutsideAnswer> OutsideAsync(CancellationToken stop) =>
        GetAsync<OutsideAnswer>("outside", stop);

    public Task<OutsideAnswer> SetOutsideAsync(
        SetOutsidePartiesRequest request, CancellationToken stop) =>
        PostAsync<OutsideAnswer>("outside/parties", Json(request), stop);

    /// <summary>Gets the lines of a month's bills as CSV.</summary>
    public Task<byte[]> DriverBillFileAsync(
        string month, bool isRestored, bool allowsDraft, string form, CancellationToken stop) =>
        GetBytesAsync(
            $"driver-bills/file?month={Uri.EscapeDataString(month)}{form}"
            + (isRestored ? "&restored=true" : "") + (allowsDraft ? "&draft=true" : ""), stop);

    public Task<DriverBillsAnswer> CloseDriverBillsAsync(
        CloseDriverBillsRequest request, CancellationToken stop) =>
        PostAsync<DriverBillsAnswer>("driver-bills/closed", Json(request), stop);

    /// <summary>Gets the sums of the journal; by default of the last month.</summary>
    public Task<JournalAnswer> JournalAsync(string? month, CancellationToken stop) =>
        GetAsync<JournalAnswer>($"journal?month={Uri.EscapeDataString(month ?? "")}", stop);

    /// <summary>Gets the lines of a month's journal as CSV for a spreadsheet.</summary>
    public Task<byte[]> JournalFileAsync(
        string month, bool allowsDraft, string form, CancellationToken stop) => GetBytesAsync(
        $"journal/file?bom=true&month={Uri.EscapeDataString(month)}{form}"
        + (allowsDraft ? "&draft=true" : ""), stop);

    public Task<JournalAnswer> CloseJournalAsync(
        CloseJournalRequest request, CancellationToken stop) =>
        PostAsync<JournalAnswer>("journal/closed", Json(request), stop);

    /// <summary>Gets a page of a period's claims for an export, newest first.</summary>
    public Task<StatementPageAnswer> StatementAsync(
        int period, CompanyId? company, long? before, CancellationToken stop) =>
        GetAsync<StatementPageAnswer>(
            string.Create(CultureInfo.InvariantCulture, $"statements/{period}?{Before(before)}")
                + "&export=true" + (company is { } named ? $"&company={named}" : ""),
            stop);

    /// <summary>Gets a page of the claims of a period and of those that ended since a time.
    /// </summary>
    public Task<StatementPageAnswer> StatementSinceAsync(
        int period, Timestamp since, CompanyId? company, long? before, CancellationToken stop) =>
        GetAsync<StatementPageAnswer>(
            string.Create(CultureInfo.InvariantCulture, $"statements/{period}?{Before(before)}")
                + $"&export=true&since={since}"
                + (company is { } named ? $"&company={named}" : ""),
            stop);

    /// <summary>Downloads the company's own statement, without a timeout.</summary>
    /// <param name="period">The period; null for all periods since the query's start.</param>
    /// <param name="query">The route's parameters.</param>
    /// <param name="to">Receives the file.</param>
    /// <param name="stop">Cancels the request.</param>
    /// <returns>Null, with nothing written, if the node rejects it or sends no totals.</returns>
    public async Task<StatementFileTotal[]?> TryDownloadStatementAsync(
        int? period, string query, Stream to, CancellationToken stop)
    {
        string path = period is null
            ? "statement-file"
            : FormattableString.Invariant($"statements/{period}/file");
        using ControlClient patient = Open(_directory);
        patient._http.Timeout = Timeout.InfiniteTimeSpan;
        using HttpResponseMessage response = await patient.SendContentAsync(
            HttpMethod.Get, $"{path}?{query}", null, stop, isStreamed: true);
        if (!response.IsSuccessStatusCode
            || !response.Headers.TryGetValues(StatementFileTotal.Header, out var totals))
        {
            return null;
        }

        try
        {
            await using Stream file = await response.Content.ReadAsStreamAsync(stop);
            await file.CopyToAsync(to, stop);
        }
        catch (IOException broken)
            when (broken is HttpIOException or { InnerException: SocketException })
        {
            throw Unreachable(broken);
        }

        return StatementFileTotal.Parse(totals.First());
    }

    /// <summary>Gets a settlement period of any age.</summary>
    /// <exception cref="UserException">The node does not have that period.</exception>
    public async Task<Period> PeriodAsync(int period, CancellationToken stop) =>
        (await StatementAsync(period, null, 0, stop)).Period;

    /// <summary>Gets a page of the sessions at the company's EVSEs, newest first.</summary>
    /// <param name="filter">The query parameters. Those without a value are left out.</param>
    /// <param name="stop">Cancels the request.</param>
    public Task<CpoSessionPageAnswer> CpoSessionsAsync(
        IEnumerable<(string Name, string? Value)> filter, CancellationToken stop) =>
        GetAsync<CpoSessionPageAnswer>(
            "cpo-sessions?" + string.Join('&', filter.Where(each => each.Value is not null)
                .Select(each => $"{each.Name}={Uri.EscapeDataString(each.Value!)}")),
            stop);

    /// <summary>Gets a session at one of the company's EVSEs.</summary>
    public Task<CpoSessionAnswer> CpoSessionAsync(string id, CancellationToken stop) =>
        GetAsync<CpoSessionAnswer>($"cpo-sessions/{Uri.EscapeDataString(id)}", stop);

    /// <summary>Gets a session or fee with its meter readings, price and dispute.</summary>
    public Task<SessionDetailAnswer> SessionDetailAsync(string id, CancellationToken stop) =>
        GetAsync<SessionDetailAnswer>(
            $"session-history/detail?id={Uri.EscapeDataString(id)}", stop);

    /// <summary>Bills a session, or corrects its CDR.</summary>
    public Task<CpoSessionAnswer> BillSessionAsync(
        string id, BillSessionRequest request, CancellationToken stop, string? cause = null) =>
        PostAsync<CpoSessionAnswer>(SessionPath(id, "bill", cause), Json(request), stop);

    /// <summary>Prices a request to bill a session, and changes nothing.</summary>
    public Task<BillPreviewAnswer> PreviewBillAsync(
        string id, BillSessionRequest request, CancellationToken stop, string? cause = null) =>
        PostAsync<BillPreviewAnswer>(SessionPath(id, "preview", cause), Json(request), stop);

    /// <summary>Applies the action "stop", "write-off" or "dismiss" to a session.</summary>
    public Task<CpoSessionAnswer> DecideSessionAsync(
        string id, string action, SessionNoteRequest request, CancellationToken stop,
        string? cause = null) =>
        PostAsync<CpoSessionAnswer>(SessionPath(id, action, cause), Json(request), stop);

    /// <summary>Gets the sessions that CPOs ask the company to accept.</summary>
    public Task<SessionRequestListAnswer> SessionRequestsAsync(CancellationToken stop) =>
        GetAsync<SessionRequestListAnswer>("session-requests", stop);

    /// <summary>Applies the action "accept" or "reject" to such a request.</summary>
    public Task<SessionRequestAnswer> DecideSessionRequestAsync(
        string id, string action, SessionNoteRequest request, CancellationToken stop) =>
        PostAsync<SessionRequestAnswer>(
            $"session-requests/{Uri.EscapeDataString(id)}/{action}", Json(request), stop);

    /// <summary>Gets the result of checking a session's signed meter values.</summary>
    public Task<SignedValuesAnswer> SignedValuesAsync(string session, CancellationToken stop) =>
        GetAsync<SignedValuesAnswer>(
            $"signed-values?session={Uri.EscapeDataString(session)}", stop);

    /// <summary>Gets a session's signed meter values as XML for transparency software.</summary>
    public async Task<string> ExportSignedValuesAsync(string session, CancellationToken stop) =>
        (await GetAsync<TextAnswer>(
            $"signed-values/export?session={Uri.EscapeDataString(session)}", stop)).Text;

    /// <summary>Stores a meter's public key in the node.</summary>
    public Task<MeterKeyAnswer> AddMeterKeyAsync(string key, CancellationToken stop) =>
        PostAsync<MeterKeyAnswer>("meter-keys", Json(new MeterKeyRequest(key)), stop);

    /// <summary>Lists the latest trips of one of the company's cars.</summary>
    public Task<string[]> TripsOfAsync(string car, CancellationToken stop) =>
        GetAsync<string[]>($"cars/{Uri.EscapeDataString(car)}/trips", stop);

    /// <summary>Verifies every stored block, without a timeout.</summary>
    public Task<ChainAnswer> ChainAsync(CancellationToken stop)
    {
        _http.Timeout = Timeout.InfiniteTimeSpan;
        return GetAsync<ChainAnswer>("chain", stop);
    }

    /// <summary>Gets the progress of the latest verification.</summary>
    public Task<ChainProgressAnswer> ChainProgressAsync(CancellationToken stop) =>
        GetAsync<ChainProgressAnswer>("chain/progress", stop);

    /// <summary>Gets the events of a trip.</summary>
    /// <exception cref="UserException">The node does not have that trip.</exception>
    public Task<TimelineAnswer> TimelineAsync(TripId trip, CancellationToken stop) =>
        GetAsync<TimelineAnswer>($"trips/{trip}/timeline", stop);

    public Task<NetworkAnswer> NetworkAsync(CancellationToken stop) =>
        GetAsync<NetworkAnswer>("network", stop);

    /// <summary>Gets an invitation for a new member.</summary>
    public async Task<string> InvitationAsync(CancellationToken stop) =>
        (await GetAsync<TextAnswer>("network/invitation", stop)).Text;

    /// <summary>Sends a network request that needs no transaction.</summary>
    public Task OrderAsync(string verb, JsonObject order, CancellationToken stop) =>
        PostAsync<TextAnswer>($"network/{verb}", Json(order), stop);

    /// <summary>Submits a membership or key change and waits for its result.</summary>
    public Task<SubmitAnswer> ChangeAsync(string verb, JsonObject order, CancellationToken stop) =>
        DecideAsync($"network/{verb}", Json(order), stop);

    /// <summary>Ends the current reservation of an EVSE as a no-show.</summary>
    public Task<SubmitAnswer> FreeAsync(string evse, CancellationToken stop) =>
        DecideAsync("no-shows", Json(new NoShowRequest(evse)), stop);

    /// <summary>Submits a transaction and waits for its result.</summary>
    public Task<SubmitAnswer> SubmitAsync(Body body, CancellationToken stop) =>
        SubmitJsonAsync(Body.Codec.EncodeJson(body), stop);

    /// <summary>Submits a rules vote that removes all auditors instead of keeping them.</summary>
    public Task<SubmitAnswer> SubmitWithoutAuditorsAsync(SetRules vote, CancellationToken stop) =>
        DecideAsync("transactions?noAuditors=true", Body.Codec.EncodeJson(vote), stop);

    /// <param name="json">{"kind": …, "body": …} in UTF-8.</param>
    /// <param name="stop">Stops waiting.</param>
    public Task<SubmitAnswer> SubmitJsonAsync(byte[] json, CancellationToken stop) =>
        DecideAsync("transactions", json, stop);

    /// <summary>Creates a device's MQTT password, which is returned only once.</summary>
    public Task<EnrolAnswer> EnrolAsync(string kind, string id, CancellationToken stop) =>
        EnrolAsync(new(kind, id), stop);

    /// <inheritdoc cref="EnrolAsync(string, string, CancellationToken)"/>
    public Task<EnrolAnswer> EnrolAsync(EnrollDeviceRequest device, CancellationToken stop) =>
        PostAsync<EnrolAnswer>("devices", Json(device), stop);

    /// <summary>Creates a token with which a device enrolls itself.</summary>
    public Task<EnrolAnswer> TokenAsync(EnrollDeviceRequest device, CancellationToken stop) =>
        PostAsync<EnrolAnswer>("devices/tokens", Json(device), stop);

    /// <summary>Revokes all credentials of a device.</summary>
    public Task RevokeAsync(string kind, string id, CancellationToken stop) =>
        PostAsync<TextAnswer>("devices/revoked", Json(new DeviceRequest(kind, id)), stop);

    /// <summary>Erases the node's data about a revoked car.</summary>
    public Task EraseAsync(string kind, string id, CancellationToken stop) =>
        PostAsync<TextAnswer>("devices/erased", Json(new DeviceRequest(kind, id)), stop);

    /// <summary>Adds or renames a driver.</summary>
    public Task<DriverAnswer> SaveDriverAsync(SaveDriverRequest driver, CancellationToken stop) =>
        PostAsync<DriverAnswer>("drivers", Json(driver), stop);

    /// <summary>Lists the credentials of all devices.</summary>
    public Task<DeviceAnswer[]> DevicesAsync(CancellationToken stop) =>
        GetAsync<DeviceAnswer[]>("devices", stop);

    /// <summary>Gets the CA certificate that devices trust, in PEM format.</summary>
    public async Task<string> AuthorityAsync(CancellationToken stop) =>
        (await GetAsync<TextAnswer>("devices/authority", stop)).Text;

    /// <summary>Adds an OCPP charging station, or replaces the settings of a known one.</summary>
    public Task<ChargerAccessAnswer> AddChargerAsync(
        AddChargerRequest request, CancellationToken stop) =>
        ChargerAsync<ChargerAccessAnswer>("ocpp/chargers", Json(request), stop);

    /// <summary>Removes an OCPP charging station. Its EVSEs stay on the ledger.</summary>
    public Task<RemovedChargerAnswer> RemoveChargerAsync(string charger, CancellationToken stop) =>
        ChargerAsync<RemovedChargerAnswer>(
            "ocpp/removed", Json(new RemoveChargerRequest(charger)), stop);

    /// <summary>Sets the power limit of a location, and returns all limits.</summary>
    public Task<PowerLimitAnswer[]> SetPowerLimitAsync(
        PowerLimitRequest request, CancellationToken stop) =>
        ChargerAsync<PowerLimitAnswer[]>("ocpp/power-limits", Json(request), stop);

    /// <summary>Sends an OCPP request. It has no timeout, because each station has one.</summary>
    public async Task<ChargerResponseAnswer[]> SendToChargersAsync(
        ChargerSendRequest request, CancellationToken stop)
    {
        using ControlClient patient = Open(_directory);
        patient._http.Timeout = Timeout.InfiniteTimeSpan;
        return await patient.ChargerAsync<ChargerResponseAnswer[]>(
            "ocpp/requests", Json(request), stop);
    }

    public void Dispose() => _http.Dispose();

    internal async Task<T> GetAsync<T>(string path, CancellationToken stop)
    {
        using HttpResponseMessage response = await SendAsync(HttpMethod.Get, path, null, stop);
        return await ReadAsync<T>(response, ExitCodes.Failed, stop);
    }

    internal async Task<T> PostAsync<T>(string path, byte[] json, CancellationToken stop)
    {
        using HttpResponseMessage response = await SendAsync(HttpMethod.Post, path, json, stop);
        return await ReadAsync<T>(response, ExitCodes.Failed, stop);
    }

    /// <summary>Posts files, without a timeout.</summary>
    internal async Task<T> UploadAsync<T>(string path, HttpContent files, CancellationToken stop)
    {
        using ControlClient patient = Open(_directory);
        patient._http.Timeout = Timeout.InfiniteTimeSpan;
        using HttpResponseMessage response =
            await patient.SendContentAsync(HttpMethod.Post, path, files, stop);
        return await ReadAsync<T>(response, ExitCodes.Failed, stop);
    }

    internal async Task<byte[]> GetBytesAsync(string path, CancellationToken stop)
    {
        using HttpResponseMessage response = await SendAsync(HttpMethod.Get, path, null, stop);
        return response.IsSuccessStatusCode
            ? await response.Content.ReadAsByteArrayAsync(stop)
            : await ReadAsync<byte[]>(response, ExitCodes.Failed, stop);
    }

    private static string SessionPath(string id, string action, string? cause) =>
        $"cpo-sessions/{Uri.EscapeDataString(id)}/{action}"
        + (cause is null ? "" : $"?cause={Uri.EscapeDataString(cause)}");

    /// <summary>Posts a request that becomes a transaction, and waits for its result.</summary>
    private async Task<SubmitAnswer> DecideAsync(string path, byte[] json, CancellationToken stop)
    {
        using HttpResponseMessage response = await SendAsync(HttpMethod.Post, path, json, stop);
        return response.StatusCode == HttpStatusCode.Conflict
            ? await ParseAsync<SubmitAnswer>(response, stop)
            : await ReadAsync<SubmitAnswer>(response, ExitCodes.Failed, stop);
    }

    private async Task<T> ChargerAsync<T>(string path, byte[] json, CancellationToken stop)
    {
        using HttpResponseMessage response = await SendAsync(HttpMethod.Post, path, json, stop);
        return await ReadAsync<T>(response, ChargerStatus.ToExitCode(response.StatusCode), stop);
    }

    private async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string path, byte[]? json, CancellationToken stop)
    {
        using ByteArrayContent? content = json is null
            ? null
            : new(json) { Headers = { ContentType = new("application/json") } };
        return await SendContentAsync(method, path, content, stop);
    }

    private async Task<HttpResponseMessage> SendContentAsync(
        HttpMethod method, string path, HttpContent? content, CancellationToken stop,
        bool isStreamed = false)
    {
        using HttpRequestMessage request = new(method, $"/control/v1/{path}") { Content = content };
        try
        {
            return await (isStreamed
                ? _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop)
                : _http.SendAsync(request, stop));
        }
        catch (HttpRequestException unreachable)
        {
            throw Unreachable(unreachable);
        }
    }

    private UserException Unreachable(Exception cause) => UserException.Unreachable(
        $"Cannot reach the node at {_http.BaseAddress}: {cause.Message.TrimEnd('.')}. If it has "
        + $"stopped, start it with: tomada node --data {ShellWord.Of(_directory)}");

    private static async Task<T> ReadAsync<T>(
        HttpResponseMessage response, int exitCode, CancellationToken stop)
    {
        if (response.IsSuccessStatusCode)
        {
            return await ParseAsync<T>(response, stop);
        }

        string advice = response.StatusCode == HttpStatusCode.NotFound
            ? "It may run an older version that lacks this command. Restart it with this version."
            : "Check the node's log.";
        throw new UserException(
            exitCode,
            ProblemText.DetailOf(await response.Content.ReadAsByteArrayAsync(stop))
                ?? $"The node returned HTTP {(int)response.StatusCode} for {PathOf(response)}. "
                    + advice);
    }

    private static async Task<T> ParseAsync<T>(HttpResponseMessage response, CancellationToken stop)
    {
        try
        {
            return (await response.Content.ReadFromJsonAsync(TypeInfoOf<T>(), stop))!;
        }
        catch (JsonException unreadable)
        {
            throw UserException.Failed(
                $"Cannot read the node's response to {PathOf(response)}. Use the same version of "
                + $"Tomada as the node. {unreadable.Message}");
        }
    }

    private static string? PathOf(HttpResponseMessage response) =>
        response.RequestMessage?.RequestUri?.AbsolutePath;

    private static string Before(long? before) =>
        string.Create(CultureInfo.InvariantCulture, $"before={before ?? long.MaxValue}");

    private static byte[] Json(JsonObject request) =>
        Encoding.UTF8.GetBytes(request.ToJsonString());

    internal static byte[] Json<T>(T request) =>
        JsonSerializer.SerializeToUtf8Bytes(request, TypeInfoOf<T>());

    private static JsonTypeInfo<T> TypeInfoOf<T>() =>
        (JsonTypeInfo<T>)ControlJson.Default.GetTypeInfo(typeof(T))!;
}
