using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Cards;

/// <summary>Defines <c>tomada card</c>, and its commands that change single cards.</summary>
internal static class CardCommand
{
    private const string AddHelp =
        """
        Register a driver's card.

        The card works at once at your own charging stations, and within seconds at those of the
        members that get your card list.

        Example: tomada card add --data aratu 04:A2:2B:7A:11:5C:80 --driver ana --label 1001
        """;

    private const string BlockHelp =
        """
        Block cards and stop their running sessions.

        Select cards by ID, or by one of the options. You pay for offline sessions until a CPO
        acknowledges the block, and for 24 hours at most.

        Example: tomada card block --data aratu --label 1001
        """;

    private const string UnblockHelp =
        """
        Let blocked cards charge again.

        Select cards by ID, or by one of the options.

        Example: tomada card unblock --data aratu --number 1
        """;

    private const string RemoveHelp =
        """
        Remove cards from this node and from every CPO's list.

        Select cards by ID, or by one of the options. Running sessions are stopped. Block a lost
        card instead of removing it, so that stations report it as blocked.

        Example: tomada card remove --data aratu --driver ana
        """;

    private const int NumbersShownMax = 8;

    public static Command Create() => new("card", "Register, block and share drivers' RFID cards.")
    {
        Add(),
        ImportCards.Create(),
        ListCards.Create(),
        Change("block", BlockHelp, "Blocked", control => control.BlockCardsAsync),
        Change("unblock", UnblockHelp, "Unblocked", control => control.UnblockCardsAsync),
        Change("remove", RemoveHelp, "Removed", control => control.RemoveCardsAsync),
        CardSharing.Share(),
        CardSharing.Status(),
    };

    private static Command Add()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> id = new("id") { Description = CardSelector.IdHelp };
        Option<string> type = Text(
            "--type", "The kind of card: rfid, app-user, ad-hoc-user or other. Default: rfid.");
        Option<string> label = Text(
            "--label", "A name for staff, or the number printed on the card. Default: none.");
        Option<string> driver = Text(
            "--driver",
            "The ID of the holder's car device. The card then opens that driver's reservations. "
            + "Default: none.");
        Option<string> expires = Text(
            "--expires",
            "The last valid day in the node's time zone, as YYYY-MM-DD, or a time in ISO 8601. "
            + "Default: never.");
        Option<string> whitelist = Text(
            "--whitelist",
            "allowed-offline lets a CPO accept the card while your node is unreachable, and never "
            + "does not. Default: allowed-offline.");
        Option<bool> replace = new("--replace")
        {
            Description = "Change a card that is already registered. It keeps the values that "
                + "you omit, and '' restores a default.",
        };
        Command command = new("add", AddHelp)
        {
            data, id, driver, label, expires, whitelist, type, replace,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            OwnCardAnswer card = await control.AddCardAsync(
                new AddCardRequest(
                    parsed.GetRequiredValue(id), parsed.GetValue(type), parsed.GetValue(label),
                    parsed.GetValue(driver), parsed.GetValue(expires), parsed.GetValue(whitelist),
                    parsed.GetValue(replace)),
                stop);
            Console.WriteLine(
                $"Registered card {card.Number} ({card.Id})"
                + (card.Driver is null ? "." : $" for {card.Driver}.")
                + (card.Status == "VALID" ? "" : $" It is {CardOutput.Words(card.Status)}."));
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Change(
        string name, string help, string done,
        Func<ControlClient, Func<CardsRequest, CancellationToken, Task<ChangedCardsAnswer>>> send)
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new(name, help) { data };
        CardSelector selector = new(command);
        command.SetAction(async (parsed, stop) =>
        {
            CardsRequest selection = selector.Read(parsed) ?? throw UserException.Usage(
                "No card is selected. Give its ID, --number, --label or --driver.");
            using ControlClient control = parsed.OpenControl(data);
            long[] numbers = (await send(control)(selection, stop)).Numbers;
            Console.WriteLine(numbers.Length switch
            {
                1 => $"{done} card {numbers[0]}.",
                <= NumbersShownMax => $"{done} cards {string.Join(", ", numbers)}.",
                _ => $"{done} {numbers.Length} cards.",
            });
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Option<string> Text(string name, string description) =>
        new(name) { Description = description };
}
