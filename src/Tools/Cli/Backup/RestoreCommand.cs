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

        After a failure, prefer 'tomada recover', which chooses the backup and the events for you.

        Verifies the whole backup before it changes anything, and rejects a directory that is in
        use. Run it as the node's user. The restored node exits if the old one is still running,
        unless you start it with --take-over. To test a backup, use --rehearse.

        With --events, the changes after the backup are replayed. Without it, the restored devices,
        cards and staff accounts are suspended until you confirm them.

        Examples:
          tomada restore aratu.backup --data aratu --events /mnt/second/tomada
          tomada restore aratu.backup --data aratu --passphrase-file passphrase.txt
          tomada restore aratu.backup --rehearse --events /mnt/second/tomada
        """;

    public static Command Create()
    {
        Argument<FileInfo> file = BackupConsole.File();
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "The company's data directory. Required unless you rehearse.",
        };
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
                + "if the node ran longer than it shipped. A ledger transaction from that time has "
                + "the same effect.",
        };
        Option<bool> rehearse = new("--rehearse")
        {
            Description = "Restore into a temporary folder, check the result and delete it, "
                + "without contacting anyone. With --data, that folder is created there.",
        };
        Command command = new("restore", Help)
        {
            file, data, passphrase, replace, events, review, rehearse,
            RestoreReview.Status(), RestoreReview.Confirm(),
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => Run(
                new Request(
                    parsed.GetRequiredValue(file), parsed.GetValue(data),
                    parsed.GetValue(passphrase), parsed.GetValue(replace), parsed.GetValue(events),
                    parsed.GetValue(review), parsed.GetValue(rehearse)),
                BackupConsole.Progress(stop)),
            stop));
        return command;
    }

    private static int Run(Request request, BackupProgress progress)
    {
        AbandonedFolders.Delete(Path.GetTempPath());
        DirectoryInfo directory = request.Data ?? (request.Rehearse
            ? new(Path.Combine(Path.GetTempPath(), $"tomada-rehearsal-{Guid.NewGuid():N}"))
            : throw UserException.Usage("Option '--data' is required."));
        using Restoration restoration = Restoration.Stage(
            request.File.ToString(), BackupConsole.ReadPassphrase(request.Passphrase),
            directory.FullName, request.Replace, progress);
        RestoreReport report = LocalRestore.Run(
            restoration.Staging, restoration.Manifest.CreatedAt.ToDateTimeOffset(),
            request.Events?.FullName, request.Review, progress);
        return request.Rehearse
            ? Rehearse(restoration, report, progress)
            : Finish(restoration, report, directory.ToString());
    }

    private static int Rehearse(
        Restoration restoration, RestoreReport report, BackupProgress progress)
    {
        IReadOnlyList<Rebuilt> checks = Rehearsal.Check(restoration.Staging, progress);
        BackupConsole.Describe(restoration.Manifest);
        RestoreOutput.WriteExtent(report);
        if (!checks.Any(each => each.Part == RebuildParts.State))
        {
            Console.WriteLine("The blocks were not executed, because the backup lacks some.");
        }

        foreach (Rebuilt failed in checks.Where(each => !each.IsIdentical))
        {
            Console.Error.WriteLine($"Warning: The restored data is damaged: {failed.Detail}.");
        }

        bool hasPassed = report.Problem is null && checks.All(each => each.IsIdentical);
        Console.WriteLine(
            $"The rehearsal {(hasPassed ? "passed" : "failed")}. The restored copy is deleted.");
        return hasPassed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static int Finish(Restoration restoration, RestoreReport report, string directory)
    {
        LocalRestore.Install(restoration, report);
        BackupConsole.Describe(restoration.Manifest);
        RestoreOutput.Write(report, directory);
        if (restoration.Replaced is { } replaced)
        {
            Console.WriteLine($"Moved the earlier files to {replaced}.");
            WarnOfOtherKeys(replaced, directory);
        }

        Console.WriteLine(
            $"Restored. Start the node with: tomada node --data {ShellWord.Of(directory)}");
        return ExitCodes.Passed;
    }

    // The voting key is not copied, because the restored database lacks the votes that it signed.
    internal static void WarnOfOtherKeys(string replaced, string directory)
    {
        if (!NodeKeys.HaveDifferentIdentities(replaced, directory)
            || Restoration.AreNamesakes(replaced, directory))
        {
            return;
        }

        string from = ShellWord.Of(Path.Combine(replaced, "keys"));
        string to = ShellWord.Of(directory);
        string copies = File.Exists(Path.Combine(replaced, "keys", "copies")) ? ",copies" : "";
        Console.Error.WriteLine(
            $$"""
            Warning: the restored identity key differs from the one that was in this directory.
            If your keys changed after the backup, run these commands before you start the node:
              cp -p {{from}}/{identity.seed,tls.p8,tls.crt{{copies + "}"}} \
                {{to}}/keys/
              rm -f {{to}}/keys/*.next.* {{to}}/control.token
            Do not copy voting.seed. The node requests a new voting key.
            """);
    }

    private sealed record Request(
        FileInfo File, DirectoryInfo? Data, FileInfo? Passphrase, bool Replace,
        DirectoryInfo? Events, bool Review, bool Rehearse);
}
