using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>
/// Makes and submits the transactions that reserve and change trips, for cars and backends alike.
/// A caller stores a transaction with its request before it submits it. After a restart it resumes
/// that same transaction, which the ledger takes at most once. Thread-safe.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="unreachable">Returns the members whose nodes do not respond.</param>
/// <param name="delays">Knows the legs that CPOs have freed.</param>
internal sealed class TripService(
    HandlerLedger ledger, Func<ImmutableSortedSet<CompanyId>> unreachable, LegDelays delays)
{
    private const string Probe = "probe";

    private static readonly Submission s_lost = new(default, null, null);

    private readonly LedgerSubmitter _probes = new(ledger);

    /// <summary>Explains why no reservation can be decided now; null if one can.</summary>
    public string? WhyNoQuorum() => unreachable() is var away
        && away.Count > Consensus.Quorum.CrashesSurvived(ledger.State().Members.Count)
            ? $"the network has no quorum, because {ledger.Self} cannot reach "
                + string.Join(", ", away)
            : null;

    /// <summary>Proposes a trip at the current tariffs. Its EVSEs must exist.</summary>
    /// <returns>The transaction, and the terms of its legs.</returns>
    public (Transaction Transaction, ImmutableArray<LegRequest> Legs) Propose(
        LedgerState state, ReserveRequest request, ImmutableArray<byte[]> secrets,
        (TripId Trip, int? Leg)? replaced)
    {
        // The ledger cannot replace a freed leg, so its replacement is a trip of its own.
        Trip? old = replaced is var (trip, _) ? state.Trips.GetValueOrDefault(trip) : null;
        Leg[] named = [.. (old?.Legs ?? []).Where(x => x.Number == (replaced?.Leg ?? x.Number))];
        List<LegId> lost = [.. named.Where(leg => leg.State == LegState.Unused)
            .Select(leg => new LegId(old!.Id, leg.Number)).Where(x => delays.NeedsReplacement(x))];
        replaced = lost.Count > 0 && !named.Any(leg => leg.IsReplaceable) ? null : replaced;
        ProposeTrip proposal = new(
            ReservationMaking.Pseudonym(),
            ReservationMaking.PriorityOf(state, ledger.Self, request),
            ReservationMaking.DecideWithinMs(state, request, unreachable()),
            [.. request.Legs.Select((leg, i) => ReservationMaking.Pin(state, leg, secrets[i]))],
            replaced?.Trip,
            WaitMaking.Make(state, ledger.Now(), request, secrets),
            replaced?.Leg);
        Transaction prepared = ledger.Prepare(proposal);
        lost.ForEach(leg => delays.Replace(leg, new(new UnsignedTransaction(prepared).Id.Digest)));
        return (prepared, proposal.Legs);
    }

    public Transaction Cancel(TripId trip, int? leg) => ledger.Prepare(new CancelTrip(trip, leg));

    public Transaction Snooze(TripId trip, long forMs) =>
        ledger.Prepare(new SnoozeTrip(trip, new Timestamp(ledger.Now().UnixMs + forMs)));

    /// <summary>Raises a leg to the terms from <see cref="Extending.Lengthen"/>.</summary>
    public Transaction Extend(LegId leg, LegRequest terms) =>
        ledger.Prepare(new ExtendLeg(leg, terms.Window.Until, terms.EnergyWh, terms.PriceCap));

    /// <summary>Submits a new transaction. Without an outcome, no block can include it.</summary>
    public async Task<Submission> SubmitAsync(Transaction transaction, CancellationToken ct) =>
        await ledger.SubmitPrepared(transaction, ct) is { IsUndecided: false } end
            ? end
            : await ResumeAsync(transaction, ct);

    /// <summary>Returns the end of a transaction that may have been submitted before.</summary>
    public Task<Submission> ResumeAsync(Transaction transaction, CancellationToken ct)
    {
        TransactionId id = new UnsignedTransaction(transaction).Id;
        return WaitAsync(Find, transaction.ValidUntil, transaction, ct);

        Submission? Find(LedgerState state)
        {
            LaneId lane = new(transaction.Company, transaction.Lane);
            if (state.Lanes.GetValueOrDefault(lane, Lane.Unused).IsFree(transaction.Number))
            {
                return null;
            }

            // A node that took up a snapshot lacks the block, but its state has the trip.
            return new Submission(
                id,
                ledger.FindOutcome(id)
                    ?? (state.Trips.ContainsKey(new TripId(id.Digest)) ? Outcome.Applied : null),
                null);
        }
    }

    /// <summary>Finds a proposal whose transaction is not stored, as in data of version 1.4.0.
    /// </summary>
    /// <param name="secretHash">The hash of one leg's secret.</param>
    /// <param name="requestedAt">The wall time of the request.</param>
    /// <param name="ct">Stops the wait.</param>
    public Task<Submission> FindProposalAsync(
        Digest secretHash, Timestamp requestedAt, CancellationToken ct) => WaitAsync(
        state => state.Trips.Values.FirstOrDefault(each => each.Home == ledger.Self
            && each.Legs.Any(leg => leg.Request.SecretHash == secretHash)) is { } trip
                ? new Submission(new TransactionId(trip.Id.Digest), Outcome.Applied, null)
                : null,
        ledger.State().Clock.ToLedger(requestedAt.Plus(LedgerClient.Validity * 1.5)), null, ct);

    /// <summary>This node may be behind, so only a later block proves a transaction lost.</summary>
    private async Task<Submission> WaitAsync(
        Func<LedgerState, Submission?> find, Timestamp validUntil, Transaction? transaction,
        CancellationToken ct)
    {
        while (true)
        {
            LedgerState state = ledger.State();
            if ((find(state) ?? (state.Time >= validUntil ? s_lost : null)) is { } end)
            {
                return end;
            }

            if (ledger.Now() >= validUntil)
            {
                // An idle ledger makes no block by itself. This transaction changes nothing.
                await _probes.SubmitAsync(Probe, new CancelTrip(new TripId(Digest.Zero)), ct);
                _probes.Forget(Probe);
            }
            else if (transaction is not null
                && await ledger.SubmitPrepared(transaction, ct) is { Outcome: not null } decided)
            {
                return decided;
            }

            if (ledger.State().Time < validUntil)
            {
                await Task.Delay(SubmitLimits.UndecidedMin, ledger.Wall, ct);
            }
        }
    }
}
