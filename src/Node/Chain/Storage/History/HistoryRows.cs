using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Storage.History;

/// <summary>How often a company accepted and refused legs.</summary>
internal readonly record struct AnswerCounts(long Accepted, long Refused)
{
    public AnswerCounts Plus(AnswerCounts more) =>
        new(Accepted + more.Accepted, Refused + more.Refused);
}

/// <summary>A trip and where its ProposeTrip stands in the log.</summary>
/// <param name="Index">Log index.</param>
/// <param name="Id">The trip.</param>
internal readonly record struct TripPlace(long Index, TripId Id);

/// <summary>Something that left the state, and how it is written.</summary>
/// <param name="Number">Under which it is kept; never reused.</param>
/// <param name="Codec">Its bytes.</param>
internal sealed record RetiredKind<T>(int Number, Codec<T> Codec);

/// <summary>
/// The rows of the index. None depends on the order in which blocks come; each carries a checksum,
/// and one that does not match costs the whole file, which is made again.
/// </summary>
internal static class HistoryRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS trips (
            log_index INTEGER PRIMARY KEY, id BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX IF NOT EXISTS trips_by_id ON trips (substr(id, 1, 8));
        CREATE TABLE IF NOT EXISTS answers (
            company TEXT PRIMARY KEY, accepted INTEGER NOT NULL, refused INTEGER NOT NULL,
            sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS closings (
            period INTEGER PRIMARY KEY, id BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE TABLE IF NOT EXISTS sites (
            evse TEXT PRIMARY KEY, log_index INTEGER NOT NULL, location TEXT NOT NULL,
            sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS retired (
            kind INTEGER NOT NULL, key BLOB NOT NULL, bytes BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (kind, key)) STRICT;
        """;

    private const string Trips = "trips";
    private const string Answers = "answers";
    private const string Closings = "closings";
    private const string Retired = "retired";
    private const string Sites = "sites";

    public static RetiredKind<RetiredTrip> Trip { get; } = new(1, RetiredTrip.Codec);

    public static RetiredKind<Period> Period { get; } = new(2, Ledger.Period.Codec);

    public static RetiredKind<Tariff> Tariff { get; } = new(3, Ledger.Tariff.Codec);

    public static RetiredKind<OcpiTariff> OcpiTariff { get; } = new(4, Ledger.OcpiTariff.Codec);

    public static RetiredKind<RetiredReport> Report { get; } = new(5, RetiredReport.Codec);

    public static byte[] KeyOf(SessionId session, Timestamp issuedAt) =>
        [.. SessionId.Codec.Encode(session), .. Timestamp.Codec.Encode(issuedAt)];

    public static byte[] KeyOf(int period) => Codecs.Int(1, LedgerLimits.PeriodMax).Encode(period);

    /// <summary>Adds what a block's entries say.</summary>
    public static void Write(SqliteConnection connection, BlockView block)
    {
        CurrentRows.Write(connection, block);
        Dictionary<CompanyId, AnswerCounts> answers = [];
        foreach (EntryView entry in block.Entries)
        {
            if (entry.Transaction is { } transaction)
            {
                Write(connection, entry, transaction, block.After);
                if (AnswersOf(entry, transaction.Content.Body) is { } more)
                {
                    CompanyId company = transaction.Content.Company;
                    answers[company] = answers.GetValueOrDefault(company).Plus(more);
                }
            }
        }

        foreach ((CompanyId company, AnswerCounts more) in answers)
        {
            Count(connection, company, more);
        }
    }

    /// <summary>Adds what a block let go of.</summary>
    public static void Write(SqliteConnection connection, RetiredRows retired)
    {
        if (retired.Batch is { } batch)
        {
            ArchiveRows.Write(connection, batch, retired.Archived);
        }

        foreach (RetiredTrip each in retired.Trips)
        {
            Write(connection, Trip, each.Trip.Id.Digest.ToArray(), each);
        }

        foreach (RetiredReport each in retired.Reports)
        {
            Write(connection, Report, KeyOf(each.Cdr.Session, each.Cdr.IssuedAt), each);
        }

        foreach (Period each in retired.Periods)
        {
            Write(connection, Period, KeyOf(each.Number), each);
        }

        foreach (Tariff each in retired.Tariffs)
        {
            Write(connection, Tariff, each.Hash().ToArray(), each);
        }

        foreach (OcpiTariff each in retired.OcpiTariffs)
        {
            Write(connection, OcpiTariff, each.Hash().ToArray(), each);
        }
    }

    /// <summary>What left the state under a key; null when it did not.</summary>
    public static T? Read<T>(SqliteConnection connection, RetiredKind<T> kind, byte[] key)
        where T : class => connection.Select(
        "SELECT bytes, sha256 FROM retired WHERE kind = ?1 AND key = ?2",
        row => kind.Codec.Decode(
            RowHash.Check(Retired, RetiredKey(kind.Number, key), row.Blob(0), row.Blob(1))),
        kind.Number,
        key).SingleOrDefault();

    /// <summary>Trips below a log index, newest first.</summary>
    public static List<TripPlace> ReadTrips(SqliteConnection connection, long below, int max) =>
        connection.Select(
            """
            SELECT log_index, id, sha256 FROM trips WHERE log_index < ?1
            ORDER BY log_index DESC LIMIT ?2
            """,
            ReadTrip,
            below,
            max);

    /// <summary>Lists the trips in a range of log indexes, oldest first.</summary>
    public static List<TripPlace> ReadTripsFrom(
        SqliteConnection connection, long from, long below, int max) => connection.Select(
        """
        SELECT log_index, id, sha256 FROM trips WHERE log_index >= ?1 AND log_index < ?2
        ORDER BY log_index LIMIT ?3
        """,
        ReadTrip, from, below, max);

    /// <summary>Returns the log index of a trip's ProposeTrip, or null.</summary>
    public static long? FindTrip(SqliteConnection connection, TripId id) =>
        connection.Select<long?>(
            "SELECT log_index FROM trips WHERE substr(id, 1, 8) = substr(?1, 1, 8) AND id = ?1",
            row => row.GetInt64(0),
            id.Digest.ToArray()).FirstOrDefault();

    /// <summary>Finds the trips whose IDs share their first 16 hexadecimal digits, or fewer, with a
    /// prefix.</summary>
    public static List<TripId> FindTrips(SqliteConnection connection, string prefix, int max) =>
        connection.Select(
            "SELECT id FROM trips WHERE substr(id, 1, 8) BETWEEN ?1 AND ?2 LIMIT ?3",
            row => new TripId(new Digest(row.Blob(0))),
            Convert.FromHexString(prefix.PadRight(16, '0')[..16]),
            Convert.FromHexString(prefix.PadRight(16, 'f')[..16]), max);

    /// <summary>How often a company answered.</summary>
    public static AnswerCounts ReadAnswers(SqliteConnection connection, CompanyId company) =>
        connection.Select(
            "SELECT accepted, refused, sha256 FROM answers WHERE company = ?1",
            row =>
            {
                AnswerCounts counts = new(row.GetInt64(0), row.GetInt64(1));
                RowHash.Check(Answers, AnswersKey(company, counts), [], row.Blob(2));
                return counts;
            },
            company.Value).SingleOrDefault();

    /// <summary>The ClosePeriod of a period; null when it is not known.</summary>
    public static TransactionId? ReadClosing(SqliteConnection connection, int period) =>
        connection.Select<TransactionId?>(
            "SELECT id, sha256 FROM closings WHERE period = ?1",
            row => new TransactionId(new Digest(
                RowHash.Check(Closings, Text(period), row.Blob(0), row.Blob(1)))),
            period).SingleOrDefault();

    /// <summary>The site that an EVSE was last published at; null when it never was.</summary>
    public static string? ReadSite(SqliteConnection connection, EvseId evse) => connection.Select(
        "SELECT log_index, location, sha256 FROM sites WHERE evse = ?1",
        row =>
        {
            string location = row.GetString(1);
            RowHash.Check(Sites, SiteKey(evse, row.GetInt64(0), location), [], row.Blob(2));
            return location;
        },
        evse.ToString()).SingleOrDefault();

    private static void Write(
        SqliteConnection connection, EntryView entry, SignedTransaction transaction,
        LedgerState? after)
    {
        byte[] id = transaction.Id.Digest.ToArray();
        Body body = transaction.Content.Body;
        if (body is ProposeTrip)
        {
            // Refused ones too: their page tells why.
            connection.Execute(
                "INSERT OR REPLACE INTO trips VALUES (?1, ?2, ?3)",
                entry.Index, id, RowHash.Of(Trips, Text(entry.Index), id));
        }

        if (!entry.Outcome!.IsApplied)
        {
            return;
        }

        StepRows.Write(connection, entry, after);
        if (body is PutEvse put)
        {
            string location = put.Location.ToString();
            connection.Execute(
                "INSERT INTO sites VALUES (?1, ?2, ?3, ?4) ON CONFLICT (evse) DO UPDATE "
                + "SET log_index = ?2, location = ?3, sha256 = ?4 WHERE log_index < ?2",
                put.Evse.ToString(), entry.Index, location,
                RowHash.Of(Sites, SiteKey(put.Evse, entry.Index, location), []));
        }
        else if (body is ReportCharge)
        {
            Cdr cdr = Entry.EffectsOf(entry.Entry).OfType<CdrIssued>().Single().Cdr;
            ReportRows.Write(
                connection, new(entry.Index, cdr.Session, cdr.IssuedAt, transaction.Id));
        }
        else if (body is ClosePeriod close)
        {
            connection.Execute(
                "INSERT OR REPLACE INTO closings VALUES (?1, ?2, ?3)",
                close.Period, id, RowHash.Of(Closings, Text(close.Period), id));
        }
    }

    private static TripPlace ReadTrip(SqliteDataReader row) => new(
        row.GetInt64(0),
        new TripId(new Digest(
            RowHash.Check(Trips, Text(row.GetInt64(0)), row.Blob(1), row.Blob(2)))));

    private static AnswerCounts? AnswersOf(EntryView entry, Body body) => body switch
    {
        _ when !entry.Outcome!.IsApplied => null,
        AnswerLeg answer => answer.Accepted ? new(1, 0) : new(0, 1),
        AcceptLegs many => new(many.Accepted(((TransactionEntry)entry.Entry).Effects).Count(), 0),
        _ => null,
    };

    private static void Count(SqliteConnection connection, CompanyId company, AnswerCounts more)
    {
        AnswerCounts counts = ReadAnswers(connection, company).Plus(more);
        connection.Execute(
            "INSERT OR REPLACE INTO answers VALUES (?1, ?2, ?3, ?4)",
            company.Value, counts.Accepted, counts.Refused,
            RowHash.Of(Answers, AnswersKey(company, counts), []));
    }

    private static void Write<T>(
        SqliteConnection connection, RetiredKind<T> kind, byte[] key, T value)
    {
        byte[] bytes = kind.Codec.Encode(value);
        connection.Execute(
            "INSERT OR REPLACE INTO retired VALUES (?1, ?2, ?3, ?4)",
            kind.Number, key, bytes, RowHash.Of(Retired, RetiredKey(kind.Number, key), bytes));
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string AnswersKey(CompanyId company, AnswerCounts counts) => string.Create(
        CultureInfo.InvariantCulture, $"{company}/{counts.Accepted}/{counts.Refused}");

    private static string SiteKey(EvseId evse, long index, string location) =>
        string.Create(CultureInfo.InvariantCulture, $"{evse}/{index}/{location}");

    private static string RetiredKey(int kind, byte[] key) =>
        string.Create(CultureInfo.InvariantCulture, $"{kind}/{Convert.ToHexStringLower(key)}");
}
