using System.Runtime;
using Tomada.Node.Common;

namespace Tomada.Node.Hosting;

/// <summary>
/// Starts a background collection when a large heap has grown by a share. By itself, the runtime
/// lets it double. Its own setting against that, ConserveMemory, adds blocking collections.
/// </summary>
public sealed class HeapWatch
{
    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(1);

    private long _leastBytes = long.MaxValue;

    /// <summary>Watches this process until the result is disposed.</summary>
    public static IAsyncDisposable Start()
    {
        HeapWatch watch = new();
        return new PeriodicThread(s_period, () =>
        {
            if (watch.IsDue(GC.GetTotalMemory(forceFullCollection: false)))
            {
                // Otherwise the runtime sometimes compacts instead, which takes seconds.
                GCSettings.LatencyMode = GCLatencyMode.SustainedLowLatency;
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            }
        });
    }

    /// <summary>Compares the heap with its smallest size since the last collection.</summary>
    internal bool IsDue(long usedBytes)
    {
        _leastBytes = Math.Min(_leastBytes, usedBytes);
        bool isDue = usedBytes >= NodeLimits.WatchedHeapBytesMin
            && usedBytes - _leastBytes > _leastBytes / 100 * NodeLimits.HeapGrowthPercentMax;
        _leastBytes = isDue ? usedBytes : _leastBytes;
        return isDue;
    }
}
