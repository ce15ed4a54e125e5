using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>What one company has in the state.</summary>
/// <param name="Locations">Its locations.</param>
/// <param name="Tariffs">Its tariff IDs.</param>
/// <param name="Evses">Its EVSEs, including withdrawn ones that a trip still names.</param>
/// <param name="Legs">Legs of its drivers' trips, including the choices of waiting ones.</param>
/// <param name="Published">Its EVSEs that are not withdrawn.</param>
/// <param name="OpenTrips">Trips that have not ended, as their eMSP or as one of their CPOs.
/// </param>
/// <param name="Reports">The ad hoc sessions that it reported as their CPO.</param>
public sealed record Footprint(
    int Locations,
    int Tariffs,
    int Evses,
    int Legs,
    ImmutableSortedSet<EvseId> Published,
    ImmutableSortedSet<TripId> OpenTrips,
    int Reports = 0)
{
    public static Codec<Footprint> Codec { get; } = RecordCodec<Footprint>.Versioned(1)
        .Field(1, "locations", x => x.Locations, Codecs.Int(0, int.MaxValue))
        .Field(2, "tariffs", x => x.Tariffs, Codecs.Int(0, int.MaxValue))
        .Field(3, "evses", x => x.Evses, Codecs.Int(0, int.MaxValue))
        .Field(4, "legs", x => x.Legs, Codecs.Int(0, int.MaxValue))
        .Field(5, "published", x => x.Published, SortedSets.CodecOf(EvseId.Codec))
        .Field(6, "openTrips", x => x.OpenTrips, SortedSets.CodecOf(TripId.Codec))
        .Field(7, "reports", x => x.Reports, Codecs.Int(0, int.MaxValue));

    internal static Footprint None { get; } = new(0, 0, 0, 0, [], []);

    internal bool IsNone => Locations + Tariffs + Evses + Legs + Reports + OpenTrips.Count == 0;
}

/// <summary>Keeps the index of <see cref="Footprint"/>s, once at the end of each block.</summary>
internal static class Footprints
{
    /// <summary>Returns what the company had before this block.</summary>
    public static Footprint Of(Working state, CompanyId company) =>
        state.Parent.Of(Tables.Footprints).TryGetValue(company, out Footprint? footprint)
            ? footprint
            : Footprint.None;

    public static void Update(Working state)
    {
        Sums sums = new(company => Of(state, company));
        Update(state.Locations, (id, _, sign) => sums.Add(id, sign));
        Update(state.TariffHashes, (id, _, sign) => sums.Add(id, sign));
        Update(state.Evses, (_, evse, sign) => sums.Add(evse, sign), evse => evse.IsWithdrawn);
        Update(state.Trips, (_, trip, sign) => sums.Add(trip, sign), StageOf);
        Update(state.Of(Tables.Reports), (_, reported, sign) => sums.Add(reported, sign));
        foreach ((CompanyId company, Footprint footprint) in sums.Changed)
        {
            if (footprint.IsNone)
            {
                state.Of(Tables.Footprints).Remove(company);
            }
            else
            {
                state.Of(Tables.Footprints).Put(company, footprint);
            }
        }
    }

    public static IEnumerable<KeyValuePair<CompanyId, Footprint>> Derive(StateRows rows)
    {
        Sums sums = new(_ => Footprint.None);
        foreach (LocationId id in rows.Of(Tables.Locations).Keys)
        {
            sums.Add(id, 1);
        }

        foreach (TariffId id in rows.Of(Tables.TariffHashes).Keys)
        {
            sums.Add(id, 1);
        }

        foreach (Evse evse in rows.Of(Tables.Evses).Values)
        {
            sums.Add(evse, 1);
        }

        foreach (Trip trip in rows.Of(Tables.Trips).Values)
        {
            sums.Add(trip, 1);
        }

        foreach (ReportedSession reported in rows.Of(Tables.Reports).Values)
        {
            sums.Add(reported, 1);
        }

        return sums.Changed;
    }

    private static void Update<TKey, TValue>(
        WorkingTable<TKey, TValue> table, Action<TKey, TValue, int> add)
        where TKey : notnull => Update(table, add, _ => true);

    /// <summary>Counts a row again when it came, went, or changed in what is counted.</summary>
    private static void Update<TKey, TValue, TCounted>(
        WorkingTable<TKey, TValue> table,
        Action<TKey, TValue, int> add,
        Func<TValue, TCounted> counted)
        where TKey : notnull
        where TCounted : struct
    {
        foreach (RowChange<TKey, TValue> row in table.Changes)
        {
            if (row.Was && row.IsNow && counted(row.Before!).Equals(counted(row.Now!)))
            {
                continue;
            }

            if (row.Was)
            {
                add(row.Key, row.Before!, -1);
            }

            if (row.IsNow)
            {
                add(row.Key, row.Now!, 1);
            }
        }
    }

    private static TripState StageOf(Trip trip) =>
        trip.State == TripState.Confirmed ? TripState.Held : trip.State;

    private sealed class Sums(Func<CompanyId, Footprint> before)
    {
        public SortedDictionary<CompanyId, Footprint> Changed { get; } = [];

        public void Add(LocationId id, int sign) =>
            Change(id.Company, sum => sum with { Locations = sum.Locations + sign });

        public void Add(TariffId id, int sign) =>
            Change(id.Company, sum => sum with { Tariffs = sum.Tariffs + sign });

        public void Add(ReportedSession reported, int sign) =>
            Change(reported.Report.Evse.Company, sum => sum with { Reports = sum.Reports + sign });

        public void Add(Evse evse, int sign)
        {
            EvseId id = evse.Published.Evse;
            Change(id.Company, sum => sum with
            {
                Evses = sum.Evses + sign,
                Published = evse.IsWithdrawn ? sum.Published : With(sum.Published, id, sign),
            });
        }

        public void Add(Trip trip, int sign)
        {
            int legs = trip.Legs.Length * (1 + (trip.Waiting?.Others.Length ?? 0));
            Change(trip.Home, sum => sum with { Legs = sum.Legs + (sign * legs) });
            IEnumerable<CompanyId> parties = StageOf(trip) switch
            {
                TripState.Waiting => [trip.Home],
                TripState.Held => trip.Legs.Select(leg => leg.Owner).Append(trip.Home),
                _ => [],
            };
            foreach (CompanyId party in parties)
            {
                Change(party, sum => sum with { OpenTrips = With(sum.OpenTrips, trip.Id, sign) });
            }
        }

        private static ImmutableSortedSet<T> With<T>(ImmutableSortedSet<T> set, T item, int sign) =>
            sign > 0 ? set.Add(item) : set.Remove(item);

        private void Change(CompanyId company, Func<Footprint, Footprint> change) =>
            Changed[company] = change(Changed.GetValueOrDefault(company) ?? before(company));
    }
}
