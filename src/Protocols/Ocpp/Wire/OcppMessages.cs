using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>What the gateway sends, byte by byte.</summary>
internal static class OcppMessages
{
    public static byte[] Call(string id, string action, JsonObject payload) =>
        Write(new JsonArray(2, id, action, payload));

    public static byte[] Result(string id, JsonObject payload) =>
        Write(new JsonArray(3, id, payload));

    public static byte[] Failure(string id, string code, string text) =>
        Write(new JsonArray(4, id, code, text, new JsonObject()));

    private static byte[] Write(JsonArray message) => JsonBytes.Of(json => message.WriteTo(json));
}
