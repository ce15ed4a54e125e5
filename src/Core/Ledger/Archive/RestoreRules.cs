using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// RestoreRecord, and the rejection of other transactions that name an archived record. Any member
/// may restore any record, because another company's record can hide an ID.
/// </summary>
internal static class RestoreRules
{
    public static Outcome Apply(Working state, TransactionContext context, RestoreRecord body)
    {
        if (!state.Parent.Of(Tables.Archive).ContainsKey(body.Batch)
            || !state.Of(Tables.Archive).TryGet(body.Batch, out ArchiveBatch? batch))
        {
            return Outcome.Refused(ReasonCode.BatchUnknown, body.Batch);
        }

        // The bytes are decoded only after the root has shown that the rules wrote them.
        if (!batch.Contains(body.Position, body.Record, body.Path)
            || (ArchivedRecord.Codec.Decode(body.Record) is var record && record.Id != body.Id))
        {
            return Outcome.Refused(ReasonCode.ArchiveProofWrong, body.Position, body.Batch);
        }

        if (batch.Restored.Contains(body.Position))
        {
            return Outcome.Refused(ReasonCode.RestoredBefore, body.Position, body.Batch);
        }

        state.Parent.Of(Tables.RestoredCounts).TryGetValue(context.Sender, out long count);
        if (count >= ArchiveLimits.RestoredPerMemberMax)
        {
            return Outcome.Refused(
                ReasonCode.QuotaExceeded, context.Sender, ArchiveLimits.RestoredPerMemberMax,
                "restored records");
        }

        if (Restore(state, new ArchivePlace(body.Batch, body.Position), record))
        {
            state.Of(Tables.ArchiveDelays).Put(record.Id, new ArchiveDelay(
                new Timestamp(
                    state.Time.UnixMs + (ArchiveLimits.RestoredStaysMs * state.Clock.Factor)),
                context.Sender));
        }

        return Outcome.Applied;
    }

    /// <summary>
    /// Marks a record as restored, and puts its rows back. Returns false if it would have left the
    /// state by now, and then only marks it.
    /// </summary>
    public static bool Restore(Working state, ArchivePlace place, ArchivedRecord archived)
    {
        Invariant.Require(!IsInState(state, archived.Id), $"record {archived.Id} exists once");
        ArchiveBatch batch = state.Of(Tables.Archive).Get(place.Batch);
        state.Of(Tables.Archive).Put(
            place.Batch, batch with { Restored = batch.Restored.Add(place.Position).Sort() });
        (int period, Retirement leaves) = archived.Leaves();
        if (RetiringQueues.IsDue(state, period, leaves.At))
        {
            return false;
        }

        ArchivedRecord record = archived.StandingIn(DueCdrs.OpenNumber(state));
        foreach (Claim claim in record.WaitingClaims)
        {
            DueCdrs.Remove(state, claim);
        }

        foreach (Claim claim in record.DueClaims)
        {
            ArchivedDue.Count(state, claim, -1);
        }

        record.PutInto(state);
        state.Restored.Add(record.Id, record);
        return true;
    }

    public static bool IsInState(Working state, TripId id) => state.Trips.Contains(id)
        || state.Of(Tables.Reports).Contains(new SessionId(new LegId(id, 1), 1));

    /// <summary>Lists the places that must be restored before a rule can look for an ID.</summary>
    public static List<ArchivePlace> Find(Working state, TripId id) =>
        Archiving.Batches(state).Last == 0 || IsInState(state, id)
            ? []
            : ArchivedIds.Find(state, id);

    public static Outcome? RefuseArchived(Working state, Body body) =>
        state.Edition.ArchivesRecords
        && Archive.NamedBy(body) is { } id && Find(state, id) is [var place, ..]
            ? Outcome.Refused(ReasonCode.RecordArchived, place.Position, place.Batch)
            : null;
}
