using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests;

/// <summary>Keeps copies of the database mechanism from appearing outside its folder.</summary>
public class DatabaseAccessTests
{
    private static readonly string[] s_ignored =
        ["src/Node/Platform/Sqlite/", "src/Node/Finance/Postgres/"];

    [Theory]
    [InlineData(@"new SqliteConnection\b|SqliteConnection\?? \w+ = new\b|ConnectionStringBuilder")]
    [InlineData(@"BeginTransaction|\bBEGIN( IMMEDIATE| EXCLUSIVE| DEFERRED|;|"")")]
    [InlineData(@"\b(COMMIT|ROLLBACK|SAVEPOINT)\b")]
    // A full copy for a standby carries the version that the active node has.
    [InlineData(@"user_version =|INTO parts\b", "ChangeLog", "SnapshotStore")]
    // These check, copy or repair whole files, or keep a transaction open across many calls.
    [InlineData(
        @"SqliteFiles\.(Connect|Open)|\.(BeginWrite|BeginRead|Transact)\(", "BankJournal",
        "CardBatch", "ChangeLog", "DatabaseSnapshot", "EventReceiver", "EventReplay", "LostFiles",
        "Restoration", "Salvage", "VotingState")]
    public void Only_the_Sqlite_folder_opens_transacts_and_migrates(
        string pattern, params string[] exceptions) => Faults.AssertNone(
        from file in Repository.Files("src", ".cs")
        where !s_ignored.Any(folder => file.StartsWith(folder, StringComparison.Ordinal))
        where !exceptions.Contains(Path.GetFileNameWithoutExtension(file))
        from line in Repository.Lines(file)
        where Regex.IsMatch(line, pattern)
        select $"{file} should use Database: {line.Trim()}");
}
