using System.CommandLine;
using Tomada.Cli.Backup;
using Tomada.Cli.Doctor;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting.DataRecovery;

namespace Tomada.Cli.Commands.Recovery;

/// <summary><c>tomada recover</c>: plans and performs the recovery of a data directory.</summary>
internal sealed class RecoverDataCommand : Command
{
    private const string Help =
        """
        Find the best way to recover a node's data, and follow it.

        Inspects the directory, the other members, your backups, the shipped events and the standby.
        It finds the last two in the settings of the directory or the backup. It then prints a plan
        with what would be lost, and asks before it acts. Without a terminal, it acts only with
        --yes. Replaced files are moved aside, and never deleted. Run it as the node's user.

        Exit codes: 0 nothing to recover, or the plan was performed; 1 the plan was not performed,
        or you must choose or act first.

        Examples:
          tomada recover --data aratu
          tomada recover --data aratu --backup /var/backups/tomada --passphrase-file passphrase.txt
          tomada recover --data aratu --backup aratu.backup --dry-run --json
        """;

    private const int LabelColumns = 9;

    private readonly Option<DirectoryInfo> _data = Cli.Options.Data();

    private readonly Option<string[]> _backups = new("--backup")
    {
        HelpName = "path",
        Description = "A backup, or a folder of backups and shipped events. Repeat it for "
            + "several. Default: none.",
    };

    private readonly Option<FileInfo?> _passphrase = BackupConsole.Passphrase();

    private readonly Option<DirectoryInfo?> _events = new("--events")
    {
        HelpName = "folder",
        Description = "The directory of the shipped events. Default: backup.shipTo.",
    };

    private readonly Option<HostPort?> _standby = new("--standby")
    {
        HelpName = "address",
        Description = "The host and port of the standby's link. Default: standby.partner.",
        CustomParser = result => OptionValue.Parse(result, HostPort.Parse),
    };

    private readonly Option<string?> _use = new("--use")
    {
        HelpName = "copy",
        Description = "The copy to continue with, even if others have changes that it lacks: a "
            + "path or address from the plan. Default: the copy that has all changes.",
    };

    private readonly Option<bool> _takeOver = new("--take-over")
    {
        Description = "Replace the company's other node, even if it may still be running.",
    };

    private readonly Option<bool> _review = new("--review")
    {
        Description = "Suspend devices, cards and staff even if the copy seems complete.",
    };

    private readonly Option<DirectoryInfo?> _temp = new("--temp-dir")
    {
        HelpName = "folder",
        Description = "A folder with room for one unpacked, unencrypted backup. Default: the "
            + "system's temporary folder.",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Print the plan, and change nothing.",
    };

    private readonly Option<bool> _yes = new("--yes")
    {
        Description = "Perform the plan without asking. It never confirms credentials, payments "
            + "or invoices.",
    };

    private readonly Option<bool> _json = new("--json")
    {
        Description = "Print the plan as JSON, and do not ask.",
    };

    public RecoverDataCommand()
        : base("recover", Help)
    {
        foreach (Option each in (Option[])
        [
            _data, _backups, _passphrase, _events, _standby, _use, _takeOver, _review, _temp,
            _dryRun, _yes, _json,
        ])
        {
            Add(each);
        }

        SetAction(RunAsync);
    }

    private static string FullPath(string path) =>
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    private static void Write(string label, IEnumerable<string> lines)
    {
        foreach (string line in lines)
        {
            TextLayout.WriteLine(line, label.PadRight(LabelColumns));
            label = "";
        }
    }

    private static void WritePlan(RecoverPlan plan)
    {
        Write("found", plan.Findings);
        foreach (CopyReport copy in plan.Copies)
        {
            string until = copy.Until is { } time ? $", up to {RestoreOutput.Time(time)}" : "";
            Write(
                copy.Kind.ToString().ToLowerInvariant(),
                copy.Problem is null ? [copy.Source + until] : [copy.Source + until, copy.Problem]);
        }

        Write("plan", plan.Steps.Select(each => each.Text));
        Write("lost", plan.Losses.Select(each => each.Text));
        Write("on hold", plan.Holds is [] ? [] : [string.Join(", ", plan.Holds)]);
        Console.WriteLine();
        TextLayout.WriteLine(plan.Summary);
        if (plan.Choices is not [])
        {
            Console.WriteLine("To choose, run the command again with one of these options:");
            foreach (string each in plan.Choices)
            {
                Console.WriteLine($"  --use {ShellWord.Of(each)}");
            }
        }
    }

    private static void WriteResult(RecoverPlan plan)
    {
        foreach (string folder in plan.MovedTo)
        {
            Console.WriteLine($"Moved the earlier files to {folder}.");
        }

        if (plan.Outcome == RecoverOutcome.Done)
        {
            Console.WriteLine("Done. The remaining steps are yours:");
        }

        foreach ((int index, NextStep each) in plan.Next.Index())
        {
            TextLayout.WriteLine(each.Text, $"{index + 1}. ");
            if (each.Command is { } command)
            {
                Console.WriteLine($"     {command}");
            }
        }
    }

    private RecoverRequest ReadRequest(ParseResult parsed) =>
        new(FullPath(parsed.GetRequiredValue(_data).FullName))
        {
            Backups = [.. (parsed.GetValue(_backups) ?? []).Select(FullPath)],
            Passphrase = BackupConsole.ReadPassphrase(parsed.GetValue(_passphrase)),
            Events = parsed.GetValue(_events)?.FullName,
            Standby = parsed.GetValue(_standby)?.ToString(),
            Use = parsed.GetValue(_use) is var use && Path.Exists(use) ? FullPath(use) : use,
            TakesOver = parsed.GetValue(_takeOver),
            Review = parsed.GetValue(_review),
            TempDirectory = parsed.GetValue(_temp)?.FullName ?? Path.GetTempPath(),
        };

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        RecoverRequest request = ReadRequest(parsed);
        AbandonedFolders.Delete(request.TempDirectory!);
        bool isJson = parsed.GetValue(_json);
        using DirectoryRecovery recovery =
            new(request, BackupConsole.Progress(stop), TimeProvider.System);
        RecoverPlan plan;
        try
        {
            plan = await recovery.PlanAsync(
                () => DoctorCommand.ReadHealthAsync(request.Directory, stop), stop);
            if (!isJson)
            {
                WritePlan(plan);
            }

            bool canAsk = !isJson && Question.HasTerminal;
            if (plan.Outcome == RecoverOutcome.Planned && !parsed.GetValue(_dryRun)
                && (parsed.GetValue(_yes)
                    || (canAsk && await Question.AskAsync("Perform this plan?", stop))))
            {
                plan = await recovery.PerformAsync(stop);
            }
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new UserException(
                failure is IOException ? ExitCodes.Disk : ExitCodes.Configuration,
                $"Cannot recover {request.Directory}: {failure.Message} Check the free space there "
                + "and in --temp-dir, and run the command again as the node's user.");
        }

        if (isJson)
        {
            Console.WriteLine(plan.ToJson());
        }
        else if (plan.Outcome == RecoverOutcome.Planned)
        {
            Console.WriteLine("Nothing was changed. To perform the plan, use --yes.");
        }
        else
        {
            WriteResult(plan);
        }

        foreach (string folder in plan.MovedTo)
        {
            RestoreCommand.WarnOfOtherKeys(folder, request.Directory);
        }

        return plan.Outcome is RecoverOutcome.Healthy or RecoverOutcome.Done
            ? ExitCodes.Passed
            : ExitCodes.Failed;
    }
}
