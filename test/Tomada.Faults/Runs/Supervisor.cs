using Tomada.Common;

namespace Tomada.Faults.Runs;

/// <summary>Restarts nodes that exit, and reports each exit that no fault explains.</summary>
internal sealed class Supervisor(Cluster cluster, FaultReport report, Action<string> log)
{
    public const string DiskExits = "exits because of a full disk";

    private const int CrashesMax = 10;

    /// <summary>Also the longest delay before a restart.</summary>
    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(2);

    private int _crashes;

    /// <summary>Runs until it is canceled, or until too many nodes have crashed.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using Pacing timer = new(s_period);
        while (_crashes < CrashesMax && await timer.NextAsync(stop))
        {
            foreach (Machine machine in cluster.Machines)
            {
                Inspect(machine);
            }
        }

        throw UserException.Failed($"The run stopped after {CrashesMax} crashes.");
    }

    private void Inspect(Machine machine)
    {
        if (machine.ExitCode is not { } code)
        {
            return;
        }

        if (code != machine.ExpectedExitCode)
        {
            string problem = $"{machine} exited with code {code}: {machine.LastError()}";
            _crashes++;
            report.Problems.Enqueue(problem);
            log(problem);
        }
        else if (code == ExitCodes.Disk)
        {
            report.Count(DiskExits);
        }
        else
        {
            // A node that was fenced off stays down.
            return;
        }

        machine.RestartIfExited();
    }
}
