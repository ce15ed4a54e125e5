using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The eMSP confirms that it has received a CDR. Before edition 3, this starts the acceptance
/// deadline.
/// </summary>
public sealed record AcknowledgeCdr(SessionId Session) : Body
{
    public static new Codec<AcknowledgeCdr> Codec { get; } =
        RecordCodec<AcknowledgeCdr>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec);
}

/// <summary>The eMSP accepts a CDR, so that its amount can be netted.</summary>
public sealed record AcceptCdr(SessionId Session) : Body
{
    public static new Codec<AcceptCdr> Codec { get; } = RecordCodec<AcceptCdr>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec);
}

/// <summary>
/// A member closes the open settlement period. Accepted CDRs are netted, and the others wait for a
/// later period.
/// </summary>
/// <param name="Period">The number of the open period.</param>
public sealed record ClosePeriod(int Period) : Body
{
    public static new Codec<ClosePeriod> Codec { get; } = RecordCodec<ClosePeriod>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax));
}

/// <summary>
/// The debtor reports that it has paid outside the ledger, for example by Pix or SEPA.
/// </summary>
/// <param name="Period">The number of a closed period.</param>
/// <param name="Number">The payment's number in that period.</param>
/// <param name="ReferenceHash">The SHA-256 hash of the payment reference. The reference itself is
/// not published.</param>
public sealed record ReportPayment(int Period, int Number, Digest ReferenceHash) : Body
{
    public static new Codec<ReportPayment> Codec { get; } = RecordCodec<ReportPayment>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "referenceHash", x => x.ReferenceHash, Digest.Codec);
}

/// <summary>
/// The creditor confirms that a payment has arrived. Before edition 3, the debtor must have
/// reported the payment with the same reference hash.
/// </summary>
public sealed record ConfirmPayment(int Period, int Number, Digest ReferenceHash) : Body
{
    public static new Codec<ConfirmPayment> Codec { get; } =
        RecordCodec<ConfirmPayment>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "referenceHash", x => x.ReferenceHash, Digest.Codec);
}
