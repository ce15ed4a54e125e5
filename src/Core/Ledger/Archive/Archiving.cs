using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Moves finished records out of the state, and forgets their batches when the records would have
/// left it anyway. It posts nothing: what the open period has yet to net stays in its sums.
/// </summary>
internal static class Archiving
{
    /// <summary>Steps of work for checking and encoding one record, besides its bytes.</summary>
    private const int RecordSteps = 20;

    private const int BytesPerStep = 128;

    private static ArchivePins<Digest> TariffPins =>
        new(Tables.ArchivedTariffs, Tables.ArchivedTariffsByBatch);

    private static ArchivePins<EvseId> EvsePins =>
        new(Tables.ArchivedEvses, Tables.ArchivedEvsesByBatch);

    /// <summary>Returns the numbers of the oldest and the newest batch that have not expired.
    /// </summary>
    public static (int First, int Last) Batches(Working state)
    {
        state.Of(Tables.NewestBatch).TryGet(Tables.OnlyRow, out int last);
        return (last - state.Of(Tables.Archive).Rows.Count + 1, last);
    }

    public static RetiredRows Run(Working state, BlockParts parts, RetiredRows retired)
    {
        if (!state.Edition.ArchivesRecords)
        {
            return retired;
        }

        bool isCrowded = IsCrowded(state);
        if ((!isCrowded && Batches(state).Last == 0)
            || !parts.Begin(state, TimerWork.All(TimerKind.Archiving)))
        {
            return retired;
        }

        ImmutableArray<int> expired = Expire(state);
        RetiredRows archived = isCrowded ? AddBatch(state, retired) : retired;
        parts.End();
        return expired.IsEmpty ? archived : archived with { ExpiredBatches = expired };
    }

    private static ImmutableSortedSet<Retirement> Queue(Working state) =>
        state.Parent.Of(Tables.Finished).Find(Tables.OnlyRow) ?? [];

    private static bool IsCrowded(Working state)
    {
        int threshold = state.Rules.ArchiveThreshold ?? ArchiveLimits.ThresholdDefault;
        return Queue(state) is var queue && queue.Count > threshold
            && queue[threshold].At <= state.Time
            && state.Parent.Of(Tables.Archive).Count < ArchiveLimits.BatchesMax;
    }

    private static ImmutableArray<int> Expire(Working state)
    {
        WorkingTable<int, ArchiveBatch> batches = state.Of(Tables.Archive);
        ImmutableArray<int> expired =
        [
            .. batches.Rows.Take(ArchiveLimits.ExpiringMax)
                .TakeWhile(row => RetiringQueues.IsDue(
                    state, row.Value.Periods.LastOrDefault(), row.Value.KeepUntil))
                .Select(row => row.Key),
        ];
        foreach (int number in expired)
        {
            batches.Remove(number);
        }

        int first = Batches(state).First;
        ArchivedIds.Release(state, first);
        ArchivedDue.Release(state);
        TariffPins.Release(state, first);
        EvsePins.Release(state, first);
        return expired;
    }

    private static RetiredRows AddBatch(Working state, RetiredRows retired)
    {
        int number = Batches(state).Last + 1;
        ClearingRows rows = ClearingRows.Of(state.Parent);
        List<(ArchivedRecord Record, byte[] Bytes)> batch = [];
        foreach (Retirement entry in Queue(state).TakeWhile(each => each.At <= state.Time))
        {
            if (batch.Count == ArchiveLimits.BatchRecordsMax
                || state.Work.Steps >= ArchiveLimits.BatchStepsMax)
            {
                break;
            }

            // It may have left the state for good in this block.
            if (RestoreRules.IsInState(state, entry.Trip)
                && ArchivedRecord.Of(rows, entry.Trip)! is var record
                && TryArchive(state, record, new ArchivePlace(number, batch.Count)) is { } bytes)
            {
                batch.Add((record, bytes));
            }
        }

        if (batch.Count == 0)
        {
            return retired;
        }

        BatchContent content = new(number, [.. batch.Select(each => each.Bytes)]);
        ImmutableArray<ArchivedRecord> records = [.. batch.Select(each => each.Record)];
        state.Of(Tables.NewestBatch).Put(Tables.OnlyRow, number);
        state.Of(Tables.Archive).Put(number, new ArchiveBatch(
            batch.Count,
            ArchiveBatch.RootOf(content.Records),
            records.Max(each => each.Leaves().Leaves.At),
            [.. records.SelectMany(x => x.StandingIn(x.OpenPeriod + 1).Periods).Distinct().Order()],
            Restored: []));
        return retired with { Batch = content, Archived = records };
    }

    /// <summary>Returns the record's bytes, or postpones it and returns null.</summary>
    private static byte[]? TryArchive(Working state, ArchivedRecord record, ArchivePlace place)
    {
        byte[] bytes = ArchivedRecord.Codec.Encode(record);
        state.Work.Add(RecordSteps + (bytes.Length / BytesPerStep));
        int writes = state.Writes;
        if (bytes.Length <= ArchiveLimits.RecordBytesMax
            && !IsStillRead(state, record)
            && record.WaitingClaims.All(claim => DueCdrs.Add(state, claim) is not null)
            && ArchivedIds.TryAdd(state, record.Id, place))
        {
            Remove(state, record, place.Batch);
            return bytes;
        }

        state.RollBackTo(writes);
        ArchiveQueue.Delay(state, record.Id, state.Time.UnixMs + ArchiveLimits.PostponedMs);
        return null;
    }

    /// <summary>Returns whether a rule may read the record without a transaction naming it.
    /// </summary>
    private static bool IsStillRead(Working state, ArchivedRecord record)
    {
        // One voucher with a distant deadline would keep its batch, and all later ones.
        long latestMs =
            state.Time.UnixMs + VoucherLimits.ExtraReportMs + ReportTimes.LongestMs(state);
        if (record.Reports.Any(each => each.KeepUntil.UnixMs > latestMs))
        {
            return true;
        }

        // A session that ran into the next reservation decides who pays if that one fails.
        if (record.Sessions.Any(session => state.Calendar.TryGet(session.Evse, out var bookings)
            && bookings.Length > 0 && bookings[0].Window.From < session.LastAt))
        {
            return true;
        }

        return record.WaitingClaims.Any() && !IsNettedByOpenPeriod(state, record);
    }

    /// <summary>Returns whether the open period nets its fees and credits, whatever happens.
    /// </summary>
    private static bool IsNettedByOpenPeriod(Working state, ArchivedRecord record)
    {
        if (PeriodClosing.RefuseWhileNetted(state, record.OpenPeriod - 1) is not null)
        {
            return false;
        }

        Dispute[] credits = [.. record.Disputes.Where(each => each.AwaitsNetting)];
        if (credits.Length == 0)
        {
            return true;
        }

        // Credit checks need a reversal until it is netted.
        if (credits.Any(each => each.AwaitsReversal))
        {
            return false;
        }

        // A refund can wait for the payment of the period that it corrects.
        bool mayWait = record.Disputes.Any(each => DueCredits.UnfinishedPeriods(state, each).Any());
        Period cut = state.Periods.Get(record.OpenPeriod) with { Until = state.Time };
        return !mayWait && credits.All(each => DueCredits.IsDue(state, each, cut));
    }

    private static void Remove(Working state, ArchivedRecord record, int batch)
    {
        foreach (Claim claim in record.DueClaims)
        {
            ArchivedDue.Count(state, claim, 1);
        }

        foreach (Session session in record.Sessions.Where(each => each.Backend is null))
        {
            PlugRules.Note(state, session);
        }

        foreach (Leg leg in record.Trip?.Legs ?? [])
        {
            TariffPins.Add(state, leg.Request.Tariff, batch);
            EvsePins.Add(state, leg.Request.Evse, batch);
        }

        foreach (ReportedSession reported in record.Reports)
        {
            TariffPins.Add(state, reported.Report.Tariff, batch);
        }

        if (record.Trip is { } trip
            && RetiringRules.TripLeaves(trip, RetiringRows.Of(state.Parent.Rows))
                is var (period, leaves))
        {
            RetiringQueues.Remove(state, period, leaves);
        }

        record.RemoveFrom(state);
        state.Of(Tables.ArchiveDelays).Remove(record.Id);
    }
}
