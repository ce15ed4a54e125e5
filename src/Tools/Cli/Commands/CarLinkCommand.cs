using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada car link</c>: creates a sign-in link for the driver app.</summary>
internal static class CarLinkCommand
{
    private const string Kind = "car/";

    private const string Help =
        """
        Print a link that signs a driver in to the driver app.

        The link is valid for a day and for one browser. Opening it replaces the car's previous
        credential. On a terminal, the command also prints the link as a QR code.

        Examples:
          tomada car link --new "Ana Lima" --data aratu
          tomada car link car/ana --data aratu --page https://aratu.example
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<Uri?> page = new("--page")
        {
            Description = "The node's public address as drivers reach it, such as "
                + "https://aratu.example. Default: 'page' in tomada.json, or else the address on "
                + "which the node listens.",
            CustomParser = Options.Address,
        };
        Argument<string?> car = new("car")
        {
            Description = "car/ID, where ID has 1 to 40 characters from a-z, 0-9 and '-'. Required "
                + "unless you use --new.",
            Arity = ArgumentArity.ZeroOrOne,
            CustomParser = result => OptionValue.Parse(result, NameOf),
        };
        Option<string?> name = new("--new")
        {
            HelpName = "name",
            Description = "Add a driver with this name and a random ID. Logs contain IDs, so only "
                + "a name can be erased.",
        };
        Option<bool> sameDriver = DeviceCommand.SameDriver();
        Command command = new("link", Help) { data, car, name, sameDriver, page };
        command.SetAction(async (parsed, stop) =>
        {
            (string? known, string? added) = (parsed.GetValue(car), parsed.GetValue(name));
            if ((known is null) == (added is null))
            {
                throw UserException.Usage("Give either car/ID or --new NAME.");
            }

            (Uri link, string id) = await DriverLink.CreateAsync(
                parsed.GetRequiredValue(data).FullName, added,
                (known, parsed.GetValue(sameDriver)), parsed.GetValue(page), stop);
            if (added is not null)
            {
                Console.Error.WriteLine($"Added the driver as {Kind}{id}.");
            }

            Console.WriteLine(link);
            if (!Console.IsOutputRedirected)
            {
                Console.WriteLine(DriverLink.Draw(link));
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static string NameOf(string text) =>
        text.StartsWith(Kind, StringComparison.Ordinal) && IdRules.IsName(text[Kind.Length..])
            ? text[Kind.Length..]
            : throw new FormatException(
                $"'{text}' is not a car. Use car/NAME, where NAME has 1 to 40 characters from a-z, "
                + "0-9 and '-'.");
}
