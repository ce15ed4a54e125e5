namespace Tomada.Cli.Commands;

/// <summary>The help texts of the commands about keys.</summary>
internal static class KeysHelp
{
    public const string Show =
        """
        Print the company's public keys.

        Prints the identity key, the voting key and the hash of the TLS key. The node does not
        need to be running.

        Example: tomada keys show --data aratu
        """;

    public const string Cancel =
        """
        Cancel the company's announced identity key or recovery key.

        Cancels every key change of this company that is waiting for the key delay. If you did not
        request the change, your keys are stolen: replace them with 'tomada keys replace'.

        Example: tomada keys cancel --data aratu
        """;

    public const string CreateRecoveryKey =
        """
        Create an offline key that can replace all other keys at once.

        Writes the key to a file and announces its public part on the ledger. The first recovery
        key takes effect after the key delay. A later one must be signed by the current one, and
        takes effect at once. Keep the file offline, away from the node and its backups.

        Example: tomada keys create-recovery-key --data aratu --out /media/usb/aratu.recovery
        """;

    public const string Replace =
        """
        Create new keys for a company whose keys are lost or stolen.

        Creates an identity, a voting and a TLS key in keys/replacement, and prints a request that
        the members submit with 'tomada network approve-keys'. It needs a quorum of votes, unless
        the recovery key signs it. The node and the old keys are not needed. If new keys are waiting
        already, the request is for those keys.

        Example: tomada keys replace --data aratu --recovery-key /media/usb/aratu.recovery
        """;

    public const string Switch =
        """
        Start using the keys that 'tomada keys replace' created.

        Run this with the node stopped, after the ledger has accepted the keys. The old keys move to
        keys/previous, and control.token gets a new value. A node that is running and sees the
        change switches by itself.

        Example: tomada keys switch --data aratu
        """;

    public const string Approve =
        """
        Vote for a company's new keys, or submit its recovery request.

        Anyone can create a request for any company. Call the company, and pass the identity key
        that it reads to you. A request that its recovery key signed needs neither this check nor
        other votes. The company keeps its ID, reservations, debts and claims.

        Example: tomada network approve-keys --data aratu REQUEST --identity-key KEY
        """;

    /// <summary>Returns the help of the key rotation, which has two names.</summary>
    public static string Rotate(string command) =>
        $"""
        Replace one of the company's keys with a new one.

        The node generates the key and switches to it once the ledger has accepted it. An identity
        key is announced to all members and takes effect after the key delay, one day by default.
        Switching the identity or TLS key restarts the node's services, which takes about a
        second. Make a backup afterwards.

        Example: tomada {command} --data aratu voting
        """;
}
