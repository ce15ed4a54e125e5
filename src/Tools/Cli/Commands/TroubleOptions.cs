using System.Collections.Immutable;
using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Devices;

namespace Tomada.Cli.Commands;

/// <summary>The fault injection options of <c>station</c> and <c>fleet</c>.</summary>
internal sealed class TroubleOptions
{
    /// <summary>For --help.</summary>
    public const string Help = """
        Kinds of simulated trouble, at random (--trouble) or at set times (--script):
          fault      an EVSE shows OUTOFORDER, which ends a running session
          offline    the network drops; sessions continue and are delivered later
          reboot     the station shuts down cleanly and restarts, which ends a running session
          power-cut  the station stops abruptly; after the restart it ends the open session
          suspend    the station pauses a running session (SUSPENDED_EVSE)
        """;

    private const int OffsetMsMax = 3_600_000;
    private const int PpmMax = 100_000;

    public Option<TroubleRate[]> Rates { get; } = new("--trouble")
    {
        Description = $"Cause trouble at random: {TroubleRate.Allowed}. Repeatable.",
        CustomParser = result => [.. result.Tokens.Select(
            each => OptionValue.Parse(result, TroubleRate.Parse, each.Value)!)],
    };

    public Option<FileInfo?> Script { get; } = new("--script")
    {
        Description = $"A file with one trouble per line: {ScriptedTrouble.Allowed}. "
            + "--trouble does not apply to the stations in it.",
    };

    public Option<int> Seed { get; } = new("--seed")
    {
        Description = "The random seed. The same seed gives the same random choices.",
        DefaultValueFactory = _ => 1,
    };

    public Option<int> ClockOffsetMs { get; } = Bounded(
        "--clock-offset-ms", "Offset of the stations' clocks in ms; negative is behind.",
        OffsetMsMax);

    public Option<int> DriftPpm { get; } = Bounded(
        "--drift-ppm", "Drift of the stations' clocks in parts per million; negative is slow.",
        PpmMax);

    public void AddTo(Command command)
    {
        command.Add(Rates);
        command.Add(Script);
        command.Add(Seed);
        command.Add(ClockOffsetMs);
        command.Add(DriftPpm);
    }

    /// <exception cref="UserException">The script cannot be read.</exception>
    public TroublePlan PlanOf(ParseResult parsed)
    {
        ImmutableArray<ScriptedTrouble> script = [];
        if (parsed.GetValue(Script) is { } file)
        {
            try
            {
                script = ScriptedTrouble.ParseAll(File.ReadLines(file.FullName));
            }
            catch (Exception unreadable) when (unreadable
                is IOException or UnauthorizedAccessException or FormatException)
            {
                throw UserException.Configuration(
                    $"Cannot read the trouble script {file}: {unreadable.Message}");
            }
        }

        return new TroublePlan(
            parsed.GetValue(Seed), [.. parsed.GetValue(Rates) ?? []], script);
    }

    public TimeSpan OffsetOf(ParseResult parsed) =>
        TimeSpan.FromMilliseconds(parsed.GetValue(ClockOffsetMs), 0);

    private static Option<int> Bounded(string name, string what, int max) => Ranges.Between(
        -max,
        max,
        new Option<int>(name) { Description = $"{what} At most {max} either way. Default: 0." });
}
