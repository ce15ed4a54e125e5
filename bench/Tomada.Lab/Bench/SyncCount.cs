using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace Tomada.Lab.Bench;

/// <summary>
/// Counts calls of fsync and fdatasync with <c>perf stat</c>. Tracing slows every system call, so
/// it must not run while times are measured.
/// </summary>
internal static class SyncCount
{
    private const string Events = "syscalls:sys_enter_fsync,syscalls:sys_enter_fdatasync";

    /// <summary>
    /// Returns the syncs of the processes per decision over two seconds of a running load, or null
    /// if perf is not installed or may not trace them.
    /// </summary>
    public static async Task<double?> PerDecisionAsync(
        IEnumerable<int> processes, Load load, CancellationToken stop)
    {
        // perf counts while its command runs, and the command's lines mark that interval.
        ProcessStartInfo start = new(
            "perf",
            [
                "stat", "-x", ";", "-e", Events, "-p", string.Join(',', processes), "--",
                "sh", "-c", "echo; sleep 2; echo",
            ])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            using Process perf = Process.Start(start)!;
            Task<string> report = perf.StandardError.ReadToEndAsync(stop);
            await perf.StandardOutput.ReadLineAsync(stop);
            long before = load.Decided;
            await perf.StandardOutput.ReadLineAsync(stop);
            long decided = load.Decided - before;
            await perf.WaitForExitAsync(stop);
            return perf.ExitCode == 0 && decided > 0 ? Sum(await report) / decided : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    /// <summary>A line starts with its count, or with a remark if nothing was counted.</summary>
    private static double? Sum(string report)
    {
        double[] counts = [.. report.Split('\n')
            .Select(line => line.Split(';')[0])
            .Where(count => count.Length > 0 && count.All(char.IsAsciiDigit))
            .Select(count => double.Parse(count, CultureInfo.InvariantCulture))];
        return counts.Length > 0 ? counts.Sum() : null;
    }
}
