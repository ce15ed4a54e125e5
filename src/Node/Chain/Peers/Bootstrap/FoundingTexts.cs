using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Bootstrap;

/// <summary>Describes the progress of network creation for the operator.</summary>
internal static class FoundingTexts
{
    /// <summary>States what the node waits for, or what the operator must do.</summary>
    public static string Explain(this FoundingStatus status) => status switch
    {
        FoundingStatus.Waiting waiting => string.Join(
            "; ",
            waiting.Apart.Select(each => $"{each.Company} is not counted: {each.Why}")
                .Prepend($"{waiting.Agreed} of {waiting.Needed} founders are connected")),
        FoundingStatus.Signing signing =>
            $"waiting for {Names(signing.Missing)} to sign the genesis",
        FoundingStatus.GivingUp givingUp =>
            "discarding a genesis that not every founder will sign; waiting for "
            + $"{Names(givingUp.Missing)}",
        FoundingStatus.Done done => $"created network {done.Network}",
        FoundingStatus.MustJoin must =>
            $"other companies have already created network {must.Network}; ask a member for an "
            + "invitation and run 'tomada network join'",
        FoundingStatus.Disturbed =>
            "too many attempts failed; start again with a new invitation code and a new data "
            + "directory",
        _ => throw new System.Diagnostics.UnreachableException(status.ToString()),
    };

    private static string Names(IReadOnlyList<CompanyId> companies) =>
        string.Join(", ", companies);
}
