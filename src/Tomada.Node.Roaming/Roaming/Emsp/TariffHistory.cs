using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Remembers the members' earlier tariffs, which leave the ledger's state. A session that is
/// authorized after its start is priced with the tariff of that start.
/// </summary>
internal sealed class TariffHistory(HandlerLedger ledger, EmspStore store)
{
    private volatile ImmutableSortedDictionary<TariffId, Digest>? _seen;

    /// <summary>Whether the newest tariffs are recorded. If not, it ends the delay of blocks.
    /// </summary>
    public bool IsIdle
    {
        get
        {
            bool isIdle = ReferenceEquals(_seen, ledger.State().TariffHashes);
            if (!isIdle)
            {
                ledger.WakeFollowers();
            }

            return isIdle;
        }
    }

    /// <summary>Records every change until it is canceled.</summary>
    public Task RunAsync(CancellationToken ct) => new LedgerFollower(
        ledger,
        (state, stop) => RecordAsync(state, isExact: false, stop),
        (block, stop) => RecordAsync(block.After, isExact: true, stop)).RunAsync(ct);

    /// <summary>
    /// For an eMSP: lists the versions of a tariff that a CPO may have pinned for a session that
    /// started within a time. The present one counts unless it is known to be newer.
    /// </summary>
    public static IEnumerable<TariffContent> During(
        LedgerState state, SessionRows rows, TariffId id, TimeWindow time)
    {
        List<TariffVersion> known =
            rows.Terms.ReadVersions(id, time.From.UnixMs, time.Until.UnixMs);
        IEnumerable<TariffContent> found = known.Select(each => each.Tariff);
        bool isUnsure = known.Count == 0 || known.Exists(each => each.UntilMs is null);
        return isUnsure && FindCurrent(state, id) is { } current ? found.Prepend(current) : found;
    }

    /// <summary>For a CPO: finds a tariff as it was at a time, or null if that is today's.
    /// </summary>
    public TariffContent? FindEarlier(LedgerState state, TariffId id, Timestamp at)
    {
        // Stations report whole seconds.
        long ms = at.UnixMs + 1_000;
        return ms < state.Time.UnixMs
            ? store.Read(rows => rows.Terms.ReadVersions(id, ms, ms)).FirstOrDefault()?.Tariff
            : null;
    }

    public static TariffContent? FindCurrent(LedgerState state, TariffId id) =>
        TariffContent.Find(state, state.TariffHashes.GetValueOrDefault(id));

    private async Task RecordAsync(LedgerState state, bool isExact, CancellationToken ct)
    {
        ImmutableSortedDictionary<TariffId, Digest> now = state.TariffHashes;
        if (ReferenceEquals(now, _seen))
        {
            return;
        }

        ImmutableSortedDictionary<TariffId, Digest> before = _seen
            ?? store.Read(rows => rows.Terms.ReadCurrentTariffs()).ToImmutableSortedDictionary();
        IEnumerable<TariffId> changed = now
            .Where(each => before.GetValueOrDefault(each.Key) != each.Value)
            .Select(each => each.Key)
            .Concat(before.Keys.Where(id => !now.ContainsKey(id)));
        long keptFromMs =
            state.Time.UnixMs - state.Rules.ReportTimeMs - VoucherLimits.ExtraReportMs;
        foreach (TariffId[] some in changed.Chunk(EmspLimits.BatchMax))
        {
            await store.WriteAsync(
                rows =>
                {
                    foreach (TariffId id in some)
                    {
                        rows.Terms.ChangeTariff(id, FindCurrent(state, id), state.Time, isExact);
                    }

                    return rows.Terms.PruneTariffs(keptFromMs);
                },
                ct).ConfigureAwait(false);
        }

        _seen = now;
    }
}
