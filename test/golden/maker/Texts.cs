using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;

namespace Tomada.Golden;

/// <summary>What a chain says, as plain text beside its bytes.</summary>
internal static class Texts
{
    /// <summary>"height root" for every block.</summary>
    public static void WriteRoots(string path, IEnumerable<AppliedBlock> blocks) =>
        File.WriteAllLines(path, blocks.Select(each => string.Create(
            CultureInfo.InvariantCulture, $"{each.Seal.Height} {each.Seal.StateRoot}")));

    /// <summary>
    /// "index kind code text" for every transaction that was refused, and without a text for every
    /// other one; apart by tabs.
    /// </summary>
    public static void WriteOutcomes(string path, IEnumerable<AppliedBlock> blocks) =>
        File.WriteAllLines(path, blocks.SelectMany(LinesOf));

    /// <summary>Writes the SQL schema of every database in a data directory.</summary>
    public static void WriteSchemas(string path, string dataDirectory)
    {
        using StreamWriter text = new(path);
        foreach (string file in Directory
            .GetFiles(dataDirectory, "*.db", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal))
        {
            using SqliteConnection db = new($"Data Source={file};Pooling=False");
            db.Open();
            using SqliteCommand query = new(
                "SELECT 'PRAGMA user_version = ' || user_version FROM pragma_user_version "
                + "UNION ALL SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL",
                db);
            using SqliteDataReader rows = query.ExecuteReader();
            text.WriteLine($"-- {Path.GetRelativePath(dataDirectory, file)}");
            while (rows.Read())
            {
                text.WriteLine($"{rows.GetString(0)};");
            }
        }
    }

    private static IEnumerable<string> LinesOf(AppliedBlock block)
    {
        for (int i = 0; i < block.Entries.Length; i++)
        {
            if (block.Transactions[i] is { } transaction
                && block.Entries[i] is TransactionEntry { Outcome: var outcome })
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"{block.Seal.FirstIndex + i}\t{transaction.Content.Body.Kind}\t"
                    + $"{outcome.Code}\t{outcome.Detail}").TrimEnd('\t');
            }
        }
    }
}
