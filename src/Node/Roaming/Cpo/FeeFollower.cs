using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Stores a row for each of the company's no-show fees. Its place is in the same write, so a
/// restore rolls both back. The place stays before skipped blocks until the history has had them.
/// </summary>
internal sealed class FeeFollower(
    NodeStore database, HandlerLedger ledger, TimeProvider wall, CpoStore store,
    EarlierFees earlier, Action added)
{
    private readonly HashSet<int> _readBatches = [];
    private volatile FeePlace? _place = database.Read(FeeRows.FindPlace);
    private Gap? _gap;

    /// <summary>Null until the first state is stored.</summary>
    public FeePlace? Place => _place;

    public bool HasGap => Volatile.Read(ref _gap) is not null;

    public LedgerFollower Blocks => field ??= new(
        ledger, (state, _) => ResetAsync(state),
        (block, _) => TakeAsync(
            block.After, _place!,
            block.Charges.Where(id => id.Session is null).Select(id => id.Leg)));

    public bool IsOwnFee(BrokenLeg? fee) =>
        fee is { Reason: BreakReason.NotUsed, Penalty.Amount: > 0 } && fee.Owner == ledger.Self;

    /// <summary>Stores the fees of skipped blocks, as far as the history has them.</summary>
    public async Task ReadSkippedAsync(CancellationToken ct)
    {
        if (Volatile.Read(ref _gap) is not { } gap)
        {
            return;
        }

        HistoryView history = new(ledger.State(), database.History);
        bool hasArchived = await ReadArchivedAsync(history.State, gap, ct);
        bool hasRetired = await ReadRetiredAsync(history, gap, ct);

        // Nobody can close the gap of a pruned node, and checked fees are not worth a wait.
        bool isOver = !gap.IsReported || wall.GetElapsedTime(gap.Found) >= CpoLimits.FeeGapMax;
        if ((hasArchived && hasRetired) || isOver)
        {
            Interlocked.CompareExchange(ref _gap, null, gap);
        }
    }

    public IEnumerable<HealthFinding> CheckHealth()
    {
        if (Volatile.Read(ref _gap) is { IsReported: true } gap
            && wall.GetElapsedTime(gap.Found) >= CpoLimits.FeeGapDelayMax)
        {
            yield return new(
                HealthCodes.RebateOpen, "no-show-fees",
                "The node cannot check the no-show fees of an outage, because its history has a "
                + $"gap. If it stays, ask your partners which fees they paid since {gap.From.At}.")
            {
                Duty = new("checkFees", "settings/health"),
            };
        }
    }

    private static bool MayHaveRetired(LedgerState state, Timestamp from) =>
        from.UnixMs + LedgerLimits.EndedStaysMs <= state.Time.UnixMs;

    private Task ResetAsync(LedgerState state)
    {
        FeePlace place = _place ?? earlier.Begin(state, ledger.Now());
        if ((Archive.NewestBatch(state) > place.Batch || MayHaveRetired(state, place.At))
            && state.Evses.Keys.Any(each => each.Company == ledger.Self))
        {
            // An upgrade reads the checked fees only for the sake of late sessions.
            bool isChecked = place.IsUpgrade && place.At < place.Since
                && !MayHaveRetired(state, place.Since) && !earlier.HasPendingChecks;
            Volatile.Write(
                ref _gap, new(place, Archive.NewestBatch(state), wall.GetTimestamp(), !isChecked));
            added();
        }

        return TakeAsync(state, place, state.Of(Tables.BrokenLegs).Keys);
    }

    private async Task TakeAsync(LedgerState state, FeePlace before, IEnumerable<LegId> legs)
    {
        NoShowFee[] fees =
        [
            .. legs.Select(state.Of(Tables.BrokenLegs).GetValueOrDefault).Where(IsOwnFee)
                .Select(fee => new NoShowFee(fee!, state.Trips[fee!.Leg.Trip])),
        ];

        // After a restore, the ledger can be behind the stored place.
        FeePlace place = HasGap || state.Time < before.At
            ? before
            : before with { At = state.Time, Batch = Archive.NewestBatch(state) };
        if (fees.Length > 0 || _place is null || place.Batch != before.Batch
            || place.At.Since(before.At) >= CpoLimits.FeePlaceSavedEvery)
        {
            await store.EnqueueAsync(db =>
            {
                FeeRows.Add(db, state, fees);
                FeeRows.Save(db, place);
            });
            _place = place;
            added();
        }
    }

    private async Task<bool> ReadArchivedAsync(LedgerState state, Gap gap, CancellationToken ct)
    {
        int[] numbers =
            [.. state.Of(Tables.Archive).Keys.Where(x => x > gap.From.Batch && x <= gap.LastBatch)];
        foreach (BatchContent batch in
            numbers.Except(_readBatches).Select(ledger.Archive.ReadBatch).OfType<BatchContent>())
        {
            await AddAsync(state, batch.Records.Select((_, at) => batch.Read(at).ToTrip()), ct);
            _readBatches.Add(batch.Number);
        }

        return _readBatches.IsSupersetOf(numbers);
    }

    private async Task<bool> ReadRetiredAsync(HistoryView history, Gap gap, CancellationToken ct)
    {
        if (!MayHaveRetired(history.State, gap.From.At))
        {
            return true;
        }

        // A hole can close during the search, and damage that the search finds opens one.
        bool hadHole = HasHole();
        if (hadHole && gap.Searched is { } at && wall.GetElapsedTime(at) < CpoLimits.FeeGapInterval)
        {
            return false;
        }

        for (int period = history.State.OpenPeriodNumber;
            period > 0 && !(history.Period(period)?.Until < gap.From.At); period--)
        {
            IEnumerable<RetiredTrip?> trips =
                from index in history.Read(db => ChargeRows.OfFees(db, ledger.Self, period))
                from source in ChargePage.Read(history, index + 1, 1).Sources
                select source.Trip;
            await AddAsync(history.State, trips, ct);
        }

        gap.Searched = wall.GetTimestamp();
        return !hadHole && !HasHole();

        bool HasHole() => history.Holes(HistoryPart.Charges).Count > 0
            || history.Holes(HistoryPart.Entries, ledger.Self).Count > 0
            || history.Holes(HistoryPart.Retired, ledger.Self).Count > 0;
    }

    private Task AddAsync(LedgerState state, IEnumerable<RetiredTrip?> trips, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        NoShowFee[] fees =
        [
            .. from trip in trips.OfType<RetiredTrip>()
               from fee in trip.Broken.Where(IsOwnFee)
               select new NoShowFee(fee, trip.Trip),
        ];
        return fees.Length == 0
            ? Task.CompletedTask
            : store.EnqueueAsync(db => FeeRows.Add(db, state, fees));
    }

    /// <summary>Skipped blocks whose fees may have left the state.</summary>
    private sealed record Gap(FeePlace From, int LastBatch, long Found, bool IsReported)
    {
        public long? Searched { get; set; }
    }
}
