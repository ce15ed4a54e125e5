using System.CommandLine;
using System.Globalization;
using Tomada.Common;
using Tomada.Node.Backup;

namespace Tomada.Cli.Backup;

/// <summary>The options and output that the backup and restore commands share.</summary>
internal static class BackupConsole
{
    private static readonly TimeSpan s_progressPeriod = TimeSpan.FromSeconds(1);

    public static Argument<FileInfo> File() => new("file") { Description = "The backup file." };

    public static Option<FileInfo?> Passphrase() => new("--passphrase-file")
    {
        HelpName = "file",
        Description = "A file with the backup's passphrase, on one line. Default: the backup "
            + "is not encrypted.",
    };

    /// <summary>Reads a passphrase without its line ending; null if there is no file.</summary>
    public static byte[]? ReadPassphrase(FileInfo? file, string namedBy = "--passphrase-file")
    {
        if (file is null)
        {
            return null;
        }

        // The file may be a pipe, whose length is unknown.
        byte[] text = new byte[BackupLimits.PassphraseBytesMax + 1];
        int length;
        try
        {
            using FileStream input = file.OpenRead();
            length = input.ReadAtLeast(text, text.Length, throwOnEndOfStream: false);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot read the passphrase: {failure.Message} Check {namedBy}.");
        }

        ReadOnlySpan<byte> passphrase = text.AsSpan(0, length).TrimEnd("\r\n"u8);
        return passphrase.IsEmpty || length == text.Length
            ? throw UserException.Configuration(
                $"{file} must hold a passphrase of 1 to {BackupLimits.PassphraseBytesMax} bytes. "
                + "Create one with 'openssl rand -base64 24'.")
            : passphrase.ToArray();
    }

    /// <summary>
    /// Prints the end of each step, and its progress once a second. A step without a size has
    /// nothing new to show, so it is printed once.
    /// </summary>
    public static BackupProgress Progress(CancellationToken stop) =>
        Progress(Console.Error, TimeProvider.System, stop);

    internal static BackupProgress Progress(
        TextWriter output, TimeProvider wall, CancellationToken stop)
    {
        long printedAt = wall.GetTimestamp();
        string finished = "";
        return (step, done, total) =>
        {
            stop.ThrowIfCancellationRequested();
            string name = total > 1 ? step : $"{step}…";
            if (name == finished
                || (done < total && wall.GetElapsedTime(printedAt) < s_progressPeriod))
            {
                return;
            }

            finished = done < total && total > 1 ? "" : name;
            printedAt = wall.GetTimestamp();
            output.WriteLine(
                total > 1 ? $"{name}: {100 * done / total}% of {Size(total)}" : name);
        };
    }

    public static void Describe(BackupManifest backup)
    {
        Console.WriteLine($"Company:  {backup.Company}");
        Console.WriteLine(backup.NetworkId is { } id
            ? $"Network:  {backup.Network} ({id.ToShortString()}), up to block {backup.Height}"
            : $"Network:  {backup.Network} (not created or joined yet)");
        Console.WriteLine(
            $"Created:  {Display.Second(backup.CreatedAt)} by Tomada {backup.Program}");
        Console.WriteLine($"Contents: {Display.Count(backup.Files, "file")}, {Size(backup.Bytes)}");
        if (backup.Omitted is { } omitted)
        {
            Console.WriteLine(
                $"Left out: blocks {omitted.From} to {omitted.To}, which {omitted.KeptBy} keeps. "
                + "A restored node fetches them\n          from the other members. "
                + "'tomada backup --all-blocks' includes them.");
        }
    }

    private static string Size(long bytes) =>
        string.Create(CultureInfo.InvariantCulture, $"{Math.Max(0.1, bytes / 1e6):N1} MB");
}
