using System.Globalization;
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
    private static string DescribeLocal(TimelineEvent each, Language language)
    {
        bool isEnglish = language == Language.English;
        string[] path = (each.Topic ?? "").Split('/');
        return path switch
        {
            ["request", "reserve"] => isEnglish
                ? $"requested {Count(each.Body, "legs")} stops, all or none."
                : $"solicitou {Count(each.Body, "legs")} paradas, todas ou nenhuma.",
            ["request", "receipt"] => isEnglish
                ? "requested its receipt." : "solicitou o recibo.",
            ["request", "charge"] => isEnglish
                ? "requested to charge now." : "solicitou uma recarga imediata.",
            ["request", var operation] => isEnglish
                ? $"sent the request '{operation}'." : $"enviou o pedido '{operation}'.",
            ["session", ..] => Session(each.Body, isEnglish),
            ["evse", var name, "state"] => isEnglish
                ? $"reported that {name} is {Text(each.Body, "status")}, "
                    + $"{Text(each.Body, "phase")}{Error(each.Body)}."
                : $"informou que {name} está {Text(each.Body, "status")}, "
                    + $"{Text(each.Body, "phase")}{Error(each.Body)}.",
            ["node", "reservation", ..] => isEnglish
                ? "the node saved the plug secrets before submitting the trip."
                : "o nó salvou os códigos de recarga antes de enviar a viagem.",
            ["node", "trip", ..] => isEnglish
                ? "the node linked the request to the trip."
                : "o nó associou o pedido à viagem.",
            ["node", "reply", ..] => isEnglish
                ? "the node saved its reply to the request."
                : "o nó salvou a resposta ao pedido.",
            _ => each.Topic ?? "",
        };
    }

    public static string End(TimelineAnswer answer, Language language)
    {
        string reason = answer.Reason is { } why ? $" ({LocalTimes.In(why)})" : "";
        (string cut, string cortado) = answer.Truncated
            ? ("; some events are omitted", "; alguns eventos foram omitidos")
            : ("", "");
        return language == Language.English
            ? $"{answer.Events.Length} events at {answer.Company}; the trip of {answer.Home} is "
                + $"{answer.State}{reason}{cut}."
            : $"{answer.Events.Length} eventos em {answer.Company}; a viagem de {answer.Home} está "
                + $"{answer.State}{reason}{cortado}.";
    }

    private static string Session(JsonNode? body, bool isEnglish)
    {
        string wh = Text(body, "meterWh");
        string offline = body?["offline"]?.GetValue<bool>() == true
            ? isEnglish ? " while it was offline" : " sem conexão"
            : "";
        return (Text(body, "event"), isEnglish) switch
        {
            ("STARTED", true) => $"started the session at {wh} Wh{offline}, signed.",
            ("STARTED", false) => $"iniciou a sessão com {wh} Wh{offline}, assinado.",
            ("ENDED", true) =>
                $"ended the session at {wh} Wh{offline} ({Text(body, "reason")}), signed.",
            ("ENDED", false) =>
                $"encerrou a sessão com {wh} Wh{offline} ({Text(body, "reason")}), assinado.",
            (_, true) => $"read its meter at {wh} Wh{offline}, signed.",
            (_, false) => $"leu o medidor com {wh} Wh{offline}, assinado.",
        };
    }

    private static string Error(JsonNode? body) =>
        body?["error"] is { } error ? $" ({error})" : "";

    private static int Count(JsonNode? body, string name) => body?[name]?.AsArray().Count ?? 0;

    private static string Text(JsonNode? body, string name) => body?[name] is { } value
        ? Convert.ToString(value.ToString(), CultureInfo.InvariantCulture)
        : "?";
}
