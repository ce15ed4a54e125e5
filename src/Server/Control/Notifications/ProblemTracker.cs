using System.Collections.Immutable;
using Tomada.Api.Control;

namespace Tomada.Node.Control.Notifications;

/// <summary>
/// Decides which problems a recipient must learn about, by comparing the current ones with those
/// that it has received. One thread may change it, and any may read <see cref="Sent"/>.
/// </summary>
internal sealed class ProblemTracker(ProblemTracker.Record sent)
{
    public const string Critical = "critical";

    private volatile Record _sent = sent;

    // Since when a problem is present but not sent, or sent but absent.
    private Dictionary<string, DateTimeOffset> _differsSince = [];

    public Record Sent => _sent;

    /// <summary>A new action, such as the reminder of a payment, counts as a new problem.</summary>
    public static string KeyOf(HealthProblemAnswer problem) =>
        $"{problem.Code} {problem.Subject}" + (problem.Action is { } action ? $" {action}" : "");

    /// <summary>Returns what must be sent now, or null.</summary>
    public NotificationData? FindDue(
        string company, IReadOnlyList<HealthProblemAnswer> current, DateTimeOffset now)
    {
        HealthProblemAnswer[] begun = [.. current.ExceptBy(Sent.Problems.Select(KeyOf), KeyOf)];
        HealthProblemAnswer[] ended = [.. Sent.Problems.ExceptBy(current.Select(KeyOf), KeyOf)];
        _differsSince = begun.Concat(ended).Select(KeyOf)
            .ToDictionary(key => key, key => _differsSince.GetValueOrDefault(key, now));
        begun = [.. Settled(begun, NotificationLimits.BeginsAfter)];
        ended = [.. Settled(ended, NotificationLimits.EndsAfter)];
        if (ended.Any(each => each.Severity != Critical))
        {
            Change([], [.. ended.Where(each => each.Severity != Critical)], Sent.At);
        }

        NotificationData due = new(
            company, [.. begun.Take(NotificationLimits.ProblemsMax)],
            [.. ended.Where(each => each.Severity == Critical)]);
        TimeSpan interval = begun.Any(each => each.Severity == Critical)
            ? NotificationLimits.CriticalInterval
            : NotificationLimits.Interval;

        // A clock that was set back must not silence the node.
        return due is { Problems: [], Resolved: [] } || (now - Sent.At).Duration() < interval
            ? null
            : due;

        IEnumerable<HealthProblemAnswer> Settled(HealthProblemAnswer[] all, TimeSpan time) =>
            all.Where(each => (now - _differsSince[KeyOf(each)]).Duration() >= time);
    }

    /// <summary>Records a delivery.</summary>
    public void Confirm(NotificationData delivered, DateTimeOffset now) =>
        Change(delivered.Problems, delivered.Resolved, now);

    private void Change(HealthProblemAnswer[] begun, HealthProblemAnswer[] ended, DateTimeOffset at)
    {
        _sent = new([.. Sent.Problems.Except(ended), .. begun], at);
        foreach (HealthProblemAnswer each in begun.Concat(ended))
        {
            _differsSince.Remove(KeyOf(each));
        }
    }

    /// <summary>The open problems that were sent, and the time of the last delivery.</summary>
    internal sealed record Record(ImmutableArray<HealthProblemAnswer> Problems, DateTimeOffset At);
}
