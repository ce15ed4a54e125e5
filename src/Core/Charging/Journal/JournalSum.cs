using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What a sum of the journal adds up. The numbers are stored.</summary>
public enum SumKind
{
    Sessions = 1,
    EnergyWh = 2,
    PlansMissing = 3,
    Margin = 4,
    Billed = 5,
    Receivable = 6,
    Payable = 7,

    /// <summary>Sessions whose amount is not final. This one is never stored.</summary>
    Estimates = 8,

    /// <summary>The day's amounts of <see cref="JournalAccount.Drivers"/>. Those of the other
    /// accounts follow in their order.</summary>
    Drivers = 9,
    Partners = 10,
    Members = 11,
    Purchases = 12,
    Payments = 13,

    /// <summary>The lines of the drivers' bills, and their amounts, by the month's number.
    /// </summary>
    BillLines = 14,
    BillNet = 15,
    BillTax = 16,
}

/// <summary>A part of a sum that the journal keeps, so that no total reads every line.</summary>
/// <param name="Kind">What it adds up.</param>
/// <param name="At">For an account, the number of the day. All other sums follow the start of
/// the session in quarter hours, which make up the days of any time zone.</param>
/// <param name="Role">The company's part in the charges.</param>
/// <param name="Type">Their kind.</param>
/// <param name="Currency">The code of an amount's currency; empty for a count.</param>
/// <param name="Value">The count, or the amount in minor units.</param>
public readonly record struct JournalSum(
    SumKind Kind, long At, ChargeRole Role, ChargeType Type, string Currency, long Value)
{
    public const long SlotMs = 15 * 60 * 1_000;

    public static IEnumerable<JournalSum> Of(JournalLine line) => line.Before is { } before
        ? [.. Of(line, line.Item), .. Of(line, before).Select(each => each.Negated())]
        : Of(line, line.Item);

    /// <summary>Returns what a line adds to the drivers' bills of its month.</summary>
    public static JournalSum[] OfBill(JournalLine line)
    {
        JournalSum one = new(SumKind.BillLines, line.Period, 0, 0, line.Net.Currency.Code, 1);
        return [one, one.For(SumKind.BillNet, line.Net), one.For(SumKind.BillTax, line.Tax)];
    }

    /// <summary>Returns what a charge adds besides its amounts.</summary>
    public static IEnumerable<JournalSum> Count(ListedCharge charge)
    {
        JournalSum one = new(
            SumKind.Sessions, charge.StartedAt.UnixMs / SlotMs, charge.Role, charge.Type, "", 1);
        if (charge.IsSession)
        {
            yield return one;
            yield return one with { Kind = SumKind.EnergyWh, Value = charge.EnergyWh };
        }

        if (charge.IsPlanMissing)
        {
            yield return one with { Kind = SumKind.PlansMissing };
        }

        if (charge.IsEstimate)
        {
            yield return one with { Kind = SumKind.Estimates };
        }
        else if (charge.Retail is { Margin: var margin })
        {
            yield return one.For(SumKind.Margin, margin);
        }
    }

    /// <summary>Adds up amounts by currency.</summary>
    public static Money[] Amounts(IEnumerable<JournalSum> sums) =>
    [
        .. from each in sums
           group each.Value by Primitives.Currency.Parse(each.Currency) into same
           orderby same.Key
           select new Money(same.Sum(), same.Key),
    ];

    public JournalSum Negated() => this with { Value = -Value };

    private static IEnumerable<JournalSum> Of(JournalLine line, JournalItem item)
    {
        // Money that was written off has not moved.
        if (item is { Type: ChargeType.Payment, IsWrittenOff: true })
        {
            return [];
        }

        ChargeRole role = item.Role ?? ChargeRole.Visitor;
        JournalSum sum = new(default, item.StartedAt.UnixMs / SlotMs, role, item.Type, "", 0);
        SumKind account = SumKind.Drivers + (line.Account - JournalAccount.Drivers);
        JournalSum daily = sum.For(account, item.Total) with { At = line.Day.DayNumber };
        return line.Account switch
        {
            _ when item.Type is ChargeType.Rebate or ChargeType.Payment => [daily],
            JournalAccount.Drivers => [daily, sum.For(SumKind.Billed, item.Total)],
            JournalAccount.Purchases => [daily, sum.For(SumKind.Payable, item.Total)],
            _ => [daily, sum.For(SumKind.Receivable, item.Total)],
        };
    }

    private JournalSum For(SumKind kind, Money amount) =>
        this with { Kind = kind, Currency = amount.Currency.Code, Value = amount.Amount };
}
