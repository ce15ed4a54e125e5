using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp.Tests;

/// <summary>Reads the database of a gateway that has one charging station.</summary>
internal static class StoredRecords
{
    public static string PathIn(string folder) => Path.Combine(folder, GatewayDatabase.FileName);

    /// <summary>Returns what is on disk, by the file names of earlier releases.</summary>
    public static Dictionary<string, string> Read(string folder)
    {
        using SqliteConnection db = SqliteFiles.Connect(PathIn(folder), SqliteOpenMode.ReadOnly);
        return db.Select(
            "SELECT name, text FROM records UNION ALL "
            + "SELECT 'transactions/' || number || '.json', json FROM finished_transactions",
            row => (row.GetString(0), row.GetString(1))).ToDictionary();
    }

    /// <summary>Searches the bytes of the log, and then of the file that receives them.</summary>
    public static bool Contain(string folder, string text) => ((string[])["-wal", ""]).Any(part =>
    {
        using StreamReader file = new(
            File.Open(PathIn(folder) + part, FileMode.Open, FileAccess.Read, FileShare.ReadWrite),
            Encoding.Latin1);
        return file.ReadToEnd().Contains(text, StringComparison.Ordinal);
    });

    public static void MoveToFiles(string folder, string chargerFolder)
    {
        foreach ((string name, string text) in Read(folder))
        {
            string path = Path.Combine(chargerFolder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, text);
        }

        SqliteFiles.Delete(PathIn(folder));
    }
}
