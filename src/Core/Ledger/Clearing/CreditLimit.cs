using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A company limits how much another company can owe it, including open reservations. The limit
/// replaces the network's credit limit for the debtor's reservations at the sender's EVSEs.
/// </summary>
/// <param name="Debtor">The member that the limit applies to.</param>
/// <param name="Currency">The currency of the limit. Each currency has its own.</param>
/// <param name="Limit">The limit, in minor units. 0 grants no credit. If absent, the network's
/// credit limit applies again.</param>
public sealed record SetCreditLimit(CompanyId Debtor, Currency Currency, long? Limit) : Body
{
    public static new Codec<SetCreditLimit> Codec { get; } =
        RecordCodec<SetCreditLimit>.Versioned(1)
        .Field(1, "debtor", x => x.Debtor, CompanyId.Codec)
        .Field(2, "currency", x => x.Currency, Currency.Codec)
        .OptionalValue(3, "limit", x => x.Limit, Codecs.Long(0, LedgerLimits.CreditorLimitMax));
}

/// <summary>Who may owe whom.</summary>
public readonly record struct DebtorId(CompanyId Creditor, CompanyId Debtor)
    : IComparable<DebtorId>
{
    public static Codec<DebtorId> Codec { get; } = RecordCodec<DebtorId>.Part()
        .Field(1, "creditor", x => x.Creditor, CompanyId.Codec)
        .Field(2, "debtor", x => x.Debtor, CompanyId.Codec);

    public int CompareTo(DebtorId other)
    {
        int order = Creditor.CompareTo(other.Creditor);
        return order != 0 ? order : Debtor.CompareTo(other.Debtor);
    }

    public static bool operator <(DebtorId left, DebtorId right) => left.CompareTo(right) < 0;

    public static bool operator >(DebtorId left, DebtorId right) => left.CompareTo(right) > 0;

    public static bool operator <=(DebtorId left, DebtorId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(DebtorId left, DebtorId right) => left.CompareTo(right) >= 0;
}

/// <summary>The limits of one debtor at one creditor.</summary>
/// <param name="Limits">One for each currency, ordered by it.</param>
public sealed record CreditLimits(ImmutableArray<Money> Limits)
{
    public static Codec<CreditLimits> Codec { get; } = RecordCodec<CreditLimits>.Versioned(1)
        .Field(
            1,
            "limits",
            x => x.Limits,
            Codecs.List(Money.Codec, 1, LedgerLimits.LimitCurrenciesMax));

    /// <summary>Null when there is none in the currency.</summary>
    public Money? In(Currency currency)
    {
        foreach (Money limit in Limits)
        {
            if (limit.Currency == currency)
            {
                return limit;
            }
        }

        return null;
    }
}

/// <summary>What one company owes another, in one currency.</summary>
public readonly record struct DebtId(DebtorId Between, Currency Currency) : IComparable<DebtId>
{
    public static Codec<DebtId> Codec { get; } = RecordCodec<DebtId>.Part()
        .Field(1, "between", x => x.Between, DebtorId.Codec)
        .Field(2, "currency", x => x.Currency, Currency.Codec);

    public int CompareTo(DebtId other)
    {
        int order = Between.CompareTo(other.Between);
        return order != 0 ? order : Currency.CompareTo(other.Currency);
    }

    public static bool operator <(DebtId left, DebtId right) => left.CompareTo(right) < 0;

    public static bool operator >(DebtId left, DebtId right) => left.CompareTo(right) > 0;

    public static bool operator <=(DebtId left, DebtId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(DebtId left, DebtId right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// A company's debt is close to the credit limit that its creditor set. This effect notifies both
/// companies.
/// </summary>
/// <param name="Creditor">The company that set the limit.</param>
/// <param name="Debtor">The company that the limit applies to.</param>
/// <param name="Owed">The debt in minor units, including open reservations.</param>
/// <param name="Limit">The limit. Reservations that would exceed it are rejected.</param>
public sealed record CreditNearLimit(
    CompanyId Creditor, CompanyId Debtor, long Owed, Money Limit) : Effect
{
    public static new Codec<CreditNearLimit> Codec { get; } = RecordCodec<CreditNearLimit>.Part()
        .Field(1, "creditor", x => x.Creditor, CompanyId.Codec)
        .Field(2, "debtor", x => x.Debtor, CompanyId.Codec)
        .Field(3, "owed", x => x.Owed, Codecs.Long(0, long.MaxValue))
        .Field(4, "limit", x => x.Limit, Money.Codec);
}
