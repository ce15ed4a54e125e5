using System.Diagnostics;
using System.Net;
using System.Threading.Channels;
using Tomada.Node.Configuration;
using Tomada.Node.Devices.Broker;

namespace Tomada.Contract.Tests;

/// <summary>Debian's Mosquitto with the files that the project writes for it.</summary>
internal sealed class MosquittoProcess : IAsyncDisposable
{
    public const string Program = "/usr/sbin/mosquitto";

    private readonly string _conf;
    private readonly Process _process;
    private readonly Channel<string> _reloads = Channel.CreateUnbounded<string>();
    private readonly TaskCompletionSource _runs =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private MosquittoProcess(string conf, MosquittoListeners listeners)
    {
        _conf = conf;
        _process = Process.Start(new ProcessStartInfo(Program, ["-c", conf])
        {
            RedirectStandardError = true,
        })!;
        Listeners = listeners;
        Config = new ExternalMqttConfig(
            HostPort.Parse(listeners.Node.ToString()),
            MosquittoConf.NodeUser,
            Path.Combine(MosquittoFiles.FolderName, MosquittoConf.NodePasswordFile),
            Workers: 3);
        _process.ErrorDataReceived += (_, line) => Heard(line.Data);
        _process.BeginErrorReadLine();
    }

    public MosquittoListeners Listeners { get; }

    /// <summary>How the node finds it.</summary>
    public ExternalMqttConfig Config { get; }

    /// <summary>The same over TLS.</summary>
    public ExternalMqttConfig TlsConfig => Config with
    {
        Address = HostPort.Parse(Listeners.NodeTls!.ToString()),
        Authority = Path.Combine(MosquittoFiles.FolderName, "authority.pem"),
    };

    public static async Task<MosquittoProcess> StartAsync(string dataDirectory)
    {
        IPEndPoint[] free = [.. Enumerable.Range(0, 5).Select(_ => Ports.ReserveAddress())];
        MosquittoListeners listeners = new(free[0], free[1], free[2], free[3], free[4]);
        string folder = MosquittoConf.Write(
            Company.Id, dataDirectory, listeners, [], TimeProvider.System);
        string conf = Path.Combine(folder, MosquittoConf.FileName);

        // It says at this level that it has read its files again.
        await File.AppendAllTextAsync(
            conf, "log_type information\n", TestContext.Current.CancellationToken);
        return await StartAsync(conf, listeners);
    }

    /// <summary>
    /// Ends it without a warning; another one then runs in its place, with what is on disk.
    /// </summary>
    public async Task<MosquittoProcess> KillAndStartAsync()
    {
        await DisposeAsync();
        return await StartAsync(_conf, Listeners);
    }

    /// <summary>Ends when it has read its files again, once for each time.</summary>
    public async Task ReloadedAsync() =>
        await _reloads.Reader.ReadAsync(TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
    }

    private static async Task<MosquittoProcess> StartAsync(
        string conf, MosquittoListeners listeners)
    {
        MosquittoProcess mosquitto = new(conf, listeners);
        await mosquitto._runs.Task.WaitAsync(TestContext.Current.CancellationToken);
        return mosquitto;
    }

    private void Heard(string? line)
    {
        if (line is null)
        {
            _runs.TrySetException(new InvalidOperationException("mosquitto ended at once"));
        }
        else if (line.EndsWith("running", StringComparison.Ordinal))
        {
            _runs.TrySetResult();
        }
        else if (line.EndsWith("Reloading config.", StringComparison.Ordinal))
        {
            _reloads.Writer.TryWrite(line);
        }
    }
}
