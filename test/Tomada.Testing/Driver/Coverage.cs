using Tomada.Ledger;

namespace Tomada.Testing.Driver;

/// <summary>Counts the kinds of transactions, effects and deadlines that blocks reached.</summary>
internal sealed class Coverage
{
    private readonly SortedDictionary<string, int> _counts = new(StringComparer.Ordinal);

    public static IEnumerable<Effect> EffectsOf(AppliedBlock block) =>
        block.Entries.SelectMany(EffectsOf);

    public static IEnumerable<Effect> EffectsOf(Entry entry) => entry switch
    {
        TransactionEntry transaction => transaction.Effects,
        RuleEntry rule => rule.Effects,
        _ => [],
    };

    public void Count(LedgerState before, AppliedBlock block)
    {
        Count($"block of edition {before.Edition.Number}");
        foreach ((Entry entry, SignedTransaction? sent) in block.Entries.Zip(block.Transactions))
        {
            if (entry is TransactionEntry { Outcome: var outcome })
            {
                Count($"sent in edition {before.Edition.Number}");
                Count(outcome.IsApplied
                    ? $"transaction {sent!.Content.Body.GetType().Name}"
                    : $"rejection {outcome.Reason?.Code.ToString() ?? outcome.Code.ToString()}");
            }
        }

        foreach (Effect effect in EffectsOf(block))
        {
            Count($"effect {effect.GetType().Name}");
        }

        // Only the first one surely fired: it may have ended the matter of a later one.
        foreach (Deadline fired in before.Of(Tables.Deadlines).Keys.Take(1)
            .Where(each => each.At <= block.Seal.Time))
        {
            Count($"deadline {fired.Subject.Kind}");
        }
    }

    // No history is large enough to be archived, so only its twin restores records.
    public IEnumerable<string> Missing() => Body.Kinds.Except([typeof(RestoreRecord)])
        .Select(kind => $"transaction {kind.Name}")
        .Concat(Effect.Kinds.Select(kind => $"effect {kind.Name}"))
        .Concat(Enum.GetNames<DeadlineKind>().Select(kind => $"deadline {kind}"))
        .Concat(Enumerable.Range(1, Edition.Newest.Number).Select(x => $"block of edition {x}"))
        .Where(name => !_counts.ContainsKey(name));

    public override string ToString() =>
        string.Join('\n', _counts.Select(each => $"{each.Value,8} {each.Key}"));

    private void Count(string name) => _counts[name] = _counts.GetValueOrDefault(name) + 1;
}
