using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using MQTTnet.Protocol;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Handlers;

/// <summary>
/// Passes a request to the handlers as if the car had published it, and waits for the reply.
/// Thread-safe.
/// </summary>
internal sealed class DirectRequests(
    DeviceBroker broker, DeviceLog log, ChannelWriter<HandlerInput> inputs, TimeProvider wall)
{
    private const long RetryAfterMs = 1_000;

    /// <summary>Returns the final reply, or PENDING if it has a reason or takes too long.</summary>
    public async Task<Reply> AskAsync(
        DeviceAddress car, RequestOp op, MessageId id, JsonElement body, CancellationToken ct)
    {
        Timestamp now = new(wall.GetUtcNow().ToUnixTimeMilliseconds());
        string head = $$"""{"v":1,"id":"{{id}}","ts":"{{now}}","bs":0,"seq":0,"body":""";
        byte[] envelope =
            [.. Encoding.UTF8.GetBytes(head), .. JsonMarshal.GetRawUtf8Value(body), (byte)'}'];
        Publication publication = new(
            car.UpPrefix + new UpTopic.Request(op).Path,
            new ReadOnlySequence<byte>(envelope),
            MqttQualityOfServiceLevel.AtLeastOnce, null, null);
        DeviceLogin login = new(car, CredentialKind.Secret);
        if (MessageReader.Read(publication, login, out Received? request, out byte[] payload)
            is { } invalid)
        {
            return Reply.Refused(id, ReplyCode.Invalid, invalid.Why);
        }

        // Two callers with one ID could not tell their replies apart.
        Channel<Reply> replies = Channel.CreateUnbounded<Reply>();
        if (!broker.Callers.TryAdd((car, id), replies.Writer))
        {
            return Reply.Refused(
                id, ReplyCode.Busy, "another call waits for this request", RetryAfterMs);
        }

        try
        {
            return await TryPostAsync(request!, payload, ct).ConfigureAwait(false)
                ? await WaitAsync(id, replies.Reader, ct).ConfigureAwait(false)
                : Reply.Refused(id, ReplyCode.Busy, "the node is stopping", RetryAfterMs);
        }
        finally
        {
            broker.Callers.TryRemove((car, id), out _);
        }
    }

    private async Task<bool> TryPostAsync(Received request, byte[] payload, CancellationToken ct)
    {
        if (!broker.Gate.TryEnter())
        {
            return false;
        }

        try
        {
            await log.AppendAsync(new(request.From.User, request.Topic.Path, payload), ct)
                .ConfigureAwait(false);
            await inputs.WriteAsync(new HandlerInput.Device(request with { IsDirect = true }), ct)
                .ConfigureAwait(false);
            return true;
        }
        finally
        {
            broker.Gate.Leave();
        }
    }

    private async Task<Reply> WaitAsync(
        MessageId id, ChannelReader<Reply> replies, CancellationToken ct)
    {
        Task<Reply> awaited = replies.ReadAllAsync(ct)
            .FirstAsync(each => each is not { Code: ReplyCode.Pending, Why: null }, ct).AsTask();
        try
        {
            return await awaited.WaitAsync(BrokerLimits.DirectReplyTimeout, wall, ct)
                .ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return Reply.Pending(id);
        }
    }
}
