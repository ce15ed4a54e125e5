using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>An EVSE as it is or was published.</summary>
/// <param name="Published">Its location, connectors and tariff IDs.</param>
/// <param name="TimeZone">The time zone of its location.</param>
public sealed record EvseTerms(PutEvse Published, string TimeZone)
{
    /// <summary>Finds an EVSE in the ledger's state.</summary>
    public static EvseTerms? Find(LedgerState state, EvseId id) =>
        state.Evses.TryGetValue(id, out Evse? evse)
            ? new(evse.Published, state.Locations[evse.Published.Location].TimeZone)
            : null;
}

/// <summary>A connector with the tariff that it had when a driver was authorized.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Connector">The connector's number.</param>
/// <param name="Tariff">The hash of the tariff.</param>
/// <param name="IsDefault">Whether it is the EVSE's tariff, not the connector's own.</param>
/// <param name="PowerW">The EVSE's highest power.</param>
public sealed record Offer(EvseId Evse, int Connector, Digest Tariff, bool IsDefault, int PowerW)
{
    public static Codec<Offer> Codec { get; } = RecordCodec<Offer>.Part()
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .Field(2, "connector", x => x.Connector, Codecs.Int(1, int.MaxValue))
        .Field(3, "tariff", x => x.Tariff, Digest.Codec)
        .Field(4, "isDefault", x => x.IsDefault, Codecs.Bool)
        .Field(5, "powerW", x => x.PowerW, Codecs.Int(0, int.MaxValue));

    /// <summary>Lists the connectors of an EVSE; none if it is not published.</summary>
    public static ImmutableArray<Offer> At(LedgerState state, EvseId id) =>
        state.Evses.TryGetValue(id, out Evse? evse)
            ? Of(evse.Published, tariff => state.TariffHashes[tariff])
            : [];

    /// <summary>Lists the connectors of an EVSE, without those whose tariff is not found.</summary>
    public static ImmutableArray<Offer> Of(PutEvse evse, Func<TariffId, Digest?> findTariff) =>
    [
        .. from connector in evse.Connectors
           let tariff = findTariff(connector.Tariff ?? evse.Tariff)
           where tariff is not null
           select new Offer(
               evse.Evse, connector.Number, tariff.Value, connector.Tariff is null,
               EnergyCheck.PowerOf(evse)),
    ];

    /// <summary>Picks a session's connector. If that is unknown, the EVSE's tariff applies.
    /// </summary>
    public static Offer? Pick(IEnumerable<Offer> offers, EvseId evse, int? connector) => offers
        .Where(each => each.Evse == evse)
        .OrderByDescending(each => each.Connector == connector)
        .ThenByDescending(each => each.IsDefault)
        .FirstOrDefault();
}

/// <summary>An authorization: the permission for one session, and who pays for it.</summary>
/// <param name="Id">Its id, which is also the voucher's.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Offers">The connectors at which the session may start.</param>
/// <param name="TimeZone">The time zone of their location.</param>
/// <param name="StartBy">The session must start before this ledger time.</param>
/// <param name="Voucher">The voucher with the highest cap so far.</param>
/// <param name="Alias">The eMSP's name for the card, until the eMSP has responded to a request
/// with it.</param>
/// <param name="Stop">If present, the session may not continue. This is the reason.</param>
/// <param name="IsLate">True if its voucher was requested after the session had started.</param>
/// <param name="StartOffer">The connector with its tariff at the session's start, if the eMSP
/// signed only for a later tariff.</param>
/// <param name="Standing">The eMSP's standing voucher, if the card was allowed offline.</param>
/// <param name="RejectedAlias">The alias of a card that the eMSP has rejected.</param>
/// <param name="InPlaceOf">The driver's own reservation at the location, if there is one.</param>
/// <param name="NotHeld">Reservations that the eMSP has confirmed are not the driver's.</param>
/// <param name="RequestedFor">Present if the eMSP's staff accepted a request. It is the result of
/// <see cref="KeyOf"/> for the card that the request named.</param>
public sealed record Grant(
    Digest Id, CompanyId Home, ImmutableArray<Offer> Offers, string TimeZone, Timestamp StartBy,
    SignedVoucher? Voucher = null, string? Alias = null, string? Stop = null,
    bool? IsLate = null, Offer? StartOffer = null, StandingCover? Standing = null,
    string? RejectedAlias = null, LegId? InPlaceOf = null, ImmutableArray<LegId>? NotHeld = null,
    Digest? RequestedFor = null)
{
    private static readonly Codec<string> s_text = Codecs.Text(1, 1_024);

    public static Codec<Grant> Codec { get; } = RecordCodec<Grant>.Versioned(1)
        .Field(1, "id", x => x.Id, Digest.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(
            3, "offers", x => x.Offers,
            Codecs.List(Offer.Codec, 1, DeviceLimits.EvsesMax * LedgerLimits.ConnectorsMax))
        .Field(4, "timeZone", x => x.TimeZone, s_text)
        .Field(5, "startBy", x => x.StartBy, Timestamp.Codec)
        .Optional(6, "voucher", x => x.Voucher, SignedVoucher.Codec)
        .Optional(7, "alias", x => x.Alias, s_text)
        .Optional(8, "stop", x => x.Stop, s_text)
        .OptionalValue(9, "isLate", x => x.IsLate, Codecs.Bool)
        .Optional(10, "startOffer", x => x.StartOffer, Offer.Codec)
        .Optional(11, "standing", x => x.Standing, StandingCover.Codec)
        .Optional(12, "rejectedAlias", x => x.RejectedAlias, s_text)
        .OptionalValue(13, "inPlaceOf", x => x.InPlaceOf, LegId.Codec)
        .OptionalValue(
            14, "notHeld", x => x.NotHeld, Codecs.List(LegId.Codec, 1, ChargingLimits.NotHeldMax))
        .OptionalValue(15, "requestedFor", x => x.RequestedFor, Digest.Codec);

    /// <summary>The standing voucher, unless it is only kept in case of an outage.</summary>
    public StandingCover? Cover =>
        this is { Voucher.Voucher.Standing: null, Standing.Limit.Amount: 0 } ? null : Standing;

    /// <summary>The ledger time after which no session can be billed with it.</summary>
    public Timestamp ReportBy =>
        Voucher?.Voucher.ReportBy ?? StartBy.Plus(ChargingLimits.VoucherWait);

    /// <summary>Identifies a card, or none. Unlike its alias, this links no two sessions.</summary>
    public Digest KeyOf(string? alias) => Digest.Tagged(
        "tomada/v1/requested-card", Id.ToArray(), alias is null ? [] : s_text.Encode(alias));

    /// <summary>Takes a higher cap. If it covers the cost, an outage needs no cover any more.
    /// </summary>
    public Grant Raise(SignedVoucher higher, Money? cost) => this with
    {
        Voucher = higher,
        Standing = IsLate != true && higher.Voucher.Cap.Amount >= cost?.Amount
            ? Standing?.KeepForOutage()
            : Standing,
    };
}
