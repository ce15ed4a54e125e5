using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A trip as it left the state, with all that hung on it: its home, its owners and everybody else
/// can still read it from whoever keeps the history.
/// </summary>
/// <param name="Trip">It has ended.</param>
/// <param name="Sessions">In the order of its legs.</param>
/// <param name="Cdrs">Settled.</param>
/// <param name="Prices">Of the CDRs that an OCPI tariff made.</param>
/// <param name="Broken">Legs that their owners broke.</param>
/// <param name="Disputes">About CDRs and broken legs; absent when there were none.</param>
public sealed record RetiredTrip(
    Trip Trip,
    ImmutableArray<Session> Sessions,
    ImmutableArray<Cdr> Cdrs,
    ImmutableArray<CdrPrice> Prices,
    ImmutableArray<BrokenLeg> Broken,
    ImmutableArray<Dispute>? Disputes = null)
{
    private const int SessionsMax = LegId.NumberMax * SessionId.AttemptMax;

    public static Codec<RetiredTrip> Codec { get; } = RecordCodec<RetiredTrip>.Versioned(1)
        .Field(1, "trip", x => x.Trip, Trip.Codec)
        .Field(2, "sessions", x => x.Sessions, Codecs.List(Session.Codec, 0, SessionsMax))
        .Field(3, "cdrs", x => x.Cdrs, Codecs.List(Cdr.Codec, 0, SessionsMax))
        .Field(4, "prices", x => x.Prices, Codecs.List(CdrPrice.Codec, 0, SessionsMax))
        .Field(5, "broken", x => x.Broken, Codecs.List(BrokenLeg.Codec, 0, LegId.NumberMax))
        .OptionalValue(6, "disputes", x => x.Disputes, Codecs.List(Dispute.Codec, 1, SessionsMax));
}

/// <summary>An ad hoc session with its CDR, as it left the state.</summary>
/// <param name="Reported">The report.</param>
/// <param name="Cdr">Its CDR.</param>
/// <param name="Price">The price breakdown, under an OCPI tariff.</param>
/// <param name="Dispute">The dispute or revocation, if there was one.</param>
public sealed record RetiredReport(
    ReportedSession Reported, Cdr Cdr, CdrPrice? Price, Dispute? Dispute)
{
    public static Codec<RetiredReport> Codec { get; } = RecordCodec<RetiredReport>.Versioned(1)
        .Field(1, "reported", x => x.Reported, ReportedSession.Codec)
        .Field(2, "cdr", x => x.Cdr, Cdr.Codec)
        .Optional(3, "price", x => x.Price, CdrPrice.Codec)
        .Optional(4, "dispute", x => x.Dispute, Dispute.Codec);
}

/// <summary>What a block let go of, as it was.</summary>
/// <param name="Trips">With their sessions, CDRs and broken legs.</param>
/// <param name="Periods">Final ones.</param>
/// <param name="Tariffs">Contents of price lists that nothing names any more.</param>
/// <param name="OcpiTariffs">The same in OCPI's full form.</param>
/// <param name="Reports">Ad hoc sessions.</param>
public sealed record RetiredRows(
    ImmutableArray<RetiredTrip> Trips,
    ImmutableArray<Period> Periods,
    ImmutableArray<Tariff> Tariffs,
    ImmutableArray<OcpiTariff> OcpiTariffs,
    ImmutableArray<RetiredReport> Reports)
{
    public static RetiredRows None { get; } = new([], [], [], [], []);

    /// <summary>The batch that the block archived, if any.</summary>
    public BatchContent? Batch { get; init; }

    /// <summary>The records of that batch. Unlike the others, they can come back.</summary>
    public ImmutableArray<ArchivedRecord> Archived { get; init; } = [];

    /// <summary>The trips that left the state, for good or into the archive.</summary>
    public IEnumerable<Trip> LeftTrips =>
        Trips.Select(each => each.Trip).Concat(Archived.Select(each => each.Trip).OfType<Trip>());

    /// <summary>The batches whose records have now left for good.</summary>
    public ImmutableArray<int> ExpiredBatches { get; init; } = [];
}
