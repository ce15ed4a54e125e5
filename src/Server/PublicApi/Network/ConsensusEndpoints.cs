using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Peers;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Network;

/// <summary>
/// Who takes part in deciding, and how long that takes. All of it was counted before: who asks
/// costs the loop nothing.
/// </summary>
/// <param name="desk">The ledger.</param>
/// <param name="log">The public log.</param>
/// <param name="heardOf">What was heard of a company's node; null for a node that has no others
/// around it.</param>
internal sealed class ConsensusEndpoints(
    LedgerClient desk, PublicLog log, Func<CompanyId, HeardProgram?>? heardOf)
{
    public Answer<ConsensusAnswer> Read(HttpContext context)
    {
        LedgerState state = desk.State;
        return new ConsensusAnswer(
            state.Height, state.Members.Keys.Select(MemberNow), DecisionsOf(desk.Times.Counts));
    }

    /// <summary>What is told of counts by <see cref="DecisionTimes.LongestMs"/>.</summary>
    internal static DecisionsAnswer DecisionsOf(int[] counts)
    {
        int all = counts.Sum();
        return new DecisionsAnswer(
            DecisionTimes.MinutesMax,
            all,
            Within(50),
            Within(95),
            Within(99),
            counts.Index().Where(each => each.Item > 0).Select(each => new TookAnswer(
                each.Index == 0 ? 0 : DecisionTimes.LongestMs[each.Index - 1],
                DecisionTimes.LongestMs[each.Index],
                each.Item)));

        int? Within(int percent)
        {
            long sofar = 0;
            for (int i = 0; i < counts.Length; i++)
            {
                sofar += counts[i];
                if (sofar > 0 && sofar * 100 >= (long)all * percent)
                {
                    return DecisionTimes.LongestMs[i];
                }
            }

            return null;
        }
    }

    private TakingPartAnswer MemberNow(CompanyId member)
    {
        VoteCount votes = desk.Votes.Of(member);
        HeardProgram? heard = member == desk.Self ? null : heardOf?.Invoke(member);
        return new TakingPartAnswer(
            member,
            member == desk.Self || heard is { IsConnected: true },
            heard?.At is { } at ? new Timestamp(at.ToUnixTimeMilliseconds()) : null,
            votes.Blocks,
            votes.Voted,
            votes.Newest,
            log.Cosigned.Of(member));
    }
}
