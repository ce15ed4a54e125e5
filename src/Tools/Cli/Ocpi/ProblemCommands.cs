using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines <c>tomada ocpi problems</c> and <c>tomada ocpi resolve</c>.</summary>
internal static class ProblemCommands
{
    private const string ProblemsHelp =
        """
        List what needs attention in the OCPI connections.

        Problems with the same cause are grouped. Many disappear once the backend sends a corrected
        object. Close the others with 'tomada ocpi resolve'.

        Example: tomada ocpi problems --data aratu
        """;

    private const string ResolveHelp =
        """
        Resolve OCPI problems with one of their actions.

        'tomada ocpi problems' shows each problem's number and actions.

        Example: tomada ocpi resolve --data aratu dismiss 12 13
        """;

    private const int ShownPerGroupMax = 10;

    public static Command Problems()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<string> connection =
            new("--connection") { Description = "Only this connection's. Default: all." };
        Option<string> kind = new("--kind") { Description = "Only this kind. Default: all." };
        Option<bool> all = new("--all")
        {
            Description = $"Show more than {ShownPerGroupMax} problems of each group.",
        };
        Option<bool> json = ConnectionOutput.Json();
        Command command = new("problems", ProblemsHelp) { data, connection, kind, all, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            List<OcpiProblemAnswer> problems = [];
            while (await control.OcpiProblemsAsync(
                parsed.GetValue(connection), parsed.GetValue(kind),
                problems.LastOrDefault()?.Number ?? 0, stop) is [_, ..] page)
            {
                problems.AddRange(page);
            }

            if (parsed.GetValue(json))
            {
                Console.WriteLine(JsonSerializer.Serialize(
                    [.. problems], ControlJson.Default.OcpiProblemAnswerArray));
            }
            else
            {
                Write(problems, parsed.GetValue(all) ? int.MaxValue : ShownPerGroupMax);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Resolve()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> action = new("action") { Description = "The action, such as dismiss." };
        Argument<long[]> numbers = new("numbers")
        {
            Description = "The problems' numbers.",
            Arity = ArgumentArity.OneOrMore,
        };
        Command command = new("resolve", ResolveHelp) { action, numbers, data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            foreach (long number in parsed.GetRequiredValue(numbers))
            {
                OcpiProblemAnswer problem = await control.ResolveOcpiProblemAsync(
                    number, parsed.GetRequiredValue(action), stop);
                TextLayout.WriteLine($"Resolved problem {number} ({problem.Kind} {problem.Key}).");
            }

            if (parsed.GetRequiredValue(action) == "separate")
            {
                TextLayout.WriteLine("Find the new session with 'tomada session list --review'.");
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Write(List<OcpiProblemAnswer> problems, int shownMax)
    {
        foreach (IGrouping<string, OcpiProblemAnswer> group in problems
            .OrderByDescending(each => each.AboutMoney)
            .GroupBy(each => $"{each.Connection}: {each.Kind} {each.Group}".TrimEnd()))
        {
            TextLayout.WriteLine(group.Key);
            foreach (OcpiProblemAnswer each in group.Take(shownMax))
            {
                TextLayout.WriteLine(
                    $"{each.Key}: {each.Text} Actions: {string.Join(", ", each.Actions)}.",
                    $"  {each.Number,4}  ");
            }

            if (group.Count() - shownMax is > 0 and var more)
            {
                Console.WriteLine($"        {more} more; --all shows them.");
            }

            Console.WriteLine();
        }

        Console.WriteLine(
            problems is [] ? "No problems." : $"{Display.Count(problems.Count, "problem")}.");
    }
}
