using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>
/// The versions and credentials modules. A token is on disk before it is sent, and an old token is
/// valid until the new one is used, so an interrupted handshake can be repeated.
/// </summary>
internal sealed class OcpiHandshake(
    OcpiPartners partners, OcpiRoutes routes, Func<IEnumerable<MemberRecord>> members)
{
    private const int NameCharsMax = 100;

    /// <summary>Registers at the backend, or renews the tokens if it is registered.</summary>
    /// <param name="partner">The backend.</param>
    /// <param name="start">The backend's versions URL and token A, for a new registration.</param>
    /// <param name="ct">Cancels the handshake, which can then be resumed.</param>
    /// <returns>Why it failed, or null.</returns>
    public async Task<string?> BeginAsync(
        OcpiPartner partner, (string Url, string Token)? start, CancellationToken ct)
    {
        await partner.Handshake.WaitAsync(ct);
        try
        {
            await ExchangeAsync(partner, start, ct);
            return null;
        }
        catch (HandshakeException failure)
        {
            partner.LastFailure = failure.Message;
            partners.Logger.ConnectionFailed(partner.Name, failure.Message);
            return failure.Message;
        }
        finally
        {
            partner.Handshake.Release();
        }
    }

    /// <summary>Repeats a handshake whose response never arrived, until one succeeds.</summary>
    public Task ResumeAsync(OcpiPartner partner, CancellationToken ct)
    {
        int failures = 0;
        return partners.Work.RunAsync($"handshake with {partner.Name}", TryAsync, ct);

        async Task<Due> TryAsync(CancellationToken stop)
        {
            // A handshake that is in progress may still succeed.
            await partner.WaitForHandshakeAsync(stop);
            bool isDone = partner.Connection.Tokens.Offered is null
                || await BeginAsync(partner, null, stop) is null;
            return isDone ? Due.Done : Due.In(OcpiWork.Retry.After(++failures));
        }
    }

    /// <summary>Revokes all tokens, and creates a token A for the backend.</summary>
    public async Task ResetAsync(OcpiPartner partner, CancellationToken ct)
    {
        await partner.Handshake.WaitAsync(ct);
        try
        {
            await partners.UpdateAsync(partner, each => each with
            {
                State = ConnectionState.Waiting,
                Tokens = new() { Registration = PartnerTokens.Create() },
            });
            partners.Announce(partner, PartnerChange.Unregistered);
        }
        finally
        {
            partner.Handshake.Release();
        }
    }

    public OcpiReply ListVersions(OcpiConnection connection) => OcpiReply.Ok(new JsonArray(
    [
        .. connection.OfferedVersions
            .SelectMany(x => x == OcpiVersion.V221 ? ["2.2.1", "2.2"] : new[] { x.Number() })
            .Select(number => new JsonObject
            {
                ["version"] = number,
                ["url"] = $"{partners.PublicUrl}/{number}",
            }),
    ]));

    /// <summary>Lists the node's endpoints in the connection's version.</summary>
    public OcpiReply ListEndpoints(OcpiConnection connection, string number)
    {
        IEnumerable<(string Module, OcpiSide Side)> offered = routes
            .Of(connection, connection.Version).Select(each => (each.Route.Module, each.Route.Side))
            .Distinct().Prepend((ModuleIds.Credentials, OcpiSide.Sender));
        return OcpiReply.Ok(new JsonObject
        {
            ["version"] = number,
            ["endpoints"] = new JsonArray([.. offered.Select(each => new JsonObject
            {
                ["identifier"] = each.Module,
                ["role"] = connection.Version < OcpiVersion.V221
                    ? null
                    : each.Side.ToString().ToUpperInvariant(),
                ["url"] = each.Module == ModuleIds.Credentials
                    ? $"{partners.PublicUrl}/{number}/{each.Module}"
                    : $"{partners.PublicUrl}/{number}/{each.Side.ToString().ToLowerInvariant()}/"
                        + each.Module,
            })]),
        });
    }

    /// <summary>Handles a request to the credentials endpoint of one version.</summary>
    /// <exception cref="OcpiFieldException">The body is invalid.</exception>
    public async Task<OcpiReply> HandleAsync(
        OcpiCaller caller, string method, OcpiVersion version, JsonObject? body,
        CancellationToken ct)
    {
        OcpiPartner partner = caller.Partner;
        if (method == "GET")
        {
            return OcpiReply.Ok(
                Describe(partner.Connection with { Version = version }, caller.Token));
        }

        if (WhyNotAllowed(caller, method) is { } why)
        {
            return new OcpiReply(405, OcpiStatus.ClientError, null, why);
        }

        // Waiting would block two handshakes that cross.
        if (!await partner.Handshake.WaitAsync(0, ct))
        {
            return new OcpiReply(503, OcpiStatus.ServerError, null, "A handshake is in progress.");
        }

        try
        {
            return method == "DELETE"
                ? await UnregisterAsync(partner)
                : await AcceptAsync(caller, version, body, ct);
        }
        catch (HandshakeException failure)
        {
            partner.LastFailure = failure.Message;
            partners.Logger.ConnectionFailed(partner.Name, failure.Message);

            // The cause would show a partner which services the node's private network has.
            bool isHidden =
                partner.Connection.IsOutside && failure.StatusCode == OcpiStatus.ClientApiUnusable;
            return OcpiReply.Error(failure.StatusCode, isHidden
                ? "The node cannot use your URLs. Ask its operator for the cause."
                : failure.Message);
        }
        finally
        {
            partner.Handshake.Release();
        }
    }

    /// <summary>Ends the token before the newest one, because the backend has the newest.</summary>
    public Task RetirePreviousAsync(OcpiCaller caller) =>
        caller.Use != TokenUse.Incoming || caller.Partner.Connection.Tokens.Previous is null
            ? Task.CompletedTask
            : UpdateTokensAsync(caller.Partner, all => all.Incoming != caller.Token ? all : all with
            {
                Previous = null,
                Registration = all.Registration == all.Previous ? null : all.Registration,
            });

    private Task UpdateTokensAsync(
        OcpiPartner partner, Func<ConnectionTokens, ConnectionTokens> change) =>
        partners.UpdateAsync(partner, each => each with { Tokens = change(each.Tokens) });

    private static string? WhyNotAllowed(OcpiCaller caller, string method) => method switch
    {
        "POST" when caller.Use != TokenUse.Registration && caller.Partner.IsRegistered =>
            "The backend is already registered. Use PUT to renew the credentials.",
        "PUT" or "DELETE" when caller.Use == TokenUse.Registration
            && (method == "DELETE" || !caller.Partner.IsRegistered) =>
            "The backend is not registered with this token. Use POST to register.",
        "POST" or "PUT" or "DELETE" => null,
        _ => "Use GET, POST, PUT or DELETE.",
    };

    private JsonObject Describe(OcpiConnection connection, string token)
    {
        string? name = connection.IsOutside
            ? members().FirstOrDefault(each => each.Company == connection.GuestsOf)?.Name
            : null;

        // From OCPI 2.3.0 on, a hub has no role of its own, and lists the parties behind it.
        bool listsMembers = connection is { IsHub: true, Version: >= OcpiVersion.V230 };
        (OcpiParty Party, string Name) network = (connection.Party, name ?? "Tomada");
        IEnumerable<JsonObject> roles =
            from each in listsMembers
                ? connection.HubParties(members()).DefaultIfEmpty(network)
                : [network]
            from role in connection.IsHub && !listsMembers ? ["HUB"] : connection.NodeRoles
            select new JsonObject
            {
                ["role"] = role,
                ["business_details"] =
                    new JsonObject { ["name"] = JsonEdits.Shorten(each.Name, NameCharsMax) },
                ["party_id"] = each.Party.PartyId,
                ["country_code"] = each.Party.CountryCode,
            };
        return new JsonObject
        {
            ["token"] = token,
            ["url"] = $"{partners.PublicUrl}/versions",
            ["hub_party_id"] =
                listsMembers ? network.Party.CountryCode + network.Party.PartyId : null,
            ["roles"] = new JsonArray([.. roles]),
        };
    }

    private async Task<OcpiReply> UnregisterAsync(OcpiPartner partner)
    {
        await partners.UpdateAsync(
            partner, each => each with { State = ConnectionState.Waiting, Tokens = new() });
        partner.LastFailure = "The backend has ended the registration. To register again, run "
            + $"'tomada ocpi renew {partner.Name}'.";
        partners.Logger.ConnectionFailed(partner.Name, partner.LastFailure);
        partners.Announce(partner, PartnerChange.Unregistered);
        return OcpiReply.Ok();
    }

    private async Task<OcpiReply> AcceptAsync(
        OcpiCaller caller, OcpiVersion version, JsonObject? body, CancellationToken ct)
    {
        OcpiPartner partner = caller.Partner;
        OcpiConnection next = partner.Connection with { Version = version };
        OcpiFields credentials = new(OcpiTranslator.For(version).Read(
            next, ObjectKind.Credentials,
            body ?? throw new OcpiFieldException("The body", "is missing"), isPatch: false));
        next = BackendDiscovery.ReadCredentials(next, credentials) with
        {
            VersionsUrl = credentials.Text("url", OcpiLimits.UrlLengthMax),
        };
        if (next.WhyNoRole is { } why)
        {
            throw new HandshakeException(OcpiStatus.InvalidParameters, why);
        }

        BackendDiscovery.RequireSafe(next, next.VersionsUrl, "versions", partners.PublicUrl);
        next = await BackendDiscovery.DiscoverAsync(partner.Client, next, [version], ct);
        string token = PartnerTokens.Create();
        await StoreAsync(partner, next, token, _ => caller.Token);
        return OcpiReply.Ok(Describe(next, token));
    }

    private async Task ExchangeAsync(
        OcpiPartner partner, (string Url, string Token)? start, CancellationToken ct)
    {
        OcpiConnection next = partner.Connection;
        if (start is var (url, tokenA))
        {
            next = next with { VersionsUrl = url, Tokens = next.Tokens with { Outgoing = tokenA } };
        }

        next = await BackendDiscovery.DiscoverAsync(partner.Client, next, next.OfferedVersions, ct);
        string? earlier = next.Tokens.Offered;
        string offered = earlier ?? PartnerTokens.Create();
        next = next with { Tokens = next.Tokens with { Offered = offered } };
        // A registration that works keeps its URL and token until the new one has succeeded.
        await partners.UpdateAsync(partner, each => partner.IsRegistered
            ? each with { Tokens = each.Tokens with { Offered = offered } }
            : each with { VersionsUrl = next.VersionsUrl, Tokens = next.Tokens });
        bool isRenewal = start is null && partner.IsRegistered;
        OcpiResponse response = await SendAsync(partner, next, isRenewal, ct);
        if (response.HttpStatus == 405)
        {
            // After an interruption, the two sides can disagree on whether the node is registered.
            response = await SendAsync(partner, next, !isRenewal, ct);
        }

        if (!response.IsSuccess)
        {
            // Without a clear rejection, the backend may have stored the token.
            bool isRejected = response.HttpStatus is >= 200 and < 500 && earlier is null;
            await UpdateTokensAsync(partner, all => isRejected ? all with { Offered = null } : all);
            throw new HandshakeException(
                OcpiStatus.ServerError, $"The credentials were not accepted. {response.Why}");
        }

        await StoreAsync(partner, ReadResponse(next, response), offered, all => all.Incoming);
    }

    private static OcpiConnection ReadResponse(OcpiConnection connection, OcpiResponse response)
    {
        try
        {
            return BackendDiscovery.ReadCredentials(connection, new(response.Object ?? []));
        }
        catch (OcpiFieldException invalid)
        {
            throw new HandshakeException(
                OcpiStatus.InvalidParameters,
                "The backend's credentials are invalid: "
                + $"{connection.Explain(ObjectKind.Credentials, invalid)}.");
        }
    }

    private Task<OcpiResponse> SendAsync(
        OcpiPartner partner, OcpiConnection connection, bool isRenewal, CancellationToken ct) =>
        partner.Client.SendAsync(
            connection, connection.UrlOf(ModuleIds.Credentials, OcpiSide.Sender)!,
            OcpiClient.Setup(isRenewal ? HttpMethod.Put : HttpMethod.Post) with
            {
                Body = Describe(connection, connection.Tokens.Offered!),
                BodyKind = ObjectKind.Credentials,
                DataKind = ObjectKind.Credentials,
                // The backend makes two requests of its own before it responds.
                Timeout = 2 * OcpiLimits.RequestTimeout,
            },
            ct);

    /// <summary>The operator may have changed settings while the handshake ran.</summary>
    private async Task StoreAsync(
        OcpiPartner partner, OcpiConnection next, string incoming,
        Func<ConnectionTokens, string?> previous)
    {
        await partners.UpdateAsync(partner, each => (each with
        {
            State = ConnectionState.Registered,
            Version = next.Version,
            VersionsUrl = next.VersionsUrl,
            BusinessName = next.BusinessName,
            ClaimedRoles = next.ClaimedRoles,
            Endpoints = next.Endpoints,
            Tokens = next.Tokens with
            {
                Incoming = incoming,
                Previous = previous(each.Tokens),
                Offered = null,
                // Token A stays only while its own handshake may have to be repeated.
                Registration = each.Tokens.Registration == previous(each.Tokens)
                    ? each.Tokens.Registration
                    : null,
            },
        }).WithAllowedRoles());
        partner.LastFailure = null;
        partners.Logger.ConnectionChanged(
            partner.Name, $"The backend is registered with OCPI {next.Version.Number()}.");
        partners.Announce(partner, PartnerChange.Registered);
    }
}
