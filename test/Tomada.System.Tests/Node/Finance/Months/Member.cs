using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>One company's node, as its staff reach it through the control API.</summary>
internal sealed class Member(TestNetwork network, InProcessNode node, CompanyId id, string iban)
{
    private static readonly HttpClient s_http = new();

    public InProcessNode Node => node;

    public CompanyId Id => id;

    public string Iban => iban;

    public string Card => $"04C0FFEE000{id.PartyId}".ToUpperInvariant();

    public LedgerState State => node.Ledger.State;

    /// <summary>Whether its node runs, and it has not left the network.</summary>
    public bool IsActive => node.IsStarted && State.Members.ContainsKey(id);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public T Get<T>()
        where T : notnull => node.Services.GetRequiredService<T>();

    /// <summary>The node runs its health checks by the real clock, which a test must not wait for.
    /// </summary>
    public void CheckHealth() => Get<HealthMonitor>().Evaluate();

    /// <summary>Waits for a request, which may need the clock.</summary>
    public async Task<T> RunAsync<T>(Task<T> request)
    {
        await network.TickDuringAsync(request);
        return await request;
    }

    /// <summary>Returns whether it was applied. Any rejection but the given one fails.</summary>
    public async Task<bool> SubmitAsync(Body body, ReasonCode? mayReject = null)
    {
        TransactionResult result = await RunAsync(node.Ledger.SubmitAsync(body, Stop));
        bool isExpected = mayReject is not null && result.Outcome?.Reason?.Code == mayReject;
        Assert.True(result.IsApplied || isExpected, $"{id} {body}: {result.Explain()}");
        await network.SettleAsync();
        return result.IsApplied;
    }

    public async Task<JsonNode> CallAsync(string path, string? body = null) =>
        JsonNode.Parse(await SendAsync(path, body))!;

    public async Task<byte[]> SendAsync(string path, string? body = null)
    {
        using HttpRequestMessage request = new(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            $"http://{node.Addresses!.Control}/control/v1/{path}");
        request.Headers.Authorization = new("Bearer", ControlToken.LoadOrCreate(node.Data));
        request.Headers.ConnectionClose = true;
        request.Content = body is null ? null : new StringContent(body);
        using HttpResponseMessage response = await RunAsync(s_http.SendAsync(request, Stop));
        if (!response.IsSuccessStatusCode)
        {
            Assert.Fail($"{id} {path}: {await response.Content.ReadAsStringAsync(Stop)}");
        }

        return await response.Content.ReadAsByteArrayAsync(Stop);
    }
}
