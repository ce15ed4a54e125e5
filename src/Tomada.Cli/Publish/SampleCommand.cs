using System.CommandLine;
using Tomada.Api;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary><c>tomada company sample</c>: a filled file to begin with.</summary>
internal static class SampleCommand
{
    private static readonly string s_help =
        $"""
        Prints a filled example with comments, which the commands read as it is. Change it, and
        publish it. With --data the ids are your company's and the addresses your node's.

        {string.Join('\n', Samples.Kinds.Select(each => $"  {each.Name,-10}{each.What}"))}

        A first charger:
          tomada company sample site --data aratu > site.json
          tomada company put-location --data aratu site.json
          tomada company sample tariff --data aratu > tariff.json
          tomada company put-tariff --data aratu tariff.json
        """;

    public static Command Create()
    {
        Argument<string> kind = new("kind") { Description = "What for." };
        kind.AcceptOnlyFromAmong([.. Samples.Kinds.Select(each => each.Name)]);
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "The company's data directory; default: a company br-aaa of nobody.",
        };
        Option<PublicKey?> key = new("--key")
        {
            Description =
                "Of an evse: its station's public key, which 'tomada station key' shows.",
            CustomParser = result =>
                OptionValue.Parse<PublicKey?>(result, text => new PublicKey(Digest.Parse(text))),
        };
        Option<string?> secret = new("--secret")
        {
            Description =
                "Of a car or a station: what 'tomada company add-device' printed for it.",
        };
        Command command = new("sample", s_help) { kind, data, key, secret };
        command.SetAction(parsed =>
        {
            Console.Write(Samples.Write(
                parsed.GetRequiredValue(kind),
                SampleValues.Of(
                    parsed.GetValue(data)?.FullName,
                    parsed.GetValue(key),
                    parsed.GetValue(secret),
                    TimeProvider.System)));
            return ExitCodes.Passed;
        });
        return command;
    }
}

/// <summary>What is filled in.</summary>
/// <param name="Company">Whose file it is.</param>
/// <param name="Data">Its data directory, as it is written in commands.</param>
/// <param name="Broker">Where its devices connect.</param>
/// <param name="Key">Of an EVSE's station.</param>
/// <param name="Secret">Of a device.</param>
/// <param name="Now">For what holds until some day.</param>
internal sealed record SampleValues(
    string Company, string Data, string Broker, string Key, string Secret, Timestamp Now)
{
    /// <summary>Is refused wherever a key or a secret is wanted, and says what to do.</summary>
    private const string Missing = "see above";

    /// <exception cref="UserException">The directory has no configuration.</exception>
    public static SampleValues Of(
        string? data, PublicKey? key, string? secret, TimeProvider wall)
    {
        (string company, string broker) = ("br-aaa", "127.0.0.1:1883");
        if (data is not null)
        {
            if (!NodeConfig.TryLoad(data, out NodeConfig? config, out string? why))
            {
                throw UserException.Configuration(why);
            }

            company = config.Company.Value;
            broker = NodeEndpoints.TryLoad(data)?.Mqtt ?? config.Mqtt.Listen?.ToString() ?? broker;
        }

        return new SampleValues(
            company,
            data is null ? "DIR" : ShellWord.Of(Path.GetRelativePath(".", data)),
            broker,
            key?.ToString() ?? Missing,
            secret ?? Missing,
            new Timestamp(wall.GetUtcNow().ToUnixTimeMilliseconds()));
    }
}
