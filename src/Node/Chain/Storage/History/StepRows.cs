using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// The steps of trips. A trip's id is a hash, so in the order of ids every step would have a page
/// of its own written. In the order of when their trips were proposed, steps of one moment share
/// pages; only the state knows that time, so those of a block that was read again go by id.
/// </summary>
internal static class StepRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS steps (
            trip BLOB NOT NULL, log_index INTEGER NOT NULL, leg INTEGER NOT NULL,
            kind INTEGER NOT NULL, id BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (trip, log_index, leg)) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS timed_steps (
            proposed_at INTEGER NOT NULL, trip BLOB NOT NULL, log_index INTEGER NOT NULL,
            leg INTEGER NOT NULL, kind INTEGER NOT NULL, id BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (proposed_at, trip, log_index, leg)) WITHOUT ROWID, STRICT;
        """;

    private const string Steps = "steps";

    /// <summary>Adds what an applied entry was for each leg that it names.</summary>
    /// <param name="connection">The index.</param>
    /// <param name="entry">Applied.</param>
    /// <param name="after">The state after its block; null when that was not executed.</param>
    public static void Write(SqliteConnection connection, EntryView entry, LedgerState? after)
    {
        byte[]? id = null;
        foreach ((TripId trip, TripStep step) in TripStep.Of(entry, entry.Transaction!))
        {
            id ??= step.Id.Digest.ToArray();
            byte[] hash = RowHash.Of(Steps, KeyOf(trip, step), id);
            if (after is not null && after.Trips.TryGetValue(trip, out Trip? known))
            {
                connection.Execute(
                    "INSERT OR REPLACE INTO timed_steps VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
                    known.ProposedAt.UnixMs, trip.Digest.ToArray(), step.Index, step.Leg,
                    (int)step.Kind, id, hash);
            }
            else if (after is null)
            {
                // With a state, a missing trip means an ad hoc session, which needs no steps.
                connection.Execute(
                    "INSERT OR REPLACE INTO steps VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
                    trip.Digest.ToArray(), step.Index, step.Leg, (int)step.Kind, id, hash);
            }
        }
    }

    /// <summary>What concerned a trip below a log index, oldest first.</summary>
    public static List<TripStep> Read(SqliteConnection connection, Trip trip, long below) =>
        connection.Select(
            """
            SELECT log_index, leg, kind, id, sha256 FROM steps WHERE trip = ?1 AND log_index < ?2
            UNION ALL
            SELECT log_index, leg, kind, id, sha256 FROM timed_steps
            WHERE proposed_at = ?3 AND trip = ?1 AND log_index < ?2
            ORDER BY log_index, leg
            """,
            row =>
            {
                byte[] id = row.Blob(3);
                TripStep step = new(
                    row.GetInt64(0),
                    row.GetInt32(1),
                    (StepKind)row.GetInt32(2),
                    new TransactionId(new Digest(id)));
                RowHash.Check(Steps, KeyOf(trip.Id, step), id, row.Blob(4));
                return step;
            },
            trip.Id.Digest.ToArray(),
            below,
            trip.ProposedAt.UnixMs);

    private static string KeyOf(TripId trip, TripStep step) => string.Create(
        CultureInfo.InvariantCulture, $"{trip}/{step.Index}/{step.Leg}/{(int)step.Kind}");
}
