using System.CommandLine;
using Tomada.Cli.Commands;
using Tomada.Cli.Help;
using Xunit;

namespace Tomada.Tidy.Tests;

/// <summary>The help fits a terminal, and completion offers what the help lists.</summary>
public class HelpTests
{
    private const int OverviewLinesMax = 55;
    private const int SummaryColumnsMax = 76;

    [Fact]
    public void The_overview_fits_on_one_screen()
    {
        StringWriter output = new();
        Assert.Equal(0, CommandTree.Create().Parse("--help").Invoke(new() { Output = output }));
        Assert.InRange(output.ToString().Count(each => each == '\n'), 30, OverviewLinesMax);
        Assert.Contains("Operate a node:\n  init ", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_overview_starts_with_demo_and_start_and_ends_with_the_exit_codes()
    {
        string help = HelpText.Of(CommandTree.Create());
        Assert.Equal(
            ["demo", "start"],
            help.Split("\n  ").Skip(1).Take(2).Select(row => row.Split(' ')[0]));
        Assert.StartsWith("Exit codes: 0 ", help.Split("\n\n")[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void No_help_is_wider_than_the_terminal() => Faults.AssertNone(
        from command in Programs.Walk(Programs.Checkout())
        from line in HelpText.Of(command).Split('\n')
        where line.Length > HelpText.Columns
        select $"{HelpText.PathOf(command)}: {line}");

    [Fact]
    public void Every_command_starts_with_a_short_sentence() => Faults.AssertNone(
        from command in Programs.Walk(Programs.Checkout()).Skip(1)
        let summary = HelpText.Summary(command)
        where summary.Length > SummaryColumnsMax || !summary.EndsWith('.')
        select $"{HelpText.PathOf(command)}: {summary}");

    [Fact]
    public void Every_option_and_argument_is_described() => Faults.AssertNone(
        from command in Programs.Walk(Programs.Checkout())
        from symbol in HelpText.OptionsOf(command).Concat<Symbol>(command.Arguments)
        where string.IsNullOrWhiteSpace(symbol.Description)
        select $"{HelpText.PathOf(command)} {symbol.Name}");

    [Fact]
    public void In_a_grouped_list_every_command_has_a_group() => Faults.AssertNone(
        from command in Programs.Walk(Programs.Checkout())
        let groups = CommandGroups.Of(command).ToArray()
        where groups.Length > 1
        from rest in groups.Where(each => each.Title == CommandGroups.Rest)
        from other in rest.Commands
        select $"{HelpText.PathOf(other)} is missing in {nameof(CommandGroups)}");

    [Fact]
    public void Help_shows_usage_arguments_options_and_then_examples()
    {
        Command command = new("pay", "Pay a bill.\n\nIt pays once.\n\nExample: tomada pay 3")
        {
            new Argument<int>("bill") { Description = "The bill's number." },
            new Option<DirectoryInfo>("--data") { Description = "The folder.", Required = true },
            new Option<int>("--tries") { Description = "Attempts.", DefaultValueFactory = _ => 3 },
            new Option<string>("--by") { Description = "The method." }
                .AcceptOnlyFromAmong("pix", "sepa"),
            new Option<bool>("--quiet") { Description = "Print nothing." },
        };
        _ = new RootCommand { command };
        Assert.Equal(
            """
            Pay a bill.

            It pays once.

            Usage: tomada pay BILL --data DIR [options]

            Arguments:
              BILL  The bill's number.

            Options:
              --data DIR  The folder.
              --tries N   Attempts. Default: 3.
              --by BY     The method. One of: pix, sepa.
              --quiet     Print nothing.

            Example: tomada pay 3

            """,
            HelpText.Of(command));
    }

    [Theory]
    [InlineData("ne", "network")]
    [InlineData("network st", "status")]
    [InlineData("company put-", "put-location", "put-tariff", "put-ocpi-tariff", "put-evse")]
    [InlineData("network status --d", "--data")]
    [InlineData("rebuild --data aratu --w", "--what")]
    [InlineData("rebuild --what i", "index")]
    [InlineData("rebuild --what = i", "index")]
    [InlineData("completion ", "bash", "fish", "zsh")]
    [InlineData("completion bash ")]
    [InlineData("node --data ")]
    [InlineData("doctor --data network st")]
    public void Completion_offers_what_can_follow(string line, params string[] expected) =>
        Assert.Equivalent(
            expected,
            Completion.Candidates(CommandTree.Create(), line.Split(' '))
                .Select(each => each.Split('\t')[0]).ToArray(),
            strict: true);
}
