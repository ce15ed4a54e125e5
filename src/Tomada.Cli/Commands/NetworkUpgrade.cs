using System.CommandLine;
using System.Text.Json.Nodes;
using Spectre.Console;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary>
/// <c>tomada network upgrade</c>: who could follow the next edition of the rules, and the vote.
/// </summary>
internal static class NetworkUpgrade
{
    private const string Description =
        """
        Shows what each member's program can do, and votes for the next edition of the rules.

        It does not vote while a member would be left behind: one whose program does not know that
        edition, or that this node has not heard. When a quorum has voted, the edition is raised.

        Examples:
          tomada network upgrade --data aratu --dry-run     only shows who is ready
          tomada network upgrade --data aratu               votes when everybody is

        Exit codes: 0 voted, or nothing to vote for; 1 a member would be left behind, or the vote
        was refused.
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> look = new("--dry-run") { Description = "Shows who is ready; no vote." };
        Option<bool> force = new("--force")
        {
            Description = "Votes although a member would be left behind. Its node stops taking "
                + "part until its program is updated.",
        };
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also writes how it stands afterwards to this file, for programs.",
        };
        Command command = new("upgrade", Description) { data, look, force, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            int ended = await RunAsync(
                control, parsed.GetValue(look), parsed.GetValue(force), stop);
            if (parsed.GetValue(json) is { } file)
            {
                await JsonFile.WriteAsync(
                    file, await AskAsync(control, stop), ControlJson.Default.UpgradeAnswer, stop);
            }

            return ended;
        });
        return command;
    }

    /// <summary>The edition in force, in words for <c>tomada network status</c>.</summary>
    public static string Describe(UpgradeAnswer upgrade) => upgrade.Next is null
        ? $"{upgrade.Edition}"
        : $"{upgrade.Edition}; {upgrade.Next} can be voted for, see 'tomada network upgrade'";

    private static async Task<int> RunAsync(
        ControlClient control, bool isLook, bool isForced, CancellationToken stop)
    {
        UpgradeAnswer before = await AskAsync(control, stop);
        Show(before);
        string behind = string.Join(", ", before.LeftBehind.Select(each => each.Company));
        if (before.Next is not { } next)
        {
            string from = before.From is { } block ? $" from block {block} on" : "";
            Console.WriteLine(behind.Length > 0
                ? $"The network follows edition {before.Edition}{from}. Programs that are too old "
                    + $"for it, or were not heard: {behind}."
                : $"The network follows edition {before.Edition}{from}, the newest that this "
                    + "program knows.");
            return behind.Length > 0 ? ExitCodes.Failed : ExitCodes.Passed;
        }

        if (behind.Length > 0)
        {
            Console.WriteLine($"Edition {next} would leave behind: {behind}.");
            if (!isForced)
            {
                Console.WriteLine(
                    "No vote: let them update their programs and be connected first, or vote with "
                    + "--force.");
                return ExitCodes.Failed;
            }
        }

        if (isLook)
        {
            string voters =
                before.Votes.Length == 0 ? "" : $" ({string.Join(", ", before.Votes)})";
            Console.WriteLine($"Everybody could follow edition {next}. Nothing was voted.");
            Console.WriteLine(
                $"{before.Votes.Length} of {before.VotesNeeded} votes so far{voters}.");
            return ExitCodes.Passed;
        }

        return await VoteAsync(control, before, next, isForced, stop);
    }

    private static async Task<int> VoteAsync(
        ControlClient control, UpgradeAnswer before, int next, bool isForced,
        CancellationToken stop)
    {
        string self = (await control.NetworkAsync(stop)).Self;
        if (!before.Votes.Contains(self))
        {
            SubmitAnswer vote = await control.ChangeAsync(
                "upgrade", new JsonObject { ["force"] = isForced }, stop);
            Console.WriteLine($"vote: {vote.Explanation}");
            if (vote.Outcome != "Applied")
            {
                return ExitCodes.Failed;
            }
        }

        UpgradeAnswer after = await AskAsync(control, stop);
        Console.WriteLine(after.Edition < next
            ? $"{after.Votes.Length} of {after.VotesNeeded} votes for edition {next}; it waits for "
                + "other members to vote."
            : $"Edition {next} is raised: blocks from {after.From} on follow it.");
        return ExitCodes.Passed;
    }

    private static async Task<UpgradeAnswer> AskAsync(
        ControlClient control, CancellationToken stop) =>
        (await control.NetworkAsync(stop)).Upgrade ?? throw UserException.Failed(
            "the node has not entered its network yet, or runs a program without editions");

    private static void Show(UpgradeAnswer upgrade)
    {
        Table table = new Table().Border(TableBorder.None)
            .AddColumns("member", "edition", "program", "heard");
        foreach (MemberProgramAnswer each in upgrade.Members)
        {
            table.AddRow(
                new Text(each.Company),
                new Text(each.Edition is { } edition ? $"{edition}" : "?"),
                new Text(each.Version.Length > 0 ? each.Version : "?"),
                new Text(Heard(each)));
        }

        AnsiConsole.Write(table);
    }

    private static string Heard(MemberProgramAnswer member) => member switch
    {
        { Edition: null } => "not since this node started",
        { At: null } => "this node",
        { Connected: true } => $"connected since {member.At:u}",
        _ => $"last at {member.At:u}",
    };
}
