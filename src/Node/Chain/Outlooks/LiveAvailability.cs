using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Outlooks;

/// <summary>What other companies say of their EVSEs, as a plan uses it.</summary>
/// <param name="View">What is believed now; any thread.</param>
/// <param name="AskAsync">
/// Asks the owners of EVSEs anew, and waits for a bounded while: who did not answer.
/// </param>
public sealed record LiveAvailability(
    Func<OutlookView> View,
    Func<IEnumerable<EvseId>, CancellationToken, Task<ImmutableSortedSet<CompanyId>>> AskAsync)
{
    /// <summary>Owners whose nodes do not answer now; any thread.</summary>
    public Func<ImmutableSortedSet<CompanyId>> Silent { get; init; } = () => [];

    internal static LiveAvailability Of(OutlookExchange outlooks) =>
        new(() => outlooks.View, outlooks.AskAsync) { Silent = () => outlooks.Silent };
}
