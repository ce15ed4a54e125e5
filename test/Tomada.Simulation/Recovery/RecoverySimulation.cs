using System.Collections.Immutable;
using System.Globalization;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Recovery;

/// <summary>The result of one recovery history.</summary>
/// <param name="Seed">Replays it.</param>
/// <param name="Violation">The rule that was broken; null if none was.</param>
/// <param name="Height">The longest chain.</param>
/// <param name="Events">The inputs that the nodes handled.</param>
/// <param name="Plan">The faults that the seed chose.</param>
/// <param name="Faults">The faults and outcomes that occurred.</param>
/// <param name="Log">One line for each event, if a log was requested.</param>
public sealed record RecoveryHistory(
    ulong Seed, string? Violation, long Height, long Events, string Plan, FaultTable Faults,
    ImmutableArray<string> Log)
{
    /// <summary>The command that runs this history again.</summary>
    public string ReplayCommand =>
        $"./tomada sim --kind recovery --replay {Seed.ToString(CultureInfo.InvariantCulture)}";
}

/// <summary>
/// Histories in which a network of real replicators loses its quorum in the middle of a decision,
/// and simulated operators recover it under message loss, partitions, crashes and lies.
/// </summary>
public static class RecoverySimulation
{
    internal const string Resumed = "resume appended";
    internal const string Broken = "break appended";
    internal const string LockKept = "locked block kept";
    internal const string DecidedKept = "forgotten decision kept through a lock";
    internal const string CaughtUp = "block taken from a member that does not take part";
    internal const string StartedOver = "signer started over";
    internal const string RestartedSigned = "restart after signing";
    internal const string RivalSeen = "certified rival after signing";
    internal const string BreakHeld = "break not followed without acceptance";
    internal const string BreakAccepted = "break accepted by a former member";
    internal const string ForeignReported = "other chain reported by a returning member";

    /// <summary>What the histories together must reach.</summary>
    public static IReadOnlyList<string> Kinds { get; } =
    [
        Resumed, Broken, LockKept, DecidedKept, CaughtUp, StartedOver, RestartedSigned, RivalSeen,
        BreakHeld, BreakAccepted, ForeignReported,
        .. Enum.GetValues<RecoveryLie>().Skip(1).Select(Told),
    ];

    /// <summary>Runs one history to its end or its first violation.</summary>
    public static RecoveryHistory Run(ulong seed, bool keepsLog = false)
    {
        RecoveryWorld world = new(seed, keepsLog);
        string? violation = null;
        try
        {
            world.Run();
        }
        catch (Exception broken) when (broken is ViolationException or InvariantBrokenException)
        {
            violation = broken.Message;
        }

        return new RecoveryHistory(
            seed, violation, world.Nodes.Max(each => each.Disk.Blocks.Count), world.Events,
            world.Script.ToString(), world.Faults, [.. world.Log ?? []]);
    }

    internal static string Told(RecoveryLie lie) => $"lie {lie}";
}
