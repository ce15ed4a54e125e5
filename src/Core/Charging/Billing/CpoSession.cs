using System.Collections.Immutable;
using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The state of a session at one of this company's EVSEs.</summary>
public enum CpoState
{
    /// <summary>The final report has not been processed.</summary>
    Charging = 1,

    /// <summary>It has ended, and is not billed until staff decide.</summary>
    Held = 2,

    /// <summary>It has ended, and is on its way to the ledger.</summary>
    Reporting = 3,

    /// <summary>It has a CDR on the ledger.</summary>
    Billed = 4,

    /// <summary>It has no CDR: an own driver, free charging or a failed attempt.</summary>
    Recorded = 5,

    /// <summary>Staff wrote it off, and its CDR is being revoked.</summary>
    Revoking = 6,

    /// <summary>Staff wrote it off.</summary>
    WrittenOff = 7,

    /// <summary>A reserved session with doubtful energy. The ledger bills what is certain.
    /// </summary>
    Reserved = 8,
}

/// <summary>A session at one of this company's EVSEs, as the node stores it.</summary>
/// <param name="Id">Derived from the EVSE and the station's id of the session.</param>
/// <param name="Report">The station's newest report.</param>
/// <param name="State">The state. Only <see cref="SessionLifecycle"/> sets it.</param>
/// <param name="HeardAt">The wall time of the newest report.</param>
/// <param name="Grant">The authorization, if somebody pays.</param>
/// <param name="Offer">The connector and its pinned tariff, if the EVSE is published.</param>
/// <param name="TimeZone">The time zone in which the tariff is applied.</param>
/// <param name="Cost">The price, before any cap.</param>
/// <param name="Stop">If present, the session must stop. This is the reason.</param>
/// <param name="LegacyReview">An earlier release's hold, until it is converted.</param>
/// <param name="Decided">The end and energy that staff chose to bill.</param>
/// <param name="Note">The latest note of staff.</param>
/// <param name="Attempt">The attempt that is, or shall be, its CDR on the ledger.</param>
/// <param name="IsEndSent">Whether the eMSP has received the final energy and cost.</param>
/// <param name="Cdr">The CDR, once there is one.</param>
/// <param name="Reservation">For a reserved session: its id on the ledger.</param>
/// <param name="Home">The eMSP, if one is known.</param>
/// <param name="Backend">Present if the company's backend reports it.</param>
/// <param name="Next">A report of the backend that waits for a transaction to finish.</param>
/// <param name="Correction">What else staff decided. It counts only with a decided end.</param>
/// <param name="Hold">If present, staff must look at it. Unless its state is
/// <see cref="CpoState.Held"/>, this is only a notice.</param>
/// <param name="EmspWait">If present, the eMSP has put off its voucher or cap. This is the reason.
/// </param>
/// <param name="CertainCost">The certain part of a doubtful price. A decision of staff ends it.
/// </param>
/// <param name="MayLackStop">True if a restore may have lost its real stop.</param>
public sealed record CpoSession(
    Digest Id,
    ReportRequest Report,
    CpoState State,
    Timestamp HeardAt,
    Grant? Grant = null,
    Offer? Offer = null,
    string TimeZone = "UTC",
    Money? Cost = null,
    string? Stop = null,
    string? LegacyReview = null,
    EnergyReading? Decided = null,
    string? Note = null,
    int Attempt = 1,
    bool IsEndSent = false,
    SessionId? Cdr = null,
    SessionId? Reservation = null,
    CompanyId? Home = null,
    BackendFacts? Backend = null,
    BackendReport? Next = null,
    Correction? Correction = null,
    SessionHold? Hold = null,
    string? EmspWait = null,
    Money? CertainCost = null,
    bool? MayLackStop = null)
{
    private static readonly Codec<ReportRequest> s_report = Codecs.Bytes(1, 1 << 20).Convert(
        ReadReport,
        report => JsonSerializer.SerializeToUtf8Bytes(report, ReportRequest.Json),
        "a report in JSON");

    private static readonly Codec<EnergyReading> s_reading = RecordCodec<EnergyReading>.Part()
        .Field(1, "at", x => x.At, Timestamp.Codec)
        .Field(2, "energyWh", x => x.EnergyWh, Codecs.Long(0, long.MaxValue))
        .OptionalValue(3, "time", x => x.Time, Codecs.Enum<TimeUse>());

    private static readonly Codec<BackendReport> s_next = RecordCodec<BackendReport>.Part()
        .Field(1, "report", x => x.Report, s_report)
        .Field(2, "stage", x => x.Stage, Codecs.Enum<BackendStage>())
        .OptionalValue(3, "cdr", x => x.Cdr, Digest.Codec)
        .Optional(4, "terms", x => x.Terms, CdrTerms.Codec);

    public static Codec<CpoSession> Codec { get; } = RecordCodec<CpoSession>.Versioned(1)
        .Field(1, "id", x => x.Id, Digest.Codec)
        .Field(2, "report", x => x.Report, s_report)
        .Field(3, "state", x => x.State, Codecs.Enum<CpoState>())
        .Field(4, "heardAt", x => x.HeardAt, Timestamp.Codec)
        .Optional(5, "grant", x => x.Grant, Grant.Codec)
        .Optional(6, "offer", x => x.Offer, Offer.Codec)
        .Field(7, "timeZone", x => x.TimeZone, HoldCause.AnyText)
        .OptionalValue(8, "cost", x => x.Cost, Money.Codec)
        .Optional(9, "stop", x => x.Stop, HoldCause.AnyText)
        .Optional(10, "review", x => x.LegacyReview, HoldCause.AnyText)
        .Optional(11, "decided", x => x.Decided, s_reading)
        .Optional(12, "note", x => x.Note, HoldCause.AnyText)
        .Field(13, "attempt", x => x.Attempt, Codecs.Int(1, SessionId.AttemptMax))
        .Field(14, "isEndSent", x => x.IsEndSent, Codecs.Bool)
        .OptionalValue(15, "cdr", x => x.Cdr, SessionId.Codec)
        .OptionalValue(16, "reservation", x => x.Reservation, SessionId.Codec)
        .OptionalValue(17, "home", x => x.Home, CompanyId.Codec)
        .Optional(18, "backend", x => x.Backend, BackendFacts.Codec)
        .Optional(19, "next", x => x.Next, s_next)
        .Optional(20, "correction", x => x.Correction, Correction.Codec)
        .Optional(21, "hold", x => x.Hold, SessionHold.Codec)
        .Optional(22, "emspWait", x => x.EmspWait, HoldCause.AnyText)
        .OptionalValue(23, "certainCost", x => x.CertainCost, Money.Codec)
        .OptionalValue(24, "mayLackStop", x => x.MayLackStop, Codecs.Bool);

    public CpoState State { get; internal init; } = State;

    public string? LegacyReview { get; internal init; } = LegacyReview;

    public SessionHold? Hold { get; internal init; } = Hold;

    public string? EmspWait { get; internal init; } = EmspWait;

    /// <summary>Whether it is on the review list.</summary>
    public bool NeedsReview => Hold is not null || EmspWait is not null;

    /// <summary>Why it is on the review list. Empty if it is not.</summary>
    public ImmutableArray<HoldCause> Causes => EmspWait is null
        ? Hold?.Causes ?? []
        : [.. Hold?.Causes ?? [], new(HoldCode.AwaitsEmsp, Detail: EmspWait)];

    /// <summary>The cause by which it is grouped. Late news is never grouped with a hold.</summary>
    public HoldCode? MainCause => HasCause(HoldCode.CdrAfterBilling)
        ? HoldCode.CdrAfterBilling
        : Causes.FirstOrDefault()?.Code;

    /// <summary>Whether its station or backend has sent news since staff decided.</summary>
    public bool HasLateNews =>
        Causes.Any(each => each.Code is >= HoldCode.LateReport and <= HoldCode.OverlapCredited);

    /// <summary>The causes in English, only for display.</summary>
    public string? Review => NeedsReview ? HoldSentences.Render(Causes) : null;

    /// <summary>Whether staff may bill it or write it off.</summary>
    public bool AllowsDecision => State switch
    {
        CpoState.Reserved => false,
        CpoState.Charging => NeedsReview || Stop is not null,
        _ => !IsSubmitting || EmspWait is not null,
    };

    /// <summary>The reservation that pays for a backend's session.</summary>
    public LegId? Leg => Backend?.Claim?.Key.Leg;

    /// <summary>Whether it has a voucher or a reservation, or a voucher is being requested.
    /// </summary>
    public bool HasPayer => Voucher is not null || Grant?.Alias is not null || Leg is not null;

    /// <summary>Whether it has ended, and is not reported until the backend's CDR comes.</summary>
    public bool AwaitsCdr =>
        this is { State: CpoState.Reporting, Backend.Stage: BackendStage.Ended, Decided: null };

    /// <summary>Whether it is held, and the ledger does not know yet that its driver came.
    /// </summary>
    public bool IsHeldWithUnusedLeg =>
        this is { State: CpoState.Held, Leg: not null, Reservation: null };

    /// <summary>Whether a transaction for it may be under way.</summary>
    public bool IsSubmitting => State is CpoState.Reporting or CpoState.Revoking && !AwaitsCdr;

    public Voucher? Voucher => Grant?.Voucher?.Voucher;

    /// <summary>The ID under which the ledger has its CDRs: its voucher's, or its leg.</summary>
    public LegId? LedgerId => Voucher?.Leg ?? Leg;

    /// <summary>Present if staff have billed it.</summary>
    public Correction? Corrected => Decided is null ? null : Correction;

    /// <summary>Present while it waits for the eMSP's staff.</summary>
    public PaymentRequest? Request => State == CpoState.Held ? Corrected?.Request : null;

    /// <summary>The request that follows once its earlier payer owes nothing.</summary>
    public PaymentRequest? NextRequest =>
        State is CpoState.Revoking or CpoState.WrittenOff ? Corrected?.Request : null;

    /// <summary>The most that the CPO asks, if that may be less than the tariff gives.</summary>
    public Money? Most => Corrected?.Amount ?? CertainCost ?? Backend?.Most;

    /// <summary>Whether staff have billed it, or it has more energy or time than a failed attempt.
    /// </summary>
    public bool IsBillable => Corrected is not null || (!EndPolicy.IsFailedAttempt(this)
        && (Total.EnergyWh > 0 || EndPolicy.HasBillableTime(this)));

    /// <summary>Whether it has energy and is no failed attempt, and so uses up a reservation.
    /// </summary>
    public bool HasCharged => Total.EnergyWh > 0 && !EndPolicy.IsFailedAttempt(this);

    /// <summary>The cost, limited to the voucher's cap.</summary>
    public Money? CappedCost => Voucher?.Cap.Amount < Cost?.Amount ? Voucher!.Cap : Cost;

    /// <summary>Whether its cap is the one that the standing voucher announced before the start.
    /// </summary>
    public bool HasAgreedCap =>
        Voucher is { } voucher && voucher.Cap == Grant!.Cover?.Signed.Voucher.SessionCap;

    /// <summary>Whether the node still has work to do for it.</summary>
    public bool IsOpen => State is CpoState.Charging or CpoState.Reporting or CpoState.Revoking
        || (!IsEndSent && HasPayer) || Next is not null || IsHeldWithUnusedLeg
        || (Request ?? NextRequest) is not null;

    /// <summary>The billed start. Time at the EVSE before the authorization is free.</summary>
    public Timestamp Start => Corrected?.Start
        ?? ((Voucher?.Start.From ?? Backend?.Claim?.At) is { } from && from > Report.StartedAt
            ? from
            : Report.StartedAt);

    /// <summary>The billed start and end.</summary>
    public TimeWindow Period => new(Start, Total.At > Start ? Total.At : new(Start.UnixMs + 1));

    /// <summary>The newest reading of the station.</summary>
    public EnergyReading Last => LastOf(Report);

    /// <summary>The end and the energy that are billed.</summary>
    public EnergyReading Total => Decided ?? Last;

    /// <summary>How far the readings move. If staff chose both times, the clock was wrong.
    /// </summary>
    internal long ShiftMs => Corrected?.Start is not null && Total.At != Last.At
        ? Start.UnixMs - Report.StartedAt.UnixMs
        : 0;

    /// <summary>Returns whether it is an ad hoc session of the CPO's own driver.</summary>
    public bool IsOffLedger(CompanyId self) => Home == self && Leg is null;

    public bool HasCause(HoldCode code) => Causes.Any(each => each.Code == code);

    /// <summary>Returns the name that staff see.</summary>
    public static string NameOf(CpoState state) =>
        state == CpoState.WrittenOff ? "written-off" : state.ToString().ToLowerInvariant();

    public static Digest IdOf(EvseId evse, string session) => Digest.Tagged(
        "tomada/v1/cpo-session", EvseId.Codec.Encode(evse), Codecs.Text(1, 128).Encode(session));

    public static EnergyReading LastOf(ReportRequest report) => report.Readings.IsDefaultOrEmpty
        ? new EnergyReading(report.StartedAt, 0)
        : report.Readings[^1];

    /// <summary>
    /// Returns the billed readings, later than <see cref="Start"/> and strictly ascending in time.
    /// There is at least one. If staff chose the energy, all readings are scaled to it.
    /// </summary>
    public ImmutableArray<EnergyReading> Readings()
    {
        Timestamp start = Start;
        EnergyReading end = Total.At > start ? Total : Total with { At = new(start.UnixMs + 1) };
        EnergyReading[] moved =
        [
            .. (Report.Readings.IsDefault ? [] : Report.Readings)
                .Select(each => each with { At = new(each.At.UnixMs + ShiftMs) }),
        ];
        EnergyReading[] all = [.. moved.Where(each => each.At <= end.At)];
        EnergyReading? next = moved.FirstOrDefault(each => each.At >= end.At);
        end = end with { Time = next?.Time ?? end.Time };
        long reportedWh = all.Length == 0 ? 0 : all.Max(each => each.EnergyWh);
        if (all is [.., var last] && next?.At > end.At && next.EnergyWh > reportedWh)
        {
            // Staff cut the session while energy flowed, which must not look like parking.
            reportedWh += Math.Max(1, (long)((Int128)(next.EnergyWh - reportedWh)
                * (end.At.UnixMs - last.At.UnixMs) / (next.At.UnixMs - last.At.UnixMs)));
        }

        List<EnergyReading> kept = [];
        foreach (EnergyReading each in reportedWh == 0 && end.EnergyWh > 0 ? [] : all)
        {
            EnergyReading before = kept.Count == 0 ? new(start, 0) : kept[^1];
            long energyWh = Math.Max(
                before.EnergyWh, each.EnergyWh * end.EnergyWh / Math.Max(1, reportedWh));
            if (each.At > before.At && each.At < end.At)
            {
                kept.Add(each with { EnergyWh = energyWh });
            }
        }

        IEnumerable<EnergyReading> billed = kept.Take(DeviceLimits.ReadingsMax - 1).Append(end);
        if (this is { Backend: null, Decided: null })
        {
            return [.. DoubtPolicy.WithCertainTime(Report, billed)];
        }

        return
        [
            .. billed.Select(each =>
                each.Time == TimeUse.Unbilled && Corrected?.BillsAllTime == true
                    ? each with { Time = null }
                    : each),
        ];
    }

    private static ReportRequest ReadReport(byte[] json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, ReportRequest.Json)
                ?? throw new FormatException("The report is null.");
        }
        catch (JsonException invalid)
        {
            throw new FormatException(invalid.Message, invalid);
        }
    }
}
