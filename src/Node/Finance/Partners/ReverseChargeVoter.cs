using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;

namespace Tomada.Node.Partners;

/// <summary>
/// Votes for reverse charge in a network that lacks it. It stops for good once it has seen the rule
/// in force, so that the members can turn it off.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="store">Remembers that the rule has been in force.</param>
/// <param name="isBehind">Whether the node lacks blocks, in which the rules may have changed.
/// </param>
internal sealed class ReverseChargeVoter(HandlerLedger ledger, NodeStore store, Func<bool> isBehind)
{
    private const string SeenKey = "reverse-charge-seen";

    private static readonly Backoff s_retry = new(PartnerLimits.RetryMin, PartnerLimits.Interval);

    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly Wakeup _wakeup = new();
    private (object, object, object) _seen;

    public Worker CreateWorker() =>
        new("vote for reverse charge", VoteAsync) { Wakeup = _wakeup, Retry = s_retry };

    /// <summary>Wakes the worker if the rules, the members or their votes have changed.</summary>
    public void Note(LedgerState state)
    {
        (object, object, object) tables = (state.Rules, state.Members, state.RulesVotes);
        if (tables != _seen)
        {
            _seen = tables;
            _wakeup.Set();
        }
    }

    public async Task<Due> VoteAsync(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (store.ReadMeta(SeenKey) is not null)
        {
            return Due.WhenWoken;
        }

        if (state.Rules.ReverseCharge == true)
        {
            store.Write(new StoreBatch { Meta = [new MetaRecord(SeenKey, [1])] });
            return Due.WhenWoken;
        }

        // A vote would replace one that staff have cast, or cancel the end of a restricted audit.
        if (!TaxLaw.LacksReverseCharge(state)
            || !state.Members.ContainsKey(ledger.Self) || state.RulesVotes.ContainsKey(ledger.Self)
            || Deadlines.Find(state, DeadlineKind.PublicAudit, Deadlines.All) is not null)
        {
            return Due.WhenWoken;
        }

        if (isBehind())
        {
            return Due.In(PartnerLimits.RetryMin);
        }

        Rules next = state.Rules with { Version = state.Rules.Version + 1, ReverseCharge = true };
        SubmitResult result = await _submitter.SubmitAsync(SeenKey, new SetRules(next), ct);
        return result.Outcome is { IsApplied: true } ? Due.WhenWoken : Due.In(result.RetryIn);
    }
}
