using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What nodes need to know about the archive.</summary>
public static class Archive
{
    /// <summary>Returns the number of the newest batch ever archived, or 0.</summary>
    public static int NewestBatch(LedgerState state) =>
        state.Of(Tables.NewestBatch).GetValueOrDefault(Tables.OnlyRow);

    /// <summary>
    /// Lists the places that may hold a record. It is empty if the record is in the state, never
    /// existed or has expired. Rarely, a place holds another record with a similar ID.
    /// </summary>
    public static IReadOnlyList<ArchivePlace> Find(LedgerState state, TripId id) =>
        NewestBatch(state) == 0 ? [] : RestoreRules.Find(new Working(state, state.Time), id);

    /// <summary>
    /// Returns a state for reading in which some records are restored. Its root and its indexes do
    /// not include them, so it must not be stored, proven or used as the parent of a block.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="records">Records with their places. Outdated ones are skipped.</param>
    public static LedgerState View(
        LedgerState state, IEnumerable<(ArchivePlace Place, ArchivedRecord Record)> records)
    {
        Working view = new(state, state.Time);
        foreach ((ArchivePlace place, ArchivedRecord record) in records)
        {
            if (view.Of(Tables.Archive).TryGet(place.Batch, out ArchiveBatch? batch)
                && !batch.Restored.Contains(place.Position))
            {
                RestoreRules.Restore(view, place, record);
            }
        }

        return view.Writes == 0 ? state : state.With(view.ReadRows(), state.Tree);
    }

    /// <summary>Returns the trip or voucher that a transaction's rule looks for, if any.</summary>
    public static TripId? NamedBy(Body body) => body switch
    {
        ProposeTrip each => each.Replaces,
        AnswerLeg each => each.Leg.Trip,
        CancelTrip each => each.Trip,
        SnoozeTrip each => each.Trip,
        BreakLeg each => each.Break.Leg.Trip,
        ExtendLeg each => each.Leg.Trip,
        MoveLeg each => each.Leg.Trip,
        StartSession each => each.Start.Session.Leg.Trip,
        ReportMeter each => each.Reading.Session.Leg.Trip,
        EndSession each => each.End.Session.Leg.Trip,
        ReportCharge each => each.Session.Leg.Trip,
        RevokeCharge each => each.Session.Leg.Trip,
        UseLeg each => each.Leg.Trip,
        ReportLeg each => each.Session.Leg.Trip,
        AcknowledgeCdr each => each.Session.Leg.Trip,
        AcceptCdr each => each.Session.Leg.Trip,
        DisputeCdr each => each.Session.Leg.Trip,
        WithdrawDispute each => each.Session.Leg.Trip,
        CreditCdr each => each.Session.Leg.Trip,
        UpholdCdr each => each.Session.Leg.Trip,
        VoteDispute each => each.Session.Leg.Trip,
        _ => null,
    };
}
