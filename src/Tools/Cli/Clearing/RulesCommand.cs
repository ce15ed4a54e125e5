using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company set-rules</c>: shows the network rules and votes on them.</summary>
internal static class RulesCommand
{
    private const string KeepsRestriction = "keeping the audit restricted";

    private const string Help =
        """
        Show the network rules, or vote to change them.

        Without options, it shows the current rules and the open votes. With options, it votes for
        the current rules with those changes. They take effect when a quorum of members has voted
        for exactly the same rules. Each member has one vote, so a new vote replaces your earlier
        one. To raise the edition, use 'tomada network upgrade'. A vote expires after 30 days, and
        a restricted audit ends only after the key delay.

        A duration is a whole number with the unit s, m, h or d. A rule that you omit keeps its
        current value.

        Examples:
          tomada company set-rules --data aratu
          tomada company set-rules --period 1d --payment-time 5d --data aratu
          tomada company set-rules --calendar-months America/Sao_Paulo --period off --data aratu
          tomada company set-rules --restricted-audit on --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string?> file = new("file")
        {
            Description = "A JSON file with all rules, instead of options; - reads standard input.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Command command = new("set-rules", Help) { file, data };
        foreach (RuleOption rule in RuleOption.All)
        {
            command.Add(new Option<string?>(rule.Name)
            {
                Description = $"{rule.Help}: {rule.Range}.",
                HelpName = rule.ValueName,
            });
        }

        Array.ForEach(AuditorOptions.Create(), command.Add);
        command.SetAction((parsed, stop) =>
            RunAsync(parsed, parsed.GetValue(file), parsed.GetRequiredValue(data).FullName, stop));
        return command;
    }

    private static async Task<int> RunAsync(
        ParseResult parsed, string? file, string folder, CancellationToken stop)
    {
        RuleOption[] given =
            [.. RuleOption.All.Where(each => parsed.GetValue<string?>(each.Name) is not null)];
        string[] added = parsed.GetValue<string[]>(AuditorOptions.Add) ?? [];
        string[] removed = parsed.GetValue<string[]>(AuditorOptions.Remove) ?? [];
        string? option = given.FirstOrDefault()?.Name
            ?? (added.Length + removed.Length > 0 ? AuditorOptions.Add : null);
        if (file is not null && option is not null)
        {
            throw Typed.Error($"use either the file '{file}' or options such as {option}");
        }

        SetRules? vote = file is null
            ? null
            : Content.Read(file, content => Content.Read(content, file, SetRules.Codec));
        using ControlClient control = ControlClient.Open(folder);
        CompanyNode node = await CompanyNode.ReadAsync(control, stop);
        Poll poll = await Poll.ReadAsync(node);
        if (vote is null)
        {
            if (option is null)
            {
                Screen.Write(string.Join('\n', Show(poll, node.Names)));
                return ExitCodes.Passed;
            }

            Rules asked = given.Aggregate(
                AuditorOptions.Apply(poll.Current, added, removed),
                (rules, each) => each.Apply(rules, parsed.GetValue<string>(each.Name)!));
            // A vote for unchanged rules withdraws an earlier vote, or keeps the audit restricted.
            if (asked == poll.Current && poll.PublicAuditAt is null
                && !poll.Open.Any(each => each.Voters.Contains(node.Self)))
            {
                Console.WriteLine("The rules already have these values, so no vote is needed.");
                return ExitCodes.Passed;
            }

            // The node keeps these two rules and the auditors unless a vote ends them explicitly.
            vote = new SetRules(asked with
            {
                Version = asked.Version + 1,
                Edition = null,
                RestrictedAudit = asked.RestrictedAudit ?? Off(poll.Current.RestrictedAudit),
                ReverseCharge = asked.ReverseCharge ?? Off(poll.Current.ReverseCharge),
            });
        }

        SubmitAnswer answer = removed.Length > 0 && vote.Rules.Auditors is null
            ? await control.SubmitWithoutAuditorsAsync(vote, stop)
            : await control.SubmitAsync(vote, stop);
        return await Content.ReportAsync(answer, vote, () => DescribeAsync(vote.Rules, node));

        static bool? Off(bool? current) => current == true ? false : null;
    }

    private static IEnumerable<string> Show(Poll poll, CompanyNames names)
    {
        yield return
            $"Network rules, version {poll.Current.Version} ({Edition.Of(poll.Current)}):";
        int width = RuleOption.All.Max(each => each.Name.Length);
        foreach (RuleOption rule in RuleOption.All)
        {
            yield return $"  {rule.Name.PadRight(width)}  {rule.Show(poll.Current)}";
        }

        foreach (Auditor auditor in AuditorOptions.Of(poll.Current))
        {
            yield return $"  auditor {auditor.Name}: {auditor.Key}";
        }

        yield return DescribePublicAudit(poll);
        Proposal[] open =
        [
            .. poll.Open.Where(each =>
                poll.PublicAuditAt is not null || Changes(poll.Current, each.Rules) != ""),
        ];
        yield return open.Length == 0 ? "There are no open votes." : "Open votes:";
        foreach ((Rules rules, CompanyId[] voters) in open)
        {
            string changes = Changes(poll.Current, rules) is [_, ..] some ? some : KeepsRestriction;
            yield return $"  {names.List(voters)} voted for {changes}.";
            yield return $"    {HowToAgree(poll, rules, voters.Length)}"
                .Replace("\n", "\n    ", StringComparison.Ordinal);
        }
    }

    private static async Task<string> DescribeAsync(Rules asked, CompanyNode node)
    {
        Poll poll = await Poll.ReadAsync(node);
        if (poll.Open.FirstOrDefault(each => each.Voters.Contains(node.Self)) is not { } own)
        {
            return $"Your vote completed the quorum. Version {asked.Version} of the rules is now "
                + $"in force.{DescribePublicAudit(poll).TrimEnd()}";
        }

        string changes = Changes(poll.Current, own.Rules);
        changes = changes == "" && poll.PublicAuditAt is not null ? KeepsRestriction : changes;
        return changes == ""
            ? "You voted to keep the current rules. This replaces your earlier vote."
            : $"You voted for {changes}.\n"
                + AuditorOptions.WarnOfOtherNames(
                    poll.Current, own.Rules, poll.Open.Select(each => each.Rules))
                + HowToAgree(poll, own.Rules, own.Voters.Length);
    }

    private static string DescribePublicAudit(Poll poll) => poll.PublicAuditAt is { } at
        ? $"\nThe audit stays restricted until {Display.Time(at)}, and the whole history then "
            + "becomes public. To prevent that, a quorum must vote for --restricted-audit on.\n"
        : "";

    private static string Changes(Rules current, Rules asked) => string.Join(", ", [
        .. Edition.Of(asked) == Edition.Of(current) ? [] : (string[])[$"{Edition.Of(asked)}"],
        .. from rule in Changed(current, asked)
           select $"{rule.Name[2..]} {rule.Show(asked)} (now {rule.Show(current)})",
        .. AuditorOptions.Between(current, asked).Select(each => each[2..]),
    ]);

    private static string HowToAgree(Poll poll, Rules asked, int votes)
    {
        string missing = VoteOptions.MoreNeeded(poll.VotesNeeded - votes);
        string options = string.Concat(
            Changed(poll.Current, asked).Select(each => $"{each.Name} {each.Show(asked)} "));

        if (poll.PublicAuditAt is not null && asked.RestrictedAudit == true)
        {
            options += "--restricted-audit on ";
        }

        // A key gets its own line, because a wrapped command cannot be pasted.
        string auditors = string.Concat(
            AuditorOptions.Between(poll.Current, asked).Select(each => $" \\\n    {each}"));
        if (Edition.Of(asked) == Edition.Of(poll.Current))
        {
            return $"{missing} To cast the same vote, run:\n"
                + $"  tomada company set-rules {options}--data DIR{auditors}";
        }

        return options + auditors == ""
            ? $"{missing} To cast the same vote, run:\n  tomada network upgrade --data DIR"
            : $"{missing} To cast the same vote, submit the same JSON file.";
    }

    private static IEnumerable<RuleOption> Changed(Rules current, Rules asked) =>
        RuleOption.All.Where(each => each.Show(asked) != each.Show(current));

    private sealed record Proposal(Rules Rules, CompanyId[] Voters);

    private sealed record Poll(
        Rules Current, int VotesNeeded, Proposal[] Open, Timestamp? PublicAuditAt)
    {
        public static async Task<Poll> ReadAsync(CompanyNode node)
        {
            RulesAnswer rules = await node.Control.RulesAsync(node.Stop);
            return new Poll(
                rules.Rules,
                rules.VotesNeeded,
                [
                    .. from each in rules.Asked
                       select new Proposal(each.Rules, [.. each.Votes.Select(CompanyId.Parse)]),
                ],
                rules.PublicAuditAt);
        }
    }
}
