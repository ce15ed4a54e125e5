using System.Collections.Immutable;
using System.Text;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming;

/// <summary>The calls between a CPO's node and an eMSP's node about sessions.</summary>
internal static class RoamingCalls
{
    // 1-9 card lists, 10-19 sessions, 20-29 signed meter values.

    /// <summary>From the CPO to the eMSP.</summary>
    public static PeerCall<AuthorizeCall, AuthorizeResult> Authorize { get; } =
        new(10, AuthorizeCall.Codec, AuthorizeResult.Codec);

    /// <summary>From the CPO to the eMSP.</summary>
    public static PeerCall<ProgressCall, ProgressResult> Progress { get; } =
        new(11, ProgressCall.Codec, ProgressResult.Codec);

    /// <summary>From the eMSP to the CPO.</summary>
    public static PeerCall<StartCall, OrderResult> Start { get; } =
        new(12, StartCall.Codec, OrderResult.Codec);

    /// <summary>From the eMSP to the CPO.</summary>
    public static PeerCall<StopCall, OrderResult> Stop { get; } =
        new(13, StopCall.Codec, OrderResult.Codec);

    /// <summary>From the eMSP to the CPO.</summary>
    public static PeerCall<SignedStanding, OrderResult> Standing { get; } =
        new(14, SignedStanding.Codec, OrderResult.Codec);

    /// <summary>From the CPO to the eMSP, until the eMSP's staff have decided.</summary>
    public static PeerCall<PaymentRequest, AuthorizeResult> Request { get; } =
        new(15, PaymentRequest.Codec, AuthorizeResult.Codec);

    /// <summary>From a restored CPO to the eMSP.</summary>
    public static PeerCall<UnbilledCall, UnbilledResult> Unbilled { get; } =
        new(16, UnbilledCall.Codec, UnbilledResult.Codec);

    /// <summary>From the eMSP to the CPO. INVALID means that the EVSE has no such command.
    /// </summary>
    public static PeerCall<UnlockCall, OrderResult> Unlock { get; } =
        new(50, UnlockCall.Codec, OrderResult.Codec);

    // Not stored: the codecs above use it while this class is still being initialized.
    internal static Codec<string> Text => Codecs.Text(1, DeviceLimits.TextMax);
}

/// <summary>Asks an eMSP to pay for one of its cards.</summary>
/// <param name="Authorization">A random id from the CPO. It becomes the voucher's id.</param>
/// <param name="Alias">The card, as the eMSP's list names it.</param>
/// <param name="Evses">The EVSEs of one location at which the session may start.</param>
/// <param name="StartedAt">Present if the CPO has already let the card in: the time of that.
/// </param>
/// <param name="IsAdHoc">True if the session is already recorded as ad hoc. It then needs a
/// voucher, even if the card's holder has a reservation.</param>
internal sealed record AuthorizeCall(
    Digest Authorization, string Alias, ImmutableArray<EvseId> Evses, Timestamp? StartedAt,
    bool? IsAdHoc = null)
{
    public static Codec<AuthorizeCall> Codec { get; } = RecordCodec<AuthorizeCall>.Versioned(1)
        .Field(1, "authorization", x => x.Authorization, Digest.Codec)
        .Field(2, "alias", x => x.Alias, RoamingCalls.Text)
        .Field(3, "evses", x => x.Evses, Codecs.List(EvseId.Codec, 1, DeviceLimits.EvsesMax))
        .OptionalValue(4, "startedAt", x => x.StartedAt, Timestamp.Codec)
        .OptionalValue(5, "isAdHoc", x => x.IsAdHoc, Codecs.Bool);
}

/// <summary>Has a voucher, or the card holder's reservation, or the reason for a rejection.
/// </summary>
/// <param name="Voucher">For an ad hoc session.</param>
/// <param name="Leg">For a reserved session.</param>
/// <param name="Why">For a rejection.</param>
/// <param name="IsTemporary">True if a later call may succeed, so that the CPO should repeat the
/// call for a session that has already started.</param>
internal sealed record AuthorizeResult(
    SignedVoucher? Voucher, LegSecret? Leg, string? Why, bool? IsTemporary = null)
{
    public static Codec<AuthorizeResult> Codec { get; } = RecordCodec<AuthorizeResult>.Versioned(1)
        .Optional(1, "voucher", x => x.Voucher, SignedVoucher.Codec)
        .Optional(2, "leg", x => x.Leg, LegSecret.Codec)
        .Optional(3, "why", x => x.Why, RoamingCalls.Text)
        .OptionalValue(4, "isTemporary", x => x.IsTemporary, Codecs.Bool);
}

/// <summary>The eMSP's response to a session's progress.</summary>
/// <param name="Voucher">For an ad hoc session, its newest voucher. The eMSP raises the cap when
/// the cost comes near it.</param>
/// <param name="Stop">If present, the CPO must stop the session. This is the reason. After the end,
/// it names the limit for which a higher cap waits for the eMSP's staff.</param>
internal sealed record ProgressResult(SignedVoucher? Voucher, string? Stop)
{
    public static Codec<ProgressResult> Codec { get; } = RecordCodec<ProgressResult>.Versioned(1)
        .Optional(1, "voucher", x => x.Voucher, SignedVoucher.Codec)
        .Optional(2, "stop", x => x.Stop, RoamingCalls.Text);
}

/// <summary>Asks for the caller's ad hoc sessions that have no CDR.</summary>
/// <param name="StartedBefore">The ledger time of the caller's restore.</param>
internal sealed record UnbilledCall(Timestamp StartedBefore)
{
    public static Codec<UnbilledCall> Codec { get; } = RecordCodec<UnbilledCall>.Versioned(1)
        .Field(1, "startedBefore", x => x.StartedBefore, Timestamp.Codec);
}

/// <summary>The last progress that the CPO sent for each session, the newest first.</summary>
internal sealed record UnbilledResult(ImmutableArray<ProgressCall> Sessions)
{
    public static Codec<UnbilledResult> Codec { get; } = RecordCodec<UnbilledResult>.Versioned(1)
        .Field(
            1, "sessions", x => x.Sessions,
            Codecs.List(ProgressCall.Codec, 0, Emsp.EmspLimits.UnbilledListedMax));
}

/// <summary>Asks a CPO to start a session, with either a voucher or a reservation.</summary>
internal sealed record StartCall(
    EvseId Evse, int? Connector, SignedVoucher? Voucher, LegSecret? Leg)
{
    public static Codec<StartCall> Codec { get; } = RecordCodec<StartCall>.Versioned(1)
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .OptionalValue(2, "connector", x => x.Connector, Codecs.Int(1, DeviceLimits.ConnectorMax))
        .Optional(3, "voucher", x => x.Voucher, SignedVoucher.Codec)
        .Optional(4, "leg", x => x.Leg, LegSecret.Codec);
}

/// <summary>Asks a CPO to stop one of the caller's sessions, ad hoc or reserved.</summary>
internal sealed record StopCall(Digest? Authorization, LegId? Leg, string Why)
{
    public static Codec<StopCall> Codec { get; } = RecordCodec<StopCall>.Versioned(1)
        .OptionalValue(1, "authorization", x => x.Authorization, Digest.Codec)
        .OptionalValue(2, "leg", x => x.Leg, LegId.Codec)
        .Field(3, "why", x => x.Why, RoamingCalls.Text);
}

/// <summary>Asks a CPO to unlock a connector whose latest session is the caller's.</summary>
internal sealed record UnlockCall(EvseId Evse, int? Connector)
{
    public static Codec<UnlockCall> Codec { get; } = RecordCodec<UnlockCall>.Versioned(1)
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .OptionalValue(2, "connector", x => x.Connector, Codecs.Int(1, DeviceLimits.ConnectorMax));
}

/// <summary>The result of a start, a stop or an unlock.</summary>
/// <param name="Code">OK if the station acknowledged the command.</param>
/// <param name="Why">The reason for any other code, for the driver.</param>
/// <param name="LeaveBy">For an ad hoc start: when the next reservation needs the EVSE.</param>
/// <param name="Next">The leg of that reservation.</param>
internal sealed record OrderResult(ReplyCode Code, string? Why, Timestamp? LeaveBy, LegId? Next)
{
    public static OrderResult Done { get; } = new(ReplyCode.Ok, null, null, null);

    public static OrderResult OutOfOrder { get; } =
        Rejected(ReplyCode.Unavailable, "the EVSE is out of order");

    /// <summary>True if the result is unknown, so the command may still take effect.</summary>
    public bool IsUnanswered { get; init; }

    public static Codec<OrderResult> Codec { get; } = RecordCodec<OrderResult>.Versioned(1)
        .Field(1, "code", x => x.Code, Codecs.Enum<ReplyCode>())
        .Optional(2, "why", x => x.Why, RoamingCalls.Text)
        .OptionalValue(3, "leaveBy", x => x.LeaveBy, Timestamp.Codec)
        .OptionalValue(4, "next", x => x.Next, LegId.Codec);

    /// <summary>Makes a reason one line that a device message or a peer call can carry.</summary>
    public static string Brief(string why)
    {
        why = string.Concat(why.EnumerateRunes().Take(DeviceLimits.TextMax)
            .Select(each => Rune.IsControl(each) ? new Rune(' ') : each));
        while (Encoding.UTF8.GetByteCount(why) > DeviceLimits.TextMax)
        {
            why = why[..^(char.IsLowSurrogate(why[^1]) ? 2 : 1)];
        }

        return why;
    }

    public static OrderResult Rejected(ReplyCode code, string why) =>
        new(code, Brief(why), null, null);

    public static OrderResult Unanswered(string why) =>
        Rejected(ReplyCode.Unavailable, why) with { IsUnanswered = true };

    /// <summary>
    /// Ends a call without a reply if its result is unknown. An eMSP reads that as
    /// unknown, whereas it stops a session that begins after a rejection.
    /// </summary>
    public static async Task<OrderResult> ReplyIfKnownAsync(Task<OrderResult> order) =>
        await order.ConfigureAwait(false) is { IsUnanswered: false } known
            ? known
            : throw new OperationCanceledException("The result of the command is unknown.");

    /// <summary>Reads a CPO's reply. Without one, the result is unknown.</summary>
    public static OrderResult Read(OrderResult? reply, CompanyId cpo) => reply ?? Unanswered(
        $"{cpo} or its charging station did not respond; the command may still take effect");
}
