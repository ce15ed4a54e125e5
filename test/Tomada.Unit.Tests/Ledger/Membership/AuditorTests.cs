using System.Text.Json;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Membership;

public class AuditorTests
{
    private static readonly Auditor s_one = new("Ipê", Key("one"));
    private static readonly Auditor s_two = new("Jatobá", Key("two"));

    [Fact]
    public void Votes_for_the_same_auditors_count_together_in_any_order()
    {
        LedgerWorld world = Empty();
        Rules next = world.State.Rules with { Version = 2, RestrictedAudit = true };

        world.Submit(A, new SetRules(next with { Auditors = Auditors.Of([s_one, s_two]) }));
        world.Submit(B, new SetRules(next with { Auditors = Auditors.Of([s_one]) }));
        Assert.Null(world.State.Rules.RestrictedAudit);

        world.Submit(C, new SetRules(next with { Auditors = Auditors.Of([s_two, s_one]) }));
        Assert.True(world.State.Rules.RestrictedAudit);
        Assert.Equal(2, world.State.Rules.Auditors!.All.Length);
    }

    [Fact]
    public void False_and_absent_are_the_same_vote()
    {
        LedgerWorld world = Empty(Rules.Default with { RestrictedAudit = true });
        world.Submit(A, new SetRules(Rules.Default with { Version = 2, RestrictedAudit = false }));
        world.Submit(B, new SetRules(Rules.Default with { Version = 2 }));
        world.AppendAt(world.State.NextDeadline!.Value);
        Assert.Null(world.State.Rules.RestrictedAudit);
    }

    [Fact]
    public void Edition_2_admits_neither_rule()
    {
        Edition second = new(2);
        Assert.False(second.Reads(new SetRules(Rules.Default with { RestrictedAudit = true })));
        Assert.False(
            second.Reads(new SetRules(Rules.Default with { Auditors = Auditors.Of([s_one]) })));
    }

    [Theory]
    [InlineData("a", '1', "b", '2', true)]
    [InlineData("a", '2', "b", '1', false)]
    [InlineData("a", '1', "b", '1', false)]
    [InlineData("a", '1', "a", '2', false)]
    public void A_list_has_one_form(
        string name, char key, string other, char otherKey, bool isValid)
    {
        JsonElement json = JsonElement.Parse($$"""
            [{"name": "{{name}}", "key": "{{new string(key, 64)}}"},
             {"name": "{{other}}", "key": "{{new string(otherKey, 64)}}"}]
            """);
        Assert.Equal(isValid, Auditors.Codec.TryReadJson(json, out _, out _));
    }
}
