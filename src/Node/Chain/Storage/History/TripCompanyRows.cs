using System.Globalization;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// Names the eMSP and the CPOs of each trip, so that a company's list loads only its own. A trip
/// that an earlier release indexed has no row, and may belong to any company.
/// </summary>
internal static class TripCompanyRows
{
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS trip_companies (
            log_index INTEGER PRIMARY KEY, companies BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """;

    private const string Name = "trip_companies";

    public static void Write(SqliteConnection db, long index, CompanyId home, ProposeTrip trip)
    {
        byte[] companies = Encoding.UTF8.GetBytes(
            string.Join(' ', trip.Legs.Select(leg => leg.Evse.Company).Append(home).Distinct()));
        db.Execute(
            "INSERT OR REPLACE INTO trip_companies VALUES (?1, ?2, ?3)",
            index, companies, RowHash.Of(Name, KeyOf(index), companies));
    }

    /// <summary>Returns the log indexes in a range whose trips do not concern a company.</summary>
    public static HashSet<long> FindForeign(
        SqliteConnection db, CompanyId company, long first, long last) =>
    [
        .. db.Select(
            "SELECT log_index, companies, sha256 FROM trip_companies "
                + "WHERE log_index BETWEEN ?1 AND ?2",
            row => (Index: row.GetInt64(0), Companies: Encoding.UTF8.GetString(
                RowHash.Check(Name, KeyOf(row.GetInt64(0)), row.Blob(1), row.Blob(2)))),
            first, last)
            .Where(each => !each.Companies.Split(' ').Contains(company.Value))
            .Select(each => each.Index),
    ];

    private static string KeyOf(long index) => index.ToString(CultureInfo.InvariantCulture);
}
