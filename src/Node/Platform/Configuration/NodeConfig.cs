using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Text.Json;
using Tomada.Api;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The settings of one company's node: <c>tomada.json</c> in its data directory.</summary>
/// <param name="Company">The company's ID, such as br-aaa. It is the prefix of every EVSE ID of the
/// company and cannot change after the company has joined a network.</param>
/// <param name="Name">The company's display name.</param>
/// <param name="Network">The network that this node creates or joins.</param>
/// <param name="Multicast">Discovery of other nodes on the local IPv4 subnet. Default: off, so the
/// node finds its peers through seeds.</param>
/// <param name="Peer">The listener for other companies' nodes (TCP with mutual TLS).</param>
/// <param name="Mqtt">The MQTT broker for the company's cars and charging stations.</param>
/// <param name="Http">The listener for the public API, the explorer and the driver app. It serves
/// plain HTTP, so use a reverse proxy for TLS.</param>
/// <param name="Control">The listener for the control API and the staff app. It serves plain HTTP,
/// so keep it on a loopback address.</param>
/// <param name="Seeds">Public URLs or peer addresses of other nodes, for networks that multicast
/// does not reach. The list may include this node. Default: none.</param>
/// <param name="Advertise">The address at which other nodes connect to peer.listen. Set it behind
/// NAT, or when peer.listen is 0.0.0.0. Default: page with onePort, or else the address of
/// peer.listen.</param>
/// <param name="KeepBlocksFor">How long to keep blocks, measured by block time. Older blocks are
/// pruned. Default: keep every block.</param>
/// <param name="Ocpp">The listener of the built-in gateway for OCPP charging stations. Default: the
/// gateway is off until staff start it in the staff app.</param>
/// <param name="Page">The public URL of the company's node behind a reverse proxy, such as
/// https://aratu.example. The node publishes it on the ledger. Default: the address of http.listen,
/// if that is a single IPv4 address that other machines can reach.</param>
/// <param name="Sessions">The most that the company pays for the sessions of its drivers. Default:
/// limits well above real use.</param>
/// <param name="Metrics">The listener that serves /metrics for Prometheus. It serves plain HTTP
/// without authentication, so keep it on a private address. Default: off.</param>
/// <param name="Log">The level and format of the log. Default: text at level info.</param>
/// <param name="Staff">The URL of the staff app, and its OpenID Connect provider. Default: the
/// staff app works only at an IP address or localhost.</param>
/// <param name="Backup">The settings for backups. Default: the node expects a daily backup.</param>
/// <param name="TrustedProxies">The addresses of your reverse proxies. For requests from them, the
/// node takes the visitor's address and scheme from X-Forwarded-For and X-Forwarded-Proto. Default:
/// none, so these headers are ignored.</param>
/// <param name="Map">A PMTiles file or tile server for the map of the web apps. Default: the map
/// shows the node's own roads and towns.</param>
/// <param name="PublicOcpiFeed">Whether http.listen serves the company's own locations and tariffs
/// to everyone as OCPI 2.3.0. Default: false.</param>
/// <param name="Postgres">The PostgreSQL database to which the node writes the ledger's history.
/// Default: none.</param>
/// <param name="Standby">The link to the company's second machine, which is the standby or the
/// active node. Default: none.</param>
/// <param name="Ocpi">This machine's listener for the company's OCPI backends. Default: the address
/// that <c>tomada ocpi listen</c> stored, which a standby inherits.</param>
/// <param name="OnePort">Whether other nodes, OCPP charging stations and OCPI backends connect at
/// the public URL, so that you need to open no other port. It has no effect without page. Default:
/// false.</param>
public sealed record NodeConfig(
    CompanyId Company,
    string Name,
    NetworkConfig Network,
    MulticastConfig? Multicast,
    ListenConfig Peer,
    MqttConfig Mqtt,
    ListenConfig Http,
    ListenConfig Control,
    ImmutableArray<HostPort>? Seeds = null,
    HostPort? Advertise = null,
    TimeSpan? KeepBlocksFor = null,
    ListenConfig? Ocpp = null,
    PageOrigin? Page = null,
    SessionsConfig? Sessions = null,
    ListenConfig? Metrics = null,
    LogConfig? Log = null,
    ImmutableArray<IPNetwork>? TrustedProxies = null,
    StaffConfig? Staff = null,
    BackupConfig? Backup = null,
    MapConfig? Map = null,
    bool? PublicOcpiFeed = null,
    PostgresConfig? Postgres = null,
    StandbyConfig? Standby = null,
    ListenConfig? Ocpi = null,
    bool? OnePort = null)
{
    /// <summary>The maximum number of seeds.</summary>
    public const int SeedsMax = 64;

    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "tomada.json";

    /// <summary>The file format. Unknown and duplicate fields are rejected.</summary>
    public static Codec<NodeConfig> Codec { get; } = RecordCodec<NodeConfig>.Versioned(1)
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "name", x => x.Name, Codecs.Text(1, LedgerLimits.TextMax))
        .Field(3, "network", x => x.Network, NetworkConfig.Codec)
        .Optional(4, "multicast", x => x.Multicast, MulticastConfig.Codec)
        .Field(5, "peer", x => x.Peer, ListenConfig.Codec)
        .Field(6, "mqtt", x => x.Mqtt, MqttConfig.Codec)
        .Field(7, "http", x => x.Http, ListenConfig.Codec)
        .Field(8, "control", x => x.Control, ListenConfig.Codec)
        .OptionalValue(
            9, "seeds", x => x.Seeds, Codecs.List(HostPort.PeerCodec, 1, SeedsMax))
        .Optional(10, "advertise", x => x.Advertise, HostPort.Codec)
        .OptionalValue(11, "keepBlocksFor", x => x.KeepBlocksFor, KeepTime.Codec)
        .Optional(12, "ocpp", x => x.Ocpp, ListenConfig.Codec)
        .Optional(13, "page", x => x.Page, PageOrigin.Codec)
        .Optional(14, "sessions", x => x.Sessions, SessionsConfig.Codec)
        .Optional(15, "metrics", x => x.Metrics, ListenConfig.Codec)
        .Optional(16, "log", x => x.Log, LogConfig.Codec)
        .OptionalValue(
            17,
            "trustedProxies",
            x => x.TrustedProxies,
            Codecs.List(AddressCodec.Range, 1, NodeLimits.TrustedProxiesMax))
        .Optional(18, "staff", x => x.Staff, StaffConfig.Codec)
        .Optional(19, "backup", x => x.Backup, BackupConfig.Codec)
        .Optional(20, "map", x => x.Map, MapConfig.Codec)
        .OptionalValue(21, "publicOcpiFeed", x => x.PublicOcpiFeed, Codecs.Bool)
        .Optional(22, "postgres", x => x.Postgres, PostgresConfig.Codec)
        .Optional(23, "standby", x => x.Standby, StandbyConfig.Codec)
        .Optional(24, "ocpi", x => x.Ocpi, ListenConfig.Codec)
        .OptionalValue(25, "onePort", x => x.OnePort, Codecs.Bool);

    /// <summary>The public URL if every protocol is served there, and otherwise null.</summary>
    public PageOrigin? OnePortUrl => OnePort == true ? Page : null;

    /// <summary>The address that other nodes get; null for that of the peer listener.</summary>
    public HostPort? Advertised => Advertise ?? (OnePortUrl is { } url ? HostPort.Of(url) : null);

    /// <summary>
    /// The names by which devices reach the broker from other machines: the configured names and
    /// the advertised host.
    /// </summary>
    public IReadOnlyList<string> DeviceNames =>
        [.. Mqtt.Names ?? [], .. Advertise is { } outside ? [outside.Host] : (string[])[]];

    /// <summary>Returns a copy that serves every protocol through a reverse proxy.</summary>
    public NodeConfig AtPublicUrl(PageOrigin url) => this with
    {
        Page = url,
        OnePort = true,
        TrustedProxies = TrustedProxies ?? [new IPNetwork(IPAddress.Loopback, 32)],
    };

    /// <summary>Returns a copy with the bound ports, for a restart of the services.</summary>
    public NodeConfig ListeningAt(NodeEndpoints bound) => this with
    {
        Peer = new ListenConfig(IPEndPoint.Parse(bound.Peer!)),
        Mqtt = Mqtt.Mode == MqttMode.Embedded && bound.Mqtt is { } broker
            ? Mqtt with { Listen = IPEndPoint.Parse(broker) }
            : Mqtt,
        Http = new ListenConfig(IPEndPoint.Parse(bound.Http!)),
        Control = new ListenConfig(IPEndPoint.Parse(bound.Control!)),
        Metrics = bound.Metrics is { } metrics
            ? new ListenConfig(IPEndPoint.Parse(metrics))
            : Metrics,
    };

    /// <summary>Reads the text of a configuration.</summary>
    /// <param name="json">UTF-8.</param>
    /// <param name="config">The configuration, if it is valid.</param>
    /// <param name="why">Otherwise the field and what is allowed there.</param>
    /// <param name="variables">Environment variables that override it. Default: none.</param>
    public static bool TryParse(
        ReadOnlyMemory<byte> json,
        [NotNullWhen(true)] out NodeConfig? config,
        [NotNullWhen(false)] out string? why,
        IReadOnlyDictionary<string, string>? variables = null)
    {
        config = null;
        if (json.Length > NodeLimits.ConfigBytesMax)
        {
            why = $"the file has {json.Length} bytes; the limit is {NodeLimits.ConfigBytesMax}";
            return false;
        }

        try
        {
            json = variables is { Count: > 0 } ? EnvironmentSettings.Apply(json, variables) : json;
            return SavedJson.TryRead(json, Codec, out config, out why);
        }
        catch (FormatException invalid)
        {
            why = invalid.Message;
            return false;
        }
        catch (JsonException malformed)
        {
            why = $"not JSON: {malformed.Message}";
            return false;
        }
    }

    /// <summary>
    /// Reads <c>tomada.json</c> of a data directory and applies the environment's overrides. The
    /// reason names the file and the variables.
    /// </summary>
    public static bool TryLoad(
        string dataDirectory,
        [NotNullWhen(true)] out NodeConfig? config,
        [NotNullWhen(false)] out string? why) =>
        TryLoad(dataDirectory, EnvironmentSettings.ReadProcess(), out config, out why);

    /// <summary>Reads the file without overrides. Use it before <see cref="Save"/>.</summary>
    public static bool TryLoadFile(
        string dataDirectory,
        [NotNullWhen(true)] out NodeConfig? config,
        [NotNullWhen(false)] out string? why) =>
        TryLoad(dataDirectory, [], out config, out why);

    /// <summary>Loads the settings, with the overrides of this process's environment.</summary>
    /// <exception cref="UserException">They are missing or invalid.</exception>
    public static NodeConfig Load(string dataDirectory) =>
        TryLoad(dataDirectory, out NodeConfig? config, out string? why)
            ? config
            : throw UserException.Configuration(why);

    /// <summary>Loads the settings as the file has them.</summary>
    /// <exception cref="UserException">They are missing or invalid.</exception>
    public static NodeConfig LoadFile(string dataDirectory) =>
        TryLoadFile(dataDirectory, out NodeConfig? config, out string? why)
            ? config
            : throw UserException.Configuration(why);

    private static bool TryLoad(
        string dataDirectory,
        Dictionary<string, string> variables,
        [NotNullWhen(true)] out NodeConfig? config,
        [NotNullWhen(false)] out string? why)
    {
        config = null;
        why = FollowerMark.WhyNotForCompany(dataDirectory);
        if (why is not null)
        {
            return false;
        }

        string path = Path.Combine(dataDirectory, FileName);
        try
        {
            if (!TryParse(File.ReadAllBytes(path), out config, out why, variables))
            {
                string names = string.Join(
                    ", ", EnvironmentSettings.Overridden(variables).Select(each => each.Variable));
                why = names.Length == 0 ? $"{path}: {why}" : $"{path} with {names}: {why}";
                return false;
            }

            return true;
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            why = $"{path} cannot be read: {unreadable.Message} Check --data, or create the data "
                + "directory with 'tomada init'. If you have lost it, run 'tomada recover'.";
            return false;
        }
    }

    /// <summary>
    /// Writes <c>tomada.json</c>, indented; the directory is created if missing.
    /// </summary>
    public void Save(string dataDirectory)
    {
        Directory.CreateDirectory(dataDirectory);
        byte[] text = JsonBytes.Of(
            JsonElement.Parse(Codec.EncodeJson(this)).WriteTo,
            new JsonWriterOptions { Indented = true, NewLine = "\n" });

        // The file holds the invitation code, so only its owner may read it.
        AtomicFile.Replace(Path.Combine(dataDirectory, FileName), [.. text, (byte)'\n']);
    }
}

/// <summary>The network that a node creates or joins.</summary>
/// <param name="Name">The network's name. Every member must use the same one.</param>
/// <param name="Code">The invitation code, a secret that all members share. Set exactly one of code
/// and codeHash.</param>
/// <param name="CodeHash">A hash of the network name and the invitation code, as written by
/// <c>tomada init --hide-code</c>. Keep it as secret as the code.</param>
/// <param name="Founders">The number of companies that create the network. Every founder must use
/// the same number. It has no effect on a node that joins an existing network.</param>
/// <param name="Simulated">Whether the members may speed up the ledger clock with the network rule
/// clockFactor. Use true only for demos and tests. It is fixed when the network is created.</param>
/// <param name="Admission">How this company votes on new members. With "operator", you vote by
/// running <c>tomada network approve</c>. With "invited", the node votes for any company that
/// proves the invitation code and was never a member. Default: operator.</param>
/// <param name="FounderKeys">The identity keys of all founders, including this company. Only these
/// companies can then create the network. It has no effect once the network exists. Default: any
/// company that knows the invitation code can be a founder.</param>
/// <param name="Currency">The main currency of a new network, which scales its credit limit. It has
/// no effect once the network exists. Default: the other founders' choice, or else EUR.</param>
/// <param name="TimeZone">The IANA time zone in which the months of a new network end. No member
/// can then close a period early. It has no effect on a simulated or existing network. Default: the
/// other founders' choice, or else months end in UTC and members can close early.</param>
/// <param name="RestrictedAudit">Whether only members and admitted auditors can read the ledger of
/// a new network. Every founder must use the same value. It has no effect once the network exists.
/// Default: false, so anyone can read the ledger.</param>
public sealed record NetworkConfig(
    string Name,
    string? Code,
    InvitationHash? CodeHash,
    int Founders,
    bool Simulated,
    AdmissionPolicy? Admission = null,
    ImmutableArray<PublicKey>? FounderKeys = null,
    Currency? Currency = null,
    string? TimeZone = null,
    bool? RestrictedAudit = null)
{
    /// <summary>The minimum code length. Guessing the code lets you be a founder.</summary>
    public const int CodeBytesMin = 8;

    public static Codec<NetworkConfig> Codec { get; } = RecordCodec<NetworkConfig>.Part()
        .Field(1, "name", x => x.Name, Codecs.Text(1, LedgerLimits.TextMax))
        .Optional(2, "code", x => x.Code, Codecs.Text(CodeBytesMin, LedgerLimits.TextMax))
        .Optional(3, "codeHash", x => x.CodeHash, InvitationHash.Codec)
        .Field(4, "founders", x => x.Founders, Codecs.Int(1, NodeLimits.FoundersMax))
        .Field(5, "simulated", x => x.Simulated, Codecs.Bool)
        .OptionalValue(
            6,
            "admission",
            x => x.Admission,
            Codecs.Enum<AdmissionPolicy>(each => each.ToString().ToLowerInvariant()))
        .OptionalValue(
            7,
            "founderKeys",
            x => x.FounderKeys,
            Codecs.List(PublicKey.Codec, 1, NodeLimits.FoundersMax))
        .OptionalValue(8, "currency", x => x.Currency, Primitives.Currency.Codec)
        .Optional(9, "timeZone", x => x.TimeZone, Codecs.Text(1, 64).Convert(
            RequireZone, x => x, "a time zone such as Europe/Berlin"))
        .OptionalValue(10, "restrictedAudit", x => x.RestrictedAudit, Codecs.Bool)
        .Convert(RequireWhole, x => x);

    /// <summary>
    /// The hash of the name and the code, which proves an invitation. As secret as the code.
    /// </summary>
    public Digest InvitationKey => CodeHash?.Hash ?? InvitationHash.Of(Name, Code!).Hash;

    /// <summary>Returns the rules with which this node creates a network.</summary>
    public Rules CreateRules() => Rules.ForNewNetwork(Simulated) with
    {
        CreditLimit = CreditDefaults.In(Currency ?? Primitives.Currency.Eur),
        PeriodTimeZone = Simulated ? null : TimeZone,
        RestrictedAudit = RestrictedAudit == true ? true : null,
    };

    private static string RequireZone(string name) => LocalClock.IsZone(name)
        ? name
        : throw new FormatException($"'{name}' is not a time zone; use one like Europe/Berlin.");

    private static NetworkConfig RequireWhole(NetworkConfig config) =>
        (config.Code is null) == (config.CodeHash is null)
            ? throw new FormatException(
                "needs exactly one of code and codeHash.")
        : config.FounderKeys is { } keys && keys.Distinct().Count() != config.Founders
            ? throw new FormatException(
                $"has {config.Founders} founders, so founderKeys must list {config.Founders} "
                + "different keys.")
        : config;
}

/// <summary>How this company decides its vote on a new member.</summary>
public enum AdmissionPolicy
{
    /// <summary>The operator votes with <c>tomada network approve</c>.</summary>
    Operator = 1,

    /// <summary>Votes for any company that proves the code and was never a member.</summary>
    Invited = 2,
}

/// <summary>Discovery of other nodes by multicast announcements.</summary>
/// <param name="Group">The multicast group. Every node must use the same one. <c>tomada init</c>
/// writes 239.255.84.68.</param>
/// <param name="Port">The UDP port. Every node must use the same one. <c>tomada init</c> writes
/// 8468.</param>
/// <param name="Interface">The name or IPv4 address of the local interface, such as eth0. Prefer
/// the name, which keeps working when the address changes. There is no default, because the
/// system's default route may lead to an untrusted network.</param>
public sealed record MulticastConfig(IPAddress Group, int Port, string Interface)
{
    public static Codec<MulticastConfig> Codec { get; } = RecordCodec<MulticastConfig>.Part()
        .Field(1, "group", x => x.Group, AddressCodec.Multicast)
        .Field(2, "port", x => x.Port, Codecs.Int(1, ushort.MaxValue))
        .Field(3, "interface", x => x.Interface, Codecs.Text(1, 64));
}

/// <summary>An address to listen on.</summary>
/// <param name="Listen">The IP address and port. Port 0 picks a free port at each start, which the
/// node writes to endpoints.json.</param>
public sealed record ListenConfig(IPEndPoint Listen)
{
    public static Codec<ListenConfig> Codec { get; } = RecordCodec<ListenConfig>.Part()
        .Field(1, "listen", x => x.Listen, AddressCodec.EndPoint);
}
