using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Cards;

/// <summary>Defines <c>tomada card share</c> and <c>tomada card status</c>.</summary>
internal static class CardSharing
{
    private const string ShareHelp =
        """
        Choose the members that get your card list.

        By default, all members that have a charging station get it. The choice replaces the
        previous one. A member that you leave out erases the list, and your cards stop working at
        its charging stations.

        Examples:
          tomada card share --data aratu br-bbb br-ccc
          tomada card share --data aratu --all
        """;

    private const string StatusHelp =
        """
        Show the card lists that you exchange with each member.

        Shows how many cards each copy has, how many changes are not yet acknowledged, and the
        card IDs that two companies claim.

        Example: tomada card status --data aratu
        """;

    public static Command Share()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string[]> companies = new("companies") { Description = "The members' IDs." };
        Option<bool> all = new("--all")
        {
            Description = "Share with every member, as soon as it has a charging station.",
        };
        Option<bool> none = new("--none") { Description = "Share with no member." };
        Command command = new("share", ShareHelp) { data, companies, all, none };
        command.SetAction(async (parsed, stop) =>
        {
            string[] named = parsed.GetValue(companies) ?? [];
            bool[] choices = [named.Length > 0, parsed.GetValue(all), parsed.GetValue(none)];
            if (choices.Count(isChosen => isChosen) != 1)
            {
                throw UserException.Usage(
                    "Give exactly one of the members' IDs, --all and --none.");
            }

            using ControlClient control = parsed.OpenControl(data);
            WriteSummary(await control.ShareCardsAsync(
                parsed.GetValue(all) ? new(All: true) : new(Companies: named), stop));
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Status()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> json = CardOutput.Json();
        Command command = new("status", StatusHelp) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            CardStatusAnswer status = await control.CardStatusAsync(stop);
            if (parsed.GetValue(json))
            {
                Console.WriteLine(
                    JsonSerializer.Serialize(status, ControlJson.Default.CardStatusAnswer));
                return ExitCodes.Passed;
            }

            WriteSummary(status);
            WriteMembers(status.Members);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static void WriteSummary(CardStatusAnswer status)
    {
        string members = status.SharedWith switch
        {
            null => "all members that have a charging station",
            [] => "no member",
            var some => string.Join(", ", some),
        };
        Console.WriteLine(
            $"You have {Display.Count(status.Cards, "card")}, shared with {members}.");
    }

    private static void WriteMembers(MemberCardsAnswer[] members)
    {
        if (members.Length == 0)
        {
            return;
        }

        Console.WriteLine();
        CardOutput.WriteTable(
            ["sent to", "state", "cards", "pending", "conflicts", "confirmed"],
            members.Select(each => new[]
            {
                each.Company, CardOutput.Words(each.Sent.State), $"{each.Sent.Cards}",
                $"{each.Sent.Pending}", $"{each.Sent.ConflictCount}", Time(each.Sent.ConfirmedAt),
            }));
        Console.WriteLine();
        CardOutput.WriteTable(
            ["received from", "state", "cards", "conflicts", "confirmed"],
            members.Select(each => new[]
            {
                each.Company, StateOf(each.Received), $"{each.Received?.Cards}",
                $"{each.Received?.ConflictCount}", Time(each.Received?.ConfirmedAt),
            }));
        if (members.SelectMany(ConflictsOf).ToArray() is [_, ..] conflicts)
        {
            Console.WriteLine($"\n{string.Join('\n', conflicts)}");
        }
    }

    private static IEnumerable<string> ConflictsOf(MemberCardsAnswer member) =>
    [
        .. member.Sent.Conflicts.Select(each =>
            $"At {member.Company}, another company also lists your card {each.Number} ({each.Id}). "
            + (each.Stands ? "Your claim stands." : "The other claim stands.")),
        .. (member.Received?.Conflicts ?? []).Select(each =>
            $"Here, {member.Company} and another company list {each.Id}. "
            + $"The claim of {each.Holder} stands."),
    ];

    private static string StateOf(ReceivedCardsAnswer? list) => list switch
    {
        null => "no list",
        { ConfirmedAt: null } => "receiving",
        { IsFresh: true } => "fresh",
        _ => "stale",
    };

    private static string Time(DateTimeOffset? time) => time is { } at ? Display.Time(at) : "";
}
