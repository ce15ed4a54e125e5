using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp.Push;

/// <summary>A notification for one driver, in both languages of the app.</summary>
internal sealed record Notice(
    string Driver, string Tag, string Address, Func<Language, (string Title, string Body)> Text)
{
    public static Notice LostStop(string driver, string trip, string leg, string place) => new(
        driver, $"lost/{leg}", $"#/trips/{trip}", t => (
            t["Reserved stop unavailable", "Parada reservada indisponível"],
            t[$"Your reservation at {place} cannot be honored. Tap to choose another charger.",
                $"Sua reserva em {place} não poderá ser atendida. Toque para escolher outro "
                    + "carregador."]));

    public static Notice FreedStop(string driver, string trip, string leg, string place) => new(
        driver, $"lost/{leg}", $"#/trips/{trip}", t => (
            t["Your charger was released", "Seu carregador foi liberado"],
            t[$"The operator stopped waiting for you at {place}. Tap to choose another charger.",
                $"A operadora deixou de esperar por você em {place}. Toque para escolher outro "
                    + "carregador."]));

    public static Notice Moved(
        string driver, string trip, string move, string place, string charger) => new(
        driver, $"moved/{move}", $"#/trips/{trip}", t => (
            t["Your charger has changed", "Seu carregador mudou"],
            t[$"Your reservation at {place} is now at charger {charger}. The time and price are "
                    + "the same.",
                $"Sua reserva em {place} passou para o carregador {charger}. O horário e o preço "
                    + "são os mesmos."]));

    public static Notice Served(string driver, string trip, string place) => new(
        driver, $"served/{trip}", $"#/trips/{trip}", t => (
            t["You got a spot", "Você conseguiu uma vaga"],
            t[$"Your reservation at {place} is confirmed. Tap to see the times.",
                $"Sua reserva em {place} está confirmada. Toque para ver os horários."]));

    public static Notice ChargeEnded(string driver, string leg, string place, long energyWh)
    {
        decimal kwh = energyWh / 1000m;

        // A tag is sent once, and a reservation has another session after a failed attempt.
        string kind = energyWh < LedgerLimits.FailedAttemptWh ? "failed" : "ended";
        return new(driver, $"{kind}/{leg}", $"#/receipts/{leg}", t => (
            t["Charging has ended", "Recarga encerrada"],
            t[$"You charged {t.Number(kwh, "0.0")} kWh at {place}. Tap to see your receipt.",
                $"Você recarregou {t.Number(kwh, "0.0")} kWh em {place}. Toque para ver o "
                    + "recibo."]));
    }

    public AppNotification In(Language language)
    {
        (string title, string body) = Text(language);
        return new AppNotification(title, body, Tag, Address);
    }
}
