using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cpo;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

/// <summary>
/// A network in which br-aaa has a CPO backend, and br-bbb keeps one card in its node. A kWh costs
/// 2.00.
/// </summary>
internal sealed class ChargingWorld(OcpiWorld world, SimulatedBackend backend) : IAsyncDisposable
{
    public const string Card = "04C0FFEE123456";

    private int _hoursAgo = 1;

    public static EvseId Evse { get; } = EvseId.Parse("br-aaa/loc1-1");

    public WorldNode A => world.A;

    public WorldNode B => world.B;

    public SimulatedBackend Backend => backend;

    public SimulatedCpo Cpo => backend.Cpo;

    /// <summary>The CDRs that stand, as br-aaa sees them.</summary>
    public Cdr[] Cdrs => A.State is var state
        ? [.. state.Cdrs.Values.Where(each => !LegReports.IsRevoked(state, each.Session))]
        : [];

    public List<CpoSession> Sessions =>
        A.Cpo.Store.List(new SessionFilter(), long.MaxValue, 2_000)
            .ConvertAll(each => each.Session);

    public static async Task<ChargingWorld> StartAsync(params (string, string)[] settings)
    {
        OcpiWorld world = await OcpiWorld.StartAsync();
        SimulatedBackend backend = await world.ConnectAsync(world.A, BackendRoles.Cpo, settings);
        await world.B.Control.AddCardAsync(new AddCardRequest(Card), OcpiWorld.Stop);
        await backend.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == Card);
        await WaitForEvsesAsync(world);
        return new ChargingWorld(world, backend);
    }

    public static Task WaitForEvsesAsync(OcpiWorld world) => Eventually.UntilAsync(() =>
        world.Nodes.All(node =>
            node.State.Evses.Values.Count(each => each.IsInService(node.Ledger.Now())) == 4));

    public List<OcpiProblem> Problems(string kind) => A.Context.Problems.List(null, kind);

    /// <summary>Starts a session without authorization, two hours before the previous one.
    /// </summary>
    public Task<SimulatedSession> StartOfflineAsync(string card = Card, double daysAgo = 0) =>
        Cpo.StartOfflineAsync(
            card, "LOC1", "LOC1-1",
            TimeProvider.System.GetUtcNow().AddDays(-daysAgo).AddHours(-(_hoursAgo += 2)));

    /// <summary>Charges for an hour without authorization, and returns the backend's CDR.</summary>
    public async Task<JsonObject> ChargeOfflineAsync(
        decimal kwh, bool sendCdr = true, double daysAgo = 0)
    {
        SimulatedSession session = await StartOfflineAsync(daysAgo: daysAgo);
        await session.ChargeAsync(kwh, TimeSpan.FromHours(1));
        return await session.StopAsync(sendCdr);
    }

    /// <summary>Waits until the session with this energy rests in a state.</summary>
    public async Task<CpoSession> WaitForAsync(long energyWh, CpoState state = CpoState.Billed)
    {
        CpoSession? found = null;
        await Eventually.UntilAsync(() =>
            (found = Sessions.Find(each => each.Total.EnergyWh == energyWh)) is { } session
            && (session.State == state ? session.Next is null : session.State == CpoState.Held));
        Assert.True(found!.State == state, $"{found.State}: {found.Review}");
        return found;
    }

    public ValueTask DisposeAsync() => world.DisposeAsync();
}
