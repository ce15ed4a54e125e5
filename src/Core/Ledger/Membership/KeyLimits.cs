namespace Tomada.Ledger;

/// <summary>Limits of key changes that apply from edition 3 on.</summary>
public static class KeyLimits
{
    /// <summary>
    /// How long a new identity key or a first recovery key waits before it takes effect, unless the
    /// network rules set another delay.
    /// </summary>
    public const long DefaultDelayMs = 24L * 60 * 60 * 1_000;

    /// <summary>
    /// Longest key delay that the network rules can set. It is shorter than the life of a proposal.
    /// </summary>
    public const long LongestDelayMs = 6 * DefaultDelayMs;

    /// <summary>
    /// How far a transaction's sequence number can be above the highest one in its stream. A later
    /// one is rejected, so that a stolen key cannot use up the company's numbers.
    /// </summary>
    public const long NumberStepMax = 1L << 24;
}
