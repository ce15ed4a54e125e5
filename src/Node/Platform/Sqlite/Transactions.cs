using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Begins and ends transactions. Use <see cref="Database"/> instead, unless the transaction needs
/// its own connection. Closing a connection rolls its transaction back.
/// </summary>
internal static class Transactions
{
    /// <summary>Runs work as one write. An exception rolls it back.</summary>
    public static T Transact<T>(
        this SqliteConnection db, Func<SqliteConnection, T> work, SyncTimer? syncs = null,
        Revision? revision = null)
    {
        db.BeginWrite();
        try
        {
            int changes = Revision.CountChanges(db);
            T result = work(db);
            revision?.Raise(db, changes);
            syncs?.Begin();
            try
            {
                db.Finish();
                revision?.Record();
            }
            finally
            {
                syncs?.End();
            }

            return result;
        }
        catch
        {
            db.RollBack();
            throw;
        }
    }

    /// <summary>Runs a part of a write, and undoes only that part if it returns false.</summary>
    public static bool Attempt(this SqliteConnection db, Func<bool> work)
    {
        db.Execute("SAVEPOINT attempt");
        bool isKept = work();
        if (!isKept)
        {
            db.Execute("ROLLBACK TO attempt");
        }

        db.Execute("RELEASE attempt");
        return isKept;
    }

    public static void BeginWrite(this SqliteConnection db) => db.Execute("BEGIN IMMEDIATE");

    /// <summary>Begins a transaction whose first query fixes its snapshot.</summary>
    public static void BeginRead(this SqliteConnection db) => db.Execute("BEGIN");

    /// <summary>Ends the transaction, and keeps its changes.</summary>
    public static void Finish(this SqliteConnection db) => db.Execute("COMMIT");

    public static void RollBack(this SqliteConnection db)
    {
        try
        {
            db.Execute("ROLLBACK");
        }
        catch (SqliteException)
        {
            // SQLite has already rolled back, as it does when the disk fails.
        }
    }
}
