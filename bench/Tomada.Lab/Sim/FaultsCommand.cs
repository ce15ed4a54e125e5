using System.CommandLine;
using System.Globalization;
using Tomada.Common;
using Tomada.Faults.Lan;
using Tomada.Faults.Runs;

namespace Tomada.Lab.Sim;

/// <summary><c>tomada sim faults</c>: injects faults into a network of real processes.</summary>
internal static class FaultsCommand
{
    private const string About = """
        Test real nodes under kills, partitions, full disks and other faults.

        Each company runs in its own network namespace, while cars and charging stations use it.
        The seed decides the kills, pauses, partitions, slow links, full disks, clock jumps,
        restores, handovers and operators' slips. At the end, the responses that clients received
        are compared with the ledger, the offline audit and the nodes' local data. The command
        exits with code 1 if it finds a problem.

        It needs Linux, root, iproute2 and libfaketime. Several runs can share a machine.

        Example: tomada sim faults --companies 7 --seed 42 --minutes 30
        """;

    public static Command Create()
    {
        Option<int> companies = Number("--companies", "The number of companies", 3, 10, 4);
        Option<int> standbys = Number(
            "--standbys", "How many companies have a standby, for handovers", 0, 10, 2);
        Option<int> minutes = Number("--minutes", "How long to inject faults", 1, 1_440, 5);
        Option<int> seed = Number("--seed", "The seed of the schedule", 0, int.MaxValue, 1);
        Option<DirectoryInfo?> folder = new("--out")
        {
            Description = "A new or empty folder for the logs, and for the nodes' data after a "
                + "failure. Default: a temporary folder, which is kept only after a failure.",
        };
        Option<bool> slips = new("--slips")
        {
            Description = "Inject only operators' slips, such as restoring an old backup.",
        };
        Command command = new("faults", About)
        {
            companies, standbys, minutes, seed, slips, folder,
        };
        command.SetAction((parsed, stop) =>
        {
            FaultOptions options = new(
                parsed.GetValue(folder)?.FullName ?? "",
                parsed.GetValue(companies),
                Math.Min(parsed.GetValue(standbys), parsed.GetValue(companies)),
                parsed.GetValue(seed),
                TimeSpan.FromMinutes(parsed.GetValue(minutes)));
            return Sandbox.IsInside
                ? RunAsync(options, parsed.GetValue(slips))
                : RunInSandboxAsync(options, parsed.GetValue(slips), stop);
        });
        return command;
    }

    private static async Task<int> RunInSandboxAsync(
        FaultOptions options, bool onlySlips, CancellationToken stop)
    {
        if (Sandbox.Missing is { } missing)
        {
            throw UserException.Configuration(missing);
        }

        bool isTemporary = options.Folder.Length == 0;
        string folder = isTemporary
            ? Directory.CreateTempSubdirectory("tomada-faults-").FullName
            : CreateEmpty(options.Folder);
        string[] arguments =
        [
            "sim", "faults", "--companies", $"{options.Companies}",
            "--standbys", $"{options.Standbys}", "--seed", $"{options.Seed}",
            "--minutes", $"{options.Duration!.Value.TotalMinutes}",
            .. onlySlips ? ["--slips"] : Array.Empty<string>(),
        ];
        Console.WriteLine($"Logs: {folder}");
        int exitCode = await Sandbox.RunAsync(
            [typeof(FaultsCommand).Assembly.Location, .. arguments, "--out", folder],
            Console.WriteLine,
            stop);
        if (exitCode is not (ExitCodes.Passed or ExitCodes.Interrupted))
        {
            Console.WriteLine($"The logs and the nodes' data are in {folder}.");
            Console.WriteLine($"To repeat the schedule: tomada {string.Join(' ', arguments)}");
        }
        else if (isTemporary)
        {
            Directory.Delete(folder, recursive: true);
        }

        return exitCode;
    }

    private static async Task<int> RunAsync(FaultOptions options, bool onlySlips)
    {
        Schedule schedule = new(options.Seed, options.Companies, options.Standbys);
        FaultReport report = await FaultRun.RunAsync(
            options,
            onlySlips ? schedule.SlipRounds() : schedule.Rounds(),
            Console.WriteLine,
            Sandbox.WatchParent());
        Console.WriteLine($"\n{report}");
        return report.Problems.IsEmpty ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static string CreateEmpty(string folder)
    {
        try
        {
            return Directory.CreateDirectory(folder).EnumerateFileSystemInfos().Any()
                ? throw UserException.Configuration(
                    $"{folder} is not empty. Give --out a new or empty folder.")
                : folder;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"Cannot create {folder}: {failed.Message} Give --out another folder.");
        }
    }

    private static Option<int> Number(string name, string about, int min, int max, int preset)
    {
        Option<int> option = new(name)
        {
            Description = $"{about}, from {min} to {max}.",
            DefaultValueFactory = _ => preset,
        };
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var text }]
                && int.TryParse(text, CultureInfo.InvariantCulture, out int given)
                && (given < min || given > max))
            {
                result.AddError($"{name} must be from {min} to {max}, not {given}.");
            }
        });
        return option;
    }
}
