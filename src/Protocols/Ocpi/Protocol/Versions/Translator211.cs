using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>Translates OCPI 2.1.1.</summary>
internal sealed class Translator211 : OcpiTranslator
{
    /// <summary>What an operator must do so that <see cref="Suits"/> is true.</summary>
    public const string Needs =
        "OCPI 2.1.1 has no roles, taxes or hubs. Add the connection without --hub, and with "
        + "'--role emsp' or '--role cpo --vat PERCENT'.";

    private const string Reference = "authorization_reference";

    // It is not in the specification, but some backends require it.
    private const string WireReference = "authorization_id";

    /// <summary>Returns whether a connection states what this version leaves unsaid.</summary>
    public static bool Suits(OcpiConnection connection) =>
        connection is { IsHub: false, OnlyRole: { } role }
        && (role == OcpiRole.Emsp || Tariffs211.HasVatSetting(connection));

    public override JsonObject Read(
        OcpiConnection connection, ObjectKind kind, JsonObject wire, bool isPatch)
    {
        wire.Rename(WireReference, Reference);
        return kind switch
        {
            ObjectKind.Credentials => ReadCredentials(connection, wire),
            ObjectKind.Location => Locations211.Read(wire, isPatch),
            ObjectKind.Evse => Locations211.ReadEvse(wire),
            ObjectKind.Connector => Locations211.ReadConnector(wire),
            ObjectKind.Tariff => Tariffs211.Read(connection, wire),
            ObjectKind.Token => ReadToken(wire),
            ObjectKind.Session => Charges211.ReadSession(wire),
            ObjectKind.Cdr => Charges211.ReadCdr(wire),
            ObjectKind.StartSession or ObjectKind.ReserveNow when wire["token"] is JsonObject own =>
                wire.Set("token", ReadToken(own)),
            _ => wire,
        };
    }

    public override JsonObject Write(
        OcpiConnection connection, ObjectKind kind, JsonObject model, bool isPatch)
    {
        model.Drop("country_code party_id").Rename(Reference, WireReference);
        return kind switch
        {
            ObjectKind.Credentials => WriteCredentials(model),
            ObjectKind.Location => Locations211.Write(model, isPatch),
            ObjectKind.Evse => Locations211.WriteEvse(model),
            ObjectKind.Connector => Locations211.WriteConnector(model),
            ObjectKind.Tariff => Tariffs211.Write(model, connection.OnlyRole == OcpiRole.Cpo),
            ObjectKind.Token => WriteToken(model),
            ObjectKind.Session => Charges211.WriteSession(model),
            ObjectKind.Cdr => Charges211.WriteCdr(model),
            ObjectKind.AuthorizationInfo => model.Drop("token"),
            ObjectKind.StartSession or ObjectKind.ReserveNow => WriteOrder(model),
            ObjectKind.CommandResponse or ObjectKind.CommandResult => WriteResult(model),
            _ => model,
        };
    }

    /// <summary>Only an authorization request names the type of a token.</summary>
    public override OcpiCall WriteCall(OcpiCall call) => call.Module != ModuleIds.Tokens
        ? call
        : call with
        {
            Query =
            [
                .. call.Query.Where(each => each.Name != "type" || call.Side == OcpiSide.Sender)
                    .Select(each => each.Name == "type" ? (each.Name, TypeOf(each.Value)) : each),
            ],
        };

    public override string Explain(ObjectKind kind, OcpiFieldException invalid) =>
        (kind, invalid.Field) is (ObjectKind.Session, "evse_uid") or (_, "cdr_location.evse_uid")
            ? "location.evses must have exactly one EVSE, with a valid uid"
            : invalid.MessageFor(NameOf(kind, invalid.Field));

    private static string NameOf(ObjectKind kind, string field) => (kind, field) switch
    {
        (ObjectKind.Credentials, _) => field.Replace("roles[0].", "", StringComparison.Ordinal),
        (ObjectKind.Session, "start_date_time") => "start_datetime",
        (ObjectKind.Session, "end_date_time") => "end_datetime",
        (ObjectKind.Cdr, "end_date_time") => "stop_date_time",
        (ObjectKind.Session, "location_id") or (_, "cdr_location.id") => "location.id",
        (ObjectKind.Session, "connector_id") or (_, "cdr_location.connector_id") =>
            "location.evses[0].connectors[0].id",
        (_, "cdr_location") => "location",
        (_, "contract_id" or "cdr_token" or "cdr_token.uid") => "auth_id",
        (_, "token.contract_id") => "token.auth_id",
        (_, "total_cost.excl_vat") => "total_cost",
        (_, Reference) => WireReference,
        _ => field,
    };

    private static string TypeOf(string tokenType) => tokenType == "RFID" ? tokenType : "OTHER";

    /// <summary>The credentials have no role, so it is the one that the operator named.</summary>
    private static JsonObject ReadCredentials(OcpiConnection connection, JsonObject wire) =>
        wire.Set("roles", new JsonArray(new JsonObject()
            .Set("role", connection.OnlyRole?.ToString().ToUpperInvariant())
            .Set("country_code", wire.Cut("country_code")).Set("party_id", wire.Cut("party_id"))
            .Set("business_details", wire.Cut("business_details"))));

    private static JsonObject WriteCredentials(JsonObject model)
    {
        JsonObject role = model.Each("roles")[0];
        return model.Drop("roles").Set("business_details", role["business_details"])
            .Set("party_id", role["party_id"]).Set("country_code", role["country_code"]);
    }

    private static JsonObject ReadToken(JsonObject token) => token.Rename("auth_id", "contract_id");

    private static JsonObject WriteToken(JsonObject token) => token
        .Drop("country_code party_id group_id default_profile_type energy_contract")
        .Rename("contract_id", "auth_id")
        .Set("type", OcpiJson.TextOf(token, "type") is { } type ? TypeOf(type) : null);

    private static JsonObject WriteOrder(JsonObject order) => order.Drop("connector_id")
        .Set("token", order["token"] is JsonObject token ? WriteToken(token) : null)
        .Set("reservation_id", order["reservation_id"] is { } id ? NumberOf($"{id}") : null);

    /// <summary>The same ID gives the same number, so that a reservation can be replaced.</summary>
    private static int? NumberOf(string reservationId) =>
        int.TryParse(reservationId, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            ? number
            : int.MaxValue & BinaryPrimitives.ReadInt32BigEndian(
                SHA256.HashData(Encoding.UTF8.GetBytes(reservationId)));

    private static JsonObject WriteResult(JsonObject model) => new()
    {
        ["result"] = OcpiJson.TextOf(model, "result")
            is ("ACCEPTED" or "NOT_SUPPORTED" or "TIMEOUT" or "UNKNOWN_SESSION") and var same
                ? same
                : "REJECTED",
    };
}
