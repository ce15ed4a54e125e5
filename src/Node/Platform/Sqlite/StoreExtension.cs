using System.Collections.Immutable;

namespace Tomada.Node.Sqlite;

/// <summary>Tables that another part of the node keeps in the same file.</summary>
/// <param name="Name">Names the part; its version is remembered under it.</param>
/// <param name="Migrations">SQL in order; the n-th brings the part's tables to version n. Never
/// edited, only added to.</param>
public sealed record StoreExtension(string Name, ImmutableArray<string> Migrations)
{
    /// <summary>The tables that grow with the history, and have a checksum in each row. A start
    /// leaves them to the background check.</summary>
    public ImmutableArray<string> LargeTables { get; init; } = [];
}
