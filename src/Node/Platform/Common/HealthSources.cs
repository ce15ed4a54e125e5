using System.Collections.Immutable;
using System.Diagnostics;

namespace Tomada.Node.Common;

/// <summary>One problem that a health check finds now.</summary>
/// <param name="Code">One of <see cref="HealthCodes"/>.</param>
/// <param name="Subject">What it concerns, such as a company ID; empty for the whole node.</param>
/// <param name="Message">What is wrong and what to do, in one or two sentences.</param>
internal sealed record HealthFinding(string Code, string Subject, string Message)
{
    /// <summary>The details of a task for staff.</summary>
    public Duty? Duty { get; init; }
}

/// <summary>Collects the health checks of all features. Thread-safe.</summary>
internal sealed class HealthSources
{
    private ImmutableList<Func<IEnumerable<HealthFinding>>> _sources = [];

    /// <summary>
    /// Adds a check. It must read only memory, and take no lock that a writer holds, because the
    /// disk may hang. One thread calls it every <see cref="HealthLimits.Period"/>.
    /// </summary>
    public void Add(Func<IEnumerable<HealthFinding>> source) =>
        ImmutableInterlocked.Update(ref _sources, all => all.Add(source));

    /// <summary>Runs every check. One that throws is reported, and the others still run.</summary>
    public ImmutableArray<HealthFinding> Read() => [.. _sources.SelectMany(Run)];

    private static HealthFinding[] Run(Func<IEnumerable<HealthFinding>> source)
    {
        try
        {
            return [.. source()];
        }
        catch (Exception failed) when (failed is not OutOfMemoryException)
        {
            // The exception's text is left out, because it could contain any data.
            DiagnosticMethodInfo? method = new StackTrace(failed).GetFrame(0) is { } frame
                ? DiagnosticMethodInfo.Create(frame)
                : null;
            string where = $"{method?.DeclaringTypeName?.Split('.', '+')[^1]}.{method?.Name}";
            return
            [
                new(HealthCodes.CheckFailed, where,
                    $"A health check failed with {failed.GetType().Name} in {where}, so a problem "
                    + "may go unreported. Restart the node, and report this as a bug."),
            ];
        }
    }
}
