using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cpo;

namespace Tomada.Billing.Tests.Backends;

/// <summary>A CPO's backend with the EVSEs LOC1-1 to LOC2-2, and an eMSP. A kWh costs 2.00.
/// </summary>
internal sealed class BackendWorld : IAsyncDisposable
{
    public const string Card = "04C0FFEE123456";

    /// <summary>A card that is never accepted offline.</summary>
    public const string OnlineCard = "0A11CE04";

    private readonly SimulatedNetwork _network = new(VirtualTime.ForTest(), []);

    public BackendWorld() => Link = new(_network, OcpiVersion.V221);

    public OcpiLink Link { get; }

    public VirtualTime Time => _network.Time;

    public CpoService Cpo => _network.Cpo;

    /// <summary>The CDRs that stand.</summary>
    public Cdr[] Cdrs =>
    [
        .. _network.Ledger.State.Cdrs.Values
            .Where(each => !LegReports.IsRevoked(_network.Ledger.State, each.Session)),
    ];

    public List<CpoSession> Sessions =>
        Cpo.Store.List(new(), long.MaxValue, CpoLimits.PageMax).ConvertAll(each => each.Session);

    public long IgnoredCdrs =>
        Link.Bridge.Context.Database.Read(db => ReceivedObjects.CountIgnored(db, OcpiLink.Name));

    public async Task StartAsync()
    {
        _network.EmspNode.Cards.Add(new(Card));
        _network.EmspNode.Cards.Add(new(OnlineCard) { Whitelist = "NEVER" });
        Link.Lists[ModuleIds.Tariffs] = OcpiObjects.Tariff(new(200, 0, 0, 0), Time.Now);
        Link.Lists[ModuleIds.Locations] = new JsonArray(Location("LOC1"), Location("LOC2"));
        await Link.StartAsync();
        await Time.PassAsync(10);
    }

    public List<OcpiProblem> Problems(string kind) => Link.Problems.FindAll(x => x.Kind == kind);

    /// <summary>Sends a request that must succeed. Its consequences may still be in flight.
    /// </summary>
    public async Task<OcpiReply> SendAsync(string method, string path, JsonObject body)
    {
        OcpiReply reply = await Link.CallAsync(method, path, body);
        Assert.True(reply.StatusCode == 1000, $"{path}: {reply.Message}");
        return reply;
    }

    /// <summary>Waits until the session with this energy rests in a state.</summary>
    public async Task<CpoSession> WaitForAsync(long energyWh, CpoState state = CpoState.Billed)
    {
        CpoSession? found = null;
        await Time.RunUntilAsync(() =>
            (found = Sessions.Find(each => each.Total.EnergyWh == energyWh)) is { } session
            && (session.State == state ? session.Next is null : session.State == CpoState.Held));
        Assert.True(found!.State == state, $"{found.State}: {found.Review}");
        return found;
    }

    public async ValueTask DisposeAsync()
    {
        await Time.RunAsync(Link.StopAsync());
        Link.Dispose();
        await _network.DisposeAsync();
        Assert.Empty(_network.Log.Errors);
    }

    private JsonObject Location(string id)
    {
        JsonObject location = new OcpiObjects(OcpiVersion.V221).Location([1, 2], Time.Now);
        location["id"] = id;
        location["evses"]![0]!["uid"] = $"{id}-1";
        location["evses"]![1]!["uid"] = $"{id}-2";
        return location;
    }
}
