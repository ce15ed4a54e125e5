using System.Net.WebSockets;
using Microsoft.AspNetCore.Connections;

namespace Tomada.Ocpp;

/// <summary>A charger's WebSocket: whole messages in, whole messages out.</summary>
internal sealed class OcppSocket(WebSocket socket) : IDisposable
{
    // Never disposed: who still says something when the charger has gone learns just that.
    private readonly SemaphoreSlim _writing = new(1);
    private readonly byte[] _buffer = new byte[4_096];

    /// <summary>
    /// The next message, its parts joined; null when the charger has gone. Of one that is too long
    /// only the beginning.
    /// </summary>
    public async Task<byte[]?> ReadAsync(CancellationToken ct)
    {
        using MemoryStream message = new();
        try
        {
            while (true)
            {
                ValueWebSocketReceiveResult part =
                    await socket.ReceiveAsync(_buffer.AsMemory(), ct).ConfigureAwait(false);
                if (part.MessageType == WebSocketMessageType.Close)
                {
                    return null;
                }

                if (message.Length <= OcppLimits.MessageBytesMax)
                {
                    message.Write(_buffer, 0, part.Count);
                }

                if (part.EndOfMessage)
                {
                    return message.ToArray();
                }
            }
        }
        catch (Exception gone) when (IsGone(gone))
        {
            return null;
        }
    }

    /// <summary>False when the charger has gone.</summary>
    public async Task<bool> SendAsync(byte[] message, CancellationToken ct)
    {
        await _writing.WaitAsync(ct).ConfigureAwait(false);
        try
        {
            await socket.SendAsync(
                message, WebSocketMessageType.Text, endOfMessage: true, ct).ConfigureAwait(false);
            return true;
        }
        catch (Exception gone) when (IsGone(gone))
        {
            return false;
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>Without a farewell: nobody may be there any more to answer one.</summary>
    public void Cut() => socket.Abort();

    public void Dispose() => socket.Dispose();

    private static bool IsGone(Exception failed) => failed
        is WebSocketException or IOException or ObjectDisposedException
            or InvalidOperationException or ConnectionAbortedException;
}
