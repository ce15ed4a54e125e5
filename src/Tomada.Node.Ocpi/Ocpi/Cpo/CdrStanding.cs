using Microsoft.Data.Sqlite;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>A backend's CDR, and what is left of it after credits.</summary>
/// <param name="Stored">The CDR as it arrived.</param>
/// <param name="Fields">Its fields.</param>
/// <param name="Left">Its total less its credits. Null if the CDR no longer counts.</param>
internal sealed record CdrStanding(ReceivedObject Stored, ChargeFields Fields, BackendTotal? Left)
{
    public bool IsVoid => Left is null;

    /// <summary>Lists a session's CDRs in the order of their arrival.</summary>
    public static List<CdrStanding> ListOf(SqliteConnection db, Charge charge)
    {
        List<ReceivedObject> all = ReceivedObjects.Of(db, charge.Key);
        if (!all.Exists(each => each.IsCdr))
        {
            return [];
        }

        ChargeFields[] invalid =
        [
            .. all.Where(each => !each.IsCdr).Select(each => each.ParseFields())
                .Where(each => each.Status == "INVALID"),
        ];
        return
        [
            .. from stored in all
               where stored.IsCdr
               let cdr = Of(db, stored, stored.ParseFields())
               select invalid.Any(each => cdr.IsCanceledBy(each, charge))
                   ? cdr with { Left = null }
                   : cdr,
        ];
    }

    /// <summary>Returns the first CDR that was not credited, and prefers one with energy.</summary>
    public static CdrStanding? FindBilled(IEnumerable<CdrStanding> all) =>
        all.Where(each => !each.IsVoid).MinBy(each => each.Fields.Kwh == 0);

    public static CdrStanding Of(SqliteConnection db, ReceivedObject stored, ChargeFields cdr) =>
        new(stored, cdr, ReceivedObjects.CreditsOf(db, stored).Select(each => each.ParseCredit())
            .Where(each => WhyIgnored(each, cdr.Total!) is null)
            .Aggregate(cdr.Total, Subtract));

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

    /// <summary>A CDR that is newer than its invalid session still counts.</summary>
    private bool IsCanceledBy(ChargeFields session, Charge charge) =>
        session.Id.Equals(Fields.Session ?? charge.Session, StringComparison.OrdinalIgnoreCase)
        && !(Fields.Updated > session.Updated);
}
