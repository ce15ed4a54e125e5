using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

/// <summary>Implements the versions and credentials modules, as client and as server.</summary>
internal sealed class Handshake(BackendContext context, Partner partner)
{
    private static readonly string[] s_modules =
        ["locations", "tariffs", "sessions", "cdrs", "tokens", "commands"];

    private readonly Lock _gate = new();

    // The newest token is last. Older ones stay valid until the partner first uses it.
    private string[] _accepted = [];

    public string TokenA { get; private set; } = BackendContext.NewId();

    public Uri VersionsUrl => new($"{context.Origin}/ocpi/versions");

    public bool IsRegistered => partner.Registration is { Roles.Count: > 0 };

    /// <summary>Returns whether a header holds a token that is valid for a module.</summary>
    public bool Authenticate(string? header, string module)
    {
        lock (_gate)
        {
            if (header == $"Token {partner.EncodeToken(TokenA)}")
            {
                return module is "versions" or "credentials"
                    && (!IsRegistered || _accepted.Contains(TokenA));
            }

            int index = Array.FindIndex(
                _accepted, token => header == $"Token {partner.EncodeToken(token)}");
            if (index > 0 && index == _accepted.Length - 1 && module != "versions")
            {
                Save(partner.Registration, [_accepted[index]]);
            }

            return index >= 0;
        }
    }

    public OcpiReply ServeVersions(ReceivedRequest request)
    {
        string own = context.Options.Version;
        if (request.Path.Count > 0)
        {
            return OcpiReply.Ok(new JsonObject
            {
                ["version"] = own,
                ["endpoints"] = ListEndpoints().ToJsonArray(),
            });
        }

        string[] versions = context.Has(Quirks.UnknownVersions) ? ["9.9", own, "2.0-rc"] : [own];
        return OcpiReply.Ok(versions.Select(version => new JsonObject
        {
            ["version"] = version,
            ["url"] = $"{context.Origin}/ocpi/{version}",
        }).ToJsonArray());
    }

    public async Task<OcpiReply> ServeCredentialsAsync(ReceivedRequest request)
    {
        string[] accepted = _accepted;
        bool isConfirmed = IsRegistered && !accepted.Contains(TokenA);
        switch (request.Method)
        {
            case "GET":
                return OcpiReply.Ok(CreateCredentials(accepted.LastOrDefault(TokenA)));
            case "DELETE" when IsRegistered:
                Save(null, []);
                return OcpiReply.Ok();
            case "POST" when !isConfirmed:
                return await AcceptAsync(request, [TokenA]);
            case "PUT" when IsRegistered:
                return await AcceptAsync(request, accepted[..1]);
            default:
                return OcpiReply.NotAllowed();
        }
    }

    /// <summary>Registers (POST) or renews (PUT) with the partner.</summary>
    public async Task BeginAsync(HttpMethod method, Uri versionsUrl, string token)
    {
        Endpoint[] endpoints = await FetchEndpointsAsync(versionsUrl, token);
        Endpoint target = endpoints.First(each => each.Module == "credentials");
        Registration? before = partner.Registration;
        string[] acceptedBefore = _accepted;
        string own = BackendContext.NewId();
        Registration pending = new(versionsUrl, token, token, endpoints, before?.Roles ?? []);
        Save(pending, [.. acceptedBefore, own]);
        OcpiReply reply = await partner.SendAsync(
            method, target.Url, CreateCredentials(own), null, token);
        string? fault = reply.IsSuccess
            ? context.Validate("The credentials response", "Credentials", reply.Data)
            : reply.ToString();
        if (fault is not null)
        {
            Save(before, acceptedBefore);
            throw new HttpRequestException($"The credentials exchange failed: {fault}");
        }

        JsonNode theirs = reply.Data!;
        Save(pending with { Token = theirs.Text("token")!, Roles = ReadRoles(theirs) }, [own]);
    }

    public void Save(Registration? registration, string[] accepted)
    {
        lock (_gate)
        {
            if (context.Options.StateFile is { } file)
            {
                AtomicFile.Replace(
                    file, new SavedState(TokenA, accepted, registration).Encode(context));
            }

            _accepted = accepted;
            partner.Registration = registration;
        }

        context.Signal();
    }

    public void Restore(SavedState? saved)
    {
        TokenA = saved?.TokenA ?? TokenA;
        Save(saved?.Registration, saved?.Accepted ?? []);
    }

    private static List<(string Role, string Party)> ReadRoles(JsonNode credentials)
    {
        List<(string Role, string Party)> roles =
        [
            .. from role in credentials.Items("roles").Append(credentials)
               where role.Party() is not null
               select (role.Text("role") ?? "", role.Party()!),
        ];
        if (credentials.Text("hub_party_id") is { Length: 5 } hub)
        {
            roles.Add(("HUB", hub.Insert(2, "-").ToUpperInvariant()));
        }

        return roles;
    }

    private async Task<OcpiReply> AcceptAsync(ReceivedRequest request, string[] stillValid)
    {
        JsonObject? body = request.Body;
        if (context.Validate(request, "Credentials", body) is { } fault)
        {
            return OcpiReply.Invalid(fault);
        }

        Uri url = new(body.Text("url")!);
        string token = body.Text("token")!;
        Endpoint[] endpoints;
        try
        {
            endpoints = await FetchEndpointsAsync(url, token);
        }
        catch (HttpRequestException failure)
        {
            return new OcpiReply(200, 3001, null, failure.Message);
        }

        string own = BackendContext.NewId();
        Registration registration = new(url, token, TokenA, endpoints, ReadRoles(body!));
        Save(registration, [.. stillValid, own]);
        return OcpiReply.Ok(CreateCredentials(own));
    }

    private async Task<Endpoint[]> FetchEndpointsAsync(Uri versionsUrl, string token)
    {
        string own = context.Options.Version;
        OcpiReply versions =
            await partner.SendAsync(HttpMethod.Get, versionsUrl, null, null, token);
        JsonNode version = (versions.EnsureSuccess().Data as JsonArray)
            ?.FirstOrDefault(each => each.Text("version") == own)
            ?? throw new HttpRequestException($"The partner does not offer OCPI {own}.");
        Require("Version", version);
        OcpiReply details = await partner.SendAsync(
            HttpMethod.Get, new Uri(version.Text("url")!), null, null, token);
        Require("VersionDetails", details.EnsureSuccess().Data);
        Endpoint[] endpoints =
        [
            .. details.Data.Items("endpoints").Select(each => new Endpoint(
                each.Text("identifier")!, each.Text("role"), new Uri(each.Text("url")!))),
        ];
        return endpoints.Any(each => each.Module == "credentials")
            ? endpoints
            : throw new HttpRequestException("The partner lists no credentials module.");
    }

    private void Require(string kind, JsonNode? value)
    {
        if (context.Validate(kind, kind, value) is { } fault)
        {
            throw new HttpRequestException($"The partner's {kind} is invalid: {fault}.");
        }
    }

    private JsonObject CreateCredentials(string token)
    {
        JsonObject credentials = context.Is211 ? Describe() : new JsonObject
        {
            ["roles"] = OwnRoles().Select(role => Describe().With("role", role.ToUpperInvariant()))
                .ToJsonArray(),
        };
        return credentials.With("token", token).With("url", VersionsUrl.AbsoluteUri);

        JsonObject Describe() => new JsonObject
        {
            ["business_details"] = new JsonObject { ["name"] = context.Options.Name },
        }.WithParty(context.Options.Party);
    }

    private string[] OwnRoles() => context.Options.Roles switch
    {
        BackendRoles.Cpo => ["cpo"],
        BackendRoles.Emsp => ["emsp"],
        _ => ["cpo", "emsp"],
    };

    private IEnumerable<JsonObject> ListEndpoints()
    {
        yield return Describe("credentials", true, "credentials");
        if (!context.Is211)
        {
            yield return Describe("hubclientinfo", false, "hubclientinfo");
        }

        string[] modules = context.Options.OffersBookings ? [.. s_modules, "bookings"] : s_modules;
        foreach (string role in OwnRoles())
        {
            foreach (string module in modules)
            {
                bool isSender = (role == "emsp") == (module is "tokens" or "commands");
                if (context.Has(Quirks.ModulesUnderBothRoles) && !context.Is211
                    && context.Options.Roles != BackendRoles.Both)
                {
                    yield return Describe(module, !isSender, $"unused/{module}");
                }

                yield return Describe(module, isSender, $"{role}/{module}");
            }
        }

        JsonObject Describe(string module, bool isSender, string path) =>
            new JsonObject { ["identifier"] = module, ["url"] = context.UrlOf(path) }
                .With("role", context.Is211 ? null : (isSender ? "SENDER" : "RECEIVER"));
    }
}
