using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Finds parked work and faulty members in the ledger's state.</summary>
internal sealed class LedgerFaults
{
    // The tables are read again only when a block has changed them.
    private LedgerState? _read;
    private Dictionary<CompanyId, Timestamp> _proofs = [];

    /// <summary>Reports recent failures of the rules, and parked work. Thread-safe.</summary>
    public static IEnumerable<HealthFinding> CheckRules(
        IEnumerable<string> failures, LedgerState state) =>
        failures.Select(text => new HealthFinding(HealthCodes.RuleFailed, "", text))
            .Concat(ListParked(state));

    /// <summary>Reports faulty members. Only for one thread.</summary>
    /// <param name="state">The latest state.</param>
    /// <param name="now">The time on the ledger clock.</param>
    public IEnumerable<HealthFinding> Check(LedgerState state, Timestamp now)
    {
        Read(state);
        return
        [
            .. from proof in _proofs
               where state.Members.ContainsKey(proof.Key)
                   && now.Since(proof.Value) < HealthLimits.ProofReportedFor
               select new HealthFinding(
                   HealthCodes.MemberFaulty,
                   proof.Key.Value,
                   $"{proof.Key} is proven to have signed conflicting messages. The proof is at "
                   + "/v1/evidence. Agree with the other members whether to suspend it."),
        ];
    }

    private static IEnumerable<HealthFinding> ListParked(LedgerState state)
    {
        const int Named = HealthLimits.ProblemsPerCodeMax - 1;
        ImmutableSortedDictionary<TimerWork, Parking> parked = state.Of(Tables.Parked);
        foreach ((TimerWork work, Parking since) in parked.Take(Named))
        {
            yield return new(
                HealthCodes.RuleParked,
                work.ToString(),
                $"Parked since block {since.Height}: {work}. Install a corrected version, then "
                + "vote for the next rules version.");
        }

        if (parked.Count > Named)
        {
            yield return new(HealthCodes.RuleParked, "…", $"Parked: {parked.Count - Named} more.");
        }
    }

    private void Read(LedgerState state)
    {
        if (!ReferenceEquals(state.Guilts, _read?.Guilts)
            || !ReferenceEquals(state.HeadGuilts, _read?.HeadGuilts))
        {
            _proofs = state.Guilts.Select(each => (each.Key.Guilty, each.Value.At))
                .Concat(state.HeadGuilts.Select(each => (each.Key.Guilty, each.Value.At)))
                .GroupBy(each => each.Guilty)
                .ToDictionary(same => same.Key, same => same.Max(each => each.At));
        }

        _read = state;
    }
}
