using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Control.Ocpi;

/// <summary>The routes that manage the connections to the company's OCPI backends.</summary>
internal sealed class OcpiEndpoints(OcpiService ocpi, LedgerClient ledger)
{
    private const string Connection = "/ocpi/connections/{name}";

    private readonly Lock _adding = new();

    public static ControlParameter Name { get; } =
        new("name", typeof(string), "The connection's name.");

    /// <summary>Finds the connection that a route's <c>name</c> parameter names.</summary>
    public static (OcpiBridge Bridge, OcpiPartner Partner) Require(
        OcpiService ocpi, HttpContext context)
    {
        string name = ControlProblem.Shorten(Name.Text(context) ?? "");
        StaffGuard.SetLogSubject(context, name);
        return ocpi.Bridge is { } bridge && bridge.Context.Partners.Find(name) is { } found
            ? (bridge, found)
            : throw ControlProblem.NotFound(
                $"There is no OCPI connection '{name}'. 'tomada ocpi list' shows the names.",
                $"A conexão OCPI '{name}' não existe.");
    }

    public static void Map(ControlRoutes routes, Func<OcpiEndpoints> self)
    {
        routes.Get(
            new("/ocpi", "getOcpi", StaffRole.Look, "List the OCPI connections."),
            _ => self().Describe());
        routes.Post(
            new("/ocpi/listener", "setOcpiListener", StaffRole.Operate,
                "Set the address and the public URL of the OCPI listener."),
            (OcpiListenRequest request, HttpContext context) =>
                self().ListenAsync(request, context));
        routes.Post(
            new("/ocpi/connections", "addOcpiConnection", StaffRole.Operate,
                "Add a connection to one of the company's backends."),
            (AddOcpiRequest request, HttpContext context) => self().AddAsync(request, context));
        routes.Post(
            new($"{Connection}/settings", "setOcpiConnection", StaffRole.Operate,
                "Change a connection's parties, origins or settings.", Name),
            (SetOcpiRequest request, HttpContext context) => self().SetAsync(request, context));
        routes.Post(
            new($"{Connection}/renewal", "renewOcpiConnection", StaffRole.Operate,
                "Renew a connection's tokens, or register it again.", Name),
            (RenewOcpiRequest request, HttpContext context) => self().RenewAsync(request, context));
        routes.Post(
            new($"{Connection}/removal", "removeOcpiConnection", StaffRole.Operate,
                "Start to remove a connection, and withdraw what its backend published.", Name),
            (RemoveOcpiRequest request, HttpContext context) =>
                self().RemoveAsync(request, context));
    }

    private OcpiAnswer Describe() => OcpiViews.Of(ocpi.Bridge);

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
        OcpiBridge bridge = ocpi.Open();
        IPEndPoint? address = listen ?? bridge.Listener.Listen;
        string? chosen = (url ?? bridge.Listener.ChosenUrl) is { Length: > 0 } set
            ? set
            : bridge.Listener.DefaultUrl;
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
        OcpiConnection connection = OcpiInput.Create(request, ledger.Self);
        (string, string)? start = OcpiInput.Start(connection, request.Url, request.Token);
        StaffGuard.SetLogSubject(context, connection.Name);
        OcpiBridge bridge = ocpi.Open();
        OcpiPartners partners = bridge.Context.Partners;
        await RequireListenerAsync(bridge, null, null, context.RequestAborted);
        OcpiInput.RequireSafe(connection, partners.PublicUrl, "The node's");
        OcpiInput.RequireReachable(connection, request.Url, partners.PublicUrl);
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
        (OcpiBridge bridge, OcpiPartner partner) = Require(ocpi, context);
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
        (OcpiBridge bridge, OcpiPartner partner) = Require(ocpi, context);
        return partner.Connection.State != ConnectionState.Removing
            ? (bridge, partner)
            : throw Conflict(
                $"The connection '{partner.Name}' is being removed. Add it again afterwards.",
                $"A conexão '{partner.Name}' está sendo removida. Adicione-a novamente depois.");
    }
}
