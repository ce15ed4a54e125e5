using System.Diagnostics;
using Tomada.Common;

namespace Tomada.Faults.Lan;

/// <summary>
/// Starts a .NET program in new network, mount and PID namespaces. The program has no route to
/// this machine or any other. When it exits, the kernel removes every process, mount, device and
/// namespace that it created, so runs can share a machine and leave nothing behind.
/// </summary>
public static class Sandbox
{
    private const string Marker = "INSIDE_TOMADA_SANDBOX";

    // ip stores the names of namespaces in /run, and libfaketime uses /dev/shm.
    private const string Prepare = "mount -t tmpfs run /run && mount -t tmpfs shm /dev/shm"
        + " && ip link set lo up && exec dotnet \"$@\" 2>&1";

    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(15);

    /// <summary>The reason why this machine cannot run a sandbox, or null if it can.</summary>
    public static string? Missing { get; } =
        !OperatingSystem.IsLinux() ? "Network namespaces need Linux."
        : !Environment.IsPrivilegedProcess ? "Network namespaces need root. Run this as root."
        : !File.Exists("/dev/net/tun") ? "/dev/net/tun is missing. Load the kernel module tun."
        : !Tool.IsInstalled("ip") ? "The command ip is missing. Install iproute2."
        : !Tool.IsInstalled("unshare") ? "The command unshare is missing. Install util-linux."
        : MachineClock.Library is null ? "libfaketime is missing. Install the package libfaketime."
        : null;

    public static bool IsInside { get; } =
        Environment.ProcessId == 1 && Environment.GetEnvironmentVariable(Marker) == "1";

    /// <summary>Runs <c>dotnet arguments…</c> in a sandbox and returns its exit code.</summary>
    /// <param name="arguments">The assembly and its arguments.</param>
    /// <param name="print">Receives each line of the program's output.</param>
    /// <param name="stop">Asks the program to stop. The method still waits for it.</param>
    public static async Task<int> RunAsync(
        IEnumerable<string> arguments, Action<string> print, CancellationToken stop)
    {
        // setsid keeps Ctrl-C away from the nodes, where it would look like a crash.
        ProcessStartInfo start = new(
            "setsid",
            [
                "unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc",
                "sh", "-c", Prepare, "sh", .. arguments,
            ])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            Environment = { [Marker] = "1", ["DOTNET_EnableDiagnostics"] = "0" },
        };
        // A proxy is unreachable from the sandbox.
        start.Environment["no_proxy"] = start.Environment["NO_PROXY"] = "*";
        foreach (string name in (string[])["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"])
        {
            start.Environment.Remove(name);
        }

        using Process sandbox = Process.Start(start)!;
        using CancellationTokenRegistration closing = stop.Register(sandbox.StandardInput.Close);
        while (await sandbox.StandardOutput.ReadLineAsync(CancellationToken.None) is { } line)
        {
            print(line);
        }

        await sandbox.WaitForExitAsync(CancellationToken.None);
        return sandbox.ExitCode;
    }

    /// <summary>
    /// Returns a token that is canceled when the parent closes the standard input, which also
    /// happens when the parent is killed. The process then exits within a short time.
    /// </summary>
    public static CancellationToken WatchParent()
    {
        RequireInside();
        CancellationTokenSource stop = new();
        Thread watcher = new(() =>
        {
            Console.OpenStandardInput().CopyTo(Stream.Null);
            _ = stop.CancelAsync();
            Pacing.HoldAsync(s_stopTimeout, CancellationToken.None).Wait();
            Environment.Exit(ExitCodes.Interrupted);
        });
        watcher.IsBackground = true;
        watcher.Start();
        return stop.Token;
    }

    internal static void RequireInside()
    {
        if (!IsInside)
        {
            throw new InvalidOperationException(
                "This code changes mounts and networks. Start it with Sandbox.RunAsync.");
        }
    }
}
