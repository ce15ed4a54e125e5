using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The result of a transaction in a block. Numbers are never reused.</summary>
public enum OutcomeCode
{
    /// <summary>The transaction succeeded, and its effects are recorded with it.</summary>
    Applied = 0,

    /// <summary>
    /// The company is not allowed to do this, for example because the EVSE, leg, CDR or payment
    /// belongs to another company. Submit it from the company that is responsible.
    /// </summary>
    NotAllowed = 1,

    /// <summary>
    /// The transaction refers to something that is not on the ledger. Check the ID.
    /// </summary>
    NotFound = 2,

    /// <summary>The ID is already in use with different content. Use a new ID.</summary>
    AlreadyExists = 3,

    /// <summary>
    /// The record's current state does not allow this step. Check its state before you retry.
    /// </summary>
    WrongState = 4,

    /// <summary>
    /// A value is outside what the network rules or the ledger's limits allow. Correct the value
    /// that the reason names.
    /// </summary>
    OutOfRules = 5,

    /// <summary>
    /// The EVSE is already reserved during this window. Choose another time or EVSE.
    /// </summary>
    WindowTaken = 6,

    /// <summary>
    /// The EVSE is unavailable, or its published availability has expired. Choose another EVSE.
    /// </summary>
    NotAvailable = 7,

    /// <summary>
    /// The tariff in the request is not the EVSE's current tariff. Plan the trip again to get the
    /// current price.
    /// </summary>
    TariffChanged = 8,

    /// <summary>
    /// The reservation would exceed a limit, such as the eMSP's credit limit. Settle open payments,
    /// or ask the creditor to raise the limit.
    /// </summary>
    LimitExceeded = 9,

    /// <summary>The secret does not match the reservation. Use the plug code of this leg.</summary>
    WrongSecret = 10,

    /// <summary>
    /// The station's signature is invalid. Check that the station signs with the key that is
    /// published for its EVSE.
    /// </summary>
    WrongStationSignature = 11,

    /// <summary>
    /// A meter reading or a time is lower than the one before it. Check the station's meter and
    /// clock.
    /// </summary>
    NotMonotonic = 12,
}

/// <summary>
/// The result of a transaction in a block, with the reason if it was rejected.
/// </summary>
/// <param name="Code">The result.</param>
/// <param name="Text">The reason for a rejection in edition 1, as English text.</param>
/// <param name="Reason">The reason in later editions, as a code with values.</param>
public sealed record Outcome(OutcomeCode Code, string? Text, Reason? Reason)
{
    public static Codec<Outcome> Codec { get; } = RecordCodec<Outcome>.Part()
        .Field(1, "code", x => x.Code, Codecs.Enum<OutcomeCode>())
        .Optional(2, "detail", x => x.Text, Codecs.Text(1, LedgerLimits.TextMax))
        .Optional(3, "reason", x => x.Reason, Reason.Codec);

    public static Outcome Applied { get; } = new(OutcomeCode.Applied, null, null);

    /// <summary>For a refusal: what and where, in English, for example "leg 3: …".</summary>
    public string? Detail => Text ?? Reason?.ToString();

    public bool IsApplied => Code == OutcomeCode.Applied;

    /// <summary>A refusal as edition 1 writes it.</summary>
    public static Outcome Refused(OutcomeCode code, string text) => new(code, text, null);

    /// <summary>A refusal by a rule.</summary>
    /// <param name="code">Which.</param>
    /// <param name="values">In the order of the names in the reason's sentence.</param>
    public static Outcome Refused(ReasonCode code, params ReadOnlySpan<ReasonValue> values) =>
        new(ReasonSentences.FormOf(code).Outcome, null, new Reason(code, [.. values]));

    /// <summary>The same outcome with its reason in the words that edition 1 hashes.</summary>
    internal Outcome InFirstWords() => Reason is null
        ? this
        : Refused(Code, Reason.Fill(FirstEdition.Forms[Reason.Code].Text));
}
