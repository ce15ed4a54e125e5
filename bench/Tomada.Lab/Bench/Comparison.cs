using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>What is promised of the own numbers, alone and beside a peer's.</summary>
internal static class Comparison
{
    /// <summary>One client's median at ten companies, in ms.</summary>
    private const double TenCompaniesMsMax = 40;

    /// <summary>Longest silence after the leader's death at three companies, in ms.</summary>
    private const double FailoverOfThreeMsMax = 1_000;

    /// <summary>The same when more are dead, in ms.</summary>
    private const double FailoverMsMax = 2_000;

    /// <summary>The 95th hundredth with three of ten dead, in ms.</summary>
    private const double SteadyMsMax = 100;

    /// <summary>Own loads against the same loads of every peer, and against the floor.</summary>
    public static IEnumerable<Criterion> Of(
        BenchOptions options, IReadOnlyList<Measured> all, Floor floor)
    {
        string own = all[0].System;
        foreach (Measured ours in all.Where(each => each.System == own))
        {
            foreach (Measured peer in all.Where(each =>
                each.System != own && each.System != Rounds.Baseline && each.Load == ours.Load))
            {
                foreach (Criterion each in Beside(options, ours, peer))
                {
                    yield return each;
                }
            }

            if (ours.Load == Measurement.OneClient)
            {
                yield return OfFloor(options, ours, floor.BlockMs(options.Nodes));
            }

            if (options.Nodes == EtcdSystem.Members && ours.Load == Measurement.ManyClients)
            {
                yield return new Criterion(
                    "n3-256-clients-processor", Round(ours.CpuPer1000), null, "ms", true,
                    "CPU time of all nodes per transaction");
            }

            if (OfSize(options.Nodes, ours) is { } size)
            {
                yield return size;
            }

            if (ours.FailoverMs is { } gap)
            {
                double limit = options.Nodes == 3 ? FailoverOfThreeMsMax : FailoverMsMax;
                yield return Criterion.Within(
                    $"n{options.Nodes}-failover", gap, limit, ours.Load);
            }

            if (options is { Nodes: 10, Down: 3 } && ours.FailoverMs is not null)
            {
                yield return Criterion.Within(
                    "n10-3-down-p95", ours.P95, SteadyMsMax, "after the failover");
            }
        }
    }

    /// <summary>What is promised of this load at this number of companies, if anything.</summary>
    private static Criterion? OfSize(int nodes, Measured ours) => (nodes, ours.Load) switch
    {
        (3, Measurement.ManyClients) => new Criterion(
            "n3-256-clients-resident", Round(ours.ResidentMb), null, "MB", true,
            "the largest node"),
        (10, Measurement.OneClient) => Criterion.Within(
            "n10-1-client-median", ours.P50, TenCompaniesMsMax, ours.Load),
        _ => null,
    };

    private static Criterion OfFloor(BenchOptions options, Measured ours, double floorMs) => new(
        $"n{options.Nodes}-1-client-p50-beside-floor", Round(ours.P50), null, "ms", true,
        "messages, syncs and signatures of a block, each measured alone", "floor",
        Round(ours.P50 / floorMs));

    private static IEnumerable<Criterion> Beside(
        BenchOptions options, Measured ours, Measured peer)
    {
        string id = $"n{options.Nodes}-{ours.Slug}";
        yield return Latency($"{id}-p50", ours.P50, peer, peer.P50);
        yield return Latency($"{id}-p99", ours.P99, peer, peer.P99);
        yield return new Criterion(
            $"{id}-rate-beside-{Measured.SlugOf(peer.System)}",
            Round(ours.PerSecond),
            null,
            "1/s",
            true,
            ours.Load,
            peer.System,
            Round(ours.PerSecond / peer.PerSecond));
    }

    private static Criterion Latency(string id, double ours, Measured peer, double theirs) => new(
        $"{id}-beside-{Measured.SlugOf(peer.System)}",
        Round(ours),
        null,
        "ms",
        true,
        "latency",
        peer.System,
        Round(ours / theirs));

    private static double Round(double value) =>
        double.IsFinite(value) ? Math.Round(value, 3) : 0;
}
