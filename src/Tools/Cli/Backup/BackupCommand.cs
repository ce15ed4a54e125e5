using System.CommandLine;
using System.Diagnostics;
using System.Text;
using Microsoft.Win32.SafeHandles;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;

namespace Tomada.Cli.Backup;

/// <summary><c>tomada backup</c>: writes a backup, or verifies one.</summary>
internal static class BackupCommand
{
    private const string Help =
        """
        Back up a running or stopped node to one file.

        The file has everything that the other members cannot supply: keys, settings, device
        credentials, reservation codes, cards, sessions and the charging stations' journals. It also
        has the blocks, except the old ones of a large chain that another member keeps. Anyone who
        can read it can act as your company, so it is encrypted with the node's passphrase. If the
        node has none, name one with --passphrase-file. Store the file on another machine.

        Example: tomada backup --data aratu --out aratu.backup
        """;

    private const string VerifyHelp =
        """
        Check that a backup is complete and unmodified.

        Reads the whole file and prints what it contains. It needs no node and writes nothing.

        Exit codes: 0 intact, 1 truncated, modified, not a backup or wrong passphrase, 3 unreadable.

        Example: tomada backup verify aratu.backup --passphrase-file passphrase.txt
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo> output = new("--out")
        {
            HelpName = "file",
            Description = "The backup file, or - for standard output. An existing file is replaced "
                + "once the new one is whole.",
            Required = true,
        };
        Option<int> keep = new("--keep")
        {
            HelpName = "count",
            Description = "How many backups to keep. Earlier ones become FILE.1, FILE.2 and so on.",
            DefaultValueFactory = _ => 1,
        };
        Option<FileInfo?> passphrase = BackupConsole.Passphrase();
        passphrase.Description = "A file with the backup's passphrase, on one line. Default: the "
            + "node's backup.passphraseFile. Without either, the backup is not encrypted.";
        Option<bool> unencrypted = new("--unencrypted")
        {
            Description = "Do not use the node's passphrase, for example because another program "
                + "encrypts the output.",
        };
        Option<DirectoryInfo?> temp = new("--temp-dir")
        {
            HelpName = "folder",
            Description = "A folder with room for an unencrypted, temporary copy of the databases. "
                + "Default: the data directory.",
        };
        Option<bool> all = new("--all-blocks")
        {
            Description = "Copy every block that the node has. Default: if node.db is larger than "
                + "1 GiB and another member keeps all blocks, the old ones are left out.",
        };
        Command command = new("backup", Help)
        {
            data, output, keep, passphrase, unencrypted, temp, all, Verify(),
            ShippingCommand.Create(),
        };
        command.SetAction((parsed, stop) => RunAtLowPriority(
            () => Run(
                new BackupMaker(
                    parsed.GetRequiredValue(data).FullName,
                    BackupConsole.Progress(stop),
                    TimeProvider.System)
                {
                    TempDirectory = parsed.GetValue(temp)?.FullName,
                    CopiesAllBlocks = parsed.GetValue(all),
                    Keep = parsed.GetValue(keep),
                    ActAsOwner = () => DirectoryOwner.OwnNewFiles(parsed.GetRequiredValue(data)),
                },
                parsed.GetRequiredValue(output),
                ChoosePassphrase(
                    parsed.GetRequiredValue(data).FullName, parsed.GetValue(passphrase),
                    parsed.GetValue(unencrypted))),
            stop));
        return command;
    }

    /// <summary>Returns null for an unencrypted backup. A passphrase that cannot be read is an
    /// error, so that a node that has one never falls back to that.</summary>
    private static byte[]? ChoosePassphrase(string data, FileInfo? named, bool isUnencrypted)
    {
        if (isUnencrypted && named is not null)
        {
            throw UserException.Usage(
                "Use either --unencrypted or --passphrase-file, but not both.");
        }

        if (isUnencrypted || named is not null)
        {
            return BackupConsole.ReadPassphrase(named);
        }

        NodeConfig config = NodeConfig.Load(data);

        return config.Backup?.PassphraseFile is { } own
            ? BackupConsole.ReadPassphrase(
                new(Path.GetFullPath(own, data)), "backup.passphraseFile in tomada.json")
            : null;
    }

    private static Command Verify()
    {
        Argument<FileInfo> file = BackupConsole.File();
        Option<FileInfo?> passphrase = BackupConsole.Passphrase();
        Option<bool> json = new("--json") { Description = "Print the backup's manifest as JSON." };
        Command command = new("verify", VerifyHelp) { file, passphrase, json };
        command.SetAction((parsed, stop) => Task.Run(
            () => Verify(
                parsed.GetRequiredValue(file),
                BackupConsole.ReadPassphrase(parsed.GetValue(passphrase)),
                parsed.GetValue(json),
                stop),
            stop));
        return command;
    }

    /// <summary>Lets the node go first whenever both need a CPU.</summary>
    private static Task<int> RunAtLowPriority(Func<int> work, CancellationToken stop)
    {
        using Process self = Process.GetCurrentProcess();
        if (self.PriorityClass == ProcessPriorityClass.Normal)
        {
            self.PriorityClass = ProcessPriorityClass.BelowNormal;
        }

        // On Linux, the priority applies only to the main thread and the threads that it starts.
        return Task.Factory.StartNew(
            work, stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    private static int Run(BackupMaker maker, FileInfo output, byte[]? passphrase)
    {
        bool isPiped = output.ToString() == "-";
        if (maker.Keep < 1 || maker.Keep > (isPiped ? 1 : BackupLimits.KeepMax))
        {
            throw UserException.Usage(
                $"--keep {maker.Keep} is not allowed. Use 1 to {BackupLimits.KeepMax}, and name a "
                + "file with --out.");
        }

        using Stream? pipe = isPiped ? TakeStandardOutput() : null;
        BackupConsole.Describe(
            pipe is null ? maker.Run(output.FullName, passphrase) : maker.Run(pipe, passphrase));
        Console.WriteLine(
            $"Wrote the {(passphrase is null ? "" : "encrypted ")}backup "
            + (isPiped ? "to standard output." : $"{output}."));
        if (passphrase is null)
        {
            maker.Warnings.Add(
                "The backup holds your private keys unencrypted. Encrypt it before you store it, "
                + "or use --passphrase-file.");
        }

        maker.Warnings.ForEach(warning => Console.Error.WriteLine($"Warning: {warning}"));
        return ExitCodes.Passed;
    }

    /// <summary>Opens standard output, and sends all messages to standard error.</summary>
    private static Stream TakeStandardOutput()
    {
        if (!Console.IsOutputRedirected)
        {
            throw UserException.Usage(
                "--out - would write the backup to the terminal. Pipe it into another program.");
        }

        Console.SetOut(Console.Error);

        // The console's own stream ignores a broken pipe, so a lost backup would count as made.
        return OperatingSystem.IsWindows()
            ? Console.OpenStandardOutput()
            : new FileStream(new SafeFileHandle(1, ownsHandle: false), FileAccess.Write, 0);
    }

    private static int Verify(FileInfo file, byte[]? passphrase, bool json, CancellationToken stop)
    {
        BackupManifest manifest;
        try
        {
            using ArchiveReader reader =
                new(file.FullName, passphrase, BackupConsole.Progress(stop));
            manifest = reader.Manifest;
        }
        catch (InvalidDataException rejected)
        {
            throw UserException.Failed($"{file} {rejected.Message}");
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration($"{file} cannot be read: {failure.Message}");
        }

        if (json)
        {
            Console.WriteLine(Encoding.UTF8.GetString(BackupManifest.Codec.EncodeJson(manifest)));
            return ExitCodes.Passed;
        }

        BackupConsole.Describe(manifest);
        Console.WriteLine($"The backup {file} is complete and unmodified.");
        return ExitCodes.Passed;
    }
}
