using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ocpp;

/// <summary>One EVSE of a charger.</summary>
/// <param name="Id">Its id on the ledger.</param>
/// <param name="PowerMaxW">What it can deliver, in W.</param>
/// <param name="Connectors">The charger's numbers of its plugs, of which one can charge at a time.
/// </param>
public sealed record ChargerEvse(EvseId Id, int PowerMaxW, ImmutableArray<int> Connectors)
{
    /// <summary>More than any charger has, in W.</summary>
    private const int PowerLimitW = 5_000_000;

    public static Codec<ChargerEvse> Codec { get; } = RecordCodec<ChargerEvse>.Part()
        .Field(1, "id", x => x.Id, EvseId.Codec)
        .Field(2, "powerMaxW", x => x.PowerMaxW, Codecs.Int(1, PowerLimitW))
        .Field(3, "connectors", x => x.Connectors, Codecs.List(
            Codecs.Int(1, OcppLimits.ConnectorMax), 1, OcppLimits.ConnectorMax));
}

/// <summary>One charger that may connect.</summary>
/// <param name="Id">What the charger calls itself: the end of the address that it opens. Small and
/// capital letters are the same.</param>
/// <param name="Station">The company's name of it as a device.</param>
/// <param name="Secret">Of that device's enrolment: 64 hexadecimal digits.</param>
/// <param name="Evses">What it has.</param>
/// <param name="PasswordHash">SHA-256 of the password that it must show; null for none: only where
/// nobody else reaches the gateway.</param>
/// <param name="MeterUnitWh">How many Wh one of its meter is; 1, or 1,000 for those that say Wh and
/// mean kWh. Null: 1.</param>
/// <param name="FreeCharging">True if any card may charge here without paying.</param>
/// <param name="Location">The location whose power limit applies to it.</param>
/// <param name="Phases">The AC phases that it uses, or 0 for a DC station. Null: 3.</param>
/// <param name="PhaseMaxW">The most that it can draw from one grid phase. Null if it always loads
/// the three phases equally.</param>
/// <param name="GridPhase">The grid phase of a single-phase station, or the digits of its two
/// phases. Null: unknown.</param>
/// <param name="CardReader">How its reader changes card IDs. Null if it does not.</param>
/// <param name="LocalList">True if it gets the company's cards, to accept them offline.</param>
/// <param name="PublicUrl">True if it got the public URL from a node without onePort.</param>
public sealed record ChargerConfig(
    string Id, string Station, string Secret, ImmutableArray<ChargerEvse> Evses,
    Digest? PasswordHash = null, int? MeterUnitWh = null, bool? FreeCharging = null,
    LocationId? Location = null, int? Phases = null, long? PhaseMaxW = null, int? GridPhase = null,
    string? CardReader = null, bool? LocalList = null, bool? PublicUrl = null)
{
    /// <summary>Longest name that a charger may have.</summary>
    public const int IdMax = 48;

    public static Codec<ChargerConfig> Codec { get; } = RecordCodec<ChargerConfig>.Part()
        .Field(1, "id", x => x.Id, Codecs.Text(1, IdMax))
        .Field(2, "station", x => x.Station, Codecs.Text(1, IdRules.NameMax).Convert(
            text => IdRules.IsName(text)
                ? text
                : throw new FormatException($"'{text}' is not a valid device name."),
            text => text,
            IdRules.NameAllowed))
        .Field(3, "secret", x => x.Secret, Codecs.Text(64, 64))
        .Field(4, "evses", x => x.Evses, Codecs.List(ChargerEvse.Codec, 1, OcppLimits.EvsesMax))
        .OptionalValue(5, "passwordHash", x => x.PasswordHash, Digest.Codec)
        .OptionalValue(6, "meterUnitWh", x => x.MeterUnitWh, Codecs.Int(1, 1_000))
        .OptionalValue(7, "freeCharging", x => x.FreeCharging, Codecs.Bool)
        .OptionalValue(8, "location", x => x.Location, LocationId.Codec)
        .OptionalValue(9, "phases", x => x.Phases, Codecs.Int(0, 3))
        .OptionalValue(
            10, "phaseMaxW", x => x.PhaseMaxW, Codecs.Long(1, ManagementLimits.PowerLimitMaxW))
        .OptionalValue(11, "gridPhase", x => x.GridPhase, Codecs.Int(1, 31).Convert(
            phase => PhaseLoad.IsGridPhase(phase)
                ? phase
                : throw new FormatException($"{phase} is not a grid phase."),
            phase => phase,
            PhaseLoad.GridPhasesAllowed))
        .Optional(12, "cardReader", x => x.CardReader, Codecs.Text(1, DeviceLimits.TextMax).Convert(
            text => CardReaders.Parse(text) is null
                ? throw new FormatException($"'{text}' is not a card reader.")
                : text,
            text => text,
            CardReaders.Allowed))
        .OptionalValue(13, "localList", x => x.LocalList, Codecs.Bool)
        .OptionalValue(14, "publicUrl", x => x.PublicUrl, Codecs.Bool);

    /// <summary>The power of all its EVSEs together, in W.</summary>
    public long PowerMaxW => Evses.Sum(each => (long)each.PowerMaxW);

    /// <summary>Whether a connector number belongs to one of its EVSEs.</summary>
    public bool Has(int connector) => Evses.Any(each => each.Connectors.Contains(connector));

    /// <summary>What a reading is multiplied with.</summary>
    public int MeterFactor => MeterUnitWh ?? 1;
}
