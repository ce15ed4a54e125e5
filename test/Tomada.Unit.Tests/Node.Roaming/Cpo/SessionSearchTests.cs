using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using DriverFilter = Tomada.Node.Roaming.Emsp.SessionFilter;
using DriverRows = Tomada.Node.Roaming.Emsp.SessionRows;

namespace Tomada.Node.Roaming.Tests.Cpo;

/// <summary>A filtered page of sessions equals that of a scan, and reads much less.</summary>
public sealed class SessionSearchTests : IDisposable
{
    private const long HourMs = 3_600_000;

    private readonly SqliteConnection _db = new("Data Source=:memory:");

    /// <summary>Stores 20 sessions an hour. Every 50th arrives three days late.</summary>
    public SessionSearchTests()
    {
        _db.Open();
        _db.RunScript("CREATE TABLE blocks (height INTEGER);");
        _db.RunScript(string.Concat(CpoStore.Extension.Migrations));
        _db.RunScript(
            """
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000)
            INSERT INTO cpo_sessions (
                id, state, is_open, needs_review, home, evse, started_ms, changed_ms, bytes, sha256)
            SELECT i, iif(i % 450 = 0, 7, 4), 0, i % 1000 = 7,
                iif(i % 900 = 0, 'br-ccc', 'br-bbb'),
                'br-aaa/' || (i % 500), (i + iif(i % 50 = 0, 0, 1440)) * 180000, 0, x'', x''
            FROM n;
            """);
    }

    public void Dispose() => _db.Dispose();

    [Theory]
    [InlineData(null, "br-aaa/7", null, null, false)]
    [InlineData(null, "br-aaa/7", 0, 300, true)]
    [InlineData("br-ccc", null, null, null, false)]
    [InlineData("br-bbb", null, null, null, true)]
    [InlineData(null, null, 100, 140, false)]
    [InlineData("br-bbb", null, null, 110, false)]
    [InlineData(null, null, 570, null, false)]
    [InlineData("br-ccc", null, 1, null, false)]
    [InlineData(null, null, null, null, false, CpoState.WrittenOff)]
    [InlineData("br-bbb", null, 1, null, false, CpoState.WrittenOff)]
    [InlineData(null, null, null, null, false, CpoState.Billed)]
    public void Pages_equal_a_scan(
        string? home, string? evse, int? from, int? until, bool review, CpoState? state = null)
    {
        SessionFilter filter = new(
            state, review, home is null ? null : CompanyId.Parse(home),
            evse is null ? null : EvseId.Parse(evse), At(from), At(until));
        List<long> all = [];
        long scan = Steps(() => all = _db.Select(
            "SELECT sequence FROM cpo_sessions NOT INDEXED WHERE ?1 IN ('', home) "
            + "AND ?2 IN ('', evse) AND started_ms >= ?3 AND started_ms < ?4 "
            + "AND needs_review >= ?5 AND ?6 IN (0, state) ORDER BY sequence DESC",
            row => row.GetInt64(0), home ?? "", evse ?? "", (from ?? 0) * HourMs,
            (until ?? 9_999) * HourMs, review ? 1 : 0, (int)(state ?? 0)));
        List<long> found = [];

        long first = Steps(() => found = SessionSearch.Find(_db, filter, long.MaxValue, 50));
        while (SessionSearch.Find(_db, filter, found[^1], 50) is { Count: > 0 } page)
        {
            found.AddRange(page);
        }

        Assert.Equal(all, found);
        Assert.InRange(first, 1, scan / 10);
    }

    [Theory]
    [InlineData(100, 140)]
    [InlineData(null, 110)]
    [InlineData(570, null)]
    [InlineData(null, null)]
    public void Pages_of_drivers_sessions_equal_a_scan(int? from, int? until)
    {
        _db.RunScript(DriverRows.Schema + DriverRows.Days + DriverRows.AdHoc + """
            INSERT INTO sessions (
                leg, owner, is_ad_hoc, started_ms, keep_until_ms, bytes, sha256, is_unbilled)
            SELECT id, home, sequence % 10 > 0, started_ms, 0, x'', x'', 0 FROM cpo_sessions;
            """);
        DriverFilter filter = new(null, null, At(from), At(until), null, 50);
        DriverRows rows = new(_db);
        List<long> all = [];
        long scan = Steps(() => all = _db.Select(
            "SELECT number FROM sessions NOT INDEXED WHERE is_ad_hoc AND started_ms >= ?1 "
            + "AND started_ms < ?2 ORDER BY number DESC",
            row => row.GetInt64(0), (from ?? 0) * HourMs, (until ?? 9_999) * HourMs));
        List<long> found = [];

        long first = Steps(() => found = rows.ListNumbers(filter));
        while (rows.ListNumbers(filter with { Before = found[^1] }) is { Count: > 0 } page)
        {
            found.AddRange(page);
        }

        Assert.Equal(all, found);
        Assert.InRange(first, 1, scan / 10);
    }

    private static Timestamp? At(int? hour) => hour is { } at ? new Timestamp(at * HourMs) : null;

    /// <summary>Counts the instructions that SQLite executes.</summary>
    private long Steps(Action read)
    {
        long steps = 0;
        SQLitePCL.raw.sqlite3_progress_handler(_db.Handle, 1, Count, null);
        read();
        SQLitePCL.raw.sqlite3_progress_handler(_db.Handle, 0, null, null);
        return steps;

        int Count(object state)
        {
            steps++;
            return 0;
        }
    }
}
