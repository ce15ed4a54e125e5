using System.Collections.Immutable;

namespace Tomada.Node.Common;

/// <summary>A problem that a health check has found, and that has not ended.</summary>
/// <param name="Code">One of <see cref="HealthCodes"/>.</param>
/// <param name="Subject">What it concerns; empty for the whole node.</param>
/// <param name="Message">Its latest description.</param>
/// <param name="Severity">The severity of its check.</param>
/// <param name="Since">When it was first reported.</param>
/// <param name="Duty">The details, if it is a task for staff.</param>
internal sealed record HealthProblem(
    string Code, string Subject, string Message, HealthSeverity Severity, DateTimeOffset Since,
    Duty? Duty = null);

/// <summary>The beginning or the end of a problem.</summary>
internal sealed record HealthChange(DateTimeOffset At, bool HasEnded, HealthProblem Problem);

/// <summary>
/// Runs the health checks and keeps the one list of problems. The status, the log, the metrics and
/// the readiness probes all read it.
/// </summary>
internal sealed partial class HealthMonitor(
    HealthSources sources, TimeProvider wall, ILogger<HealthMonitor> logger)
{
    private readonly Lock _evaluating = new();
    private volatile Round _latest = new([], [], wall.GetTimestamp());

    /// <summary>
    /// The current problems, in the order of <see cref="HealthCodes.All"/>. Never blocks.
    /// </summary>
    public ImmutableArray<HealthProblem> Problems
    {
        get
        {
            Round latest = _latest;
            TimeSpan age = wall.GetElapsedTime(latest.At);
            return age < HealthLimits.StaleAfter
                ? latest.Problems
                : [Stale(age), .. latest.Problems];
        }
    }

    /// <summary>The latest beginnings and ends of problems, oldest first.</summary>
    public ImmutableArray<HealthChange> Changes => _latest.Changes;

    /// <summary>
    /// Returns the codes of the problems that make the node not ready. A node that is behind counts
    /// only while it joins or is restored, and that problem has its company as the subject.
    /// </summary>
    public string[] ListOutages() =>
    [
        .. from each in Problems
           where each is { Code: HealthCodes.NodeBehind, Subject: not "" }
               || each.Code is HealthCodes.NoQuorum or HealthCodes.ChainStalled
                   or HealthCodes.DiskHung or HealthCodes.KeysOutdated
           select each.Code,
    ];

    /// <summary>Runs all checks once, and logs what began and ended.</summary>
    public void Evaluate()
    {
        using Lock.Scope locked = _evaluating.EnterScope();
        Round before = _latest;
        DateTimeOffset now = wall.GetUtcNow();
        Dictionary<(string, string), HealthProblem> known =
            before.Problems.ToDictionary(each => (each.Code, each.Subject));
        List<HealthProblem> problems = [];
        List<HealthChange> changes = [];
        ILookup<string, HealthFinding> found = sources.Read().ToLookup(each => each.Code);
        foreach (HealthCheck check in HealthCodes.All)
        {
            foreach (HealthFinding each in Limit(found[check.Code]))
            {
                (string code, string subject, string message) = each;
                known.Remove((code, subject), out HealthProblem? old);
                problems.Add(
                    new(code, subject, message, check.Severity, old?.Since ?? now, each.Duty));
                if (old is null)
                {
                    changes.Add(new(now, HasEnded: false, problems[^1]));
                }
            }
        }

        changes.AddRange(known.Values.Select(each => new HealthChange(now, HasEnded: true, each)));

        // Publish first, because the log may be on the disk that hangs.
        _latest = new Round(
            [.. problems],
            changes.Count == 0
                ? before.Changes
                : [.. before.Changes.Concat(changes).TakeLast(HealthLimits.ChangesMax)],
            wall.GetTimestamp());
        changes.ForEach(Log);
    }

    /// <summary>Merges the findings of one check by subject, and limits their number.</summary>
    private static HealthFinding[] Limit(IEnumerable<HealthFinding> findings)
    {
        const int Max = HealthLimits.ProblemsPerCodeMax;
        HealthFinding[] all =
        [
            .. findings.GroupBy(each => each.Subject).Select(same => same.First() with
            {
                Message = string.Join(' ', same.Select(each => each.Message).Distinct().Take(Max)),
            }),
        ];
        return all.Length <= Max
            ? all
            : [.. all[..Max], new(all[0].Code, "…", $"{all.Length - Max} more are not listed.")];
    }

    private HealthProblem Stale(TimeSpan age) => new(
        HealthCodes.CheckFailed,
        "",
        $"The health checks have not run for {(long)age.TotalSeconds} s, so these results are "
        + "old. Check the machine's load and the destination of the node's log.",
        HealthSeverity.Critical,
        wall.GetUtcNow() - age);

    private void Log(HealthChange change)
    {
        (string code, string subject, string message, HealthSeverity severity, _, _) =
            change.Problem;
        if (!change.HasEnded)
        {
            LogLevel level =
                severity == HealthSeverity.Critical ? LogLevel.Error : LogLevel.Warning;
            LogFailed(logger, level, code, message);
        }
        else if (subject.Length == 0)
        {
            LogResolved(logger, code);
        }
        else
        {
            LogResolvedFor(logger, code, subject);
        }
    }

    [LoggerMessage(Message = "Health check {Code} failed: {Problem}")]
    private static partial void LogFailed(
        ILogger logger, LogLevel level, string code, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Health check {Code} passes again")]
    private static partial void LogResolved(ILogger logger, string code);

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Health check {Code} passes again for {Subject}")]
    private static partial void LogResolvedFor(ILogger logger, string code, string subject);

    private sealed record Round(
        ImmutableArray<HealthProblem> Problems, ImmutableArray<HealthChange> Changes, long At);
}
