using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;

namespace Tomada.Replication.Tests.Cluster;

/// <summary>
/// Blocks of one company's story, up to the one in which its trip leaves the state: as they are,
/// and with something in the last one that must never be.
/// </summary>
public class LeavingOracleTests
{
    private static readonly CompanyId s_company = ClusterCompanies.Company(0);

    private static readonly LedgerState s_founded =
        LedgerState.FromGenesis(ClusterCompanies.Found(1, simulated: false));

    private static readonly ImmutableArray<AppliedBlock> s_story = [.. Tell()];

    [Fact]
    public void What_ended_long_ago_leaves()
    {
        FaultTable met = new();
        Judge(met, last => last);
        Assert.Equal(1, met.Counts[ClusterFaults.TripLeft]);
    }

    [Fact]
    public void Nothing_leaves_without_a_word() =>
        Refuses("left the state that the block does not name", _ => []);

    [Fact]
    public void Nothing_leaves_that_is_alive() => Refuses(
        "left while it lived",
        trip => [trip with { Trip = trip.Trip with { State = TripState.Confirmed } }]);

    [Fact]
    public void Nothing_leaves_that_somebody_is_owed() => Refuses(
        "with money that nobody has netted",
        trip => [trip with { Cdrs = [trip.Cdrs[0] with { State = CdrState.Accepted }] }]);

    private static void Refuses(
        string why, Func<RetiredTrip, ImmutableArray<RetiredTrip>> change) => Assert.Contains(
        why,
        Assert.Throws<ViolationException>(() => Judge(new FaultTable(), last => last with
        {
            Retired = last.Retired with { Trips = change(last.Retired.Trips.Single()) },
        })).Message,
        StringComparison.Ordinal);

    private static void Judge(FaultTable met, Func<AppliedBlock, AppliedBlock> change)
    {
        LeavingOracle oracle = new(s_founded, met);
        foreach (AppliedBlock block in s_story[..^1])
        {
            oracle.Grew(block);
        }

        oracle.Grew(change(s_story[^1]));
    }

    private static IEnumerable<AppliedBlock> Tell()
    {
        ClusterPlan plan = ClusterPlan.Censoring(1, censor: -1, censored: 0);
        HashSet<Digest> proposed = [];
        LedgerState state = s_founded;
        Timestamp now = state.Time;
        long number = 0;
        long pausedMs = 0;
        while (pausedMs == 0 || !state.Trips.IsEmpty)
        {
            if (pausedMs == 0 && Duties.IsOver(state))
            {
                pausedMs = LedgerLimits.EndedStaysMs + 3_600_000;
                now = new Timestamp(now.UnixMs + pausedMs);
            }

            now = now.Plus(TimeSpan.FromSeconds(2));
            HandlerView view = new(state, s_company, plan, now, proposed, IsHealed: true)
            {
                PausedMs = pausedMs,
            };
            ImmutableArray<SignedTransaction> asked =
            [
                .. Duties.Of(view).Select(duty => SignedTransaction.Sign(
                    new Transaction(
                        state.Network, s_company, 0, ++number, now.Plus(TimeSpan.FromMinutes(1)),
                        duty.Body),
                    ClusterCompanies.IdentityOf(s_company))),
            ];
            proposed.UnionWith(asked.Select(each => each.Content.Body).OfType<ProposeTrip>()
                .Select(trip => trip.Driver));
            AppliedBlock block = BlockExecution.Build(
                state, asked, now, s_company, state.Height == 0 ? null : [1],
                StandInSignatures.Verify);
            state = block.After;
            yield return block;
        }
    }
}
