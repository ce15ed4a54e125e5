using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Replication;

/// <summary>The unverified votes that a node received for one height.</summary>
/// <param name="Height">The height, which was already decided when the votes were stored.</param>
/// <param name="Members">The governance root that the votes sign.</param>
/// <param name="Votes">The votes, as they were received.</param>
public sealed record HeardHeight(long Height, Digest Members, ImmutableArray<SignedVote> Votes)
{
    public static Codec<HeardHeight> Codec { get; } = RecordCodec<HeardHeight>.Part()
        .Field(1, "height", each => each.Height, Codecs.Long(0, VoteContent.HeightMax))
        .Field(2, "members", each => each.Members, Digest.Codec)
        .Field(3, "votes", each => each.Votes, Codecs.List(
            SignedVote.Codec, 0, Limits.WatchedPerPeerMax));
}

/// <summary>
/// The votes that a node received for a range of heights. It keeps them for a day.
/// </summary>
/// <param name="Heights">The heights in ascending order. Heights without votes are omitted.</param>
public sealed record HeardVotes(ImmutableArray<HeardHeight> Heights)
{
    public static Codec<HeardVotes> Codec { get; } = RecordCodec<HeardVotes>.Versioned(1)
        .Field(1, "heights", each => each.Heights, Codecs.List(
            HeardHeight.Codec, 1, ReplicationLimits.HeardHeightsPerRowMax));

    /// <summary>
    /// Rows that are quick to read back one by one, also when somebody invented many votes.
    /// </summary>
    /// <param name="heights">Ascending.</param>
    public static IEnumerable<HeardVotes> RowsOf(IEnumerable<HeardHeight> heights)
    {
        List<HeardHeight> row = [];
        int votes = 0;
        foreach (HeardHeight each in heights)
        {
            if (row.Count == ReplicationLimits.HeardHeightsPerRowMax
                || (row.Count > 0
                    && votes + each.Votes.Length > ReplicationLimits.HeardVotesPerRowMax))
            {
                yield return new HeardVotes([.. row]);
                row.Clear();
                votes = 0;
            }

            row.Add(each);
            votes += each.Votes.Length;
        }

        if (row.Count > 0)
        {
            yield return new HeardVotes([.. row]);
        }
    }
}

/// <summary>A vote with the governance root that it signs: all that its key needs.</summary>
public sealed record ShownVote(Digest Members, SignedVote Vote)
{
    public static Codec<ShownVote> Codec { get; } = RecordCodec<ShownVote>.Part()
        .Field(1, "members", each => each.Members, Digest.Codec)
        .Field(2, "vote", each => each.Vote, SignedVote.Codec);
}

/// <summary>A vote of a height that only the store may still know something about.</summary>
/// <param name="From">Who brought it.</param>
/// <param name="Vote">Unchecked.</param>
public sealed record LateVote(CompanyId From, SignedVote Vote);

/// <summary>A vote of this node that its disk does not know: the key that signed is lost.</summary>
/// <param name="Key">The voting key; it must sign no more.</param>
/// <param name="ShownBy">Who held the vote.</param>
/// <param name="Vote">Signed by the key.</param>
public sealed record LostVote(PublicKey Key, CompanyId ShownBy, SignedVote Vote);
