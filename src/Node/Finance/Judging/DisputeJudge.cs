using System.Collections.Concurrent;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Judging;

/// <summary>
/// Votes to credit a CDR if the ledger proves that no charger can have delivered the disputed
/// energy. Every other dispute between other members is left to staff.
/// </summary>
internal sealed partial class DisputeJudge(HandlerLedger ledger, ILogger logger)
{
    /// <summary>Votes in flight, so that a flood of disputes delays no reservation.</summary>
    private const int VotesInFlightMax = 16;

    private readonly ConcurrentDictionary<ChargeId, bool> _proven = [];
    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly Wakeup _wakeup = new();

    public Worker[] CreateWorkers()
    {
        LedgerFollower follower = new(ledger, Reset, Apply);
        return
        [
            Worker.Loop("disputes of other members", follower.RunAsync, follower.CheckCaughtUp),
            new Worker("votes on disputes", VoteAsync) { Wakeup = _wakeup },
        ];
    }

    public void Reset(LedgerState state)
    {
        foreach (ChargeId id in state.Of(Tables.Disputes).Keys)
        {
            Note(state, id);
        }
    }

    public void Apply(AppliedBlock block)
    {
        foreach (DisputeWaits waits in HandlerLedger.EffectsOf(block).OfType<DisputeWaits>())
        {
            Note(block.After, waits.Session);
        }
    }

    /// <summary>Submits the votes that are due, and returns when a failed one can be retried.
    /// </summary>
    public async Task<Due> VoteAsync(CancellationToken ct)
    {
        TimeSpan? retryIn = null;
        foreach (ChargeId[] batch in _proven.Keys.Chunk(VotesInFlightMax))
        {
            TimeSpan?[] delays = await Task.WhenAll(batch.Select(id => VoteAsync(id, ct)));
            retryIn = delays.Append(retryIn).Min();
        }

        return retryIn is { } delay ? Due.In(delay) : Due.WhenWoken;
    }

    private static bool IsProven(LedgerState state, Dispute dispute)
    {
        if (dispute.Session.Session is not { } id || !state.Cdrs.TryGetValue(id, out Cdr? cdr))
        {
            return false;
        }

        // The CPO may have lowered the published power after the session, so that is no proof.
        long possibleWh =
            EnergyCheck.MostWh(EnergyCheck.DcPowerMaxW, cdr.Period, state.Clock.Factor);
        if (cdr.EnergyWh <= possibleWh)
        {
            return false;
        }

        // Only a CDR from edition 4 on records the EVSE's power at the time of the session.
        return cdr.ExceededPowerW is not null
            ? dispute.IsProven
            : EnergyCheck.DisputeOf(state, cdr, EnergyCheck.PowerOf(state, cdr.Evse)) is { } most
                && dispute.Admitted.Amount >= most.Admitted.Amount;
    }

    private void Note(LedgerState state, ChargeId id)
    {
        if (FindUnvoted(state, id) is { } dispute && IsProven(state, dispute))
        {
            _proven[id] = true;
            _wakeup.Set();
        }
    }

    private Dispute? FindUnvoted(LedgerState state, ChargeId id) =>
        state.Of(Tables.Disputes).GetValueOrDefault(id) is { State: DisputeState.AwaitsVotes } open
        && open.Debtor != ledger.Self
        && open.Creditor != ledger.Self
        && state.Members.ContainsKey(ledger.Self)
        && !open.Votes.Any(each => each.Company == ledger.Self)
            ? open
            : null;

    /// <summary>Returns the time until the next attempt, or null if none is needed.</summary>
    private async Task<TimeSpan?> VoteAsync(ChargeId id, CancellationToken ct)
    {
        if (FindUnvoted(ledger.State(), id) is { } dispute)
        {
            SubmitResult result =
                await _submitter.SubmitAsync($"vote {id}", new VoteDispute(id, Upholds: false), ct);
            if (result.Outcome is not { IsApplied: true })
            {
                return result.RetryIn;
            }

            LogVoted(logger, id, dispute.Creditor, dispute.Admitted);
        }

        _proven.TryRemove(id, out _);
        return null;
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Voted to credit CDR {Charge} of {Cpo}: its EVSE cannot have delivered energy "
            + "for more than the admitted {Admitted}")]
    private static partial void LogVoted(
        ILogger logger, ChargeId charge, CompanyId cpo, Money admitted);
}
