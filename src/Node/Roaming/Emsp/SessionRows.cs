using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Selects ad hoc sessions for staff.</summary>
/// <param name="Driver">Only this driver's.</param>
/// <param name="Card">Only this card's.</param>
/// <param name="From">Only those that started at or after this time.</param>
/// <param name="Until">Only those that started before this time.</param>
/// <param name="Before">Only those with a lower <see cref="DriverSession.Number"/>.</param>
/// <param name="Limit">The most sessions to return.</param>
internal sealed record SessionFilter(
    string? Driver, long? Card, Timestamp? From, Timestamp? Until, long? Before, int Limit);

/// <summary>The tables of <see cref="EmspStore"/>.</summary>
internal sealed class SessionRows(
    SqliteConnection connection, UnsavedProgress<LegId, LiveProgress>? unsaved = null)
{
    public const string Schema = """
        CREATE TABLE sessions (
            number INTEGER PRIMARY KEY AUTOINCREMENT, leg TEXT NOT NULL UNIQUE,
            owner TEXT NOT NULL, is_ad_hoc INTEGER NOT NULL, driver TEXT, request TEXT,
            card INTEGER, started_ms INTEGER, open_until_ms INTEGER, keep_until_ms INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL, is_unbilled INTEGER NOT NULL) STRICT;
        CREATE INDEX sessions_driver ON sessions (driver) WHERE driver IS NOT NULL;
        CREATE INDEX sessions_card ON sessions (card) WHERE card IS NOT NULL;
        CREATE INDEX sessions_unbilled ON sessions (owner) WHERE is_unbilled = 1;
        CREATE INDEX sessions_open_card ON sessions (card, open_until_ms)
            WHERE open_until_ms IS NOT NULL AND card IS NOT NULL;
        CREATE INDEX sessions_open_driver ON sessions (driver, open_until_ms)
            WHERE open_until_ms IS NOT NULL AND driver IS NOT NULL;
        CREATE INDEX sessions_request ON sessions (request) WHERE request IS NOT NULL;
        CREATE INDEX sessions_keep ON sessions (keep_until_ms);
        CREATE TABLE tariffs (
            hash TEXT PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        """;

    /// <summary>Numbers the changes of backends' sessions, so that OCPI misses none.</summary>
    public const string BackendChanges = """
        ALTER TABLE sessions ADD COLUMN change INTEGER;
        CREATE INDEX sessions_change ON sessions (change) WHERE change IS NOT NULL;
        """;

    public const string Days = $"CREATE INDEX sessions_day ON sessions ({DayIndex.Day});";

    public const string AdHoc =
        "CREATE INDEX sessions_ad_hoc ON sessions (number) WHERE is_ad_hoc;";

    private const string Select =
        "SELECT number, leg, driver, request, bytes, sha256 FROM sessions";

    public SqliteConnection Connection => connection;

    public TermsRows Terms => new(connection);

    public PlanRows Plans => new(connection);

    public BillRows Bills => new(connection);

    public JournalUpgrade Upgrade => new(connection);

    public OutsidePartyRows Parties => new(connection);

    public DriverSession? Find(LegId leg) =>
        connection.Select(Select + " WHERE leg = ?1", Read, leg.ToString()).SingleOrDefault();

    /// <summary>Finds the legs whose ID starts with hexadecimal digits.</summary>
    public List<LegId> FindLegs(string prefix, int limit) => connection.Select(
        "SELECT leg FROM sessions WHERE leg >= ?1 AND leg < ?2 LIMIT ?3",
        row => LegId.Parse(row.GetString(0)), prefix, prefix + "g", limit);

    public DriverSession? FindRequest(string driver, string request) => connection.Select(
        Select + " INDEXED BY sessions_request WHERE request = ?1 AND driver = ?2 "
            + "ORDER BY number DESC LIMIT 1",
        Read, request, driver).FirstOrDefault();

    /// <summary>Returns the backends' sessions whose latest change has a higher number.</summary>
    public List<(long Change, LegId Leg)> ChangedAfter(long change, int limit) => connection.Select(
        "SELECT change, leg FROM sessions WHERE change > ?1 ORDER BY change LIMIT ?2",
        row => (row.GetInt64(0), LegId.Parse(row.GetString(1))), change, limit);

    /// <summary>Returns a driver's newest sessions, optionally with unused authorizations.
    /// </summary>
    public List<DriverSession> OfDriver(string driver, int limit, bool isStarted) =>
        connection.Select(
            Select + " WHERE driver = ?1 AND (started_ms IS NOT NULL OR NOT ?2) "
                + "ORDER BY number DESC LIMIT ?3",
            Read, driver, isStarted, limit);

    /// <summary>Returns a driver's sessions by their start in Unix ms, the newest first.</summary>
    public List<DriverSession> StartedBetween(string driver, long from, long until, int limit) =>
        connection.Select(
            Select + " WHERE driver = ?1 AND started_ms >= ?2 AND started_ms < ?3 "
                + "ORDER BY started_ms DESC LIMIT ?4",
            Read, driver, from, until, limit);

    /// <summary>Returns a driver's reserved legs that started in a range, or never did.</summary>
    public List<DriverSession> Reserved(string driver, long from, long until) => connection.Select(
        Select + " WHERE driver = ?1 AND NOT is_ad_hoc "
            + "AND (started_ms IS NULL OR (started_ms >= ?2 AND started_ms < ?3))",
        Read, driver, from, until);

    public List<DriverSession> OpenOfCard(long card, Timestamp now) => connection.Select(
        Select + " WHERE card = ?1 AND open_until_ms > ?2", Read, card, now.UnixMs);

    public List<DriverSession> OpenOfDriver(string driver, Timestamp now) => connection.Select(
        Select + " WHERE driver = ?1 AND open_until_ms > ?2", Read, driver, now.UnixMs);

    /// <summary>Counts the open sessions at one CPO of a card, or else of a driver.</summary>
    public long CountOpen(CompanyId owner, long? card, string? driver, Timestamp now) =>
        connection.Select(
            $"SELECT count(*) FROM sessions WHERE {(card is null ? "driver" : "card")} = ?1 "
                + "AND open_until_ms > ?2 AND owner = ?3",
            row => row.GetInt64(0), (object?)card ?? driver!, now.UnixMs, owner.ToString())[0];

    /// <summary>Counts the vouchers of another company that have no CDR.</summary>
    public long CountUnbilledAt(CompanyId owner) => connection.Select(
        "SELECT count(*) FROM sessions WHERE owner = ?1 AND is_unbilled = 1",
        row => row.GetInt64(0), owner.ToString())[0];

    /// <summary>Returns the newest of those that started before a time.</summary>
    public List<DriverSession> UnbilledAt(CompanyId owner, Timestamp before, int limit) =>
        connection.Select(
            Select + " WHERE owner = ?1 AND is_unbilled = 1 AND started_ms < ?2 "
            + "ORDER BY number DESC LIMIT ?3",
            Read, owner.ToString(), before.UnixMs, limit);

    /// <summary>Returns those at all other companies that started in a range of Unix ms, unless
    /// they are damaged.</summary>
    public List<DriverSession> ListUnbilled(long from, long until) => connection.Select(
        Select + " INDEXED BY sessions_unbilled WHERE is_unbilled = 1 "
            + "AND started_ms >= ?1 AND started_ms < ?2",
        row => RowHash.Matches("sessions", row.GetString(1), row.Blob(4), row.Blob(5))
            ? Read(row)
            : null,
        from, until).FindAll(each => each is not null)!;

    /// <summary>Returns ad hoc sessions that have started, the newest first.</summary>
    public List<DriverSession> List(SessionFilter filter) =>
    [
        .. ListNumbers(filter)
            .SelectMany(number => connection.Select(Select + " WHERE number = ?1", Read, number)),
    ];

    /// <inheritdoc cref="List"/>
    public List<long> ListNumbers(SessionFilter filter)
    {
        (long from, long until) = (filter.From?.UnixMs ?? 0, filter.Until?.UnixMs ?? long.MaxValue);
        if (filter is { Driver: null, Card: null, From: null, Until: null })
        {
            return Find("INDEXED BY sessions_ad_hoc WHERE ?8 = 0", above: 0, day: 0);
        }

        return filter is { Driver: null, Card: null }
            ? DayIndex.Find(
                connection, "sessions", from, until, filter.Limit,
                (day, above) =>
                    Find($"INDEXED BY sessions_day WHERE {DayIndex.Day} = ?8", above, day))
            : Find("WHERE ?8 = 0", above: 0, day: 0);

        List<long> Find(string source, long above, long day) => connection.Select(
            $"SELECT number FROM sessions {source} AND is_ad_hoc AND number < ?1 AND number > ?7 "
                + "AND started_ms >= ?2 AND started_ms < ?3 "
                + (filter.Driver is null ? "AND ?4 = '' " : "AND driver = ?4 ")
                + (filter.Card is null ? "AND ?5 = 0 " : "AND card = ?5 ")
                + "ORDER BY number DESC LIMIT ?6",
            row => row.GetInt64(0),
            filter.Before ?? long.MaxValue, from, until, filter.Driver ?? string.Empty,
            filter.Card ?? 0, filter.Limit, above, day);
    }

    /// <summary>Lists the ad hoc sessions that this node knows only from their CDRs.</summary>
    public List<DriverSession> WithoutVoucher() => connection.Select(
        Select + " WHERE is_ad_hoc AND driver IS NULL AND card IS NULL AND change IS NOT NULL",
        Read).FindAll(each => each is { PowerW: 0, Cdr: not null });

    public void Put(DriverSession session, Timestamp now)
    {
        string leg = session.Leg.ToString();
        byte[] bytes = DriverSession.Codec.Encode(session);
        connection.Execute(
            """
            INSERT INTO sessions
            VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13)
            ON CONFLICT (leg) DO UPDATE SET driver = ?4, request = ?5, card = ?6, started_ms = ?7,
                open_until_ms = ?8, keep_until_ms = ?9, bytes = ?10, sha256 = ?11,
                is_unbilled = ?12, change = ?13
            """,
            leg, session.Owner.ToString(), session.Voucher is not null,
            OrNull(session.Backend?.Label ?? session.Driver),
            OrNull(session.Request), OrNull(session.Card?.Number),
            OrNull(session.Describe()?.StartedAt.UnixMs), OrNull(OpenUntil(session, now)?.UnixMs),
            KeepUntil(session, now).UnixMs, bytes, RowHash.Of("sessions", leg, bytes),
            IsUnbilled(session), OrNull(IsFollowed(session) ? NextChange(now) : null));
        if (session.Cdr is not null
            || session is { IsSettledDirectly: true, Progress: not null }
            || (session is { HasEnded: true, Voucher: not null } && !IsUnbilled(session)))
        {
            Bills.Mark(session.Leg, now);
        }
    }

    /// <summary>Stores a CPO's report. Mere progress stays in memory, and costs no sync.</summary>
    public void PutProgress(DriverSession before, DriverSession after, Timestamp now)
    {
        // OCPI and the drivers' bills learn of a change only from its row.
        bool isPostponed = !IsFollowed(after)
            && after is { HasEnded: false, IsSettledDirectly: null, Progress: { } call }
            && new LiveProgress(call, after.Retail, now) is var live
            && live.AddTo(before) == after
            && unsaved?.TryKeep(after.Leg, live) == true;
        if (!isPostponed)
        {
            Put(after, now);
        }
    }

    /// <summary>Removes the driver from all sessions, plans and bills, and counts them.</summary>
    public int Forget(string driver) =>
        Plans.Forget(driver) + Bills.Forget(driver) + connection.Execute(
            "UPDATE sessions SET driver = NULL, request = NULL WHERE driver = ?1", driver);

    public void Prune(Timestamp now)
    {
        Bills.Listed.Prune(now);
        connection.Execute(
            "DELETE FROM sessions WHERE number IN "
                + "(SELECT number FROM sessions WHERE keep_until_ms < ?1 LIMIT ?2)",
            now.UnixMs, EmspLimits.PruneMax);
    }

    public void KeepTariff(Digest hash, TariffContent tariff)
    {
        string key = hash.ToString();
        if (connection.Select("SELECT 1 FROM tariffs WHERE hash = ?1", _ => 1, key).Count == 0)
        {
            byte[] bytes = TariffContent.Codec.Encode(tariff);
            connection.Execute(
                "INSERT INTO tariffs VALUES (?1, ?2, ?3)",
                key, bytes, RowHash.Of("tariffs", key, bytes));
        }
    }

    public TariffContent ReadTariff(Digest hash) => connection.Select(
        "SELECT bytes, sha256 FROM tariffs WHERE hash = ?1",
        row => TariffContent.Codec.Decode(
            RowHash.Check("tariffs", hash.ToString(), row.Blob(0), row.Blob(1))),
        hash.ToString()).Single();

    /// <summary>A CDR whose voucher this node has lost may be a backend's too.</summary>
    private static bool IsFollowed(DriverSession session) =>
        session is { Backend: not null } or { Voucher: not null, PowerW: 0 };

    private static bool IsUnbilled(DriverSession session) =>
        session is { Cdr: null, Voucher.Voucher: var voucher } && voucher.Home != voucher.Owner;

    private static Timestamp KeepUntil(DriverSession session, Timestamp now) => session switch
    {
        // An unused voucher is needed only while its session can still be reported.
        { HasStarted: false, Voucher.Voucher: var unused } =>
            unused.ReportBy.Plus(EmspLimits.SilentOpen),
        { Voucher.Voucher: var used } when IsUnbilled(session) =>
            used.ReportBy.Plus(EmspLimits.UnbilledKept),
        _ => now.Plus(EmspLimits.SessionKept),
    };

    private static Timestamp? OpenUntil(DriverSession session, Timestamp now) => session switch
    {
        { HasEnded: true } or { HasStarted: false, Stop: not null } => null,
        { HasStarted: false, IsCharged: true } => null,
        { HasStarted: true } => now.Plus(EmspLimits.SilentOpen),

        // The start window of a session that began offline may be long past.
        { Voucher.Voucher: var voucher } => voucher.IssuedAt.Plus(voucher.Start.Length),
        _ => now.Plus(EmspLimits.StartWithin),
    };

    private static object OrNull(object? value) => value ?? DBNull.Value;

    // The time keeps the numbers rising after this file alone was restored from a backup.
    private long NextChange(Timestamp now) => connection.Select(
        "SELECT max(?1, ifnull(max(change), 0) + 1) FROM sessions WHERE change IS NOT NULL",
        row => row.GetInt64(0), now.UnixMs * 1_000)[0];

    private DriverSession Read(SqliteDataReader row)
    {
        DriverSession stored = Decode(row);
        return unsaved?.Find(stored.Leg)?.AddTo(stored) ?? stored;
    }

    private static DriverSession Decode(SqliteDataReader row) => DriverSession.Codec.Decode(
        RowHash.Check("sessions", row.GetString(1), row.Blob(4), row.Blob(5))) with
    {
        Number = row.GetInt64(0),
        Driver = row.IsDBNull(2) ? null : row.GetString(2),
        Request = row.IsDBNull(3) ? null : row.GetString(3),
    };
}
