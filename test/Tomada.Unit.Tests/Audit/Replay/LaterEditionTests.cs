using Tomada.Ledger;

namespace Tomada.Audit.Tests.Replay;

public sealed class LaterEditionTests
{
    [Fact]
    public void Rules_that_are_newer_than_the_program_are_no_finding_and_name_the_remedy()
    {
        using TestMirror mirror = TestMirror.Of(Chains.Trip);
        MirrorHead head = MirrorHead.Read(mirror.Folder, null, TestMirror.Verify);
        FindingList findings = new();
        LogBlock first = new ChainReader(mirror.Folder, head, findings, null).Blocks().First();
        Genesis genesis = head.Genesis;
        Rules later = genesis.Draft.Rules with { Edition = Edition.Newest.Number + 1 };
        Execution execution = new(
            genesis with { Draft = genesis.Draft with { Rules = later } },
            TestMirror.Verify,
            findings);

        LaterEditionException refused =
            Assert.Throws<LaterEditionException>(() => execution.Run(first));
        Assert.Contains("update it", refused.Message, StringComparison.Ordinal);
        Assert.True(findings.IsEmpty);
    }
}
