using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Import.Osm;

/// <summary>The steps of a road import, in order.</summary>
public enum OsmStep
{
    Ways,
    Nodes,
    Junctions,
    Routes,
    Writing,
}

/// <summary>Writes the progress lines of a road import, and parses them for the node.</summary>
public sealed partial class OsmProgress(Action<string>? write)
{
    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(3);

    private static readonly string[] s_names =
    [
        "reading roads", "reading positions", "connecting roads", "finding main routes",
        "writing the graph",
    ];

    /// <summary>Returns null for any other line.</summary>
    public static (OsmStep Step, int Percent)? Parse(string line) =>
        Line().Match(line) is { Success: true, Groups: [_, var step, var percent] }
            ? ((OsmStep)(step.Value[0] - '1'),
                percent.Success ? int.Parse(percent.Value, CultureInfo.InvariantCulture) : 0)
            : null;

    /// <summary>Announces a step, and returns the receiver of its percentages.</summary>
    internal Action<int> Begin(OsmStep step)
    {
        string title = $"Step {(int)step + 1} of {s_names.Length}: {s_names[(int)step]}";
        (int last, long lastAt) = (0, Stopwatch.GetTimestamp());
        write?.Invoke(title);
        return percent =>
        {
            if (percent > last && Stopwatch.GetElapsedTime(lastAt) >= s_period)
            {
                (last, lastAt) = (percent, Stopwatch.GetTimestamp());
                write?.Invoke($"{title} ({percent}%)");
            }
        };
    }

    [GeneratedRegex(@"^Step ([1-5]) of 5: [a-z ]+(?:\(([0-9]{1,3})%\))?$")]
    private static partial Regex Line();
}
