using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Writes a card as the OCPI token that a CPO backend gets.</summary>
internal static class TokenJson
{
    private const int IssuerMax = 64;

    public static string NameOf(CardType type) => type switch
    {
        CardType.Rfid => "RFID",
        CardType.AppUser => "APP_USER",
        CardType.AdHocUser => "AD_HOC_USER",
        _ => "OTHER",
    };

    /// <summary>The whitelist type makes the backend ask, because each session needs a voucher.
    /// </summary>
    public static JsonObject Write(
        AcceptedCard card, OcpiConnection connection, LedgerState state, DateTimeOffset changedAt)
    {
        OcpiParty party = connection.PartyOf(card.Home);
        string issuer = state.Members.GetValueOrDefault(card.Home)?.Name ?? card.Home.Value;
        return new JsonObject
        {
            ["country_code"] = party.CountryCode,
            ["party_id"] = party.PartyId,
            ["uid"] = CardId.Spell(card.Id),
            ["type"] = NameOf(card.Type),
            ["contract_id"] = card.Alias,
            ["issuer"] = string.Concat(issuer.EnumerateRunes().Take(IssuerMax)),
            ["valid"] = card.IsValid(changedAt.ToUnixTimeMilliseconds()),
            ["whitelist"] = card.Whitelist == Whitelist.Never ? "NEVER" : "ALLOWED_OFFLINE",
            ["last_updated"] = OcpiJson.Time(changedAt),
        };
    }
}
