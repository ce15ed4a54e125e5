using CsCheck;
using Microsoft.Data.Sqlite;
using Tomada.Node.Backup;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Tests.Storage;

/// <summary>No read returns a value that was not written, and no intact file is rejected.</summary>
public sealed class PageChecksumTests : IDisposable
{
    private const int PageBytes = 4_096;

    private static readonly DatabaseSpec s_spec =
        Databases.Bank.WithSteps("CREATE TABLE probe (n INTEGER PRIMARY KEY, value TEXT)");

    private readonly TempDirectory _data = new();

    private string Bank => Path.Combine(_data.Path, s_spec.FileName);

    public void Dispose() => _data.Dispose();

    [Theory(Explicit = true)]
    [InlineData("new")]
    [InlineData("of an earlier release")]
    [InlineData("in a backup")]
    public void Every_changed_bit_and_every_misplaced_page_is_found(string origin)
    {
        List<string> written = Fill(s_spec with { HasPageChecksums = origin[0] != 'o' });
        PageChecksums.AddTo(Bank, s_spec);
        if (origin == "in a backup")
        {
            string copy = Directory.CreateDirectory(Path.Combine(_data.Path, "copy")).FullName;
            using (DatabaseSnapshot snapshot = new(_data.Path, [s_spec.FileName]))
            {
                snapshot.CopyTo(copy, BackupSite.Silent);
            }

            File.Move(Path.Combine(copy, s_spec.FileName), Bank, overwrite: true);
        }

        Assert.Equal(written, Read());
        byte[] intact = File.ReadAllBytes(Bank);
        Gen.Select(Gen.Int[PageBytes, intact.Length - 1], Gen.Int[0, 8]).Array[40].Sample(
            faults => Array.ForEach(faults, fault => AssertFound(intact, fault.Item1, fault.Item2)),
            iter: 1);
    }

    [Fact]
    public void A_changed_value_goes_unnoticed_without_checksums()
    {
        List<string> written = Fill(s_spec with { HasPageChecksums = false });
        byte[] bytes = File.ReadAllBytes(Bank);
        bytes[bytes.AsSpan().IndexOf("xxxx"u8)] ^= 1;
        File.WriteAllBytes(Bank, bytes);

        Assert.NotEqual(written, Read());
    }

    [Theory]
    [InlineData("PRAGMA wal_checkpoint(TRUNCATE)")]
    [InlineData("VACUUM; PRAGMA wal_checkpoint(TRUNCATE)")]
    public void Another_program_can_copy_the_log_into_the_file(string statement)
    {
        Fill(s_spec);
        using (Database database = Database.Open(_data.Path, s_spec))
        {
            database.Write(db => db.Execute("UPDATE probe SET value = 'y' || value"));
            using SqliteConnection other = new($"Data Source={Bank};Pooling=False");
            other.Open();
            other.RunScript(statement);
        }

        Assert.All(Read(), value => Assert.StartsWith("y", value, StringComparison.Ordinal));
    }

    [Fact]
    public void Another_program_can_back_the_file_up()
    {
        List<string> written = Fill(s_spec);
        string copy = Path.Combine(_data.Path, "copy");
        using (SqliteConnection from = new($"Data Source={Bank};Pooling=False"))
        using (SqliteConnection to = new($"Data Source={copy};Pooling=False"))
        {
            from.Open();
            from.BackupDatabase(to);
        }

        File.Move(copy, Bank, overwrite: true);

        Assert.Equal(written, Read());
    }

    [Fact]
    public void A_file_that_is_open_elsewhere_gets_its_checksums_later()
    {
        List<string> written = Fill(s_spec with { HasPageChecksums = false });
        using (SqliteConnection other = SqliteFiles.Connect(Bank, SqliteOpenMode.ReadOnly))
        {
            Assert.False(PageChecksums.AreIn(other));
            Assert.Throws<SqliteException>(() => PageChecksums.AddTo(Bank, s_spec));
        }

        PageChecksums.AddTo(Bank, s_spec);

        using SqliteConnection db = SqliteFiles.Connect(Bank, SqliteOpenMode.ReadWrite);
        Assert.True(PageChecksums.AreIn(db));
        Assert.Equal(written, Read());
    }

    /// <summary>The file is larger than SQLite's cache, and most values fill several pages.
    /// </summary>
    private List<string> Fill(DatabaseSpec spec)
    {
        List<string> values = [.. Enumerable.Range(1, 120).Select(n => new string('x', n * 347))];
        using Database database = Database.Open(_data.Path, spec);
        database.Write(db => values.Sum(
            value => db.Execute("INSERT INTO probe (value) VALUES (?1)", value)));
        return values;
    }

    private List<string> Read()
    {
        using SqliteConnection db = SqliteFiles.Connect(Bank, SqliteOpenMode.ReadWrite);
        return db.Select("SELECT value FROM probe ORDER BY n", row => row.GetString(0));
    }

    /// <summary>Changes one bit, or with bit 8 overwrites the page with the one before it.
    /// </summary>
    private void AssertFound(byte[] intact, int at, int bit)
    {
        byte[] damaged = [.. intact];
        int page = at / PageBytes * PageBytes;
        if (bit == 8)
        {
            intact.AsSpan(page - PageBytes, PageBytes).CopyTo(damaged.AsSpan(page));
        }
        else
        {
            damaged[at] ^= (byte)(1 << bit);
        }

        File.WriteAllBytes(Bank, damaged);
        Assert.True(SqliteFiles.IsMalformed(Assert.Throws<SqliteException>(Read)));
    }
}
