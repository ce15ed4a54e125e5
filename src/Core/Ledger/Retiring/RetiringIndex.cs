using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Keeps the indexes of what may leave the state in step with the rows, once at the end of each
/// block, so that no rule has to think of it. <see cref="Indexes"/> computes the same from nothing.
/// </summary>
internal static class RetiringIndex
{
    public static void Update(Working state)
    {
        SortedSet<int> periods = [.. state.Periods.Changes.Select(row => row.Key)];
        SortedDictionary<int, int> claims = [];
        Count(claims, state.Cdrs, cdr => cdr.NettedBy);
        Count(claims, state.Of(Tables.BrokenLegs), broken => broken.SettledIn);
        Count(claims, state.Of(Tables.Disputes), dispute => dispute.SettledIn);

        CountBatches(claims, state);
        foreach ((int number, int more) in claims)
        {
            Add(state.Of(Tables.PeriodClaims), number, more);
            periods.Add(number);
        }

        KeepReopened(state);
        UpdateTrips(state);
        RetiringReports.UpdateQueues(state);
        UpdatePeriods(state, periods);
        UpdateLegs(state);
        UpdateTariffs(state);
        UpdateEvses(state);
    }

    /// <summary>Lists the tariff contents that this block added.</summary>
    public static IEnumerable<Digest> ChangedContents(Working state) =>
        state.Tariffs.Changes.Where(row => row.IsNow).Select(row => row.Key)
            .Concat(state.OcpiTariffs.Changes.Where(row => row.IsNow).Select(row => row.Key));

    public static bool HasContent(Working state, Digest hash) =>
        state.Tariffs.Contains(hash) || state.OcpiTariffs.Contains(hash);

    /// <summary>A trip that was about to leave stays for a dispute or a late CDR.</summary>
    private static void KeepReopened(Working state)
    {
        RetiringRows before = RetiringRows.Of(state.Parent.Rows);
        IEnumerable<LegId> legs = state.Of(Tables.Disputes).Changes.Select(row => row.Key.Leg)
            .Concat(state.Cdrs.Changes.Where(row => !row.Was).Select(row => row.Key.Leg));
        foreach (LegId id in legs)
        {
            if (state.Parent.Trips.TryGetValue(id.Trip, out Trip? trip)
                && RetiringRules.TripLeaves(trip, before) is var (period, leaves))
            {
                RetiringQueues.Remove(state, period, leaves);
            }
        }
    }

    private static void UpdateTrips(Working state)
    {
        RetiringRows rows = RetiringRows.Of(state);
        Update(state.Trips, id => id);
        Update(state.Cdrs, id => id.Leg.Trip);
        Update(state.Of(Tables.BrokenLegs), id => id.Trip);
        Update(state.Of(Tables.Disputes), id => id.Leg.Trip);

        void Update<TKey, TValue>(WorkingTable<TKey, TValue> table, Func<TKey, TripId> tripOf)
            where TKey : notnull
        {
            TripId? last = null;
            foreach (RowChange<TKey, TValue> row in table.Changes)
            {
                TripId id = tripOf(row.Key);
                if (id != last && state.Trips.TryGet(id, out Trip? trip)
                    && RetiringRules.TripLeaves(trip, rows) is var (period, leaves))
                {
                    RetiringQueues.Add(state, period, leaves);
                }

                last = id;
            }
        }
    }

    private static void UpdatePeriods(Working state, SortedSet<int> periods)
    {
        foreach (int number in periods)
        {
            if (state.Periods.TryGet(number, out Period? period)
                && !state.Of(Tables.PeriodClaims).Contains(number)
                && RetiringRules.PeriodLeaves(period) is { } at)
            {
                RetiringQueues.Add(state, 0, new Retirement(at, number, default));
            }
        }
    }

    private static void UpdateLegs(Working state)
    {
        foreach (RowChange<TripId, Trip> row in state.Trips.Changes)
        {
            ImmutableArray<Leg> before = row.Before?.Legs ?? default;
            ImmutableArray<Leg> now = row.Now?.Legs ?? default;
            // A trip's legs stay what they are, unless another choice came while it waited.
            if (before.IsDefault || now.IsDefault
                || !before.Select(leg => leg.Request).SequenceEqual(now.Select(leg => leg.Request)))
            {
                Count(state, now, 1);
                Count(state, before, -1);
            }
        }
    }

    private static void Count(Working state, ImmutableArray<Leg> legs, int more)
    {
        foreach (Leg leg in legs.IsDefault ? [] : legs)
        {
            Pin(state, leg.Request.Tariff, more);
            Add(state.Of(Tables.EvseLegs), leg.Request.Evse, more);
            UpdateEvse(state, leg.Request.Evse);
        }
    }

    private static void CountBatches(SortedDictionary<int, int> claims, Working state)
    {
        foreach (RowChange<int, ArchiveBatch> row in state.Of(Tables.Archive).Changes)
        {
            foreach (int period in row.Was == row.IsNow ? [] : (row.Now ?? row.Before)!.Periods)
            {
                claims[period] = claims.GetValueOrDefault(period) + (row.IsNow ? 1 : -1);
            }
        }
    }

    private static void UpdateEvses(Working state)
    {
        foreach (RowChange<EvseId, int> row in state.Of(Tables.ArchivedEvses).Changes)
        {
            Add<EvseId>(state.Of(Tables.EvseLegs), row.Key, CountOf(row));
            UpdateEvse(state, row.Key);
        }

        foreach (RowChange<EvseId, Evse> row in state.Evses.Changes)
        {
            UpdateEvse(state, row.Key);
        }
    }

    private static void UpdateEvse(Working state, EvseId id)
    {
        if (state.Evses.TryGet(id, out Evse? evse) && evse.IsWithdrawn
            && !state.Of(Tables.EvseLegs).Contains(id))
        {
            state.Of(Tables.LooseEvses).Put(id, true);
        }
        else
        {
            state.Of(Tables.LooseEvses).Remove(id);
        }
    }

    private static void UpdateTariffs(Working state)
    {
        foreach (RowChange<TariffId, Digest> row in state.TariffHashes.Changes)
        {
            Pin(state, row.IsNow ? row.Now : null, 1);
            Pin(state, row.Was ? row.Before : null, -1);
        }

        foreach (RowChange<SessionId, ReportedSession> row in state.Of(Tables.Reports).Changes)
        {
            Pin(state, row.Now?.Report.Tariff, 1);
            Pin(state, row.Before?.Report.Tariff, -1);
        }

        foreach (RowChange<Digest, int> row in state.Of(Tables.ArchivedTariffs).Changes)
        {
            Pin(state, row.Key, CountOf(row));
        }

        // A content that was published and replaced in this block never had a pin.
        foreach (Digest hash in ChangedContents(state))
        {
            MarkLoose(state, hash);
        }
    }

    private static void Count<TKey, TValue>(
        SortedDictionary<int, int> claims,
        WorkingTable<TKey, TValue> table,
        Func<TValue, int?> settledIn)
        where TKey : notnull
        where TValue : class
    {
        foreach (RowChange<TKey, TValue> row in table.Changes)
        {
            int? before = row.Before is { } was ? settledIn(was) : null;
            int? now = row.Now is { } has ? settledIn(has) : null;
            if (before == now)
            {
                continue;
            }

            if (now is { } more)
            {
                claims[more] = claims.GetValueOrDefault(more) + 1;
            }

            if (before is { } less)
            {
                claims[less] = claims.GetValueOrDefault(less) - 1;
            }
        }
    }

    private static int CountOf<TKey>(RowChange<TKey, int> row) =>
        (row.IsNow ? 1 : 0) - (row.Was ? 1 : 0);

    private static void Pin(Working state, Digest? tariff, int more)
    {
        if (tariff is not { } hash)
        {
            return;
        }

        Add(state.Of(Tables.TariffPins), hash, more);
        MarkLoose(state, hash);
    }

    private static void MarkLoose(Working state, Digest hash)
    {
        if (state.Of(Tables.TariffPins).Contains(hash) || !HasContent(state, hash))
        {
            state.Of(Tables.LooseTariffs).Remove(hash);
        }
        else
        {
            state.Of(Tables.LooseTariffs).Put(hash, true);
        }
    }

    /// <summary>Counts up or down; a count of zero has no row.</summary>
    private static void Add<TKey>(WorkingTable<TKey, int> counts, TKey? key, int more)
        where TKey : struct
    {
        if (key is { } counted)
        {
            int count = more + (counts.TryGet(counted, out int before) ? before : 0);
            Invariant.Require(count >= 0, $"{counted} is counted as often as it is named");
            if (count == 0)
            {
                counts.Remove(counted);
            }
            else
            {
                counts.Put(counted, count);
            }
        }
    }
}
