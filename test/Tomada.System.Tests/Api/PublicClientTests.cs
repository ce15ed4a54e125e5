using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

[Collection(nameof(SharedCompany))]
public sealed class PublicClientTests(OneCompany company) : IDisposable
{
    private readonly PublicClient _client = new(new Uri($"http://{company.Host.Endpoint}"));

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _client.Dispose();

    [Fact]
    public async Task Every_contract_is_written_back_as_the_node_sent_it()
    {
        foreach (string path in (string[])
        [
            "network", "network/genesis", "consensus", "statistics", "companies", "locations",
            "tariffs", "evidence", "waiting", "blocks", "blocks/2", "transactions", "trips",
            "settlements", "settlements/1", $"trips/{company.Driven}", $"cdrs/{company.Session}",
            $"sessions/{company.Session}", "export/transactions/manifest",
            "proofs/consistency?from=3",
            $"state?table={Tables.Locations.Name}&key={OneCompany.Location}",
        ])
        {
            string sent = await company.Client.TextAsync($"/v1/{path}");
            Assert.Equal(JsonNode.Parse(sent)!.ToJsonString(), RoundTrip($"/v1/{path}", sent));
        }
    }

    [Fact]
    public async Task The_responses_of_the_latest_release_can_be_read()
    {
        await using Stream stored = Release.Of(ReleasedProgram.Latest).Open("answers.json.br");
        var responses = await JsonSerializer.DeserializeAsync<Dictionary<string, string>>(
            stored, cancellationToken: Stop);
        Assert.All(
            responses!.Where(each => each.Key != "/v1/network/policy"
                && !each.Key.StartsWith("/v1/export/transactions.", StringComparison.Ordinal)),
            each => RoundTrip(each.Key, each.Value));
    }

    [Fact]
    public async Task A_newer_node_may_add_fields_outcomes_and_records()
    {
        JsonNode sent = JsonNode.Parse(
            await company.Client.TextAsync($"/v1/transactions/{company.Driven}"))!;
        sent["later"] = 1;
        sent["outcome"]!["code"] = "LATER";
        sent["body"]!["later"] = 1;
        TransactionAnswer read = sent.Deserialize(ApiAnswers.Default.TransactionAnswer)!;
        Assert.Equal(OneCompany.Company, read.Company);
        Assert.False(Enum.IsDefined(read.Outcome.Code));
        UserException error = Assert.Throws<UserException>(() => read.Body.Read(ProposeTrip.Codec));
        Assert.Contains("Use the same version", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_trip_is_read_with_what_it_refers_to()
    {
        LegAnswer leg = (await _client.TripAsync(company.Driven, Stop)).Legs.Single();
        Assert.Equal(new Money(3_900, Currency.Brl), leg.Cdr!.Total);
        Assert.Equal("1", (await _client.CdrAsync(leg.Cdr.Id, Stop)).SettledIn);
        Assert.Equal("Alfa", (await _client.CompanyAsync(leg.Owner, Stop)).Name);
        TransactionAnswer proposal =
            await _client.TransactionAsync(new TransactionId(company.Driven.Digest), Stop);
        Assert.Equal(leg.Window, proposal.Body.Read(ProposeTrip.Codec).Legs[0].Window);
        PutLocation? location = await _client.FindStateAsync(
            Tables.Locations.Name, leg.Location!, PutLocation.Codec, null, Stop);
        Assert.Equal("Salvador", location!.City);
    }

    [Fact]
    public async Task Lists_are_filtered_and_limited()
    {
        Assert.Equal(3, await _client.Blocks(max: 3).CountAsync(Stop));
        List<Digest> applied = await _client
            .Transactions(nameof(ProposeTrip), OneCompany.Company, isAppliedOnly: true)
            .Select(each => each.Id.Digest).ToListAsync(Stop);
        Assert.Contains(company.Driven.Digest, applied);
        Assert.DoesNotContain(company.NeverHeld.Digest, applied);
    }

    [Fact]
    public async Task What_is_missing_is_null_or_an_error_with_its_address()
    {
        TripId unknown = new(Digest.Zero);
        Assert.Null(await _client.FindTripAsync(unknown, Stop));
        await AssertFailsAsync(
            ExitCodes.Failed,
            $"{_client.Address}v1/trips/{unknown} returned HTTP 404",
            _client.TripAsync(unknown, Stop));
        await AssertFailsAsync(
            ExitCodes.Unreachable,
            $"Cannot read from the node at {_client.Address}",
            _client.DownloadAsync("/v1/network/policy", bytesMax: 10, Stop));
    }

    [Theory]
    [InlineData("200 OK", "<html>", "returned unexpected content")]
    [InlineData("404 Not Found", "<html>", "returned HTTP 404. Check that this is the address")]
    [InlineData("502 Bad Gateway", "", "returned HTTP 502. Check that this is the address")]
    public async Task Another_server_is_not_taken_for_a_node(
        string status, string body, string message)
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        using PublicClient client = new(new Uri($"http://{server.LocalEndpoint}"));
        Task reading = client.FindTripAsync(company.Driven, Stop);
        using Socket connection = await server.AcceptSocketAsync(Stop);
        await connection.SendAsync(Encoding.ASCII.GetBytes(
            $"HTTP/1.1 {status}\r\nContent-Length: {body.Length}\r\n\r\n{body}"), Stop);
        await AssertFailsAsync(ExitCodes.Unreachable, message, reading);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(5)]
    public async Task A_request_over_the_rate_limit_is_tried_five_times(int rejected)
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        using PublicClient client = new(new Uri($"http://{server.LocalEndpoint}"));
        Task<byte[]> reading = client.DownloadAsync("/checkpoint", 100, Stop);
        for (int tried = 0; tried < Math.Min(rejected + 1, 5); tried++)
        {
            Task<Socket> accepting = server.AcceptSocketAsync(Stop).AsTask();
            Assert.Same(accepting, await Task.WhenAny(accepting, reading));
            using Socket connection = await accepting;
            await connection.ReceiveAsync(new byte[4096], Stop);
            await connection.SendAsync(Encoding.ASCII.GetBytes(
                $"HTTP/1.1 {(tried < rejected ? "429 Later" : "200 OK")}\r\nRetry-After: 0\r\n"
                + "Connection: close\r\nContent-Length: 2\r\n\r\nok"), Stop);
        }

        if (rejected < 5)
        {
            Assert.Equal("ok"u8.ToArray(), await reading);
        }
        else
        {
            await AssertFailsAsync(ExitCodes.Unreachable, "HTTP 429", reading);
        }
    }

    [Fact]
    public async Task A_server_that_never_responds_times_out()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        using PublicClient client =
            new(new Uri($"http://{server.LocalEndpoint}"), TimeSpan.FromMilliseconds(1));
        await AssertFailsAsync(
            ExitCodes.Unreachable, "no response within", client.TripAsync(company.Driven, Stop));
    }

    private static async Task AssertFailsAsync(int exitCode, string message, Task request)
    {
        UserException error = await Assert.ThrowsAsync<UserException>(() => request);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.Equal(exitCode, error.ExitCode);
    }

    private static string RoundTrip(string path, string json)
    {
        Type type = ContractOf(path.Split('?')[0].Split('/')[2..]);
        object? read = JsonSerializer.Deserialize(json, type, ApiAnswers.Default);
        return JsonSerializer.SerializeToNode(read, type, ApiAnswers.Default)!.ToJsonString();
    }

    private static Type ContractOf(string[] route) => route switch
    {
        ["network"] => typeof(NetworkAnswer),
        ["network", "genesis"] => typeof(LedgerRecord<Genesis>),
        ["consensus"] => typeof(ConsensusAnswer),
        ["statistics"] => typeof(StatisticsAnswer),
        ["companies"] => typeof(PageAnswer<CompanyAnswer>),
        ["governance", _] => typeof(PageAnswer<ProposalAnswer>),
        ["locations"] => typeof(LocationPageAnswer),
        ["tariffs"] => typeof(PageAnswer<TariffAnswer>),
        ["evidence"] => typeof(PageAnswer<EvidenceAnswer>),
        ["waiting"] => typeof(PageAnswer<WaitingAnswer>),
        ["blocks"] => typeof(PageAnswer<BlockSummaryAnswer>),
        ["blocks", _] => typeof(BlockAnswer),
        ["transactions"] => typeof(PageAnswer<TransactionAnswer>),
        ["transactions", _] => typeof(TransactionAnswer),
        ["trips"] => typeof(PageAnswer<TripAnswer>),
        ["trips", _] => typeof(TripAnswer),
        ["settlements"] => typeof(PageAnswer<SettlementAnswer>),
        ["settlements", _] => typeof(SettlementAnswer),
        ["sessions", ..] => typeof(SessionAnswer),
        ["cdrs", ..] => typeof(CdrAnswer),
        ["export", ..] => typeof(ExportManifestAnswer),
        ["proofs", _] => typeof(ConsistencyAnswer),
        ["state"] => typeof(StateRowAnswer),
        _ => throw new ArgumentException($"No contract for {string.Join('/', route)}."),
    };
}
