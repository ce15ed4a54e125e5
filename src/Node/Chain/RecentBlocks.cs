using System.Runtime.CompilerServices;
using Tomada.Ledger;

namespace Tomada.Node.Chain;

/// <summary>
/// The newest blocks as executed, for who follows the chain: found by height at once, bounded by
/// number and by bytes. At a bound the oldest go; they are in the store. Any thread.
/// </summary>
internal sealed class RecentBlocks
{
    private readonly Lock _gate = new();
    private readonly Queue<(AppliedBlock Block, long Bytes)> _blocks = [];
    private readonly Dictionary<long, AppliedBlock> _byHeight = [];
    private readonly List<StrongBox<long>> _followers = [];
    private long _bytes;
    private int _expected = int.MaxValue;

    /// <summary>Blocks above a height stay, within the bounds, until the follower has moved it
    /// or left.</summary>
    public void Join(StrongBox<long> known)
    {
        lock (_gate)
        {
            _followers.Add(known);
        }
    }

    public void Leave(StrongBox<long> known)
    {
        lock (_gate)
        {
            _followers.Remove(known);
        }
    }

    /// <summary>While so many follow, what all of them have read goes.</summary>
    public void Expect(int followers) => Volatile.Write(ref _expected, followers);

    /// <summary>Adds the next block.</summary>
    public void Add(AppliedBlock block)
    {
        long bytes = block.Block.Entries.Sum(entry => (long)entry.Length);
        lock (_gate)
        {
            // Followers read entries and states; the rows' bytes would only fill the memory.
            AppliedBlock kept = block with { Written = [] };
            _blocks.Enqueue((kept, bytes));
            _byHeight.Add(block.Seal.Height, kept);
            _bytes += bytes;
            while (_blocks.Count > LedgerClient.RecentBlocksMax
                || (_bytes > LedgerClient.RecentBytesMax && _blocks.Count > 1)
                || (_blocks.Count > 1 && IsRead_NeedsLock(_blocks.Peek().Block.Seal.Height)))
            {
                (AppliedBlock oldest, long freed) = _blocks.Dequeue();
                _byHeight.Remove(oldest.Seal.Height);
                _bytes -= freed;
            }
        }
    }

    /// <summary>The block of a height; null when it is older or not there yet.</summary>
    public AppliedBlock? Find(long height)
    {
        lock (_gate)
        {
            return _byHeight.GetValueOrDefault(height);
        }
    }

    private bool IsRead_NeedsLock(long height) => _followers.Count >= _expected
        && _followers.TrueForAll(known => Volatile.Read(ref known.Value) >= height);
}
