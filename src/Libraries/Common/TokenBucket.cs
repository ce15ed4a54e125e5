namespace Tomada.Common;

/// <summary>Limits a rate while allowing bursts. It starts full. Thread-safe.</summary>
/// <param name="perSecond">The tokens that it gains each second.</param>
/// <param name="burst">The most tokens that it holds.</param>
/// <param name="time">The clock that refills it.</param>
public sealed class TokenBucket(double perSecond, double burst, TimeProvider time)
{
    private readonly Lock _gate = new();
    private double _spent;
    private long _refilledAt = time.GetTimestamp();

    /// <summary>Whether it is as good as a new one.</summary>
    public bool IsFull
    {
        get
        {
            lock (_gate)
            {
                Refill();
                return _spent == 0;
            }
        }
    }

    /// <summary>Takes a token if there is one.</summary>
    public bool TryTake()
    {
        lock (_gate)
        {
            Refill();
            if (_spent + 1 > burst)
            {
                return false;
            }

            _spent++;
            return true;
        }
    }

    /// <summary>Takes tokens even if that overdraws the bucket.</summary>
    /// <returns>How long the caller must wait until the overdraft is repaid.</returns>
    public TimeSpan Take(int count = 1)
    {
        lock (_gate)
        {
            Refill();
            _spent += count;
            return TimeSpan.FromSeconds(Math.Max(0, _spent - burst) / perSecond);
        }
    }

    /// <summary>Returns a token that was taken but not used.</summary>
    public void Return()
    {
        lock (_gate)
        {
            _spent = Math.Max(0, _spent - 1);
        }
    }

    private void Refill()
    {
        long now = time.GetTimestamp();
        double gained = time.GetElapsedTime(_refilledAt, now).TotalSeconds * perSecond;
        _spent = Math.Max(0, _spent - gained);
        _refilledAt = now;
    }
}
