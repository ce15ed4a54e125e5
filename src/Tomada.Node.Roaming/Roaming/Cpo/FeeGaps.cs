using System.Collections.Concurrent;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Decides whether a check of no-show fees must be repeated because the history has a gap, and
/// notifies staff if the gap stays. Thread-safe.
/// </summary>
internal sealed class FeeGaps(HandlerLedger ledger, TimeProvider wall)
{
    private readonly ConcurrentDictionary<string, Waiting> _waiting = [];

    /// <summary>A trip is archived some time after its fee.</summary>
    public static bool MayBeArchived(LedgerState state, Timestamp from) =>
        state.Time.UnixMs >= from.UnixMs + ArchiveLimits.TripStaysMs;

    /// <summary>Runs a search, and returns whether it must be repeated.</summary>
    /// <param name="check">Names the check for staff.</param>
    /// <param name="state">The ledger.</param>
    /// <param name="from">The earliest time whose fees the check needs.</param>
    /// <param name="since">When it was first tried, on the ledger's clock.</param>
    /// <param name="search">Reads the history.</param>
    public bool Search(
        string check, LedgerState state, Timestamp from, Timestamp since, Action search)
    {
        // A gap can close during the search, and damage that the search finds opens one.
        bool hadGap = HasGap(state, from);
        search();
        if (ledger.Now().Since(since) < CpoLimits.FeeChecksRepeatedFor
            && (hadGap || HasGap(state, from)))
        {
            Wait(check, from);
            return true;
        }

        End(check);
        return false;
    }

    public void Wait(string check, Timestamp from)
    {
        long now = wall.GetTimestamp();
        _waiting.AddOrUpdate(check, new Waiting(from, now, now), (_, x) => x with { Tried = now });
    }

    /// <summary>Returns whether it is too early to repeat a check.</summary>
    public bool IsResting(string check) => _waiting.TryGetValue(check, out Waiting? found)
        && wall.GetElapsedTime(found.Tried) < CpoLimits.FeeCheckInterval;

    public void End(string check) => _waiting.TryRemove(check, out _);

    /// <summary>Staff cannot close the gap of a pruned node, so the notice ends by itself.
    /// </summary>
    public IEnumerable<HealthFinding> CheckHealth()
    {
        (string Check, Timestamp From)[] late =
        [
            .. from each in _waiting
            let waited = wall.GetElapsedTime(each.Value.Since)
            where waited >= CpoLimits.FeeCheckDelayMax && waited < CpoLimits.FeeGapReportedFor
            select (each.Key, each.Value.From),
        ];

        // A company that is only an eMSP must not be told to look for fees.
        if (late.Length == 0 || !ledger.State().Evses.Keys.Any(x => x.Company == ledger.Self))
        {
            yield break;
        }

        (string check, Timestamp oldest) = late.MinBy(each => each.From);
        string others = late.Length == 1 ? "" : $", and {late.Length - 1} later ones";
        yield return new(
            HealthCodes.RebateOpen, "no-show-fees",
            $"The node cannot check the no-show fees for {check}{others}, because its history has "
            + $"a gap. If the gap stays, ask your partners which fees they paid since {oldest}.")
        {
            Duty = new("checkFees", "settings/health"),
        };
    }

    /// <summary>An edition without credits cannot lower an old fee in any case.</summary>
    private bool HasGap(LedgerState state, Timestamp from) =>
        state.Edition.CorrectsCharges && MayBeArchived(state, from)
        && (ledger.Archive.MayLackArchivedFees(state, from)
            || ledger.Archive.MayLackPastFees(state, ledger.Self, from));

    /// <param name="From">The earliest time whose fees the check needs.</param>
    /// <param name="Since">This process's first attempt, as a timestamp of the clock.</param>
    /// <param name="Tried">Its last attempt.</param>
    private sealed record Waiting(Timestamp From, long Since, long Tried);
}
