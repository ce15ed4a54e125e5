using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>A tariff as it was published for some time.</summary>
/// <param name="Tariff">Its content.</param>
/// <param name="FromMs">The earliest ledger time at which it may have applied.</param>
/// <param name="UntilMs">The latest; null if the node has not seen it replaced.</param>
internal sealed record TariffVersion(TariffContent Tariff, long FromMs, long? UntilMs);

/// <summary>The tables of <see cref="EmspStore"/> for earlier limits and tariffs, and budgets.
/// </summary>
internal sealed class TermsRows(SqliteConnection connection)
{
    public const string Schema = """
        CREATE TABLE limits (
            number INTEGER PRIMARY KEY, from_ms INTEGER NOT NULL, bytes BLOB NOT NULL) STRICT;

        -- amount is the sum of the caps that were signed on the newest day with any.
        CREATE TABLE budgets (
            owner TEXT NOT NULL, currency TEXT NOT NULL, day INTEGER NOT NULL,
            amount INTEGER NOT NULL, PRIMARY KEY (owner, currency)) WITHOUT ROWID, STRICT;
        CREATE TABLE tariff_versions (
            number INTEGER PRIMARY KEY, id TEXT NOT NULL, hash TEXT NOT NULL,
            from_ms INTEGER NOT NULL, until_ms INTEGER, bytes BLOB NOT NULL,
            sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX tariff_versions_id ON tariff_versions (id, from_ms);
        CREATE INDEX tariff_versions_until ON tariff_versions (until_ms);

        -- An EVSE as it was published until it was withdrawn or given other tariff IDs.
        CREATE TABLE evse_versions (
            number INTEGER PRIMARY KEY, id TEXT NOT NULL, until_ms INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL, time_zone TEXT NOT NULL) STRICT;
        CREATE INDEX evse_versions_id ON evse_versions (id, until_ms);
        CREATE INDEX evse_versions_until ON evse_versions (until_ms);
        """;

    private const string Versions = "tariff_versions";
    private const string Evses = "evse_versions";

    /// <summary>Records the settings if they are new, and returns all, the newest first.</summary>
    public List<(long FromMs, SessionsConfig Config)> KeepLimits(
        SessionsConfig config, Timestamp now)
    {
        connection.Execute(
            "INSERT INTO limits SELECT NULL, ?1, ?2 "
                + "WHERE ?2 IS NOT (SELECT bytes FROM limits ORDER BY number DESC LIMIT 1)",
            now.UnixMs, SessionsConfig.Codec.Encode(config));
        connection.Execute(
            "DELETE FROM limits WHERE number <= (SELECT max(number) FROM limits) - ?1",
            EmspLimits.SettingsKeptMax);
        return connection.Select(
            "SELECT from_ms, bytes FROM limits ORDER BY number DESC",
            row => (row.GetInt64(0), SessionsConfig.Codec.Decode(row.Blob(1))));
    }

    public long SignedOn(Timestamp day, CompanyId owner, Currency currency) => connection.Select(
        "SELECT amount FROM budgets WHERE owner = ?1 AND currency = ?2 AND day >= ?3",
        row => row.GetInt64(0), owner.ToString(), currency.Code, DayOf(day)).SingleOrDefault();

    // A clock that is set back does not open the budget again.
    public void AddSigned(Timestamp day, CompanyId owner, Money amount) => connection.Execute(
        """
        INSERT INTO budgets VALUES (?1, ?2, ?3, ?4) ON CONFLICT (owner, currency)
        DO UPDATE SET amount = iif(day >= ?3, amount, 0) + ?4, day = max(day, ?3)
        """,
        owner.ToString(), amount.Currency.Code, DayOf(day), amount.Amount);

    /// <summary>Returns the hashes of the tariffs that the node last saw published.</summary>
    public Dictionary<TariffId, Digest> ReadCurrentTariffs() => connection.Select(
        "SELECT id, hash FROM tariff_versions WHERE until_ms IS NULL",
        row => (TariffId.Parse(row.GetString(0)), Digest.Parse(row.GetString(1)))).ToDictionary();

    /// <summary>
    /// Returns the versions that may have applied in a time, the newest first. If none is known,
    /// it returns the first one after that time.
    /// </summary>
    public List<TariffVersion> ReadVersions(
        TariffId id, long fromMs, long untilMs, int most = VoucherLimits.TariffsMax)
    {
        List<TariffVersion> during = Read(
            "from_ms <= ?3 AND ifnull(until_ms >= ?2, 1) ORDER BY from_ms DESC, number DESC",
            most);
        return during.Count > 0
            ? during
            : Read("from_ms > max(?2, ?3) ORDER BY from_ms, number", 1);

        List<TariffVersion> Read(string where, int limit) => connection.Select(
            "SELECT hash, bytes, sha256, from_ms, until_ms FROM tariff_versions "
                + $"WHERE id = ?1 AND {where} LIMIT ?4",
            row => new TariffVersion(
                TariffContent.Codec.Decode(
                    RowHash.Check(Versions, row.GetString(0), row.Blob(1), row.Blob(2))),
                row.GetInt64(3), row.IsDBNull(4) ? null : row.GetInt64(4)),
            id.ToString(), fromMs, untilMs, limit);
    }

    /// <summary>Records that a tariff was published, changed or withdrawn.</summary>
    /// <param name="id">The tariff's ID.</param>
    /// <param name="tariff">Its new content, or null if it was withdrawn.</param>
    /// <param name="at">The time of the block that has the change.</param>
    /// <param name="isExact">False if it may have happened in any block since the last change.
    /// </param>
    public void ChangeTariff(TariffId id, TariffContent? tariff, Timestamp at, bool isExact)
    {
        List<long> replaced = connection.Select(
            "SELECT from_ms FROM tariff_versions WHERE id = ?1 AND until_ms IS NULL",
            row => row.GetInt64(0), id.ToString());
        connection.Execute(
            "UPDATE tariff_versions SET until_ms = ?2 WHERE id = ?1 AND until_ms IS NULL",
            id.ToString(), at.UnixMs);
        if (tariff is not null)
        {
            string hash = tariff.Hash().ToString();
            byte[] bytes = TariffContent.Codec.Encode(tariff);
            connection.Execute(
                "INSERT INTO tariff_versions VALUES (NULL, ?1, ?2, ?3, NULL, ?4, ?5)",
                id.ToString(), hash, isExact ? at.UnixMs : replaced.FirstOrDefault(), bytes,
                RowHash.Of(Versions, hash, bytes));
        }
    }

    /// <summary>Removes the versions that were replaced before a time.</summary>
    public int PruneTariffs(long beforeMs) =>
        connection.Execute("DELETE FROM tariff_versions WHERE until_ms < ?1", beforeMs);

    /// <summary>Returns an EVSE's versions that were replaced from a time on, the oldest first.
    /// </summary>
    public List<(EvseTerms Evse, long UntilMs)> ReadEvses(
        EvseId id, long fromMs, int most = VoucherLimits.TariffsMax) =>
        connection.Select(
            "SELECT bytes, sha256, until_ms, time_zone FROM evse_versions "
                + "WHERE id = ?1 AND until_ms >= ?2 ORDER BY until_ms, number LIMIT ?3",
            row => (
                new EvseTerms(
                    PutEvse.Codec.Decode(RowHash.Check(Evses, $"{id}", row.Blob(0), row.Blob(1))),
                    row.GetString(3)),
                row.GetInt64(2)),
            $"{id}", fromMs, most);

    /// <summary>Records versions that were replaced, and removes those that are too old.</summary>
    public int ReplaceEvses(EvseTerms[] replaced, Timestamp at, long keptFromMs)
    {
        foreach ((PutEvse evse, string timeZone) in replaced)
        {
            (string id, byte[] bytes) = ($"{evse.Evse}", PutEvse.Codec.Encode(evse));
            connection.Execute(
                "INSERT INTO evse_versions VALUES (NULL, ?1, ?2, ?3, ?4, ?5)",
                id, at.UnixMs, bytes, RowHash.Of(Evses, id, bytes), timeZone);
        }

        return connection.Execute("DELETE FROM evse_versions WHERE until_ms < ?1", keptFromMs);
    }

    private static long DayOf(Timestamp time) => time.UnixMs / TimeSpan.MillisecondsPerDay;
}
