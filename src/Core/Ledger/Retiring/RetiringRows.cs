using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>The last that happened to something.</summary>
/// <param name="UnixMs">Block time; 0 when nothing did.</param>
/// <param name="Period">The one that nets it, whose cut-off counts too; 0 when none does.</param>
internal readonly record struct LastEvent(long UnixMs, int Period)
{
    public LastEvent Or(LastEvent other) =>
        new(Math.Max(UnixMs, other.UnixMs), Math.Max(Period, other.Period));
}

/// <summary>The rows that say whether anything can still happen to a trip.</summary>
internal sealed record RetiringRows(
    ImmutableSortedDictionary<SessionId, Cdr> Cdrs,
    ImmutableSortedDictionary<LegId, BrokenLeg> BrokenLegs,
    ImmutableSortedDictionary<ChargeId, Dispute> Disputes,
    ImmutableSortedDictionary<SessionId, ReportedSession> Reports)
{
    public static RetiringRows Of(Working state) => new(
        state.Cdrs.Rows, state.Of(Tables.BrokenLegs).Rows, state.Of(Tables.Disputes).Rows,
        state.Of(Tables.Reports).Rows);

    public static RetiringRows Of(StateRows rows) => new(
        rows.Of(Tables.Cdrs), rows.Of(Tables.BrokenLegs), rows.Of(Tables.Disputes),
        rows.Of(Tables.Reports));

    /// <summary>Of a CDR; null while it waits for anything but its period's end.</summary>
    public LastEvent? LastOf(Cdr cdr) => LastOf(
        cdr.Session, cdr.NettedBy, cdr.NettedBy is null && cdr.State != CdrState.Credited);

    /// <summary>The same for a leg that was not kept.</summary>
    public LastEvent? LastOf(BrokenLeg broken) =>
        LastOf(broken.Leg, broken.SettledIn, broken.IsOwed);

    private LastEvent? LastOf(ChargeId id, int? period, bool isOwed)
    {
        Disputes.TryGetValue(id, out Dispute? dispute);
        return isOwed || dispute is { IsOpen: true } or { AwaitsNetting: true }
            ? null
            : new LastEvent(
                dispute?.EndedAt?.UnixMs ?? 0, Math.Max(dispute?.SettledIn ?? 0, period ?? 0));
    }
}
