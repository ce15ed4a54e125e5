using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control.Staff;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Control.Notifications;

/// <summary>Sends changes of the health checks to one destination. Thread-safe.</summary>
/// <param name="name">Its name in routes, health checks and the database.</param>
/// <param name="json">Stores its settings.</param>
/// <param name="send">Delivers a notification under an ID.</param>
/// <param name="node">What all channels share.</param>
internal sealed class NotificationChannel<T>(
    string name, JsonTypeInfo<T> json,
    Func<T, string, Notification, CancellationToken, Task<Delivery>> send,
    NotificationSource node) : IDisposable
    where T : class
{
    private static readonly Backoff s_retry =
        new(NotificationLimits.RetryMin, NotificationLimits.RetryMax);

    private readonly SemaphoreSlim _gate = new(1);
    private readonly Wakeup _changed = new();
    private readonly Wakeup _unsaved = new();
    private volatile Destination? _current;
    private bool _isLoaded;

    /// <summary>Why the latest delivery failed; null if it did not.</summary>
    public string? Failure => _current?.Latest.Failure;

    // Saving has its own worker, so that a full or hung disk can still be reported.
    public Worker[] CreateWorkers() =>
    [
        new($"{name} notifications", SendDueAsync) { Wakeup = _changed, Retry = s_retry },
        new($"record of {name} notifications", SaveAsync) { Wakeup = _unsaved, Retry = s_retry },
    ];

    public IEnumerable<HealthFinding> CheckHealth() => Failure is { } why
        ?
        [
            new(HealthCodes.NotificationFailing, name,
                $"Cannot notify staff by {name}. {why} Check Settings > Notifications in the "
                + "staff app, and send a test."),
        ]
        : [];

    /// <summary>Returns the settings with their secrets; null while the channel is off.</summary>
    public async Task<T?> ReadAsync() => (await LoadAsync())?.Settings;

    /// <summary>Replaces the settings; null turns it off. Open problems are sent again.</summary>
    public async Task SetAsync(T? settings)
    {
        Destination? next = settings is null
            ? null
            : new(StaffSecret.CreateId(), settings, new([], DateTimeOffset.UnixEpoch), node.Clock);
        await _gate.WaitAsync();
        try
        {
            await node.Database.WriteAsync(db => next is null
                ? db.Execute("DELETE FROM notifications WHERE channel = ?1", name)
                : db.Execute(
                    "INSERT OR REPLACE INTO notifications VALUES (?1, ?2, ?3, '[]', 0)",
                    name, next.Id, JsonSerializer.Serialize(next.Settings, json)));
            (_current, _isLoaded) = (next, true);
        }
        finally
        {
            _gate.Release();
        }

        _changed.Set();
    }

    /// <summary>Sends a test, and returns why it failed, or null.</summary>
    public async Task<string?> TestAsync(CancellationToken ct) => await LoadAsync() is { } to
        ? (await DeliverAsync(
            to, CreateId(StaffSecret.Create()),
            Create("health.test", new(node.Company, [], [])), ct)).Explain()
        : "It is not set up.";

    public void Dispose() => _gate.Dispose();

    private static string CreateId(string content) =>
        $"msg_{Digest.Of(Encoding.UTF8.GetBytes(content))}"[..36];

    private Notification Create(string type, NotificationData data) => new(
        type, new Timestamp(node.Clock.NowMs()).ToString(), data, NotificationText.ForChat(data));

    private async Task<Due> SendDueAsync(CancellationToken ct)
    {
        if (await LoadAsync() is not { } to)
        {
            return Due.WhenWoken;
        }

        ProblemTracker.Record before = to.Tracker.Sent;
        HealthProblemAnswer[] problems =
        [
            .. node.ListProblems().Where(each => to.Latest is { IsSent: true, Failure: not null }
                || each.Code != HealthCodes.NotificationFailing || each.Subject != name),
        ];
        if (to.Tracker.FindDue(node.Company, problems, node.Clock.GetUtcNow()) is { } due
            && (to.Retry.IsDue || to.Latest is { IsSent: true, IsDeferred: false }))
        {
            // The ID survives retries and restarts, so that a receiver can drop a duplicate.
            string id = CreateId($"{to.Id} {before.At.ToUnixTimeMilliseconds()} " + string.Join(
                '\n', due.Problems.Concat(due.Resolved).Select(ProblemTracker.KeyOf)));
            Delivery result = await DeliverAsync(to, id, Create("health.changed", due), ct);
            to.Deferrals = result.IsDeferred ? to.Deferrals + 1 : 0;
            bool isSent = result.IsSent && to.Deferrals is 0 or > NotificationLimits.DeferralsMax;
            to.Retry.Note(isSent);
            if (isSent)
            {
                to.Tracker.Confirm(due, node.Clock.GetUtcNow());
            }
        }

        if (!ReferenceEquals(before, to.Tracker.Sent))
        {
            _unsaved.Set();
        }

        return Due.In(NotificationLimits.Period);
    }

    private async Task<Delivery> DeliverAsync(
        Destination to, string id, Notification notification, CancellationToken ct)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(NotificationLimits.Timeout);
        Delivery result;
        try
        {
            result = await send(to.Settings, id, notification, limit.Token);
        }
        catch (Exception failed) when (!ct.IsCancellationRequested)
        {
            // The exception's text could contain the URL or the server's response.
            result = new(limit.IsCancellationRequested
                ? $"The server did not respond within {NotificationLimits.Timeout.TotalSeconds} s."
                : $"The connection failed ({failed.GetType().Name}).");
        }

        to.Latest = result;
        return result;
    }

    private async Task<Due> SaveAsync(CancellationToken ct)
    {
        if (_current is { Tracker.Sent: var sent } to && !ReferenceEquals(sent, to.Saved))
        {
            string problems = JsonSerializer.Serialize(
                [.. sent.Problems], ControlJson.Default.HealthProblemAnswerArray);
            await node.Database.WriteAsync(db => db.Execute(
                "UPDATE notifications SET sent = ?3, sent_at = ?4 WHERE channel = ?1 AND id = ?2",
                name, to.Id, problems, sent.At.ToUnixTimeMilliseconds()));
            to.Saved = sent;
        }

        return Due.WhenWoken;
    }

    private async Task<Destination?> LoadAsync()
    {
        await _gate.WaitAsync();
        try
        {
            _current = _isLoaded ? _current : await node.Database.ReadAsync(db => db.Select(
                "SELECT id, settings, sent, sent_at FROM notifications WHERE channel = ?1",
                row => new Destination(
                    row.GetString(0),
                    JsonSerializer.Deserialize(row.GetString(1), json)!,
                    new([
                        .. JsonSerializer.Deserialize(
                            row.GetString(2), ControlJson.Default.HealthProblemAnswerArray)!,
                    ], DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3))),
                    node.Clock),
                name).SingleOrDefault());
            _isLoaded = true;
            return _current;
        }
        finally
        {
            _gate.Release();
        }
    }

    private sealed class Destination(
        string id, T settings, ProblemTracker.Record sent, TimeProvider clock)
    {
        public string Id => id;

        public T Settings => settings;

        public ProblemTracker Tracker { get; } = new(sent);

        public ProblemTracker.Record Saved { get; set; } = sent;

        public RetryTimer Retry { get; } = new(s_retry, clock);

        public int Deferrals { get; set; }

        public Delivery Latest
        {
            get => Volatile.Read(ref field);
            set => Volatile.Write(ref field, value);
        } = Delivery.Done;
    }
}

/// <summary>The node whose problems the channels send.</summary>
internal sealed record NotificationSource(
    string Company, Func<HealthProblemAnswer[]> ListProblems, StaffDatabase Database,
    TimeProvider Clock);
