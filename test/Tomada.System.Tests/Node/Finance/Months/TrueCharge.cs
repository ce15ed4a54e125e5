using Tomada.Primitives;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>A session, and what it should cost. The product has computed none of its amounts.
/// </summary>
internal sealed class TrueCharge(SessionId id, Member emsp, Member cpo, Money billed)
{
    public SessionId Id => id;

    public Member Emsp => emsp;

    public Member Cpo => cpo;

    public Money Billed => billed;

    /// <summary>Whether the meter showed twice the energy that the car got.</summary>
    public bool IsWrong { get; init; }

    /// <summary>Whether an agreement gives the eMSP a tenth back.</summary>
    public bool HasRebate { get; init; }

    public Money Half => billed with { Amount = billed.Amount / 2 };

    public long ListPrice => IsWrong ? Half.Amount : billed.Amount;

    public long AgreedPrice => HasRebate ? ListPrice * 9 / 10 : ListPrice;
}
