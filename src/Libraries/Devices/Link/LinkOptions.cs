using System.Net;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;
using Tomada.Common;
using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>How a device reaches its company.</summary>
public sealed record LinkOptions
{
    /// <summary>The name of the MQTT property by which a broker recognizes a connection from its
    /// own process. It is random, so that no other process can send it.</summary>
    public static string InProcessMark { get; } = Guid.NewGuid().ToString("N");

    public required DeviceAddress Address { get; init; }

    /// <summary>The secret of its enrolment: 64 hexadecimal digits; the MQTT password.</summary>
    public required string Secret { get; init; }

    /// <summary>Where the company's broker listens.</summary>
    public required EndPoint Broker { get; init; }

    /// <summary>The broker's URL, if it has one. Its scheme selects TLS and WebSocket.</summary>
    public Uri? Url { get; init; }

    /// <summary>
    /// Certificates in PEM of which one must have signed the broker's; default: the system's
    /// authorities if the URL selects TLS, and otherwise no TLS.
    /// </summary>
    public string? AuthorityPem { get; init; }

    /// <summary>
    /// The device's own folder: boot counter, key, journal. Created when missing.
    /// </summary>
    public required string Folder { get; init; }

    /// <summary>What it says it is.</summary>
    public string Model { get; init; } = "tomada-reference";

    public string Firmware { get; init; } = "1.0";

    /// <summary>The wall clock.</summary>
    public TimeProvider Wall { get; init; } = TimeProvider.System;

    /// <summary>
    /// Whether the broker runs in this process. The connection then cannot fail unnoticed, and
    /// needs neither heartbeats nor a keep-alive.
    /// </summary>
    public bool IsBrokerInProcess { get; init; }

    /// <summary>Replaces the MQTT client, as a simulation without sockets does.</summary>
    public Func<IMqttClient>? CreateClient { get; init; }

    /// <summary>Creates the options from the fields of a car's or a station's file.</summary>
    /// <exception cref="UserException">The broker or the authority cannot be used.</exception>
    public static LinkOptions Of(
        DeviceAddress address, string secret, string folder, string broker, string? authority)
    {
        string text = broker.Contains("://", StringComparison.Ordinal) ? broker
            : $"{(authority is null ? "mqtt" : "mqtts")}://{broker}";
        if (!Uri.TryCreate(text, UriKind.Absolute, out Uri? url) || url.Port < 1
            || url.Scheme is not ("mqtt" or "mqtts" or "ws" or "wss")
            || (authority is not null && url.Scheme is "mqtt" or "ws"))
        {
            throw UserException.Configuration(
                $"broker: '{broker}' is not {(authority is null ? "an" : "a TLS")} address. Use "
                + "mqtts://HOST:PORT or wss://HOST/mqtt, or HOST:PORT without encryption.");
        }

        try
        {
            return new()
            {
                Address = address,
                Secret = secret,
                Folder = folder,
                Url = url,
                Broker = IPAddress.TryParse(url.IdnHost, out IPAddress? literal)
                    ? new IPEndPoint(literal, url.Port)
                    : new DnsEndPoint(url.IdnHost, url.Port),
                AuthorityPem = authority is null ? null : File.ReadAllText(authority),
            };
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration($"authority: {unreadable.Message}");
        }
    }

    /// <summary>What the MQTT library needs.</summary>
    /// <param name="willTopic">Where the will goes.</param>
    /// <param name="will">What it says.</param>
    internal MqttClientOptions ToMqtt(UpTopic willTopic, byte[] will)
    {
        MqttClientOptionsBuilder options = new MqttClientOptionsBuilder()
            .WithProtocolVersion(MqttProtocolVersion.V500)
            .WithClientId(Address.User)
            .WithCredentials(Address.User, Secret)
            .WithCleanStart(true)
            .WithKeepAlivePeriod(IsBrokerInProcess ? TimeSpan.Zero : DeviceLimits.HeartbeatInterval)
            .WithTimeout(ClientLimits.MqttTimeout)
            .WithWillTopic(Address.UpPrefix + willTopic.Path)
            .WithWillPayload(will)
            .WithWillQualityOfServiceLevel(MqttQualityOfServiceLevel.AtLeastOnce)
            .WithWillRetain(true);
        options = Url is { Scheme: "ws" or "wss" }
            ? options.WithWebSocketServer(server => server.WithUri(Url.AbsoluteUri))
            : options.WithEndPoint(Broker);
        if (IsBrokerInProcess)
        {
            options = options.WithUserProperty(InProcessMark, ReadOnlyMemory<byte>.Empty);
        }

        if (AuthorityPem is not null || Url?.Scheme is "mqtts" or "wss")
        {
            options = options.WithTlsOptions(tls => tls
                .UseTls()
                .WithTargetHost(Url?.IdnHost ?? $"{((IPEndPoint)Broker).Address}")
                .WithCertificateValidationHandler(
                    shown => MqttClients.IsTrusted(shown, AuthorityPem, Wall)));
        }

        return options.Build();
    }
}
