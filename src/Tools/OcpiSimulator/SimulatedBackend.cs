using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

/// <summary>
/// A charging company's backend that connects to one OCPI partner. It validates everything that
/// it receives. Apart from the registration, its data is in memory.
/// </summary>
public sealed class SimulatedBackend : IAsyncDisposable
{
    private readonly BackendContext _context;
    private readonly Partner _partner;
    private readonly Handshake _handshake;
    private readonly Receiver _receiver;
    private readonly Sender _sender;
    private readonly Listener _listener;

    private SimulatedBackend(BackendOptions options)
    {
        _context = new BackendContext(options);
        _partner = new Partner(_context);
        _handshake = new Handshake(_context, _partner);
        ObjectStore locations = new(_context, "Location");
        Wire wire = new(_context, locations);
        _sender = new Sender(_context, wire);
        _listener = new Listener(_context, _partner, _handshake, RouteAsync);
        Cpo = new SimulatedCpo(_context, _partner, wire, locations);
        Emsp = new SimulatedEmsp(_context, _partner, wire);
        _receiver = new Receiver(_context, _partner, Emsp.Locations);
        HubClients = new ObjectStore(_context, "ClientInfo");
    }

    public BackendOptions Options => _context.Options;

    public SimulatedCpo Cpo { get; }

    public SimulatedEmsp Emsp { get; }

    /// <summary>The parties behind a hub, by IDs such as BR-ABC/CPO.</summary>
    public ObjectStore HubClients { get; }

    public Uri VersionsUrl => _handshake.VersionsUrl;

    /// <summary>The token with which a partner can begin the handshake.</summary>
    public string TokenA => _handshake.TokenA;

    public bool IsRegistered => _handshake.IsRegistered;

    /// <summary>The partner's parties, such as BR-TOM.</summary>
    public IReadOnlyList<string> PartnerParties =>
        [.. _partner.Registration?.Roles.Select(each => each.Party).Distinct() ?? []];

    /// <summary>While false, the backend drops every connection and sends nothing.</summary>
    public bool IsOnline { get => _context.IsOnline; set => _context.IsOnline = value; }

    public Quirks Quirks { get => _context.Quirks; set => _context.Quirks = value; }

    /// <summary>The ways in which the partner broke the specification.</summary>
    public IReadOnlyList<string> Violations => [.. _context.Violations];

    /// <summary>The latest authenticated requests, recorded after they were handled.</summary>
    public IReadOnlyList<ReceivedRequest> Requests => [.. _context.Requests];

    /// <summary>
    /// Runs before each authenticated request. It can delay the request, or return a response in
    /// place of the normal one. HTTP status 0 drops the connection.
    /// </summary>
    public Func<ReceivedRequest, Task<OcpiReply?>>? Intercept { get; set; }

    /// <summary>
    /// Runs after each request was handled. If it returns true, the response is lost.
    /// </summary>
    public Func<ReceivedRequest, bool>? DropsResponse { get; set; }

    internal BackendContext Context => _context;

    /// <exception cref="UserException">An option or the state file is invalid.</exception>
    /// <exception cref="IOException">The address is in use, or the disk is failing.</exception>
    public static async Task<SimulatedBackend> StartAsync(BackendOptions options)
    {
        Check(options);
        SavedState? saved = SavedState.Load(options);
        int port = options.Listen.Port == 0 ? saved?.Port ?? 0 : options.Listen.Port;
        SimulatedBackend backend = new(options);
        try
        {
            await backend._listener.StartAsync(new IPEndPoint(options.Listen.Address, port));
            backend._handshake.Restore(saved);
            return backend;
        }
        catch
        {
            await backend.DisposeAsync();
            throw;
        }
    }

    /// <summary>Begins the handshake with the partner's versions URL and token A.</summary>
    /// <exception cref="HttpRequestException">The handshake failed.</exception>
    public Task RegisterAsync(Uri versionsUrl, string tokenA) =>
        _handshake.BeginAsync(HttpMethod.Post, versionsUrl, tokenA);

    /// <summary>Replaces both tokens.</summary>
    /// <exception cref="HttpRequestException">The exchange failed.</exception>
    public Task RenewAsync() => _partner.Registration is { } known
        ? _handshake.BeginAsync(HttpMethod.Put, known.VersionsUrl, known.Token)
        : throw new HttpRequestException("No partner is registered.");

    /// <summary>Ends the registration, even if the partner does not respond.</summary>
    public async Task<OcpiReply> UnregisterAsync()
    {
        OcpiReply reply = await SendAsync(HttpMethod.Delete, "credentials", "");
        _handshake.Save(null, []);
        return reply;
    }

    /// <summary>Sends any request to a module of the partner, with the body unchanged.</summary>
    /// <param name="method">The HTTP method.</param>
    /// <param name="module">The module's identifier.</param>
    /// <param name="path">The escaped path and query after the module's URL.</param>
    /// <param name="body">The body, valid or not.</param>
    /// <param name="role">SENDER or RECEIVER. By default, the method and path decide.</param>
    /// <param name="to">The party for the routing headers. By default, the partner's.</param>
    public Task<OcpiReply> SendAsync(
        HttpMethod method, string module, string path, JsonNode? body = null, string? role = null,
        string? to = null)
    {
        path = path.TrimStart('/');
        bool isOwn = path.StartsWith(_partner.OwnPath(), StringComparison.OrdinalIgnoreCase);
        bool isForSender = method == HttpMethod.Get
            ? !isOwn
            : method == HttpMethod.Post && module is "tokens" or "bookings";
        role ??= isForSender ? "SENDER" : "RECEIVER";
        return _partner.SendAsync(method, module, role, path, body, to);
    }

    /// <summary>Pulls, validates and stores a whole list, and returns its length.</summary>
    /// <param name="list">A module's identifier, or "booking_locations".</param>
    /// <param name="query">A query such as <c>limit=10</c>.</param>
    /// <exception cref="HttpRequestException">A page failed.</exception>
    public async Task<int> PullAsync(string list, string query = "")
    {
        ObjectStore store = ReceivedStore(list)
            ?? throw new ArgumentException($"There is no list '{list}'.", nameof(list));
        if (list == "sessions" && !query.Contains("date_from", StringComparison.Ordinal))
        {
            query = $"date_from=2000-01-01T00:00:00Z&{query}".TrimEnd('&');
        }

        (string module, string path) =
            list == "booking_locations" ? ("bookings", list) : (list, "");
        int count = 0;
        await _partner.CrawlAsync(module, $"{path}?{query}".TrimEnd('?'), item =>
        {
            count++;
            if (_context.Validate($"GET {list}", store.Kind, item) is null)
            {
                StorePulled(store, item!.AsObject());
            }
        });
        return count;
    }

    /// <summary>Waits for a condition on this backend, and checks it after each change.</summary>
    /// <exception cref="TimeoutException">The condition did not hold in time.</exception>
    public Task WaitAsync(
        Func<bool> condition,
        [CallerArgumentExpression(nameof(condition))] string description = "") =>
        _context.WaitAsync(() => condition() ? this : null, description);

    public async ValueTask DisposeAsync()
    {
        await _listener.DisposeAsync();
        _partner.Dispose();
    }

    private static void Check(BackendOptions options)
    {
        if (options.Version is not (Wire.V211 or Wire.V221 or Wire.V230))
        {
            throw UserException.Configuration(
                $"Cannot simulate OCPI '{options.Version}'. Choose 2.1.1, 2.2.1 or 2.3.0.");
        }

        if (options.Party is not [_, _, '-', _, _, _] || !options.Party.Remove(2, 1)
            .All(letter => char.IsAsciiLetterUpper(letter) || char.IsAsciiDigit(letter)))
        {
            throw UserException.Configuration(
                $"'{options.Party}' is not an OCPI party. Write it in capitals, like BR-SIM.");
        }

        if (options.Currency.Length != 3 || !options.Currency.All(char.IsAsciiLetterUpper))
        {
            throw UserException.Configuration(
                $"'{options.Currency}' is not a currency. Write its code, like BRL.");
        }

        if ((long)options.Locations * options.EvsesPerLocation > SimulatorLimits.EvsesMax)
        {
            throw UserException.Configuration(
                $"{options.Locations} locations with {options.EvsesPerLocation} EVSEs each are too "
                + $"many. Choose at most {SimulatorLimits.EvsesMax} EVSEs in all.");
        }

        if (options is { Version: Wire.V211, Roles: BackendRoles.Both })
        {
            throw UserException.Configuration(
                "An OCPI 2.1.1 connection has only one role. Choose CPO or eMSP.");
        }
    }

    private void StorePulled(ObjectStore store, JsonObject item)
    {
        if (store.Kind == "ClientInfo")
        {
            store.Put(item, id: $"{item.Party()}/{item.Text("role")}");
        }
        else if (store.Kind != "Cdr")
        {
            store.Put(item, item.Party() ?? _partner.Address(null, isForEmsp: false));
        }
        else if (_receiver.StoreCdr(store, item) is { } fault)
        {
            _context.AddViolation($"GET cdrs: {fault}");
        }
    }

    internal ObjectStore? ReceivedStore(string list) => list switch
    {
        "locations" => Emsp.Locations,
        "tariffs" => Emsp.Tariffs,
        "sessions" => Emsp.Sessions,
        "cdrs" => Emsp.Cdrs,
        "bookings" => Emsp.Bookings,
        "booking_locations" => Emsp.BookingLocations,
        "tokens" => Cpo.Tokens,
        "hubclientinfo" => HubClients,
        _ => null,
    };

    private async Task<OcpiReply> RouteAsync(ReceivedRequest request)
    {
        if (Intercept is { } intercept && await intercept(request) is { } replacement)
        {
            return replacement;
        }

        OcpiReply reply = (request.Role, request.Module) switch
        {
            ("", "versions") => _handshake.ServeVersions(request),
            ("", "credentials") => await _handshake.ServeCredentialsAsync(request),
            ("", "hubclientinfo") => _receiver.ServeClientInfo(request, HubClients),
            ("cpo", _) when Options.Roles != BackendRoles.Emsp => RouteToCpo(request),
            ("emsp", _) when Options.Roles != BackendRoles.Cpo => await RouteToEmspAsync(request),
            _ => OcpiReply.NotFound(),
        };
        return DropsResponse?.Invoke(request) == true ? reply with { HttpStatus = 0 } : reply;
    }

    private OcpiReply RouteToCpo(ReceivedRequest request)
    {
        string[] path = [.. request.Path];
        return (request.Module, path) switch
        {
            ("locations", _) => _sender.Serve(request, Cpo.Locations, path),
            ("tariffs", []) => _sender.Serve(request, Cpo.Tariffs, path),
            ("sessions", []) => _sender.Serve(request, Cpo.PublishedSessions, path),
            ("cdrs", []) => _sender.Serve(request, Cpo.Cdrs, path),
            ("tokens", _) => _receiver.Serve(request, Cpo.Tokens, path),
            ("commands", [string command]) => Cpo.Commands.Serve(request, command),
            ("bookings", ["booking_locations", ..]) =>
                _sender.Serve(request, Cpo.BookingLocations, path[1..]),
            ("bookings", []) when request.Method == "POST" => Cpo.BookingHandler.Serve(request),
            ("bookings", []) => _sender.Serve(request, Cpo.Bookings, path),
            _ => OcpiReply.NotFound(),
        };
    }

    private async Task<OcpiReply> RouteToEmspAsync(ReceivedRequest request)
    {
        string[] path = [.. request.Path];
        return (request.Module, path) switch
        {
            ("tokens", []) => _sender.Serve(request, Emsp.Tokens, path),
            ("tokens", [string uid, "authorize"]) => await Emsp.ServeAuthorizeAsync(request, uid),
            ("commands", [_, string id]) => Emsp.ServeResult(request, id),
            ("cdrs", _) => _receiver.ServeCdrs(request, Emsp.Cdrs),
            ("bookings", [_, _, "booking_locations", _, ..]) =>
                _receiver.Serve(request, Emsp.BookingLocations, [.. path[..2], .. path[3..]]),
            ("locations" or "tariffs" or "sessions" or "bookings", _) =>
                _receiver.Serve(request, ReceivedStore(request.Module)!, path),
            _ => OcpiReply.NotFound(),
        };
    }
}
