using System.Net;
using MQTTnet;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Golden.Tests;

/// <summary>A network that an older program left goes on with this one.</summary>
public class ContinueTests
{
    public static TheoryData<string> Releases => Release.Names;

    /// <summary>The first release passes through every migration and edition.</summary>
    public static IEnumerable<TheoryDataRow<string>> Upgrades =>
        Release.With("network.tar.br", "1f07707", ReleasedProgram.Latest);

    [Theory]
    [MemberData(nameof(Releases))]
    public void A_stored_snapshot_is_taken_up_and_the_rest_executed(string name)
    {
        Release release = Release.Of(name);
        using Unpacked unpacked = release.Unpack();
        string company = unpacked.Companies[0];
        using NodeStore store = unpacked.OpenStore(company);
        using NodeKeys keys = NodeKeys.Load(unpacked[company]);
        Genesis genesis = FoundingService.ReadGenesis(store)!;
        SnapshotHead head = store.Snapshots.ReadHeads()[0];
        SnapshotLoader loader = new(genesis, head, Read(store, head.Height), Ed25519.Verify);
        while (!loader.IsComplete)
        {
            byte[] part = store.Snapshots.ReadPart(head.Height, loader.NextPart)!;
            Assert.True(loader.TryAdd(part, out string? wrong), wrong);
        }

        Assert.True(loader.TryFinish(out StartPoint? standing, out string? why), why);
        Replicator replicator = new(
            new ReplicatorOptions(CompanyId.Parse(company), keys.SignVote, Ed25519.Verify),
            genesis);
        replicator.Resume(standing);
        Assert.True(store.Chain.TipHeight > head.Height);
        while (replicator.State.Height < store.Chain.TipHeight)
        {
            Assert.NotNull(replicator.Replay(Read(store, replicator.State.Height + 1)));
        }

        Assert.Equal(release.Network[^1].After.StateRoot, replicator.State.StateRoot);
    }

    [Theory]
    [MemberData(nameof(Upgrades))]
    public async Task Its_nodes_open_raise_the_edition_and_settle_what_was_open(string name)
    {
        Release release = Release.Of(name);
        using Unpacked unpacked = release.Unpack();
        using CancellationTokenSource patience = new(3 * Waiting.TestMs);
        CancellationToken stop = patience.Token;
        DateTimeOffset nextDay = release.Network[^1].After.Time.ToDateTimeOffset().AddDays(1);
        Company[] all = StoredNodes.Prepare(unpacked, StartupHook.ShiftedClock.StartAt(nextDay));
        try
        {
            await TestNetwork.StartAsync(all, stop);
            string before = await File.ReadAllTextAsync(
                Path.Combine(unpacked["exports"], "transactions.csv"), stop);
            Answer export = await all[^1].GetAsync("/v1/export/transactions.csv", stop);
            Assert.StartsWith(before, export.Text, StringComparison.Ordinal);
            await StoredNodes.UpgradeAsync(all, votes: 2, stop);
            Answer decided = await all[0].SubmitAsync(
                "ClosePeriod", new JsonObject { ["period"] = OpenPeriodOf(release) }, stop);
            Assert.True(decided.Status == HttpStatusCode.OK, decided.Text);
            Assert.Equal("Applied", decided.Json["outcome"]!.GetValue<string>());
            JsonNode[] statuses = await Eventually.UntilAsync(
                () => Task.WhenAll(all.Select(each => each.StatusAsync(stop))),
                seen => seen.Select(each => each["tip"]!.GetValue<string>()).Distinct().Count()
                    == 1,
                "all companies to reach the same block");
            Assert.True(
                statuses[0]["height"]!.GetValue<long>() > release.Network.Length,
                "the chain goes on");

            export = await all[^1].GetAsync("/v1/export/transactions.csv", stop);
            Assert.StartsWith(before, export.Text, StringComparison.Ordinal);
            Assert.True(export.Text.Length > before.Length);
            await KnowDevicesAsync(unpacked, all, stop);
            await SettleAsync(release.Network[^1].After, all, stop);
            await AuditAsync(all, unpacked["mirror"], stop);
        }
        finally
        {
            foreach (Company company in all)
            {
                await company.DisposeAsync();
            }
        }
    }

    private static async Task KnowDevicesAsync(
        Unpacked unpacked, Company[] all, CancellationToken stop)
    {
        JsonNode devices = JsonNode.Parse(
            await File.ReadAllTextAsync(unpacked["devices.json"], stop))!;
        foreach (Company company in all)
        {
            Answer known = await company.ControlAsync("/control/v1/devices", null, stop);
            Assert.Equal(
                devices.AsArray().Where(each => (string?)each!["company"] == company.Id)
                    .Select(each => (string?)each!["id"]),
                known.Json.AsArray().Select(each => (string?)each!["id"]).Order());
        }

        foreach (JsonNode? device in devices.AsArray())
        {
            Company company = all.Single(each => each.Id == (string?)device!["company"]);
            string user = $"{device!["kind"]}/{device["id"]}";
            Assert.Equal(
                MqttClientConnectResultCode.Success,
                await LogInAsync(company, user, (string)device["secret"]!, stop));
            Assert.NotEqual(
                MqttClientConnectResultCode.Success,
                await LogInAsync(company, user, new string('0', 64), stop));
        }
    }

    private static async Task<MqttClientConnectResultCode> LogInAsync(
        Company company, string user, string secret, CancellationToken stop)
    {
        IPEndPoint broker = IPEndPoint.Parse(company.Endpoints!["mqtt"]!.GetValue<string>());
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        MqttClientOptions options = new MqttClientOptionsBuilder()
            .WithEndPoint(broker)
            .WithClientId(user)
            .WithCredentials(user, secret)
            .WithTimeout(TimeSpan.FromMilliseconds(Waiting.TestMs))
            .Build();
        return (await client.ConnectAsync(options, stop)).ResultCode;
    }

    /// <summary>Ends the stored trips, and pays for the stored CDRs and the period that has
    /// netted them.</summary>
    private static async Task SettleAsync(LedgerState stored, Company[] all, CancellationToken stop)
    {
        Trip[] trips = [.. stored.Trips.Values.Where(each => each.Legs.All(
            leg => leg.State == LegState.Confirmed && leg.Request.Window.From > stored.Time))];
        Assert.NotEmpty(trips);
        foreach (Trip trip in trips)
        {
            await SubmitAsync(trip.Home, "CancelTrip", new() { ["trip"] = $"{trip.Id}" });
        }

        int open = stored.Periods.Keys.Last();
        Cdr[] cdrs = [.. stored.Cdrs.Values.Where(
            each => each.State == CdrState.Accepted && (each.SettledIn ?? open) == open)];
        Assert.NotEmpty(cdrs);
        foreach (Cdr cdr in cdrs)
        {
            await ReadAsync($"/v1/cdrs/{cdr.Session}", x => (string?)x["state"] == "SETTLED");
        }

        JsonNode netted = await ReadAsync(
            $"/v1/settlements/{open}", x => x["payments"] is JsonArray { Count: > 0 });
        foreach ((int period, int number, CompanyId payee) in netted["payments"]!.AsArray()
            .Select(each => (open, (int)each!["number"]!, CompanyId.Parse((string)each["to"]!)))
            .Concat(stored.Periods.Values.SelectMany(period => period.Payments
                .Where(each => each.IsOpen).Select(each => (period.Number, each.Number, each.To))))
            .ToArray())
        {
            await SubmitAsync(payee, "ConfirmPayment", new()
            {
                ["period"] = period,
                ["number"] = number,
                ["referenceHash"] = $"{Digest.Zero}",
            });
        }

        await ReadAsync($"/v1/settlements/{open}", x => x["payments"]!.AsArray()
            .All(each => (string?)each!["state"] == "CONFIRMED"));

        Task SubmitAsync(CompanyId sender, string kind, JsonObject body) =>
            all.Single(each => each.Id == sender.Value).PublishAsync(kind, body, stop);

        Task<JsonNode> ReadAsync(string path, Func<JsonNode, bool> isDone) => Eventually.UntilAsync(
            async () => (await all[0].GetAsync(path, stop)).Json, isDone, path);
    }

    /// <summary>The audit extends the stored mirror and replays the whole log.</summary>
    private static async Task AuditAsync(Company[] all, string mirror, CancellationToken stop)
    {
        await all[2].PublishAsync("PublishPage", new JsonObject(), stop);
        foreach (string[] line in (string[][])[
            await all[2].MirrorCommandAsync(mirror, stop),
            ["replay", mirror]])
        {
            await using OutsideProcess audit =
                OutsideProcess.Start(all[2].Program, ["audit", .. line], all[2].Variables);
            Ended ended = await audit.EndAsync(stop);
            Assert.True(ended.ExitCode == 0, $"{line[0]}: {ended}");
        }
    }

    private static ConsensusMessage.Decided Read(NodeStore store, long height) =>
        BlockProof.Codec.Decode(store.Chain.ReadCertificate(height)!)
            .With(store.Chain.ReadBlock(height)!.Bytes);

    private static int OpenPeriodOf(Release release) =>
        release.Network[^1].After.Periods.Values.Single(x => x.State == PeriodState.Open).Number;
}
