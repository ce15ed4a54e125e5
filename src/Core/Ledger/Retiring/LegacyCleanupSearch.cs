using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>
/// Finds which loose tariff contents a block of edition 2 removed, when that differs from the
/// prediction (<see cref="LegacyCleanup"/>). No rule reads a loose content, so every choice gives
/// the same entries and the same money; only the state root tells the choices apart.
/// </summary>
internal static class LegacyCleanupSearch
{
    /// <summary>Returns the block with that state root, or null if no choice gives it.</summary>
    /// <param name="parent">The state before the block.</param>
    /// <param name="root">The state root in the block's header.</param>
    /// <param name="build">Runs the block on a variant of the parent.</param>
    public static AppliedBlock? Find(
        LedgerState parent, Digest root, Func<LedgerState, AppliedBlock> build)
    {
        if (!parent.Edition.LetsGoOfWhatEnded || parent.Edition.RemovesEveryLooseTariff)
        {
            return null;
        }

        Digest[] loose = [.. parent.Of(Tables.LooseTariffs).Keys];
        if (loose.Length == 0)
        {
            return null;
        }

        // The proposer never restarted, or restarted just before this block.
        LegacyCleanup tracked = parent.Cleanup with { IsFromEdition1 = false };
        foreach (LegacyCleanup cleanup in (LegacyCleanup[])[tracked, LegacyCleanup.None])
        {
            AppliedBlock block = build(parent.With(cleanup));
            if (block.Seal.StateRoot == root)
            {
                return block;
            }
        }

        // This node started from a snapshot of the old program, which lacks the prediction.
        StateTree kept = build(parent.With(LegacyCleanup.Keeping(loose))).After.Tree;
        return FindRemoved(parent, loose, kept, root) is { } removed
            ? build(parent.With(LegacyCleanup.Keeping(loose.Except(removed))))
            : null;
    }

    /// <summary>Tries the first contents, then few of them, then all but few.</summary>
    private static IEnumerable<Digest>? FindRemoved(
        LedgerState parent, Digest[] loose, StateTree kept, Digest root)
    {
        Digest[] paths =
            [.. loose.Take(LedgerLimits.RetiringMax).Select(hash => PathOf(parent, hash))];
        StateTree emptied = kept;
        for (int count = 0; count < paths.Length; count++)
        {
            if (emptied.Root == root)
            {
                return loose.Take(count);
            }

            emptied = emptied.Remove(paths[count]);
        }

        foreach (int[] few in Subsets(paths.Length).Take(LedgerLimits.LegacyCleanupTriesMax))
        {
            if (kept.Apply(few.Select(i => new StateChange(paths[i], null))).Root == root)
            {
                return few.Select(i => loose[i]);
            }

            StateTree restored =
                emptied.Apply(few.Select(i => new StateChange(paths[i], kept.Find(paths[i]))));
            if (restored.Root == root)
            {
                return loose.Take(paths.Length).Except(few.Select(i => loose[i]));
            }
        }

        return null;
    }

    private static Digest PathOf(LedgerState state, Digest hash) => state.Tariffs.ContainsKey(hash)
        ? Tables.Tariffs.PathOf(hash)
        : Tables.OcpiTariffs.PathOf(hash);

    /// <summary>Lists the subsets of the numbers below a count, the smallest first.</summary>
    private static IEnumerable<int[]> Subsets(int count) =>
        Enumerable.Range(1, count).SelectMany(size => Subsets(count, size));

    private static IEnumerable<int[]> Subsets(int count, int size) => size == 0
        ? [[]]
        : Enumerable.Range(size - 1, count - size + 1)
            .SelectMany(last => Subsets(last, size - 1), (last, rest) => (int[])[.. rest, last]);
}
