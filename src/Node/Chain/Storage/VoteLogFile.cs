using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;
using Tomada.Common;

namespace Tomada.Node.Storage;

/// <summary>The readable part of a vote log.</summary>
/// <param name="Records">The complete records, oldest first.</param>
/// <param name="Problem">Why synced records may be missing; null if none is.</param>
internal sealed record VoteLogContent(List<byte[]> Records, string? Problem);

/// <summary>
/// A file of fixed size to which records are appended, each with one sync. A power cut leaves each
/// sector either old or new, so every sector has its own checksum: an interrupted record lacks
/// sectors, whereas a damaged one has a sector that is wrong. See docs/internals/storage.md.
/// </summary>
internal sealed class VoteLogFile : IDisposable
{
    /// <summary>The file's name in the data directory.</summary>
    public const string Name = StoreFile.Name + "-votes";

    public const int SectorBytes = 512;

    // A sector holds data, the number of its record's first sector, a checksum and the stamp.
    private const int DataBytes = 496;
    private const int ChecksumAt = 500;
    private const int StampAt = 504;

    private readonly SafeFileHandle _file;
    private readonly int _sectors;
    private int _next;

    private VoteLogFile(SafeFileHandle file, int bytes)
    {
        (_file, _sectors) = (file, bytes / SectorBytes);
        Stamp = (long)RandomNumberGenerator.GetInt32(1, int.MaxValue) << 32;
    }

    /// <summary>
    /// Identifies the current records. The upper half is random for each file, and the lower half
    /// counts how often the file was restarted.
    /// </summary>
    public long Stamp { get; private set; }

    /// <summary>Replaces the file with one full of zeros, so that no append allocates space.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static VoteLogFile Create(string path, int bytes)
    {
        File.Delete(path);
        PrivateFiles.WriteNew(path, created =>
        {
            // Linux caches one large write as one large page, which makes every sync slower.
            byte[] zeros = new byte[16 * 1_024];
            for (int at = 0; at < bytes; at += zeros.Length)
            {
                created.Write(zeros, 0, Math.Min(zeros.Length, bytes - at));
            }
        });
        DiskSync.Folder(Path.GetDirectoryName(Path.GetFullPath(path))!);
        return new VoteLogFile(File.OpenHandle(path, FileMode.Open, FileAccess.Write), bytes);
    }

    /// <summary>Returns the stamp in a file's first sector; 0 if there is none.</summary>
    public static long StampOf(ReadOnlySpan<byte> file) =>
        file.Length < SectorBytes ? 0 : BinaryPrimitives.ReadInt64LittleEndian(file[StampAt..]);

    /// <summary>Reads the records that have a stamp.</summary>
    /// <param name="file">The file's content.</param>
    /// <param name="stamp">The expected stamp.</param>
    /// <param name="bytes">The expected size.</param>
    public static VoteLogContent Read(ReadOnlySpan<byte> file, long stamp, int bytes)
    {
        string? problem = file.Length != bytes ? $"has {file.Length} bytes instead of {bytes}"
            : file.Length < SectorBytes || FirstOf(file, 0, stamp) != 0
                ? "is damaged, or belongs to another copy of node.db"
                : null;
        List<byte[]> records = [];
        int end = 1;
        for (int at = 1; at < file.Length / SectorBytes; at++)
        {
            int? first = FirstOf(file, at, stamp);
            // Only the record after the last complete one can have been interrupted.
            if (first is null ? !IsUnused(file[(at * SectorBytes)..], stamp) : first != end)
            {
                problem ??= $"is damaged at byte {(first is null ? at : end) * SectorBytes}";
            }

            if (first == at && ReadRecord(file, at, stamp) is { } record)
            {
                records.Add(record);
                end = at + SectorsFor(record.Length);
                at = end - 1;
            }
        }

        return new VoteLogContent(records, problem);
    }

    /// <summary>Makes the file empty under a new stamp.</summary>
    /// <exception cref="IOException">The disk is failing.</exception>
    public void Restart()
    {
        (Stamp, _next) = (Stamp + 1, 0);
        Append([]);
    }

    public bool HasRoomFor(int recordBytes) => _next + SectorsFor(recordBytes) <= _sectors;

    /// <summary>Appends a record. It is on disk when this returns.</summary>
    /// <exception cref="IOException">The disk is failing.</exception>
    public void Append(ReadOnlySpan<byte> record)
    {
        int count = SectorsFor(record.Length);
        byte[] rented = ArrayPool<byte>.Shared.Rent(count * SectorBytes);
        Span<byte> sectors = rented.AsSpan(0, count * SectorBytes);
        sectors.Clear();
        BinaryPrimitives.WriteInt32LittleEndian(sectors, record.Length);
        for (int i = 0; i < count; i++)
        {
            Span<byte> sector = sectors.Slice(i * SectorBytes, SectorBytes);
            Span<byte> data = sector[(i == 0 ? sizeof(int) : 0)..DataBytes];
            int taken = Math.Min(data.Length, record.Length);
            record[..taken].CopyTo(data);
            record = record[taken..];
            // Counted from 1, so that a sector of zeros is never valid.
            BinaryPrimitives.WriteInt32LittleEndian(sector[DataBytes..], _next + 1);
            BinaryPrimitives.WriteUInt32LittleEndian(
                sector[ChecksumAt..], Checksum(sector, _next + i, Stamp));
            BinaryPrimitives.WriteInt64LittleEndian(sector[StampAt..], Stamp);
        }

        RandomAccess.Write(_file, sectors, (long)_next * SectorBytes);
        ArrayPool<byte>.Shared.Return(rented);
        DiskSync.File(_file, Name, dataOnly: true);
        _next += count;
    }

    public void Dispose() => _file.Dispose();

    private static int SectorsFor(int recordBytes) =>
        (sizeof(int) + recordBytes + DataBytes - 1) / DataBytes;

    /// <summary>Returns where a sector's record starts; null if the sector is not valid.</summary>
    private static int? FirstOf(ReadOnlySpan<byte> file, int number, long stamp)
    {
        ReadOnlySpan<byte> sector = file.Slice(number * SectorBytes, SectorBytes);
        int first = BinaryPrimitives.ReadInt32LittleEndian(sector[DataBytes..]);
        uint checksum = BinaryPrimitives.ReadUInt32LittleEndian(sector[ChecksumAt..]);
        return first > 0 && checksum == Checksum(sector, number, stamp) ? first - 1 : null;
    }

    /// <summary>Returns whether a sector was never written, or only under an earlier stamp.
    /// </summary>
    private static bool IsUnused(ReadOnlySpan<byte> sector, long stamp) =>
        StampOf(sector) is var found
        && (found == 0 || (found >> 32 == stamp >> 32 && found < stamp));

    private static byte[]? ReadRecord(ReadOnlySpan<byte> file, int first, long stamp)
    {
        int length = BinaryPrimitives.ReadInt32LittleEndian(file[(first * SectorBytes)..]);
        if (length < 0 || length > file.Length
            || first + SectorsFor(length) > file.Length / SectorBytes)
        {
            return null;
        }

        byte[] data = new byte[SectorsFor(length) * DataBytes];
        for (int i = 0; i < SectorsFor(length); i++)
        {
            if (FirstOf(file, first + i, stamp) != first)
            {
                return null;
            }

            file.Slice((first + i) * SectorBytes, DataBytes).CopyTo(data.AsSpan(i * DataBytes));
        }

        return data[sizeof(int)..(sizeof(int) + length)];
    }

    /// <summary>CRC-32C of the stamp, the sector's number and its content.</summary>
    private static uint Checksum(ReadOnlySpan<byte> sector, int number, long stamp)
    {
        uint crc = BitOperations.Crc32C(uint.MaxValue, unchecked((ulong)stamp));
        crc = BitOperations.Crc32C(crc, (uint)number);
        for (int at = 0; at < DataBytes; at += sizeof(ulong))
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(sector[at..]));
        }

        return ~BitOperations.Crc32C(
            crc, BinaryPrimitives.ReadUInt32LittleEndian(sector[DataBytes..]));
    }
}
