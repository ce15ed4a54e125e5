using System.CommandLine;

namespace Tomada.Cli.Audit;

/// <summary><c>tomada audit</c>: verifies the public log from files; trusts no node.</summary>
internal static class AuditCommand
{
    private const string Help =
        """
        Verify the public log without trusting any node.

        Copy the log with 'mirror'. The commands that verify it work offline.

        Exit codes: 0 passed, 2 invalid usage, 3 unusable file or folder, 4 node unreachable,
        130 interrupted. If a check fails, the code is the lowest class among the findings:
          10 log           The entries, tiles and checkpoint do not form one log.
          11 encoding      A file is malformed or is not in canonical form.
          12 missing       A required file or entry is missing.
          13 chain         The block headers do not form a chain.
          14 certificate   A block was not certified by a quorum.
          15 signature     A transaction was not signed by its company.
          16 membership    The members changed without enough votes.
          17 cosignature   A checkpoint lacks the signatures that the policy requires.
          18 rules         Replaying a block gives a different result from the log.
          19 inclusion     A receipt or state proof does not match its checkpoint.
          20 rollback      The node's log is shorter than the mirror, or differs from it.
          21 split-view    Two mirrors contain conflicting logs.
          22 evidence      An evidence file does not prove equivocation.
          23 export        An export's rows, totals or root differ from the log.
          24 break         Members continued after a break, and --accept-break does not name it.
        """;

    public static Command Create() => new("audit", Help)
    {
        MirrorCommands.Mirror(),
        MirrorCommands.Fsck(),
        MirrorCommands.Replay(),
        ReceiptCommands.VerifyReceipt(),
        ReceiptCommands.VerifyCheckpoint(),
        StateCommand.Create(),
        SplitCommands.Compare(),
        SplitCommands.Evidence(),
        ExportCommands.VerifyExport(),
        StoryCommands.Explain(),
        StoryCommands.Follow(),
        ReaderCommands.CreateKey(),
        ReaderCommands.Token(),
    };
}
