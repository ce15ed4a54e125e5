using System.Collections.Immutable;
using Tomada.Ledger;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// How far the story is told, and the long whiles in which nobody does anything, so that what has
/// ended leaves the ledger's state.
/// </summary>
internal sealed class ClusterStory(
    ClusterWorld world, IReadOnlyList<ClusterNode> nodes, ImmutableArray<WantedChange> wanted)
{
    /// <summary>Somewhat longer than ended rows stay.</summary>
    private const long PauseMs = LedgerLimits.EndedStaysMs + (24 * 60 * 60 * 1_000L);

    private bool _hasPausedUnpaid;

    /// <summary>How much the pauses have put every wall clock forward.</summary>
    public long PausedMs { get; private set; }

    /// <summary>Whether the story was told long ago.</summary>
    public bool IsLongAfter { get; private set; }

    public bool IsOver() => world.Oracles.Heads.HasQuorum && IsTold()
        && nodes.All(node => node.Disk.Pending.Count == 0)
        && (!world.Plan.HasTrips || (IsLongAfter && nodes.All(node =>
            StationDuties.AreRenewed(node.State, PausedMs) && !Duties.HasRowsLeft(node.State))));

    public void PauseWhenDue()
    {
        if (world.Plan.PausesUnpaid && !_hasPausedUnpaid
            && nodes.Any(node => node.IsUp && Duties.IsUnpaid(node.State)))
        {
            _hasPausedUnpaid = true;
            world.Oracles.Faults.Met(ClusterFaults.UnpaidForLong);
            Pause();
        }
        else if (world.Plan.HasTrips && !IsLongAfter && IsTold())
        {
            IsLongAfter = true;
            Pause();
        }
    }

    /// <summary>Whether all that anybody wants has come to its end, on every node.</summary>
    private bool IsTold() => world.IsHealed && nodes.All(node =>
        node.IsUp && node.State.Height == world.Oracles.Highest && node.IsDone
        && HasOnlyExpired(node)
        && (wanted.IsEmpty || MembershipDuties.IsOver(node.State, wanted))
        && (world.Plan.Crowd == 0
            || (node.HasCrowdAsked && node.Booked.Count == 0
                && node.State.Of(Tables.WaitingAt).IsEmpty))
        && (!world.Plan.HasTrips || Duties.IsOver(
            node.State,
            world.Plan.Money?.IsBankrupt == true
                ? ClusterCompanies.Company(world.Plan.Home)
                : null)));

    /// <summary>An expired transaction waits for the next block, but causes none.</summary>
    private static bool HasOnlyExpired(ClusterNode node) =>
        node.Disk.Pending.All(each => each.Content.ValidUntil < node.LedgerNow);

    private void Pause()
    {
        world.Note("a long while passes");
        PausedMs += PauseMs;
    }
}
