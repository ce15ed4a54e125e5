using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Cards;

/// <summary>Defines <c>tomada card list</c>.</summary>
internal static class ListCards
{
    private const string Help =
        """
        List the company's cards.

        IDs are masked, because an ID is enough to copy a card. The table shows the last valid day.
        It has up to 1,000 cards, and --json prints all of them.

        Example: tomada card list --data aratu --driver ana
        """;

    private const int LabelWidth = 24;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> showIds = new("--show-ids") { Description = "Print the IDs in full." };
        Option<long> after = new("--after")
        {
            Description = "List only cards with a higher number. Default: 0.",
        };
        Option<bool> json = CardOutput.Json();
        Command command = new("list", Help) { data };
        CardSelector selector = new(command);
        command.Add(showIds);
        command.Add(after);
        command.Add(json);
        command.SetAction(async (parsed, stop) =>
        {
            ListCardsRequest request =
                new(selector.Read(parsed), parsed.GetValue(after), parsed.GetValue(showIds));
            using ControlClient control = parsed.OpenControl(data);
            CardPageAnswer page = await control.CardsAsync(request, stop);
            if (parsed.GetValue(json))
            {
                await WriteJsonAsync(control, request, page, stop);
            }
            else
            {
                WriteTable(page);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Prints an array with one card on each line, page by page.</summary>
    private static async Task WriteJsonAsync(
        ControlClient control, ListCardsRequest request, CardPageAnswer page,
        CancellationToken stop)
    {
        string separator = "\n";
        Console.Write("[");
        while (true)
        {
            if (page.Cards.Length > 0)
            {
                Console.Write(separator + string.Join(",\n", page.Cards.Select(
                    card => JsonSerializer.Serialize(card, ControlJson.Default.OwnCardAnswer))));
                separator = ",\n";
            }

            if (page.After is not { } after)
            {
                Console.WriteLine("\n]");
                return;
            }

            page = await control.CardsAsync(request with { After = after }, stop);
        }
    }

    private static void WriteTable(CardPageAnswer page)
    {
        if (page.Cards.Length == 0)
        {
            Console.WriteLine("No cards found. Register one with 'tomada card add'.");
            return;
        }

        CardOutput.WriteTable(
            ["number", "id", "status", "expires", "offline", "driver", "label"],
            page.Cards.Select(RowOf));
        if (page.After is { } after)
        {
            Console.WriteLine($"There are more cards. Continue with --after {after}.");
        }
    }

    private static string[] RowOf(OwnCardAnswer card) =>
    [
        $"{card.Number}",
        card.Id,
        CardOutput.Words(card.Status),
        card.ExpiresAt is { } end ? Display.Day(new(end.ToUnixTimeMilliseconds() - 1)) : "never",
        card.Whitelist == "NEVER" ? "no" : "yes",
        card.Driver ?? "",
        card.Label is { Length: > LabelWidth } label
            ? label[..(LabelWidth - 1)] + "…"
            : card.Label ?? "",
    ];
}
