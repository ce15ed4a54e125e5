using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A trip: what one transaction asked for, all or none.</summary>
/// <param name="Id">The digits of its ProposeTrip.</param>
/// <param name="Home">The company whose driver travels.</param>
/// <param name="State">Where it stands.</param>
/// <param name="ProposedAt">Block time.</param>
/// <param name="DecideBy">From this block time on it expires undecided; absent of a trip that was
/// never held.</param>
/// <param name="Reason">Why it was refused.</param>
/// <param name="Legs">In driving order; of a refused trip as they were asked for.</param>
/// <param name="Transaction">Its ProposeTrip.</param>
public sealed record TripAnswer(
    TripId Id,
    CompanyId Home,
    TripState State,
    Timestamp ProposedAt,
    Timestamp? DecideBy,
    string? Reason,
    IEnumerable<LegAnswer> Legs,
    TripId Transaction);

/// <summary>One stop of a trip.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Evse">company/name.</param>
/// <param name="Owner">The company whose EVSE it is.</param>
/// <param name="Location">The EVSE's site.</param>
/// <param name="Window">When the EVSE is the car's.</param>
/// <param name="EnergyWh">As asked for.</param>
/// <param name="PriceCap">The most that it may cost.</param>
/// <param name="EstimatedPrice">What the asked energy would cost over the whole window by the
/// pinned tariff.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Transactions">What concerns this leg, in log order: its answer, its session, its
/// end.</param>
/// <param name="Session">Its newest session.</param>
/// <param name="Cdr">What that session cost.</param>
/// <param name="ReplacedBy">The trip that was confirmed in its place, also of a leg that broke or
/// was given up. Edition 1 does not say it.</param>
public sealed record LegAnswer(
    int Number,
    EvseId Evse,
    CompanyId Owner,
    string? Location,
    TimeWindow Window,
    long EnergyWh,
    Money PriceCap,
    Money? EstimatedPrice,
    LegState State,
    IEnumerable<TransactionId> Transactions,
    LegSessionAnswer? Session = null,
    LegCdrAnswer? Cdr = null,
    TripId? ReplacedBy = null);

/// <summary>A charging session in short.</summary>
/// <param name="Id">trip/number/attempt.</param>
/// <param name="State">Where it stands.</param>
/// <param name="StartedAt">By its station's clock.</param>
/// <param name="EndedAt">The same; absent while it runs.</param>
/// <param name="EnergyWh">Charged so far.</param>
/// <param name="Transaction">Its StartSession.</param>
public record LegSessionAnswer(
    SessionId Id,
    SessionState State,
    Timestamp StartedAt,
    Timestamp? EndedAt,
    long EnergyWh,
    TransactionId? Transaction);

/// <summary>A charging session.</summary>
public sealed record SessionAnswer : LegSessionAnswer
{
    [JsonConstructor]
    public SessionAnswer()
        : base(default, default, default, null, 0, null)
    {
    }

    public SessionAnswer(LegSessionAnswer session)
        : base(session)
    {
    }

    /// <summary>trip/number.</summary>
    public required LegId Leg { get; init; }

    /// <summary>Who pays.</summary>
    public required CompanyId Home { get; init; }

    /// <summary>Who is paid.</summary>
    public required CompanyId Owner { get; init; }

    /// <summary>Where: company/name.</summary>
    public required EvseId Evse { get; init; }

    /// <summary>The EVSE's site.</summary>
    public string? Location { get; init; }

    /// <summary>The meter at the start.</summary>
    public required long MeterStartWh { get; init; }

    /// <summary>The newest reading.</summary>
    public required long MeterWh { get; init; }

    /// <summary>Its number; 0 at the start.</summary>
    public required int LastSequence { get; init; }

    /// <summary>Its time, by the station's clock.</summary>
    public required Timestamp LastAt { get; init; }

    /// <summary>Id of its CDR, once there is one.</summary>
    public SessionId? Cdr { get; init; }
}

/// <summary>What a session cost, in short.</summary>
/// <param name="Id">That of its session.</param>
/// <param name="Total">Taxes included.</param>
/// <param name="EnergyWh">Delivered.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Transaction">The EndSession that made it; absent when the rules ended the
/// session.</param>
public record LegCdrAnswer(
    SessionId Id, Money Total, long EnergyWh, CdrState State, TransactionId? Transaction);

/// <summary>OCPI CDR: what a session cost. Every member computes it.</summary>
public sealed record CdrAnswer : LegCdrAnswer
{
    [JsonConstructor]
    public CdrAnswer()
        : base(default, default, 0, default, null)
    {
    }

    public CdrAnswer(LegCdrAnswer cdr)
        : base(cdr)
    {
    }

    /// <summary>trip/number/attempt.</summary>
    public required SessionId Session { get; init; }

    /// <summary>Who pays.</summary>
    public required CompanyId Home { get; init; }

    /// <summary>Who is paid.</summary>
    public required CompanyId Owner { get; init; }

    /// <summary>Where: company/name.</summary>
    public required EvseId Evse { get; init; }

    /// <summary>The EVSE's site.</summary>
    public string? Location { get; init; }

    /// <summary>Hash of the pinned tariff.</summary>
    public required Digest Tariff { get; init; }

    /// <summary>From start to end of the session.</summary>
    public required TimeWindow Period { get; init; }

    /// <summary>What was priced.</summary>
    public required IEnumerable<LedgerRecord<CdrLine>> Lines { get; init; }

    /// <summary>How it was priced, by a tariff with restrictions, limits or taxes.</summary>
    public LedgerRecord<CdrPrice>? Price { get; init; }

    /// <summary>Block time.</summary>
    public required Timestamp IssuedAt { get; init; }

    /// <summary>When its home said that it has it; silence accepts from then on.</summary>
    public Timestamp? AcknowledgedAt { get; init; }

    /// <summary>The settlement period that netted it.</summary>
    public string? SettledIn { get; init; }
}
