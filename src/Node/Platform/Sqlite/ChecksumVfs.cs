using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using SQLitePCL;
using Tomada.Primitives;

namespace Tomada.Node.Sqlite;

/// <summary>
/// A layer between SQLite and the operating system (a VFS) that keeps a checksum in the last bytes
/// of each page, if the file reserves them. A page that does not match reads as malformed.
/// It also clears the <see cref="UnusedSpace"/> of each page that it writes.
/// </summary>
/// <remarks>
/// The checksum exists only in the database file. In memory and in the write-ahead log it is zero,
/// and a zero is accepted, because any other program that opens the file may copy the log into it.
/// </remarks>
internal static unsafe class ChecksumVfs
{
    /// <summary>The bytes that a file with checksums reserves on each page.</summary>
    public const int ChecksumBytes = sizeof(ulong);

    private const string Library = "e_sqlite3";
    private const int HeaderBytes = UnusedSpace.HeaderBytes;
    private const int ReservedBytesOffset = 20;
    private const int PageBytesMin = 512;
    private const int OpenMainDatabase = 0x100;
    private const int CanReadPartOfPage = 0x8000;

    private static readonly Vfs* s_system = Find(null);

    /// <summary>The name for connection strings. Reading it registers the layer.</summary>
    public static string Name { get; } = Register("tomada");

    private static string Register(string name)
    {
        Invariant.Require(s_system->Version == Vfs.KnownVersion, "SQLite's VFS has a known layout");
        Vfs* own = (Vfs*)NativeMemory.Alloc((nuint)sizeof(Vfs));
        NativeMemory.Copy(s_system, own, (nuint)sizeof(Vfs));
        own->Name = Marshal.StringToCoTaskMemUTF8(name);
        own->FileBytes = s_system->FileBytes + sizeof(Layer);
        own->Open = &Open;
        Invariant.Require(Add(own, isDefault: 0) == raw.SQLITE_OK, "SQLite accepts a VFS");
        return name;
    }

    private static Layer* LayerOf(Methods** file) => (Layer*)((byte*)file + s_system->FileBytes);

    [UnmanagedCallersOnly]
    private static int Open(Vfs* own, nint path, Methods** file, int flags, int* granted)
    {
        int result = s_system->Open(s_system, path, file, flags, granted);
        if (result == raw.SQLITE_OK && (flags & OpenMainDatabase) != 0)
        {
            Layer* layer = LayerOf(file);
            *layer = new Layer { System = *file };
            NativeMemory.Copy(*file, &layer->Own, (nuint)sizeof(Methods));
            layer->Own.Read = &Read;
            layer->Own.Write = &Write;
            layer->Own.Abilities = &Abilities;
            *file = &layer->Own;
        }

        return result;
    }

    [UnmanagedCallersOnly]
    private static int Read(Methods** file, byte* bytes, int length, long offset)
    {
        Methods* system = LayerOf(file)->System;
        Span<byte> page = new(bytes, length);

        // A connection that is still opening can read the first page while it is being written.
        for (int attempt = 0; attempt < 2; attempt++)
        {
            int result = system->Read(file, bytes, length, offset);
            if (result != raw.SQLITE_OK || !IsCheckedPage(file, page, offset))
            {
                return result;
            }

            ulong stored = BinaryPrimitives.ReadUInt64LittleEndian(page[^ChecksumBytes..]);
            page[^ChecksumBytes..].Clear();
            if (stored == 0 || stored == ChecksumOf(page, offset))
            {
                return result;
            }
        }

        return raw.SQLITE_CORRUPT;
    }

    [UnmanagedCallersOnly]
    private static int Write(Methods** file, byte* bytes, int length, long offset)
    {
        Methods* system = LayerOf(file)->System;
        Span<byte> page = new(bytes, length);
        if (offset > 0 && length >= PageBytesMin)
        {
            ClearGap(file, page);
        }

        if (!IsCheckedPage(file, page, offset))
        {
            return system->Write(file, bytes, length, offset);
        }

        BinaryPrimitives.WriteUInt64LittleEndian(page[^ChecksumBytes..], ChecksumOf(page, offset));
        int result = system->Write(file, bytes, length, offset);
        page[^ChecksumBytes..].Clear();
        return result;
    }

    private static void ClearGap(Methods** file, Span<byte> page)
    {
        Span<byte> gap = UnusedSpace.GapOf(page);
        byte* header = stackalloc byte[HeaderBytes];
        if (gap.ContainsAnyExcept((byte)0)
            && LayerOf(file)->System->Read(file, header, HeaderBytes, 0) == raw.SQLITE_OK
            && UnusedSpace.IsTreePage(page[0], new ReadOnlySpan<byte>(header, HeaderBytes)))
        {
            gap.Clear();
        }
    }

    /// <summary>SQLite would otherwise read long values without the rest of their pages.</summary>
    [UnmanagedCallersOnly]
    private static int Abilities(Methods** file)
    {
        Layer* layer = LayerOf(file);
        int all = layer->System->Abilities(file);
        return layer->HasChecksums == false ? all : all & ~CanReadPartOfPage;
    }

    /// <summary>The position is part of it, so that a page in the wrong place shows too.</summary>
    private static ulong ChecksumOf(Span<byte> page, long offset)
    {
        if (offset > 0)
        {
            return XxHash3.HashToUInt64(page[..^ChecksumBytes], seed: offset);
        }

        // Another program's backup rewrites the journal mode, the counters and SQLite's version.
        Span<byte> header = stackalloc byte[HeaderBytes];
        page[..HeaderBytes].CopyTo(header);
        header[18..20].Clear();
        header[24..32].Clear();
        header[40..44].Clear();
        header[92..].Clear();
        return XxHash3.HashToUInt64(
            page[HeaderBytes..^ChecksumBytes], unchecked((long)XxHash3.HashToUInt64(header)));
    }

    private static bool IsCheckedPage(Methods** file, ReadOnlySpan<byte> bytes, long offset)
    {
        if (bytes.Length < PageBytesMin)
        {
            return false;
        }

        Layer* layer = LayerOf(file);
        byte reserved;
        if (offset == 0)
        {
            layer->HasChecksums = bytes[ReservedBytesOffset] == ChecksumBytes;
        }
        else if (layer->HasChecksums is null
            && layer->System->Read(file, &reserved, 1, ReservedBytesOffset) == raw.SQLITE_OK)
        {
            // The connection has read the first page from the log.
            layer->HasChecksums = reserved == ChecksumBytes;
        }

        return layer->HasChecksums == true;
    }

    [DllImport(Library, EntryPoint = "sqlite3_vfs_find")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern Vfs* Find(byte* name);

    [DllImport(Library, EntryPoint = "sqlite3_vfs_register")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Add(Vfs* vfs, int isDefault);

    /// <summary>What this layer stores behind each open file of the system's VFS.</summary>
    private struct Layer
    {
        public Methods* System;
        public Methods Own;
        public bool? HasChecksums;
    }

    /// <summary><c>sqlite3_vfs</c> on a 64-bit system.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 168)]
    private struct Vfs
    {
        public const int KnownVersion = 3;

        [FieldOffset(0)]
        public int Version;

        [FieldOffset(4)]
        public int FileBytes;

        [FieldOffset(24)]
        public nint Name;

        [FieldOffset(40)]
        public delegate* unmanaged<Vfs*, nint, Methods**, int, int*, int> Open;
    }

    /// <summary><c>sqlite3_io_methods</c> on a 64-bit system.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 152)]
    private struct Methods
    {
        [FieldOffset(16)]
        public delegate* unmanaged<Methods**, byte*, int, long, int> Read;

        [FieldOffset(24)]
        public delegate* unmanaged<Methods**, byte*, int, long, int> Write;

        [FieldOffset(96)]
        public delegate* unmanaged<Methods**, int> Abilities;
    }
}
