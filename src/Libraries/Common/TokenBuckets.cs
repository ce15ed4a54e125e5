namespace Tomada.Common;

/// <summary>
/// Keeps a <see cref="TokenBucket"/> for each key, such as a client's address. Full buckets are
/// dropped, so only recently used keys take memory. Thread-safe.
/// </summary>
public sealed class TokenBuckets<TKey>(double perSecond, double burst, TimeProvider time)
    where TKey : notnull
{
    private readonly Dictionary<TKey, TokenBucket> _buckets = [];

    // Sweeps once in the time that an empty bucket takes to fill.
    private readonly TokenBucket _sweeps = new(perSecond / burst, 1, time);

    /// <summary>The number of keys in memory.</summary>
    public int Count => _buckets.Count;

    /// <summary>Takes a token from the key's bucket if there is one.</summary>
    public bool TryTake(TKey key)
    {
        lock (_buckets)
        {
            if (_sweeps.TryTake())
            {
                DropFull();
            }

            if (!_buckets.TryGetValue(key, out TokenBucket? bucket))
            {
                _buckets[key] = bucket = new TokenBucket(perSecond, burst, time);
            }

            return bucket.TryTake();
        }
    }

    private void DropFull()
    {
        foreach ((TKey key, TokenBucket bucket) in _buckets)
        {
            if (bucket.IsFull)
            {
                _buckets.Remove(key);
            }
        }
    }
}
