using System.Collections.Immutable;
using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;
using Tomada.Primitives;

namespace Tomada.Node.Control.Ocpi;

/// <summary>Validates the operator's input about OCPI connections.</summary>
internal static class OcpiInput
{
    private const int NameLengthMax = 32;

    public static OcpiConnection Create(AddOcpiRequest request, CompanyId self)
    {
        if (request.Name is not { Length: <= NameLengthMax } name
            || name is not [not '-', ..]
            || !name.All(each => each is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-'))
        {
            throw ControlProblem.Invalid(
                "name", request.Name, $"up to {NameLengthMax} lower-case letters, digits and '-'",
                $"até {NameLengthMax} letras minúsculas, dígitos e '-'");
        }

        OcpiConnection connection =
            new(name, Party(request.NetworkParty ?? $"{self.CountryCode}-TOM"), [])
            {
                IsHub = request.Hub ?? false,
                OnlyRole = request.Role?.ToUpperInvariant() switch
                {
                    null => null,
                    "CPO" => OcpiRole.Cpo,
                    "EMSP" => OcpiRole.Emsp,
                    _ => throw ControlProblem.Invalid(
                        "role", request.Role, "CPO or EMSP", "CPO ou EMSP"),
                },
            };
        if (request.PaymentProvider == true)
        {
            connection = connection is { IsHub: false, OnlyRole: not OcpiRole.Cpo }
                ? connection with { GuestsOf = self, OnlyRole = OcpiRole.Emsp }
                : throw ControlProblem.BadRequest(
                    "A payment provider is an eMSP. Add it without hub mode and the role CPO.",
                    "Um provedor de pagamento é um eMSP. Adicione-o sem modo hub nem papel CPO.");
        }

        connection = request.Partner is null ? connection : AsPartner(connection, request, self);
        return Change(
            connection, new(request.Parties, request.Origins, request.Settings, request.Version));
    }

    public static OcpiConnection Change(OcpiConnection connection, SetOcpiRequest request)
    {
        connection = (request.Settings ?? []).Aggregate(connection, Set);
        if (!connection.IsPaymentProvider
            && connection.Get(GuestLinks.Template) != GuestLinks.Template.Default)
        {
            throw ControlProblem.BadRequest(
                "Only a payment provider has a guest-url. Add the connection with "
                + "--payment-provider.",
                "Só um provedor de pagamento tem página para quem não tem conta.");
        }

        if (request.Parties is { } parties)
        {
            connection = connection with { AllowedParties = Parties(connection, parties) };
        }

        if (request.Version is { } version)
        {
            connection = connection with { OnlyVersion = Version(version) };
        }

        if (request.Origins is { } origins)
        {
            RequireCount("origins", origins.Length, 0);
            connection = connection with
            {
                Origins = [.. origins.Select(each => Origin(connection, each)).Distinct()],
            };
        }

        if (connection is { OnlyVersion: OcpiVersion.V211 } or { Version: OcpiVersion.V211 })
        {
            Require211Settings(connection);
        }

        return connection.WithAllowedRoles();
    }

    /// <summary>Returns the URL and token with which the node starts a handshake.</summary>
    public static (string Url, string Token)? Start(
        OcpiConnection connection, string? url, string? token)
    {
        if (url is null && token is null)
        {
            return null;
        }

        url ??= connection.VersionsUrl;
        if (url is null || token is null || !PartnerTokens.IsValid(token))
        {
            throw ControlProblem.BadRequest(
                "To start the handshake, the node needs the backend's versions URL and its token "
                + "A, in printable ASCII without spaces.",
                "Para iniciar o registro, o nó precisa da URL de versões do backend e do token A "
                + "dele, em ASCII sem espaços.");
        }

        RequireSafe(connection, url);
        return (url, token);
    }

    /// <summary>Tokens travel in both directions, so this applies to the node's URL too.</summary>
    public static void RequireSafe(OcpiConnection connection, string url, string whose = "The")
    {
        if (OcpiOrigins.Parse(url) is not { } uri)
        {
            // The text could contain a password.
            throw ControlProblem.BadRequest(
                "The URL is invalid. Use an HTTPS URL without a user name.",
                "A URL é inválida. Use uma URL HTTPS sem nome de usuário.");
        }

        if (OcpiOrigins.WhyUnsafe(connection, url) is not null)
        {
            throw ControlProblem.BadRequest(
                $"{whose} URL {OcpiOrigins.OriginOf(uri)} is not encrypted. Use HTTPS, or "
                + "--allow-http on a private network.",
                $"A URL {OcpiOrigins.OriginOf(uri)} não é criptografada. Use HTTPS ou, em uma rede "
                + "privada, permita HTTP.");
        }
    }

    /// <summary>A roaming partner on another machine must not get a loopback URL to call.</summary>
    public static void RequireReachable(OcpiConnection connection, string? url, string ownUrl)
    {
        if (connection.IsOutside && OcpiOrigins.Parse(url) is { IsLoopback: false }
            && OcpiOrigins.Parse(ownUrl) is { IsLoopback: true })
        {
            throw ControlProblem.BadRequest(
                $"The partner cannot reach the node's URL {ownUrl}. Set a public URL with 'tomada "
                + "ocpi listen' first.",
                $"O parceiro não consegue acessar a URL do nó, {ownUrl}. Defina uma URL pública.");
        }
    }

    public static IPEndPoint? Listen(string? text) => text switch
    {
        null => null,
        _ when IPEndPoint.TryParse(text, out IPEndPoint? listen)
            && text.EndsWith($":{listen.Port}", StringComparison.Ordinal) => listen,
        _ => throw ControlProblem.Invalid(
            "listen", text, "an IP address and a port, such as 127.0.0.1:8480",
            "um endereço IP e uma porta, como 127.0.0.1:8480"),
    };

    public static string? PublicUrl(string? text) => text is null or ""
        ? text
        : OcpiOrigins.Parse(text) is { Query: "", Fragment: "" } uri && text.Length <= 128
            ? uri.AbsoluteUri.TrimEnd('/')
            : throw ControlProblem.BadRequest(
                "The public URL is invalid. Use up to 128 characters without a user name or a "
                + "query, such as https://aratu.example/ocpi.",
                "A URL pública é inválida. Use até 128 caracteres, sem usuário nem parâmetros, "
                + "como https://aratu.example/ocpi.");

    private static OcpiConnection AsPartner(
        OcpiConnection connection, AddOcpiRequest request, CompanyId self)
    {
        if (connection is not { IsHub: false, IsOwnBackend: true, OnlyRole: not OcpiRole.Cpo })
        {
            throw ControlProblem.BadRequest(
                "A roaming partner can only buy from you. Add it without --hub, "
                + "--payment-provider and the role CPO.",
                "Um parceiro de roaming só pode comprar de você. Adicione-o sem modo hub nem papel "
                + "CPO, e não como provedor de pagamento.");
        }

        return connection with
        {
            Party = request.NetworkParty is null ? OcpiParty.Of(self) : connection.Party,
            GuestsOf = self,
            OnlyRole = OcpiRole.Emsp,
            Outside = request.Partner!.ToUpperInvariant() switch
            {
                "EMSP" => OutsideKind.Emsp,
                "HUB" => OutsideKind.Hub,
                _ => throw ControlProblem.Invalid(
                    "partner", request.Partner, "EMSP or HUB", "EMSP ou HUB"),
            },
        };
    }

    private static OcpiConnection Set(OcpiConnection connection, OcpiSettingValue? value)
    {
        string names = string.Join(", ", OcpiSettings.All.Select(each => each.Name));
        OcpiSetting setting = OcpiSettings.All.FirstOrDefault(each => each.Name == value?.Name)
            ?? throw ControlProblem.Invalid(
                "setting", value?.Name ?? "", $"one of {names}", $"uma destas opções: {names}");
        return setting.WhyInvalid(value!.Value) is { } why
            ? throw ControlProblem.BadRequest(
                $"Invalid {setting.Name} '{ControlProblem.Shorten(value.Value)}'. {why}",
                $"O valor '{ControlProblem.Shorten(value.Value)}' é inválido para {setting.Name}.")
            : connection with { Settings = connection.Settings.SetItem(setting.Name, value.Value) };
    }

    private static ImmutableArray<OcpiParty> Parties(OcpiConnection connection, string[] texts)
    {
        RequireCount("parties", texts.Length, 1);
        ImmutableArray<OcpiParty> parties = [.. texts.Select(Party).Distinct()];
        if (connection.Outside == OutsideKind.Hub && parties.Length > 1)
        {
            throw ControlProblem.BadRequest(
                "Name only the hub's own party. The node learns the parties behind it.",
                "Informe apenas o identificador do hub. O nó descobre as empresas ligadas a ele.");
        }

        if (connection.IsOutside && parties.Any(each => each.Company == connection.GuestsOf))
        {
            throw ControlProblem.BadRequest(
                "That party is your own company. Name the partner's party.",
                "Esse identificador é o da sua empresa. Informe o do parceiro.");
        }

        return parties.Contains(connection.Party)
            ? throw ControlProblem.BadRequest(
                $"{connection.Party} cannot be both the backend's party and the network's. Choose "
                + "another network party.",
                $"{connection.Party} não pode identificar o backend e a rede ao mesmo tempo. "
                + "Escolha outro identificador para a rede.")
            : parties;
    }

    private static OcpiParty Party(string? text) => OcpiParty.From(text)
        ?? throw ControlProblem.Invalid(
            "party", text ?? "", "a country code and a party ID, such as BR-ABC",
            "o código do país e o ID da empresa, como BR-ABC");

    private static void Require211Settings(OcpiConnection connection)
    {
        if (!Translator211.Suits(connection))
        {
            throw ControlProblem.BadRequest(
                Translator211.Needs,
                "O OCPI 2.1.1 não informa papéis nem impostos e não tem modo hub. Adicione a "
                + "conexão sem modo hub, com o papel eMSP ou com o papel CPO e a alíquota.");
        }
    }

    private static OcpiVersion? Version(string text)
    {
        string numbers = string.Join(", ", OcpiTranslator.Offered.Select(each => each.Number()));
        return OcpiVersions.Parse(text) switch
        {
            null when text == "any" => null,
            { } version => version,
            _ => throw ControlProblem.Invalid(
                "version", text, $"{numbers} or any", $"{numbers} ou any"),
        };
    }

    private static string Origin(OcpiConnection connection, string? text)
    {
        RequireSafe(connection, text ?? "");
        return OcpiOrigins.OriginOf(OcpiOrigins.Parse(text)!);
    }

    private static void RequireCount(string name, int count, int min)
    {
        if (count < min || count > OcpiLimits.PartiesMax)
        {
            throw ControlProblem.Invalid(
                $"number of {name}", $"{count}", $"{min} to {OcpiLimits.PartiesMax}",
                $"de {min} a {OcpiLimits.PartiesMax} itens");
        }
    }
}
