using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Finds parked work, overdue payments and faulty members in the ledger's state.</summary>
internal sealed class LedgerWatch(CompanyId self)
{
    // The tables are read again only when a block has changed them.
    private LedgerState? _read;
    private ImmutableArray<OpenPayment> _payments = [];
    private Dictionary<CompanyId, Timestamp> _proofs = [];

    /// <summary>Reports recent failures of the rules, and parked work. Thread-safe.</summary>
    public static IEnumerable<HealthFinding> CheckRules(
        IEnumerable<string> failures, LedgerState state) =>
        failures.Select(text => new HealthFinding(HealthCodes.RuleFailed, "", text))
            .Concat(ListParked(state));

    /// <summary>Reports overdue payments and faulty members. Only for one thread.</summary>
    /// <param name="state">The latest state.</param>
    /// <param name="now">The time on the ledger clock.</param>
    public IEnumerable<HealthFinding> Check(LedgerState state, Timestamp now)
    {
        Read(state);
        return
        [
            .. _payments.Where(each => each.Due < now).Select(DescribeOverdue),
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
        if (!ReferenceEquals(state.Periods, _read?.Periods)
            || !ReferenceEquals(state.Rules, _read?.Rules))
        {
            _payments =
            [
                .. MoneyForecast.Open(state)
                    .Where(each => each.Payment.From == self || each.Payment.To == self),
            ];
        }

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

    private HealthFinding DescribeOverdue(OpenPayment open)
    {
        Payment payment = open.Payment;
        bool isReported = payment.State is PaymentState.Reported or PaymentState.Contested;
        string advice = (payment.From == self, isReported) switch
        {
            (true, false) => "Pay it and report the payment.",
            (true, true) => $"Ask {payment.To} to confirm it.",
            (false, false) => $"Contact {payment.From}.",
            (false, true) => "Confirm it if the money has arrived.",
        };
        return new(
            HealthCodes.PaymentOverdue,
            $"{open.Period}/{payment.Number}",
            $"Payment {payment.Number} of period {open.Period}, {payment.Amount} from "
            + $"{payment.From} to {payment.To}, was due on {Display.Time(open.Due)}. {advice}");
    }
}
