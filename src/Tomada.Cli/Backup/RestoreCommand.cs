using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Backup;

namespace Tomada.Cli.Backup;

/// <summary><c>tomada restore</c>: creates a data directory from a backup.</summary>
internal static class RestoreCommand
{
    private const string Help =
        """
        Restore a node's data directory from a backup.

        Verifies the whole backup before it changes anything, and rejects a directory that is in
        use. Run it as the node's user, and make sure that the old node cannot start again.

        Example: tomada restore aratu.backup --data aratu --passphrase-file passphrase.txt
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
        Command command = new("restore", Help) { file, data, passphrase, replace };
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
                return Finish(restoration, directory.ToString());
            },
            stop));
        return command;
    }

    private static int Finish(Restoration restoration, string directory)
    {
        restoration.Commit();
        BackupConsole.Describe(restoration.Manifest);
        if (restoration.Replaced is { } replaced)
        {
            Console.WriteLine($"Moved the earlier files to {replaced}.");
        }

        Console.WriteLine(
            $"Restored. Start the node with: tomada node --data {ShellWord.Of(directory)}");
        return ExitCodes.Passed;
    }
}
