using System.Collections.Immutable;
using System.Net;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The MQTT broker for the company's cars and charging stations.</summary>
/// <param name="Mode">"embedded" runs the broker inside the node. "external" connects the node to
/// an MQTT 5 broker that you run, such as Mosquitto.</param>
/// <param name="Listen">The listener for unencrypted MQTT. Required in embedded mode and not
/// allowed in external mode.</param>
/// <param name="Tls">The listener for MQTT over TLS. Embedded mode only. Default: off.</param>
/// <param name="WebSocket">An additional listener for unencrypted MQTT over WebSocket, at the path
/// /mqtt. Embedded mode only. Default: off; http.listen also serves /mqtt.</param>
/// <param name="External">The connection to the external broker. Required in external mode and not
/// allowed in embedded mode.</param>
/// <param name="Names">Additional DNS names and IP addresses for the broker's TLS certificate, in
/// either mode. The certificate always includes this machine's name and addresses, and the host of
/// advertise. Default: none.</param>
/// <param name="LocalWebSocket">Whether http.listen serves /mqtt and the driver app's API only to
/// connections on loopback, and to trustedProxies that report HTTPS in X-Forwarded-Proto. It keeps
/// devices' secrets off an unencrypted network. Default: true.</param>
public sealed record MqttConfig(
    MqttMode Mode,
    IPEndPoint? Listen,
    IPEndPoint? Tls = null,
    IPEndPoint? WebSocket = null,
    ExternalMqttConfig? External = null,
    ImmutableArray<string>? Names = null,
    bool? LocalWebSocket = null)
{
    /// <summary>The maximum number of names.</summary>
    public const int NamesMax = 16;

    private const int NameMax = 253;

    private static readonly Codec<string> s_name = Codecs.Text(1, NameMax).Convert(
        text => Uri.CheckHostName(text)
            is UriHostNameType.Dns or UriHostNameType.IPv4 or UriHostNameType.IPv6
            ? text
            : throw new FormatException($"'{text}' is not a DNS name or an IP address."),
        text => text,
        "DNS names and IP addresses without a port");

    public static Codec<MqttConfig> Codec { get; } = RecordCodec<MqttConfig>.Part()
        .Field(
            1,
            "mode",
            x => x.Mode,
            Codecs.Enum<MqttMode>(each => each.ToString().ToLowerInvariant()))
        .Optional(2, "listen", x => x.Listen, AddressCodec.EndPoint)
        .Optional(3, "tls", x => x.Tls, AddressCodec.EndPoint)
        .Optional(4, "webSocket", x => x.WebSocket, AddressCodec.EndPoint)
        .Optional(5, "external", x => x.External, ExternalMqttConfig.Codec)
        .OptionalValue(
            6, "names", x => x.Names, Codecs.List(s_name, 1, NamesMax))
        .OptionalValue(7, "localWebSocket", x => x.LocalWebSocket, Codecs.Bool)
        .Convert(RequireOne, x => x);

    private static MqttConfig RequireOne(MqttConfig config)
    {
        bool isExternal = config.Mode == MqttMode.External;
        bool listens =
            config.Listen is not null || config.Tls is not null || config.WebSocket is not null;
        if (isExternal && (config.External is null || listens))
        {
            throw new FormatException(
                "mode external needs 'external' and does not allow 'listen', 'tls' or "
                + "'webSocket'.");
        }

        if (!isExternal && (config.Listen is null || config.External is not null))
        {
            throw new FormatException(
                "mode embedded needs 'listen' and does not allow 'external'.");
        }

        return config;
    }
}

/// <summary>Where the broker runs.</summary>
public enum MqttMode
{
    /// <summary>In the node's own process.</summary>
    Embedded = 1,

    /// <summary>In another process: any MQTT 5 broker with shared subscriptions.</summary>
    External = 2,
}

/// <summary>
/// The connection to an external MQTT broker. Relative paths start in the data directory.
/// </summary>
/// <param name="Address">The broker's listener for the node.</param>
/// <param name="User">The node's user name at the broker. It needs to read every up/ topic and
/// write every dn/ topic of the company.</param>
/// <param name="PasswordFile">The path of a file that contains only the user's password.</param>
/// <param name="Authority">The path of a PEM file with the certificate authority that signed the
/// broker's certificate. Default: the system's authorities, or no TLS if address is on loopback.
/// </param>
/// <param name="Group">The name of the shared subscription. Keep it secret, because a client that
/// joins the group takes messages away from the node. Default: derived from the password.</param>
/// <param name="Workers">The number of connections that share the devices' messages. Default:
/// 2.</param>
/// <param name="Devices">The broker's listener for devices with a secret. The built-in OCPP gateway
/// and the driver app connect to it. Default: a listener from broker/mosquitto.conf.</param>
/// <param name="DevicesAuthority">The path of a PEM file with the certificate authority for the
/// listener in devices. Required unless that listener is on loopback, where the default is no TLS.
/// </param>
/// <param name="AllowUnencrypted">Whether address and devices use no TLS if their authority is not
/// set, even on another machine. Use it only on a private network. Default: false.</param>
public sealed record ExternalMqttConfig(
    HostPort Address,
    string User,
    string PasswordFile,
    string? Authority = null,
    string? Group = null,
    int? Workers = null,
    IPEndPoint? Devices = null,
    string? DevicesAuthority = null,
    bool? AllowUnencrypted = null)
{
    /// <summary>The default number of workers.</summary>
    public const int UsualWorkers = 2;

    private const int PathMax = 4_096;

    public static Codec<ExternalMqttConfig> Codec { get; } =
        RecordCodec<ExternalMqttConfig>.Part()
            .Field(1, "address", x => x.Address, HostPort.Codec)
            .Field(2, "user", x => x.User, Codecs.Text(1, 200))
            .Field(3, "passwordFile", x => x.PasswordFile, Codecs.Text(1, PathMax))
            .Optional(4, "authority", x => x.Authority, Codecs.Text(1, PathMax))
            .Optional(5, "group", x => x.Group, Codecs.Text(1, IdRules.NameMax).Convert(
                text => IdRules.IsName(text)
                    ? text
                    : throw new FormatException($"'{text}' is not a name."),
                text => text,
                IdRules.NameAllowed))
            .OptionalValue(
                6, "workers", x => x.Workers, Codecs.Int(1, ExternalBrokerOptions.WorkersMax))
            .Optional(7, "devices", x => x.Devices, AddressCodec.EndPoint)
            .Optional(8, "devicesAuthority", x => x.DevicesAuthority, Codecs.Text(1, PathMax))
            .OptionalValue(9, "allowUnencrypted", x => x.AllowUnencrypted, Codecs.Bool);

    /// <summary>Returns whether a password may be sent to a host without TLS.</summary>
    public bool MaySkipTls(string host) => AllowUnencrypted == true || HostPort.IsLoopback(host);

    /// <summary>Reads the password and certificate files.</summary>
    /// <param name="dataDirectory">Where relative paths start.</param>
    /// <exception cref="DataDirectoryException">A file cannot be read, or the secrets of devices
    /// would cross a network unencrypted.</exception>
    public ExternalBrokerOptions Read(string dataDirectory)
    {
        // The codec does not check this, because a backup with such settings must still restore.
        if (Devices is not null && DevicesAuthority is null && !MaySkipTls($"{Devices.Address}"))
        {
            throw new DataDirectoryException(
                $"The secrets of devices would reach the broker at {Devices} unencrypted. Set "
                + "mqtt.external.devicesAuthority in tomada.json. On a private network, you can "
                + "set mqtt.external.allowUnencrypted instead.");
        }

        string password = ReadText(dataDirectory, PasswordFile).Trim();
        return new()
        {
            Address = Address,
            User = User,
            Password = password,
            UsesTls = Authority is not null || !MaySkipTls(Address.Host),
            AuthorityPem = Authority is null ? null : ReadText(dataDirectory, Authority),
            Group = Group ?? SecretGroup(password),
            Workers = Workers ?? UsualWorkers,
        };
    }

    private static string SecretGroup(string password) => string.Concat(
        "tomada-",
        Digest.Tagged("tomada/v1/share", System.Text.Encoding.UTF8.GetBytes(password))
            .ToString().AsSpan(0, 32));

    private static string ReadText(string dataDirectory, string file)
    {
        string path = Path.Combine(dataDirectory, file);
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw new DataDirectoryException($"Cannot read {path}: {unreadable.Message} Check "
                + "mqtt.external in tomada.json.");
        }
    }
}
