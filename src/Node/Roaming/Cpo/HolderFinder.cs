using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Finds the reservation of an ad hoc driver. Only the eMSP knows who holds it.</summary>
internal sealed class HolderFinder(HandlerLedger ledger, IPeerCalls calls)
{
    /// <summary>Calls the eMSP only if it has a reservation at the location.</summary>
    /// <param name="grant">The driver's authorization.</param>
    /// <param name="startedAt">The start of the session; default: now.</param>
    /// <param name="timeout">How long the caller can wait.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    /// <returns>The authorization, with the response if there was one.</returns>
    public async Task<Grant> AskAsync(
        Grant grant, Timestamp? startedAt, TimeSpan timeout, CancellationToken ct)
    {
        if (grant is not { InPlaceOf: null, Voucher.Voucher: { } voucher })
        {
            return grant;
        }

        HolderCall call = new(grant.Id, startedAt ?? ledger.Now());
        ImmutableArray<LegId> candidates = call.ListCandidates(ledger, voucher);
        if (candidates.IsEmpty || timeout <= TimeSpan.Zero)
        {
            return grant;
        }

        HolderResult? result =
            await calls.CallAsync(grant.Home, HolderCall.Call, call, timeout, ct);
        return result?.Leg is { } held
            ? HolderPolicy.WithResponse(grant, candidates, held)
            : HolderPolicy.WithResponse(grant, candidates.Intersect(result?.Others ?? []), null);
    }
}
