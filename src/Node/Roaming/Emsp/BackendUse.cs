using System.Text;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>The token with which one of the company's backends authorized a session or made a
/// reservation. The backend gets these values back with the session and its CDR.</summary>
/// <param name="Connection">The name of the backend's OCPI connection.</param>
/// <param name="Party">The OCPI party that owns the token.</param>
/// <param name="Uid">The token's ID, as the backend spells it. It can be a card's ID.</param>
/// <param name="Type">The OCPI TokenType.</param>
/// <param name="ContractId">The driver's contract.</param>
/// <param name="Method">The OCPI AuthMethod.</param>
/// <param name="Reference">The backend's authorization_reference.</param>
/// <param name="Connector">The connector's number, if the backend named one.</param>
/// <param name="Booking">The ID of the OCPI booking, for a reservation that has one.</param>
/// <param name="Payer">Present if the token belongs to an eMSP outside the network, which gets an
/// invoice for the session.</param>
/// <param name="IsReverseCharged">Whether that eMSP accounts for the tax.</param>
internal sealed record BackendUse(
    string Connection, string Party, string Uid, string Type, string ContractId,
    string Method = BackendUse.Command, string? Reference = null, int? Connector = null,
    string? Booking = null, CompanyId? Payer = null, bool? IsReverseCharged = null)
{
    public const string Command = "COMMAND";
    public const string AuthRequest = "AUTH_REQUEST";
    public const string Whitelisted = "WHITELIST";

    public static Codec<BackendUse> Codec { get; } = RecordCodec<BackendUse>.Part()
        .Field(1, "connection", x => x.Connection, RoamingCalls.Text)
        .Field(2, "party", x => x.Party, RoamingCalls.Text)
        .Field(3, "uid", x => x.Uid, RoamingCalls.Text)
        .Field(4, "type", x => x.Type, RoamingCalls.Text)
        .Field(5, "contractId", x => x.ContractId, RoamingCalls.Text)
        .Field(6, "method", x => x.Method, RoamingCalls.Text)
        .Optional(7, "reference", x => x.Reference, RoamingCalls.Text)
        .OptionalValue(8, "connector", x => x.Connector, Codecs.Int(1, DeviceLimits.ConnectorMax))
        .Optional(9, "booking", x => x.Booking, RoamingCalls.Text)
        .OptionalValue(10, "payer", x => x.Payer, CompanyId.Codec)
        .OptionalValue(11, "isReverseCharged", x => x.IsReverseCharged, Codecs.Bool);

    /// <summary>Identifies the driver by the contract, which their cards and their app share.
    /// Never show it, because a contract's ID can be a card's ID.</summary>
    public string Driver => "ocpi:" + Digest.Of(
        Encoding.UTF8.GetBytes($"{Connection}/{Party}/{ContractId}".ToUpperInvariant()));

    /// <summary>What staff see in place of a driver.</summary>
    public string Label => Payer is { } payer ? LabelOf(Connection, payer) : LabelOf(Connection);

    /// <summary>Returns a connection's label. A payment provider holds its plan under it.</summary>
    public static string LabelOf(string connection) => "ocpi:" + connection;

    /// <summary>Returns the label of an outside eMSP. It holds its own plan under it.</summary>
    public static string LabelOf(string connection, CompanyId party) =>
        $"{LabelOf(connection)}/{party}";

    /// <summary>Adds the values of the reservation that this token opens.</summary>
    public BackendUse Opening(BackendUse? reserved) =>
        this with { Reference = Reference ?? reserved?.Reference, Booking = reserved?.Booking };

    public override string ToString() => Label;
}

/// <summary>A backend's decision about one of its cards.</summary>
/// <param name="Use">The token. It is null if the backend's connection was removed.</param>
/// <param name="Why">The reason for a rejection.</param>
/// <param name="IsTemporary">Whether a later request may succeed.</param>
internal sealed record BackendVerdict(
    BackendUse? Use, string? Why = null, bool IsTemporary = false);

/// <summary>Decides about a card that came from a backend.</summary>
/// <param name="token">The number of the card's token.</param>
/// <param name="evses">The EVSEs of one location, or null to decide from the stored token.</param>
/// <param name="startedAt">The ledger time of the start, if the session has started.</param>
/// <param name="ct">Canceled when the node stops.</param>
internal delegate Task<BackendVerdict> AskBackend(
    long token, IReadOnlyList<EvseId>? evses, Timestamp? startedAt, CancellationToken ct);
