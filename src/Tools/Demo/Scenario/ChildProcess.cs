using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Threading.Channels;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Demo.Scenario;

/// <summary>
/// A child process whose output is logged and can be read. <see cref="DisposeAsync"/> ends it.
/// </summary>
public sealed class ChildProcess : IAsyncDisposable
{
    /// <summary>Lines that may wait to be read; the oldest is dropped beyond it.</summary>
    private const int LinesMax = 10_000;

    private const int Sigterm = 15;

    private static readonly TimeSpan s_graceful = TimeSpan.FromSeconds(5);

    private readonly Process _process;
    private readonly Task _pumping;

    private ChildProcess(Process process, string logFile)
    {
        _process = process;
        LogFile = logFile;
        Channel<string> lines = Channel.CreateBounded<string>(
            new BoundedChannelOptions(LinesMax) { FullMode = BoundedChannelFullMode.DropOldest });
        Lines = lines.Reader;
        _pumping = PumpAsync(lines.Writer, logFile);
    }

    /// <summary>What it prints on standard output; ends when it ends.</summary>
    public ChannelReader<string> Lines { get; }

    public string LogFile { get; }

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    public int ExitCode => _process.ExitCode;

    /// <summary>
    /// Starts <c>tomada arguments…</c>; what it prints also goes into the log file.
    /// </summary>
    public static ChildProcess Start(string logFile, params ReadOnlySpan<string> arguments) =>
        StartBuild(null, [], logFile, arguments);

    /// <summary>
    /// Starts a build of <c>tomada</c> with more environment variables. The program is a .dll, an
    /// executable, or null for this build.
    /// </summary>
    public static ChildProcess StartBuild(
        string? program,
        IEnumerable<KeyValuePair<string, string>> variables,
        string logFile,
        params ReadOnlySpan<string> arguments) =>
        Launch(OwnProgram.Command(program, arguments), variables, logFile);

    /// <summary>The same for another program.</summary>
    public static ChildProcess StartProgram(
        string program, string logFile, params ReadOnlySpan<string> arguments) =>
        Launch(new(program, [.. arguments]), [], logFile);

    private static ChildProcess Launch(
        ProcessStartInfo start, IEnumerable<KeyValuePair<string, string>> variables, string logFile)
    {
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.RedirectStandardInput = true;
        // The runtime's diagnostic pipes would stay in the temporary folder after a kill.
        start.Environment.TryAdd("DOTNET_EnableDiagnostics", "0");
        // Overrides for the operator's own node would give all demo nodes its ports and network.
        foreach (Setting each in EnvironmentSettings.Overridden(EnvironmentSettings.ReadProcess())
            .Where(each => each.Path[0] != "log"))
        {
            start.Environment.Remove(each.Variable);
        }

        foreach ((string name, string value) in variables)
        {
            start.Environment[name] = value;
        }

        return new ChildProcess(Process.Start(start)!, logFile);
    }

    public Task WriteLineAsync(string line) => _process.StandardInput.WriteLineAsync(line);

    /// <summary>SIGKILL: what a power cut does to a process.</summary>
    public async Task KillAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            using CancellationTokenSource timeout = new(s_graceful);
            try
            {
                // A car that waits for a command exits when its input ends.
                _process.StandardInput.Close();
                _ = Signal(_process.Id, Sigterm);
                await _process.WaitForExitAsync(timeout.Token);
            }
            catch (OperationCanceledException)
            {
                await KillAsync();
            }
        }

        await _pumping;
        _process.Dispose();
    }

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Signal(int processId, int signal);

    private async Task PumpAsync(ChannelWriter<string> lines, string logFile)
    {
        await using StreamWriter log = new(logFile, append: true) { AutoFlush = true };
        Task errors = Task.Run(async () =>
        {
            while (await _process.StandardError.ReadLineAsync() is { } line)
            {
                lock (log)
                {
                    log.WriteLine($"! {line}");
                }
            }
        });
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            lock (log)
            {
                log.WriteLine(line);
            }

            lines.TryWrite(line);
        }

        await errors;
        lines.Complete();
    }
}
