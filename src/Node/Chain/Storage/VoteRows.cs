using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>What consensus must remember before it speaks.</summary>
internal static class VoteRows
{
    private const string Votes = "votes";

    /// <summary>
    /// A vote is written once. Another one under its key would let this node contradict itself
    /// (C1, C2), so the node stops and keeps the first.
    /// </summary>
    public static void Write(SqliteConnection connection, VoteRecord vote)
    {
        int added = connection.Execute(
            "INSERT INTO votes VALUES (?1, ?2, ?3, ?4, ?5) "
            + "ON CONFLICT (height, kind, ballot) DO NOTHING",
            vote.Height, vote.Kind, vote.Ballot, vote.Bytes, RowHash.Of(
                Votes, Key(vote), vote.Bytes));
        if (added == 0)
        {
            byte[] first = connection.Select(
                "SELECT bytes FROM votes WHERE height = ?1 AND kind = ?2 AND ballot = ?3",
                row => row.Blob(0), vote.Height, vote.Kind, vote.Ballot)[0];
            RequireSame(first, vote);
        }
    }

    public static void RequireSame(byte[] first, VoteRecord vote) => Invariant.Require(
        first.AsSpan().SequenceEqual(vote.Bytes),
        $"vote {Key(vote)} says the same as when it was written first");

    /// <summary>Deletes the votes below a height.</summary>
    public static void Prune(SqliteConnection connection, long height) =>
        connection.Execute("DELETE FROM votes WHERE height < ?1", height);

    /// <summary>Reads all votes, including damaged ones.</summary>
    public static List<VoteRecord> ReadUnchecked(SqliteConnection connection) => connection.Select(
        "SELECT height, kind, ballot, bytes FROM votes",
        row => new VoteRecord(row.GetInt64(0), row.GetInt32(1), row.GetInt64(2), row.Blob(3)));

    /// <summary>Takes vote records away whose key votes never again.</summary>
    public static void Remove(SqliteConnection connection, IEnumerable<VoteRecord> votes)
    {
        foreach (VoteRecord vote in votes)
        {
            connection.Execute(
                "DELETE FROM votes WHERE height = ?1 AND kind = ?2 AND ballot = ?3",
                vote.Height, vote.Kind, vote.Ballot);
        }
    }

    /// <summary>Vote records at a height and above, by height, kind and ballot.</summary>
    public static IReadOnlyList<VoteRecord> Read(Database file, long fromHeight) =>
        file.Read(connection => connection.Select(
        """
        SELECT height, kind, ballot, bytes, sha256 FROM votes
        WHERE height >= ?1 ORDER BY height, kind, ballot
        """,
        row =>
        {
            VoteRecord vote = new(row.GetInt64(0), row.GetInt32(1), row.GetInt64(2), row.Blob(3));
            RowHash.Check(Votes, Key(vote), vote.Bytes, row.Blob(4));
            return vote;
        },
        fromHeight));

    /// <summary>
    /// The same, without records that do not match their checksum: who reads so must not vote with
    /// the key that signed them.
    /// </summary>
    /// <param name="file">Where they are.</param>
    /// <param name="fromHeight">The lowest height wanted.</param>
    /// <param name="damaged">What was left out, for <see cref="Remove"/>.</param>
    public static IReadOnlyList<VoteRecord> ReadSound(
        Database file, long fromHeight, out IReadOnlyList<VoteRecord> damaged)
    {
        List<VoteRecord> unsound = [];
        IReadOnlyList<VoteRecord> sound = [.. file.Read(connection => connection.Select(
            """
            SELECT height, kind, ballot, bytes, sha256 FROM votes
            WHERE height >= ?1 ORDER BY height, kind, ballot
            """,
            row =>
            {
                VoteRecord vote =
                    new(row.GetInt64(0), row.GetInt32(1), row.GetInt64(2), row.Blob(3));
                if (RowHash.Matches(Votes, Key(vote), vote.Bytes, row.Blob(4)))
                {
                    return vote;
                }

                unsound.Add(vote);
                return null;
            },
            fromHeight)).OfType<VoteRecord>()];
        damaged = unsound;
        return sound;
    }

    private static string Key(VoteRecord vote) =>
        FormattableString.Invariant($"{vote.Height}/{vote.Kind}/{vote.Ballot}");
}
