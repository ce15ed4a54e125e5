using System.CommandLine;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada car link</c>: signs a driver in on his phone.</summary>
internal static class CarLinkCommand
{
    private const string Kind = "car/";

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<Uri?> page = new("--page")
        {
            Description = "The node's public address as drivers reach it, as "
                + "https://aratu.example; default: the page of tomada.json, or where the node "
                + "listens on this machine.",
            CustomParser = Options.Address,
        };
        Argument<string> car = new("car")
        {
            Description = "car/ and 1 to 40 characters of a-z, 0-9 and '-'.",
            CustomParser = result => OptionValue.Parse(result, NameOf),
        };
        Command command = new("link", """
            Prints a link, and its QR code, that signs a driver in on the page of his company. It is
            good for a day and for one browser; what the car could show before is void then. Into a
            file or a pipe only the link is written.

            Examples:
              tomada car link car/ana --data aratu
              tomada car link car/ana --data aratu --page https://aratu.example
            """)
        {
            data, car, page,
        };
        command.SetAction(async (parsed, stop) =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            Uri node = parsed.GetValue(page) ?? AddressOf(directory);
            Uri link = await MakeAsync(directory, parsed.GetRequiredValue(car), node, stop);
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
                $"'{text}': allowed are car/ and 1 to 40 characters of a-z, 0-9 and '-'.");

    private static Uri AddressOf(string directory) =>
        NodeConfig.TryLoad(directory, out NodeConfig? config, out _) && config.Page is { } page
            ? new Uri(page.ToString())
        : NodeEndpoints.TryLoad(directory) is { Http: { } http }
            ? PageAddress.Of(System.Net.IPEndPoint.Parse(http))
            : throw UserException.Unreachable(
                $"The node of {directory} has no page yet: it is not running, or its network is "
                + $"not formed. See: tomada network status --data {ShellWord.Of(directory)}");

    private static async Task<Uri> MakeAsync(
        string directory, string car, Uri node, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        StatusAnswer status = await control.StatusAsync(stop);
        EnrolAnswer token = await control.TokenAsync("car", car, stop);
        return DriverLink.Of(node, CompanyId.Parse(status.Company), car, token.Secret);
    }
}
