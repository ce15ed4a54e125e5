using System.Security.Cryptography;
using System.Text;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting.DataRecovery;
using Tomada.Node.Peers.Fencing;

namespace Tomada.Node.Hosting.Setup;

/// <summary>Protects a company with the set-up's backup directory, or restores it from there.
/// </summary>
internal static class SetupBackups
{
    private const string Field = "backupDirectory";
    private const string PassphraseFile = "keys/backup-passphrase";

    // About 120 bits, in characters that cannot be confused on paper.
    private const string Alphabet = "abcdefghjkmnpqrstuvwxyz23456789";
    private const int Groups = 5;
    private const int GroupLength = 5;

    /// <summary>Creates the directory of a new company, and returns its full path.</summary>
    public static string Prepare(string? entered, SetupOptions options)
    {
        string directory = ReadPath(entered, options);
        RequireWritable(directory);

        // Its owner has probably lost a disk, and must not start again with other keys.
        return Directory.GetFiles(directory).Any(EarlierBackups.IsBackup)
            ? throw new SetupRejectedException(Field, "taken")
            : directory;
    }

    public static string CreatePassphrase() => string.Join('-', Enumerable.Range(0, Groups).Select(
        _ => RandomNumberGenerator.GetString(Alphabet, GroupLength)));

    /// <summary>Makes the node ship its changes and write its backups to a directory.</summary>
    public static void Protect(
        string data, string directory, string passphrase, Func<NodeConfig, NodeConfig> change)
    {
        if (!NodeConfig.TryLoadFile(data, out NodeConfig? config, out string? why))
        {
            throw UserException.Configuration(why);
        }

        AtomicFile.Replace(Path.Combine(data, PassphraseFile), Encoding.UTF8.GetBytes(passphrase));
        (change(config) with { Backup = new(config.Backup?.MaxAge, directory, PassphraseFile) })
            .Save(data);
    }

    /// <summary>Plans a restore, and performs it if the form confirms that plan's time.</summary>
    /// <exception cref="SetupRejectedException">Nothing was changed.</exception>
    public static async Task<RestorePlan> RestoreAsync(
        SetupForm form, SetupOptions options, TimeProvider wall, CancellationToken stop)
    {
        string directory = ReadPath(form.BackupDirectory, options);
        string passphrase = form.Passphrase?.Trim() ?? "";
        if (!Directory.Exists(directory))
        {
            throw new SetupRejectedException(Field, "empty");
        }

        RequireWritable(directory);
        RecoverRequest request = new(options.Directory)
        {
            Backups = [directory],
            Passphrase = Encoding.UTF8.GetBytes(passphrase),
            Events = directory,
            Use = form.Use,
            Review = form.Review,
            TempDirectory = Path.Combine(options.Directory, Restoration.StagingName),
        };
        using DirectoryRecovery recovery =
            new(request, (_, _, _) => stop.ThrowIfCancellationRequested(), wall);
        RestorePlan shown;
        try
        {
            RecoverPlan plan = await recovery.PlanAsync(
                () => throw UserException.Failed($"A node is running in {options.Directory}."),
                stop);
            shown = Describe(plan, recovery);
        }
        finally
        {
            PrivateFiles.DeleteDirectory(request.TempDirectory);
        }

        if (form.Until is null)
        {
            return shown;
        }

        // No member can report the original of a sole member, but its events keep arriving.
        if (form.Until != shown.Until)
        {
            throw new SetupRejectedException(Field, "running");
        }

        shown = Describe(await recovery.PerformAsync(stop), recovery);
        Protect(options.Directory, directory, passphrase, config => MoveHere(config, options));
        return shown;
    }

    private static RestorePlan Describe(RecoverPlan plan, DirectoryRecovery recovery)
    {
        CopyReport[] backups = [.. plan.Copies.Where(each => each.Kind == CopyKind.Backup)];
        if (backups is [])
        {
            throw new SetupRejectedException(Field, "empty");
        }

        if (backups.All(each => each.History is null))
        {
            throw backups.Any(each => each.Problem == $"It {BackupFaults.WrongPassphrase}")
                ? new SetupRejectedException("passphrase", "wrong")
                : new SetupRejectedException(Field, "damaged");
        }

        if (recovery.OtherNode == Original.Running)
        {
            throw new SetupRejectedException(Field, "running");
        }

        if (plan.Steps is not [{ Action: RecoverAction.Restore } step])
        {
            return plan.Choices is []
                ? throw UserException.Failed($"{plan.Summary} Run 'tomada recover' instead.")
                : new(Choices: [.. plan.Choices.Select(source => new RestoreChoice(
                    source, plan.Copies.FirstOrDefault(each => each.Source == source)?.Until))]);
        }

        return new(
            recovery.Config!.Name,
            plan.Copies.First(each => each.Source == (step.Events ?? step.Backup)).Until,
            plan.Holds.Contains(RecoverPlan.Credentials),
            [.. plan.Losses.Skip(1).Select(each => each.Source)],
            AsksAge: recovery.OtherNode != Original.Gone);
    }

    /// <summary>Applies the addresses of this server, which its proxy and the page use.</summary>
    private static NodeConfig MoveHere(NodeConfig config, SetupOptions options)
    {
        NodeConfig draft = options.Draft;
        return (draft.OnePortUrl is { } url ? config.AtPublicUrl(url) : config) with
        {
            Control = draft.Control,
            Http = options.HasFixedHttp || draft.OnePortUrl is not null ? draft.Http : config.Http,
            Peer = options.HasFixedPeer ? draft.Peer : config.Peer,
        };
    }

    private static string ReadPath(string? entered, SetupOptions options)
    {
        string text = (entered ?? options.BackupDirectory).Trim();
        if (!Path.IsPathFullyQualified(text) || text.Any(char.IsControl)
            || Encoding.UTF8.GetByteCount(text) > BackupConfig.PathMax)
        {
            throw new SetupRejectedException(Field, "invalid");
        }

        string relative = Path.GetRelativePath(options.Directory, text);
        return relative.Split(Path.DirectorySeparatorChar)[0] == ".." || Path.IsPathRooted(relative)
            ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(text))
            : throw new SetupRejectedException(Field, "invalid");
    }

    private static void RequireWritable(string directory)
    {
        try
        {
            PrivateFiles.CreateDirectory(directory);
            PrivateFiles.CreateTemporary(directory).Dispose();
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new SetupRejectedException(Field, "unwritable", Environment.UserName);
        }
    }
}
