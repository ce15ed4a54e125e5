using System.CommandLine;
using System.Text;
using Tomada.Cli.Help;
using Xunit;

namespace Tomada.Tidy.Tests.Reference;

public class CommandReferenceTests
{
    [Fact]
    public void The_command_reference_is_current()
    {
        StringBuilder text = new();
        foreach (CommandGroup group in CommandGroups.Of(Programs.Checkout()))
        {
            text.Append($"## {group.Title}\n\n| Command | Purpose |\n|---|---|\n");
            foreach (Command command in group.Commands)
            {
                string path = HelpText.PathOf(command);
                string link = $"[`{path}`](#{path.Replace(' ', '-')})";
                text.Append($"| {link} | {HelpText.Summary(command)} |\n");
            }

            text.Append('\n');
            foreach (Command command in group.Commands.SelectMany(Programs.Walk))
            {
                string path = HelpText.PathOf(command);
                string level = group.Commands.Contains(command) ? "###" : "####";
                text.Append($"{level} {path}\n\n```text\n{HelpText.Of(command)}```\n\n");
            }
        }

        GeneratedPage.AssertCurrent("docs/reference/commands.md", text.ToString());
    }
}
