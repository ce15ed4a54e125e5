using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>Creates claims in euros, and statements of br-aaa that contain them.</summary>
internal static class Claims
{
    public const string Network = "1a2b3c4d00000000";

    public static Money Eur(long cents) => new(cents, Currency.Eur);

    /// <summary>A priced line. For energy, the volume is 20 kWh.</summary>
    public static PriceLine Priced(PriceDimension type, long cents, int? percent) => new(
        type, null, 1, default, type == PriceDimension.Energy ? 20_000 : 1, 1, 0, percent * 10_000,
        cents * 10_000);

    /// <summary>A CDR of 20 kWh without tax, netted in period 3.</summary>
    public static StatementItemAnswer Cdr(char trip, string emsp, string cpo, long cents) => new(
        PeriodOfThree.Charge(trip, $"{cpo}/dc-1", cents, Currency.Eur) with
        {
            Home = CompanyId.Parse(emsp),
        });

    /// <summary>A CDR that br-aaa owes br-bbb, with its price breakdown.</summary>
    public static StatementItemAnswer Taxed(
        char trip, long before, long after, params PriceLine[] lines)
    {
        Cdr cdr = Cdr(trip, "br-aaa", "br-bbb", after).Cdr!;
        return new(cdr, new CdrPrice(cdr.Session, [.. lines], Eur(before), Eur(after), default));
    }

    /// <summary>Credits a claim in period 3, after an earlier period netted it or not.</summary>
    public static StatementItemAnswer Credit(
        StatementItemAnswer charge, long admitted, int? corrects)
    {
        StatementLine line = StatementLine.Of(charge);
        Dispute dispute = new(
            ChargeId.Parse(line.Id), line.Debtor, line.Creditor, DisputeReason.LessEnergy,
            Digest.Zero, line.Total, Eur(admitted), DisputeState.Credited, line.Time, corrects,
            null, [], Timestamp.Parse("2026-12-28T08:00:00.000Z"), 3);
        return charge with
        {
            Cdr = null,
            Broken = null,
            Credit = dispute,
            CreditedCdr = charge.Cdr,
            CreditedLeg = charge.Broken,
        };
    }

    /// <summary>Nets claims as the ledger does.</summary>
    public static Period Close(int number, params StatementItemAnswer[] items)
    {
        var positions = Netting.Positions(items.Select(each =>
            each.Credit?.Claim ?? new Claim(each.Cdr!.Home, each.Cdr.Owner, each.Cdr.Total)));
        return new Period(
            number, PeriodState.Closed, Timestamp.Parse("2026-12-01T00:00:00.000Z"),
            Timestamp.Parse("2027-01-01T00:00:00.000Z"), positions, Netting.Payments(positions));
    }

    public static Task<Statement> OpenAsync(params StatementItemAnswer[] items) =>
        OpenAsync(Close(3, items), null, default, items);

    public static Task<Statement> OpenAsync(
        Period period, Period[]? earlier, DateRange range, StatementItemAnswer[] items) =>
        Statement.OpenAsync(
            (_, _) => Task.FromResult(new StatementPageAnswer(
                "br-aaa", period, null, null, items, [], Complete: true, null, earlier)),
            range,
            default);
}
