using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using System.Threading.Channels;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>The gateway's end of an OCPP connection in memory.</summary>
/// <param name="traffic">Delays the frames.</param>
/// <param name="respond">Returns the charging station's response to an action and its payload, or
/// null if it does not support the action.</param>
internal sealed class MemorySocket(Traffic traffic, Func<string, JsonNode, JsonObject?> respond)
    : WebSocket
{
    private readonly Channel<byte[]> _toGateway = Channel.CreateUnbounded<byte[]>();
    private readonly Dictionary<string, TaskCompletionSource<JsonNode?>> _calls = [];

    public override WebSocketCloseStatus? CloseStatus => null;

    public override string? CloseStatusDescription => null;

    public override WebSocketState State => WebSocketState.Open;

    public override string? SubProtocol => null;

    /// <summary>Delays the response to an action.</summary>
    public Func<string, Task> Wait { get; init; } = _ => Task.CompletedTask;

    /// <summary>Sends a call of the charging station, and returns the gateway's result.</summary>
    public Task<JsonNode?> CallAsync(string action, JsonObject payload)
    {
        string id = $"{_calls.Count}";
        _calls[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = WriteAsync([2, id, action, payload.DeepClone()]);
        return _calls[id].Task;
    }

    public override async Task<WebSocketReceiveResult> ReceiveAsync(
        ArraySegment<byte> buffer, CancellationToken cancellationToken)
    {
        if (!await _toGateway.Reader.WaitToReadAsync(cancellationToken))
        {
            return new WebSocketReceiveResult(0, WebSocketMessageType.Close, true);
        }

        byte[] message = await _toGateway.Reader.ReadAsync(cancellationToken);
        message.CopyTo(buffer.AsSpan());
        return new WebSocketReceiveResult(message.Length, WebSocketMessageType.Text, true);
    }

    public override Task SendAsync(
        ArraySegment<byte> buffer,
        WebSocketMessageType messageType,
        bool endOfMessage,
        CancellationToken cancellationToken)
    {
        _ = DeliverAsync(JsonNode.Parse(buffer.AsSpan())!);
        return Task.CompletedTask;
    }

    public override void Abort() => _toGateway.Writer.TryComplete();

    public override Task CloseAsync(
        WebSocketCloseStatus closeStatus,
        string? statusDescription,
        CancellationToken cancellationToken) => throw new NotSupportedException();

    public override Task CloseOutputAsync(
        WebSocketCloseStatus closeStatus,
        string? statusDescription,
        CancellationToken cancellationToken) => throw new NotSupportedException();

    public override void Dispose() => Abort();

    private async Task DeliverAsync(JsonNode frame)
    {
        await traffic.CarryAsync("OCPP to a station");
        (int type, string id) = ((int)frame[0]!, (string)frame[1]!);
        if (type != 2)
        {
            _calls[id].SetResult(type == 3 ? frame[2] : null);
            return;
        }

        string action = (string)frame[2]!;
        JsonObject? result = respond(action, frame[3]!);
        await Wait(action);
        await WriteAsync(
            result is null ? [4, id, "NotSupported", "", new JsonObject()] : [3, id, result]);
    }

    private async Task WriteAsync(JsonArray frame)
    {
        await traffic.CarryAsync("OCPP from a station");
        _toGateway.Writer.TryWrite(Encoding.UTF8.GetBytes(frame.ToJsonString()));
    }
}
