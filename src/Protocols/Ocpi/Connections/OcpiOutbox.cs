using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The order in which marked objects are sent. Commands bypass the outbox.</summary>
internal enum OutboxPriority
{
    /// <summary>Blocked cards.</summary>
    Urgent,

    /// <summary>CDRs. Their problems count as problems about money.</summary>
    Money,

    /// <summary>Statuses, sessions and bookings.</summary>
    Live,

    /// <summary>Locations, tariffs and card lists.</summary>
    Bulk,
}

/// <summary>An object whose newest state a backend has not confirmed.</summary>
/// <param name="Partner">The backend.</param>
/// <param name="Key">The key that the object was marked with.</param>
/// <param name="Failures">The failed attempts since the last success.</param>
internal sealed record OutboxItem(OcpiPartner Partner, string Key, int Failures);

/// <summary>Sends the newest state of an object; returns null if there is none to send.</summary>
internal delegate Task<OcpiResponse?> OutboxSender(OutboxItem item, CancellationToken ct);

/// <summary>
/// Delivers changes at least once. It stores one mark for each object, and no messages, so it
/// cannot outgrow the number of objects. A mark stays until the backend confirms. Thread-safe.
/// </summary>
internal sealed class OcpiOutbox
{
    /// <summary>The problem of an object that the backend keeps rejecting.</summary>
    public const string RejectedProblem = "rejected";

    private const string Row = " WHERE connection = ?1 AND kind = ?2 AND key = ?3";

    private readonly ConcurrentDictionary<string, OutboxKind> _kinds = [];
    private readonly ConcurrentDictionary<string, Wakeup> _wakeups = [];
    private readonly Database _database;
    private readonly OcpiProblems _problems;
    private readonly OcpiWork _work;
    private readonly TimeProvider _clock;
    private readonly ILogger _logger;

    public OcpiOutbox(
        Database database, OcpiProblems problems, OcpiWork work, TimeProvider clock, ILogger logger)
    {
        (_database, _problems, _work, _clock, _logger) = (database, problems, work, clock, logger);
        problems.Handle(RejectedProblem, (problem, _, _) => RetryAsync(problem));
    }

    public static StoreExtension Tables { get; } = new("outbox", [
        """
        CREATE TABLE outbox (
            connection TEXT NOT NULL, kind TEXT NOT NULL, key TEXT NOT NULL,
            priority INTEGER NOT NULL, serial INTEGER NOT NULL, due INTEGER NOT NULL,
            failures INTEGER NOT NULL, rejections INTEGER NOT NULL,
            PRIMARY KEY (connection, kind, key)) WITHOUT ROWID;
        CREATE INDEX outbox_due ON outbox (connection, priority, due);
        """,
    ]);

    private long Now => _clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Adds a kind of object.</summary>
    /// <param name="kind">One word, such as <c>cdr</c>.</param>
    /// <param name="sender">Sends an object.</param>
    /// <param name="after">The kind whose mark with the same key is tried first in a version.
    /// </param>
    public void Register(
        string kind, OutboxSender sender, (string Kind, OcpiVersion In)? after = null) =>
        _kinds[kind] = new OutboxKind(sender, after);

    /// <summary>
    /// Marks an object as changed, inside the caller's write. If it is being sent, it is sent again
    /// afterwards. Staff can see the key, so it must not contain a card ID.
    /// </summary>
    public void Mark(
        SqliteConnection db, string connection, string kind, string key, OutboxPriority priority)
    {
        db.Execute(
            """
            INSERT INTO outbox VALUES (?1, ?2, ?3, ?4, 0, ?5, 0, 0) ON CONFLICT DO UPDATE
            SET serial = serial + 1, priority = min(priority, ?4), due = min(due, ?5)
            """,
            connection, kind, key, (int)priority, Now);
        _database.AfterSync(WakeupOf(connection).Set);
    }

    /// <summary>Counts the objects that wait for a backend.</summary>
    public long Count(string connection, string? kind = null) => _database.Read(db => db.Select(
        "SELECT count(*) FROM outbox WHERE connection = ?1 AND ?2 IN ('', kind)",
        row => row.GetInt64(0), connection, kind ?? ""))[0];

    /// <summary>Counts the CDRs that wait for a backend.</summary>
    public long CountMoney(string connection) => _database.Read(db => db.Select(
        "SELECT count(*) FROM outbox WHERE connection = ?1 AND priority = ?2",
        row => row.GetInt64(0), connection, (int)OutboxPriority.Money))[0];

    /// <summary>Sends a backend's marked objects until it is canceled.</summary>
    public Task RunAsync(OcpiPartner partner, CancellationToken ct)
    {
        Wakeup wakeup = WakeupOf(partner.Name);
        Dictionary<(string, string), Task> sending = [];
        return _work.RunLoopAsync(
            $"outbox of {partner.Name}", stop => SendAllAsync(partner, wakeup, sending, stop),
            () => wakeup.IsIdle && sending.Count == 0, ct);
    }

    private async Task SendAllAsync(
        OcpiPartner partner, Wakeup wakeup, Dictionary<(string, string), Task> sending,
        CancellationToken ct)
    {
        long recoveries = -1;
        partner.Recovered += wakeup.Set;
        try
        {
            while (true)
            {
                foreach (var done in sending.Where(each => each.Value.IsCompleted).ToList())
                {
                    sending.Remove(done.Key);
                    await done.Value;
                }

                if (recoveries != partner.Recoveries)
                {
                    recoveries = partner.Recoveries;
                    await _database.WriteAsync(db => db.Execute(
                        "UPDATE outbox SET due = ?2 WHERE connection = ?1 AND due > ?2 "
                        + "AND priority IN (0, 1, 2, 3)",
                        partner.Name, Now));
                }

                // After a failed request, only the partner's ping probes the backend.
                await wakeup.WaitAsync(
                    partner.IsResponding ? Due.In(Start(partner, sending, ct)) : Due.WhenWoken,
                    _clock, ct);
            }
        }
        finally
        {
            partner.Recovered -= wakeup.Set;
            await Task.WhenAll(sending.Values)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            sending.Clear();
        }
    }

    /// <summary>Starts the sends that are due; returns the time until the next one.</summary>
    private TimeSpan Start(
        OcpiPartner partner, Dictionary<(string, string), Task> sending, CancellationToken ct)
    {
        long now = Now;
        long next = now + (long)OcpiLimits.RetryMax.TotalMilliseconds;
        foreach (OutboxPriority priority in Enum.GetValues<OutboxPriority>())
        {
            // Slow bulk requests leave room for the others.
            int room = OcpiLimits.ParallelSendsMax - (priority == OutboxPriority.Bulk ? 4 : 0);
            foreach (StoredMark mark in sending.Count < room ? Load(partner.Name, priority) : [])
            {
                if (mark.Due > now)
                {
                    next = Math.Min(next, mark.Due);
                }
                else if (sending.Count < room && !sending.ContainsKey((mark.Kind, mark.Key))
                    && !WaitsForOther(partner, mark))
                {
                    Task send = Task.Run(() => SendAsync(partner, mark, ct), ct);
                    sending[(mark.Kind, mark.Key)] = send;
                    send.GetAwaiter().OnCompleted(WakeupOf(partner.Name).Set);
                }
            }
        }

        return TimeSpan.FromMilliseconds(next - now);
    }

    private bool WaitsForOther(OcpiPartner partner, StoredMark mark) =>
        _kinds.GetValueOrDefault(mark.Kind)?.After is var (first, version)
        && version == partner.Connection.Version
        && _database.Read(db => db.Number(
            $"SELECT count(*) FROM outbox{Row} AND failures = 0",
            partner.Name, first, mark.Key)) > 0;

    private List<StoredMark> Load(string connection, OutboxPriority priority) =>
        _database.Read(db => db.Select(
            "SELECT kind, key, serial, due, failures, rejections FROM outbox "
            + "WHERE connection = ?1 AND priority = ?2 ORDER BY due LIMIT ?3",
            row => new StoredMark(
                row.GetString(0), row.GetString(1), priority, row.GetInt64(2), row.GetInt64(3),
                row.GetInt32(4), row.GetInt32(5)),
            connection, (int)priority, OcpiLimits.ParallelSendsMax + 1));

    private async Task SendAsync(OcpiPartner partner, StoredMark mark, CancellationToken ct)
    {
        OcpiResponse? response;
        try
        {
            response = await _kinds[mark.Kind].Send(new(partner, mark.Key, mark.Failures), ct);
        }
        catch (Exception failure) when (!ct.IsCancellationRequested)
        {
            _logger.WorkFailed($"Sending a {mark.Kind}", failure);
            response = new(OcpiOutcome.Rejected, "The node failed to build it. See its log.");
        }

        await _database.WriteAsync(db =>
        {
            if (response is { IsSuccess: false })
            {
                Postpone(db, partner.Name, mark, response);
            }
            else
            {
                Confirm(db, partner.Name, mark);
            }
        });
    }

    private void Confirm(SqliteConnection db, string connection, StoredMark mark)
    {
        if (db.Execute(
            "DELETE FROM outbox" + Row + " AND serial = ?4",
            connection, mark.Kind, mark.Key, mark.Serial) == 0)
        {
            db.Execute(
                "UPDATE outbox SET due = ?4, failures = 0, rejections = 0" + Row,
                connection, mark.Kind, mark.Key, Now);
        }

        if (mark.Failures >= OcpiLimits.RejectionsUntilListed)
        {
            OcpiProblems.Clear(db, connection, RejectedProblem, $"{mark.Kind} {mark.Key}");
        }
    }

    private void Postpone(
        SqliteConnection db, string connection, StoredMark mark, OcpiResponse response)
    {
        bool isRejected = response.Outcome == OcpiOutcome.Rejected;
        int rejections = mark.Rejections + (isRejected ? 1 : 0);
        db.Execute(
            "UPDATE outbox SET failures = failures + 1, rejections = ?4, "
            + "due = iif(serial = ?5, ?6, ?7)" + Row,
            connection, mark.Kind, mark.Key, rejections, mark.Serial,
            Now + (long)OcpiWork.Retry.After(mark.Failures + 1).TotalMilliseconds, Now);
        if (rejections >= OcpiLimits.RejectionsUntilListed
            || mark.Failures + 1 >= OcpiLimits.FailuresUntilListed)
        {
            string module = $"{mark.Kind}s";
            string instead = OcpiSettings.CanStopPushing(module)
                ? $" If it only pulls {module}, run 'tomada ocpi set {connection} --no-push "
                    + $"{module}'."
                : "";
            _problems.Raise(db, new OcpiProblem(
                connection, RejectedProblem, $"{mark.Kind} {mark.Key}",
                $"The backend has not accepted this object. {response.Why} The node keeps "
                + $"retrying. Correct the cause at the backend.{instead}")
            {
                Group = mark.Kind,
                Actions = ["retry"],
                IsAboutMoney = mark.Priority == OutboxPriority.Money,
            });
        }
    }

    private Task<string?> RetryAsync(OcpiProblem problem) => _database.WriteAsync<string?>(db =>
    {
        string[] parts = problem.Key.Split(' ', 2);
        db.Execute("UPDATE outbox SET due = ?4" + Row, problem.Connection, parts[0], parts[1], Now);
        _database.AfterSync(WakeupOf(problem.Connection).Set);
        return null;
    });

    private Wakeup WakeupOf(string connection) =>
        _wakeups.GetOrAdd(connection, _ => new Wakeup());

    private sealed record StoredMark(
        string Kind, string Key, OutboxPriority Priority, long Serial, long Due, int Failures,
        int Rejections);

    private sealed record OutboxKind(OutboxSender Send, (string Kind, OcpiVersion In)? After);
}
