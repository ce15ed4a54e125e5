using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A record is not archived before a time.</summary>
/// <param name="Until">The time.</param>
/// <param name="RestoredBy">The member whose quota it uses, if it was restored.</param>
public sealed record ArchiveDelay(Timestamp Until, CompanyId? RestoredBy)
{
    public static Codec<ArchiveDelay> Codec { get; } = RecordCodec<ArchiveDelay>.Versioned(1)
        .Field(1, "until", x => x.Until, Timestamp.Codec)
        .OptionalValue(2, "restoredBy", x => x.RestoredBy, CompanyId.Codec);
}

/// <summary>The finished records in the state, in the order in which they are archived.</summary>
internal static class ArchiveQueue
{
    /// <summary>Moves the entries of the records that a block changed.</summary>
    public static void Update(Working state)
    {
        DelayTrips(state);
        WorkingTable<TripId, ArchiveDelay> delays = state.Of(Tables.ArchiveDelays);
        foreach (RowChange<TripId, ArchiveDelay> row in delays.Changes)
        {
            CountRestored(state, row.Now, 1);
            CountRestored(state, row.Before, -1);
        }

        TripId[] changed =
        [
            .. state.Trips.Changes.Select(row => row.Key)
                .Union(state.Cdrs.Changes.Select(row => row.Key.Leg.Trip))
                .Union(state.Of(Tables.BrokenLegs).Changes.Select(row => row.Key.Trip))
                .Union(state.Of(Tables.Disputes).Changes.Select(row => row.Key.Leg.Trip))
                .Union(delays.Changes.Select(row => row.Key)),
        ];
        if (changed.Length == 0)
        {
            return;
        }

        (ClearingRows before, ClearingRows now) =
            (ClearingRows.Of(state.Parent), ClearingRows.Of(state));
        foreach (TripId id in changed)
        {
            if (EntryOf(before, state.Parent.Of(Tables.ArchiveDelays), id) is { } old)
            {
                SortedSets.Remove(state.Of(Tables.Finished), Tables.OnlyRow, old);
            }

            if (EntryOf(now, delays.Rows, id) is { } entry)
            {
                SortedSets.Add(state.Of(Tables.Finished), Tables.OnlyRow, entry);
            }
        }
    }

    public static IEnumerable<KeyValuePair<int, ImmutableSortedSet<Retirement>>> Derive(
        StateRows state)
    {
        ClearingRows rows = ClearingRows.Of(state, state.Of(Tables.Periods).Keys.LastOrDefault());
        return SortedSets.Of(rows.Trips.Keys
            .Concat(rows.Reports.Keys.Where(id => id.Attempt == 1).Select(id => id.Leg.Trip))
            .Select(id => EntryOf(rows, state.Of(Tables.ArchiveDelays), id))
            .OfType<Retirement>()
            .Select(entry => (Tables.OnlyRow, entry)));
    }

    public static IEnumerable<KeyValuePair<CompanyId, long>> DeriveRestored(StateRows rows) =>
        Sums.Of(rows.Of(Tables.ArchiveDelays).Values
            .Select(delay => delay.RestoredBy).OfType<CompanyId>().Select(each => (each, 1L)));

    /// <summary>Keeps a record in the state until a time at least.</summary>
    public static void Delay(Working state, TripId id, long untilMs)
    {
        state.Of(Tables.ArchiveDelays).TryGet(id, out ArchiveDelay? before);
        if (!(before?.Until.UnixMs >= untilMs))
        {
            state.Of(Tables.ArchiveDelays).Put(id, new(new Timestamp(untilMs), before?.RestoredBy));
        }
    }

    /// <summary>A trip records neither its cancellation nor a replacement that is undecided.
    /// </summary>
    private static void DelayTrips(Working state)
    {
        foreach (RowChange<TripId, Trip> row in
            state.Edition.ArchivesRecords ? state.Trips.Changes : [])
        {
            if (row is { Was: true, Now.State: TripState.Canceled or TripState.Partial })
            {
                Delay(state, row.Key, state.Time.UnixMs + ArchiveLimits.TripStaysMs);
            }

            if (row.Now is { State: TripState.Waiting or TripState.Held, Replaces: { } replaced }
                && state.Trips.Contains(replaced))
            {
                Delay(state, replaced, row.Now.DecideBy.UnixMs + ArchiveLimits.TripStaysMs);
            }
        }
    }

    private static void CountRestored(Working state, ArchiveDelay? delay, int more)
    {
        if (delay?.RestoredBy is { } company)
        {
            Sums.Add(state.Of(Tables.RestoredCounts), company, more);
        }
    }

    private static Retirement? EntryOf(
        ClearingRows rows, ImmutableSortedDictionary<TripId, ArchiveDelay> delays, TripId id)
    {
        if (rows.Trips.Find(id)?.State
            is TripState.Waiting or TripState.Held or TripState.Confirmed)
        {
            return null;
        }

        if (ArchivedRecord.Of(rows, id) is not { } record || !IsFinished(record))
        {
            return null;
        }

        long delayedMs = delays.Find(id)?.Until.UnixMs ?? 0;
        return new Retirement(new Timestamp(Math.Max(ReadyMs(record), delayedMs)), 0, id);
    }

    // Sessions under a standing voucher stay, because they count against its total.
    private static bool IsFinished(ArchivedRecord record) =>
        record.Cdrs.All(cdr => cdr.NettedBy is not null || cdr.State == CdrState.Credited)
        && !record.Disputes.Any(dispute => dispute.IsOpen)
        && record.Reports.All(each => each.Report.Voucher.Voucher.Standing is null);

    private static long ReadyMs(ArchivedRecord record)
    {
        long lastMs = record.Cdrs.Select(cdr => cdr.AcceptedAt ?? cdr.IssuedAt)
            .Concat(record.Disputes.Select(dispute => dispute.EndedAt ?? dispute.At))
            .Concat(record.Broken.Select(broken => broken.OpenSince))
            .Concat(record.Sessions.Select(session => session.LastAt))
            .Concat(record.Trip?.Legs
                .Where(leg => leg.State is LegState.Fulfilled or LegState.Unused or LegState.Broken)
                .Select(leg => leg.Request.Window.Until) ?? [])
            .Append(record.Trip?.DecideBy ?? default)
            .Max(time => time.UnixMs);
        return lastMs + (record.Trip is null ? 0 : ArchiveLimits.TripStaysMs);
    }
}
