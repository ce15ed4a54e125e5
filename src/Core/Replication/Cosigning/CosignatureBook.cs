using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Replication;

/// <summary>A cosignature with the key that made it.</summary>
internal sealed record KeyedCosignature(HeadCosignature Said, PublicKey Key)
{
    public long Size => Said.Head.Size;
}

/// <summary>
/// What each company is known to have cosigned: heads of the own log, heads that it has not reached
/// yet, and others. Who signed both of two that exclude each other is convicted by them.
/// </summary>
/// <param name="network">The network id.</param>
/// <param name="verify">Checks Ed25519.</param>
/// <param name="read">Reads the own log.</param>
internal sealed class CosignatureBook(Digest network, VerifySignature verify, ReadNode read)
{
    private readonly SortedDictionary<CompanyId, Heard> _heard = [];
    private readonly List<TwoHeads> _found = [];
    private readonly List<HeadCosignature> _shown = [];
    private int _awaited;

    /// <summary>The newest of a company over a head of the own log.</summary>
    public HeadCosignature? NewestOf(CompanyId company) =>
        _heard.GetValueOrDefault(company)?.Newest?.Said;

    /// <summary>The largest of a company over any head.</summary>
    public HeadCosignature? LargestOf(CompanyId company) =>
        _heard.GetValueOrDefault(company)?.Largest?.Said;

    /// <summary>Takes up what was written down: the newest of a company.</summary>
    public void Restore(KeyedCosignature word) => Of(word).Newest = word;

    /// <summary>
    /// The word with the key of its company that signed it, the newest first; null when none did.
    /// </summary>
    public KeyedCosignature? Check(HeadCosignature said, LedgerState state)
    {
        foreach (PublicKey key in IdentityKeyHistory.Of(state, said.Company))
        {
            if (said.IsSigned(network, key, verify))
            {
                return new KeyedCosignature(said, key);
            }
        }

        return null;
    }

    /// <summary>Takes a word up.</summary>
    /// <param name="word">Checked.</param>
    /// <param name="state">The own log reaches its end.</param>
    /// <returns>Whether it is over a head of the own log.</returns>
    public bool Hear(KeyedCosignature word, LedgerState state)
    {
        if (word.Size <= state.Size)
        {
            return Judge(word, state);
        }

        Heard heard = Of(word);
        heard.Awaited.Add(word);
        _awaited++;
        if (heard.Awaited.Count > CosigningLimits.AwaitedPerCompanyMax)
        {
            heard.Awaited.RemoveAt(0);
            _awaited--;
        }

        return false;
    }

    /// <summary>Looks at the words that the own log reaches by now.</summary>
    /// <returns>Those that are over heads of it.</returns>
    public IReadOnlyList<KeyedCosignature> Reach(LedgerState state)
    {
        if (_awaited == 0)
        {
            return [];
        }

        List<KeyedCosignature> own = [];
        foreach (Heard heard in _heard.Values)
        {
            KeyedCosignature[] due = [.. heard.Awaited.Where(each => each.Size <= state.Size)];
            _awaited -= heard.Awaited.RemoveAll(each => each.Size <= state.Size);
            foreach (KeyedCosignature word in due)
            {
                if (Judge(word, state))
                {
                    own.Add(word);
                }
            }
        }

        return own;
    }

    /// <summary>Takes up a word over a head of the own log.</summary>
    public void TakeOwn(KeyedCosignature word, LedgerState state)
    {
        Heard heard = Of(word);
        if (word.Size >= (heard.Newest?.Size ?? 0))
        {
            heard.Newest = word;
        }

        foreach (KeyedCosignature foreign in heard.Foreign)
        {
            Compare(foreign, word, state);
        }
    }

    /// <summary>Contradictions that were found since the last call.</summary>
    public IReadOnlyList<TwoHeads> TakeFound() => Take(_found);

    /// <summary>Words that do not fit the own log, since the last call.</summary>
    public IReadOnlyList<HeadCosignature> TakeShown() => Take(_shown);

    private static List<T> Take<T>(List<T> list)
    {
        List<T> taken = [.. list];
        list.Clear();
        return taken;
    }

    private Heard Of(KeyedCosignature word)
    {
        if (!_heard.TryGetValue(word.Said.Company, out Heard? heard))
        {
            _heard[word.Said.Company] = heard = new Heard();
        }

        return heard;
    }

    private bool Judge(KeyedCosignature word, LedgerState state)
    {
        bool isOwn = MerkleTree.Root(word.Size, read) == word.Said.Head.Root;
        if (isOwn)
        {
            TakeOwn(word, state);
        }
        else
        {
            TakeForeign(word, state);
        }

        return isOwn;
    }

    private void TakeForeign(KeyedCosignature word, LedgerState state)
    {
        Heard heard = Of(word);
        if (heard.Foreign.Count >= CosigningLimits.ForeignPerCompanyMax
            || heard.Foreign.Exists(each =>
                each.Size == word.Size && each.Said.Head.Root == word.Said.Head.Root))
        {
            return;
        }

        _shown.Add(word.Said);
        foreach (KeyedCosignature other in heard.Foreign.Where(each => each.Key == word.Key))
        {
            Tell(TwoHeads.Of(network, word.Said.Company, other.Said.Head, word.Said.Head), state);
        }

        heard.Foreign.Add(word);
        if (heard.Newest is { } own)
        {
            Compare(word, own, state);
        }
    }

    /// <summary>
    /// Only what one key signed convicts: who rotated a key away need not answer for what is signed
    /// with it afterwards.
    /// </summary>
    private void Compare(KeyedCosignature foreign, KeyedCosignature own, LedgerState state)
    {
        if (own.Size >= foreign.Size && own.Size <= state.Size && own.Key == foreign.Key)
        {
            Tell(
                TwoHeads.Of(network, own.Said.Company, foreign.Said.Head, own.Said.Head, read),
                state);
        }
    }

    private void Tell(TwoHeads? evidence, LedgerState state)
    {
        if (evidence is not null
            && !state.HeadGuilts.Keys.Any(each => each.Guilty == evidence.Guilty))
        {
            _found.Add(evidence);
        }
    }

    /// <summary>What is known of one company; all of it is checked.</summary>
    private sealed class Heard
    {
        /// <summary>The newest over a head of the own log.</summary>
        public KeyedCosignature? Newest { get; set; }

        /// <summary>Over heads that the own log has not reached.</summary>
        public List<KeyedCosignature> Awaited { get; } = [];

        /// <summary>Over heads that are not of the own log.</summary>
        public List<KeyedCosignature> Foreign { get; } = [];

        /// <summary>The largest of all.</summary>
        public KeyedCosignature? Largest => Awaited.Concat(Foreign).Append(Newest)
            .OfType<KeyedCosignature>().MaxBy(each => each.Size);
    }
}
