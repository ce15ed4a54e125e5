using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>
/// Speaks to the control API of a node on this machine, found by its data directory.
/// </summary>
public sealed class ControlClient : IDisposable
{
    private readonly HttpClient _http;

    private ControlClient(HttpClient http) => _http = http;

    /// <exception cref="UserException">The directory names no running node.</exception>
    public static ControlClient Open(string directory)
    {
        if (NodeEndpoints.TryLoad(directory) is not { Control: { } control })
        {
            throw UserException.Unreachable(
                $"{directory} has no {NodeEndpoints.FileName}: its node is not running. "
                + $"Start it with: tomada node --data {ShellWord.Of(directory)}");
        }

        HttpClient http = new() { BaseAddress = new Uri($"http://{control}") };
        http.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", ControlToken.LoadOrCreate(directory));
        return new ControlClient(http);
    }

    public async Task<StatusAnswer> StatusAsync(CancellationToken stop) =>
        (await GetAsync("/control/v1/status", ControlJson.Default.StatusAnswer, stop))!;

    public async Task<StationAnswer[]> StationsAsync(CancellationToken stop) =>
        (await GetAsync("/control/v1/stations", ControlJson.Default.StationAnswerArray, stop))!;

    /// <summary>What the company has on the ledger of sites, price lists and EVSEs.</summary>
    public async Task<IReadOnlyList<Body>> PublishedAsync(CancellationToken stop) =>
        Read(await GetAsync("/control/v1/published", ControlJson.Default.JsonElement, stop));

    /// <summary>Every company's price lists; none from a node of the first release.</summary>
    public async Task<IReadOnlyList<Body>> PricesAsync(CancellationToken stop)
    {
        try
        {
            return Read(
                await GetAsync("/control/v1/prices", ControlJson.Default.JsonElement, stop));
        }
        catch (UserException refused) when (refused.ExitCode == ExitCodes.Failed)
        {
            return [];
        }
    }

    /// <summary>A link to the staff's page, for one sign-in.</summary>
    /// <param name="roles">What the sign-in may do; none means everything.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<LinkAnswer> LinkAsync(IEnumerable<string> roles, CancellationToken stop)
    {
        JsonObject order = new()
        {
            ["roles"] = new JsonArray([.. roles.Select(each => (JsonNode)each)]),
        };
        using HttpResponseMessage response = await PostAsync(
            "/control/v1/links", Encoding.UTF8.GetBytes(order.ToJsonString()), stop);
        return (await response.Content.ReadFromJsonAsync(ControlJson.Default.LinkAnswer, stop))!;
    }

    /// <summary>What the open period would come to, and what is unpaid.</summary>
    public Task<JsonElement> MoneyAsync(CancellationToken stop) =>
        GetAsync("/control/v1/money", ControlJson.Default.JsonElement, stop);

    /// <summary>Returns the network rules and the open votes to change them.</summary>
    public Task<JsonElement> RulesAsync(CancellationToken stop) =>
        GetAsync("/control/v1/rules", ControlJson.Default.JsonElement, stop);

    /// <summary>A page of CDRs, the newest first.</summary>
    public Task<JsonElement> CdrsAsync(long? before, CancellationToken stop) => GetAsync(
        string.Create(
            CultureInfo.InvariantCulture, $"/control/v1/cdrs?before={before ?? long.MaxValue}"),
        ControlJson.Default.JsonElement,
        stop);

    /// <summary>A page of a period's claims, the newest first.</summary>
    public Task<JsonElement> StatementAsync(
        int period, CompanyId? company, long? before, CancellationToken stop) => GetAsync(
        string.Create(
            CultureInfo.InvariantCulture,
            $"/control/v1/statements/{period}?before={before ?? long.MaxValue}")
            + (company is { } named ? $"&company={named}" : ""),
        ControlJson.Default.JsonElement,
        stop);

    /// <summary>A settlement period of any age.</summary>
    /// <exception cref="UserException">There is none, or it is not known there.</exception>
    public async Task<Period> PeriodAsync(int period, CancellationToken stop) =>
        Period.Codec.TryReadJson(
            (await StatementAsync(period, null, 0, stop)).GetProperty("period"),
            out Period? found,
            out string? why)
            ? found
            : throw UserException.Failed($"the node is of another version: {why}");

    /// <summary>The newest trips of a car of this company.</summary>
    public async Task<string[]> TripsOfAsync(string car, CancellationToken stop) =>
    [
        .. (await GetAsync(
            $"/control/v1/cars/{Uri.EscapeDataString(car)}/trips",
            ControlJson.Default.JsonElement,
            stop)).EnumerateArray().Select(each => each.GetString()!),
    ];

    /// <summary>Validates the whole stored chain; as long as that takes.</summary>
    public async Task<ChainAnswer> ChainAsync(CancellationToken stop)
    {
        _http.Timeout = Timeout.InfiniteTimeSpan;
        return (await GetAsync("/control/v1/chain", ControlJson.Default.ChainAnswer, stop))!;
    }

    /// <summary>How far the newest such check is.</summary>
    public async Task<ChainProgressAnswer> ChainProgressAsync(CancellationToken stop) =>
        (await GetAsync(
            "/control/v1/chain/progress", ControlJson.Default.ChainProgressAnswer, stop))!;

    /// <summary>What this company knows of a trip.</summary>
    /// <exception cref="UserException">It knows none of this id.</exception>
    public async Task<TimelineAnswer> TimelineAsync(TripId trip, CancellationToken stop) =>
        (await GetAsync(
            $"/control/v1/trips/{trip}/timeline", ControlJson.Default.TimelineAnswer, stop))!;

    public async Task<NetworkAnswer> NetworkAsync(CancellationToken stop) =>
        (await GetAsync("/control/v1/network", ControlJson.Default.NetworkAnswer, stop))!;

    /// <summary>The text of an invitation into the network.</summary>
    public async Task<string> InvitationAsync(CancellationToken stop) => (await GetAsync(
        "/control/v1/network/invitation", ControlJson.Default.TextAnswer, stop))!.Text;

    /// <summary>Something about the network that needs no transaction.</summary>
    public async Task OrderAsync(string verb, JsonObject order, CancellationToken stop)
    {
        using HttpResponseMessage response = await PostAsync(
            $"/control/v1/network/{verb}", Encoding.UTF8.GetBytes(order.ToJsonString()), stop);
    }

    /// <summary>A change of the members or of a key, as a transaction: its end.</summary>
    public Task<SubmitAnswer> ChangeAsync(string verb, JsonObject order, CancellationToken stop) =>
        DecideAsync(
            $"/control/v1/network/{verb}", Encoding.UTF8.GetBytes(order.ToJsonString()), stop);

    /// <summary>Ends the current reservation of an EVSE as a no-show.</summary>
    public Task<SubmitAnswer> FreeAsync(string evse, CancellationToken stop) => DecideAsync(
        "/control/v1/no-shows",
        Encoding.UTF8.GetBytes(new JsonObject { ["evse"] = evse }.ToJsonString()),
        stop);

    /// <summary>Submits a transaction and waits for its end.</summary>
    public Task<SubmitAnswer> SubmitAsync(Body body, CancellationToken stop) =>
        SubmitJsonAsync(Body.Codec.EncodeJson(body), stop);

    /// <param name="json">{"kind": …, "body": …} in UTF-8.</param>
    /// <param name="stop">Stops waiting.</param>
    public Task<SubmitAnswer> SubmitJsonAsync(byte[] json, CancellationToken stop) =>
        DecideAsync("/control/v1/transactions", json, stop);

    /// <summary>Enrols a device: its secret, shown once.</summary>
    public Task<EnrolAnswer> EnrolAsync(string kind, string id, CancellationToken stop) =>
        DeviceAsync("", kind, id, ControlJson.Default.EnrolAnswer, stop);

    /// <summary>A token with which a device makes its own credential.</summary>
    public Task<EnrolAnswer> TokenAsync(string kind, string id, CancellationToken stop) =>
        DeviceAsync("/tokens", kind, id, ControlJson.Default.EnrolAnswer, stop);

    /// <summary>Ends a device's right to connect.</summary>
    public Task RevokeAsync(string kind, string id, CancellationToken stop) =>
        DeviceAsync("/revoked", kind, id, ControlJson.Default.TextAnswer, stop);

    /// <summary>Forgets a car that was revoked.</summary>
    public Task EraseAsync(string kind, string id, CancellationToken stop) =>
        DeviceAsync("/erased", kind, id, ControlJson.Default.TextAnswer, stop);

    /// <summary>Every credential of a device.</summary>
    public async Task<DeviceAnswer[]> DevicesAsync(CancellationToken stop) => (await GetAsync(
        "/control/v1/devices", ControlJson.Default.DeviceAnswerArray, stop))!;

    /// <summary>What devices trust, in PEM.</summary>
    public async Task<string> AuthorityAsync(CancellationToken stop) => (await GetAsync(
        "/control/v1/devices/authority", ControlJson.Default.TextAnswer, stop))!.Text;

    /// <summary>Adds an OCPP charging station, or replaces the settings of a known one.</summary>
    public Task<ChargerAccessAnswer> AddChargerAsync(
        AddChargerRequest request, CancellationToken stop) => ChargerAsync(
        "chargers",
        JsonSerializer.SerializeToUtf8Bytes(request, ControlJson.Default.AddChargerRequest),
        ControlJson.Default.ChargerAccessAnswer,
        stop);

    /// <summary>Removes an OCPP charging station. Its EVSEs stay on the ledger.</summary>
    public Task<RemovedChargerAnswer> RemoveChargerAsync(string charger, CancellationToken stop) =>
        ChargerAsync(
            "removed",
            JsonSerializer.SerializeToUtf8Bytes(
                new RemoveChargerRequest(charger), ControlJson.Default.RemoveChargerRequest),
            ControlJson.Default.RemovedChargerAnswer,
            stop);

    public void Dispose() => _http.Dispose();

    /// <summary>Posts a request that becomes a transaction, and waits for its result.</summary>
    private async Task<SubmitAnswer> DecideAsync(string path, byte[] json, CancellationToken stop)
    {
        using HttpResponseMessage response = await PostAsync(path, json, stop);
        return (await response.Content.ReadFromJsonAsync(ControlJson.Default.SubmitAnswer, stop))!;
    }

    private static IReadOnlyList<Body> Read(JsonElement all) =>
        [.. all.EnumerateArray().Select(each =>
            Body.Codec.TryReadJson(each, out Body? body, out string? why)
                ? body
                : throw UserException.Failed($"the node is of another version: {why}"))];

    private async Task<T> ChargerAsync<T>(
        string path, byte[] json, JsonTypeInfo<T> type, CancellationToken stop)
    {
        using HttpResponseMessage response =
            await SendAsync($"/control/v1/ocpp/{path}", json, stop);
        if (response.IsSuccessStatusCode)
        {
            return (await response.Content.ReadFromJsonAsync(type, stop))!;
        }

        UserException error = await RefusedAsync(response, stop);
        throw new UserException(ChargerStatus.ToExitCode(response.StatusCode), error.Message);
    }

    private async Task<T> DeviceAsync<T>(
        string path,
        string kind,
        string id,
        JsonTypeInfo<T> type,
        CancellationToken stop)
    {
        JsonObject device = new() { ["kind"] = kind, ["id"] = id };
        using HttpResponseMessage response = await PostAsync(
            $"/control/v1/devices{path}", Encoding.UTF8.GetBytes(device.ToJsonString()), stop);
        return (await response.Content.ReadFromJsonAsync(type, stop))!;
    }

    private async Task<T?> GetAsync<T>(
        string path,
        JsonTypeInfo<T> type,
        CancellationToken stop)
    {
        try
        {
            using HttpResponseMessage response = await _http.GetAsync(path, stop);
            return response.IsSuccessStatusCode
                ? await response.Content.ReadFromJsonAsync(type, stop)
                : throw await RefusedAsync(response, stop);
        }
        catch (HttpRequestException unreachable)
        {
            throw UserException.Unreachable(
                $"The node at {_http.BaseAddress} does not answer: {unreachable.Message}");
        }
    }

    private async Task<HttpResponseMessage> PostAsync(
        string path, byte[] json, CancellationToken stop)
    {
        HttpResponseMessage response = await SendAsync(path, json, stop);
        if (response.IsSuccessStatusCode || response.StatusCode == HttpStatusCode.Conflict)
        {
            return response;
        }

        using (response)
        {
            throw await RefusedAsync(response, stop);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        string path, byte[] json, CancellationToken stop)
    {
        try
        {
            using ByteArrayContent content = new(json);
            content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
            return await _http.PostAsync(path, content, stop);
        }
        catch (HttpRequestException unreachable)
        {
            throw UserException.Unreachable(
                $"The node at {_http.BaseAddress} does not answer: {unreachable.Message}");
        }
    }

    private static async Task<UserException> RefusedAsync(
        HttpResponseMessage response, CancellationToken stop) => UserException.Failed(
        ProblemDetail(await response.Content.ReadAsStringAsync(stop))
        ?? (response.StatusCode == HttpStatusCode.NotFound
            ? "HTTP 404; the node may run an older version that lacks this command"
            : $"HTTP {(int)response.StatusCode}"));

    private static string? ProblemDetail(string json)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            return document.RootElement.TryGetProperty("detail", out JsonElement detail)
                ? detail.GetString()
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
