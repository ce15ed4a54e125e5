using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Predicts which loose tariff contents the program of edition 2 removes next. That program's
/// index misses a content that was published and replaced in one block, and lists hashes that
/// waiting trips invented, until it restarts from a snapshot. So the proven rows do not determine
/// its next block. This prediction only chooses what a node proposes;
/// <see cref="LegacyCleanupSearch"/> accepts the other possibilities.
/// </summary>
/// <param name="Orphans">Loose contents that its index misses.</param>
/// <param name="Phantoms">Hashes in its index that have no content.</param>
/// <param name="IsFromEdition1">Whether the last block followed edition 1. Its snapshots lose the
/// prediction, so the first block of edition 2 is proposed without it.</param>
internal sealed record LegacyCleanup(
    ImmutableSortedSet<Digest> Orphans, ImmutableSortedSet<Digest> Phantoms, bool IsFromEdition1)
{
    /// <summary>Removes every loose content, as edition 3 does.</summary>
    public static LegacyCleanup None { get; } = new([], [], false);

    /// <summary>Keeps these contents and removes the others.</summary>
    public static LegacyCleanup Keeping(IEnumerable<Digest> orphans) =>
        new([.. orphans], [], false);

    /// <summary>
    /// Returns the prediction for a state from a snapshot. A node writes one only when the next
    /// block removes nothing, so every loose content in it is an orphan.
    /// </summary>
    public static LegacyCleanup OfSnapshot(StateRows rows)
    {
        Edition edition = Edition.Of(rows.Of(Tables.Rules)[Tables.OnlyRow]);
        return edition.RemovesEveryLooseTariff
            ? None
            : Keeping(rows.Of(Tables.LooseTariffs).Keys) with
            {
                IsFromEdition1 = !edition.LetsGoOfWhatEnded,
            };
    }

    /// <summary>Returns the hashes that the block after the state takes from the index.</summary>
    public static Digest[] NextOf(LedgerState state)
    {
        LegacyCleanup cleanup = InForce(state);
        IEnumerable<Digest> listed = state.Of(Tables.LooseTariffs).Keys
            .Where(hash => !cleanup.Orphans.Contains(hash))
            .Take(LedgerLimits.RetiringMax);
        return cleanup.Phantoms.IsEmpty
            ? [.. listed]
            : [.. listed.Concat(cleanup.Phantoms).Order().Take(LedgerLimits.RetiringMax)];
    }

    /// <summary>Returns the prediction after a block whose indexes are up to date.</summary>
    public static LegacyCleanup After(Working state)
    {
        if (state.Edition.RemovesEveryLooseTariff)
        {
            return None;
        }

        bool removes = state.Edition.LetsGoOfWhatEnded;
        LegacyCleanup before = InForce(state.Parent);
        ImmutableSortedSet<Digest> orphans = before.Orphans;
        ImmutableSortedSet<Digest> phantoms = removes && !before.Phantoms.IsEmpty
            ? before.Phantoms.Except(NextOf(state.Parent))
            : before.Phantoms;
        foreach (Digest hash in RetiringIndex.ChangedContents(state))
        {
            if (state.Of(Tables.LooseTariffs).Contains(hash) && !phantoms.Contains(hash))
            {
                orphans = orphans.Add(hash);
            }

            phantoms = phantoms.Remove(hash);
        }

        // That program's index is right for every hash whose pins it counted in this block.
        foreach (RowChange<Digest, int> pins in state.Of(Tables.TariffPins).Changes)
        {
            bool isPhantom = !pins.IsNow && !RetiringIndex.HasContent(state, pins.Key);
            orphans = orphans.Remove(pins.Key);
            phantoms = isPhantom ? phantoms.Add(pins.Key) : phantoms.Remove(pins.Key);
        }

        return new LegacyCleanup(orphans, phantoms, IsFromEdition1: !removes);
    }

    private static LegacyCleanup InForce(LedgerState state)
    {
        bool isDropped = state.Edition.RemovesEveryLooseTariff
            || (state.Cleanup.IsFromEdition1 && state.Edition.LetsGoOfWhatEnded);
        return isDropped ? None : state.Cleanup;
    }
}
