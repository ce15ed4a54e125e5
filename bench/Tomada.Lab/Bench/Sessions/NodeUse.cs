using System.Diagnostics;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>What a node uses from the creation of this object until <see cref="End"/>.</summary>
/// <param name="name">The node's role.</param>
/// <param name="processes">Its process IDs. Their use is added up.</param>
/// <param name="kinds">The sessions that share its cost.</param>
internal sealed class NodeUse(string name, int[] processes, SessionKind[] kinds)
{
    private const int AttemptsMax = 5;

    private readonly double _cpuBefore = processes.Sum(ProcessUse.CpuSeconds);
    private readonly double _writtenBefore = processes.Sum(ProcessUse.WrittenMb);
    private readonly int[] _processes = processes;

    public string Name => name;

    public IReadOnlyList<SessionKind> Kinds => kinds;

    public double CpuSeconds { get; private set; }

    public double WrittenMb { get; private set; }

    public double ResidentMb { get; private set; }

    /// <summary>Null if they could not be counted.</summary>
    public double? SyncsPerSecond { get; private set; }

    public void End()
    {
        CpuSeconds = _processes.Sum(ProcessUse.CpuSeconds) - _cpuBefore;
        WrittenMb = _processes.Sum(ProcessUse.WrittenMb) - _writtenBefore;
        ResidentMb = _processes.Sum(ProcessUse.ResidentMb);
    }

    public async Task CountSyncsAsync(int seconds, CancellationToken stop)
    {
        Stopwatch clock = Stopwatch.StartNew();

        // perf fails if a thread ends while it attaches.
        for (int attempt = 0; attempt < AttemptsMax && SyncsPerSecond is null; attempt++)
        {
            SyncsPerSecond = await SyncCount.PerUnitAsync(
                _processes, seconds, () => clock.Elapsed.TotalSeconds, stop);
        }
    }
}
