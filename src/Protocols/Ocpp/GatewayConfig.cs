using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ocpp;

/// <summary>Where the gateway's TLS certificate lies.</summary>
/// <param name="Certificate">A PEM file: the certificate and who signed it.</param>
/// <param name="Key">A PEM file with its private key.</param>
public sealed record TlsFiles(string Certificate, string Key)
{
    private const int PathMax = 4_096;

    public static Codec<TlsFiles> Codec { get; } = RecordCodec<TlsFiles>.Part()
        .Field(1, "certificate", x => x.Certificate, Codecs.Text(1, PathMax))
        .Field(2, "key", x => x.Key, Codecs.Text(1, PathMax));
}

/// <summary>The power that the charging stations of a location may draw together.</summary>
/// <param name="Location">The location.</param>
/// <param name="LimitW">The limit, in W.</param>
/// <param name="VoltageV">The grid voltage from phase to neutral, which converts W to A.</param>
/// <param name="PhaseA">The limit of each phase, in A. Null: a third of the power, or the
/// lowest charging current.</param>
public sealed record PowerLimit(LocationId Location, int LimitW, int VoltageV, int? PhaseA = null)
{
    public static Codec<PowerLimit> Codec { get; } = RecordCodec<PowerLimit>.Part()
        .Field(1, "location", x => x.Location, LocationId.Codec)
        .Field(2, "limitW", x => x.LimitW, Codecs.Int(0, ManagementLimits.PowerLimitMaxW))
        .Field(3, "voltageV", x => x.VoltageV, Codecs.Int(
            ManagementLimits.VoltageMinV, ManagementLimits.VoltageMaxV))
        .OptionalValue(4, "phaseA", x => x.PhaseA, Codecs.Int(0, ManagementLimits.PhaseLimitMaxA));

    /// <summary>The highest <see cref="PhaseLoad"/> that a phase may have.</summary>
    /// <remarks>No fuse is too weak for the lowest charging current.</remarks>
    public long LoadMax => (long?)PhaseA * VoltageV * PhaseLoad.Phases
        ?? Math.Max(LimitW, PowerScale.AcCurrentMinA * VoltageV * PhaseLoad.Phases);

    /// <summary>Whether the power only follows from the current, so that a high voltage may exceed
    /// it.</summary>
    internal bool IsCurrentOnly => PhaseA is not null && LimitW == LoadMax;

    /// <summary>Returns the power that counts against the limit, and the highest load.</summary>
    public (long PowerW, long Load) DrawOf(IReadOnlyList<(PhaseLoad Load, long ShareW)> stations)
    {
        long powerW = stations.Sum(each => each.Load.GridW(each.ShareW));
        long load = PhaseLoad.Highest(stations);
        return (IsCurrentOnly ? Math.Min(powerW, load) : powerW, load);
    }
}

/// <summary>The file of a gateway: <c>gateway.json</c>. Chargers may be added while it runs.
/// </summary>
/// <param name="Company">Whose chargers.</param>
/// <param name="Listen">Where chargers connect, address:port.</param>
/// <param name="Broker">Where the company's broker listens, address:port.</param>
/// <param name="Tls">For chargers that connect to wss://; null: ws://.</param>
/// <param name="BrokerAuthority">A PEM file with who signed the broker's certificate; null: no TLS
/// there.</param>
/// <param name="Chargers">Who may connect.</param>
/// <param name="PowerLimits">The locations that have a power limit.</param>
public sealed record GatewayConfig(
    CompanyId Company, string Listen, string Broker, TlsFiles? Tls, string? BrokerAuthority,
    ImmutableArray<ChargerConfig> Chargers, ImmutableArray<PowerLimit>? PowerLimits = null)
{
    /// <summary>The file's name in the gateway's folder.</summary>
    public const string FileName = "gateway.json";

    private const int PathMax = 4_096;

    public static Codec<GatewayConfig> Codec { get; } = RecordCodec<GatewayConfig>.Versioned(1)
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "listen", x => x.Listen, Codecs.Text(1, PathMax))
        .Field(3, "broker", x => x.Broker, Codecs.Text(1, PathMax))
        .Optional(4, "tls", x => x.Tls, TlsFiles.Codec)
        .Optional(5, "brokerAuthority", x => x.BrokerAuthority, Codecs.Text(1, PathMax))
        .Field(6, "chargers", x => x.Chargers, Codecs.List(
            ChargerConfig.Codec, 0, OcppLimits.ChargersMax))
        .OptionalValue(7, "powerLimits", x => x.PowerLimits, Codecs.List(
            PowerLimit.Codec, 0, OcppLimits.ChargersMax));
}
