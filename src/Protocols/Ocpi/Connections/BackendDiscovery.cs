using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>A handshake failed.</summary>
/// <param name="statusCode">The OCPI status for a backend that started it.</param>
/// <param name="why">What failed and what to do, without a token.</param>
internal sealed class HandshakeException(int statusCode, string why) : Exception(why)
{
    public int StatusCode => statusCode;
}

/// <summary>Reads a backend's versions, endpoints and roles.</summary>
internal static class BackendDiscovery
{
    private static readonly string[] s_modules =
    [
        ModuleIds.Credentials, ModuleIds.Locations, ModuleIds.Tariffs, ModuleIds.Tokens,
        ModuleIds.Commands, ModuleIds.Sessions, ModuleIds.Cdrs, ModuleIds.Bookings,
        ModuleIds.Trips, ModuleIds.HubClientInfo,
    ];

    /// <summary>Returns the connection with the best common version and its endpoints.</summary>
    /// <exception cref="HandshakeException">The backend's responses are not usable.</exception>
    public static async Task<OcpiConnection> DiscoverAsync(
        OcpiClient client, OcpiConnection connection, ImmutableArray<OcpiVersion> wanted,
        CancellationToken ct)
    {
        (OcpiResponse versions, bool isPlain) =
            await client.ProbeAsync(connection, connection.VersionsUrl!, ct);
        Require(versions, "versions");
        (OcpiVersion version, string url) = Choose(versions.Data, wanted);
        RequireSafe(connection, url, "version details");
        // OCPI 2.1.1 has no Base64, although a shared versions endpoint may accept it.
        isPlain |= version == OcpiVersion.V211;
        connection = connection.WithPlainToken(isPlain) with { Version = version };
        // Some backends check no token on their versions, so the encoding may still be wrong.
        (OcpiResponse details, isPlain) = await client.ProbeAsync(
            connection with { Origins = [url, .. connection.Origins] }, url, ct);
        Require(details, "version details");
        ImmutableArray<BackendEndpoint> endpoints =
        [
            .. Items(details.Object?["endpoints"]).SelectMany(each => Read(connection, each))
                .DistinctBy(each => (each.Module, each.Side)),
        ];
        foreach (BackendEndpoint endpoint in endpoints)
        {
            RequireSafe(connection, endpoint.Url, endpoint.Module);
        }

        return endpoints.Any(each => each.Module == ModuleIds.Credentials)
            ? connection.WithPlainToken(isPlain) with { Endpoints = endpoints }
            : throw new HandshakeException(
                OcpiStatus.NoMatchingEndpoints,
                "The backend's version details have no credentials endpoint.");
    }

    /// <summary>Returns the connection with the token and roles of a credentials object.</summary>
    /// <exception cref="OcpiFieldException">The object is invalid.</exception>
    public static OcpiConnection ReadCredentials(OcpiConnection connection, OcpiFields credentials)
    {
        string token = credentials.Text("token", OcpiLimits.TokenLengthMax);
        if (!PartnerTokens.IsValid(token))
        {
            throw credentials.Invalid("token", "must be printable ASCII without spaces");
        }

        List<OcpiFields> roles = credentials.Objects("roles", 1);
        string? name = OcpiJson.TextOf(roles[0].Json["business_details"], "name");
        return (connection with
        {
            Tokens = connection.Tokens with { Outgoing = token },
            BusinessName = name is null
                ? null
                : string.Concat(name.EnumerateRunes().Where(each => each.Value >= ' ').Take(100)),
            ClaimedRoles =
            [
                .. roles.Select(each => ReadRole(connection, each)).OfType<BackendRole>().Distinct()
                    .OrderByDescending(each => connection.AllowedParties.Contains(each.Party))
                    .Take(4 * OcpiLimits.PartiesMax),
            ],
        }).WithAllowedRoles();
    }

    /// <summary>A remote backend must not direct the node to this machine's services.</summary>
    public static void RequireSafe(
        OcpiConnection connection, string url, string what, string? namedBy = null)
    {
        string? why = OcpiOrigins.WhyUnsafe(connection, url);
        if (why is null && OcpiOrigins.Parse(url) is { IsLoopback: true } local
            && OcpiOrigins.Parse(namedBy ?? connection.VersionsUrl) is { IsLoopback: false }
            && !connection.Origins.Contains(OcpiOrigins.OriginOf(local)))
        {
            why = "is on the node's own machine. Correct it, or allow it with 'tomada ocpi set "
                + $"{connection.Name} --origin {OcpiOrigins.OriginOf(local)}'";
        }

        if (why is not null)
        {
            throw new HandshakeException(
                OcpiStatus.ClientApiUnusable, $"The URL of the backend's {what} {why}.");
        }
    }

    private static BackendRole? ReadRole(OcpiConnection connection, OcpiFields role) =>
        role.Text("role").ToUpperInvariant() switch
        {
            "CPO" => new BackendRole(role.Party(), OcpiRole.Cpo),
            "EMSP" => new BackendRole(role.Party(), OcpiRole.Emsp),
            "HUB" when connection.Outside == OutsideKind.Hub => new(role.Party(), OcpiRole.Emsp),
            _ => null,
        };

    private static void Require(OcpiResponse response, string what)
    {
        if (!response.IsSuccess)
        {
            throw new HandshakeException(
                OcpiStatus.ClientApiUnusable,
                $"The node cannot read the backend's {what}. {response.Why}");
        }
    }

    private static IEnumerable<JsonObject> Items(JsonNode? list) =>
        (list is JsonObject single ? [single] : (list as JsonArray ?? []).OfType<JsonObject>())
        .Take(OcpiLimits.EndpointsMax);

    private static (OcpiVersion, string) Choose(JsonNode? list, ImmutableArray<OcpiVersion> wanted)
    {
        foreach (OcpiVersion version in wanted)
        {
            // The longer number is the newer one: 2.2.1 before 2.2.
            string? url = Items(list)
                .Where(each => OcpiVersions.Parse(OcpiJson.TextOf(each, "version")) == version)
                .OrderByDescending(each => OcpiJson.TextOf(each, "version")!.Length)
                .Select(each => OcpiJson.TextOf(each, "url")).FirstOrDefault();
            if (url is not null)
            {
                return (version, url);
            }
        }

        bool has211 = !wanted.Contains(OcpiVersion.V211)
            && Items(list).Any(each => OcpiJson.TextOf(each, "version") == "2.1.1");
        throw new HandshakeException(
            OcpiStatus.UnsupportedVersion,
            "The backend's versions do not include "
            + $"{string.Join(" or ", wanted.Select(each => each.Number()))}. "
            + (has211 ? Translator211.Needs : "Check that the URL is its versions endpoint."));
    }

    /// <summary>An endpoint without a role, as in 2.1.1, has the side of the backend.</summary>
    private static IEnumerable<BackendEndpoint> Read(OcpiConnection connection, JsonObject item)
    {
        string? id = OcpiJson.TextOf(item, "identifier")?.ToLowerInvariant();
        string? module = id == "booking" ? ModuleIds.Bookings : Array.Find(s_modules, x => x == id);
        string? role = OcpiJson.TextOf(item, "role")?.ToUpperInvariant();
        if (module is null || OcpiJson.TextOf(item, "url") is not { } url)
        {
            return [];
        }

        return
            from side in Enum.GetValues<OcpiSide>()
            let needed = ModuleIds.RoleOf(module, side)
            where module == ModuleIds.Credentials || role switch
            {
                "SENDER" => side == OcpiSide.Sender,
                "RECEIVER" => side == OcpiSide.Receiver,
                "CPO" => needed == OcpiRole.Cpo,
                "EMSP" => needed == OcpiRole.Emsp,
                _ => needed is null || connection.OnlyRole is null || needed == connection.OnlyRole,
            }
            select new BackendEndpoint(module, side, url);
    }
}
