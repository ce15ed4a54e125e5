using System.Globalization;
using Tomada.Ledger;

namespace Tomada.Node.DriverApp.Push;

/// <summary>A notification for one driver, in both languages of the app.</summary>
internal sealed record Notice(string Driver, AppNotification English, AppNotification Portuguese)
{
    public static Notice LostStop(string driver, string trip, string leg, string place) => Of(
        driver, $"lost/{leg}", $"#/trips/{trip}",
        ("Reserved stop unavailable",
            $"Your reservation at {place} cannot be honored. Tap to choose another charger."),
        ("Parada reservada indisponível",
            $"Sua reserva em {place} não poderá ser atendida. Toque para escolher outro "
                + "carregador."));

    public static Notice Moved(
        string driver, string trip, string move, string place, string charger) => Of(
        driver, $"moved/{move}", $"#/trips/{trip}",
        ("Your charger has changed",
            $"Your reservation at {place} is now at charger {charger}. The time and price are the "
                + "same."),
        ("Seu carregador mudou",
            $"Sua reserva em {place} passou para o carregador {charger}. O horário e o preço são "
                + "os mesmos."));

    public static Notice Served(string driver, string trip, string place) => Of(
        driver, $"served/{trip}", $"#/trips/{trip}",
        ("You got a spot", $"Your reservation at {place} is confirmed. Tap to see the times."),
        ("Você conseguiu uma vaga",
            $"Sua reserva em {place} está confirmada. Toque para ver os horários."));

    public static Notice ChargeEnded(string driver, string leg, string place, long energyWh)
    {
        string kwh = (energyWh / 1000m).ToString("0.0", CultureInfo.InvariantCulture);

        // A tag is sent once, and a reservation has another session after a failed attempt.
        string kind = energyWh < LedgerLimits.FailedAttemptWh ? "failed" : "ended";
        return Of(
            driver, $"{kind}/{leg}", $"#/receipts/{leg}",
            ("Charging has ended", $"You charged {kwh} kWh at {place}. Tap to see your receipt."),
            ("Recarga encerrada",
                $"Você recarregou {kwh.Replace('.', ',')} kWh em {place}. Toque para ver o "
                    + "recibo."));
    }

    private static Notice Of(
        string driver, string tag, string address, (string Title, string Body) english,
        (string Title, string Body) portuguese) => new(
        driver,
        new AppNotification(english.Title, english.Body, tag, address),
        new AppNotification(portuguese.Title, portuguese.Body, tag, address));
}
