using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Makes the link from an EVSE's public page to a payment provider's page.</summary>
internal static class GuestLinks
{
    private const string None = "none";
    private const string Uid = "{evse_uid}";
    private const string PrintedId = "{evse_id}";
    private const string Location = "{location_id}";

    public static OcpiSetting Template { get; } = new(
        "guest-url",
        $"A payment provider's page for one EVSE, such as https://pay.example/start/{Uid}. The "
        + "page behind the EVSE's QR code links to it.",
        None,
        value => value == None || IsValid(value)
            ? null
            : $"Use none, or an HTTPS URL of up to {EmspModuleLimits.GuestUrlCharsMax} characters "
                + $"with {Uid} or {PrintedId} after the host. It may also contain {Location}.");

    /// <summary>Returns the link of the first provider that gets the EVSE, or null.</summary>
    public static string? Find(OcpiContext context, FeedDirectory directory, EvseId id)
    {
        if (context.Ledger.State().Evses.GetValueOrDefault(id) is not { IsWithdrawn: false } evse)
        {
            return null;
        }

        return (
            from partner in context.Partners.All.OrderBy(each => each.Name, StringComparer.Ordinal)
            let connection = partner.Connection
            where connection.IsPaymentProvider && partner.IsRegistered
            where connection.Get(Template) != None && directory.IsSentTo(connection, id)
            select Fill(connection.Get(Template), evse.Published, directory)).FirstOrDefault();
    }

    private static string Fill(string template, PutEvse evse, FeedDirectory directory) => Fill(
        template, OutgoingIds.Of(evse.Evse),
        (string)directory.CdrLocation(evse.Evse, null)["evse_id"]!,
        OutgoingIds.Of(evse.Location));

    private static string Fill(string template, string uid, string printedId, string location) =>
        template.Replace(Uid, uid, StringComparison.Ordinal)
            .Replace(PrintedId, printedId, StringComparison.Ordinal)
            .Replace(Location, location, StringComparison.Ordinal);

    private static bool IsValid(string template)
    {
        string url = Fill(template, "a", "a", "a");
        string other = Fill(template, "b", "b", "b");
        return template.Length <= EmspModuleLimits.GuestUrlCharsMax
            && template.StartsWith("https://", StringComparison.Ordinal)
            && url != Fill(template, "b", "b", "a")
            && url.All(each => each is > ' ' and <= '~' and not ('{' or '}' or '\\'))
            && Uri.TryCreate(url, UriKind.Absolute, out Uri? uri)
            && uri.UserInfo.Length == 0
            && Uri.TryCreate(other, UriKind.Absolute, out Uri? otherUri)
            && otherUri.Authority == uri.Authority;
    }
}
