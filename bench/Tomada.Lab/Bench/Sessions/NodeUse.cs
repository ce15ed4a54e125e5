using System.Diagnostics;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>What a node uses from the creation of this object until <see cref="End"/>.</summary>
/// <param name="name">The node's role.</param>
/// <param name="process">Its process ID.</param>
/// <param name="kinds">The sessions that share its cost.</param>
internal sealed class NodeUse(string name, int process, SessionKind[] kinds)
{
    private const int AttemptsMax = 5;

    private readonly double _cpuBefore = ProcessUse.CpuSeconds(process);
    private readonly double _writtenBefore = ProcessUse.WrittenMb(process);
    private readonly int _process = process;

    public string Name => name;

    public IReadOnlyList<SessionKind> Kinds => kinds;

    public double CpuSeconds { get; private set; }

    public double WrittenMb { get; private set; }

    public double ResidentMb { get; private set; }

    /// <summary>Null if they could not be counted.</summary>
    public double? SyncsPerSecond { get; private set; }

    public void End()
    {
        CpuSeconds = ProcessUse.CpuSeconds(_process) - _cpuBefore;
        WrittenMb = ProcessUse.WrittenMb(_process) - _writtenBefore;
        ResidentMb = ProcessUse.ResidentMb(_process);
    }

    public async Task CountSyncsAsync(int seconds, CancellationToken stop)
    {
        Stopwatch clock = Stopwatch.StartNew();

        // perf fails if a thread ends while it attaches.
        for (int attempt = 0; attempt < AttemptsMax && SyncsPerSecond is null; attempt++)
        {
            SyncsPerSecond = await SyncCount.PerUnitAsync(
                [_process], seconds, () => clock.Elapsed.TotalSeconds, stop);
        }
    }
}
