using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>The story in Brazilian Portuguese.</summary>
internal sealed class PortugueseStory : IStoryLanguage
{
    public string Day => "dd/MM/yyyy";

    public string WaitExpired => "O horário não foi liberado a tempo, e nada foi reservado.";

    public string OtherChoice =>
        "A primeira opção estava ocupada, e o motorista ficou com uma das alternativas.";

    public string Extended(string firstUntil) => $"estendida; originalmente até {firstUntil}";

    public string Expired =>
        "Uma operadora não respondeu a tempo, e nada foi reservado.";

    public string Canceled => "O pedido foi cancelado antes da confirmação, sem custo.";

    public string EarlierUnchanged => "A viagem que seria substituída continua válida.";

    public string Replaced => "Foi substituída por uma viagem posterior.";

    public string UnknownPenalty =>
        "Este nó não tem o valor da multa por uma reserva não cumprida, e o total não a inclui.";

    public string ZoneOfAll(string zone) => $"Todos os horários estão no fuso {zone}.";

    public string Asked(TripFacts trip, string at) =>
        $"Em {at}, o motorista solicitou {Stops(trip)} à {trip.Company}"
        + (trip.IsInstead ? " para substituir uma viagem anterior." : ".");

    public string Waited(string? servedAt) =>
        "O horário estava ocupado, e a viagem entrou na lista de espera."
        + (servedAt is null ? "" : $" O horário foi liberado em {servedAt}.");

    public string StillWaits(string until) => $"A espera vai até {until}.";

    public string Confirmed(TripFacts trip, string at) => trip.Stops.Length == 1
        ? $"A parada foi confirmada em {at}."
        : $"Todas as paradas foram confirmadas em {at}.";

    public string AwaitsOperators(string until) =>
        $"As operadoras têm até {until} para responder.";

    public string Refused(RefusalFacts refusal) =>
        $"Nada foi reservado, porque {Why(refusal)}"
        + (refusal.Stop is { } stop ? $" (parada {stop})." : ".");

    public string Outcome(StopFacts stop, string? charged) => stop switch
    {
        { State: LegState.Charging, Charge: { } charge } =>
            $"o carro está carregando desde {charged}, "
            + $"{CarText.Energy(charge.EnergyWh)} até agora.",
        { Charge: { Price: { } price } charge } =>
            $"o carro carregou {CarText.Energy(charge.EnergyWh)} ({charged}) por {price}.",
        { State: LegState.Broken, Break: null } => $"{stop.Owner} não cumpriu a reserva.",
        { Break: { } broken } =>
            $"{stop.Owner} não cumpriu a reserva porque {Why(broken.Reason)}, "
            + (broken.Penalty.Amount == 0 ? "e não deve multa."
                : $"e deve {broken.Penalty} de multa."),
        { Missed.Penalty.Amount: 0, Credit: not null } => "não foi usada, sem custo.",
        { Missed: { } fee } => $"o motorista não compareceu, o que custa {fee.Penalty}.",
        { State: LegState.Unused } => "o motorista não compareceu, sem custo.",
        { State: LegState.Canceled } => "cancelada a tempo, sem custo.",
        { State: LegState.Replaced } => "substituída por uma viagem posterior, sem custo.",
        _ => $"confirmada, por no máximo {stop.PriceCap}.",
    };

    public string Credited(Money credit) => $"Isso já considera um estorno de {credit}.";

    public string Nothing(bool isOver) =>
        isOver ? "Ninguém deve nada." : "Ninguém deve nada até agora.";

    public string Sum(string company, TripSum sum, bool isOver)
    {
        string when = isOver ? "No total, a" : "Até agora, a";
        string own = sum.OwnStops.Amount == 0
            ? "" : $" ({sum.OwnStops} a si mesma, nas próprias estações)";
        return sum switch
        {
            { Penalties.Amount: 0 } => $"{when} {company} paga {sum.Stops} pelas paradas{own}.",
            { Stops.Amount: 0 } => $"{when} {company} recebe {sum.Penalties} em multas.",
            _ => $"{when} {company} paga {sum.Stops} pelas paradas{own} e recebe "
                + $"{sum.Penalties} em multas: " + (sum.Left.Amount < 0
                    ? $"{-sum.Left} a mais do que paga."
                    : $"restam {sum.Left} a pagar."),
        };
    }

    public string Settled(PeriodFacts[] periods, bool isOpen)
    {
        string numbers = string.Join(" e ", periods.Select(each => each.Number));
        string named = periods.Length == 1 ? $"no período {numbers}" : $"nos períodos {numbers}";
        return periods.Length == 0
            ? "O valor será liquidado no fechamento do período atual."
            : isOpen
            ? $"Uma parte foi compensada {named}; o restante está em aberto."
            : periods.All(each => each.IsPaid)
            ? $"O valor foi compensado e pago {named}."
            : $"O valor foi compensado {named}, e ainda há pagamentos pendentes.";
    }

    private static string Stops(TripFacts trip) =>
        trip.Stops.Length == 1 ? "uma parada" : $"{trip.Stops.Length} paradas";

    private static string Why(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "outro carro ocupava a vaga",
        BreakReason.Faulted => "a estação estava com defeito",
        BreakReason.Inoperative => "a estação estava desligada",
        _ => "a estação estava sem comunicação",
    };

    private static string Why(RefusalFacts refusal) => refusal switch
    {
        { ByOwner: RefusalReason.Occupied } => "outro carro ocupa a vaga",
        { ByOwner: RefusalReason.Faulted } => "a estação está com defeito",
        { ByOwner: RefusalReason.Inoperative } => "a estação está desligada",
        { ByOwner: RefusalReason.StationUnreachable } => "a estação está sem comunicação",
        { ByOwner: not null } => "a estação recusou o pedido",
        { ByRules: ReasonCode.WindowTaken } => "o horário já está reservado",
        { ByRules: ReasonCode.EvseNotOffered or ReasonCode.EvseUnknown or ReasonCode.OwnerLeft } =>
            "o ponto de recarga não está disponível",
        { ByRules: ReasonCode.SiteClosed } => "o local está fechado nesse horário",
        { ByRules: ReasonCode.TariffChanged } => "a tarifa mudou depois do planejamento",
        { ByRules: ReasonCode.WindowBegan } => "esse horário já tinha começado",
        { ByRules: ReasonCode.WindowTooFar } => "o horário está distante demais",
        { ByRules: ReasonCode.CreditExceeded } => "a empresa do motorista está sem crédito",
        _ => $"a rede recusou o pedido: {refusal.Text}",
    };
}
