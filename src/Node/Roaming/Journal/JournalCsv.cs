using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Invoices;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// Defines the journal's table, with a row for each tax rate of a line. Periods and invoice numbers
/// are looked up, because a line is booked before it is netted or invoiced.
/// </summary>
internal sealed class JournalCsv(
    SessionSources sources, IssuedNumbers numbers, IEnumerable<IssuedCredit> credits)
{
    public static string[] Columns { get; } =
    [
        "id", "corrects", "day", "kind", "account", "party", "driver", "driverName", "type", "item",
        "location", "evse", "startedAt", "energyWh", "period", "invoice", "taxRate",
        "reverseCharge", "net", "tax", "total", "currency",
    ];

    private readonly ChargeFinder _finder = new(sources);

    private readonly ILookup<string, IssuedCredit> _credits = credits
        .SelectMany(x => (string[])[$"{x.Terms.Charge}", ReferenceOf(sources, x)], (x, y) => (x, y))
        .ToLookup(each => each.y, each => each.x);

    public static string KindOf(JournalLine line) => line switch
    {
        { Item.IsWrittenOff: true } => "WRITE_OFF",
        { Item.Type: ChargeType.Payment } => "PAYMENT",
        { Item.Type: ChargeType.Rebate } => "ADJUSTMENT",
        _ when (line.Net + line.Tax).Amount < 0 => "CREDIT",
        { Item.Type: ChargeType.NoShow or ChargeType.Penalty } => "FEE",
        { Account: JournalAccount.Purchases } => "PURCHASE",
        _ => "SALE",
    };

    /// <summary>Returns the rows of a page of lines.</summary>
    public IEnumerable<object?[]> Rows(List<JournalLine> page)
    {
        IEnumerable<string> keys =
            from line in page
            where line is { Period: 0, Item.Evse: not null }
            select line.Item.Type == ChargeType.AdHoc ? $"{line.Item.Charge.Leg}" : line.Item.Id;
        ILookup<string, ListedCharge> listed =
            sources.Emsp!.Bills.Read(rows => rows.Listed.Find(keys)).ToLookup(each => each.Id);
        return page.SelectMany(line => Rows(line, listed[line.Item.Id].FirstOrDefault()));
    }

    private IEnumerable<object?[]> Rows(JournalLine line, ListedCharge? listed)
    {
        JournalItem item = line.Item;
        (int? period, string? credit) = FindDocument(line, listed);
        bool isReversed = item.IsReverseCharged == true;
        bool isInvoiced = line.Account is JournalAccount.Partners or JournalAccount.Members;
        bool isCharge = item.Evse is not null;
        return line.ListParts().Where(each => each.Total.Amount != 0)
            .Select((part, at) => (object?[])
            [
                line.Id, line.Corrects, line.Day, KindOf(line),
                $"{line.Account}".ToUpperInvariant(), item.Party, item.Driver, item.DriverName,
                JournalItem.NameOf(item.Type), item.Id, item.Location, item.Evse,
                isCharge ? item.StartedAt : null, isCharge && at == 0 ? line.EnergyWh : null,
                period,
                isInvoiced && period is { } number
                    ? numbers.Find(
                        number, item.Party!.Value, part.Net.Currency,
                        isUntaxed: part.RateMicros is null && !isReversed,
                        item.Type == ChargeType.Rebate, credit)
                    : null,
                part.RatePercent(), isReversed ? "true" : "false", part.Net, part.Tax, part.Total,
                part.Net.Currency,
            ]);
    }

    private static string ReferenceOf(SessionSources sources, IssuedCredit credit) =>
        $"{PaymentReference.OfCredit(sources.History.State.Network, credit)}";

    /// <summary>Returns the period whose document has a line, and the reference if that is the
    /// credit of an old charge.</summary>
    private (int? Period, string? Credit) FindDocument(JournalLine line, ListedCharge? listed)
    {
        JournalItem item = line.Item;
        if (line.Period > 0)
        {
            return (line.Period, null);
        }

        bool isCharge = item.Evse is not null;
        if (_credits[item.Id].FirstOrDefault(
            x => !isCharge || (line.Before is not null && x.Terms.To == item.Cost)) is { } credit)
        {
            return (credit.Terms.BookedIn, ReferenceOf(sources, credit));
        }

        if (!isCharge)
        {
            return (PaymentReference.TryFind(item.Id, out var paid) ? paid.Period : null, null);
        }

        // A credit that came before the netting only lowered the charge in its own period.
        Dispute? refund = line.Before is null ? null : _finder.FindDispute(item.Charge)?.Parts()
            .FirstOrDefault(each => each.Corrects is not null
                && each.Admitted.Amount <= item.Cost.Amount
                && item.Cost.Amount < each.Total.Amount);
        return (
            refund is not null ? refund.SettledIn
            : listed is null ? _finder.Find(item.Charge)?.Period
            : listed.StandingIn(sources.History.State.OpenPeriodNumber).Period,
            null);
    }
}
