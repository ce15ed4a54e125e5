namespace Tomada.Cli.Commands;

/// <summary>The help texts of the <c>tomada network</c> commands.</summary>
internal static class NetworkHelp
{
    public const string Status =
        """
        Show the state of the network as this node sees it.

        Lists the members, which of them are reachable, the newest block, candidates, open
        proposals, warnings and problems. The exit code is 0 even if there are warnings.

        Example: tomada network status --data aratu
        """;

    public const string Invite =
        """
        Print an invitation for a new member.

        The invitation identifies the network and has no secret. Send it to the new member, and
        send the invitation code separately.

        Example: tomada network invite --data aratu
        """;

    public const string Join =
        """
        Accept an invitation to an existing network.

        Run this on the new member's node. The members then vote on admitting the company.

        Example: tomada network join --data dende INVITATION
        """;

    public const string Proposals =
        """
        List the open proposals to change the members.

        Example: tomada network proposals --data aratu
        """;

    public const string Approve =
        """
        Vote to admit a company, or vote for an open proposal.

        First compare the candidate's identity key in 'tomada network status' with the key that
        the company gave you. A proposal and its votes expire after seven days.

        Example: tomada network approve --data aratu br-ddd
        """;

    public const string Suspend =
        """
        Vote to suspend a member.

        A suspended company cannot vote and its EVSEs cannot be reserved, until the members admit
        it again with 'tomada network approve'.

        Example: tomada network suspend --data aratu br-ccc --reason unreachable
        """;

    public const string Remove =
        """
        Vote to remove a member.

        The company can still finish its open sessions and payments. Its EVSEs and locations are
        withdrawn after 30 days.

        Example: tomada network remove --data aratu br-ccc --reason "unreachable for a week"
        """;

    public const string Replace =
        """
        Vote to replace a member with a candidate.

        Both changes happen in one step, so the number of members stays the same. The candidate's
        node must be connected.

        Example: tomada network replace --data aratu br-ccc --with br-ddd
        """;

    public const string Leave =
        """
        Leave the network.

        No vote is needed. Keep the node running until your open sessions and payments are done.

        Example: tomada network leave --data aratu
        """;

    public const string Abandon =
        """
        Give up creating a network after a founder has disappeared.

        Use this only if you are sure that the missing founder will never return. If it does, two
        networks could be created. The command also discards other nodes' claims that the network
        already exists.

        Example: tomada network abandon --data aratu
        """;
}
