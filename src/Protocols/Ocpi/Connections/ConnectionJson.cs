using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The stored form of a connection.</summary>
internal static class ConnectionJson
{
    public static JsonObject Write(OcpiConnection connection) => new()
    {
        ["name"] = connection.Name,
        ["party"] = connection.Party.ToString(),
        ["allowedParties"] = List(connection.AllowedParties, each => each.ToString()),
        ["state"] = connection.State.ToString(),
        ["isHub"] = connection.IsHub,
        ["guestsOf"] = connection.GuestsOf?.Value,
        ["outside"] = connection.Outside?.ToString(),
        ["onlyRole"] = connection.OnlyRole?.ToString(),
        ["onlyVersion"] = connection.OnlyVersion?.Number(),
        ["origins"] = List(connection.Origins, each => each),
        ["settings"] = List(connection.Settings, each => new JsonArray(each.Key, each.Value)),
        ["version"] = connection.Version.Number(),
        ["versionsUrl"] = connection.VersionsUrl,
        ["businessName"] = connection.BusinessName,
        ["roles"] = List(connection.Roles, WriteRole),
        ["claimedRoles"] = List(connection.ClaimedRoles, WriteRole),
        ["endpoints"] = List(
            connection.Endpoints, x => new JsonArray(x.Module, x.Side.ToString(), x.Url)),
        ["outgoing"] = connection.Tokens.Outgoing,
        ["isPlain"] = connection.Tokens.IsPlain,
        ["incoming"] = connection.Tokens.Incoming,
        ["previous"] = connection.Tokens.Previous,
        ["registration"] = connection.Tokens.Registration,
        ["offered"] = connection.Tokens.Offered,
    };

    public static OcpiConnection Read(JsonNode json) => new(
        Text(json["name"]), OcpiParty.Parse(Text(json["party"])),
        Items(json["allowedParties"], each => OcpiParty.Parse(Text(each))))
    {
        State = Enum.Parse<ConnectionState>(Text(json["state"])),
        IsHub = (bool)json["isHub"]!,
        GuestsOf = json["guestsOf"] is { } cpo ? CompanyId.Parse(Text(cpo)) : null,
        Outside = json["outside"] is { } kind ? Enum.Parse<OutsideKind>(Text(kind)) : null,
        OnlyRole = json["onlyRole"] is { } role ? Enum.Parse<OcpiRole>(Text(role)) : null,
        OnlyVersion = OcpiVersions.Parse((string?)json["onlyVersion"]),
        Origins = Items(json["origins"], Text),
        Settings = Items(json["settings"], each => each).ToImmutableSortedDictionary(
            each => Text(each[0]), each => Text(each[1]), StringComparer.Ordinal),
        Version = OcpiVersions.Parse(Text(json["version"]))!.Value,
        VersionsUrl = (string?)json["versionsUrl"],
        BusinessName = (string?)json["businessName"],
        Roles = Items(json["roles"], ReadRole),
        ClaimedRoles = Items(json["claimedRoles"], ReadRole),
        Endpoints = Items(json["endpoints"], each => new BackendEndpoint(
            Text(each[0]), Enum.Parse<OcpiSide>(Text(each[1])), Text(each[2]))),
        Tokens = new ConnectionTokens
        {
            Outgoing = (string?)json["outgoing"],
            IsPlain = (bool)json["isPlain"]!,
            Incoming = (string?)json["incoming"],
            Previous = (string?)json["previous"],
            Registration = (string?)json["registration"],
            Offered = (string?)json["offered"],
        },
    };

    private static JsonNode WriteRole(BackendRole role) =>
        new JsonArray(role.Party.ToString(), role.Role.ToString());

    private static BackendRole ReadRole(JsonNode role) =>
        new(OcpiParty.Parse(Text(role[0])), Enum.Parse<OcpiRole>(Text(role[1])));

    private static string Text(JsonNode? node) => (string)node!;

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> write) =>
        new([.. items.Select(write)]);

    private static ImmutableArray<T> Items<T>(JsonNode? list, Func<JsonNode, T> read) =>
        [.. list!.AsArray().Select(each => read(each!))];
}
