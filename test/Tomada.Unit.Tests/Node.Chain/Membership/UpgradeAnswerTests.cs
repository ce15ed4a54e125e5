using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.Founding;
using Tomada.Node.Peers;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Membership;

public sealed class UpgradeAnswerTests
{
    private static readonly CompanyId s_self = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_other = CompanyId.Parse("br-bbb");

    private static LedgerState Network(int? edition) => LedgerState.FromGenesis(new Genesis(
        new GenesisDraft(
            "nordeste",
            [FoundingMachineTests.Member(1, "br-aaa"), FoundingMachineTests.Member(2, "br-bbb")],
            Rules.Default with { Edition = edition },
            new Timestamp(1_800_000_000_000),
            Simulated: false),
        []));

    private static UpgradeAnswer Ask(int? edition, HeardProgram? other) =>
        UpgradeStatus.Of(Network(edition), null, s_self, company =>
            company == s_other ? other : throw new InvalidOperationException(company.Value));

    private static HeardProgram Heard(int edition, bool isConnected = true) =>
        new(new NodeProgram(new Edition(edition), ""), DateTimeOffset.UnixEpoch, isConnected);

    [Fact]
    public void Who_runs_an_old_program_or_was_not_heard_would_be_left_behind()
    {
        Assert.Equal([s_other.Value], Ask(null, Heard(1)).LeftBehind.Select(x => x.Company));
        Assert.Equal([s_other.Value], Ask(null, null).LeftBehind.Select(x => x.Company));
        Assert.Empty(Ask(null, Heard(2)).LeftBehind);
        Assert.Empty(Ask(null, Heard(2, isConnected: false)).LeftBehind);
    }

    [Fact]
    public void The_newest_edition_has_no_next()
    {
        Assert.Equal(2, Ask(null, null).Next);
        Assert.Null(Ask(Edition.Newest.Number, null).Next);
        Assert.Null(UpgradeStatus.NextRules(Network(Edition.Newest.Number)));
    }
}
