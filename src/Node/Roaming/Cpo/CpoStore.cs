using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Selects sessions. A null field matches all.</summary>
/// <param name="State">The state.</param>
/// <param name="NeedsReview">True for only those that staff must look at.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="From">The earliest start.</param>
/// <param name="Until">The start is before this.</param>
internal sealed record SessionFilter(
    CpoState? State = null, bool NeedsReview = false, CompanyId? Home = null, EvseId? Evse = null,
    Timestamp? From = null, Timestamp? Until = null);

/// <summary>A finished session's place in the order of changes.</summary>
internal readonly record struct ChangePlace(long Ms, long Sequence);

/// <summary>
/// Stores sessions, unused authorizations, pinned tariffs and open no-show fees in the node's
/// database. Writes keep their order, and many share one sync. Each task completes when its write
/// is on disk.
/// </summary>
internal sealed class CpoStore(NodeStore store, TimeProvider wall)
{
    private const string Sessions = "cpo_sessions";
    private const string Grants = "cpo_grants";
    private const string Tariffs = "cpo_tariffs";
    private const string Standing = "cpo_standing";
    private const string Fees = "cpo_fees";
    private const string IsFinished = "is_open = 0 AND needs_review = 0";

    // SQLite rewrites the indexes of every assigned column, even if its value stays the same.
    private const string SetContent =
        "SET changed_ms = ?9, bytes = ?10, sha256 = ?11, energy_wh = ?13, amount = ?15";

    private const string AndState =
        ", (state, is_open, needs_review, recorded_day, currency) = (?3, ?4, ?5, ?12, ?14)";

    private const string WithSameKeys =
        "WHERE id = ?1 AND (grant_id, home, evse, started_ms) IS (?2, ?6, ?7, ?8)";

    /// <summary>The ways to save a session, from the cheapest to the one that always applies.
    /// </summary>
    private static readonly string[] s_saves =
    [
        $"UPDATE cpo_sessions {SetContent} {WithSameKeys} "
            + "AND (state, is_open, needs_review, recorded_day, currency) "
            + "IS (?3, ?4, ?5, ?12, ?14)",
        $"UPDATE cpo_sessions {SetContent}{AndState} {WithSameKeys}",
        "INSERT INTO cpo_sessions VALUES "
            + "(NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15) "
            + $"ON CONFLICT (id) DO UPDATE {SetContent}{AndState}, "
            + "(grant_id, home, started_ms) = (?2, ?6, ?8)",
    ];

    private readonly UnsavedProgress<Digest, CpoSession> _unsaved =
        new(CpoLimits.ProgressSaveInterval);

    private readonly WriteQueue _writes = new(store.Database);
    private readonly TaskCompletionSource _failed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private long? _finishedMs;

    /// <summary>The tables; give it to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension { get; } = new("cpo", [
        """
        CREATE TABLE cpo_sessions (
            sequence INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL UNIQUE,
            grant_id TEXT UNIQUE, state INTEGER NOT NULL, is_open INTEGER NOT NULL,
            needs_review INTEGER NOT NULL, home TEXT NOT NULL, evse TEXT NOT NULL,
            started_ms INTEGER NOT NULL, changed_ms INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX cpo_sessions_open ON cpo_sessions (sequence) WHERE is_open = 1;
        CREATE INDEX cpo_sessions_review ON cpo_sessions (sequence) WHERE needs_review = 1;
        CREATE INDEX cpo_sessions_done ON cpo_sessions (changed_ms)
            WHERE is_open = 0 AND needs_review = 0;
        CREATE TABLE cpo_grants (
            id TEXT PRIMARY KEY, until_ms INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL, home TEXT NOT NULL) STRICT;
        CREATE INDEX cpo_grants_until ON cpo_grants (until_ms);
        CREATE INDEX cpo_grants_home ON cpo_grants (home);
        CREATE TABLE cpo_tariffs (
            id TEXT PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """,
        """
        ALTER TABLE cpo_sessions ADD COLUMN recorded_day INTEGER;
        ALTER TABLE cpo_sessions ADD COLUMN energy_wh INTEGER;
        ALTER TABLE cpo_sessions ADD COLUMN currency TEXT;
        ALTER TABLE cpo_sessions ADD COLUMN amount INTEGER;
        CREATE INDEX cpo_sessions_recorded
            ON cpo_sessions (recorded_day, currency, energy_wh, amount)
            WHERE recorded_day IS NOT NULL;
        """,
        "CREATE INDEX cpo_sessions_evse ON cpo_sessions (evse, started_ms);",
        """
        CREATE TABLE cpo_standing (
            id TEXT PRIMARY KEY, home TEXT NOT NULL, currency TEXT NOT NULL,
            from_ms INTEGER NOT NULL, until_ms INTEGER NOT NULL, keep_until_ms INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX cpo_standing_home ON cpo_standing (home, currency, from_ms);
        """,
        """
        CREATE INDEX cpo_sessions_home ON cpo_sessions (home);
        CREATE INDEX cpo_sessions_day ON cpo_sessions (started_ms / 86400000);
        """,

        // Sessions have typed holds from here on, so earlier releases must reject the file.
        "SELECT 1;",
        """
        CREATE INDEX cpo_sessions_state_day ON cpo_sessions (state, started_ms / 86400000);
        CREATE INDEX cpo_sessions_home_day ON cpo_sessions (home, started_ms / 86400000);
        CREATE INDEX cpo_sessions_own ON cpo_sessions (recorded_day)
            WHERE recorded_day IS NOT NULL AND currency != '';
        """,
        """
        CREATE TABLE cpo_fees (
            id TEXT PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """,
        """
        CREATE TABLE cpo_fee_checks (
            id TEXT PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """,
        FeeRows.Migration,
        "DROP INDEX IF EXISTS cpo_sessions_recorded;",
        LegDelays.Migration,
    ])
    {
        LargeTables = [Sessions],
    };

    /// <inheritdoc cref="WriteQueue.Closed"/>
    public Task Closed => _writes.Closed;

    // Backups and shipped events also bring rows of earlier releases, so each read converts them.
    private Codec<CpoSession> Current => field ??= CpoSession.Codec.Convert(
        stored => _unsaved.Find(stored.Id) ?? stored.Apply(new CpoEvent.Loaded()), same => same);

    /// <summary>Stores sessions, and removes their authorizations from the unused ones.</summary>
    public Task SaveAsync(params CpoSession[] sessions) =>
        EnqueueAsync(connection => Array.ForEach(sessions, each => Write(connection, each)));

    /// <summary>
    /// Lets reads return a session with newer readings, and postpones its write. No write of the
    /// session may be queued. Returns false if the node is stopping.
    /// </summary>
    public bool TrySaveLater(CpoSession session) => _unsaved.TryKeep(session.Id, session);

    /// <summary>Finds a session whose newest readings are not on disk.</summary>
    public CpoSession? FindUnsaved(Digest id) => _unsaved.Find(id);

    /// <summary>Stores an unused authorization. An earlier one with its id stays.</summary>
    public Task SaveAsync(Grant grant, bool replaces = false) => EnqueueAsync(connection =>
    {
        string id = grant.Id.ToString();
        byte[] bytes = Grant.Codec.Encode(grant);
        connection.Execute(
            "INSERT INTO cpo_grants VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT DO "
                + (replaces ? "UPDATE SET until_ms = ?2, bytes = ?3, sha256 = ?4" : "NOTHING"),
            id, grant.ReportBy.UnixMs, bytes, RowHash.Of(Grants, id, bytes), $"{grant.Home}");
    });

    /// <summary>Queues a tariff. It is on disk with any later write.</summary>
    public void Save(Digest hash, TariffContent tariff) =>
        _ = AddAsync(Tariffs, $"{hash}", TariffContent.Codec.Encode(tariff));

    /// <summary>Stores a standing voucher for the sessions that start within a time.</summary>
    public Task SaveAsync(SignedStanding signed, Timestamp from, Timestamp keepUntil) =>
        EnqueueAsync(connection =>
        {
            StandingVoucher voucher = signed.Voucher;
            byte[] bytes = SignedStanding.Codec.Encode(signed);
            string id = Digest.Of(bytes).ToString();
            connection.Execute(
                "INSERT OR IGNORE INTO cpo_standing VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
                id, $"{voucher.Home}", voucher.Total.Currency.Code, from.UnixMs,
                voucher.Until.UnixMs, keepUntil.UnixMs, bytes, RowHash.Of(Standing, id, bytes));
        });

    /// <summary>Stores a no-show fee that must be credited.</summary>
    public Task SaveAsync(BrokenLeg fee) =>
        AddAsync(Fees, $"{fee.Leg}", BrokenLeg.Codec.Encode(fee));

    public Task RemoveFeeAsync(LegId leg) =>
        EnqueueAsync(db => db.Execute("DELETE FROM cpo_fees WHERE id = ?1", $"{leg}"));

    public List<BrokenLeg> ListFees() => Read(Fees, BrokenLeg.Codec, "TRUE");

    /// <summary>Returns why the node has credited a no-show fee, or null.</summary>
    public CreditReason? FindCreditReason(LegId leg) =>
        store.Read(db => FeeRows.FindReason(db, leg));

    /// <summary>Finds the newest standing voucher that was known and valid at a time.</summary>
    public SignedStanding? FindStanding(CompanyId home, Currency currency, Timestamp at) => Read(
        Standing, SignedStanding.Codec,
        "home = ?1 AND currency = ?2 AND from_ms <= ?3 AND until_ms > ?3 "
            + "ORDER BY from_ms DESC, rowid DESC LIMIT 1",
        $"{home}", currency.Code, at.UnixMs).FirstOrDefault();

    public long CountStanding(CompanyId home) => store.Read(connection =>
        connection.Number("SELECT count(*) FROM cpo_standing WHERE home = ?1", $"{home}"));

    public TariffContent? FindTariff(Digest hash) =>
        Read(Tariffs, TariffContent.Codec, "id = ?1", hash.ToString()).FirstOrDefault();

    public Grant? FindGrant(Digest id) =>
        Read(Grants, Grant.Codec, "id = ?1", id.ToString()).FirstOrDefault();

    /// <summary>Keeps the card of a start that was rejected, so that staff can bill its session.
    /// The record has expired at the start, and so authorizes nothing.</summary>
    public Task SaveRejectedAsync(Grant grant, Timestamp start) => SaveAsync(new Grant(
        RejectionOf(grant.Offers[0].Evse, start), grant.Home, grant.Offers, grant.TimeZone, start,
        RejectedAlias: grant.Alias));

    /// <summary>Returns the authorization of a session, or else the rejection of its card.
    /// </summary>
    public Grant? FindGrant(CpoSession session) =>
        session.Grant ?? FindGrant(RejectionOf(session.Report.Evse, session.Report.StartedAt));

    public CpoSession? Find(Digest id) =>
        Read(Sessions, Current, "id = ?1", id.ToString()).FirstOrDefault();

    public CpoSession? FindByGrant(Digest grant) =>
        Read(Sessions, Current, "grant_id = ?1", grant.ToString()).FirstOrDefault();

    /// <summary>Finds the session that started last at an EVSE.</summary>
    public CpoSession? FindLatest(EvseId evse) => Read(
        Sessions, Current, "evse = ?1 ORDER BY started_ms DESC LIMIT 1", evse.ToString())
        .FirstOrDefault();

    /// <summary>Reads the last sessions that started at an EVSE before a time, and are paid.
    /// </summary>
    public List<CpoSession> ListBefore(EvseId evse, Timestamp before) => Read(
        Sessions, Current,
        "evse = ?1 AND started_ms < ?2 AND (state = ?3 OR state = ?4 AND currency != '' "
            + "AND recorded_day IS NOT NULL) "
            + "ORDER BY started_ms DESC LIMIT ?5",
        evse.ToString(), before.UnixMs, (int)CpoState.Billed, (int)CpoState.Recorded,
        CpoLimits.NeighborsMax);

    /// <summary>Reads the last sessions that started at an EVSE within a time.</summary>
    public List<CpoSession> ListStarted(EvseId evse, TimeWindow time) => Read(
        Sessions, Current,
        "evse = ?1 AND started_ms >= ?2 AND started_ms < ?3 ORDER BY started_ms DESC LIMIT ?4",
        evse.ToString(), time.From.UnixMs, time.Until.UnixMs, CpoLimits.PageMax);

    /// <summary>Finds up to two sessions whose id starts with these hexadecimal digits.</summary>
    public List<CpoSession> FindByPrefix(string prefix) =>
        Read(Sessions, Current, "id >= ?1 AND id < ?2 LIMIT 2", prefix, prefix + "g");

    public List<CpoSession> ReadOpen() =>
        Read(Sessions, Current, "is_open = 1 ORDER BY sequence");

    /// <summary>Lists the sessions that wait for review, the newest first.</summary>
    public List<Digest> ListInReview() => store.Read(connection => connection.Select(
        "SELECT id FROM cpo_sessions WHERE needs_review = 1 ORDER BY sequence DESC",
        row => Digest.Parse(row.GetString(0))));

    /// <summary>Reads the sessions that are open or wait for review, and started in a range of
    /// Unix ms.</summary>
    public IEnumerable<CpoSession> ListUnfinished(long from, long until) => store.Read(
        db => db.Select(
            "SELECT id, bytes, sha256 FROM cpo_sessions WHERE sequence IN ("
                + "SELECT sequence FROM cpo_sessions WHERE is_open = 1 UNION "
                + "SELECT sequence FROM cpo_sessions WHERE needs_review = 1) "
                + "AND started_ms >= ?1 AND started_ms < ?2",
            DecodeUnlessDamaged, from, until)).OfType<CpoSession>();

    /// <summary>Reads all other sessions in the order of their latest change. One that is damaged
    /// is null.</summary>
    public List<(ChangePlace Place, CpoSession? Session)> ListFinished(
        ChangePlace after, int max) => store.Read(db => db.Select(
            $"SELECT id, bytes, sha256, changed_ms, sequence FROM cpo_sessions WHERE {IsFinished} "
                + "AND (changed_ms, sequence) > (?1, ?2) ORDER BY changed_ms, sequence LIMIT ?3",
            row => (new ChangePlace(row.GetInt64(3), row.GetInt64(4)), DecodeUnlessDamaged(row)),
            after.Ms, after.Sequence, max));

    /// <summary>Returns whether one of the company's own drivers has charged ad hoc.</summary>
    public bool HasOwnSession() => store.Read(db => db.Select(
        "SELECT 1 FROM cpo_sessions INDEXED BY cpo_sessions_own "
        + "WHERE recorded_day IS NOT NULL AND currency != '' LIMIT 1",
        _ => true)).Count > 0;

    public long CountUnusedGrants(CompanyId home) => store.Read(connection => connection.Select(
        "SELECT count(*) FROM cpo_grants WHERE home = ?1", row => row.GetInt64(0), $"{home}")[0]);

    /// <summary>Reads the sessions before a sequence number, the newest first.</summary>
    public List<(long Sequence, CpoSession Session)> List(
        SessionFilter filter, long before, int limit) => store.Read(connection =>
        SessionSearch.Find(connection, filter, before, limit).ConvertAll(sequence => (
            sequence,
            connection.Select(
                "SELECT id, bytes, sha256 FROM cpo_sessions WHERE sequence = ?1",
                row => Decode(Sessions, Current, row), sequence)[0])));

    /// <summary>Removes one batch of expired records. Returns whether there may be more.</summary>
    public bool Prune(Timestamp ledgerNow) => store.Write(connection =>
        connection.Execute("DELETE FROM cpo_standing WHERE keep_until_ms < ?1", ledgerNow.UnixMs)
        + FeeRows.Prune(connection, ledgerNow)
        + connection.Execute(
            "DELETE FROM cpo_grants WHERE id IN "
            + "(SELECT id FROM cpo_grants WHERE until_ms < ?1 LIMIT ?2)",
            ledgerNow.UnixMs, CpoLimits.PruneBatchMax)
        + connection.Execute(
            "DELETE FROM cpo_sessions WHERE sequence IN (SELECT sequence FROM cpo_sessions "
            + "WHERE is_open = 0 AND needs_review = 0 AND changed_ms < ?1 LIMIT ?2)",
            (wall.GetUtcNow() - CpoLimits.Retention).ToUnixTimeMilliseconds(),
            CpoLimits.PruneBatchMax)
        >= CpoLimits.PruneBatchMax);

    /// <summary>
    /// Accepts writes until it is canceled. A failed write ends it and stops the node, because the
    /// sessions in memory already have the change.
    /// </summary>
    /// <param name="savePostponed">Saves the current version of these sessions.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    public async Task RunAsync(Func<Digest[], Task> savePostponed, CancellationToken ct)
    {
        try
        {
            Task saving = _unsaved.RunAsync(savePostponed, wall, ct);
            await Task.WhenAny(_failed.Task, saving);
            await (_failed.Task.IsCompleted ? _failed.Task : saving);
            ct.ThrowIfCancellationRequested();
        }
        finally
        {
            await _writes.CloseAsync();
        }
    }

    private static T Decode<T>(string table, Codec<T> codec, SqliteDataReader row) => codec.Decode(
        PackedBlob.Unpack(RowHash.Check(table, row.GetString(0), row.Blob(1), row.Blob(2))));

    private CpoSession? DecodeUnlessDamaged(SqliteDataReader row) =>
        RowHash.Matches(Sessions, row.GetString(0), row.Blob(1), row.Blob(2))
            ? Decode(Sessions, Current, row)
            : null;

    private List<T> Read<T>(string table, Codec<T> codec, string where, params object[] values) =>
        store.Read(connection => connection.Select(
            $"SELECT id, bytes, sha256 FROM {table} WHERE {where}",
            row => Decode(table, codec, row),
            values));

    private Task AddAsync(string table, string id, byte[] bytes) => EnqueueAsync(db => db.Execute(
        $"INSERT OR IGNORE INTO {table} VALUES (?1, ?2, ?3)",
        id, bytes, RowHash.Of(table, id, bytes)));

    private void Write(SqliteConnection connection, CpoSession session)
    {
        string id = session.Id.ToString();
        object grant = (object?)session.Grant?.Id.ToString() ?? DBNull.Value;
        byte[] bytes = PackedBlob.Pack(CpoSession.Codec.Encode(session), isFinal: !session.IsOpen);
        bool isRecorded = session is { State: CpoState.Recorded, IsBillable: true };
        Money? owed = session.Grant is null ? null : session.CappedCost;

        // The journal follows this time, so it must rise even if the clock does not.
        long changedMs = wall.GetUtcNow().ToUnixTimeMilliseconds();
        if (session is { IsOpen: false, NeedsReview: false })
        {
            _finishedMs ??= connection.Number(
                $"SELECT ifnull(max(changed_ms), 0) FROM cpo_sessions WHERE {IsFinished}");
            _finishedMs = changedMs = Math.Max(changedMs, _finishedMs.Value + 1);
        }

        object[] values =
        [
            id, grant, (int)session.State, session.IsOpen ? 1 : 0, session.NeedsReview ? 1 : 0,
            $"{session.Home}", session.Report.Evse.ToString(),
            (session.Corrected?.Start ?? session.Report.StartedAt).UnixMs,
            changedMs, bytes, RowHash.Of(Sessions, id, bytes),
            isRecorded ? DayRows.DayOf(session.Total.At) : DBNull.Value, session.Total.EnergyWh,
            $"{owed?.Currency}", owed?.Amount ?? 0,
        ];
        _ = s_saves.First(sql => connection.Execute(sql, values) > 0);
        connection.Execute("DELETE FROM cpo_grants WHERE id = ?1", grant);
        if (_unsaved.Find(session.Id) is { } progress)
        {
            store.Database.AfterSync(() => _unsaved.Forget(session.Id, progress));
        }
    }

    private static Digest RejectionOf(EvseId evse, Timestamp start) => Digest.Tagged(
        "tomada/v1/rejected-start", EvseId.Codec.Encode(evse), Timestamp.Codec.Encode(start));

    /// <summary>A later write may depend on an earlier one, as a session does on its tariff.
    /// </summary>
    private void RunUnlessFailed(Action<SqliteConnection> work, SqliteConnection connection)
    {
        if (_failed.Task.Exception is { } earlier)
        {
            throw new InvalidOperationException("An earlier write has failed.", earlier);
        }

        try
        {
            work(connection);
        }
        catch (Exception failure) when (failure is not SqliteException sql
            || SqliteFiles.IsDefect(sql))
        {
            _failed.TrySetException(failure);
            throw;
        }
    }

    /// <summary>Queues a write. If it fails, the node stops.</summary>
    internal async Task EnqueueAsync(Action<SqliteConnection> work)
    {
        try
        {
            await _writes.WriteAsync(connection => RunUnlessFailed(work, connection));
        }
        catch (Exception failure)
        {
            _failed.TrySetException(failure);
            throw new OperationCanceledException("The node is stopping.", failure);
        }
    }
}
