using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Node.Following;

/// <summary>Chooses the source to follow, and remembers why others failed. Thread-safe.</summary>
internal sealed partial class SourceList(FollowerOptions options, TimeProvider wall, ILogger logger)
    : IDisposable
{
    private readonly ConcurrentDictionary<FollowSource, Failure> _failures = [];
    private readonly ConcurrentDictionary<FollowSource, long> _distrustedUntilMs = [];
    private volatile FollowSource? _current;
    private long _switches;

    public ImmutableArray<FollowSource> All { get; } =
        [.. options.Sources.Distinct().Select(each => new FollowSource(each, options))];

    public FollowSource Current => _current ?? All[0];

    /// <summary>How often the follower has changed its source.</summary>
    public long Switches => Interlocked.Read(ref _switches);

    /// <summary>The range of blocks that each source reported at the start.</summary>
    public ConcurrentDictionary<FollowSource, BlockBatch> FirstProbes { get; } = [];

    /// <summary>Whether the last request to some source failed for lack of a valid token.</summary>
    public bool IsAnyDenied => _failures.Values.Any(each => each.IsDenied);

    /// <summary>Returns why a source last failed; null if it has worked since.</summary>
    public string? ProblemOf(FollowSource source) => _failures.GetValueOrDefault(source)?.Problem;

    /// <summary>Returns whether a source has recently sent invalid data.</summary>
    public bool IsDistrusted(FollowSource source) =>
        _distrustedUntilMs.TryGetValue(source, out long untilMs) && wall.MonotonicMs() < untilMs;

    /// <summary>Returns the time until a failed source may be asked again.</summary>
    public TimeSpan PauseOf(FollowSource source) => TimeSpan.FromMilliseconds(
        _failures.TryGetValue(source, out Failure? failure)
            ? Math.Max(0, failure.RetryAtMs - wall.MonotonicMs())
            : 0);

    public void Succeed(FollowSource source)
    {
        if (_failures.TryRemove(source, out _))
        {
            LogWorks(logger, source.Name);
        }
    }

    /// <summary>Records a failure. A problem that repeats is logged once.</summary>
    public void Fail(FollowSource source, SourceException failure)
    {
        Failure? before = _failures.GetValueOrDefault(source);
        TimeSpan pause = new Backoff(FollowLimits.RetryMin, FollowLimits.RetryMax)
            .Next(before?.Pause ?? TimeSpan.Zero);
        long nowMs = wall.MonotonicMs();
        _failures[source] = new(
            failure.Message, pause, nowMs + (long)pause.TotalMilliseconds, failure.IsDenied);
        if (failure.IsInvalid)
        {
            _distrustedUntilMs[source] = nowMs + (long)FollowLimits.DistrustFor.TotalMilliseconds;
        }

        if (before?.Problem != failure.Message)
        {
            LogFailed(logger, source.Name, failure.Message);
        }
    }

    /// <summary>Moves to the source that can be asked soonest, in the order of the list.</summary>
    public void MoveOn()
    {
        int next = All.IndexOf(Current) + 1;
        Use(All.Skip(next).Concat(All.Take(next))
            .OrderBy(PauseOf).ThenBy(each => ProblemOf(each) is not null).First());
    }

    public void Use(FollowSource source)
    {
        if (source != Current)
        {
            Interlocked.Increment(ref _switches);
            _current = source;
        }
    }

    public void Dispose()
    {
        foreach (FollowSource source in All)
        {
            source.Dispose();
        }
    }

    [LoggerMessage(LogLevel.Warning, "The source {Source} {Problem}.")]
    private static partial void LogFailed(ILogger logger, string source, string problem);

    [LoggerMessage(LogLevel.Information, "The source {Source} responds again.")]
    private static partial void LogWorks(ILogger logger, string source);

    private sealed record Failure(string Problem, TimeSpan Pause, long RetryAtMs, bool IsDenied);
}
