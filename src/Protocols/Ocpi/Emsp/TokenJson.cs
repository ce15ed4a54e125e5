using System.Text;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Converts between OCPI's Token object and the stored token.</summary>
internal static class TokenJson
{
    /// <summary>A type of OCPI 2.3.0. Other members get it as OTHER.</summary>
    private const string Emaid = "EMAID";

    /// <summary>In the order of <see cref="CardType"/>.</summary>
    private static readonly string[] s_types = ["RFID", "APP_USER", "AD_HOC_USER", "OTHER"];

    /// <summary>In the order of <see cref="TokenWhitelist"/>.</summary>
    private static readonly string[] s_whitelists =
        ["ALWAYS", "ALLOWED", "ALLOWED_OFFLINE", "NEVER"];

    public static string NameOf(CardType type) => s_types[(int)type - 1];

    public static string ReadTypeName(OcpiFields fields) =>
        fields.Choice("type", [.. s_types, Emaid]);

    public static CardType ReadType(OcpiFields fields) =>
        Array.IndexOf(s_types, ReadTypeName(fields)) is >= 0 and var at
            ? (CardType)(at + 1)
            : CardType.Other;

    public static BackendToken Read(string connection, OcpiFields token, DateTimeOffset now)
    {
        DateTimeOffset updated = token.Time("last_updated");

        // A time far in the future would make the node ignore every later block.
        updated = updated > now + EmspModuleLimits.ClockAheadMax ? now : updated;
        string whitelist = token.Choice("whitelist", s_whitelists);
        return new BackendToken(
            connection, token.Party().ToString(), ReadType(token), token.Id("uid"),
            token.Id("contract_id"), (TokenWhitelist)(Array.IndexOf(s_whitelists, whitelist) + 1),
            token.Flag("valid"), updated.ToUnixTimeMilliseconds(), token.Text("issuer"),
            ReadRest(token));
    }

    public static JsonObject Write(BackendToken token)
    {
        JsonObject json = Write(UseOf(token));
        json["issuer"] = token.Issuer;
        json["valid"] = token.IsValid;
        json["whitelist"] = s_whitelists[(int)token.Whitelist - 1];
        json["last_updated"] =
            OcpiJson.Time(DateTimeOffset.FromUnixTimeMilliseconds(token.UpdatedAt));
        OcpiPatch.Apply(json, JsonNode.Parse(token.Rest ?? "{}")!.AsObject());
        return json;
    }

    /// <summary>Writes OCPI's CdrToken.</summary>
    public static JsonObject Write(BackendUse use)
    {
        OcpiParty party = OcpiParty.Parse(use.Party);
        return new JsonObject
        {
            ["country_code"] = party.CountryCode,
            ["party_id"] = party.PartyId,
            ["uid"] = use.Uid,
            ["type"] = use.Type,
            ["contract_id"] = use.ContractId,
        };
    }

    public static BackendUse UseOf(BackendToken token) => new(
        token.Connection, token.Party, token.Uid,
        OcpiJson.TextOf(JsonNode.Parse(token.Rest ?? "{}"), "type") ?? NameOf(token.Type),
        token.ContractId, BackendUse.Whitelisted,
        Payer: token.IsOutside ? OcpiParty.Parse(token.Party).Company : null);

    private static string? ReadRest(OcpiFields token)
    {
        JsonObject rest = ReadTypeName(token) == Emaid ? new() { ["type"] = Emaid } : [];
        Copy(token, rest, "visual_number", "group_id", "language", "default_profile_type");
        if (token.OptionalObject("energy_contract") is { } energy)
        {
            JsonObject contract = [];
            Copy(energy, contract, "supplier_name", "contract_id");
            rest["energy_contract"] = contract;
        }

        return rest.Count == 0 ? null : Encoding.UTF8.GetString(OcpiJson.ToBytes(rest));
    }

    private static void Copy(OcpiFields from, JsonObject to, params string[] names)
    {
        foreach (string name in names)
        {
            if (from.OptionalText(name) is { } text)
            {
                to[name] = text;
            }
        }
    }
}
