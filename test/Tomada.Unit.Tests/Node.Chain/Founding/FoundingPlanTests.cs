using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Founding;

/// <summary>Candidates whose configurations or clocks differ.</summary>
public sealed class FoundingPlanTests
{
    private static readonly Timestamp s_now = new(1_800_000_000_000);
    private static readonly Timestamp s_later = s_now.Plus(TimeSpan.FromHours(2));
    private static readonly FoundingPlan s_plan = new("nordeste", 2, Rules.Default, false);
    private static readonly SignedMember s_low = FoundingMachineTests.Member(1, "br-aaa");
    private static readonly SignedMember s_high = FoundingMachineTests.Member(2, "br-bbb");

    private static FoundingMachine Machine(
        SignedMember self, FoundingPlan plan, Timestamp wall, FoundingRecord? record = null) => new(
        plan,
        self,
        message => FoundingSimulation.Sign(self.Member.IdentityKey, message),
        FoundingSimulation.Verify,
        record ?? FoundingRecord.Empty,
        wall);

    private static FoundingAsked Asked(FoundingPlan plan, Timestamp wall) =>
        new(plan.Founders, plan.Rules, plan.Simulated, wall);

    private static FoundingInput.Received From(SignedMember who, FoundingMessage message) =>
        new(who.Member.Company, message);

    private static T Sent<T>(IEnumerable<FoundingEffect> effects)
        where T : FoundingMessage =>
        Assert.Single(effects.OfType<FoundingEffect.Send>().Select(each => each.Message)
            .OfType<T>());

    /// <summary>The lower one, bound by a draft that the higher one has not signed.</summary>
    private static (FoundingMachine Machine, DraftSigned Draft) Bound(Timestamp wall)
    {
        FoundingMachine low = Machine(s_low, s_plan, wall);
        low.Step(new FoundingInput.CandidateUp(s_high));
        low.Step(From(s_high, Asked(s_plan, wall)));
        return (low, Sent<DraftSigned>(low.Step(new FoundingInput.Tick(wall))));
    }

    public static TheoryData<string, FoundingAsked> Others => new()
    {
        {
            "it expects 3 founders, but this node expects 2",
            Asked(s_plan with { Founders = 3 }, s_now)
        },
        {
            "its simulated setting is true, but this node's is false",
            Asked(s_plan with { Simulated = true }, s_now)
        },
        {
            "initial rules differ",
            Asked(s_plan with { Rules = Rules.Default with { LeadMs = 1 } }, s_now)
        },
        {
            "network.restrictedAudit differs",
            Asked(s_plan with { Rules = Rules.Default with { RestrictedAudit = true } }, s_now)
        },
        { "7200 s ahead", Asked(s_plan, s_later) },
    };

    [Theory]
    [MemberData(nameof(Others), DisableDiscoveryEnumeration = true)]
    public void Who_wants_to_found_something_else_does_not_count_and_is_named(
        string why, FoundingAsked asked)
    {
        FoundingMachine machine = Machine(s_low, s_plan, s_now);
        machine.Step(new FoundingInput.CandidateUp(s_high));
        machine.Step(From(s_high, asked));
        machine.Step(new FoundingInput.Tick(s_now));
        FoundingStatus.Waiting waiting = Assert.IsType<FoundingStatus.Waiting>(machine.Status);
        Assert.Equal(1, waiting.Agreed);
        (CompanyId company, string told) = Assert.Single(waiting.Apart);
        Assert.Equal(s_high.Member.Company, company);
        Assert.Contains(why, told, StringComparison.Ordinal);

        machine.Step(From(s_high, Asked(s_plan, s_now)));
        machine.Step(new FoundingInput.Tick(s_now));
        Assert.NotNull(machine.Record.Bound);
    }

    [Fact]
    public void A_draft_that_another_cannot_sign_binds_its_proposer_no_longer()
    {
        (FoundingMachine low, DraftSigned draft) = Bound(s_now);
        FoundingMachine high = Machine(s_high, s_plan with { Simulated = true }, s_now);
        high.Step(new FoundingInput.CandidateUp(s_low));
        var effects = high.Step(From(s_low, draft));
        FoundingEffect.Declined declined =
            Assert.Single(effects.OfType<FoundingEffect.Declined>());
        Assert.Contains("simulated", declined.Why, StringComparison.Ordinal);

        low.Step(From(s_high, Sent<DraftAbandoned>(effects)));
        Assert.Null(low.Record.Bound);
    }

    [Fact]
    public void Who_mends_its_configuration_gives_up_what_it_signed_before()
    {
        (FoundingMachine low, _) = Bound(s_now);
        FoundingMachine again = Machine(s_low, s_plan with { Founders = 3 }, s_now, low.Record);
        again.Step(new FoundingInput.CandidateUp(s_high));
        Assert.True(Sent<DraftAbandoned>(again.Step(new FoundingInput.Tick(s_now))).Asks);
        Assert.IsType<FoundingStatus.GivingUp>(again.Status);
        // And says so until it is heard.
        Assert.True(Sent<DraftAbandoned>(again.Step(new FoundingInput.Tick(s_now))).Asks);
    }

    [Fact]
    public void A_clock_that_is_set_right_counts_at_once()
    {
        (FoundingMachine low, _) = Bound(s_later);
        low.Step(new FoundingInput.Tick(s_now));
        Assert.IsType<FoundingStatus.GivingUp>(low.Status);
    }

    [Fact]
    public void Who_was_invited_into_a_network_founds_no_other_and_says_so()
    {
        FoundingMachine invited = Machine(s_high, s_plan, s_now);
        Digest network = Digest.Of([1]);
        invited.Step(new FoundingInput.OperatorJoins(network));
        invited.Step(new FoundingInput.CandidateUp(s_low));
        Assert.Equal(
            network, Sent<FoundingBusy>(invited.Step(From(s_low, Asked(s_plan, s_now)))).Draft);
        Sent<DraftAbandoned>(invited.Step(From(s_low, Bound(s_now).Draft)));
        Assert.Null(invited.Record.Bound);
    }

    [Fact]
    public void Who_knows_its_founders_founds_with_nobody_else()
    {
        SignedMember stranger = FoundingMachineTests.Member(3, "br-ccc");
        PublicKey[] keys = [s_low.Member.IdentityKey, s_high.Member.IdentityKey];
        FoundingMachine machine = Machine(s_low, s_plan with { FounderKeys = keys }, s_now);
        machine.Step(new FoundingInput.CandidateUp(stranger));
        machine.Step(From(stranger, Asked(s_plan, s_now)));
        machine.Step(From(stranger, new FoundingBusy(Digest.Of([1]))));
        FoundingMachine alone = Machine(stranger, s_plan with { Founders = 1 }, s_now);
        alone.Step(new FoundingInput.Tick(s_now));
        machine.Step(From(stranger, alone.Record.Held!));
        machine.Step(new FoundingInput.Tick(s_now));
        FoundingStatus.Waiting waiting = Assert.IsType<FoundingStatus.Waiting>(machine.Status);
        Assert.Contains("founderKeys", Assert.Single(waiting.Apart).Why, StringComparison.Ordinal);

        GenesisDraft draft = new("nordeste", [s_low, stranger], Rules.Default, s_now, false);
        DraftSigned signed = new(
            draft,
            stranger.Member.Company,
            FoundingSimulation.Sign(stranger.Member.IdentityKey, draft.SignedMessage()));
        Assert.Single(machine.Step(From(stranger, signed)).OfType<FoundingEffect.Declined>());

        machine.Step(new FoundingInput.CandidateUp(s_high));
        machine.Step(From(s_high, Asked(s_plan, s_now)));
        machine.Step(new FoundingInput.Tick(s_now));
        Assert.Equal([s_low, s_high], machine.Record.Bound!.Founders);
    }

    [Fact]
    public void The_operator_can_forget_a_network_that_others_made_up()
    {
        FoundingMachine alone = Machine(s_low, s_plan with { Founders = 1 }, s_now);
        alone.Step(new FoundingInput.Tick(s_now));
        FoundingMachine machine = Machine(s_high, s_plan, s_now);
        machine.Step(From(s_low, alone.Record.Held!));
        Assert.IsType<FoundingStatus.MustJoin>(machine.Status);
        machine.Step(new FoundingInput.OperatorAbandons());
        Assert.IsType<FoundingStatus.Waiting>(machine.Status);
    }
}
