using Microsoft.Data.Sqlite;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.DriverApp.Reports;

/// <summary>A stored fault report. Only the driver's own company has the driver.</summary>
internal sealed record FaultReport(
    long Number, CompanyId Emsp, string Id, EvseId Evse, string Problem, string? Comment,
    Timestamp At, string? Driver, bool IsUndelivered, Timestamp? ResolvedAt);

/// <summary>
/// Stores the fault reports of the company's drivers and delivers them to the CPOs. It also stores
/// those that other companies send about this company's EVSEs. Thread-safe.
/// </summary>
internal sealed class FaultReports
{
    private const long DayMs = 86_400_000;

    private const string Select =
        "SELECT number, emsp, id, evse, problem, comment, at_ms, driver, owed_to, resolved_ms "
        + "FROM fault_reports WHERE ";

    private static readonly Dictionary<string, FaultProblem> s_problems =
        Enum.GetValues<FaultProblem>().ToDictionary(NameOf, StringComparer.Ordinal);

    private readonly Wakeup _wakeup = new();
    private readonly NodeStore _store;
    private readonly HandlerLedger _ledger;
    private readonly IPeerCalls _calls;

    public FaultReports(NodeStore store, HandlerLedger ledger, IPeerCalls calls)
    {
        _store = store;
        _ledger = ledger;
        _calls = calls;
        calls.Handle(FaultCall.Call, (emsp, call, _) => Task.FromResult(Receive(emsp, call)));
    }

    /// <summary>Stores a driver's report. A repeated id changes nothing.</summary>
    public AppRejection? Add(string driver, AppNewReport report)
    {
        if (!s_problems.TryGetValue(report.Problem, out FaultProblem problem))
        {
            return AppRejection.Invalid($"Use a problem of {string.Join(", ", s_problems.Keys)}.");
        }

        if (report.Comment?.Length > DriverAppLimits.CommentMax)
        {
            return AppRejection.Invalid(
                $"Shorten the comment to {DriverAppLimits.CommentMax} characters.");
        }

        if (FindEvse(report.Evse) is not { } evse)
        {
            return AppRejection.NotFound("UNKNOWN_EVSE", "The EVSE is not on the ledger.");
        }

        string comment =
            string.Concat((report.Comment ?? "").Select(x => char.IsControl(x) ? ' ' : x)).Trim();
        FaultCall call = new(
            report.Id.ToString(), evse, problem, comment is "" ? null : comment, _ledger.Now());
        if (!TryStore(_ledger.Self, call, driver))
        {
            return new AppRejection(
                StatusCodes.Status429TooManyRequests, "TOO_MANY_REPORTS",
                $"The limit is {DriverAppLimits.ReportsPerDriverMax} reports per day.");
        }

        _wakeup.Set();
        return null;
    }

    public List<FaultReport> OfDriver(string driver) => _store.Read(db => db.Select(
        Select + "driver = ?1 ORDER BY number DESC LIMIT ?2",
        Read, driver, DriverAppLimits.ListedMax));

    /// <summary>Returns reports with a number below <paramref name="before"/>, newest first.
    /// </summary>
    public List<FaultReport> List(string? evse, bool isOpen, long before, int count) =>
        _store.Read(db => db.Select(
            Select + (evse is null ? "?1 = '' " : "evse = ?1 ")
                + (isOpen ? "AND resolved_ms IS NULL " : "")
                + "AND number < ?2 ORDER BY number DESC LIMIT ?3",
            Read, evse ?? "", before, count));

    public int CountOpen(string? evse) => _store.Read(db => db.Select(
        "SELECT count(*) FROM fault_reports WHERE resolved_ms IS NULL AND "
            + (evse is null ? "?1 = ''" : "evse = ?1"),
        row => row.GetInt32(0), evse ?? ""))[0];

    /// <summary>Marks a report as resolved. Returns false if it does not exist.</summary>
    public bool Resolve(long number) => _store.Write(db => db.Execute(
        "UPDATE fault_reports SET resolved_ms = ifnull(resolved_ms, ?2) WHERE number = ?1",
        number, _ledger.Now().UnixMs)) > 0;

    public int Erase(string driver) =>
        _store.Write(db => db.Execute("DELETE FROM fault_reports WHERE driver = ?1", driver));

    public Worker CreateWorker() => new("fault reports", async ct =>
    {
        await Task.Yield();
        await WorkAsync(ct);
        return Due.In(DriverAppLimits.ReportRetry);
    })
    { Wakeup = _wakeup };

    /// <summary>Makes one attempt to deliver to each CPO, and deletes some old reports.</summary>
    internal async Task WorkAsync(CancellationToken ct)
    {
        await Task.WhenAll(_ledger.State().Members.Keys.Select(cpo => DeliverAsync(cpo, ct)));
        const string Old = "SELECT number FROM fault_reports WHERE stored_ms < ?1 LIMIT ?2";
        long before = Ago(DriverAppLimits.ReportKept);
        if (_store.Read(db => db.Select(Old, _ => true, before, 1)).Count > 0)
        {
            _store.Write(db => db.Execute(
                $"DELETE FROM fault_reports WHERE number IN ({Old})",
                before, DriverAppLimits.ListedMax));
        }
    }

    private static string NameOf(FaultProblem problem) => EnumNames.UpperSnake(problem.ToString());

    private static FaultReport Read(SqliteDataReader row) => new(
        row.GetInt64(0), CompanyId.Parse(row.GetString(1)), row.GetString(2),
        EvseId.Parse(row.GetString(3)), row.GetString(4), row.IsDBNull(5) ? null : row.GetString(5),
        new Timestamp(row.GetInt64(6)), row.IsDBNull(7) ? null : row.GetString(7),
        !row.IsDBNull(8), row.IsDBNull(9) ? null : new Timestamp(row.GetInt64(9)));

    private long Ago(TimeSpan span) => _ledger.Now().UnixMs - (long)span.TotalMilliseconds;

    private EvseId? FindEvse(string text)
    {
        try
        {
            return _ledger.State().Evses.GetValueOrDefault(EvseId.Parse(text))?.Published.Evse;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private FaultResult Receive(CompanyId emsp, FaultCall call)
    {
        // The time comes from another company, so it is kept within what is possible.
        Timestamp at = new(
            Math.Clamp(call.At.UnixMs, Ago(DriverAppLimits.ReportTried), _ledger.Now().UnixMs));
        return new FaultResult(
            call.Evse.Company == _ledger.Self && TryStore(emsp, call with { At = at }, null));
    }

    /// <summary>Returns false if the driver, or else the company, is at its daily limit.</summary>
    private bool TryStore(CompanyId emsp, FaultCall report, string? driver)
    {
        long now = _ledger.Now().UnixMs;

        // Votes share the writer, so a member that is over its limit only gets to read.
        return _store.Read(Decide) ?? _store.Write(db => Decide(db) ?? Insert(db));

        bool? Decide(SqliteConnection db)
        {
            if (db.Select(Select + "emsp = ?1 AND id = ?2", Read, emsp.Value, report.Id).Count > 0)
            {
                return true;
            }

            int today = db.Select(
                "SELECT count(*) FROM fault_reports INDEXED BY fault_reports_stored "
                    + $"WHERE stored_ms > ?1 AND {(driver is null ? "emsp" : "driver")} = ?2",
                row => row.GetInt32(0), now - DayMs, driver ?? emsp.Value)[0];
            int max = driver is null
                ? DriverAppLimits.ReportsPerCompanyMax
                : DriverAppLimits.ReportsPerDriverMax;
            return today < max ? null : false;
        }

        bool Insert(SqliteConnection db) => db.Execute(
            "INSERT INTO fault_reports VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, NULL)",
            emsp.Value, report.Id, report.Evse.ToString(), NameOf(report.Problem),
            (object?)report.Comment ?? DBNull.Value, report.At.UnixMs, now,
            (object?)driver ?? DBNull.Value,
            report.Evse.Company == _ledger.Self ? DBNull.Value : report.Evse.Company.Value) > 0;
    }

    private async Task DeliverAsync(CompanyId cpo, CancellationToken ct)
    {
        List<FaultReport> owed = _store.Read(db => db.Select(
            Select + "owed_to = ?1 AND at_ms >= ?2 ORDER BY number LIMIT ?3",
            Read, cpo.Value, Ago(DriverAppLimits.ReportTried), DriverAppLimits.ListedMax));
        foreach (FaultReport each in owed)
        {
            FaultCall call =
                new(each.Id, each.Evse, s_problems[each.Problem], each.Comment, each.At);
            if (await _calls.CallAsync(cpo, FaultCall.Call, call, DriverAppLimits.Timeout, ct)
                is not { IsStored: true })
            {
                return;
            }

            _store.Write(db => db.Execute(
                "UPDATE fault_reports SET owed_to = NULL WHERE number = ?1", each.Number));
        }
    }
}
