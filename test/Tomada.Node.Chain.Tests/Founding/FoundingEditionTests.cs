using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Founding;

/// <summary>Candidates whose programs follow different editions of the rules.</summary>
public sealed class FoundingEditionTests
{
    private static readonly Timestamp s_now = new(1_800_000_000_000);
    private static readonly Rules s_first = Rules.Default with { Edition = null };
    private static readonly SignedMember s_low = FoundingMachineTests.Member(1, "br-aaa");
    private static readonly SignedMember s_high = FoundingMachineTests.Member(2, "br-bbb");

    private static FoundingMachine Machine(SignedMember self, int founders = 2) => new(
        new FoundingPlan("nordeste", founders, Rules.ForNewNetwork(false), Simulated: false),
        self,
        message => FoundingSimulation.Sign(self.Member.IdentityKey, message),
        FoundingSimulation.Verify,
        FoundingRecord.Empty,
        s_now);

    private static FoundingMessage[] Sent(IEnumerable<FoundingEffect> effects) =>
        [.. effects.OfType<FoundingEffect.Send>().Select(send => send.Message)];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Founders_begin_with_the_newest_edition_that_all_of_them_follow(int edition)
    {
        Rules rules = edition == 1 ? s_first : Rules.Default with { Edition = edition };
        FoundingMachine machine = Machine(s_low);
        machine.Step(new FoundingInput.CandidateUp(s_high) { Edition = new Edition(edition) });
        Assert.Equal(
            rules,
            Assert.Single(Sent(machine.Step(new FoundingInput.Tick(s_now)))
                .OfType<FoundingAsked>()).Rules);

        machine.Step(new FoundingInput.Received(
            s_high.Member.Company, new FoundingAsked(2, rules, false, s_now)));
        machine.Step(new FoundingInput.Tick(s_now));
        Assert.Equal(rules, machine.Record.Bound?.Rules);
    }

    [Fact]
    public void The_draft_of_an_older_program_is_signed()
    {
        FoundingMachine machine = Machine(s_high);
        machine.Step(new FoundingInput.CandidateUp(s_low) { Edition = Edition.First });
        GenesisDraft draft = new("nordeste", [s_low, s_high], s_first, s_now, false);
        machine.Step(new FoundingInput.Received(s_low.Member.Company, new DraftSigned(
            draft,
            s_low.Member.Company,
            FoundingSimulation.Sign(s_low.Member.IdentityKey, draft.SignedMessage()))));
        Assert.Equal(Edition.First, Edition.Of(machine.Record.Held!.Genesis.Draft.Rules));
    }

    [Fact]
    public void Who_cannot_read_the_genesis_is_told_that_there_is_one()
    {
        FoundingMachine alone = Machine(s_low, founders: 1);
        alone.Step(new FoundingInput.Tick(s_now));
        Assert.IsType<FoundingBusy>(Assert.Single(Sent(alone.Step(
            new FoundingInput.CandidateUp(s_high) { Edition = Edition.First }))));
        Assert.IsType<GenesisHeld>(Assert.Single(Sent(alone.Step(
            new FoundingInput.CandidateUp(s_high)))));
    }

    [Fact]
    public void First_rules_of_a_later_edition_name_the_remedy()
    {
        Edition later = new(Edition.Newest.Number + 1);
        string? why = new FoundingPlan("nordeste", 2, Rules.Default, false).DifferenceTo(
            2, Rules.Default with { Edition = later.Number }, false);
        Assert.Contains("update this node", why, StringComparison.Ordinal);
    }
}
