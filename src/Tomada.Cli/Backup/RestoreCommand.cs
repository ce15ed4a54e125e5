using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;

namespace Tomada.Cli.Backup;

/// <summary><c>tomada restore</c>: creates a data directory from a backup.</summary>
internal static class RestoreCommand
{
    private const string Help =
        """
        Restore a node's data directory from a backup.

        Verifies the whole backup before it changes anything, and rejects a directory that is in
        use. Run it as the node's user, and make sure that the old node cannot start again.

        With --events, the changes after the backup are replayed. Without it, the restored devices,
        cards and staff accounts are suspended until you confirm them.

        Examples:
          tomada restore aratu.backup --data aratu --events /mnt/second/tomada
          tomada restore aratu.backup --data aratu --passphrase-file passphrase.txt
        """;

    public static Command Create()
    {
        Argument<FileInfo> file = BackupConsole.File();
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo?> passphrase = BackupConsole.Passphrase();
        Option<bool> replace = new("--replace")
        {
            Description = "Restore over a stopped node of the same company. Its files are moved to "
                + "replaced/ in the data directory. Default: the directory must be empty or new.",
        };
        Option<DirectoryInfo?> events = new("--events")
        {
            HelpName = "folder",
            Description = "The directory to which the node shipped its events (backup.shipTo). "
                + "Default: restore the backup alone.",
        };
        Option<bool> review = new("--review")
        {
            Description = "Suspend devices, cards and staff even after a complete replay. Use it "
                + "if the node ran longer than it shipped.",
        };
        Command command = new("restore", Help)
        {
            file, data, passphrase, replace, events, review,
            RestoreReview.Status(), RestoreReview.Confirm(),
        };
        command.SetAction((parsed, stop) => Task.Run(
            () =>
            {
                DirectoryInfo directory = parsed.GetRequiredValue(data);
                using Restoration restoration = Restoration.Stage(
                    parsed.GetRequiredValue(file).ToString(),
                    BackupConsole.ReadPassphrase(parsed.GetValue(passphrase)),
                    directory.FullName,
                    parsed.GetValue(replace),
                    BackupConsole.Progress(stop));
                RestoreReport report = LocalRestore.Run(
                    restoration.Staging,
                    restoration.Manifest.CreatedAt.ToDateTimeOffset(),
                    parsed.GetValue(events)?.FullName,
                    parsed.GetValue(review),
                    BackupConsole.Progress(stop));
                return Finish(restoration, report, directory.ToString());
            },
            stop));
        return command;
    }

    private static int Finish(Restoration restoration, RestoreReport report, string directory)
    {
        if (report.HasChain)
        {
            restoration.Mark = [.. "events"u8];
        }

        restoration.Install();
        BackupConsole.Describe(restoration.Manifest);
        RestoreOutput.Write(report, directory);
        if (restoration.Replaced is { } replaced)
        {
            Console.WriteLine($"Moved the earlier files to {replaced}.");
            if (NodeKeys.HaveDifferentIdentities(replaced, directory))
            {
                WarnOfOtherKeys(replaced, directory);
            }
        }

        Console.WriteLine(
            $"Restored. Start the node with: tomada node --data {ShellWord.Of(directory)}");
        return ExitCodes.Passed;
    }

    // The voting key is not copied, because the restored database lacks the votes that it signed.
    private static void WarnOfOtherKeys(string replaced, string directory)
    {
        string from = ShellWord.Of(Path.Combine(replaced, "keys"));
        string to = ShellWord.Of(directory);
        Console.Error.WriteLine(
            $$"""
            Warning: the restored identity key differs from the one that was in this directory.
            If your keys changed after the backup, run these commands before you start the node:
              cp -p {{from}}/{identity.seed,tls.p8,tls.crt} \
                {{to}}/keys/
              rm -f {{to}}/keys/*.next.* {{to}}/control.token
            Do not copy voting.seed. The node requests a new voting key.
            """);
    }
}
