using System.Buffers;
using System.IO.MemoryMappedFiles;
using System.Runtime;
using Microsoft.Win32.SafeHandles;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>
/// A read-only file in the address space. It stays mapped while any of its slices is reachable, so
/// a request that began on replaced roads can finish on them.
/// </summary>
internal sealed unsafe class MappedFile : IRoadBytes
{
    /// <summary>
    /// A span does not keep its slice reachable. So the last method that took one gets this long
    /// to finish its loop, which takes at most seconds.
    /// </summary>
    private static readonly TimeSpan s_grace = TimeSpan.FromMinutes(10);

    private static int s_count;

    private readonly SafeMemoryMappedViewHandle? _view;
    private readonly byte* _start;

    public MappedFile(FileStream file)
    {
        Length = file.Length;
        using MemoryMappedFile map = MemoryMappedFile.CreateFromFile(
            file, null, 0, MemoryMappedFileAccess.Read, HandleInheritability.None, leaveOpen: true);
        using MemoryMappedViewAccessor view =
            map.CreateViewAccessor(0, Length, MemoryMappedFileAccess.Read);

        // The handle counts the pointer as a reference, so the view outlives these two objects.
        view.SafeMemoryMappedViewHandle.AcquirePointer(ref _start);
        _view = view.SafeMemoryMappedViewHandle;
        Interlocked.Increment(ref s_count);
    }

    ~MappedFile()
    {
        if (_view is not null)
        {
            Interlocked.Decrement(ref s_count);
            Later(_view.ReleasePointer);
        }
    }

    public long Length { get; }

    /// <summary>Lets an idle process, which rarely collects, release a replaced file.</summary>
    public static void CollectLater()
    {
        if (Volatile.Read(ref s_count) > 0)
        {
            Later(() =>
            {
                GCSettings.LatencyMode = GCLatencyMode.SustainedLowLatency;
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            });
        }
    }

    public ReadOnlyMemory<T> Slice<T>(long offset, int count)
        where T : unmanaged => new Items<T>(this, offset, count).Memory;

    private static void Later(Action action) =>
        Task.Delay(s_grace, TimeProvider.System).ContinueWith(_ => action(), TaskScheduler.Default);

    private sealed class Items<T>(MappedFile file, long offset, int count) : MemoryManager<T>
        where T : unmanaged
    {
        public override Span<T> GetSpan() => new(file._start + offset, count);

        public override MemoryHandle Pin(int elementIndex = 0) =>
            new((T*)(file._start + offset) + elementIndex, pinnable: this);

        public override void Unpin()
        {
        }

        protected override void Dispose(bool disposing)
        {
        }
    }
}
