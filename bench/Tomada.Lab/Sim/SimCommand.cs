using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Tomada.Demo.Cars;
using Tomada.Lab.Bench;

namespace Tomada.Lab.Sim;

/// <summary>
/// <c>tomada sim</c>: runs whole networks in simulated time. A seed determines each run.
/// </summary>
internal static class SimCommand
{
    private const int HistoriesMax = 10_000_000;
    private const int HistoriesDefault = 1_000;

    private const string About = """
        Test simulated networks with crashes, partitions and Byzantine faults.

        Each run, called a history, is determined by its seed and is checked for violations of the
        protocol's guarantees. The command exits with code 1 if it finds one.

        Examples:
          tomada sim --kind consensus --for 10m      Test the consensus core for ten minutes.
          tomada sim --seed 5000 --histories 200     Run 200 histories, starting at seed 5000.
          tomada sim --replay 77 --trace 77.txt      Replay one history and save every message.
          tomada sim --mutants                       Check that every known defect is detected.
        """;

    public static Command Create()
    {
        Option<ulong> seed = new("--seed")
        {
            Description = "The first seed. Each further history uses the next number.",
            DefaultValueFactory = _ => 1,
        };
        Option<int?> histories = new("--histories")
        {
            Description = $"The number of histories, from 1 to {HistoriesMax}. Default:"
                + $" {HistoriesDefault}, or as many as fit into --for.",
        };
        histories.Validators.Add(ValidateHistories);
        Option<TimeSpan?> time = new("--for")
        {
            HelpName = "duration",
            Description = "How long to run, from 1s to 24h, such as 90s or 10m. Default: no limit.",
            CustomParser = result => OptionValue.Parse<TimeSpan?>(result, text => ParseTime(text)),
        };
        Option<ulong?> replay = new("--replay")
        {
            Description = "Replay the history with this seed and show the faults that occurred.",
        };
        Option<FileInfo?> trace = new("--trace")
        {
            Description = "With --replay, write every message, crash and block to this file.",
        };
        Option<string> kind = Kind();
        Option<bool> mutants = new("--mutants")
        {
            Description = "Inject each known defect into all members and show what detects it.",
        };
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new("sim", About)
        {
            seed, histories, time, replay, trace, kind, mutants, json,
            FaultsCommand.Create(),
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(trace) is not null && result.GetValue(replay) is null)
            {
                result.AddError("--trace needs --replay. Add --replay with the seed to trace.");
            }
        });
        command.SetAction((parsed, stop) => RunAsync(
            new Asked(
                SimKind.Of(parsed.GetRequiredValue(kind)),
                parsed.GetRequiredValue(seed),
                parsed.GetValue(histories)
                    ?? (parsed.GetValue(time) is null ? HistoriesDefault : HistoriesMax),
                parsed.GetValue(time),
                parsed.GetValue(replay),
                parsed.GetValue(trace)?.FullName,
                parsed.GetValue(mutants),
                parsed.GetValue(json)?.FullName),
            stop));
        return command;
    }

    private static Option<string> Kind()
    {
        Option<string> kind = new("--kind")
        {
            Description = "What to simulate: cluster (whole networks with trips and payments), "
                + "consensus (only the consensus core) or recovery (a lost quorum).",
            DefaultValueFactory = _ => SimKind.Cluster.Name,
        };
        return kind.AcceptOnlyFromAmong([.. SimKind.All.Select(each => each.Name)]);
    }

    private static async Task<int> RunAsync(Asked asked, CancellationToken stop)
    {
        if (asked.Mutants)
        {
            return await SimMutants.RunAsync(asked.JsonFile, stop);
        }

        SimRun run = new(asked.Kind);
        if (asked.Replay is { } one)
        {
            run.Replay(one, asked.TraceFile);
        }
        else
        {
            await run.RunAsync(asked.Seed, asked.Histories, asked.Time, stop);
        }

        return run.Report(asked.JsonFile);
    }

    private static void ValidateHistories(OptionResult result)
    {
        if (result.GetValueOrDefault<int?>() is { } given and (< 1 or > HistoriesMax))
        {
            result.AddError($"{result.Option.Name} must be from 1 to {HistoriesMax}, not {given}.");
        }
    }

    private static TimeSpan ParseTime(string text)
    {
        double unit = text.Length == 0 ? 0 : text[^1] switch
        {
            's' => 1,
            'm' => 60,
            'h' => 3_600,
            _ => 0,
        };
        return unit > 0 && double.TryParse(
                text[..^1], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
                out double number)
            && number * unit is >= 1 and <= 86_400
            ? TimeSpan.FromSeconds(number * unit)
            : throw new FormatException(
                $"'{text}' is not a duration from 1s to 24h. Use a value such as 90s or 10m");
    }

    private sealed record Asked(
        SimKind Kind, ulong Seed, long Histories, TimeSpan? Time, ulong? Replay, string? TraceFile,
        bool Mutants, string? JsonFile);
}
