using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Tomada.Demo.Scenario;

/// <summary>A check or a measurement, with its result.</summary>
/// <param name="Id">A stable name for programs.</param>
/// <param name="Measured">The measured value.</param>
/// <param name="Limit">The expected value or upper limit; null for a plain measurement.</param>
/// <param name="Unit">The unit of both numbers.</param>
/// <param name="Passed">Whether the value meets the limit.</param>
/// <param name="Detail">A description for people.</param>
/// <param name="Peer">The system that it is compared with, if any.</param>
/// <param name="Ratio">The measured value divided by the peer's value.</param>
public sealed record Criterion(
    string Id,
    double Measured,
    double? Limit,
    string Unit,
    bool Passed,
    string Detail,
    string? Peer = null,
    double? Ratio = null)
{
    /// <summary>A label for the demo's table; null leaves a passed check out of it.</summary>
    public string? Title { get; init; }

    /// <summary>Whether missing the limit is only reported, and does not fail the run.</summary>
    public bool IsAdvisory { get; init; }

    public bool FailsRun => !Passed && !IsAdvisory;

    /// <summary>A value that has no limit.</summary>
    public static Criterion Measurement(string id, double measured, string unit, string title) =>
        new(id, measured, null, unit, true, title) { Title = title };

    /// <summary>A count that must be reached exactly.</summary>
    public static Criterion Exactly(
        string id, int measured, int expected, string unit, string detail) =>
        new(id, measured, expected, unit, measured == expected, detail);

    /// <summary>A duration that must not be exceeded.</summary>
    public static Criterion Within(string id, double measuredMs, double limitMs, string detail) =>
        new(id, Math.Round(measuredMs, 1), limitMs, "ms", measuredMs <= limitMs, detail);
}

/// <summary>Writes a command's results as JSON.</summary>
public static class CriteriaFile
{
    public static void Write(
        string file, IReadOnlyList<Criterion> results, bool passed, string command = "demo")
    {
        using FileStream stream = File.Create(file);
        using Utf8JsonWriter json = new(stream, new JsonWriterOptions { Indented = true });
        json.WriteStartObject();
        json.WriteString("command", command);
        json.WriteBoolean("passed", passed);
        json.WriteStartArray("results");
        foreach (Criterion each in results)
        {
            json.WriteStartObject();
            json.WriteString("id", each.Id);
            json.WriteNumber("measured", each.Measured);
            if (each.Limit is { } limit)
            {
                json.WriteNumber("limit", limit);
            }
            else
            {
                json.WriteNull("limit");
            }

            json.WriteString("unit", each.Unit);
            json.WriteString("peer", each.Peer);
            if (each.Ratio is { } ratio)
            {
                json.WriteNumber("ratio", ratio);
            }
            else
            {
                json.WriteNull("ratio");
            }

            json.WriteBoolean("pass", each.Passed);
            if (each.IsAdvisory)
            {
                json.WriteBoolean("advisory", true);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}

/// <summary>Durations of one kind of operation.</summary>
public sealed class Latencies
{
    private readonly List<double> _ms = [];

    public int Count => _ms.Count;

    public async Task<T> MeasureAsync<T>(Func<Task<T>> operation)
    {
        long started = Stopwatch.GetTimestamp();
        T result = await operation();
        double ms = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        lock (_ms)
        {
            _ms.Add(ms);
        }

        return result;
    }

    /// <summary>
    /// Returns a percentile in milliseconds, or 0 if nothing was measured.
    /// </summary>
    public double Percentile(int hundredths)
    {
        List<double> sorted;
        lock (_ms)
        {
            sorted = [.. _ms.Order()];
        }

        return sorted.Count == 0
            ? 0
            : sorted[Math.Min(sorted.Count - 1, sorted.Count * hundredths / 100)];
    }

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"p50 {Percentile(50):F1}, p95 {Percentile(95):F1}, p99 {Percentile(99):F1} ms of {Count}");
}
