using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>Creates and opens the gateway's database.</summary>
internal static class GatewayTables
{
    // The rows that change with each reading are apart from the many that never change.
    private const string Schema =
        """
        CREATE TABLE records (
            station TEXT NOT NULL, name TEXT NOT NULL, text TEXT NOT NULL,
            PRIMARY KEY (station, name)) STRICT;
        CREATE TABLE finished_transactions (
            station TEXT NOT NULL, number INTEGER NOT NULL, name TEXT, start_key TEXT NOT NULL,
            json TEXT NOT NULL,
            PRIMARY KEY (station, number)) STRICT;
        CREATE INDEX finished_by_key ON finished_transactions (station, start_key, number);
        CREATE INDEX finished_by_name ON finished_transactions (station, name, number)
            WHERE name IS NOT NULL;
        """;

    // 'tomada recover' on the node's machine does not repair a database on another one.
    private const string AfterDamage = "Move gateway.db* out of its folder, and start the gateway "
        + "again. It then loads its copies of the transactions. See docs/how-to/ocpp.md.";

    private const string AfterLoss =
        "Delete the folder 'revisions' beside it, and restart the gateway.";

    public static DatabaseSpec Spec { get; } =
        (GatewayDatabase.Spec with { FileName = GatewayDatabase.FileName }).WithSteps(Schema);

    /// <summary>Opens the database of a gateway that holds its folder's lock.</summary>
    /// <exception cref="GatewayConfigException">It is damaged, too new or in use.</exception>
    public static Database Open(string folder, GatewayOptions options, Action<string> warn)
    {
        string path = Path.Combine(folder, Spec.FileName);
        try
        {
            GatewayDatabase.Claim(folder, options.IsEmbedded);
            Revision.KeepRecordsBeside(path);
            Database database = Database.Open(folder, Spec);
            try
            {
                if (database.Read(db => Revision.IsReplaced(path, db)))
                {
                    // The mark keeps a running node from replacing its copies with this file.
                    Revision.NoteDamage(path);
                    RestoredNumbers.Skip(folder, options.Wall.GetUtcNow());
                    warn($"{path} was missing or replaced. The stop of each transaction that it "
                        + "lacks is listed for staff. "
                        + (HasRemoteNode() ? AfterLoss : DatabaseSpec.Advice));
                }

                return database;
            }
            catch
            {
                database.Dispose();
                throw;
            }
        }
        catch (Exception failure)
            when (failure.InnerException is SqliteException cause && SqliteFiles.IsMalformed(cause))
        {
            throw new GatewayConfigException(
                $"{path} is damaged. {(HasRemoteNode() ? AfterDamage : DatabaseSpec.Advice)}");
        }
        catch (Exception failure) when (Files.IsFailure(failure)
            || failure is DataDirectoryException or StoreFailedException)
        {
            throw new GatewayConfigException(failure.Message);
        }

        bool HasRemoteNode() => !options.IsEmbedded && GatewayDatabase.AreCopiesRequested(folder);
    }
}
