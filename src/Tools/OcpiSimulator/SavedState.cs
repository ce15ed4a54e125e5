using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

/// <summary>The content of the state file: the tokens and the partner's endpoints.</summary>
internal sealed record SavedState(string TokenA, string[] Accepted, Registration? Registration)
{
    /// <summary>The port at which the partner expects the backend.</summary>
    public int Port { get; private init; }

    /// <summary>Reads the state file, or returns null if there is none.</summary>
    public static SavedState? Load(BackendOptions options)
    {
        if (options.StateFile is not { } file || !File.Exists(file))
        {
            return null;
        }

        JsonObject? root = Partner.ParseObject(File.ReadAllBytes(file));
        if (root.Text("tokenA") is not { } tokenA || root.Number("port") is not (> 0 and < 65536))
        {
            throw Damaged(file);
        }

        Registration? registration = ReadRegistration(root!["partner"], file);
        if (registration is not null && root.Text("backend") != Describe(options))
        {
            throw UserException.Configuration(
                $"{file} holds the registration of {root.Text("backend")}, not of "
                + $"{Describe(options)}. Use the earlier options, or another state file.");
        }

        string[] accepted = [.. root.Items("accepted").Select(each => each.Text("token") ?? "")];
        return new SavedState(tokenA, accepted, registration)
        {
            Port = (int)root.Number("port")!.Value,
        };
    }

    public byte[] Encode(BackendContext context) => new JsonObject
    {
        ["backend"] = Describe(context.Options),
        ["port"] = new Uri(context.Origin).Port,
        ["tokenA"] = TokenA,
        ["accepted"] = Accepted.Select(token => new JsonObject { ["token"] = token }).ToJsonArray(),
        ["partner"] = Registration is not { } known ? null : new JsonObject
        {
            ["url"] = known.VersionsUrl.AbsoluteUri,
            ["token"] = known.Token,
            ["firstToken"] = known.FirstToken,
            ["endpoints"] = known.Endpoints.Select(each => new JsonObject
            {
                ["module"] = each.Module,
                ["role"] = each.Role,
                ["url"] = each.Url.AbsoluteUri,
            }).ToJsonArray(),
            ["roles"] = known.Roles
                .Select(each => new JsonObject { ["role"] = each.Role }.WithParty(each.Party))
                .ToJsonArray(),
        },
    }.ToBytes();

    private static string Describe(BackendOptions options) =>
        $"{options.Party} (OCPI {options.Version}, role {options.Roles})";

    private static UserException Damaged(string file) => UserException.Configuration(
        $"{file} is not a simulator's state file. Delete it or name another, and register again.");

    private static Registration? ReadRegistration(JsonNode? partner, string file)
    {
        return partner is null ? null : new Registration(
            ReadUrl(partner), Read(partner, "token"), Read(partner, "firstToken"),
            [
                .. partner.Items("endpoints").Select(each =>
                    new Endpoint(Read(each, "module"), each.Text("role"), ReadUrl(each))),
            ],
            [
                .. partner.Items("roles").Select(each =>
                    (Read(each, "role"), each.Party() ?? throw Damaged(file))),
            ]);

        string Read(JsonNode node, string field) => node.Text(field) ?? throw Damaged(file);

        Uri ReadUrl(JsonNode node) =>
            Uri.TryCreate(node.Text("url"), UriKind.Absolute, out Uri? url)
                ? url
                : throw Damaged(file);
    }
}
