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
    /// Counts the syncs of the processes for some seconds, and divides them by the growth of a
    /// counter. Returns null if perf is not installed or may not trace them.
    /// </summary>
    public static async Task<double?> PerUnitAsync(
        IEnumerable<int> processes, int seconds, Func<double> counter, CancellationToken stop)
    {
        // perf counts while its command runs, and the command's lines mark that interval.
        ProcessStartInfo start = new(
            "perf",
            [
                "stat", "-x", ";", "-e", Events, "-p", string.Join(',', processes), "--",
                "sh", "-c", $"echo; sleep {seconds}; echo",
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
            double before = counter();
            await perf.StandardOutput.ReadLineAsync(stop);
            double units = counter() - before;
            await perf.WaitForExitAsync(stop);
            return perf.ExitCode == 0 && units > 0 ? Sum(await report) / units : null;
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
