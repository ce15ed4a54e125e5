using System.Formats.Tar;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using NSec.Cryptography;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives.Encoding;
using IncrementalHash = System.Security.Cryptography.IncrementalHash;

namespace Tomada.Node.Backup;

/// <summary>Reads a backup file. It parses no byte before it has verified the whole file.</summary>
public sealed class ArchiveReader : IDisposable
{
    private const int TarBlockBytes = 512;
    private const int BufferBytes = 1_024 * 1_024;

    private readonly FileStream _file;
    private readonly long _payloadStart;
    private readonly Key? _key;
    private readonly byte[] _checksum;

    /// <summary>Opens a backup and verifies every byte of it.</summary>
    /// <param name="path">The backup file.</param>
    /// <param name="passphrase">Null for a file that is not encrypted.</param>
    /// <param name="progress">Receives the progress.</param>
    /// <exception cref="InvalidDataException">The file is rejected. The message completes a
    /// sentence that starts with the file's name.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public ArchiveReader(string path, byte[]? passphrase, BackupProgress progress)
    {
        _file = File.OpenRead(path);
        try
        {
            _key = ReadKey(_file, passphrase);
            _payloadStart = _file.Position;
            (Manifest, _checksum) = Verify(progress);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public BackupManifest Manifest { get; }

    private static ReadOnlySpan<byte> PlainStart =>
        Encoding.ASCII.GetBytes(ArchiveWriter.ManifestName);

    private static int TrailerBytes => ArchiveWriter.EndMarker.Length + SHA256.HashSizeInBytes;

    /// <summary>Writes the data directory's files into an empty folder, and syncs each.</summary>
    /// <exception cref="InvalidDataException">The archive is invalid or has changed.</exception>
    internal void Extract(string folder, BackupProgress progress)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using Stream payload = OpenPayload("Restoring", progress);
        using CallbackStream hashed = new(read: buffer =>
        {
            int count = payload.Read(buffer);
            hash.AppendData(buffer[..count]);
            return count;
        });
        using TarReader tar = new(hashed, leaveOpen: true);
        tar.GetNextEntry();
        while (tar.GetNextEntry() is { } entry)
        {
            string path = Path.Combine(folder, PathOf(entry));
            PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
            PrivateFiles.WriteNew(path, file => entry.DataStream?.CopyTo(file, BufferBytes));
        }

        hashed.CopyTo(Stream.Null);
        if (!hash.GetHashAndReset().AsSpan().SequenceEqual(_checksum))
        {
            throw new InvalidDataException(BackupFaults.Modified);
        }
    }

    public void Dispose()
    {
        _key?.Dispose();
        _file.Dispose();
    }

    private static Key? ReadKey(FileStream file, byte[]? passphrase)
    {
        if (!file.CanSeek)
        {
            throw new InvalidDataException("is a pipe or a device. Save it to a file first.");
        }

        Span<byte> start = stackalloc byte[AgeHeader.Start.Length];
        start = start[..file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)];
        file.Position = 0;
        if (start.SequenceEqual(AgeHeader.Start))
        {
            return AgeHeader.Read(
                file, passphrase ?? throw new InvalidDataException(BackupFaults.NeedsPassphrase));
        }

        if (start.StartsWith(PlainStart))
        {
            return passphrase is null
                ? null
                : throw new InvalidDataException(BackupFaults.NotEncrypted);
        }

        bool isCut = AgeHeader.Start.StartsWith(start) || PlainStart.StartsWith(start);
        throw new InvalidDataException(isCut ? BackupFaults.Truncated : BackupFaults.Foreign);
    }

    /// <summary>Returns an entry's path in the data directory, which it can never leave.</summary>
    private static string PathOf(TarEntry entry)
    {
        string path = entry.Name.StartsWith(ArchiveWriter.DataFolder, StringComparison.Ordinal)
            ? entry.Name[ArchiveWriter.DataFolder.Length..]
            : "";
        bool isPlain = path.Split('/').All(part =>
            part is not ("" or "." or "..") && part.IndexOfAny(Path.GetInvalidFileNameChars()) < 0);
        return isPlain
            && entry.EntryType == TarEntryType.RegularFile
            && BackupClasses.Of(path) != BackupClass.Excluded
            ? path
            : throw new InvalidDataException(
                $"contains \"{JsonEncodedText.Encode(entry.Name)}\", which 'tomada backup' never "
                + "writes. Use another backup.");
    }

    private static BackupManifest ReadManifest(byte[] head)
    {
        // The manifest follows its tar header, and zeros fill its last block.
        ReadOnlyMemory<byte> json = head.AsMemory(TarBlockBytes);
        int end = json.Span.IndexOf((byte)0);
        string? why;
        try
        {
            using TarReader tar = new(new MemoryStream(head));
            long size = tar.GetNextEntry()?.Length ?? 0;
            if (SavedJson.TryRead(
                json[..(int)Math.Min(size, end < 0 ? json.Length : end)],
                BackupManifest.Codec,
                out BackupManifest? manifest,
                out why))
            {
                return manifest;
            }
        }
        catch (Exception invalid) when (invalid
            is JsonException or InvalidDataException or EndOfStreamException)
        {
            why = invalid.Message;
        }

        throw new InvalidDataException(
            $"has a manifest that this version cannot read ({why}). Install the version of Tomada "
            + "that made the backup.");
    }

    /// <summary>Returns the manifest, and the SHA-256 of the archive with its trailer.</summary>
    private (BackupManifest Manifest, byte[] Checksum) Verify(BackupProgress progress)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using Stream payload = OpenPayload("Verifying", progress);
        byte[] buffer = new byte[BufferBytes];
        int held = payload.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        byte[] head = buffer[..(TarBlockBytes + BackupLimits.ManifestBytesMax)];
        if (!head.AsSpan().StartsWith(PlainStart))
        {
            throw new InvalidDataException(BackupFaults.Foreign);
        }

        // The last bytes stay in the buffer, because they may be the trailer.
        while (held > TrailerBytes)
        {
            hash.AppendData(buffer, 0, held - TrailerBytes);
            buffer.AsSpan(held - TrailerBytes, TrailerBytes).CopyTo(buffer);
            held = TrailerBytes + payload.Read(buffer.AsSpan(TrailerBytes));
        }

        ReadOnlySpan<byte> trailer = buffer.AsSpan(0, held);
        if (held < TrailerBytes || !trailer.StartsWith(ArchiveWriter.EndMarker))
        {
            throw new InvalidDataException(BackupFaults.Truncated);
        }

        if (!trailer.EndsWith(hash.GetCurrentHash()))
        {
            throw new InvalidDataException(BackupFaults.Modified);
        }

        hash.AppendData(trailer);
        return (ReadManifest(head), hash.GetHashAndReset());
    }

    private CallbackStream OpenPayload(string step, BackupProgress progress)
    {
        _file.Position = _payloadStart;
        long length = _file.Length;
        Func<Span<byte>, int> read = _key is null ? _file.Read : new AgePayload(_file, _key).Read;
        return new CallbackStream(read: buffer =>
        {
            int count = read(buffer);
            progress(step, _file.Position, length);
            return count;
        });
    }
}
