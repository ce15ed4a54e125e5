using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>How a member took part in the newest blocks.</summary>
/// <param name="Blocks">On how many it was to vote.</param>
/// <param name="Voted">On how many of them a vote of it was heard.</param>
/// <param name="Newest">The newest of those; null when there is none.</param>
internal sealed record VoteCount(int Blocks, int Voted, long? Newest)
{
    public static VoteCount None { get; } = new(0, 0, null);
}

/// <summary>The progress of the counting of votes, for the health checks.</summary>
/// <param name="Looks">How often the loop has looked. It stands still while the loop is blocked.
/// </param>
/// <param name="Tallies">How many of those looks found new blocks.</param>
/// <param name="VotedIn">For each member, the latest tally that found a vote from it.</param>
internal sealed record VoteActivity(
    long Looks, long Tallies, ImmutableSortedDictionary<CompanyId, long> VotedIn)
{
    public static VoteActivity None { get; } =
        new(0, 0, ImmutableSortedDictionary<CompanyId, long>.Empty);
}

/// <summary>
/// Who voted on the newest blocks, as far as this node heard. The loop looks now and then, any
/// thread reads.
/// </summary>
internal sealed class VoteRoll
{
    /// <summary>Newest blocks that count; older ones are forgotten.</summary>
    public const int BlocksMax = 100;

    private readonly Queue<(long Height, KeyValuePair<CompanyId, bool>[] Roll)> _blocks = [];
    private ImmutableSortedDictionary<CompanyId, VoteCount> _counts =
        ImmutableSortedDictionary<CompanyId, VoteCount>.Empty;

    private long _counted;
    private long _decided;
    private volatile VoteActivity _activity = VoteActivity.None;

    public VoteActivity Activity => _activity;

    /// <summary>Of a member.</summary>
    public VoteCount Of(CompanyId member) =>
        Volatile.Read(ref _counts).GetValueOrDefault(member, VoteCount.None);

    /// <summary>Counts the blocks that were decided before the last look.</summary>
    /// <param name="height">Of the newest block.</param>
    /// <param name="rollAt">Who was to vote at a height, and whether a vote was heard.</param>
    public void Look(long height, Func<long, IEnumerable<KeyValuePair<CompanyId, bool>>> rollAt)
    {
        // A quorum decides, and the others' votes come later: the newest blocks have to wait.
        long until = _decided;
        _decided = height;
        _activity = _activity with { Looks = _activity.Looks + 1 };
        if (until <= _counted)
        {
            return;
        }

        long tally = _activity.Tallies + 1;
        Dictionary<CompanyId, long> voters = [];
        for (long each = Math.Max(_counted, until - BlocksMax) + 1; each <= until; each++)
        {
            KeyValuePair<CompanyId, bool>[] roll = [.. rollAt(each)];
            // Of a block that was read from the store, or came late, no vote may be known.
            if (roll.Any(member => member.Value))
            {
                _blocks.Enqueue((each, roll));
            }

            foreach ((CompanyId voter, _) in roll.Where(member => member.Value))
            {
                voters[voter] = tally;
            }
        }

        if (voters.Count > 0)
        {
            _activity = new(_activity.Looks, tally, _activity.VotedIn.SetItems(voters));
        }

        _counted = until;
        while (_blocks.Count > BlocksMax)
        {
            _blocks.Dequeue();
        }

        Volatile.Write(ref _counts, Count());
    }

    private ImmutableSortedDictionary<CompanyId, VoteCount> Count()
    {
        SortedDictionary<CompanyId, VoteCount> counts = [];
        foreach ((long height, KeyValuePair<CompanyId, bool>[] roll) in _blocks)
        {
            foreach ((CompanyId member, bool hasVoted) in roll)
            {
                VoteCount before = counts.GetValueOrDefault(member, VoteCount.None);
                counts[member] = new VoteCount(
                    before.Blocks + 1,
                    before.Voted + (hasVoted ? 1 : 0),
                    hasVoted ? height : before.Newest);
            }
        }

        return counts.ToImmutableSortedDictionary();
    }
}
