using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Control.Ocpi;

/// <summary>The routes that manage the connections to the company's OCPI backends.</summary>
internal sealed class OcpiEndpoints(NodeStatus status)
{
    private const string Connection = "/ocpi/connections/{name}";

    private readonly Lock _adding = new();

    public static ControlParameter Name { get; } =
        new("name", typeof(string), "The connection's name.");

    /// <summary>Finds the connection that a route's <c>name</c> parameter names.</summary>
    public static (OcpiBridge Bridge, OcpiPartner Partner) Require(
        NodeStatus status, HttpContext context)
    {
        string name = ControlProblem.Shorten(Name.Text(context) ?? "");
        StaffGuard.SetLogSubject(context, name);
        return status.Ocpi?.Bridge is { } bridge && bridge.Context.Partners.Find(name) is { } found
            ? (bridge, found)
            : throw ControlProblem.NotFound(
                $"There is no OCPI connection '{name}'. 'tomada ocpi list' shows the names.",
                $"A conexão OCPI '{name}' não existe.");
    }

    /// <summary>Creates a route that responds with 503 until the network exists.</summary>
    public static ControlRoute Route(
        string path, string name, StaffRole roles, string summary,
        params ControlParameter[] parameters) =>
        new(path, name, roles, summary, parameters) { Needs = node => node.Ocpi };

    public void Map(ControlRoutes routes)
    {
        routes.Get(
            Route("/ocpi", "getOcpi", StaffRole.Look, "List the OCPI connections."),
            _ => OcpiViews.Of(status.Ocpi!.Bridge));
        routes.Post(
            Route("/ocpi/listener", "setOcpiListener", StaffRole.Operate,
                "Set the address and the public URL of the OCPI listener."),
            (OcpiListenRequest request, HttpContext context) => ListenAsync(request, context));
        routes.Post(
            Route("/ocpi/connections", "addOcpiConnection", StaffRole.Operate,
                "Add a connection to one of the company's backends."),
            (AddOcpiRequest request, HttpContext context) => AddAsync(request, context));
        routes.Post(
            Route($"{Connection}/settings", "setOcpiConnection", StaffRole.Operate,
                "Change a connection's parties, origins or settings.", Name),
            (SetOcpiRequest request, HttpContext context) => SetAsync(request, context));
        routes.Post(
            Route($"{Connection}/renewal", "renewOcpiConnection", StaffRole.Operate,
                "Renew a connection's tokens, or register it again.", Name),
            (RenewOcpiRequest request, HttpContext context) => RenewAsync(request, context));
        routes.Post(
            Route($"{Connection}/removal", "removeOcpiConnection", StaffRole.Operate,
                "Start to remove a connection, and withdraw what its backend published.", Name),
            (RemoveOcpiRequest request, HttpContext context) => RemoveAsync(request, context));
        routes.MapOcpiViews(status);
        OcpiCheck.Map(routes, status);
    }

    private static ControlProblemException Conflict(string detail, string? portuguese = null) =>
        new(StatusCodes.Status409Conflict, detail, portuguese);

    private static async Task RequireListenerAsync(
        OcpiBridge bridge, IPEndPoint? listen, string? url, CancellationToken ct)
    {
        if (await bridge.Listener.StartAsync(listen, url, ct) is { } why)
        {
            throw Conflict(
                why, "O nó não pode usar esse endereço. Libere a porta ou escolha outra.");
        }
    }

    private static ControlProblemException HandshakeFailed(string why, string next) =>
        ControlProblem.Unprocessable(
            $"The handshake failed. {why} {next}",
            $"O registro no backend falhou. Confira a URL e o token. Detalhes em inglês: {why}");

    private static OcpiHandshakeAnswer Describe(OcpiBridge bridge, OcpiPartner partner) => new(
        OcpiViews.Of(bridge, partner), $"{bridge.Context.Partners.PublicUrl}/versions",
        partner.IsRegistered ? null : partner.Connection.Tokens.Registration);

    private async Task<OcpiAnswer> ListenAsync(OcpiListenRequest request, HttpContext context)
    {
        IPEndPoint? listen = OcpiInput.Listen(request.Listen);
        string? url = OcpiInput.PublicUrl(request.PublicUrl);
        StaffGuard.SetLogSubject(context, $"{listen} {url}".Trim());
        OcpiBridge bridge = status.Ocpi!.Open();
        IPEndPoint? address = listen ?? bridge.Listener.Listen;
        string? chosen = (url ?? bridge.Listener.ChosenUrl) is { Length: > 0 } set ? set : null;
        if (chosen is null && address?.Address.GetAddressBytes().All(each => each == 0) == true)
        {
            throw ControlProblem.BadRequest(
                $"A backend cannot connect to {address}. Also set the public URL.",
                $"Um backend não consegue se conectar a {address}. Informe também a URL pública.");
        }

        foreach (OcpiPartner partner in bridge.Context.Partners.All)
        {
            OcpiInput.RequireSafe(partner.Connection, chosen ?? $"http://{address}", "The node's");
        }

        await RequireListenerAsync(bridge, listen, url, context.RequestAborted);
        return OcpiViews.Of(bridge);
    }

    private async Task<OcpiHandshakeAnswer> AddAsync(AddOcpiRequest request, HttpContext context)
    {
        OcpiConnection connection = OcpiInput.Create(request, status.Company);
        (string, string)? start = OcpiInput.Start(connection, request.Url, request.Token);
        StaffGuard.SetLogSubject(context, connection.Name);
        OcpiBridge bridge = status.Ocpi!.Open();
        OcpiPartners partners = bridge.Context.Partners;
        await RequireListenerAsync(bridge, null, null, context.RequestAborted);
        OcpiInput.RequireSafe(connection, partners.PublicUrl, "The node's");
        OcpiPartner partner = Store(partners, connection with
        {
            Tokens = new() { Registration = start is null ? PartnerTokens.Create() : null },
        });
        if (start is null || await bridge.BeginHandshakeAsync(partner, start) is not { } why)
        {
            return Describe(bridge, partner);
        }

        if (partner.Connection.Tokens.Offered is not null)
        {
            throw HandshakeFailed(
                why, "The node keeps retrying, because the backend may have stored its token.");
        }

        await bridge.BeginRemovalAsync(partner);
        await partner.Removed.Task.WaitAsync(context.RequestAborted);
        throw HandshakeFailed(why, "The connection was not added.");
    }

    private OcpiPartner Store(OcpiPartners partners, OcpiConnection connection)
    {
        lock (_adding)
        {
            if (partners.Find(connection.Name) is not null)
            {
                throw Conflict(
                    $"The OCPI connection '{connection.Name}' exists. Choose another name, or run "
                    + $"'tomada ocpi renew {connection.Name}'.",
                    $"A conexão OCPI '{connection.Name}' já existe. Escolha outro nome.");
            }

            return partners.All.Count < OcpiLimits.ConnectionsMax
                ? partners.AddAsync(connection).GetAwaiter().GetResult()
                : throw Conflict(
                    $"The node has {OcpiLimits.ConnectionsMax} OCPI connections, which is the "
                    + "limit. Remove one first.",
                    $"O nó já tem o limite de {OcpiLimits.ConnectionsMax} conexões OCPI. Remova "
                    + "uma delas.");
        }
    }

    private async Task<OcpiConnectionAnswer> SetAsync(SetOcpiRequest request, HttpContext context)
    {
        (OcpiBridge bridge, OcpiPartner partner) = RequireActive(context);
        await bridge.Context.Partners.UpdateAsync(partner, each => OcpiInput.Change(each, request));
        bridge.Context.Partners.Announce(partner, PartnerChange.Configured);
        return OcpiViews.Of(bridge, partner);
    }

    private async Task<OcpiHandshakeAnswer> RenewAsync(
        RenewOcpiRequest request, HttpContext context)
    {
        (OcpiBridge bridge, OcpiPartner partner) = RequireActive(context);
        (string, string)? start = OcpiInput.Start(partner.Connection, request.Url, request.Token);
        if (request.NewToken == true && start is not null)
        {
            throw ControlProblem.BadRequest(
                "Either give the backend's token, or ask for a new one, but not both.",
                "Informe o token do backend ou peça um novo, mas não os dois.");
        }

        if (request.NewToken == true
            || (start is null && partner.Connection.Tokens.Outgoing is null))
        {
            await bridge.Handshake.ResetAsync(partner, context.RequestAborted);
        }
        else if (await bridge.BeginHandshakeAsync(partner, start) is { } why)
        {
            throw HandshakeFailed(
                why, "If the backend has lost the registration, use --token-file or --new-token.");
        }

        return Describe(bridge, partner);
    }

    private async Task<OcpiAnswer> RemoveAsync(RemoveOcpiRequest request, HttpContext context)
    {
        (OcpiBridge bridge, OcpiPartner partner) = Require(status, context);
        if (request.Force != true && partner.Connection.State != ConnectionState.Removing
            && bridge.WhyNotRemove(partner) is [_, ..] reasons)
        {
            string why = string.Join(' ', reasons);
            throw Conflict(
                $"The connection '{partner.Name}' was not removed. {why} Settle this first, or "
                + "use --force.",
                $"A conexão '{partner.Name}' não foi removida, pois há pendências. Resolva-as ou "
                + $"force a remoção. Detalhes em inglês: {why}");
        }

        // A removal discards these, and only staff with that role may resolve them.
        if (bridge.Context.Outbox.CountMoney(partner.Name) > 0
            || bridge.Context.Problems.Count(partner.Name, onlyMoney: true) > 0)
        {
            StaffGuard.RequireRole(context, StaffRole.Money);
        }

        await bridge.BeginRemovalAsync(partner);
        return OcpiViews.Of(bridge);
    }

    private (OcpiBridge Bridge, OcpiPartner Partner) RequireActive(HttpContext context)
    {
        (OcpiBridge bridge, OcpiPartner partner) = Require(status, context);
        return partner.Connection.State != ConnectionState.Removing
            ? (bridge, partner)
            : throw Conflict(
                $"The connection '{partner.Name}' is being removed. Add it again afterwards.",
                $"A conexão '{partner.Name}' está sendo removida. Adicione-a novamente depois.");
    }
}
