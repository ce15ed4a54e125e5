using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Whether each EVSE was AC or DC at a time, also after it was withdrawn.</summary>
internal static class CurrentRows
{
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS currents (
            evse TEXT NOT NULL, at_ms INTEGER NOT NULL, kind INTEGER NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (evse, at_ms)) WITHOUT ROWID, STRICT;
        """;

    /// <summary>Adds the EVSEs that a block published.</summary>
    public static void Write(SqliteConnection connection, BlockView block)
    {
        PutEvse[] published =
        [
            .. block.Entries.Where(each => each.Outcome?.IsApplied == true)
                .Select(each => each.Transaction?.Content.Body).OfType<PutEvse>(),
        ];
        if (block.After is { } state)
        {
            Complete(connection, state, published);
        }

        foreach (PutEvse each in published)
        {
            Write(connection, each, block.Seal.Time.UnixMs);
        }
    }

    public static CurrentKind? Read(SqliteConnection connection, EvseId evse, Timestamp at) =>
        connection.Select(
            "SELECT at_ms, kind, sha256 FROM currents WHERE evse = ?1 AND at_ms <= ?2 "
            + "ORDER BY at_ms DESC LIMIT 1",
            CurrentKind? (row) =>
            {
                string key = KeyOf(evse, row.GetInt64(0), row.GetInt32(1));
                RowHash.Check("currents", key, [], row.Blob(2));
                return (CurrentKind)row.GetInt32(1);
            },
            evse.ToString(), at.UnixMs).SingleOrDefault();

    /// <summary>Finds when a company first published an EVSE. It is 0 if that block was skipped.
    /// </summary>
    public static Timestamp? FindFirst(SqliteConnection connection, CompanyId company) =>
        connection.Select(
            "SELECT at_ms FROM currents WHERE evse > ?1 || '/' AND evse < ?1 || '0' "
            + "ORDER BY at_ms LIMIT 1",
            Timestamp? (row) => new Timestamp(row.GetInt64(0)), company.Value).SingleOrDefault();

    /// <summary>
    /// An index lacks publications if it began in an earlier release, or has skipped blocks. It
    /// therefore also takes the kinds from the state, at first and whenever a period opens.
    /// </summary>
    private static void Complete(
        SqliteConnection connection, LedgerState state, PutEvse[] published)
    {
        bool isEmpty = connection.Number("SELECT EXISTS (SELECT 1 FROM currents)") == 0;
        if (!isEmpty && state.Periods[state.OpenPeriodNumber].From != state.Time)
        {
            return;
        }

        // The index has missed nothing before a network's first EVSEs.
        if (isEmpty && !state.Evses.Keys.Except(published.Select(each => each.Evse)).Any())
        {
            return;
        }

        foreach (PutEvse each in state.Evses.Values.Select(each => each.Published))
        {
            if (Read(connection, each.Evse, state.Time) != PriceRule.CurrentOf(each))
            {
                Write(connection, each, isEmpty ? 0 : state.Time.UnixMs);
            }
        }
    }

    private static void Write(SqliteConnection connection, PutEvse evse, long atMs)
    {
        int kind = (int)PriceRule.CurrentOf(evse);
        connection.Execute(
            "INSERT OR REPLACE INTO currents VALUES (?1, ?2, ?3, ?4)", evse.Evse.ToString(), atMs,
            kind, RowHash.Of("currents", KeyOf(evse.Evse, atMs, kind), []));
    }

    private static string KeyOf(EvseId evse, long atMs, int kind) =>
        FormattableString.Invariant($"{evse}/{atMs}/{kind}");
}
