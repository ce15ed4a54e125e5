using System.Collections.Immutable;

namespace Tomada.Node.Common;

/// <summary>One problem that a health check finds now.</summary>
/// <param name="Code">One of <see cref="HealthCodes"/>.</param>
/// <param name="Subject">What it concerns, such as a company ID; empty for the whole node.</param>
/// <param name="Message">What is wrong and what to do, in one or two sentences.</param>
internal sealed record HealthFinding(string Code, string Subject, string Message);

/// <summary>Collects the health checks of all features. Thread-safe.</summary>
internal sealed class HealthSources
{
    private ImmutableList<Func<IEnumerable<HealthFinding>>> _sources = [];

    /// <summary>Adds a check. It must read only memory, because the disk may hang.</summary>
    public void Add(Func<IEnumerable<HealthFinding>> source) =>
        ImmutableInterlocked.Update(ref _sources, all => all.Add(source));

    /// <summary>Runs every check.</summary>
    public ImmutableArray<HealthFinding> Read() => [.. _sources.SelectMany(source => source())];
}
