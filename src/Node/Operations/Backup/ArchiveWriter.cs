using System.Formats.Tar;
using System.Security.Cryptography;
using NSec.Cryptography;
using Tomada.Common;
using IncrementalHash = System.Security.Cryptography.IncrementalHash;

namespace Tomada.Node.Backup;

/// <summary>
/// Writes a backup file: a tar archive, a marker and the SHA-256 of the archive. With a passphrase,
/// all of that is the payload of an age file. See docs/reference/backup-file.md.
/// </summary>
internal static class ArchiveWriter
{
    public const string ManifestName = "tomada-backup.json";

    /// <summary>The archive's folder for the files of the data directory.</summary>
    public const string DataFolder = "data/";

    /// <summary>
    /// The PAX keyword under which each file has the <see cref="Lineage.Comment"/>. Every tar
    /// program ignores it, whereas earlier releases would reject a new field of the manifest.
    /// </summary>
    public const string HistoryKeyword = "comment";

    /// <summary>Precedes the checksum. A truncated file does not end with it.</summary>
    public static ReadOnlySpan<byte> EndMarker => "tomada-backup-sha256"u8;

    /// <summary>Writes the files of a folder that nothing changes.</summary>
    public static void Write(
        Stream output,
        string folder,
        BackupManifest manifest,
        string comment,
        byte[]? passphrase,
        int workFactor = BackupLimits.WorkFactor)
    {
        if (passphrase is null)
        {
            WritePlain(output.Write, folder, manifest, comment);
            return;
        }

        using Key key = AgeHeader.Write(output, passphrase, workFactor);
        AgePayload payload = new(output, key);
        WritePlain(payload.Write, folder, manifest, comment);
        payload.Finish();
    }

    /// <summary>Lists a folder's files, including hidden ones.</summary>
    public static FileInfo[] FilesOf(string folder) =>
        new DirectoryInfo(folder).GetFiles("*", SearchOption.AllDirectories);

    private static void WritePlain(
        Action<ReadOnlySpan<byte>> write, string folder, BackupManifest manifest, string comment)
    {
        KeyValuePair<string, string>[] attributes =
            comment.Length == 0 ? [] : [new(HistoryKeyword, comment)];
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using CallbackStream hashed = new(write: bytes =>
        {
            hash.AppendData(bytes);
            write(bytes);
        });
        TarWriter tar = new(hashed, leaveOpen: true);
        using MemoryStream json = new(BackupManifest.Codec.EncodeJson(manifest));
        // A ustar header starts with the name, which thus identifies the file.
        Add(new UstarTarEntry(TarEntryType.RegularFile, ManifestName), json);
        foreach (string path in FilesOf(folder)
            .Select(file => Path.GetRelativePath(folder, file.FullName))
            .Order(StringComparer.Ordinal))
        {
            using FileStream content = File.OpenRead(Path.Combine(folder, path));
            string name = DataFolder + path.Replace(Path.DirectorySeparatorChar, '/');
            Add(new PaxTarEntry(TarEntryType.RegularFile, name, attributes), content);
        }

        // Disposing writes the end of the archive, so it must not happen after a failure.
        tar.Dispose();
        write([.. EndMarker, .. hash.GetHashAndReset()]);

        void Add(TarEntry entry, Stream content)
        {
            entry.Mode = AtomicFile.OwnerOnly;
            entry.ModificationTime = manifest.CreatedAt.ToDateTimeOffset();
            entry.DataStream = content;
            tar.WriteEntry(entry);
        }
    }
}
