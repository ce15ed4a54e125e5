using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// A charging cable: a loopback connection that carries lines both ways. Closing it is pulling the
/// plug.
/// </summary>
public sealed class Cable : IPlug
{
    private readonly TcpClient _socket;
    private readonly NetworkStream _stream;
    private readonly PipeReader _reader;
    private readonly SemaphoreSlim _writing = new(1);

    internal Cable(TcpClient socket)
    {
        _socket = socket;
        _socket.NoDelay = true;
        _stream = socket.GetStream();
        _reader = PipeReader.Create(_stream);
    }

    /// <summary>No: a car says what happens when it happens.</summary>
    public bool IsPast => false;

    /// <summary>Puts the plug into an EVSE's socket; waits until there is one.</summary>
    /// <param name="folder">The folder that cars and stations share.</param>
    /// <param name="evse">The EVSE.</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="ct">Stops waiting.</param>
    /// <param name="waiting">Called once if no socket is found for a few seconds.</param>
    /// <exception cref="DriveFailedException">No socket was found in time.</exception>
    public static async Task<Cable> PlugAsync(
        string folder, EvseId evse, TimeProvider wall, CancellationToken ct, Action? waiting = null)
    {
        for (TimeSpan waited = default; waited < ClientLimits.CableWait;
            waited += ClientLimits.CableRetry)
        {
            if (waited == ClientLimits.CableNotice)
            {
                waiting?.Invoke();
            }

            if (CableFolder.Find(folder, evse) is { } port)
            {
                TcpClient socket = new();
                try
                {
                    await socket.ConnectAsync(IPAddress.Loopback, port, ct).ConfigureAwait(false);
                    return new Cable(socket);
                }
                catch (SocketException)
                {
                    // A station that went away leaves its entry; it comes back with another port.
                    socket.Dispose();
                }
            }

            await Task.Delay(ClientLimits.CableRetry, wall, ct).ConfigureAwait(false);
        }

        throw new DriveFailedException(
            $"Cannot charge at {evse}: no simulated station has its cable in the folder {folder}. "
            + "Run 'tomada station' with the same 'cables', or with 'autoPlug' on any machine.");
    }

    public async Task SendAsync(CableLine line, CancellationToken ct)
    {
        byte[] bytes =
            [.. JsonSerializer.SerializeToUtf8Bytes(line, CableJson.Default.CableLine), (byte)'\n'];
        await _writing.WaitAsync(ct).ConfigureAwait(false);
        try
        {
            await _stream.WriteAsync(bytes, ct).ConfigureAwait(false);
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>The next line; null when the other side has let go or has sent nonsense.</summary>
    public async Task<CableLine?> ReadAsync(CancellationToken ct)
    {
        try
        {
            while (true)
            {
                ReadResult read = await _reader.ReadAsync(ct).ConfigureAwait(false);
                if (read.Buffer.PositionOf((byte)'\n') is { } end)
                {
                    byte[] line = read.Buffer.Slice(0, end).ToArray();
                    _reader.AdvanceTo(read.Buffer.GetPosition(1, end));
                    return JsonSerializer.Deserialize(line, CableJson.Default.CableLine);
                }

                if (read.IsCompleted || read.Buffer.Length > ClientLimits.CableLineMax)
                {
                    return null;
                }

                _reader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            }
        }
        catch (Exception broken) when (broken is IOException or JsonException or SocketException)
        {
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _reader.CompleteAsync().ConfigureAwait(false);
        _socket.Dispose();
        _writing.Dispose();
    }
}

/// <summary>
/// The sockets of this machine's simulated stations: one small file per EVSE with its port.
/// </summary>
public static class CableFolder
{
    private static string PathOf(string folder, EvseId evse) =>
        Path.Combine(folder, $"{evse.Company}.{evse.Name}.json");

    internal static void Publish(string folder, EvseId evse, int port)
    {
        Directory.CreateDirectory(folder);
        AtomicFile.WriteSynced(
            PathOf(folder, evse), JsonSerializer.Serialize(
                new SocketPlace(port), CableJson.Default.SocketPlace));
    }

    internal static void Remove(string folder, EvseId evse) => File.Delete(PathOf(folder, evse));

    internal static int? Find(string folder, EvseId evse)
    {
        try
        {
            return JsonSerializer.Deserialize(
                File.ReadAllText(PathOf(folder, evse)), CableJson.Default.SocketPlace)?.Port;
        }
        catch (Exception missing) when (missing is IOException or JsonException)
        {
            return null;
        }
    }
}
