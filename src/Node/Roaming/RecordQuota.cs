using Tomada.Primitives;

namespace Tomada.Node.Roaming;

/// <summary>
/// Limits the stored records that each other member can cause. It keeps an upper estimate, and
/// counts again only at the limit and at most once a minute, because counting is slow. Thread-safe.
/// </summary>
internal sealed class RecordQuota(long max)
{
    private static readonly TimeSpan s_recountPause = TimeSpan.FromMinutes(1);

    private readonly Dictionary<CompanyId, (long AtMost, Timestamp CountedAt)> _used = [];

    /// <summary>Returns whether one more record fits, and notes it.</summary>
    /// <param name="company">The member.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="count">Counts the member's stored records.</param>
    public bool TryTake(CompanyId company, Timestamp now, Func<long> count)
    {
        lock (_used)
        {
            if (!_used.TryGetValue(company, out (long AtMost, Timestamp CountedAt) used)
                || (used.AtMost >= max && now.Since(used.CountedAt) >= s_recountPause))
            {
                used = (count(), now);
            }

            bool fits = used.AtMost < max;
            _used[company] = (used.AtMost + (fits ? 1 : 0), used.CountedAt);
            return fits;
        }
    }
}
