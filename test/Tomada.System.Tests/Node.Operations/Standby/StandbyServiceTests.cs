using System.Net;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Operations.Tests.Standby;

/// <summary>What a standby serves to probes, operators and drivers.</summary>
public sealed class StandbyServiceTests
{
    private static readonly HttpClient s_http = new();

    private static CancellationToken Stop => PairWorld.Stop;

    [Fact]
    public async Task A_standby_reports_its_role_and_health_and_accepts_a_drivers_credential()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        (PairMachine active, PairMachine standby) = (world.First, world.Second);
        await standby.StopAsync();
        Assert.True(NodeConfig.TryLoadFile(standby.Data, out NodeConfig? config, out _));
        (config with { Metrics = new(Ports.ReserveAddress()) }).Save(standby.Data);
        await standby.Start().StandsByAsync();
        await ProbeAsync(active, standby);
        await Eventually.UntilAsync(() => DoctorAsync(standby), each => each.ExitCode == 0);

        // The ledger does not have this trip, so an accepted credential gets status 404.
        TripId trip = new(Digest.Of("trip"u8));
        MessageId request = MessageId.Parse($"{Guid.CreateVersion7()}");
        DeviceStore devices = new(active.Store);
        devices.PutReservation("car/ana", request, [1]);
        devices.SetTrip("car/ana", request, trip);
        string ana = $"ana:{active.Devices.Enroll(DeviceKind.Car, "ana")}";
        string bia = $"bia:{active.Devices.Enroll(DeviceKind.Car, "bia")}";
        Rules rules = active.Ledger.State.Rules;
        await active.Ledger.SubmitAsync(
            new SetRules(rules with { Version = rules.Version + 1, RestrictedAudit = true }), Stop);
        await Eventually.UntilAsync(() => ReadAsync(null), x => x == HttpStatusCode.Unauthorized);
        Assert.Equal(HttpStatusCode.NotFound, await ReadAsync(ana));
        Assert.Equal(HttpStatusCode.Unauthorized, await ReadAsync(bia));
        active.Devices.Revoke(DeviceKind.Car, "ana");
        Assert.Equal(HttpStatusCode.Unauthorized, await ReadAsync(ana));

        await active.StopAsync();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await ReadAsync(bia));
        Ended failed = await Eventually.UntilAsync(
            () => DoctorAsync(standby),
            each => each.Output.Contains("standby-not-ready", StringComparison.Ordinal));
        Assert.Equal(ExitCodes.Failed, failed.ExitCode);

        async Task<HttpStatusCode> ReadAsync(string? credential) =>
            (await GetAsync($"{standby.Addresses!.Http}/v1/trips/{trip}", credential)).Status;
    }

    private static async Task ProbeAsync(PairMachine active, PairMachine standby)
    {
        (string? metrics, string? http) = (standby.Addresses!.Metrics, standby.Addresses.Http);
        foreach (string? listener in (string?[])[metrics, http])
        {
            Assert.Equal((HttpStatusCode.OK, "ok\n"), await GetAsync($"{listener}/livez"));
            Assert.Equal(
                (HttpStatusCode.ServiceUnavailable, "standby\n"),
                await GetAsync($"{listener}/activez"));
            await Eventually.UntilAsync(
                () => GetAsync($"{listener}/readyz"), each => each.Status == HttpStatusCode.OK);
        }

        foreach (string? listener in (string?[])[active.Addresses!.Control, active.Addresses.Http])
        {
            Assert.Equal((HttpStatusCode.OK, "ok\n"), await GetAsync($"{listener}/activez"));
        }

        Assert.Matches(
            @"(?m)^tomada_standby_lag_seconds\S* \S", (await GetAsync($"{metrics}/metrics")).Text);
    }

    private static Task<Ended> DoctorAsync(PairMachine machine) =>
        InProcessCommand.RunAsync(["doctor", "--data", machine.Data], Stop);

    private static async Task<(HttpStatusCode Status, string Text)> GetAsync(
        string url, string? bearer = null)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, $"http://{url}");
        request.Headers.Authorization = bearer is null ? null : new("Bearer", bearer);
        using HttpResponseMessage response = await s_http.SendAsync(request, Stop);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Stop));
    }
}
