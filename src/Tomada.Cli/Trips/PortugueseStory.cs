using Tomada.Demo.Cars;
using Tomada.Ledger;

namespace Tomada.Cli.Trips;

/// <summary>Portuguese of Brazil.</summary>
internal sealed class PortugueseStory : IStoryWords
{
    public string Day => "dd/MM/yyyy";

    public string WaitedInVain => "Ele não ficou livre a tempo, e nada foi reservado.";

    public string OtherChoice =>
        "A primeira opção estava ocupada; vale outra das opções do motorista.";

    public string Longer(string firstUntil) => $"prolongada; antes até {firstUntil}";

    public string Expired =>
        "Nem todos os donos das estações responderam a tempo, e nada foi reservado.";

    public string TakenBack => "O pedido foi retirado antes de ser prometido, sem custo.";

    public string EarlierStands => "A viagem anterior, que ela substituiria, continua como estava.";

    public string TookItsPlace => "Uma viagem posterior tomou o seu lugar.";

    public string UnknownPenalty =>
        "Este nó não sabe o que se deve por uma parada que o dono não pôde manter; isso falta "
        + "aqui.";

    public string ZoneOfAll(string zone) => $"Todos os horários são os de {zone}.";

    public string Asked(TripFacts trip, string at) =>
        $"Em {at} o motorista pediu {Stops(trip)} à empresa {trip.Company}"
        + (trip.IsInstead ? " no lugar de uma viagem anterior." : ".");

    public string Waited(string? servedAt) =>
        "Outra pessoa tinha esse horário, e a viagem ficou na espera."
        + (servedAt is null ? "" : $" O horário ficou livre em {servedAt}.");

    public string StillWaits(string until) => $"Ela espera no máximo até {until}.";

    public string Promised(TripFacts trip, string at) => trip.Stops.Length == 1
        ? $"A parada foi prometida em {at}."
        : $"Todas as paradas foram prometidas em {at}.";

    public string BeingAsked(string until) =>
        $"Os donos das estações estão sendo consultados, no máximo até {until}.";

    public string Refused(RefusalFacts refusal) =>
        $"Nada foi reservado, porque {Why(refusal)}"
        + (refusal.Stop is { } stop ? $" (parada {stop})." : ".");

    public string Fate(StopFacts stop, string? charged) => stop switch
    {
        { State: LegState.Charging, Charge: { } charge } =>
            $"o carro carrega desde {charged}, {CarText.Energy(charge.EnergyWh)} até agora.",
        { Charge: { Price: { } price } charge } =>
            $"o carro carregou {CarText.Energy(charge.EnergyWh)} ({charged}) por {price}.",
        { State: LegState.Broken, Break: null } => $"{stop.Owner} não pôde manter a parada.",
        { Break: { } broken } =>
            $"{stop.Owner} não pôde manter a parada, porque {Why(broken.Reason)}, "
            + (broken.Penalty.Amount == 0 ? "e não deve nada por isso."
                : $"e deve {broken.Penalty} por isso."),
        { Missed: { } fee } => $"ninguém veio, o que custa {fee.Penalty} pela lista de preços.",
        { State: LegState.Unused } => "ninguém veio, sem custo.",
        { State: LegState.Canceled } => "retirada a tempo, sem custo.",
        { State: LegState.Replaced } => "uma viagem posterior tomou o seu lugar, sem custo.",
        _ => $"prometida, por no máximo {stop.PriceCap}.",
    };

    public string Nothing(bool isOver) =>
        isOver ? "Ninguém deve nada." : "Ninguém deve nada até agora.";

    public string Sum(string company, TripSum sum, bool isOver)
    {
        string when = isOver ? "No total" : "Até agora";
        string own = sum.OwnStops.Amount == 0
            ? "" : $" ({sum.OwnStops} disso a si mesma, nas suas estações)";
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
            ? "Isso ainda está em aberto: entra no próximo período de acerto."
            : isOpen
            ? $"Uma parte foi acertada {named}, o resto ainda está em aberto."
            : periods.All(each => each.IsPaid)
            ? $"Isso foi acertado e pago, {named}."
            : $"Isso foi acertado {named}, cujos pagamentos ainda não chegaram todos.";
    }

    private static string Stops(TripFacts trip) =>
        trip.Stops.Length == 1 ? "uma parada" : $"{trip.Stops.Length} paradas";

    private static string Why(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "outro carro estava lá",
        BreakReason.Faulted => "a estação tinha um defeito",
        BreakReason.Inoperative => "a estação estava desligada",
        _ => "não havia contato com a estação",
    };

    private static string Why(RefusalFacts refusal) => refusal switch
    {
        { ByOwner: RefusalReason.Occupied } => "outro carro está lá",
        { ByOwner: RefusalReason.Faulted } => "a estação tem um defeito",
        { ByOwner: RefusalReason.Inoperative } => "a estação está desligada",
        { ByOwner: RefusalReason.StationUnreachable } => "não há contato com a estação",
        { ByOwner: not null } => "a estação recusou",
        { ByRules: ReasonCode.WindowTaken } => "outra pessoa tem esse horário",
        { ByRules: ReasonCode.EvseNotOffered or ReasonCode.EvseUnknown or ReasonCode.OwnerLeft } =>
            "a estação não está à disposição",
        { ByRules: ReasonCode.SiteClosed } => "o local está fechado nesse horário",
        { ByRules: ReasonCode.TariffChanged } => "o preço mudou depois do plano",
        { ByRules: ReasonCode.WindowBegan } => "esse horário já tinha começado",
        { ByRules: ReasonCode.WindowTooFar } => "ninguém reserva com tanta antecedência",
        { ByRules: ReasonCode.CreditExceeded } => "a empresa do motorista já deve demais",
        _ => $"as regras dizem não: {refusal.Text}",
    };
}
