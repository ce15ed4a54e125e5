using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The meter readings of one session in an archived record.</summary>
public sealed record ArchivedReadings(SessionId Session, SessionReadings Readings)
{
    public static Codec<ArchivedReadings> Codec { get; } = RecordCodec<ArchivedReadings>.Part()
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "readings", x => x.Readings, SessionReadings.Codec);
}

/// <summary>All rows of a trip, or of all attempts of a voucher, as they were in the state.
/// </summary>
/// <param name="Id">The trip, or the hash that stands for it in the IDs of a voucher.</param>
/// <param name="OpenPeriod">The period that was open. It nets what the record still owed.</param>
/// <param name="Trip">Absent for a voucher.</param>
/// <param name="Sessions">The sessions of a trip.</param>
/// <param name="Readings">Their readings.</param>
/// <param name="Reports">The reports of a voucher.</param>
/// <param name="Cdrs">The CDRs.</param>
/// <param name="Prices">Their breakdowns under an OCPI tariff.</param>
/// <param name="Broken">Legs with a penalty or a no-show fee.</param>
/// <param name="Disputes">Ended disputes and credits.</param>
public sealed record ArchivedRecord(
    TripId Id,
    int OpenPeriod,
    Trip? Trip,
    ImmutableArray<Session> Sessions,
    ImmutableArray<ArchivedReadings> Readings,
    ImmutableArray<ReportedSession> Reports,
    ImmutableArray<Cdr> Cdrs,
    ImmutableArray<CdrPrice> Prices,
    ImmutableArray<BrokenLeg> Broken,
    ImmutableArray<Dispute> Disputes)
{
    private const int RowsMax = LegId.NumberMax * (SessionId.AttemptMax + 1);

    public static Codec<ArchivedRecord> Codec { get; } = RecordCodec<ArchivedRecord>.Versioned(1)
        .Field(1, "id", x => x.Id, TripId.Codec)
        .Field(2, "openPeriod", x => x.OpenPeriod, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Optional(3, "trip", x => x.Trip, Trip.Codec)
        .Field(4, "sessions", x => x.Sessions, Codecs.List(Session.Codec, 0, RowsMax))
        .Field(5, "readings", x => x.Readings, Codecs.List(ArchivedReadings.Codec, 0, RowsMax))
        .Field(6, "reports", x => x.Reports, Codecs.List(ReportedSession.Codec, 0, RowsMax))
        .Field(7, "cdrs", x => x.Cdrs, Codecs.List(Cdr.Codec, 0, RowsMax))
        .Field(8, "prices", x => x.Prices, Codecs.List(CdrPrice.Codec, 0, RowsMax))
        .Field(9, "broken", x => x.Broken, Codecs.List(BrokenLeg.Codec, 0, RowsMax))
        .Field(10, "disputes", x => x.Disputes, Codecs.List(Dispute.Codec, 0, RowsMax));

    /// <summary>Penalties, fees and credits that wait for netting.</summary>
    internal IEnumerable<Claim> WaitingClaims => Broken.Where(x => x.IsOpen).Select(x => x.Claim)
        .Concat(Disputes.Where(x => x.AwaitsNetting).Select(x => x.Claim));

    /// <summary>Everything that <see cref="OpenPeriod"/> nets.</summary>
    internal IEnumerable<Claim> DueClaims => WaitingClaims
        .Concat(Cdrs.Where(x => x.DueIn == OpenPeriod).Select(PeriodRules.ClaimOf));

    /// <summary>The periods that its rows name.</summary>
    internal IEnumerable<int> Periods => Cdrs.Select(x => x.NettedBy)
        .Concat(Broken.Select(x => x.SettledIn))
        .Concat(Disputes.Select(x => x.SettledIn))
        .OfType<int>();

    /// <summary>The same rows as if they had stayed in the state until a period is open.</summary>
    public ArchivedRecord StandingIn(int openPeriod)
    {
        int? netted = OpenPeriod < openPeriod ? OpenPeriod : null;
        return this with
        {
            OpenPeriod = Math.Max(OpenPeriod, openPeriod),
            Cdrs = [.. Cdrs.Select(x => x.StandingIn(openPeriod))],
            Broken = [.. Broken.Select(x => x.IsOpen ? x with { SettledIn = netted } : x)],
            Disputes =
                [.. Disputes.Select(x => x.AwaitsNetting ? x with { SettledIn = netted } : x)],
        };
    }

    /// <summary>Returns the trip in the form that the history serves, or null for a voucher.
    /// </summary>
    public RetiredTrip? ToTrip() => Trip is null
        ? null
        : new(Trip, Sessions, Cdrs, Prices, Broken, Disputes.IsEmpty ? null : Disputes);

    /// <summary>Returns the voucher's sessions in the form that the history serves.</summary>
    public IEnumerable<RetiredReport> ToReports() => Reports.Zip(Cdrs, (reported, cdr) =>
        new RetiredReport(
            reported,
            cdr,
            Prices.FirstOrDefault(x => x.Session == cdr.Session),
            Disputes.FirstOrDefault(x => x.Session == (ChargeId)cdr.Session)));

    /// <summary>Collects the rows of an ID. Returns null if the state has none.</summary>
    public static ArchivedRecord? Of(LedgerState state, TripId id) =>
        Of(ClearingRows.Of(state), id);

    internal static ArchivedRecord? Of(ClearingRows rows, TripId id)
    {
        Trip? trip = rows.Trips.Find(id);
        LegId[] legs = trip is null ? [] : [.. trip.Legs.Select(leg => TripRules.IdOf(trip, leg))];
        SessionId[] sessions = trip is null
            ? [.. Vouchers.Attempts(rows.Reports.ContainsKey, id)]
            : [.. trip.Legs.SelectMany(leg => Enumerable.Range(1, leg.Attempt)
                .Select(attempt => new SessionId(TripRules.IdOf(trip, leg), attempt)))];
        if (trip is null && sessions.Length == 0)
        {
            return null;
        }

        return new ArchivedRecord(
            id,
            rows.OpenPeriod,
            trip,
            Find(rows.Sessions, sessions),
            [
                .. sessions.Where(rows.Readings.ContainsKey)
                    .Select(each => new ArchivedReadings(each, rows.Readings[each])),
            ],
            Find(rows.Reports, sessions),
            Find(rows.Cdrs, sessions),
            Find(rows.Prices, sessions),
            Find(rows.BrokenLegs, legs),
            Find(
                rows.Disputes,
                [.. legs.Select(x => (ChargeId)x), .. sessions.Select(x => (ChargeId)x)]));
    }

    /// <summary>Returns when it would leave the state once its open period has netted it.</summary>
    internal (int Period, Retirement Leaves) Leaves()
    {
        ArchivedRecord netted = StandingIn(OpenPeriod + 1);
        RetiringRows rows = new(
            netted.Cdrs.ToImmutableSortedDictionary(x => x.Session, x => x),
            netted.Broken.ToImmutableSortedDictionary(x => x.Leg, x => x),
            netted.Disputes.ToImmutableSortedDictionary(x => x.Session, x => x),
            Reports.Zip(Cdrs).ToImmutableSortedDictionary(x => x.Second.Session, x => x.First));
        return (Trip is null
            ? RetiringReports.Leaves(Id, rows)
            : RetiringRules.TripLeaves(Trip, rows))!.Value;
    }

    internal void PutInto(Working state) => Write(state, isPut: true);

    internal void RemoveFrom(Working state) => Write(state, isPut: false);

    private static ImmutableArray<TValue> Find<TKey, TValue>(
        ImmutableSortedDictionary<TKey, TValue> rows, TKey[] keys)
        where TKey : notnull
        where TValue : class =>
        [.. keys.Select(key => rows.Find(key)).OfType<TValue>()];

    private void Write(Working state, bool isPut)
    {
        Each(Tables.Trips, Trip is null ? [] : [(Id, Trip)]);
        Each(Tables.Sessions, Sessions.Select(x => (x.Id, x)));
        Each(Tables.Readings, Readings.Select(x => (x.Session, x.Readings)));
        Each(Tables.Reports, Reports.Zip(Cdrs, (x, cdr) => (cdr.Session, x)));
        Each(Tables.Cdrs, Cdrs.Select(x => (x.Session, x)));
        Each(Tables.CdrPrices, Prices.Select(x => (x.Session, x)));
        Each(Tables.BrokenLegs, Broken.Select(x => (x.Leg, x)));
        Each(Tables.Disputes, Disputes.Select(x => (x.Session, x)));
        Each(Tables.OpenPenalties, Broken.Where(x => x.IsOpen).Select(x => (x.Leg, true)));
        Each(
            Tables.OpenCredits,
            Disputes.Where(x => x.AwaitsNetting).Select(x => (x.Session, true)));

        void Each<TKey, TValue>(Table<TKey, TValue> table, IEnumerable<(TKey, TValue)> rows)
            where TKey : notnull
        {
            foreach ((TKey key, TValue value) in rows)
            {
                if (isPut)
                {
                    state.Of(table).Put(key, value);
                }
                else
                {
                    state.Of(table).Remove(key);
                }
            }
        }
    }
}
