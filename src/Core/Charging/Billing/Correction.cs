using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>What staff changed when they billed a session, apart from its end and energy.</summary>
/// <param name="Start">The start.</param>
/// <param name="Amount">The most that is billed, taxes included.</param>
/// <param name="Request">Present while the eMSP's staff have not decided about it.</param>
/// <param name="BillsAllTime">Whether the amount needs time that the station left unbilled.</param>
/// <param name="PayerMaximum">The most that is billed under the payer's plan, with tax.</param>
/// <param name="PayerNetMaximum">The same before tax, which is all that a payer owes under reverse
/// charge.</param>
public sealed record Correction(
    Timestamp? Start = null, Money? Amount = null, PaymentRequest? Request = null,
    bool? BillsAllTime = null, Money? PayerMaximum = null, Money? PayerNetMaximum = null)
{
    public static Codec<Correction> Codec { get; } = RecordCodec<Correction>.Part()
        .OptionalValue(1, "start", x => x.Start, Timestamp.Codec)
        .OptionalValue(2, "amount", x => x.Amount, Money.Codec)
        .Optional(3, "request", x => x.Request, PaymentRequest.Codec)
        .OptionalValue(4, "billsAllTime", x => x.BillsAllTime, Codecs.Bool)
        .OptionalValue(5, "payerMaximum", x => x.PayerMaximum, Money.Codec)
        .OptionalValue(6, "payerNetMaximum", x => x.PayerNetMaximum, Money.Codec);
}

/// <summary>A CPO asks an eMSP's staff to pay for a session that no voucher covers.</summary>
/// <param name="Authorization">The ID that the voucher shall have.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Offer">The connector.</param>
/// <param name="Location">Its location.</param>
/// <param name="TimeZone">The time zone in which the tariff is applied.</param>
/// <param name="Tariff">The tariff.</param>
/// <param name="Period">The start and the end.</param>
/// <param name="EnergyWh">The energy.</param>
/// <param name="Amount">The price, taxes included.</param>
/// <param name="AskedAt">The ledger time of the request. A later one is decided again.</param>
/// <param name="Alias">The eMSP's name for the card, if the CPO knows the card.</param>
/// <param name="Why">Why the CPO's node did not bill the session.</param>
public sealed record PaymentRequest(
    Digest Authorization, CompanyId Home, Offer Offer, LocationId Location, string TimeZone,
    TariffContent Tariff, TimeWindow Period, long EnergyWh, Money Amount, Timestamp AskedAt,
    string? Alias = null, string? Why = null)
{
    private static readonly Codec<string> s_text = Codecs.Text(1, DeviceLimits.TextMax);

    public static Codec<PaymentRequest> Codec { get; } = RecordCodec<PaymentRequest>.Versioned(1)
        .Field(1, "authorization", x => x.Authorization, Digest.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "offer", x => x.Offer, Offer.Codec)
        .Field(4, "location", x => x.Location, LocationId.Codec)
        .Field(5, "timeZone", x => x.TimeZone, Codecs.Text(1, 64))
        .Field(6, "tariff", x => x.Tariff, TariffContent.Codec)
        .Field(7, "period", x => x.Period, TimeWindow.Codec)
        .Field(8, "energyWh", x => x.EnergyWh, Codecs.Long(0, LedgerLimits.EnergyWhMax))
        .Field(9, "amount", x => x.Amount, Money.Codec)
        .Field(10, "askedAt", x => x.AskedAt, Timestamp.Codec)
        .Optional(11, "alias", x => x.Alias, s_text)
        .Optional(12, "why", x => x.Why, s_text);

    /// <summary>Identifies exactly these terms, so that a decision never covers other ones.
    /// </summary>
    public Digest Hash() => Digest.Tagged("tomada/v1/payment-request", Codec.Encode(this));
}
