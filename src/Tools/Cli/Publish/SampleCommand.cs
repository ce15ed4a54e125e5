using System.CommandLine;
using Tomada.Api;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary><c>tomada company sample</c>: prints an example file.</summary>
internal static class SampleCommand
{
    private static readonly string s_help =
        $"""
        Print an example file to edit and publish.

        The commands read the file as it is, including its comments. With --data, it contains your
        company's ID and your node's addresses.

        {string.Join('\n', Samples.Kinds.Select(each => $"  {each.Name,-10}{each.What}"))}

        Example:
          tomada company sample location --data aratu > location.json
          tomada company put-location location.json --data aratu
        """;

    public static Command Create()
    {
        Argument<string> kind =
            new("kind") { Description = "The kind of file. site is another word for location." };
        kind.AcceptOnlyFromAmong([.. Samples.Kinds.Select(each => each.Name), "site"]);
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "The company's data directory. Default: example values for br-aaa.",
        };
        Option<PublicKey?> key = new("--key")
        {
            Description =
                "For an evse: the charging station's public key, from 'tomada station key'.",
            CustomParser = result =>
                OptionValue.Parse<PublicKey?>(result, text => new PublicKey(Digest.Parse(text))),
        };
        Option<string?> secret = new("--secret")
        {
            Description =
                "For a car or stations: the secret from 'tomada company add-device'.",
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

/// <summary>The values that go into a sample.</summary>
/// <param name="Company">The company's ID.</param>
/// <param name="Data">Its data directory, as it is written in commands.</param>
/// <param name="Broker">Where its devices connect.</param>
/// <param name="Key">The public key of an EVSE's station.</param>
/// <param name="Secret">A device's secret.</param>
/// <param name="Now">The start of an offer.</param>
internal sealed record SampleValues(
    string Company, string Data, string Broker, string Key, string Secret, Timestamp Now)
{
    /// <summary>Is rejected as a key or secret, and points to the comment above it.</summary>
    private const string Missing = "see above";

    /// <exception cref="UserException">The directory has no configuration.</exception>
    public static SampleValues Of(
        string? data, PublicKey? key, string? secret, TimeProvider wall)
    {
        (string company, string broker) = ("br-aaa", "127.0.0.1:1883");
        if (data is not null)
        {
            NodeConfig config = NodeConfig.Load(data);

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
