using System.Net;
using System.Text;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Demo.Scenario;
using Tomada.Ledger;

namespace Tomada.Lab.Bench;

/// <summary>Submits any transaction of one company, one after the other.</summary>
internal sealed class ControlConnection(HttpConnection connection, string token) : IDisposable
{
    public const string TransactionsPath = "/control/v1/transactions";

    public static async Task<ControlConnection> OpenAsync(
        DemoCompany company, CancellationToken stop) => new(
        await HttpConnection.ConnectAsync(IPEndPoint.Parse(company.Endpoints.Control!), stop),
        ControlToken.LoadOrCreate(company.DataDirectory));

    /// <summary>Submits and waits for the end.</summary>
    /// <exception cref="IOException">The node answers no more, or with something else.</exception>
    public async Task<SubmitAnswer> SubmitAsync(Body body, CancellationToken stop)
    {
        byte[] json = Body.Codec.EncodeJson(body);
        byte[] head = connection.HeadOf(TransactionsPath, token, json.Length);
        byte[] request = [.. head, .. json];
        return Read((await connection.SendAsync(request, stop)).Span);
    }

    public void Dispose() => connection.Dispose();

    private static SubmitAnswer Read(ReadOnlySpan<byte> response)
    {
        // A chunk has its length before the object and an end behind it.
        int from = response.IndexOf((byte)'{');
        int until = response.LastIndexOf((byte)'}') + 1;
        SubmitAnswer? answer = from < 0 ? null : JsonSerializer.Deserialize(
            response[from..until], ControlJson.Default.SubmitAnswer);
        return answer is { End: not null }
            ? answer
            : throw new IOException(Encoding.UTF8.GetString(response));
    }
}
