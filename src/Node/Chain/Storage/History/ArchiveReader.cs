using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// Reads archived records. Code that decides about a finished session asks for a view of the state
/// that contains it, so that it never takes an archived CDR for one that was not reported.
/// </summary>
/// <param name="index">Holds the batches. Null where nothing is ever archived.</param>
public sealed class ArchiveReader(HistoryIndex? index)
{
    public static ArchiveReader None { get; } = new(null);

    /// <summary>
    /// Returns the state with a trip or voucher in it, if that is archived. Returns null if this
    /// node does not have its batch yet.
    /// </summary>
    public LedgerState? TryInclude(LedgerState state, TripId? id)
    {
        List<(ArchivePlace, ArchivedRecord)> found = [];
        foreach (ArchivePlace place in id is { } named ? Archive.Find(state, named) : [])
        {
            if (Read(place.Batch, db => ArchiveRows.Read(db, place)) is not { } record)
            {
                index?.WantedBatches.Writer.TryWrite(place.Batch);
                return null;
            }

            found.Add((place, record));
        }

        return found.Count == 0 ? state : Archive.View(state, found);
    }

    /// <summary>Like <see cref="TryInclude"/>, but a missing batch leaves the record out.</summary>
    public LedgerState Include(LedgerState state, TripId? id) => TryInclude(state, id) ?? state;

    /// <summary>Lists the archived records that had a CDR or a fee at an EVSE during a time.
    /// </summary>
    /// <returns>Their current versions, and the state with them in it.</returns>
    public (LedgerState View, ArchivedRecord[] Records) FindAt(
        LedgerState state, EvseId evse, TimeWindow time)
    {
        if (state.Of(Tables.Archive).IsEmpty
            || Read(Archive.NewestBatch(state), db => ArchiveRows.ReadAt(db, evse, time))
                is not [_, ..] found)
        {
            return (state, []);
        }

        // A restored record is listed too, because no effect tells its readers that it is back.
        LedgerState view = Archive.View(state, found);
        return (view, [
            .. found.Select(each => each.Record.Id).Distinct()
                .Select(id => ArchivedRecord.Of(view, id)).OfType<ArchivedRecord>()]);
    }

    /// <summary>Returns whether batches are missing, so that <see cref="FindAt"/> can miss records.
    /// </summary>
    public bool HasGaps(LedgerState state) => ListMissing(state).Count > 0;

    /// <summary>Returns a batch, or null if this node lacks it.</summary>
    public BatchContent? ReadBatch(int batch) =>
        Read(batch, db => ArchiveRows.ReadBatch(db, batch));

    /// <summary>
    /// Lists the places of all versions of a record, newest first. Returns null if this node lacks
    /// the batch that may hold the current one.
    /// </summary>
    public List<ArchivePlace>? ListVersions(LedgerState state, TripId id)
    {
        int last = Archive.NewestBatch(state);
        if (Archive.Find(state, id).Any(x => Read(x.Batch, db => ArchiveRows.Read(db, x)) is null))
        {
            return null;
        }

        var versions = last == 0 ? null : Read(last, db => ArchiveRows.ReadVersions(db, id, last));
        return versions?.ConvertAll(each => each.Place) ?? [];
    }

    /// <summary>Lists the gaps among the batches that have not expired, oldest first.</summary>
    internal List<MissingBlocks> ListMissing(LedgerState state)
    {
        int last = Archive.NewestBatch(state);
        int first = last - state.Of(Tables.Archive).Count + 1;
        WaitFor(last);
        return index?.Holes(HistoryPart.Batches, last, first) ?? [];
    }

    /// <summary>Returns a record's version in the archive as it stands in a state, or null.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="id">The trip or voucher.</param>
    /// <param name="filter">Tells apart vouchers that had the same ID at different times.</param>
    /// <returns>The record, and whether a restore has made it outdated or its batch has expired.
    /// </returns>
    internal (ArchivedRecord? Record, bool IsPast) FindNewest(
        LedgerState state, TripId id, Predicate<ArchivedRecord> filter)
    {
        int last = Archive.NewestBatch(state);
        var versions = last == 0 ? null : Read(last, db => ArchiveRows.ReadVersions(db, id, last));
        if (versions?.Find(each => filter(each.Record)) is not (var place, { } record))
        {
            return (null, true);
        }

        bool isPast = !IsCurrent(state, place);

        // A newer version can be in a batch that this node lacks.
        bool isOutdated = isPast
            && Archive.Find(state, id).Any(newer => !versions.Exists(x => x.Place == newer));
        return (isOutdated ? null : record.StandingIn(state.OpenPeriodNumber), isPast);
    }

    private static bool IsCurrent(LedgerState state, ArchivePlace place) =>
        state.Of(Tables.Archive).GetValueOrDefault(place.Batch)?.Restored.Contains(place.Position)
            == false;

    private T? Read<T>(int batch, Func<SqliteConnection, T?> query)
        where T : class
    {
        WaitFor(batch);
        return index?.Read(query);
    }

    // The index is written behind the ledger.
    private void WaitFor(int batch)
    {
        if (index is not null && batch > index.NewestBatch)
        {
            index.WaitForBatch(batch);
        }
    }
}
