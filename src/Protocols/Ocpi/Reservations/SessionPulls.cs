using System.Collections.Concurrent;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>
/// Pulls a backend's new sessions and CDRs before the node concludes that a driver is not charging.
/// Legs that ask at the same time share a pull. Thread-safe.
/// </summary>
internal sealed class SessionPulls(OcpiContext context)
{
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _gates = [];
    private readonly ConcurrentDictionary<string, (long At, bool IsComplete)> _last = [];

    /// <summary>Returns whether the node now knows every session that the backend knows.</summary>
    public async Task<bool> PullAsync(string connection, CancellationToken ct)
    {
        long asked = context.Clock.GetTimestamp();
        SemaphoreSlim gate = _gates.GetOrAdd(connection, _ => new SemaphoreSlim(1));
        await gate.WaitAsync(ct);
        try
        {
            if (_last.TryGetValue(connection, out (long At, bool IsComplete) last)
                && (last.IsComplete
                    ? last.At > asked
                    : context.Clock.GetElapsedTime(last.At) < BackendReservationLimits.RetryAfter))
            {
                return last.IsComplete;
            }

            long started = context.Clock.GetTimestamp();
            bool isComplete = context.Partners.Find(connection) is { IsReachable: true } partner
                && await context.Pulls.PullAsync(partner, ModuleIds.Sessions, false, ct) is null
                && await context.Pulls.PullAsync(partner, ModuleIds.Cdrs, false, ct) is null;
            _last[connection] = (started, isComplete);
            return isComplete;
        }
        finally
        {
            gate.Release();
        }
    }
}
