using System.Text;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Staff;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.Setup;

/// <summary>Rejects a set-up form before anything is written.</summary>
internal sealed class SetupRejectedException(string field, string reason, params string[] values)
    : Exception($"{field}: {reason}")
{
    public SetupProblem Problem { get; } = new(field, reason, values);
}

/// <summary>Turns the fields of the set-up form into a configuration.</summary>
internal static class SetupFields
{
    /// <exception cref="SetupRejectedException">A field is invalid.</exception>
    public static (NodeConfig Config, JoinInvitation? Invitation) Read(
        SetupForm form, SetupOptions options)
    {
        NodeConfig draft = ApplyUrl(form.Url, options);
        string name = ReadText("name", form.Name, 1);
        if (!CompanyId.TryParse(form.Company?.Trim(), out CompanyId company))
        {
            throw new SetupRejectedException("company", "invalid");
        }

        HostPort? address = ReadAddress("address", form.Address, HostPort.Parse);
        NodeConfig config = draft with
        {
            Company = company,
            Name = name,
            Advertise = address,
            Peer = address is null || options.HasFixedPeer
                ? draft.Peer
                : new(FreeAddresses.ListenerFor(address)),
        };
        if (form.Invitation is null)
        {
            return (config with { Network = ReadNetwork(form, draft.Network) }, null);
        }

        JoinInvitation invitation = ReadInvitation(form);
        config = config with
        {
            Network = draft.Network with
            {
                Name = invitation.Name,
                Code = ReadText("code", form.Code, NetworkConfig.CodeBytesMin),
                Founders = CompanySetup.FoundersWhenJoining,
            },
            Seeds = ReadAddress("seed", form.Seed, HostPort.ParsePeer) is { } seed
                ? [.. (draft.Seeds ?? []).Prepend(seed).Distinct().Take(NodeConfig.SeedsMax)]
                : draft.Seeds,
        };
        return (config, invitation);
    }

    /// <exception cref="SetupRejectedException">The name is invalid.</exception>
    public static string? ReadAdministrator(SetupForm form) => form.Administrator is { } name
        ? StaffTables.TryParseName(name.Trim())
            ?? throw new SetupRejectedException("administrator", "invalid")
        : null;

    private static NodeConfig ApplyUrl(string? entered, SetupOptions options)
    {
        NodeConfig draft = options.Draft;
        if (entered is null)
        {
            return draft;
        }

        if (string.IsNullOrWhiteSpace(entered))
        {
            return draft.OnePortUrl is null ? draft : draft with { Page = null, OnePort = null };
        }

        return draft.AtPublicUrl(ReadUrl(entered.Trim())) with
        {
            Http = options.HasFixedHttp ? draft.Http : new(PageAddress.BehindProxy),
        };
    }

    /// <summary>Accepts a bare host name too. Plain HTTP would expose the stations' passwords.
    /// </summary>
    private static PageOrigin ReadUrl(string text)
    {
        try
        {
            Uri url =
                new(text.Contains("://", StringComparison.Ordinal) ? text : $"https://{text}");
            bool isPrivate = url.Scheme == Uri.UriSchemeHttps || url.IsLoopback;
            return isPrivate && url.PathAndQuery == "/"
                ? PageOrigin.Parse(url.GetLeftPart(UriPartial.Authority))
                : throw new SetupRejectedException("url", "invalid");
        }
        catch (FormatException)
        {
            throw new SetupRejectedException("url", "invalid");
        }
    }

    private static NetworkConfig ReadNetwork(SetupForm form, NetworkConfig draft)
    {
        string name = ReadText("network", form.Network, 1);
        string? code = form.Currency?.Trim().ToUpperInvariant();
        if (code is not null && (code.Length != 3 || !code.All(char.IsAsciiLetterUpper)))
        {
            throw new SetupRejectedException("currency", "invalid");
        }

        string? zone = form.TimeZone?.Trim();
        if (zone is not null && !LocalClock.IsZone(zone))
        {
            throw new SetupRejectedException("timeZone", "invalid");
        }

        return draft with
        {
            Name = name,
            Currency = code is null ? null : Currency.Parse(code),
            TimeZone = zone,
            RestrictedAudit = form.RestrictedAudit ? true : null,
        };
    }

    private static JoinInvitation ReadInvitation(SetupForm form)
    {
        // Mail programs break long lines.
        string text = string.Concat(form.Invitation!.Where(each => !char.IsWhiteSpace(each)));
        if (!JoinInvitation.TryParse(text, out JoinInvitation? invitation, out _))
        {
            throw new SetupRejectedException("invitation", "invalid");
        }

        return invitation.ListUnconfirmedBreaks(form.AcceptBreaks) is [_, ..] breaks
            ? throw new SetupRejectedException("invitation", "breaks", breaks)
            : invitation;
    }

    private static string ReadText(string field, string? entered, int bytesMin)
    {
        string text = entered?.Trim() ?? "";
        int bytes = Encoding.UTF8.GetByteCount(text);
        return bytes < bytesMin || bytes > LedgerLimits.TextMax || text.Any(char.IsControl)
            ? throw new SetupRejectedException(field, "invalid")
            : text;
    }

    private static HostPort? ReadAddress(
        string field, string? entered, Func<string, HostPort> parse)
    {
        if (string.IsNullOrWhiteSpace(entered))
        {
            return null;
        }

        try
        {
            HostPort address = parse(entered.Trim().TrimEnd('/'));
            bool isWildcard = address.Host is "0.0.0.0" or "::";
            return isWildcard || address.ToString().Length > HostPort.TextMax
                ? throw new SetupRejectedException(field, "invalid")
                : address;
        }
        catch (FormatException)
        {
            throw new SetupRejectedException(field, "invalid");
        }
    }
}
