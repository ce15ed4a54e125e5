using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Privacy;

/// <summary>
/// The feature of a request that may read the public audit, but not the places and windows of
/// recent trips. Requests of members, auditors and the trip's driver do not have it.
/// </summary>
/// <param name="delay">Knows which trips are withheld.</param>
/// <param name="denial">The response to a request for something that is withheld.</param>
internal sealed class Visitor(AuditDelay delay, ApiProblemException denial)
{
    private const int KnownTripsMax = 4_096;

    private readonly AuditDelay _delay = delay;
    private readonly Dictionary<TripId, bool> _known = [];

    public static Visitor? Of(HttpContext context) => context.Features.Get<Visitor>();

    /// <summary>Returns the part of the log whose raw entries a request may read.</summary>
    public static async Task<LogPrefix> ReadableAsync(HttpContext context, LedgerState state) =>
        Of(context) is { } visitor
            ? await visitor._delay.AdvanceAsync(context.RequestAborted)
            : LogPrefix.Of(state);

    public bool Withholds(TripId trip)
    {
        if (!_known.TryGetValue(trip, out bool isWithheld))
        {
            if (_known.Count == KnownTripsMax)
            {
                _known.Clear();
            }

            _known[trip] = isWithheld = _delay.Withholds(trip);
        }

        return isWithheld;
    }

    /// <summary>Returns what is shown in place of an entry, or null if it is public.</summary>
    public WithheldAnswer? Withhold(BlockView block, EntryView entry) =>
        !_delay.IsReleased(block.Seal) && TripMentions.Of(entry).Any(Withholds)
            ? TripMentions.AmountsOf(entry)
            : null;

    /// <summary>Returns whether the log has no withheld trip up to a point.</summary>
    public async Task<bool> MayReadAsync(Func<LogPrefix, bool> isWithin, CancellationToken stop) =>
        isWithin(_delay.Released) || isWithin(await _delay.AdvanceAsync(stop));

    /// <exception cref="ApiProblemException">The trip is withheld.</exception>
    public void Require(TripId trip)
    {
        if (Withholds(trip))
        {
            throw Deny();
        }
    }

    public ApiProblemException Deny() => denial;
}
