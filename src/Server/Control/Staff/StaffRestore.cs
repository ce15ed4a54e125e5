using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Disables the accounts and API tokens of a restored backup until the operator confirms them,
/// because they may have been revoked after the backup.
/// </summary>
public static class StaffRestore
{
    /// <summary>
    /// Disables every account and API token, and deletes all sign-ins, links and invitations. The
    /// node must not be running.
    /// </summary>
    /// <returns>The disabled actors, such as "staff:ana" and "token:monitor".</returns>
    public static string[] Suspend(string dataDirectory)
    {
        if (!File.Exists(Path.Combine(dataDirectory, StaffDatabase.FileName)))
        {
            return [];
        }

        using Database database = Database.Open(dataDirectory, StaffTables.Spec);
        return database.Write(connection =>
        {
            connection.RunScript(
                """
                DELETE FROM sign_ins; DELETE FROM codes;
                UPDATE accounts SET confirmed = 0; UPDATE tokens SET confirmed = 0;
                """);
            return Unconfirmed(connection);
        });
    }

    /// <summary>Lists the actors that are still disabled.</summary>
    internal static Task<string[]> UnconfirmedAsync(StaffDatabase database) =>
        database.ReadAsync(Unconfirmed);

    /// <summary>Enables every disabled account and API token, and returns their actors.</summary>
    internal static Task<string[]> ConfirmAsync(StaffDatabase database) =>
        database.WriteAsync(connection =>
        {
            string[] actors = Unconfirmed(connection);
            connection.Execute("UPDATE accounts SET confirmed = 1 WHERE NOT confirmed");
            connection.Execute("UPDATE tokens SET confirmed = 1 WHERE NOT confirmed");
            return actors;
        });

    private static string[] Unconfirmed(SqliteConnection connection) =>
    [
        .. connection.Select(
            "SELECT name FROM accounts WHERE NOT confirmed ORDER BY name",
            row => Caller.AccountActor(row.GetString(0))),
        .. connection.Select(
            "SELECT name FROM tokens WHERE NOT confirmed ORDER BY name",
            row => Caller.TokenActor(row.GetString(0))),
    ];
}
