using System.CommandLine;
using System.Text.Json.Nodes;
using Spectre.Console;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary>
/// <c>tomada network upgrade</c>: shows who supports the next edition, and votes for it.
/// </summary>
internal static class NetworkUpgrade
{
    private const string Description =
        """
        Vote for the next edition of the ledger rules.

        An edition is a version of the ledger rules. The command lists the newest edition that
        each member's software supports. It votes only if every member supports the next edition
        and has connected since this node started. A quorum of votes raises the edition, which
        cannot be undone. Charging and billing need edition 4, so repeat it until then.

        Exit codes: 0 voted, or nothing to vote for; 1 a member is not ready, or the vote was
        rejected.

        Examples:
          tomada network upgrade --data aratu --dry-run
          tomada network upgrade --data aratu
        """;

    private const int RestartPollsMax = 600;

    private static readonly TimeSpan s_restartPoll = TimeSpan.FromMilliseconds(200);

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> dryRun =
            new("--dry-run")
            {
                Description = "Show which members are ready, "
            + "without voting."
            };
        Option<bool> force = new("--force")
        {
            Description = "Vote even if a member is not ready. Its node stops taking part until it "
                + "is updated.",
        };
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also write the resulting status to this file as JSON.",
        };
        Command command = new("upgrade", Description) { data, dryRun, force, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            int ended = await RunAsync(
                control, parsed.GetValue(dryRun), parsed.GetValue(force), stop);
            if (parsed.GetValue(json) is { } file)
            {
                await JsonFile.WriteAsync(
                    file, await AskAfterVoteAsync(control, stop),
                    ControlJson.Default.UpgradeAnswer, stop);
            }

            return ended;
        });
        return command;
    }

    /// <summary>Describes the current edition for <c>tomada network status</c>.</summary>
    public static string Describe(UpgradeAnswer upgrade) => upgrade.Next is null
        ? $"{upgrade.Edition}"
        : $"{upgrade.Edition}; edition {upgrade.Next} is available, see 'tomada network upgrade'";

    private static async Task<int> RunAsync(
        ControlClient control, bool isDryRun, bool isForced, CancellationToken stop)
    {
        UpgradeAnswer before = await AskAsync(control, stop);
        Show(before);
        string behind = string.Join(", ", before.LeftBehind.Select(each => each.Company));
        if (before.Next is not { } next)
        {
            string from = before.From is { } block ? $" from block {block}" : "";
            Console.WriteLine(behind.Length > 0
                ? $"The network is on edition {before.Edition}{from}. These members are out of "
                    + $"date or have not connected: {behind}."
                : $"The network is on edition {before.Edition}{from}, the newest that this version "
                    + "supports.");
            return behind.Length > 0 ? ExitCodes.Failed : ExitCodes.Passed;
        }

        if (behind.Length > 0)
        {
            Console.WriteLine($"These members are not ready for edition {next}: {behind}.");
            if (!isForced)
            {
                Console.WriteLine(
                    "No vote was cast. Wait until they have updated and connected, or use "
                    + "--force.");
                return ExitCodes.Failed;
            }
        }

        if (isDryRun)
        {
            string voters =
                before.Votes.Length == 0 ? "" : $" ({string.Join(", ", before.Votes)})";
            Console.WriteLine($"Dry run: no vote was cast for edition {next}.");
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
            Console.WriteLine($"vote: {vote.Message()}");
            if (vote.Outcome != "Applied")
            {
                return ExitCodes.Failed;
            }
        }

        UpgradeAnswer after = await AskAfterVoteAsync(control, stop);
        string from = after.From is { } block ? $" from block {block}" : "";
        Console.WriteLine(after.Edition < next
            ? $"{after.Votes.Length} of {after.VotesNeeded} votes for edition {next}. Waiting for "
                + "other members to vote."
            : $"The network is on edition {next}{from}.");
        return ExitCodes.Passed;
    }

    /// <summary>The node restarts its services when the vote for edition 4 passes.</summary>
    private static async Task<UpgradeAnswer> AskAfterVoteAsync(
        ControlClient control, CancellationToken stop)
    {
        for (int poll = 1; ; poll++)
        {
            try
            {
                return await AskAsync(control, stop);
            }
            catch (UserException) when (poll < RestartPollsMax)
            {
                await Task.Delay(s_restartPoll, stop);
            }
        }
    }

    private static async Task<UpgradeAnswer> AskAsync(
        ControlClient control, CancellationToken stop) =>
        (await control.NetworkAsync(stop)).Upgrade ?? throw UserException.Failed(
            "This node is not in a network yet. Check 'tomada network status'.");

    private static void Show(UpgradeAnswer upgrade)
    {
        Table table = new Table().Border(TableBorder.None)
            .AddColumns("member", "edition", "version", "last seen");
        foreach (MemberProgramAnswer each in upgrade.Members)
        {
            table.AddRow(
                new Text(each.Company),
                new Text(each.Edition is { } edition ? $"{edition}" : "?"),
                new Text(each.Version.Length > 0 ? each.Version : "?"),
                new Text(LastSeen(each)));
        }

        AnsiConsole.Write(table);
    }

    private static string LastSeen(MemberProgramAnswer member) => member switch
    {
        { Edition: null } => "not since this node started",
        { At: null } => "this node",
        { Connected: true, At: { } at } => $"connected since {Display.Time(at)}",
        { At: { } at } => Display.Time(at),
    };
}
