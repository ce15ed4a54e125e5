using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>Describes the events of a trip's timeline in English or Portuguese.</summary>
public static class TimelineTexts
{
    public static string Describe(TripId trip, TimelineEvent each, Language language)
    {
        if (each.Entry is null)
        {
            return DescribeLocal(each, language);
        }

        Entry entry = Entry.Codec.Decode(Convert.FromBase64String(each.Entry));
        SignedTransaction? transaction = null;
        if (entry is TransactionEntry signed)
        {
            SignedTransaction.TryDecode(signed.Transaction, out transaction, out _);
        }

        return Explainer.Explain(entry, transaction, language, trip);
    }

    /// <summary>Describes a device's message, or a step that the company's node took.</summary>
    private static string DescribeLocal(TimelineEvent each, Language t) =>
        (each.Topic ?? "").Split('/') switch
        {
            ["request", "reserve"] => t[
                $"requested {Count(each.Body, "legs")} stops, all or none.",
                $"solicitou {Count(each.Body, "legs")} paradas, todas ou nenhuma."],
            ["request", "receipt"] => t["requested its receipt.", "solicitou o recibo."],
            ["request", "charge"] =>
                t["requested to charge now.", "solicitou uma recarga imediata."],
            ["request", var name] => $"{t["sent the request", "enviou o pedido"]} '{name}'.",
            ["session", ..] => Session(each.Body, t),
            ["evse", var name, "state"] =>
                t[$"reported that {name} is ", $"informou que {name} está "]
                + $"{Text(each.Body, "status")}, {Text(each.Body, "phase")}{Error(each.Body)}.",
            ["node", "reservation", ..] => t[
                "the node saved the plug secrets before submitting the trip.",
                "o nó salvou os códigos de recarga antes de enviar a viagem."],
            ["node", "trip", ..] =>
                t["the node linked the request to the trip.", "o nó associou o pedido à viagem."],
            ["node", "reply", ..] => t[
                "the node saved its reply to the request.", "o nó salvou a resposta ao pedido."],
            _ => each.Topic ?? "",
        };

    public static string End(TimelineAnswer answer, Language t)
    {
        string reason = answer.Reason is { } why ? $" ({LocalTimes.In(why)})" : "";
        string cut = answer.Truncated
            ? t["; some events are omitted", "; alguns eventos foram omitidos"]
            : "";
        return t[
            $"{answer.Events.Length} events at {answer.Company}; the trip of {answer.Home} is ",
            $"{answer.Events.Length} eventos em {answer.Company}; a viagem de {answer.Home} está "]
            + $"{answer.State}{reason}{cut}.";
    }

    private static string Session(JsonNode? body, Language t)
    {
        string offline = body?["offline"]?.GetValue<bool>() == true
            ? t[" while it was offline", " sem conexão"]
            : "";
        string meter = $"{t["at", "com"]} {Text(body, "meterWh")} Wh{offline}";
        string what = Text(body, "event") switch
        {
            "STARTED" => t["started the session ", "iniciou a sessão "] + meter,
            "ENDED" => t["ended the session ", "encerrou a sessão "]
                + $"{meter} ({Text(body, "reason")})",
            _ => t["read its meter ", "leu o medidor "] + meter,
        };
        return what + t[", signed.", ", assinado."];
    }

    private static string Error(JsonNode? body) =>
        body?["error"] is { } error ? $" ({error})" : "";

    private static int Count(JsonNode? body, string name) => body?[name]?.AsArray().Count ?? 0;

    private static string Text(JsonNode? body, string name) => body?[name]?.ToString() ?? "?";
}
