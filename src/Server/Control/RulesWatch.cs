using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;

namespace Tomada.Node.Control;

/// <summary>Finds network rules that the members should vote on.</summary>
internal static class RulesWatch
{
    public static IEnumerable<HealthFinding> Check(LedgerState state)
    {
        if (!state.Simulated && DescribeMissing(state) is { } missing)
        {
            yield return new(HealthCodes.SettlementRulesMissing, "", missing);
        }

        if (TaxLaw.LacksReverseCharge(state))
        {
            yield return DescribeVat();
        }

        if (Deadlines.Find(state, DeadlineKind.PublicAudit, Deadlines.All) is { } at)
        {
            yield return new(
                HealthCodes.AuditBecomingPublic,
                "",
                "The members voted to end the restricted audit, so the whole history becomes "
                + $"public at {Display.Time(at)}. To prevent that, a quorum must run 'tomada "
                + "company set-rules --restricted-audit on' before then.");
        }
    }

    private static HealthFinding DescribeVat() => new(
        HealthCodes.SettlementRulesMissing,
        "reverseCharge",
        "Members charge VAT to members abroad, although reverse charge applies. Nodes of 1.5.0 or "
        + "later vote for it by themselves, unless it was turned off. To vote yourself, run "
        + "'tomada company set-rules --reverse-charge on'.")
    {
        Duty = new("voteReverseCharge", "network/rules"),
    };

    private static string? DescribeMissing(LedgerState state)
    {
        Rules rules = state.Rules;
        List<(string Problem, string Option)> missing = [];
        if (rules is { PeriodMs: null, PeriodTimeZone: null, MonthEnd: not true })
        {
            missing.Add(("no period closes by itself", "--month-end on"));
        }

        if (rules.PaymentMs is null)
        {
            missing.Add(("no rule enforces the due dates of payments", "--payment-time 14d"));
        }

        return missing.Count == 0
            ? null
            : $"In this network, {string.Join(" and ", missing.Select(each => each.Problem))}. "
                + $"To change that, a quorum must run 'tomada company set-rules "
                + $"{string.Join(' ', missing.Select(each => each.Option))}'.";
    }
}
