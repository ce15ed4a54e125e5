using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>
/// Moves the vote log that a crash left behind into <c>node.db</c>. If a synced record may be
/// missing, the same write marks the votes as lost, so the node retires its voting key.
/// </summary>
internal static class VoteLogReplay
{
    /// <summary>Replays and deletes the log. Returns what is wrong with it, or null.</summary>
    /// <exception cref="DataDirectoryException">The file cannot be read or deleted.</exception>
    public static string? Run(string dataDirectory, Database file, Lazy<ChainStore> chain)
    {
        string path = Path.Combine(dataDirectory, VoteLogFile.Name);
        try
        {
            byte[]? log = File.Exists(path) ? File.ReadAllBytes(path) : null;
            VoteLogMark? mark = file.Read(VoteLogMark.Read);

            // A network's database without a mark may be a copy from before its first log.
            if (log is not null && mark is null
                && MetaRows.Read(file, MetaRecord.GenesisKey) is not null)
            {
                mark = new VoteLogMark(0, 0, 0);
            }

            string? problem = mark is not null && (mark.IsOpen || log is not null)
                ? Replay(file, chain, mark, log)
                : null;
            File.Delete(path);
            return problem is null ? null : $"{path} {problem}";
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new DataDirectoryException(
                $"{path} cannot be opened: {failure.Message} Check its owner and the disk. If the "
                + "file is lost, remove it; the node then replaces its voting key.",
                failure);
        }
    }

    /// <summary>Returns the height of the newest block in a log; 0 if it has none.</summary>
    public static long NewestBlockOf(byte[] log) =>
        VoteLogFile.Read(log, VoteLogFile.StampOf(log), log.Length).Records
            .SelectMany(record => VoteLogRecord.Read(record).Blocks)
            .LastOrDefault()?.Height ?? 0;

    private static string? Replay(
        Database file, Lazy<ChainStore> blocks, VoteLogMark mark, byte[]? log)
    {
        // Records are appended only after their stamp is in the database.
        if (!mark.IsOpen && !HasOtherRecords(log, mark.Stamp))
        {
            // The last process may not have synced the closed mark, and the log is deleted next.
            file.Write(db =>
            {
                // SQLite would skip the sync for a row that is merely replaced by itself.
                MetaRows.Remove(db, VoteLogMark.Key);
                return mark.Write(db);
            });
            return null;
        }

        (List<byte[]> records, string? problem) = !mark.IsOpen
            ? new VoteLogContent([], "is newer than node.db, or belongs to another node")
            : log is null ? new VoteLogContent([], "is missing")
            : VoteLogFile.Read(log, mark.Stamp, mark.Bytes);
        List<StoreBatch> batches = records.ConvertAll(VoteLogRecord.Read);
        List<AppendedBlock> logged = [.. batches.SelectMany(each => each.Blocks)];
        ChainStore chain = blocks.Value;
        ImmutableArray<AppendedBlock> missing = Following(chain.TipHeight, logged);

        // Each block is in the log before it is in the database.
        long tip = chain.TipHeight + missing.Length;
        long expected = logged is [.., var newest] ? newest.Height : mark.Height;
        problem ??= tip == expected ? null : $"ends at block {expected}, but node.db at {tip}";
        string[] notes =
        [
            .. RequestNotes.Read(file)
                .Union(batches.SelectMany(each => RequestNotes.Decode(each.Notes))),
        ];
        file.Write(db =>
        {
            RequestNotes.Write(db, notes);
            LoggedRows rows = new(db);
            batches.ForEach(rows.Apply);
            rows.Write(db);
            chain.Append(db, missing);
            if (problem is not null)
            {
                MetaRows.Write(db, new MetaRecord(Salvage.VotesLostKey, [1]));
            }

            return (mark with { Bytes = 0 }).Write(db);
        });
        chain.Appended(missing);
        return problem;
    }

    private static bool HasOtherRecords(byte[]? log, long stamp) =>
        log is not null && VoteLogFile.StampOf(log) is var found && found != stamp
        && VoteLogFile.Read(log, found, log.Length).Records.Count > 0;

    /// <summary>Selects the blocks that continue the chain, and lists their transactions.</summary>
    private static ImmutableArray<AppendedBlock> Following(long tip, List<AppendedBlock> blocks) =>
    [
        .. blocks.SkipWhile(each => each.Height <= tip)
            .TakeWhile((each, at) => each.Height == tip + 1 + at)
            .Select(each => each with
            {
                Transactions =
                    [.. BlockRows.TransactionsOf(new(each.Height, each.FirstIndex, each.Block))],
            }),
    ];
}
