namespace Tomada.Testing.Driver;

/// <summary>The guarantees of docs/concepts/security.md, with their numbers.</summary>
internal enum Guarantee
{
    /// <summary>A default costs another member no more than the credit that it gave.</summary>
    Defaults = 1,

    /// <summary>An eMSP owes no more than it signed for, and a CPO can bill that.</summary>
    Vouchers = 2,

    /// <summary>The terms at the start of a session bind both sides.</summary>
    Terms = 3,

    /// <summary>A dispute delays only its amount, and silence does not beat a fact.</summary>
    Disputes = 4,

    /// <summary>Nobody refunds more than it received, and only differences are netted.</summary>
    Corrections = 5,

    /// <summary>An outage changes no amount and ends no deadline for a response.</summary>
    Outages = 6,

    /// <summary>Two members cannot stop a third, and one cannot veto a quorum.</summary>
    ThirdParties = 7,
}

internal static class Guarantees
{
    /// <summary>Throws a failure that names the guarantee, unless its rule holds.</summary>
    public static void Require(this Guarantee guarantee, bool holds, string rule, object? detail)
    {
        if (!holds)
        {
            throw new CheckFailedException(
                $"guarantee {(int)guarantee} holds: {rule}", detail?.ToString());
        }
    }
}
