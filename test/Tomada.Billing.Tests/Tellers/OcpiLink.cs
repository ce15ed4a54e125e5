using System.Collections.Immutable;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Tomada.Billing.Tests.World;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Sqlite;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>The real OCPI bridge of the CPO's node, with a backend's end in memory.</summary>
internal sealed class OcpiLink(SimulatedNetwork network, OcpiVersion version)
    : HttpMessageHandler
{
    public const string Name = "backend";

    private const string Url = "https://backend.example/";
    private const string Token = "token";

    private CancellationTokenSource _stop = null!;
    private OcpiBridge _bridge = null!;
    private Task _running = null!;

    /// <summary>What a pull of a module returns.</summary>
    public Dictionary<string, JsonNode> Lists { get; } = [];

    /// <summary>The tokens that the node has sent, by their card.</summary>
    public Dictionary<string, JsonNode> Tokens { get; } = [];

    /// <summary>Returns the response to a command. With it, the backend takes reservations.
    /// </summary>
    public Func<string, JsonNode, string>? OnCommand { get; init; }

    public BackendEvses Evses { get; private set; } = null!;

    public OcpiBridge Bridge => _bridge;

    public List<OcpiProblem> Problems => _bridge.Context.Problems.List(Name, null);

    public Task<string?> ResolveAsync(OcpiProblem problem, string action) =>
        _bridge.Context.Problems.ResolveAsync(problem, action, _stop.Token);

    /// <summary>Lists the stored session objects, with the node's ID of their session.</summary>
    public List<(string Session, JsonNode Json)> ListSessions() =>
        _bridge.Context.Database.Read(db => db.Select(
            "SELECT charge, json FROM cpo_objects WHERE NOT is_cdr AND charge IS NOT NULL",
            row => (row.GetString(0), JsonNode.Parse(PackedBlob.Unpack(row.Blob(1)))!)));

    public async Task StartAsync()
    {
        SimulatedNode node = network.CpoNode;
        OcpiContext context = new(
            OcpiDatabase.Open(node.Folder, OcpiModules.Tables), node.Ledger, node.Tasks,
            network.Log, this);
        var (sites, charging, reservations) = node.Services.CreateCpoModules(context, _ => true);
        _bridge = new(context, [sites, charging, reservations], node.Services.AreCardsHeld);
        (Evses, _stop) = (sites.Evses, new());
        if (context.Partners.Find(Name) is null)
        {
            await network.Time.RunAsync(context.Partners.AddAsync(CreateConnection()));
        }

        _running = _bridge.RunAsync(_stop.Token);
        await network.Time.SettleAsync();
    }

    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _bridge.DisposeAsync();
        _stop.Dispose();
    }

    /// <summary>Sends a request to a path such as receiver/cdrs.</summary>
    public async Task<OcpiReply> CallAsync(string method, string path, JsonObject body)
    {
        network.Messages.Add((network.Time.Now, $"{method} {path}", body));
        await CarryAsync("request from the backend");
        OcpiContext context = _bridge.Context;
        OcpiDispatcher dispatcher = new(context.Handshake, context.Routes, network.Log)
        {
            AreCardsHeld = () => false,
        };
        OcpiExchange exchange = new(
            new DefaultHttpContext { Request = { Method = method } }.Request,
            new OcpiCaller(context.Partners.Find(Name)!, TokenUse.Incoming, Token),
            [version.Number(), .. path.Split('/')])
        {
            Body = JsonNode.Parse(body.ToJsonString())!.AsObject(),
        };
        OcpiReply reply = await dispatcher.DispatchAsync(exchange, _stop.Token);
        await CarryAsync("response to the backend");
        return reply;
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        await CarryAsync("request to the backend").WaitAsync(cancellationToken);
        string[] path = request.RequestUri!.AbsolutePath.Split('/');
        if (path is [_, ModuleIds.Tokens, .., var card] && request.Method == HttpMethod.Put)
        {
            Tokens[card] =
                JsonNode.Parse(await request.Content!.ReadAsStringAsync(cancellationToken))!;
        }

        string result = "REJECTED";
        if (path[1] == ModuleIds.Commands && OnCommand is not null)
        {
            string body = await request.Content!.ReadAsStringAsync(cancellationToken);
            result = OnCommand(path[^1], JsonNode.Parse(body)!);
        }

        string data = path[1] == ModuleIds.Commands
            ? $$"""{ "result": "{{result}}", "timeout": 30 }"""
            : ListOf(Lists.GetValueOrDefault(path[1]));
        await CarryAsync("response from the backend").WaitAsync(cancellationToken);
        return new HttpResponseMessage(HttpStatusCode.OK)
        {
            Content = new StringContent($$"""{ "status_code": 1000, "data": {{data}} }"""),
        };
    }

    private static string ListOf(JsonNode? objects) =>
        objects is JsonArray ? objects.ToJsonString() : $"[{objects?.ToJsonString()}]";

    // Each HTTP request can use its own connection.
    private Task CarryAsync(string link) =>
        network.Time.Traffic.CarryAsync(link, keepsOrder: false);

    private OcpiConnection CreateConnection()
    {
        OcpiParty party = OcpiParty.Parse("BR-CPO");
        return new OcpiConnection(Name, OcpiParty.Parse("BR-TMD"), [party])
        {
            State = ConnectionState.Registered,
            Version = version,
            Settings = ImmutableSortedDictionary<string, string>.Empty
                .Add(SiteSettings.Keeps.Name, OnCommand is null ? "none" : "promised"),
            VersionsUrl = Url + "versions",
            Tokens = new ConnectionTokens { Incoming = Token, Outgoing = "other" },
            Roles = [new BackendRole(party, OcpiRole.Cpo)],
            Endpoints =
            [
                new(ModuleIds.Locations, OcpiSide.Sender, Url + ModuleIds.Locations),
                new(ModuleIds.Tariffs, OcpiSide.Sender, Url + ModuleIds.Tariffs),
                new(ModuleIds.Tokens, OcpiSide.Receiver, Url + ModuleIds.Tokens),
                new(ModuleIds.Commands, OcpiSide.Receiver, Url + ModuleIds.Commands),
            ],
        };
    }
}
