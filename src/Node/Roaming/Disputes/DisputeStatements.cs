using System.Security.Cryptography;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Disputes;

/// <summary>
/// Stores the statements of disputes and exchanges them with other members. A node fetches a
/// statement only when its staff open the dispute, so no member can fill another member's disk.
/// </summary>
internal sealed class DisputeStatements
{
    private readonly NodeStore _store;
    private readonly IPeerCalls _calls;
    private readonly TimeProvider _wall;

    public DisputeStatements(NodeStore store, IPeerCalls calls, TimeProvider wall)
    {
        (_store, _calls, _wall) = (store, calls, wall);
        calls.Handle(
            FetchStatementCall.Call,
            (_, call, _) => Task.FromResult(new FetchStatementResult(Find(call.Hash))));
    }

    /// <summary>The table. Pass it to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension { get; } = new("disputes", [
        """
        CREATE TABLE dispute_statements (
            hash TEXT PRIMARY KEY, at_ms INTEGER NOT NULL, bytes BLOB NOT NULL) STRICT;
        CREATE INDEX dispute_statements_at ON dispute_statements (at_ms);
        """,
    ]);

    /// <summary>Stores a statement of this company. It is on disk when the call returns.</summary>
    public DisputeStatement Add(string text, Digest? fileHash)
    {
        DisputeStatement statement =
            new(new Digest(RandomNumberGenerator.GetBytes(Digest.Size)), text, fileHash);
        Save(statement);
        return statement;
    }

    /// <summary>
    /// Returns the stored copy, or else fetches the statement from its author, or else from another
    /// member. The hash proves the text, whoever supplies it.
    /// </summary>
    /// <returns>The statement if it was found, and whether the author is unreachable.</returns>
    public async Task<(DisputeStatement? Statement, bool IsUnreachable)> FetchAsync(
        Digest hash, CompanyId author, IEnumerable<CompanyId> members, CancellationToken ct)
    {
        if (Find(hash) is { } stored)
        {
            return (stored, false);
        }

        FetchStatementResult? direct = await CallAsync(author);
        FetchStatementResult?[] replies = direct?.Statement?.Hash == hash
            ? [direct]
            : await Task.WhenAll(members.Where(each => each != author).Select(CallAsync));
        if (replies.Select(each => each?.Statement).FirstOrDefault(each => each?.Hash == hash)
            is not { } found)
        {
            return (null, direct is null);
        }

        Save(found);
        return (found, false);

        Task<FetchStatementResult?> CallAsync(CompanyId member) => _calls.CallAsync(
            member, FetchStatementCall.Call, new FetchStatementCall(hash),
            DisputeLimits.FetchTimeout, ct);
    }

    /// <summary>Returns null for a damaged row too, so that it is fetched again.</summary>
    private DisputeStatement? Find(Digest hash) => _store
        .Read(connection => connection.Select(
            "SELECT bytes FROM dispute_statements WHERE hash = ?1",
            row => DisputeStatement.Codec.TryDecode(row.Blob(0), out DisputeStatement? read, out _)
                ? read
                : null,
            hash.ToString()))
        .FirstOrDefault(each => each?.Hash == hash);

    private void Save(DisputeStatement statement) => _store.Write(connection =>
    {
        DateTimeOffset now = _wall.GetUtcNow();
        connection.Execute(
            "DELETE FROM dispute_statements WHERE hash IN "
            + "(SELECT hash FROM dispute_statements WHERE at_ms < ?1 LIMIT ?2)",
            (now - DisputeLimits.Retention).ToUnixTimeMilliseconds(),
            DisputeLimits.DeletesPerWriteMax);
        return connection.Execute(
            "INSERT OR REPLACE INTO dispute_statements VALUES (?1, ?2, ?3)",
            statement.Hash.ToString(), now.ToUnixTimeMilliseconds(),
            DisputeStatement.Codec.Encode(statement));
    });
}
