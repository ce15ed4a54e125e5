using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Standby;

namespace Tomada.Cli.Backup;

/// <summary><c>tomada standby</c> and <c>tomada promote</c>.</summary>
internal static class StandbyCommand
{
    private const string Help =
        """
        Create a standby for a node, and check it.

        A standby runs on a second machine. It follows the chain and copies the active node's local
        data, so that it can take over with 'tomada promote'. Both machines need standby.listen and
        standby.partner in tomada.json.

        Example: tomada standby status --data aratu
        """;

    private const string CreateHelp =
        """
        Create a standby's data directory from a backup of the active node.

        Afterwards, set this machine's addresses in tomada.json, and start the standby with
        'tomada node'. It has the company's keys, so protect it like the active node.

        Example: tomada standby create aratu.backup --data aratu --passphrase-file passphrase.txt
        """;

    private const string StatusHelp =
        """
        Show this node's role, and whether the standby is ready to take over.

        Run it on either machine, while its node is running.

        Exit codes: 0 a planned handover can start, 1 it cannot.

        Example: tomada standby status --data aratu
        """;

    private const string PromoteHelp =
        """
        Make a running standby the company's active node.

        Run it on the standby's machine. The active node finishes its requests, hands over its votes
        and local data, and becomes the standby. Nothing is lost. If the command is interrupted, it
        is safe to run it again.

        Examples:
          tomada promote --data aratu
          tomada promote --data aratu --force
        """;

    public static Command Create() => new("standby", Help) { FromBackup(), Status() };

    public static Command Promote()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> force = new("--force")
        {
            Description = "Take over even if the active node does not respond. Its last local "
                + "changes are lost, and the voting key is replaced.",
        };
        Option<bool> review = new("--review")
        {
            Description = "After a takeover by --force, suspend devices, cards and staff until you "
                + "confirm them. Default: only if the standby was not current until the failure.",
        };
        Option<bool> json = new("--json") { Description = "Print the result as JSON." };
        Command command = new("promote", PromoteHelp) { data, force, review, json };
        command.Validators.Add(parsed =>
        {
            if (parsed.GetValue(review) && !parsed.GetValue(force))
            {
                parsed.AddError("--review needs --force. A planned handover loses nothing.");
            }
        });
        command.SetAction(async (parsed, stop) =>
        {
            Task<Promoted> promoting = StandbyDirectory.PromoteAsync(
                parsed.GetRequiredValue(data).FullName,
                new PromoteRequest(parsed.GetValue(force), parsed.GetValue(review)),
                stop);
            Console.Error.WriteLine("Taking over…");
            Promoted result = await promoting;
            Console.WriteLine(parsed.GetValue(json) ? result.ToJson() : Describe(result));
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command FromBackup()
    {
        Argument<FileInfo> file = BackupConsole.File();
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo?> passphrase = BackupConsole.Passphrase();
        Option<bool> replace = new("--replace")
        {
            Description = "Replace a stopped node of the same company. Its tomada.json is kept, "
                + "and its files are moved to replaced/. Default: the directory must be empty.",
        };
        Command command = new("create", CreateHelp) { file, data, passphrase, replace };
        command.SetAction((parsed, stop) => Task.Run(
            () =>
            {
                DirectoryInfo directory = parsed.GetRequiredValue(data);
                using Restoration restoration = Restoration.Stage(
                    parsed.GetRequiredValue(file).ToString(),
                    BackupConsole.ReadPassphrase(parsed.GetValue(passphrase)),
                    directory.FullName,
                    parsed.GetValue(replace),
                    BackupConsole.Progress(stop),
                    keepsLinks: true);
                bool hasConfig = StandbyDirectory.Install(restoration, directory.FullName);
                BackupConsole.Describe(restoration.Manifest);
                if (restoration.Replaced is { } replaced)
                {
                    Console.WriteLine($"Moved the earlier files to {replaced}.");
                }

                Console.WriteLine(hasConfig
                    ? "Created the standby, with the tomada.json that this directory had."
                    : "Created the standby. Its tomada.json is a copy of the active node's, so set "
                        + "this machine's\naddresses in it, including standby.listen and "
                        + "standby.partner.");
                Console.WriteLine(
                    $"Start it with: tomada node --data {ShellWord.Of(directory.ToString())}");
                return ExitCodes.Passed;
            },
            stop));
        return command;
    }

    private static Command Status()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> json = new("--json") { Description = "Print the status as JSON." };
        Command command = new("status", StatusHelp) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            PairStatus status =
                await StandbyDirectory.StatusAsync(parsed.GetRequiredValue(data).FullName, stop);
            Console.WriteLine(parsed.GetValue(json) ? status.ToJson() : Describe(status));
            return status.Problem is null ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    private static string Describe(PairStatus status)
    {
        string role = status.Role switch
        {
            PairRole.Active => "This node is active",
            PairRole.Standby => "This node is the standby",
            _ => "This node is released",
        };
        string height = status.Height is { } block ? $", at block {block}" : "";
        string data = status.DataUntil is { } until
            ? $"The standby has the local data up to {RestoreOutput.Time(until)}.\n"
            : "";
        return $"{role}{height}.\n{data}" + (status.Problem is { } problem
            ? $"A planned handover cannot start. {problem}"
            : "The standby is ready to take over.");
    }

    private static string Describe(Promoted result)
    {
        if (result.WasActive)
        {
            return "This node is active already.";
        }

        string took = FormattableString.Invariant($"{result.ElapsedMs / 1000.0:0.0} s");
        if (result.IsPlanned)
        {
            return $"This node is active. The handover took {took}, and nothing was lost.\n"
                + "The other node becomes the standby.";
        }

        return $"This node is active. It took over without the other node, in {took}.\n"
            + (result.DataUntil is { } until
                ? $"Local changes after {RestoreOutput.Time(until)} are lost.\n"
                : "It never received local events, so changes after its backup are lost.\n")
            + (result.IsSuspended
                ? "Devices, cards and staff are suspended. Run 'tomada restore status'.\n"
                : "")
            + "It votes again when the other members have accepted its new voting key.\n"
            + "Stop the old node, and run 'tomada standby create' there with --replace.";
    }
}
