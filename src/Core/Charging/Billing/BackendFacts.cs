using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The means to start a reserved session.</summary>
public sealed record LegSecret(LegId Leg, EvseId Evse, byte[] Secret)
{
    public static Codec<LegSecret> Codec { get; } = RecordCodec<LegSecret>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .Field(3, "secret", x => x.Secret, Codecs.Bytes(32, 32));
}

/// <summary>How much the company's backend has reported about a session.</summary>
public enum BackendStage
{
    /// <summary>The session is running.</summary>
    Running = 1,

    /// <summary>It has ended, and the backend has not sent its CDR.</summary>
    Ended = 2,

    /// <summary>The CDR did not come in time, so the session's last values are billed.</summary>
    Overdue = 3,

    /// <summary>The backend has sent its CDR.</summary>
    Final = 4,

    /// <summary>The backend has credited its CDR, or declared the session invalid.</summary>
    Void = 5,
}

/// <summary>The reservation that pays for a session at a backend's EVSE.</summary>
/// <param name="Key">The leg and its secret.</param>
/// <param name="At">The start on the ledger. It also shows which session used the leg.</param>
/// <param name="Fallback">Pays for the session if the ledger no longer accepts the leg.</param>
public sealed record LegClaim(LegSecret Key, Timestamp At, Grant? Fallback)
{
    public static Codec<LegClaim> Codec { get; } = RecordCodec<LegClaim>.Part()
        .Field(1, "key", x => x.Key, LegSecret.Codec)
        .Field(2, "at", x => x.At, Timestamp.Codec)
        .Optional(3, "fallback", x => x.Fallback, Grant.Codec);
}

/// <summary>What a backend's CDR states apart from its times and energy.</summary>
/// <param name="Total">Its total after credits. Absent if the backend names no price.</param>
/// <param name="IsBeforeTaxes">Whether that total lacks the taxes.</param>
/// <param name="IsBinding">Whether it is a correction or was partly credited. Its total then also
/// limits the values of staff, and a lower one is no mistake.</param>
/// <param name="ClockDoubtMs">The session may have happened this much later, in ledger time.
/// </param>
/// <param name="Doubt">If present, staff must decide. This is the reason.</param>
/// <param name="Details">Its texts for the eMSP.</param>
/// <param name="Unordered">The periods that sum several kinds of time, if no total is known.
/// </param>
public sealed record CdrTerms(
    Money? Total, bool IsBeforeTaxes = false, bool IsBinding = false, long ClockDoubtMs = 0,
    HoldCause? Doubt = null, CdrDetails? Details = null,
    ImmutableArray<TimeWindow>? Unordered = null)
{
    // The field keeps its released form, in which a fixed sentence stands for each code.
    private static readonly Codec<HoldCause> s_doubt = Codecs.Text(1, 1_024).Convert(
        text => Array.Find<HoldCause>(
            [new(HoldCode.OtherCard), new(HoldCode.CdrReissued)],
            each => HoldSentences.TemplateOf(each.Code) == text)
            ?? new(HoldCode.Other, Detail: text),
        cause => cause.Detail ?? HoldSentences.TemplateOf(cause.Code));

    public static Codec<CdrTerms> Codec { get; } = RecordCodec<CdrTerms>.Part()
        .OptionalValue(1, "total", x => x.Total, Money.Codec)
        .Field(2, "isBeforeTaxes", x => x.IsBeforeTaxes, Codecs.Bool)
        .Field(3, "isBinding", x => x.IsBinding, Codecs.Bool)
        .Field(4, "clockDoubtMs", x => x.ClockDoubtMs, Codecs.Long(-long.MaxValue, long.MaxValue))
        .Optional(5, "doubt", x => x.Doubt, s_doubt)
        .Optional(6, "details", x => x.Details, CdrDetails.Codec)
        .OptionalValue(
            7, "unordered", x => x.Unordered,
            Codecs.List(TimeWindow.Codec, 1, VoucherLimits.PeriodsMax));
}

/// <summary>What is stored only for a session that a backend reports.</summary>
/// <param name="Stage">The stage of the session's current report.</param>
/// <param name="Cdr">Identifies the backend's CDR, if the report comes from one.</param>
/// <param name="Claim">Present if a reservation pays.</param>
/// <param name="Most">The limit of <see cref="TotalPolicy"/>, if it is below the price.</param>
/// <param name="Terms">Present if the report comes from a CDR, or its times are in doubt.</param>
public sealed record BackendFacts(
    BackendStage Stage, Digest? Cdr = null, LegClaim? Claim = null, Money? Most = null,
    CdrTerms? Terms = null)
{
    public static Codec<BackendFacts> Codec { get; } = RecordCodec<BackendFacts>.Part()
        .Field(1, "stage", x => x.Stage, Codecs.Enum<BackendStage>())
        .OptionalValue(2, "cdr", x => x.Cdr, Digest.Codec)
        .Optional(3, "claim", x => x.Claim, LegClaim.Codec)
        .OptionalValue(4, "most", x => x.Most, Money.Codec)
        .Optional(5, "terms", x => x.Terms, CdrTerms.Codec);
}

/// <summary>A backend's newest statement about a session.</summary>
/// <param name="Report">The session's times and energy.</param>
/// <param name="Stage">Any but <see cref="BackendStage.Overdue"/>.</param>
/// <param name="Cdr">Identifies the backend's CDR, if the report comes from one.</param>
/// <param name="Terms">Present if the report comes from a CDR, or its times are in doubt.</param>
public sealed record BackendReport(
    ReportRequest Report, BackendStage Stage, Digest? Cdr = null, CdrTerms? Terms = null);
