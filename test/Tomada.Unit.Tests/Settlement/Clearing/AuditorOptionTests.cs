using Tomada.Cli.Clearing;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Settlement.Tests.Clearing;

public class AuditorOptionTests
{
    private static readonly string s_key = new('a', 64);
    private static readonly string s_nextKey = new('b', 64);
    private static readonly Rules s_rules =
        AuditorOptions.Apply(Rules.Default, [$"ipe={s_key}"], []);

    [Fact]
    public void The_printed_options_repeat_a_vote_that_replaces_a_key()
    {
        Rules asked = AuditorOptions.Apply(s_rules, [$"ipe={s_nextKey}"], ["ipe"]);

        Assert.Equal(
            ["--remove-auditor ipe", $"--add-auditor ipe={s_nextKey}"],
            AuditorOptions.Between(s_rules, asked).Select(each => each.Replace("'", "")));
        Assert.Equal(s_rules, AuditorOptions.Apply(s_rules, [$"ipe={s_key}"], []));
        Assert.Equal(Rules.Default, AuditorOptions.Apply(s_rules, [], ["ipe"]));
    }

    [Fact]
    public void Invalid_duplicate_unknown_and_too_many_auditors_are_rejected()
    {
        string[][] added =
        [
            [s_nextKey], [$"={s_nextKey}"], ["x=12"], [$"{new string('é', 33)}={s_nextKey}"],
            [$"ipe={s_nextKey}"], [$"other={s_key}"], [$"NAME={s_nextKey}"],
            [.. Enumerable.Range(1, LedgerLimits.AuditorsMax).Select(each => $"{each}={each:x64}")],
        ];
        Assert.All(added, each =>
            Assert.Throws<UserException>(() => AuditorOptions.Apply(s_rules, each, [])));
        Assert.Throws<UserException>(() => AuditorOptions.Apply(s_rules, [], ["nobody"]));
    }
}
