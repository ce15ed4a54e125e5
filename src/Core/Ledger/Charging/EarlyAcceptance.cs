using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A CDR that waits for acceptance. Those that its eMSP has seen are sorted last.
/// </summary>
public readonly record struct WaitingCdr(bool IsAcknowledged, Timestamp IssuedAt, SessionId Session)
    : IComparable<WaitingCdr>
{
    public static Codec<WaitingCdr> Codec { get; } = RecordCodec<WaitingCdr>.Part()
        .Field(1, "isAcknowledged", x => x.IsAcknowledged, Codecs.Bool)
        .Field(2, "issuedAt", x => x.IssuedAt, Timestamp.Codec)
        .Field(3, "session", x => x.Session, SessionId.Codec);

    public int CompareTo(WaitingCdr other) => (IsAcknowledged, IssuedAt, Session)
        .CompareTo((other.IsAcknowledged, other.IssuedAt, other.Session));

    public static bool operator <(WaitingCdr left, WaitingCdr right) => left.CompareTo(right) < 0;

    public static bool operator >(WaitingCdr left, WaitingCdr right) => left.CompareTo(right) > 0;

    public static bool operator <=(WaitingCdr left, WaitingCdr right) => left.CompareTo(right) <= 0;

    public static bool operator >=(WaitingCdr left, WaitingCdr right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// Brings acceptance deadlines forward when too many CDRs wait. A large eMSP that is down would
/// otherwise fill the memory of every member.
/// </summary>
internal static class EarlyAcceptance
{
    private const int BlockMax = 256;

    public static void Run(Working state, BlockParts parts, int waitingMax)
    {
        var waiting = state.Parent.Of(Tables.WaitingCdrs);
        int excess = waiting.Values.Sum(each => each.Count) - waitingMax;
        if (!state.Edition.ArchivesRecords || excess <= 0
            || !parts.Begin(state, TimerWork.All(TimerKind.EarlyAcceptance)))
        {
            return;
        }

        foreach (WaitingCdr cdr in waiting.Values.MaxBy(each => each.Count)!
            .Take(Math.Min(excess, BlockMax)))
        {
            string id = cdr.Session.ToString();
            if (Deadlines.Find(state, DeadlineKind.CdrSilence, id) > state.Time)
            {
                Deadlines.Set(state, DeadlineKind.CdrSilence, id, state.Time);

                // An earlier outage would move it back again.
                state.Of(Tables.ExtendedAt).Put(new(DeadlineKind.CdrSilence, id), state.Time);
            }
        }

        parts.End();
    }

    public static void Update(Working state)
    {
        foreach (RowChange<SessionId, Cdr> row in state.Cdrs.Changes)
        {
            if (EntryOf(row.Before) is { } old)
            {
                SortedSets.Remove(state.Of(Tables.WaitingCdrs), row.Before!.Home, old);
            }

            if (EntryOf(row.Now) is { } entry)
            {
                SortedSets.Add(state.Of(Tables.WaitingCdrs), row.Now!.Home, entry);
            }
        }
    }

    public static IEnumerable<KeyValuePair<CompanyId, ImmutableSortedSet<WaitingCdr>>> Derive(
        StateRows rows) => SortedSets.Of(
        from cdr in rows.Of(Tables.Cdrs).Values
        let entry = EntryOf(cdr)
        where entry is not null
        select (cdr.Home, entry.Value));

    private static WaitingCdr? EntryOf(Cdr? cdr) =>
        cdr?.State is CdrState.Issued or CdrState.Acknowledged
            ? new(cdr.State == CdrState.Acknowledged, cdr.IssuedAt, cdr.Session)
            : null;
}
