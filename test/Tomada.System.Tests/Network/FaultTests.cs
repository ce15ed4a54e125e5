using System.Text;
using Tomada.Api.Control;
using Tomada.Faults;
using Tomada.Faults.Injection;
using Tomada.Faults.Lan;
using Tomada.Faults.Runs;
using Tomada.Faults.Workloads;

namespace Tomada.Network.Tests;

/// <summary>Injects faults into real nodes, as <c>tomada sim faults</c> does.</summary>
public sealed class FaultTests
{
    /// <summary>Each round lasts until the other companies have had a decision.</summary>
    [Fact]
    public Task One_fault_of_each_kind_loses_nothing() => Sandboxed.RunAsync(async stop =>
    {
        LinkQuality slow = new(DelayMs: 50, LossPercent: 2, BitsPerSecond: 10_000_000);
        Round[] rounds =
        [
            Brief(new FullDisk(2), new SlowLink(1, slow, IsEverywhere: true)),
            Brief(new Kill(1) { PrefersLeader = true }),
            Brief(new Pause(2) { PrefersLeader = true }),
            Brief(new Partition(3, PartitionShape.Outgoing) { PrefersLeader = true }),
            Brief(new ClockJump(3, Seconds: 90), new Handover(0)),
            Brief(new Restore(1, WithEvents: true)),
            Brief(new Takeover(0, Outage.Killed)),
            Brief(new Slips(2, new ForgottenEvents())),
        ];

        FaultReport report =
            await RunAsync(new(NewFolder(), Companies: 4, Standbys: 1, Seed: 1), rounds, stop);

        Assert.Equal(Enum.GetValues<FaultKind>(), report.Faults.Keys);
        Assert.True(report.Effects["packets dropped by partitions"] > 0);
        Assert.True(report.Effects["packets delayed"] > 0);
        Assert.Single(report.Handovers);
        Assert.Contains(report.Workload!.History, each => each is CredentialUse { IsListed: true });
    });

    /// <summary>The second fault leaves no quorum unless the first node votes again.</summary>
    [Fact]
    public Task A_node_catches_up_while_the_load_continues() => Sandboxed.RunAsync(async stop =>
    {
        Round[] rounds = [new(TimeSpan.FromSeconds(10), [new Kill(2)]), Brief(new Pause(1))];

        FaultReport report = await RunAsync(
            new(NewFolder(), Companies: 3, Standbys: 0, Seed: 3, KeepsLoad: true), rounds, stop);

        Assert.Equal(rounds.Length, report.Rounds);
    });

    [Fact]
    public Task A_node_that_is_megabytes_behind_catches_up_at_2_Mbit_per_second()
    {
        CheckLevel.RequireLong();
        return Sandboxed.RunAsync(async stop =>
        {
            string folder = Directory.CreateDirectory("/dev/shm/run").FullName;
            await using Cluster cluster = new(folder, companies: 3, standbys: 0, seed: 2);
            await cluster.StartAsync(stop);
            Machine behind = cluster.Sites[^1].Active;
            await behind.KillAsync();
            using ControlClient ahead = ControlClient.Open(cluster.Sites[0].DataDirectory);
            for (int round = 0; round < 75; round++)
            {
                await Task.WhenAll(Enumerable.Range(0, 30).Select(
                    each => ahead.SubmitJsonAsync(LargeTariff(round, each), stop)));
            }

            cluster.Switch.Degrade(behind.PeerAddress, new LinkQuality(0, 0, 2_000_000));
            behind.Start();
            await cluster.SettledAsync(stop);

            // More than 3 MB passed the slow link, in packets of 1,500 bytes.
            Assert.InRange(cluster.Switch.Delayed, 2_000, long.MaxValue);
        });
    }

    private static string NewFolder() =>
        Directory.CreateTempSubdirectory("tomada-faults-").FullName;

    private static async Task<FaultReport> RunAsync(
        FaultOptions options, Round[] rounds, CancellationToken stop)
    {
        FaultReport report = await FaultRun.RunAsync(options, rounds, Sandboxed.Log, stop);
        Sandboxed.Log($"{report}");
        Assert.True(
            report.Problems.IsEmpty, $"The logs and the nodes' data are in {options.Folder}.");
        Directory.Delete(options.Folder, recursive: true);
        return report;
    }

    private static Round Brief(params Fault[] faults) => new(TimeSpan.Zero, faults);

    private static byte[] LargeTariff(int round, int number)
    {
        IEnumerable<string> elements = Enumerable.Range(0, 32).Select(element => $$"""
            {"components": [
              {"type": "ENERGY", "priceMicros": {{2_000_000 + round}}, "stepSize": 1},
              {"type": "TIME", "priceMicros": {{1_000_000 + element}}, "stepSize": 60},
              {"type": "FLAT", "priceMicros": 1000000, "stepSize": 1}]}
            """);
        return Encoding.UTF8.GetBytes($$"""
            {"kind": "PutTariff", "body": {"id": "br-aaa/large-{{number}}",
              "tariff": {"currency": "BRL", "elements": [{{string.Join(',', elements)}}]} } }
            """);
    }
}
