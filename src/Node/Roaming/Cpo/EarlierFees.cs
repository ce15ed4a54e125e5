using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Knows which fees the node has checked before its data began to record them.</summary>
internal sealed class EarlierFees(NodeStore store, CompanyId self)
{
    /// <summary>Whether an earlier release had late sessions left to compare with fees.</summary>
    public bool HasPendingChecks =>
        store.Read(db => db.Number("SELECT count(*) FROM cpo_fee_checks")) > 0;

    /// <summary>Returns the follower's first place.</summary>
    public FeePlace Begin(LedgerState state, Timestamp now)
    {
        // A standby is upgraded first, and the earlier release checks fees until the handover.
        long height = Math.Max(
            store.Read(db => db.Number("SELECT ifnull(max(upgrade_height), 0) FROM cpo_fee_place")),
            store.ReadMeta(MetaRecord.HandoverKey) is { } bytes ? BitConverter.ToInt64(bytes) : 0);
        if (height == 0)
        {
            return new(now, IsUpgrade: false, state.Genesis.Draft.Time, 0);
        }

        // Shipped events bring the data forward, but not its blocks.
        Timestamp restored = store.Holds.Restore is { } restore && restore.DataAt < restore.At
            ? state.Clock.ToLedger(new(restore.DataAt.ToUnixTimeMilliseconds()))
            : default;
        Timestamp tip =
            store.Chain.ReadBlock(height) is { } block ? BlockView.Of(block).Seal.Time : state.Time;
        return new(new[] { tip, restored }.Max(), IsUpgrade: true, state.Genesis.Draft.Time, 0);
    }

    /// <summary>Returns whether a fee without a watch was checked; null if that is not known yet.
    /// </summary>
    public bool? WasChecked(HistoryView history, FeePlace place, NoShowFee fee) =>
        fee.Booked.At > place.Since ? false
        : place.IsUpgrade ? !IsInLostTime(history.State, fee)
        : history.State.Time < place.Since ? null
        : HasOutlived(history, place, fee);

    /// <summary>An earlier release stored each time whose fees it had yet to check.</summary>
    private bool IsInLostTime(LedgerState state, NoShowFee fee)
    {
        bool isAtBackend =
            state.Evses.GetValueOrDefault(fee.Leg.Request.Evse)?.Published.IsAtBackend == true;
        return store.Read(db => db.Select(
            "SELECT data_ms, tip_ms, until_ms, is_ocpi_only FROM lost_times "
                + "WHERE ?1 OR NOT is_ocpi_only",
            row => Covers(
                ToLedger(row.NumberOrNull(0)) ?? row.NumberOrNull(1) ?? 0,
                ToLedger(row.NumberOrNull(2)) ?? long.MaxValue, row.GetBoolean(3)),
            isAtBackend)).Contains(true);

        long? ToLedger(long? ms) => ms is null ? null : state.Clock.ToLedger(new(ms.Value)).UnixMs;

        // A lost ocpi.db also had the watches of the legs that were in their grace period.
        bool Covers(long fromMs, long untilMs, bool isOcpiOnly) =>
            fee.Leg.Request.Window.From.UnixMs < untilMs
            && LegWatch.EndOf(fee.Leg).UnixMs
                > fromMs - (isOcpiOnly ? state.Rules.SessionGraceMs : 0);
    }

    /// <summary>
    /// Returns whether a node that has lost all its data still offered an EVSE after a fee that has
    /// left the ledger. Staff would otherwise have to refund every fee that the company ever had.
    /// </summary>
    private bool? HasOutlived(HistoryView history, FeePlace place, NoShowFee fee)
    {
        LedgerState state = history.State;
        if (state.Trips.ContainsKey(fee.Trip.Id) || Archive.Find(state, fee.Trip.Id).Count > 0)
        {
            return false;
        }

        return history.Read(db => DayRows.FindLastOffer(db, self, place.Since)) > fee.Booked.At
            ? true
            : history.Holes(HistoryPart.Days, self).Count > 0 ? null : false;
    }
}
