using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Remembers the members' earlier tariffs and EVSEs, which leave the ledger's state. A session that
/// is authorized after its start is priced with the terms of that start.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="store">The database.</param>
/// <param name="follow">Gets each block with its state, or only a state after a gap.</param>
internal sealed class TariffHistory(
    HandlerLedger ledger, EmspStore store, Action<LedgerState, AppliedBlock?> follow)
{
    /// <summary>Enough for a tariff that changes every hour during a whole report time.</summary>
    private const int LaterTariffsMax = 2_500;

    private volatile LedgerState? _seen;

    /// <summary>Whether the newest tariffs are recorded. If not, it ends the delay of blocks.
    /// </summary>
    public bool IsIdle
    {
        get
        {
            LedgerState state = ledger.State();
            bool isIdle = _seen is { } seen && ReferenceEquals(seen.Evses, state.Evses)
                && ReferenceEquals(seen.TariffHashes, state.TariffHashes);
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
        (state, stop) => RecordAsync(state, null, stop),
        (block, stop) => RecordAsync(block.After, block, stop)).RunAsync(ct);

    /// <summary>Lists the tariff of each connector, and then the EVSE's own.</summary>
    public static IEnumerable<TariffId> TariffsOf(PutEvse evse) =>
        evse.Connectors.Select(each => each.Tariff ?? evse.Tariff).Append(evse.Tariff);

    /// <summary>For an eMSP: lists how an EVSE was published within a time.</summary>
    public static IEnumerable<PutEvse> During(SessionRows rows, PutEvse present, TimeWindow time)
    {
        foreach ((EvseTerms evse, long untilMs) in
            rows.Terms.ReadEvses(present.Evse, time.From.UnixMs))
        {
            yield return evse.Published;
            if (untilMs > time.Until.UnixMs)
            {
                yield break;
            }
        }

        yield return present;
    }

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

    /// <summary>For a CPO: finds a connector's tariff at a time, or null if that is today's.
    /// </summary>
    public TariffContent? FindEarlier(LedgerState state, Offer offer, Timestamp at)
    {
        // Stations report whole seconds.
        long ms = at.UnixMs + 1_000;
        return ms >= state.Time.UnixMs ? null : store.Read(rows =>
        {
            PutEvse evse = rows.Terms.ReadEvses(offer.Evse, ms).FirstOrDefault().Evse?.Published
                ?? Find(state, rows, offer.Evse, at)!.Published;
            return rows.Terms.ReadVersions(IdOf(evse, offer), ms, ms).FirstOrDefault()?.Tariff;
        });
    }

    /// <summary>For a CPO: lists the tariffs that a connector has had since a time.</summary>
    public List<TariffContent> ListSince(LedgerState state, Offer offer, Timestamp at) =>
        store.Read(rows => rows.Terms.ReadEvses(offer.Evse, at.UnixMs, LaterTariffsMax)
            .Select(each => each.Evse)
            .Append(EvseTerms.Find(state, offer.Evse))
            .OfType<EvseTerms>()
            .Select(evse => IdOf(evse.Published, offer))
            .Distinct()
            .SelectMany(id => rows.Terms
                .ReadVersions(id, at.UnixMs, long.MaxValue, LaterTariffsMax)
                .Select(each => each.Tariff)
                .Append(FindCurrent(state, id)))
            .OfType<TariffContent>()
            .ToList());

    /// <summary>For a CPO: finds an EVSE that has left the state since a time, with its tariffs.
    /// </summary>
    public RemovedEvse? FindRemoved(LedgerState state, EvseId id, Timestamp at) => store.Read(
        rows => Find(state, rows, id, at) is { } evse
            ? new RemovedEvse(
                evse,
                TariffsOf(evse.Published).Distinct().ToDictionary(
                    each => each,
                    each => rows.Terms.ReadVersions(each, at.UnixMs, at.UnixMs)
                        .FirstOrDefault()?.Tariff))
            : null);

    /// <summary>Finds an EVSE in the state, or else as it was when a session started.</summary>
    public static EvseTerms? Find(
        LedgerState state, SessionRows rows, EvseId id, Timestamp? startedAt) =>
        EvseTerms.Find(state, id) ?? (startedAt is { } start
            ? rows.Terms.ReadEvses(id, start.UnixMs).FirstOrDefault().Evse
            : null);

    public static TariffContent? FindCurrent(LedgerState state, TariffId id) =>
        TariffContent.Find(state, state.TariffHashes.GetValueOrDefault(id));

    private static TariffId IdOf(PutEvse evse, Offer offer) =>
        evse.Connectors.FirstOrDefault(each => each.Number == offer.Connector)?.Tariff
        ?? evse.Tariff;

    private static long KeptFromMs(LedgerState state) =>
        state.Time.UnixMs - state.Rules.ReportTimeMs - VoucherLimits.ExtraReportMs;

    private async Task RecordAsync(LedgerState state, AppliedBlock? block, CancellationToken ct)
    {
        LedgerState? before = _seen;
        EvseId[] published =
        [
            .. (block?.Transactions ?? []).Select(each => each?.Content.Body).OfType<PutEvse>()
                .Select(each => each.Evse).Distinct().Where(state.Evses.ContainsKey),
        ];
        follow(state, block);
        if (!ReferenceEquals(state.TariffHashes, before?.TariffHashes))
        {
            await RecordTariffsAsync(state, isExact: block is not null, ct).ConfigureAwait(false);
        }

        EvseTerms[] replaced =
        [
            .. published.Select(id => EvseTerms.Find(before!, id)).OfType<EvseTerms>()
                .Where(each => !TariffsOf(each.Published)
                    .SequenceEqual(TariffsOf(state.Evses[each.Published.Evse].Published))),
            .. (block?.Transactions ?? []).Select(each => each?.Content.Body).OfType<WithdrawEvse>()
                .Select(each => each.Evse).Distinct()
                .Where(id => before!.Evses.GetValueOrDefault(id) is { IsWithdrawn: false }
                    && state.Evses.GetValueOrDefault(id) is null or { IsWithdrawn: true })
                .Select(id => EvseTerms.Find(before!, id)!),
        ];
        if (replaced.Length > 0)
        {
            await store.WriteAsync(
                rows => rows.Terms.ReplaceEvses(replaced, state.Time, KeptFromMs(state)), ct)
                .ConfigureAwait(false);
        }

        _seen = state;
    }

    private async Task RecordTariffsAsync(LedgerState state, bool isExact, CancellationToken ct)
    {
        ImmutableSortedDictionary<TariffId, Digest> now = state.TariffHashes;
        ImmutableSortedDictionary<TariffId, Digest> before = _seen?.TariffHashes
            ?? store.Read(rows => rows.Terms.ReadCurrentTariffs()).ToImmutableSortedDictionary();
        IEnumerable<TariffId> ids = now
            .Where(each => before.GetValueOrDefault(each.Key) != each.Value)
            .Select(each => each.Key)
            .Concat(before.Keys.Where(id => !now.ContainsKey(id)));
        foreach (TariffId[] some in ids.Chunk(EmspLimits.BatchMax))
        {
            await store.WriteAsync(
                rows =>
                {
                    foreach (TariffId id in some)
                    {
                        rows.Terms.ChangeTariff(id, FindCurrent(state, id), state.Time, isExact);
                    }

                    return rows.Terms.PruneTariffs(KeptFromMs(state));
                },
                ct).ConfigureAwait(false);
        }
    }
}
