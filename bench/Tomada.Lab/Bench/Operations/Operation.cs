using System.CommandLine;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Cli.Commands;

namespace Tomada.Lab.Bench.Operations;

internal enum Interface
{
    Control,
    Public,
    Mqtt,
    Command,
}

/// <summary>A parameter in a route's path or query, or an option of a command.</summary>
internal sealed record Parameter(string Name, bool IsRequired = false, bool IsFlag = false);

/// <summary>Something that a user can call.</summary>
/// <param name="Name">Such as <c>GET cdrs</c>, <c>GET /v1/cdrs</c>, <c>MQTT request-plan</c> or
/// <c>tomada card list</c>.</param>
/// <param name="Interface">Where it is called.</param>
/// <param name="Parameters">What it accepts.</param>
internal sealed partial record Operation(string Name, Interface Interface, Parameter[] Parameters)
{
    /// <summary>The first word of its name.</summary>
    public string Verb => Name[..Name.IndexOf(' ')];

    /// <summary>The rest of its name.</summary>
    public string Path => Name[(Verb.Length + 1)..];

    /// <summary>Reads the OpenAPI documents, the AsyncAPI file and the command tree.</summary>
    public static List<Operation> ListAll() =>
    [
        .. ListRoutes("control.json", Interface.Control),
        .. ListRoutes("public.json", Interface.Public),
        .. SentByDevices().Matches(ReadResource("asyncapi.yaml"))
            .Select(each => new Operation($"MQTT {each.Groups[1]}", Interface.Mqtt, [])),
        .. CommandTree.Create().Subcommands.SelectMany(each => ListCommands("tomada", each)),
    ];

    public static string ReadResource(string name)
    {
        using StreamReader text = new(typeof(Operation).Assembly.GetManifestResourceStream(name)!);
        return text.ReadToEnd();
    }

    private static IEnumerable<Operation> ListRoutes(string document, Interface api) =>
        from path in JsonNode.Parse(ReadResource(document))!["paths"]!.AsObject()
        from verb in path.Value!.AsObject()
        let name = path.Key.Replace(NodeHttp.ControlPrefix, "", StringComparison.Ordinal)
        select new Operation(
            $"{verb.Key.ToUpperInvariant()} {name}", api,
            [
                .. from each in verb.Value!["parameters"]?.AsArray() ?? []
                   where $"{each["in"]}" != "header"
                   select new Parameter(
                       $"{each["name"]}", (bool?)each["required"] == true,
                       $"{each["schema"]?["type"]}" == "boolean"),
            ]);

    private static IEnumerable<Operation> ListCommands(string parent, Command command)
    {
        string name = $"{parent} {command.Name}";
        IEnumerable<Operation> below = command.Subcommands.SelectMany(x => ListCommands(name, x));
        return command is { Action: null, Subcommands.Count: > 0 }
            ? below
            : below.Prepend(new(
                name, Interface.Command, [.. command.Options.Select(x => new Parameter(x.Name))]));
    }

    [GeneratedRegex("""^  ([\w-]+):\r?\n    action: "send"\r?$""", RegexOptions.Multiline)]
    private static partial Regex SentByDevices();
}
