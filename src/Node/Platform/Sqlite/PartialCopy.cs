using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>Copies a database row by row, so that the rows that are left out are never read.
/// </summary>
/// <param name="source">A connection in a read transaction.</param>
/// <param name="target">An empty database that does not check foreign keys.</param>
/// <param name="step">Runs regularly, and may throw to cancel the copy.</param>
internal sealed class PartialCopy(SqliteConnection source, SqliteConnection target, Action step)
{
    private const int RowsPerStep = 64;

    /// <summary>Copies the schema, and the rows of all tables but some.</summary>
    /// <exception cref="SqliteException">A copied table is malformed.</exception>
    public void CopyAllBut(IReadOnlyList<string> skipped)
    {
        if (SqliteFiles.WhyMalformed(source, skipped) is { } why)
        {
            throw SqliteFiles.Malformed(why);
        }

        ReadSchema("sql", "type <> 'trigger'").ForEach(target.RunScript);
        foreach (string table in ReadSchema("name", "type = 'table'").Except(skipped))
        {
            CopyRows(table);
        }

        // The inserts have set the counters to the last row, and later rows may have been deleted.
        if (source.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'sqlite_sequence'") > 0)
        {
            target.Execute("DELETE FROM sqlite_sequence");
            CopyRows("sqlite_sequence");
        }

        // Triggers come last, so that the copied rows do not fire them.
        ReadSchema("sql", "type = 'trigger'").ForEach(target.RunScript);
        target.RunScript(FormattableString.Invariant(
            $"PRAGMA user_version = {source.Number("PRAGMA user_version")}"));
        target.RunScript(
            FormattableString.Invariant($"PRAGMA application_id = {Revision.Of(source)}"));
    }

    /// <summary>Copies the rows of a table that meet a condition, with their row IDs.</summary>
    public void CopyRows(string table, string condition = "true", params object[] values)
    {
        List<string> columns = source.Select(
            """
            SELECT 'rowid' FROM pragma_table_list(?1) WHERE NOT wr
            UNION ALL SELECT format('"%w"', name) FROM pragma_table_info(?1)
            """,
            row => row.GetString(0),
            table);
        string names = string.Join(", ", columns);
        string places = string.Join(", ", columns.Select((_, at) => $"?{at + 1}"));
        string insert = $"INSERT INTO `{table}` ({names}) VALUES ({places})";
        object[] cells = new object[columns.Count];
        long copied = 0;
        source.ForEach($"SELECT {names} FROM `{table}` WHERE {condition}", Copy, values);

        void Copy(SqliteDataReader row)
        {
            row.GetValues(cells);
            target.Execute(insert, cells);
            if (++copied % RowsPerStep == 0)
            {
                step();
            }
        }
    }

    private List<string> ReadSchema(string column, string condition) => source.Select(
        $"SELECT {column} FROM sqlite_schema WHERE {condition} AND name NOT GLOB 'sqlite_*' "
        + "ORDER BY type <> 'table', rowid",
        row => row.GetString(0));
}
