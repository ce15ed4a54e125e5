using System.Buffers;
using MQTTnet;
using MQTTnet.Protocol;
using Tomada.DeviceApi;
using Tomada.DeviceApi.Contract;

namespace Tomada.Node.Devices.Broker;

/// <summary>Why a message is not taken.</summary>
/// <param name="Code">What MQTT 5 says.</param>
/// <param name="Reason">What is counted.</param>
/// <param name="Why">For people.</param>
internal sealed record Refusal(MqttPubAckReasonCode Code, string Reason, string Why);

/// <summary>What was published, whichever library brought it.</summary>
/// <param name="Topic">The whole topic.</param>
/// <param name="Payload">Good until the handler returns.</param>
/// <param name="Qos">As it was sent.</param>
/// <param name="ResponseTopic">Of MQTT 5; null when there is none.</param>
/// <param name="CorrelationData">As before.</param>
internal readonly record struct Publication(
    string Topic, ReadOnlySequence<byte> Payload, MqttQualityOfServiceLevel Qos,
    string? ResponseTopic, byte[]? CorrelationData)
{
    public static Publication Of(MqttApplicationMessage message) => new(
        message.Topic, message.Payload, message.QualityOfServiceLevel, message.ResponseTopic,
        message.CorrelationData);

    /// <summary>Where an answer is wanted; null where the contract says.</summary>
    public ReplyRoute? Route => ResponseTopic is { Length: > 0 } topic
        ? new ReplyRoute(topic, CorrelationData)
        : null;
}

/// <summary>Reads every message once, so that nothing behind it meets a malformed one.</summary>
internal static class MessageReader
{
    /// <summary>One prefix test, then everything that can be wrong with a message.</summary>
    public static Refusal? Read(
        Publication publication, DeviceLogin login, out Received? received, out byte[] payload)
    {
        received = null;
        payload = [];
        DeviceAddress device = login.Device;
        if (WhyNotHere(publication, login, out UpTopic? topic) is { } refusal)
        {
            return refusal;
        }

        payload = publication.Payload.ToArray();
        if (!Envelope.TryDecode(payload, out Envelope? envelope, out string? why))
        {
            return new(MqttPubAckReasonCode.PayloadFormatInvalid, "payload", Redact(topic!, why));
        }

        object? body = DeviceContract.Read(topic!, envelope, out why);
        if (why is not null && topic is not UpTopic.Request)
        {
            return new(MqttPubAckReasonCode.PayloadFormatInvalid, "payload", why);
        }

        received = new Received(
            device, topic!, envelope, why is null ? null : Redact(topic!, why))
        {
            ArrivedAt = TimeProvider.System.GetTimestamp(),
            Body = body,
            Route = publication.Route,
        };
        return null;
    }

    /// <summary>A parser's error can quote the payload, and devices log errors.</summary>
    private static string Redact(UpTopic topic, string why) =>
        topic is UpTopic.Request { Op: RequestOp.Authorize }
            ? $"body: expected a card of 1 to {DeviceLimits.CardMax} characters, and optionally "
                + "evse and startedAt, in a valid envelope"
            : why;

    private static Refusal? WhyNotHere(
        Publication publication, DeviceLogin login, out UpTopic? topic)
    {
        topic = null;
        string name = publication.Topic;
        DeviceAddress device = login.Device;
        if (!name.StartsWith(device.UpPrefix, StringComparison.Ordinal))
        {
            return new(
                MqttPubAckReasonCode.NotAuthorized, "acl",
                $"topic: publish only under {device.UpPrefix}");
        }

        if (!UpTopic.TryParse(name[device.UpPrefix.Length..], out topic)
            || !DeviceContract.IsFor(topic!, device.Kind))
        {
            return new(
                MqttPubAckReasonCode.TopicNameInvalid, "topic",
                $"topic: expected {UpTopic.Allowed}");
        }

        if (login.By == CredentialKind.Token
            && topic is not UpTopic.Request { Op: RequestOp.Enroll })
        {
            return new(
                MqttPubAckReasonCode.NotAuthorized, "acl",
                "token: a token permits only request/enroll");
        }

        if (publication.CorrelationData?.Length > BrokerLimits.CorrelationBytesMax)
        {
            return new(
                MqttPubAckReasonCode.ImplementationSpecificError, "correlation",
                $"correlation data: the limit is {BrokerLimits.CorrelationBytesMax} bytes");
        }

        return publication.ResponseTopic is { Length: > 0 } response
            && !response.StartsWith(device.DownPrefix, StringComparison.Ordinal)
            ? new(
                MqttPubAckReasonCode.NotAuthorized, "acl",
                $"response topic: expected a topic under {device.DownPrefix}")
            : null;
    }
}
