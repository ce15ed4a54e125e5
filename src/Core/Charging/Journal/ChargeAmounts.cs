using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>A company's part in a charge. The numbers are stored.</summary>
public enum ChargeRole
{
    /// <summary>Someone else's driver at one of its EVSEs.</summary>
    Visitor = 1,

    /// <summary>One of its drivers at another CPO.</summary>
    Roaming = 2,

    /// <summary>One of its drivers or guests at one of its EVSEs.</summary>
    Own = 3,
}

/// <summary>The accounts of the journal. The numbers are stored.</summary>
public enum JournalAccount
{
    /// <summary>What the company's own drivers and guests owe it.</summary>
    Drivers = 1,

    /// <summary>What eMSPs outside the network owe it.</summary>
    Partners = 2,

    /// <summary>What other members owe it.</summary>
    Members = 3,

    /// <summary>What it owes other members.</summary>
    Purchases = 4,

    /// <summary>What it has received, less what it has paid.</summary>
    Payments = 5,
}

/// <summary>What one side owes for a charge after all credits.</summary>
/// <param name="Account">The account.</param>
/// <param name="Party">The other company; null for an own driver.</param>
/// <param name="Parts">The amount by tax rate.</param>
/// <param name="IsReverseCharged">Whether the buyer accounts for the tax.</param>
public sealed record AmountDue(
    JournalAccount Account, CompanyId? Party, ImmutableArray<TaxPart> Parts, bool IsReverseCharged)
{
    public Money Total => Repricing.TotalOf(Parts);
}

/// <summary>
/// Who owes what for a charge, as one company sees it. The journal, the session list and the
/// receipts all take their amounts from here.
/// </summary>
/// <param name="Role">The company's part in it.</param>
/// <param name="Sale">What it is owed; null if nobody pays, or if the amount is unknown.</param>
/// <param name="Purchase">What it owes another member.</param>
public sealed record ChargeAmounts(ChargeRole Role, AmountDue? Sale, AmountDue? Purchase)
{
    public static ChargeAmounts Of(CompanyCharge charge, CompanyId self)
    {
        ChargeRole role = RoleOf(charge, self);
        CompanyId cpo = charge.Evse.Company;

        // Nobody owes anything for a held session until staff decide.
        if (charge is not { Remaining: { } left, Emsp: { } emsp, Status: not ChargeState.Held })
        {
            return new(role, null, null);
        }

        ImmutableArray<TaxPart> list =
            charge.List.IsEmpty ? TaxSplit.Of(left) : TaxSplit.Reduce(charge.List, left);
        bool isReversed = charge.ReverseChargedTax is not null;
        ImmutableArray<TaxPart> owed = isReversed ? WithoutTax(list, charge.Owed!.Value) : list;
        AmountDue between = new(JournalAccount.Members, emsp, owed, isReversed);
        AmountDue purchase = between with { Account = JournalAccount.Purchases };
        if (charge.Type == ChargeType.Penalty)
        {
            return role switch
            {
                ChargeRole.Roaming => new(role, between with { Party = cpo }, null),
                ChargeRole.Own => new(role, null, null),
                _ => new(role, null, purchase),
            };
        }

        ImmutableArray<TaxPart> billed = charge.Retail?.Parts ?? list;
        if (charge is { Partner: { } partner, IsPartnerReverseCharged: var isUntaxed })
        {
            Money net = left with { Amount = billed.Sum(each => each.Net.Amount) };
            billed = isUntaxed ? WithoutTax(billed, net) : billed;
            return new(role, new(JournalAccount.Partners, partner, billed, isUntaxed), null);
        }

        if (role == ChargeRole.Visitor)
        {
            return new(role, between, null);
        }

        return new(
            role,
            charge.IsPlanMissing ? null : new(JournalAccount.Drivers, null, billed, false),
            role == ChargeRole.Roaming ? purchase with { Party = cpo } : null);
    }

    private static ChargeRole RoleOf(CompanyCharge charge, CompanyId self)
    {
        if (charge.Emsp != self || charge.Partner is not null)
        {
            return ChargeRole.Visitor;
        }

        return charge.Evse.Company == self ? ChargeRole.Own : ChargeRole.Roaming;
    }

    private static ImmutableArray<TaxPart> WithoutTax(ImmutableArray<TaxPart> parts, Money net) =>
    [
        parts.Aggregate((sum, each) => sum.Plus(each))! with
        {
            RateMicros = null,
            Net = net,
            Tax = Money.Zero(net.Currency),
        },
    ];
}
