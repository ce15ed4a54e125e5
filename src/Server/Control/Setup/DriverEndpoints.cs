using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Evses;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;

namespace Tomada.Node.Control.Setup;

/// <summary>
/// The routes for drivers. A driver is a car ID that has a name, a credential or a card. Names
/// travel only in bodies, because URLs are often logged.
/// </summary>
internal sealed class DriverEndpoints(
    CompanyDevices devices, CardService cardService, EmspService emsp, NodeConfig config,
    PublicSite site)
{
    private const int IdDigits = 12;

    public static void Map(ControlRoutes routes, Func<DriverEndpoints> self)
    {
        Lock adding = new();
        routes.Post(
            new("/drivers/search", "listDrivers", StaffRole.Look, "List the company's drivers."),
            (ListDriversRequest request, HttpContext _) => self().List(request));
        routes.Post(
            new("/drivers", "saveDriver", StaffRole.Operate, "Add or rename a driver."),
            (SaveDriverRequest request, HttpContext context) =>
            {
                lock (adding)
                {
                    return self().Save(request, context);
                }
            });
        routes.Post(
            new("/drivers/links", "createDriverLink", StaffRole.Operate,
                "Create a link that signs a driver in to the driver app."),
            (DriverLinkRequest request, HttpContext context) => self().Link(request, context));
    }

    private TextAnswer Link(DriverLinkRequest request, HttpContext context)
    {
        string id = Require(ReadAll(), request.Id).Id;
        Uri page = config.Page is { } own ? new Uri(own.ToString()) : site.Explorer;
        StaffGuard.SetLogSubject(context, $"car/{id}");
        RequireSameDriver(devices, emsp, id, request.SameDriver);
        string token = devices.Registry.IssueToken(DeviceKind.Car, id);
        return new TextAnswer($"{page}drive#/link/{config.Company}/{id}/{token}");
    }

    private DriverListAnswer List(ListDriversRequest request)
    {
        Func<string, bool> matches = SearchWords.Matcher(request.Text ?? "");
        HashSet<string>? ids = request.Ids?.ToHashSet();
        DriverAnswer[] found =
        [
            .. ReadAll().Values
                .Where(each => request.Id is null || each.Id == request.Id)
                .Where(each => ids?.Contains(each.Id) != false && matches($"{each.Name} {each.Id}"))
                .OrderBy(each => SearchWords.Fold(each.Name ?? each.Id), StringComparer.Ordinal)
                .ThenBy(each => each.Id, StringComparer.Ordinal),
        ];
        return new DriverListAnswer([.. found.Take(SetupLimits.DriversShownMax)], found.Length);
    }

    private DriverAnswer Save(SaveDriverRequest request, HttpContext context)
    {
        string name = request.Name.Trim();
        if (name.Length is 0 or > SetupLimits.DriverNameMax || name.Any(char.IsControl))
        {
            throw ControlProblem.BadRequest(
                $"The driver's name is invalid. Use 1 to {SetupLimits.DriverNameMax} characters "
                + "on one line.",
                $"O nome do motorista é inválido. Use de 1 a {SetupLimits.DriverNameMax} "
                + "caracteres em uma linha.");
        }

        if (request is not ({ Card: null, CardLabel: null } or { Card: not null, Id: null }))
        {
            throw ControlProblem.BadRequest(
                "Send 'card' only for a new driver, and 'cardLabel' only with 'card'.");
        }

        Dictionary<string, DriverAnswer> all = ReadAll();
        DriverAnswer driver = request.Id is { } id
            ? Require(all, id)
            : new DriverAnswer(NewId(all.ContainsKey), null, "NONE", 0);

        // The card goes first, because only it can be rejected.
        if (request.Card is { } card)
        {
            AddCardRequest first = new(card, Label: request.CardLabel, Driver: driver.Id);
            CardEndpoints.Run(() => cardService.Add(first));
            driver = driver with { Cards = 1 };
        }

        StaffGuard.SetLogSubject(context, $"car/{driver.Id}");
        devices.Registry.Names.Set((driver.Id, name));
        return driver with { Name = name };
    }

    /// <summary>Returns a random ID. Logs contain IDs, and no erasure reaches them.</summary>
    public static string NewId(Func<string, bool> isTaken)
    {
        while (true)
        {
            // The prefix keeps spreadsheets from reading the ID as a number.
            string id = "d-" + RandomNumberGenerator.GetHexString(IdDigits, lowercase: true);
            if (!isTaken(id))
            {
                return id;
            }
        }
    }

    /// <summary>Returns whether a car ID has trips or receipts that its driver can see.</summary>
    public static bool HasHistory(CompanyDevices devices, EmspService emsp, string id) =>
        devices.TripsOf(id).Count > 0 || emsp.SessionsOf(id, 1).Count > 0;

    /// <summary>Keeps a revoked car's history from going to another person by mistake.</summary>
    public static void RequireSameDriver(
        CompanyDevices devices, EmspService emsp, string id, bool isConfirmed)
    {
        DeviceRegistry registry = devices.Registry;
        if (!isConfirmed
            && !registry.IsEnrolled(new DeviceAddress(registry.Company, DeviceKind.Car, id))
            && HasHistory(devices, emsp, id))
        {
            throw ControlProblem.Unprocessable(
                $"car/{id} has earlier trips or receipts, which the new credential would show. "
                + "For another person, choose another ID. Otherwise, confirm that it is the same "
                + "driver (--same-driver).",
                $"car/{id} tem viagens ou recibos anteriores, que a nova credencial mostraria. "
                + "Para outra pessoa, escolha outro ID. Caso contrário, confirme que é o mesmo "
                + "motorista.");
        }
    }

    private static DriverAnswer Require(Dictionary<string, DriverAnswer> all, string id) =>
        all.GetValueOrDefault(id) ?? throw ControlProblem.NotFound(
            $"There is no driver '{ControlProblem.Shorten(id)}'. Check the list of drivers.",
            $"O motorista '{ControlProblem.Shorten(id)}' não existe. Confira a lista.");

    private Dictionary<string, DriverAnswer> ReadAll() =>
        ReadAll(devices.Registry, cardService.Own);

    public static Dictionary<string, DriverAnswer> ReadAll(DeviceRegistry registry, OwnCards own)
    {
        Dictionary<string, int> cards = own.CountByDriver();
        ILookup<string, CredentialKind> credentials = registry.Credentials
            .Where(each => each.Device.Kind == DeviceKind.Car)
            .ToLookup(each => each.Device.Id, each => each.Kind, StringComparer.Ordinal);
        return registry.Names.Ids.Union(cards.Keys).Union(credentials.Select(each => each.Key))
            .ToDictionary(
                id => id,
                id => new DriverAnswer(
                    id, registry.Names.Of(id), AccessOf([.. credentials[id]]),
                    cards.GetValueOrDefault(id)),
                StringComparer.Ordinal);
    }

    private static string AccessOf(CredentialKind[] credentials) => credentials switch
    {
        [] => "NONE",
        [CredentialKind.Token] => "INVITED",
        _ => "SIGNED_IN",
    };
}
