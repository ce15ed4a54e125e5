namespace Tomada.Ledger;

/// <summary>
/// The chain follows an edition that this version does not support. The chain is valid, and a newer
/// version continues where this one stopped.
/// </summary>
/// <param name="edition">The edition that the chain follows.</param>
public sealed class LaterEditionException(Edition edition) : Exception(Explain(edition))
{
    /// <summary>Describes the problem and what to do about it.</summary>
    public static string Explain(Edition edition) =>
        $"The network follows {edition} of the ledger rules, but this version of Tomada supports "
        + $"only up to {Edition.Newest}, so update it. The newer version continues from here, and "
        + "nothing is lost.";

    /// <summary>Throws unless this version supports the edition of the next block.</summary>
    /// <exception cref="LaterEditionException">The next block follows a later edition.</exception>
    public static void ThrowIfLater(LedgerState state)
    {
        if (!state.Edition.IsKnown)
        {
            throw new LaterEditionException(state.Edition);
        }
    }
}
