using System.Text.Json.Nodes;
using Tomada.Testing.Nodes.Outside;

namespace Tomada.Golden.Tests;

/// <summary>
/// The HTTP APIs and the device contract keep everything that the latest release published. Other
/// tests check that today's documents describe today's program.
/// </summary>
public class ContractTests
{
    private const string Archive = "contracts.tar.br";
    private const string OpenApi = "openapi.json";
    private const string ControlApi = "control-openapi.json";
    private const string AsyncApi = "asyncapi.yaml";
    private const string Extend = "schemas/request-extend.json";
    private const string NewCard = "components schemas AddCardRequest required";
    private const string Places = "paths /v1/places get";

    private const string Control = "/paths//control/v1";
    private const string Request = "post/requestBody/content/application/json/schema";
    private const string Response = "post/responses/200/content/application/json/schema";

    /// <summary>
    /// Changes after which every released request is still valid. An omitted value now keeps the
    /// stored one, and the case that had an optional warning is now rejected.
    /// </summary>
    private static readonly string[] s_intended =
    [
        "/openapi was \"3.1.1\" and is \"3.1.2\"",
        $"{Control}/notifications/webhook/{Request}/required lost \"secret\"",
        $"{Control}/ocpp/power-limits/{Request}/properties/voltageV/default is missing",
        $"{Control}/devices/{Response}/properties/warning is missing",
        $"{Control}/devices/tokens/{Response}/properties/warning is missing",

        // The document was wrong: these routes have always rejected a number.
        .. from route in (string[])
               ["cpo-sessions", "session-history", "session-history/totals", "session-history/file"]
           from name in (string[])["from", "until"]
           select $"{Control}/{route}/get/parameters/{name}/schema/type was \"integer\" and is "
               + "\"string\"",
    ];

    /// <summary>The file names of the messages that a node sends start with these words.</summary>
    private static readonly string[] s_toDevices = ["reply-", "command-", "event-", "node."];

    [Fact]
    public void Every_released_control_route_parameter_and_field_remains()
    {
        using Unpacked released = Release.Of(ReleasedProgram.Latest).Unpack(Archive);
        AssertKept(released[ControlApi], Today("src/Server/Control", OpenApi));
    }

    [Fact]
    public void Every_released_route_parameter_and_field_remains()
    {
        using Unpacked released = Release.Of(ReleasedProgram.Latest).Unpack(Archive);
        AssertKept(released[OpenApi], Today("src/Server/PublicApi", OpenApi));
    }

    [Fact]
    public void Every_released_topic_remains()
    {
        using Unpacked released = Release.Of(ReleasedProgram.Latest).Unpack(Archive);
        AssertKept(released[AsyncApi], Today("docs", AsyncApi));
    }

    [Fact]
    public void Every_released_device_message_remains()
    {
        using Unpacked released = Release.Of(ReleasedProgram.Latest).Unpack(Archive);
        string[] schemas = Directory.GetFiles(released["schemas"]);
        Assert.NotEmpty(schemas);
        Assert.All(schemas, schema => AssertKept(
            schema, Today("spec/devices/schemas", Path.GetFileName(schema))));
    }

    [Theory]
    [InlineData(OpenApi, "paths /v1/trips", null, "/paths//v1/trips is missing")]
    [InlineData(OpenApi, Places + " parameters 0", null, "/parameters/name is missing")]
    [InlineData(OpenApi, Places + " parameters 0 required", "true", "/name became required")]
    [InlineData(OpenApi, Places + " parameters 0 schema type", "\"integer\"", "was \"string\"")]
    [InlineData(
        OpenApi, "components schemas LedgerTripServed properties choice", null, "/choice is miss")]
    [InlineData(ControlApi, "paths /control/v1/cards post", null, "/cards/post is missing")]
    [InlineData(ControlApi, NewCard, """["id","label"]""", "/required gained label")]
    [InlineData(AsyncApi, "channels meter", null, "/channels/meter is missing")]
    [InlineData(AsyncApi, "channels meter address", "\"other\"", "/channels/meter/address was")]
    [InlineData(AsyncApi, "channels state parameters kind enum 0", null, "/enum lost \"car\"")]
    [InlineData(AsyncApi, "operations state bindings mqtt qos", "0", "/qos was 1 and is 0")]
    [InlineData(Extend, "properties body properties until", null, "/until is missing")]
    [InlineData(Extend, "properties body properties energyWh maximum", "9", "/maximum fell to 9")]
    [InlineData(Extend, "properties body properties energyWh minimum", "9", "/minimum rose to 9")]
    [InlineData(
        Extend, "properties body required", """["leg","until","x"]""", "/required gained x")]
    public void An_incompatible_change_is_found(
        string file, string path, string? value, string expected) => Assert.Contains(
        BreaksAfter(file, path, value),
        change => change.Contains(expected, StringComparison.Ordinal));

    [Theory]
    [InlineData(OpenApi, "paths /v1/new", "{}")]
    [InlineData(OpenApi, Places + " summary", "\"Other words.\"")]
    [InlineData(AsyncApi, "channels state parameters kind enum", """["bus","car","station"]""")]
    [InlineData(Extend, "properties body properties more", """{"type":"string"}""")]
    [InlineData(Extend, "properties body properties energyWh maximum", "2000000")]
    public void An_addition_is_allowed(string file, string path, string value) =>
        Assert.Empty(BreaksAfter(file, path, value));

    /// <summary>Compares a released document with a copy that has one value set or gone.</summary>
    private static string[] BreaksAfter(string file, string path, string? value)
    {
        using Unpacked released = Release.Of(ReleasedProgram.Latest).Unpack(Archive);
        JsonNode changed = Read(released[file]);
        string[] steps = path.Split(' ');
        JsonNode parent = steps[..^1].Aggregate(
            changed, (at, step) => int.TryParse(step, out int index) ? at[index]! : at[step]!);
        if (value is not null)
        {
            parent[steps[^1]] = JsonNode.Parse(value);
        }
        else if (int.TryParse(steps[^1], out int index))
        {
            parent.AsArray().RemoveAt(index);
        }
        else
        {
            Assert.True(parent.AsObject().Remove(steps[^1]));
        }

        // A removed topic leaves a reference behind, which a generated document never has.
        if (changed["channels"] is { } channels && channels["meter"] is null)
        {
            changed["operations"]!.AsObject().Remove("meter");
        }

        return Breaks(released[file], changed);
    }

    private static void AssertKept(string released, string today)
    {
        Assert.True(File.Exists(today), $"{today} was released and is missing");
        string[] breaks = [.. Breaks(released, Read(today)).Except(s_intended)];
        Assert.True(
            breaks.Length == 0,
            $"{today} breaks the released contract:\n{string.Join('\n', breaks.Take(20))}");
    }

    private static string[] Breaks(string released, JsonNode today)
    {
        string name = Path.GetFileName(released);
        bool isInput = name is not (OpenApi or ControlApi or AsyncApi)
            && !s_toDevices.Any(start => name.StartsWith(start, StringComparison.Ordinal));
        return ContractComparison.Breaks(Read(released), today, isInput);
    }

    private static string Today(string folder, string file) =>
        Path.Combine(Release.Root, folder, file);

    private static JsonNode Read(string file) => Path.GetFileName(file) == AsyncApi
        ? AsyncApiFile.Parse(File.ReadLines(file))
        : JsonNode.Parse(File.ReadAllText(file))!;
}
