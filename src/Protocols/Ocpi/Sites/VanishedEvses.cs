using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>Removes the EVSEs that a backend has dropped without the status REMOVED.</summary>
internal sealed class VanishedEvses(OcpiContext context, SiteRows rows, LocationStore locations)
{
    public const string WithdrawAction = "withdraw";

    private const string Key = "all";

    /// <summary>Ends a complete pull. Call it inside a write.</summary>
    /// <param name="db">The database.</param>
    /// <param name="connection">The connection's name.</param>
    /// <param name="seen">The ledger names of the EVSEs that were received.</param>
    public void Sweep(SqliteConnection db, string connection, HashSet<string> seen)
    {
        List<EvseRow> all = ListExisting(db, connection);
        int vanished = 0;
        int missing = 0;
        foreach (EvseRow row in all.Where(each => !seen.Contains(each.Evse.Id.Name)))
        {
            int missed = Math.Min(row.Missed + 1, SiteLimits.MissedPullsMax);
            locations.Save(db, row, row with { Status = BackendStatus.Unknown, Missed = missed });
            vanished += missed == SiteLimits.MissedPullsMax ? 1 : 0;
            missing++;
        }

        if (vanished > 0 && missing * 100L > all.Count * (long)SiteLimits.VanishedPercentMax)
        {
            context.Problems.Raise(db, new OcpiProblem(
                connection, SiteProblems.Vanished, Key,
                $"{vanished} of {all.Count} EVSEs are missing from the backend's list without the "
                + "status REMOVED. They stay published with the status UNKNOWN. Repair the "
                + "backend, or withdraw them.")
            {
                Actions = [WithdrawAction],
            });
        }
        else
        {
            Withdraw(db, connection);
        }
    }

    /// <summary>Marks the vanished EVSEs as removed. Call it inside a write.</summary>
    public void Withdraw(SqliteConnection db, string connection)
    {
        foreach (EvseRow row in ListExisting(db, connection)
            .Where(each => each.Missed >= SiteLimits.MissedPullsMax))
        {
            locations.Save(db, row, row with { Status = BackendStatus.Removed });
        }

        OcpiProblems.Clear(db, connection, SiteProblems.Vanished, Key);
    }

    private List<EvseRow> ListExisting(SqliteConnection db, string connection) =>
        rows.ListEvses(db, connection).FindAll(each => each.Status.Exists());
}
