using System.Collections.Concurrent;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Links;

/// <summary>A company or a seed address that the node keeps dialing.</summary>
internal sealed record DialTarget(CompanyId? Company, HostPort? Seed);

/// <summary>Keeps the last address and error of each peer and seed. Thread-safe.</summary>
internal sealed partial class DialFailures(TimeProvider wall, ILogger log)
{
    private readonly ConcurrentDictionary<DialTarget, string> _last = [];

    // An error that changes at every attempt must not flood the log.
    private readonly TokenBuckets<DialTarget> _logged =
        new(1 / PeerLimits.ResolvePeriod.TotalSeconds, PeerLimits.MovesMax, wall);

    /// <summary>The failures, each as one sentence, in a stable order.</summary>
    public IEnumerable<(DialTarget Target, string Text)> All => _last
        .Select(each => (Target: each.Key, Text: each.Value))
        .OrderBy(each => each.Text, StringComparer.Ordinal);

    public void Add(DialTarget target, HostPort address, IEnumerable<string> errors)
    {
        // Resolvers rotate the addresses of a name.
        string text = $"Cannot connect to {target.Company?.Value ?? "the seed"} at {address}: "
            + $"{string.Join("; ", errors.Order(StringComparer.Ordinal))}.";
        if (_last.GetValueOrDefault(target) != text && _logged.TryTake(target))
        {
            LogFailure(log, text);
        }

        _last[target] = text;
    }

    public void Remove(DialTarget target) => _last.TryRemove(target, out _);

    // A member's restart causes this too. If it lasts, a health check logs a warning.
    [LoggerMessage(Level = LogLevel.Information, Message = "{Failure}")]
    private static partial void LogFailure(ILogger logger, string failure);
}
