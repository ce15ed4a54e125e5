using System.Collections.Immutable;
using System.Globalization;
using System.IO.Compression;
using System.Xml;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>A bank file that was read completely, or rejected.</summary>
/// <param name="Name">The file's name; ARCHIVE/NAME for a file in a zip archive.</param>
/// <param name="Format">camt.052, camt.053, camt.054 or OFX; null if the file was rejected.</param>
/// <param name="Entries">The transfers in the file's order; none if the file was rejected.</param>
/// <param name="Rejection">The cause and what to do next, without the file's name.</param>
public sealed record BankFile(
    string Name, string? Format, ImmutableArray<BankEntry> Entries, string? Rejection)
{
    internal const string Remedy = "download the statement as camt.052, camt.053, camt.054 or OFX";

    internal const string DownloadAgain = "download it from your bank again";

    private const int HeadLength = 4_096;

    /// <summary>
    /// Reads a statement, or each file of a zip archive. The format is recognized from the content.
    /// A rejected file of an archive does not affect the others.
    /// </summary>
    /// <param name="name">The file's name, for messages.</param>
    /// <param name="content">The file. A stream must be seekable, and stays open.</param>
    /// <exception cref="IOException">The stream cannot be read.</exception>
    public static ImmutableArray<BankFile> Read(string name, Stream content)
    {
        if (content.Length > BankFileLimits.FileBytesMax)
        {
            return [Rejected(name, TooLarge("the file has", (ulong)content.Length))];
        }

        content.Position = 0;
        byte[] head = HeadOf(content);
        content.Position = 0;
        return IsArchive(head)
            ? ReadArchive(name, content)
            : [ReadStatement(name, head, content, BankFileLimits.EntriesMax)];
    }

    /// <summary>Stops a file that has more transfers than it may have.</summary>
    internal static void RequireRoom(int count, int countMax)
    {
        if (count > countMax)
        {
            throw new FormatException(string.Create(
                CultureInfo.InvariantCulture,
                $"there are more than {BankFileLimits.EntriesMax:N0} transfers; download a "
                + $"shorter range of days"));
        }
    }

    private static BankFile ReadStatement(string name, byte[] head, Stream content, int entriesMax)
    {
        try
        {
            using BankText text = BankText.Open(head, content);
            if (OfxReader.Recognizes(text.Head))
            {
                return new BankFile(name, "OFX", new OfxReader(text, entriesMax).Read(), null);
            }

            if (!text.Head.StartsWith('<'))
            {
                return Rejected(name, $"{Describe(head)}; {Remedy}");
            }

            (string format, ImmutableArray<BankEntry> entries) = CamtReader.Read(text, entriesMax);
            return new BankFile(name, format, entries, null);
        }
        catch (FormatException wrong)
        {
            return Rejected(name, wrong.Message);
        }
        catch (XmlException wrong) when (wrong.Message.Contains("DTD", StringComparison.Ordinal))
        {
            return Rejected(name, $"XML with a DOCTYPE or entities is not allowed; {Remedy}");
        }
        catch (XmlException wrong)
        {
            string cause = BankValues.Shorten(wrong.Message, 200).TrimEnd('.');
            return Rejected(name, $"the XML is damaged ({cause}); {DownloadAgain}");
        }
    }

    private static ImmutableArray<BankFile> ReadArchive(string name, Stream content)
    {
        try
        {
            if (FileCountOf(content) > BankFileLimits.ArchiveFilesMax)
            {
                return [Rejected(name, TooManyFiles())];
            }

            using ZipArchive archive = new(content, ZipArchiveMode.Read, leaveOpen: true);
            ZipArchiveEntry[] files = [.. archive.Entries.Where(IsDocument)];
            if (ObstacleTo(files) is { } obstacle)
            {
                return [Rejected(name, obstacle)];
            }

            ImmutableArray<BankFile>.Builder read = ImmutableArray.CreateBuilder<BankFile>();
            int room = BankFileLimits.EntriesMax;
            foreach (ZipArchiveEntry file in files)
            {
                string path = $"{name}/{BankValues.Shorten(file.FullName, 100)}";
                read.Add(ReadPacked(path, file, room));
                room -= read[^1].Entries.Length;
            }

            return read.ToImmutable();
        }
        catch (Exception wrong) when (IsDamage(wrong))
        {
            return [Rejected(name, $"the zip archive is damaged; {DownloadAgain}")];
        }
    }

    /// <summary>
    /// Reads the number of files from the archive's last record. ZipArchive would first load the
    /// description of each of them.
    /// </summary>
    private static int FileCountOf(Stream archive)
    {
        const int recordLength = 22;
        byte[] tail = new byte[Math.Min(archive.Length, recordLength + ushort.MaxValue)];
        archive.Position = archive.Length - tail.Length;
        archive.ReadExactly(tail);
        int record = tail.AsSpan().LastIndexOf("PK\u0005\u0006"u8);
        return record >= 0 && record + recordLength <= tail.Length
            ? tail[record + 10] | (tail[record + 11] << 8)
            : 0;
    }

    private static string? ObstacleTo(ZipArchiveEntry[] files)
    {
        if (files.Length == 0)
        {
            return $"the zip archive has no files; {DownloadAgain}";
        }

        if (files.Length > BankFileLimits.ArchiveFilesMax)
        {
            return TooManyFiles();
        }

        UInt128 size = files.Aggregate(
            UInt128.Zero, (sum, file) => sum + unchecked((ulong)file.Length));
        return size > BankFileLimits.FileBytesMax
            ? TooLarge("the zip archive unpacks to", size)
            : null;
    }

    private static BankFile ReadPacked(string name, ZipArchiveEntry file, int entriesMax)
    {
        if (file.IsEncrypted)
        {
            return Rejected(name, "the file has a password; unpack it, and import its content");
        }

        try
        {
            if (CheckedHeadOf(file) is not { } head)
            {
                return Rejected(name, $"the file's size or checksum is wrong; {DownloadAgain}");
            }

            using Stream content = file.Open();
            return IsArchive(head)
                ? Rejected(name, "this is a zip archive inside another; unpack the outer one")
                : ReadStatement(name, head, content, entriesMax);
        }
        catch (Exception wrong) when (IsDamage(wrong))
        {
            return Rejected(name, "the file cannot be unpacked; unpack it with another program");
        }
    }

    /// <summary>
    /// Returns the beginning of a packed file, or null if the file is damaged. ZipArchive verifies
    /// the checksum only at the end, and a changed digit would be a different amount.
    /// </summary>
    private static byte[]? CheckedHeadOf(ZipArchiveEntry file)
    {
        using Stream content = file.Open();
        try
        {
            byte[] head = HeadOf(content);
            content.CopyTo(Stream.Null);
            return head;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    // ZipArchive reports impossible offsets and sizes with more than one kind of exception.
    private static bool IsDamage(Exception failure) => failure is InvalidDataException
        or IOException or ArgumentException or OverflowException or NotSupportedException;

    /// <summary>Leaves out folders, and the metadata that macOS adds to an archive.</summary>
    private static bool IsDocument(ZipArchiveEntry file) => file.Name is not ("" or ".DS_Store")
        && !file.FullName.StartsWith("__MACOSX/", StringComparison.Ordinal);

    private static bool IsArchive(byte[] head) =>
        head is [(byte)'P', (byte)'K', 3, 4, ..] or [(byte)'P', (byte)'K', 5, 6, ..];

    private static byte[] HeadOf(Stream content)
    {
        byte[] head = new byte[HeadLength];
        return head[..content.ReadAtLeast(head, head.Length, throwOnEndOfStream: false)];
    }

    private static string Describe(ReadOnlySpan<byte> head) => head switch
    {
        [] => "the file is empty",
        _ when head.StartsWith("%PDF"u8) => "this is a PDF document",
        _ when head.IndexOf(":60F:"u8) >= 0 => "this is an MT940 statement",
        _ => "the format is not recognized",
    };

    private static string TooLarge(string subject, UInt128 bytes) => string.Create(
        CultureInfo.InvariantCulture,
        $"{subject} {bytes:N0} bytes, and the limit is {BankFileLimits.FileBytesMax >> 20} MiB; "
        + $"download a shorter range of days");

    private static string TooManyFiles() => string.Create(
        CultureInfo.InvariantCulture,
        $"the zip archive has more than {BankFileLimits.ArchiveFilesMax:N0} files; split it");

    private static BankFile Rejected(string name, string cause) => new(name, null, [], cause);
}
