using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>What is counted of a day. Numbers are stored, and never reused.</summary>
internal enum DayMeasure
{
    Sessions = 1,
    EnergyWh = 2,
    ChargingMs = 3,
    RoamingSessions = 4,
    RoamingEnergyWh = 5,

    /// <summary>By currency, in its minor unit, of the company that is owed it.</summary>
    Revenue = 6,

    /// <summary>The part of it that other companies owe.</summary>
    RoamingRevenue = 7,
    TripsAsked = 8,

    /// <summary>By cause, of who asked.</summary>
    TripsRefused = 9,
    TripsWaited = 10,

    /// <summary>By cause, of the owner who refused.</summary>
    LegsRefused = 11,
    LegsBroken = 12,
    TripsConfirmed = 13,
    TripsExpired = 14,
    TripsServed = 15,
    LegsUnused = 16,

    /// <summary>By currency: what was left to pay after netting.</summary>
    Paid = 17,

    /// <summary>By currency: what companies owed one another before that.</summary>
    Owed = 18,

    /// <summary>By currency: how many debts that was.</summary>
    Debts = 19,

    /// <summary>By currency: how many payments netting left.</summary>
    Payments = 20,
}

/// <summary>One number of a day.</summary>
/// <param name="Day">Days of 24 hours since 1970, in UTC, by the ledger clock.</param>
/// <param name="Company">Whose; null for the network as a whole.</param>
/// <param name="Measure">What was counted.</param>
/// <param name="Unit">A currency or a cause; else empty.</param>
/// <param name="Value">The sum.</param>
internal readonly record struct DaySum(
    int Day, CompanyId? Company, DayMeasure Measure, string Unit, long Value);

/// <summary>What an owner said of an EVSE, and when.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="At">Block time.</param>
/// <param name="Said">Null when it left the ledger.</param>
/// <param name="Until">How long the word holds.</param>
internal readonly record struct OfferChange(
    EvseId Evse, Timestamp At, Availability? Said, Timestamp Until = default);

/// <summary>
/// Sums of each day, so that a year is read without reading its blocks, and the words from which
/// uptime follows. As in <see cref="HistoryRows"/>, blocks may come in any order.
/// </summary>
internal static class DayRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS sums (
            day INTEGER NOT NULL, company TEXT NOT NULL, measure INTEGER NOT NULL,
            unit TEXT NOT NULL, value INTEGER NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (day, company, measure, unit)) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS offers (
            evse TEXT NOT NULL, log_index INTEGER NOT NULL, at INTEGER NOT NULL,
            said INTEGER NOT NULL, until INTEGER NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (evse, log_index)) WITHOUT ROWID, STRICT;
        """;

    public const long DayMs = 24 * 60 * 60 * 1_000;

    private const string Sums = "sums";
    private const string Offers = "offers";

    public static int DayOf(Timestamp time) => (int)(time.UnixMs / DayMs);

    /// <summary>Adds what a block brought.</summary>
    public static void Write(SqliteConnection connection, BlockView block)
    {
        Add(connection, DayCounts.Of(block));
        foreach (EntryView entry in block.Entries)
        {
            if (entry.Outcome is { IsApplied: true }
                && DayCounts.OfferIn(entry.Transaction!.Content.Body, block.Seal.Time) is { } word)
            {
                Write(connection, entry.Index, word);
            }
        }
    }

    /// <summary>The sums of some days, in the order of days and companies.</summary>
    public static List<DaySum> ReadSums(SqliteConnection connection, int from, int until) =>
        connection.Select(
            """
            SELECT day, company, measure, unit, value, sha256 FROM sums
            WHERE day >= ?1 AND day <= ?2
            UNION ALL SELECT DISTINCT * FROM earlier_sums WHERE day >= ?1 AND day <= ?2
                AND day < (SELECT ifnull(min(at) / ?3, ?2 + 1) FROM revenue_starts)
            ORDER BY day, company, measure, unit
            """,
            Read,
            from,
            until,
            DayMs);

    /// <summary>
    /// What was said of EVSEs since a time, and last before it; each EVSE's words together and in
    /// order. It reads a limited number of EVSEs, which follow the ID <paramref name="after"/>.
    /// </summary>
    /// <returns>The rows, and the last ID that was read. It is null at the end.</returns>
    public static (List<OfferChange> Offers, string? Last) ReadOffers(
        SqliteConnection connection, Timestamp since, string after, int evsesMax)
    {
        string? last = connection.Select(
            "SELECT DISTINCT evse FROM offers WHERE evse > ?1 ORDER BY evse LIMIT ?2",
            row => row.GetString(0), after, evsesMax).LastOrDefault();
        return (last is null ? [] : ReadOffers(connection, since, after, last), last);
    }

    /// <summary>Returns the time of a company's last row before a time, or null.</summary>
    public static Timestamp? FindLastOffer(
        SqliteConnection connection, CompanyId company, Timestamp before) =>
        // The digit 0 follows the slash that ends the company's part of an ID.
        ReadOffers(connection, before, $"{company}/", $"{company}0")
            .Where(each => each.At < before).Max(each => (Timestamp?)each.At);

    private static List<OfferChange> ReadOffers(
        SqliteConnection connection, Timestamp since, string after, string last) =>
        connection.Select(
            """
            SELECT evse, log_index, at, said, until, sha256 FROM offers AS word
            WHERE evse > ?2 AND evse <= ?3 AND (at >= ?1 OR log_index = (
                SELECT max(log_index) FROM offers WHERE evse = word.evse AND at < ?1)
                -- The last offer or withdrawal shows whether an EVSE that is down had opened.
                OR log_index = (
                    SELECT max(log_index) FROM offers
                    WHERE evse = word.evse AND at < ?1 AND said IN (0, ?4)))
            ORDER BY evse, log_index
            """,
            row =>
            {
                OfferChange word = new(
                    EvseId.Parse(row.GetString(0)),
                    new Timestamp(row.GetInt64(2)),
                    row.GetInt32(3) == 0 ? null : (Availability)row.GetInt32(3),
                    new Timestamp(row.GetInt64(4)));
                RowHash.Check(Offers, OfferKey(row.GetInt64(1), word), [], row.Blob(5));
                return word;
            },
            since.UnixMs, after, last, (int)Availability.Available);

    internal static void Add(SqliteConnection connection, IEnumerable<DaySum> sums)
    {
        foreach (IGrouping<DaySum, long> sum in sums.GroupBy(
            each => each with { Value = 0 }, each => each.Value))
        {
            Add(connection, sum.Key, sum.Aggregate(Plus));
        }
    }

    /// <summary>Adds to a sum of a day.</summary>
    internal static void Add(SqliteConnection connection, DaySum sum, long more)
    {
        string company = sum.Company?.Value ?? string.Empty;
        long before = connection.Select(
            """
            SELECT day, company, measure, unit, value, sha256 FROM sums
            WHERE day = ?1 AND company = ?2 AND measure = ?3 AND unit = ?4
            """,
            Read,
            sum.Day,
            company,
            (int)sum.Measure,
            sum.Unit) is [var known] ? known.Value : 0;
        DaySum now = sum with { Value = Plus(before, more) };
        connection.Execute(
            "INSERT OR REPLACE INTO sums VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
            now.Day, company, (int)now.Measure, now.Unit, now.Value,
            RowHash.Of(Sums, SumKey(now), []));
    }

    internal static void Write(SqliteConnection connection, long index, OfferChange word) =>
        connection.Execute(
            "INSERT OR REPLACE INTO offers VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
            word.Evse.ToString(), index, word.At.UnixMs, (int?)word.Said ?? 0, word.Until.UnixMs,
            RowHash.Of(Offers, OfferKey(index, word), []));

    private static DaySum Read(SqliteDataReader row)
    {
        string company = row.GetString(1);
        DaySum sum = new(
            row.GetInt32(0),
            company.Length == 0 ? null : CompanyId.Parse(company),
            (DayMeasure)row.GetInt32(2),
            row.GetString(3),
            row.GetInt64(4));
        RowHash.Check(Sums, SumKey(sum), [], row.Blob(5));
        return sum;
    }

    /// <summary>A sum that is too much stays at the most there is.</summary>
    private static long Plus(long one, long other) =>
        (long)Int128.Clamp((Int128)one + other, long.MinValue, long.MaxValue);

    private static string SumKey(DaySum sum) => string.Create(
        CultureInfo.InvariantCulture,
        $"{sum.Day}/{sum.Company}/{(int)sum.Measure}/{sum.Unit}/{sum.Value}");

    private static string OfferKey(long index, OfferChange word) => string.Create(
        CultureInfo.InvariantCulture,
        $"{word.Evse}/{index}/{word.At.UnixMs}/{(int?)word.Said ?? 0}/{word.Until.UnixMs}");
}
