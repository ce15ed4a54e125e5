using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>
/// Decides on the first rules of a network. Founders may choose its credit limit, its time zone and
/// reverse charge. A founder that has left one at its default accepts the choice of the others.
/// </summary>
internal static class FoundingRules
{
    /// <summary>Returns why a founder rejects another's rules, or null.</summary>
    public static string? FindDifference(Rules own, Rules other, bool hasCurrency)
    {
        // Both modes have legal consequences, so no founder adopts the choice of another.
        if (own.RestrictedAudit != other.RestrictedAudit)
        {
            return "its network.restrictedAudit differs; use the same on all founders";
        }

        if (WithoutChoices(own) != WithoutChoices(other))
        {
            return "its initial rules differ; run the same version on all founders";
        }

        if (other.PeriodTimeZone is { } zone && !LocalClock.IsZone(zone))
        {
            return "its network.timeZone is unknown";
        }

        return Combine([own, other]) is not { } both
            || (hasCurrency && both.CreditLimit != own.CreditLimit)
            ? "its network.currency or network.timeZone differs; use the same on all founders"
            : null;
    }

    /// <summary>Returns the first rules with the choices of all; null if those conflict.</summary>
    public static Rules? Combine(Rules[] all)
    {
        long usual = Rules.Default.CreditLimit;
        long[] limits = [.. all.Select(x => x.CreditLimit).Where(x => x != usual).Distinct()];
        string[] zones = [.. all.Select(x => x.PeriodTimeZone).OfType<string>().Distinct()];
        return limits.Length > 1 || zones.Length > 1 ? null : all[0] with
        {
            CreditLimit = limits.FirstOrDefault(usual),
            PeriodTimeZone = zones.FirstOrDefault(),
            ReverseCharge = all.Any(each => each.ReverseCharge == true) ? true : null,
        };
    }

    private static Rules WithoutChoices(Rules rules) => rules with
    {
        CreditLimit = Rules.Default.CreditLimit,
        PeriodTimeZone = null,
        ReverseCharge = null,
    };
}
