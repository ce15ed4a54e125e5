using System.Text;
using System.Text.RegularExpressions;
using Tomada.Ledger;

namespace Tomada.Testing.Driver;

/// <summary>Writes the blocks of a history for the person who has to find the fault.</summary>
internal sealed partial class Transcript(Genesis genesis)
{
    private const int TransactionsShownMax = 20;

    private readonly List<string> _lines =
    [
        $"Genesis: {string.Join(", ", genesis.Draft.Founders.Select(each => each.Member.Company))}"
            + $" with {Shorten(Rules.Codec.EncodeJson(genesis.Draft.Rules))}",
    ];

    /// <summary>Notes a block before it is built, because building it may throw.</summary>
    public void Propose(LedgerState state, Proposal proposal, bool restarts)
    {
        _lines.Add($"Block {state.Height + 1} at {proposal.Time}, {state.Edition}"
            + (restarts ? ", after a restart of the follower" : string.Empty));
        AddSome([.. proposal.Transactions.Select(each =>
            $"  {each.Content.Company} sends {each.Id.ToString()[..8]} "
            + Shorten(Body.Codec.EncodeJson(each.Content.Body)))]);
    }

    public void Add(AppliedBlock block) =>
        AddSome([.. block.Entries.Zip(block.Transactions, Describe)]);

    public override string ToString() => string.Join('\n', _lines);

    private static string Describe(Entry entry, SignedTransaction? sent)
    {
        string effects = string.Join(
            ", ", Coverage.EffectsOf(entry).Select(each => each.GetType().Name).Distinct());
        if (entry is not TransactionEntry { Outcome: var outcome })
        {
            return $"  -> the rules: {effects}";
        }

        string result = outcome.IsApplied ? $"applied {effects}" : $"rejected: {outcome.Detail}";
        return $"  -> {sent!.Content.Body.Kind} {sent.Id.ToString()[..8]} {result}".TrimEnd();
    }

    private static string Shorten(byte[] json) => LongHex()
        .Replace(Encoding.UTF8.GetString(json), "$1")
        .Replace("\"", string.Empty, StringComparison.Ordinal);

    [GeneratedRegex("([0-9a-f]{8})[0-9a-f]{56,}")]
    private static partial Regex LongHex();

    private void AddSome(string[] lines)
    {
        _lines.AddRange(lines.Take(TransactionsShownMax));
        if (lines.Length > TransactionsShownMax)
        {
            _lines.Add($"  and {lines.Length - TransactionsShownMax} more");
        }
    }
}
