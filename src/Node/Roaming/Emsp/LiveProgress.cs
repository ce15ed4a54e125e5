using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>A running session's newest values, which are only in memory.</summary>
/// <param name="Call">The CPO's report.</param>
/// <param name="Retail">The cost under the driver's plan.</param>
/// <param name="HeardAt">The ledger time of its arrival.</param>
internal sealed record LiveProgress(ProgressCall Call, Money? Retail, Timestamp HeardAt)
{
    /// <summary>
    /// Returns the session with these values, or the same instance if it has ended or has later
    /// ones. So no write has to remove them from memory.
    /// </summary>
    public DriverSession AddTo(DriverSession session) =>
        session is { HasEnded: false, Progress: { } stored }
        && stored.StartedAt == Call.StartedAt && stored.At < Call.At
            ? session with { Progress = Call, Retail = Retail }
            : session;
}
