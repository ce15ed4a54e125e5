using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Bootstrap;

/// <summary>Where founding stands, in words for the operator.</summary>
internal static class FoundingTexts
{
    /// <summary>
    /// For whom or what it waits, and what can be done where waiting does not help.
    /// </summary>
    public static string Explain(this FoundingStatus status) => status switch
    {
        FoundingStatus.Waiting waiting => string.Join(
            "; ",
            waiting.Apart.Select(each => $"{each.Company} does not count: {each.Why}")
                .Prepend($"{waiting.Agreed} of {waiting.Needed} founders are here")),
        FoundingStatus.Signing signing =>
            $"waits for the signature of {Names(signing.Missing)}",
        FoundingStatus.GivingUp givingUp =>
            $"gives up a genesis that not all will sign; waits for {Names(givingUp.Missing)}",
        FoundingStatus.Done done => $"founded {done.Network}",
        FoundingStatus.MustJoin must =>
            $"others founded {must.Network}; join it by an invitation of a member",
        FoundingStatus.Disturbed =>
            "too many were begun in vain; choose a new invitation code and a new data directory",
        _ => throw new System.Diagnostics.UnreachableException(status.ToString()),
    };

    private static string Names(IReadOnlyList<CompanyId> companies) =>
        string.Join(", ", companies);
}
