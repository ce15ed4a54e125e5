namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>Subtracts a backend's credits from its CDR.</summary>
internal static class CdrCredits
{
    /// <summary>Returns what is left of a total, or null if nothing is.</summary>
    public static BackendTotal? Apply(BackendTotal? total, IEnumerable<BackendTotal?> credits) =>
        credits.Where(each => WhyIgnored(each, total!) is null).Aggregate(total, Subtract);

    /// <summary>Returns why a credit cannot be carried out as it is stated, or null.</summary>
    public static string? WhyNot(BackendTotal? credit, BackendTotal total) =>
        WhyIgnored(credit, total)
        ?? (total.BeforeTaxes > 0 && Math.Abs(credit?.BeforeTaxes ?? 0) > total.BeforeTaxes
            ? "it is larger than its CDR, which was revoked"
            : null);

    private static string? WhyIgnored(BackendTotal? credit, BackendTotal total)
    {
        if (credit is not null && credit.Currency != total.Currency)
        {
            return $"it is in {credit.Currency}, and its CDR is in {total.Currency}";
        }

        if (credit is { Amount: not 0 } && total.Amount == 0)
        {
            return "it has an amount, and its CDR names no price";
        }

        return credit?.Amount == 0 && total.Amount != 0 ? "its total_cost is 0" : null;
    }

    /// <summary>OCPI requires a negative total in a credit, but some backends omit the sign.
    /// </summary>
    private static BackendTotal? Subtract(BackendTotal? total, BackendTotal? credit)
    {
        if (total is null || credit is null)
        {
            return null;
        }

        BackendTotal left = total with
        {
            BeforeTaxes = total.BeforeTaxes - Math.Abs(credit.BeforeTaxes),
            AfterTaxes = credit.AfterTaxes is { } part ? total.AfterTaxes - Math.Abs(part) : null,
        };
        return left.ToMoney().Amount > 0 ? left : null;
    }
}
