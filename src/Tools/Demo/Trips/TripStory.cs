using System.Collections.Immutable;
using Tomada.Audit;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>
/// Describes a trip and the trips that it replaced. The amounts of the stops add up to the total,
/// because both come from the same facts.
/// </summary>
/// <param name="Lines">For people.</param>
/// <param name="Sums">One for each currency in which anything is owed.</param>
public sealed record TripStory(ImmutableArray<string> Lines, ImmutableArray<TripSum> Sums)
{
    /// <param name="trips">The oldest first; each took the place of an earlier one, or of a stop.
    /// </param>
    /// <param name="t">The language of the sentences.</param>
    public static TripStory Tell(ImmutableArray<TripFacts> trips, Language t)
    {
        StoryClock clock = new(
            trips.SelectMany(trip => trip.Stops).Select(stop => stop.TimeZone),
            t["d MMM yyyy", "dd/MM/yyyy"]);
        ImmutableArray<TripSum> sums = TripSum.Of(trips);
        List<string> lines = [];
        if (clock.Only is { } zone)
        {
            lines.Add($"{t["All times are local to", "Todos os horários estão no fuso"]} {zone}.");
        }

        foreach (TripFacts trip in trips)
        {
            string first = trip.Stops[0].TimeZone;
            lines.Add(string.Join(' ', Beginning(trip, time => clock.At(time, first), t)));
            lines.AddRange(trip.Stops.Select(stop => Line(trip, stop, clock, t)));
        }

        lines.Add(string.Join(' ', End(trips, sums, t)));
        return new TripStory([.. lines], sums);
    }

    /// <summary>Describes the request and its outcome.</summary>
    private static IEnumerable<string> Beginning(
        TripFacts trip, Func<Timestamp, string> at, Language t)
    {
        string stops = trip.Stops.Length == 1
            ? t["one stop", "uma parada"]
            : $"{trip.Stops.Length} {t["stops", "paradas"]}";
        string end = trip.IsInstead
            ? t[" to replace an earlier trip.", " para substituir uma viagem anterior."]
            : ".";
        yield return t[
            $"On {at(trip.AskedAt)} the driver asked {trip.Company} for {stops}{end}",
            $"Em {at(trip.AskedAt)}, o motorista solicitou {stops} à {trip.Company}{end}"];
        if (trip.WaitsUntil is not null)
        {
            yield return t[
                "That time was taken, so the trip joined the waiting list.",
                "O horário estava ocupado, e a viagem entrou na lista de espera."];
            if (trip.ServedAt is { } served)
            {
                yield return $"{t["It became free on", "O horário foi liberado em"]} {at(served)}.";
            }
        }

        if (trip.IsOtherChoice)
        {
            yield return t[
                "The first choice was taken, so the driver got one of their alternatives.",
                "A primeira opção estava ocupada, e o motorista ficou com uma das alternativas."];
        }

        yield return Decision(trip, at, t);
        if (trip is { IsInstead: true, WasPromised: false })
        {
            yield return t[
                "The trip that it would have replaced is unchanged.",
                "A viagem que seria substituída continua válida."];
        }
    }

    private static string Decision(
        TripFacts trip, Func<Timestamp, string> at, Language t) => trip switch
        {
            { PromisedAt: { } time, Stops.Length: 1 } =>
                $"{t["It was confirmed on", "A parada foi confirmada em"]} {at(time)}.",
            { PromisedAt: { } time } => t[
                $"Every stop was confirmed on {at(time)}.",
                $"Todas as paradas foram confirmadas em {at(time)}."],
            { Refusal: { } refusal } =>
                t["Nothing was reserved, because ", "Nada foi reservado, porque "] + Why(refusal, t)
                + (refusal.Stop is { } stop ? $" ({t["stop", "parada"]} {stop})." : "."),
            { State: TripState.Waiting, DecideBy: { } time } =>
                t[$"It waits until {at(time)} at the latest.", $"A espera vai até {at(time)}."],
            { State: TripState.Held, DecideBy: { } time } => t[
                $"The operators have until {at(time)} to respond.",
                $"As operadoras têm até {at(time)} para responder."],
            { State: TripState.Canceled } => t[
                "It was canceled before it was confirmed, at no cost.",
                "O pedido foi cancelado antes da confirmação, sem custo."],
            { WaitsUntil: not null, ServedAt: null } => t[
                "It did not become free in time, so nothing was reserved.",
                "O horário não foi liberado a tempo, e nada foi reservado."],
            _ => t[
                "An operator did not respond in time, so nothing was reserved.",
                "Uma operadora não respondeu a tempo, e nada foi reservado."],
        };

    private static string Why(RefusalFacts refusal, Language t) => refusal switch
    {
        { ByOwner: { } reason } => new Wording(t).Why(reason),
        { ByRules: ReasonCode.WindowTaken } =>
            t["that time is already reserved", "o horário já está reservado"],
        { ByRules: ReasonCode.EvseNotOffered or ReasonCode.EvseUnknown or ReasonCode.OwnerLeft } =>
            t["the EVSE is not available", "o ponto de recarga não está disponível"],
        { ByRules: ReasonCode.SiteClosed } =>
            t["the location is closed then", "o local está fechado nesse horário"],
        { ByRules: ReasonCode.TariffChanged } => t[
            "the tariff changed after the trip was planned",
            "a tarifa mudou depois do planejamento"],
        { ByRules: ReasonCode.WindowBegan } =>
            t["that time had already started", "esse horário já tinha começado"],
        { ByRules: ReasonCode.WindowTooFar } =>
            t["that time is too far ahead", "o horário está distante demais"],
        { ByRules: ReasonCode.CreditExceeded } => t[
            "the driver's company is at its credit limit",
            "a empresa do motorista está sem crédito"],
        _ => t["the ledger rejected it: ", "a rede recusou o pedido: "] + refusal.Text,
    };

    private static string Line(TripFacts trip, StopFacts stop, StoryClock clock, Language t)
    {
        string what = $"  {stop.Number}. {stop.Place}, {clock.Span(stop.Window, stop.TimeZone)}, "
            + CarText.Energy(stop.EnergyWh)
            + (stop.FirstUntil is { } first
                ? t[" (extended; originally until ", " (estendida; originalmente até "]
                    + $"{StoryClock.Hour(first, stop.TimeZone)})"
                : "");
        string? charged = stop.Charge is { } charge
            ? StoryClock.Hour(charge.From, stop.TimeZone)
                + (charge.Until is { } until ? $"–{StoryClock.Hour(until, stop.TimeZone)}" : "")
            : null;
        string instead = stop is { ReplacedBy: not null, State: not LegState.Replaced }
            ? t[" A later trip replaced it.", " Foi substituída por uma viagem posterior."]
            : "";
        string credit = stop.Credit is { Amount: > 0 } amount
            ? $" {t["That is after a credit of", "Isso já considera um estorno de"]} {amount}."
            : "";
        return trip.WasPromised
            ? $"{what}: {Outcome(stop, charged, t)}{credit}{instead}"
            : $"{what}.";
    }

    private static string Outcome(StopFacts stop, string? charged, Language t) => stop switch
    {
        { State: LegState.Charging, Charge.EnergyWh: var wh } => t[
            $"the car has been charging since {charged}, {CarText.Energy(wh)} so far.",
            $"o carro está carregando desde {charged}, {CarText.Energy(wh)} até agora."],
        { Charge: { Price: { } price } charge } => t[
            $"the car charged {CarText.Energy(charge.EnergyWh)} ({charged}) for {price}.",
            $"o carro carregou {CarText.Energy(charge.EnergyWh)} ({charged}) por {price}."],
        { State: LegState.Broken, Break: null } =>
            stop.Owner + t[" could not honor it.", " não cumpriu a reserva."],
        { Break: { } broken } => stop.Owner
            + t[" could not honor it because ", " não cumpriu a reserva porque "]
            + new Wording(t).Why(broken.Reason) + (broken.Penalty is { Amount: not 0 } penalty
                ? t[$", and owes {penalty} as a penalty.", $", e deve {penalty} de multa."]
                : t[", and owes no penalty.", ", e não deve multa."]),
        { Missed.Penalty.Amount: 0, Credit: not null } =>
            t["it was not used, at no cost.", "não foi usada, sem custo."],
        { Missed: { } fee } => t[
            $"the driver did not show up, which costs {fee.Penalty}.",
            $"o motorista não compareceu, o que custa {fee.Penalty}."],
        { State: LegState.Unused } =>
            t["the driver did not show up, at no cost.", "o motorista não compareceu, sem custo."],
        { State: LegState.Canceled } =>
            t["canceled in time, at no cost.", "cancelada a tempo, sem custo."],
        { State: LegState.Replaced } => t[
            "replaced by a later trip, at no cost.",
            "substituída por uma viagem posterior, sem custo."],
        _ => $"{t["confirmed, for at most", "confirmada, por no máximo"]} {stop.PriceCap}.",
    };

    /// <summary>Describes the total and its settlement.</summary>
    private static IEnumerable<string> End(
        ImmutableArray<TripFacts> trips, ImmutableArray<TripSum> sums, Language t)
    {
        bool isOver = trips.All(trip => trip.State
            is not (TripState.Waiting or TripState.Held or TripState.Confirmed));
        StopFacts[] stops = [.. trips.SelectMany(trip => trip.Stops)];
        bool isUnknown = stops.Any(stop => stop is { State: LegState.Broken, Break: null });
        if (sums.IsEmpty && !isUnknown)
        {
            yield return isOver
                ? t["Nobody owes anything.", "Ninguém deve nada."]
                : t["Nobody owes anything so far.", "Ninguém deve nada até agora."];
        }

        string when = isOver ? t["In total,", "No total, a"] : t["So far,", "Até agora, a"];
        foreach (TripSum sum in sums)
        {
            yield return $"{when} {trips[^1].Company} {Sum(sum, t)}.";
        }

        PeriodFacts?[] netted =
        [
            .. stops.Where(stop => stop.Charge?.Price is { Amount: not 0 })
                .Select(stop => stop.Charge!.Netted),
            .. stops.Select(stop => stop.Break ?? stop.Missed).OfType<BreakFacts>()
                .Where(each => each.Penalty.Amount != 0).Select(each => each.Netted),
        ];

        // The facts do not say which period nets a credit.
        if (netted.Length > 0 && !stops.Any(stop => stop.Credit?.Amount > 0))
        {
            yield return Settled(
                [.. netted.OfType<PeriodFacts>().Distinct().OrderBy(each => each.Number)],
                netted.Contains(null), t);
        }

        if (isUnknown)
        {
            yield return t[
                "This node does not have the penalty for a stop that was not honored, so the total "
                    + "omits it.",
                "Este nó não tem o valor da multa por uma reserva não cumprida, e o total não a "
                    + "inclui."];
        }
    }

    private static string Sum(TripSum sum, Language t)
    {
        string own = sum.OwnStops.Amount == 0 ? "" : t[
            $" ({sum.OwnStops} of it to itself, at its own stations)",
            $" ({sum.OwnStops} a si mesma, nas próprias estações)"];
        string pays = t[$"pays {sum.Stops} for the stops", $"paga {sum.Stops} pelas paradas"] + own;
        string gets = t[$"gets {sum.Penalties} in penalties", $"recebe {sum.Penalties} em multas"];
        return sum switch
        {
            { Penalties.Amount: 0 } => pays,
            { Stops.Amount: 0 } => gets,
            _ => $"{pays} {t["and", "e"]} {gets}: " + (sum.Left.Amount < 0
                ? t[$"{-sum.Left} more than it pays", $"{-sum.Left} a mais do que paga"]
                : t[$"{sum.Left} remains to be paid", $"restam {sum.Left} a pagar"]),
        };
    }

    private static string Settled(PeriodFacts[] periods, bool isOpen, Language t)
    {
        string numbers = string.Join(t[" and ", " e "], periods.Select(each => each.Number));
        string named = periods.Length == 1
            ? t["in period ", "no período "] + numbers
            : t["in periods ", "nos períodos "] + numbers;
        return periods switch
        {
            [] => t[
                "This will be settled when the current period closes.",
                "O valor será liquidado no fechamento do período atual."],
            _ when isOpen => t[
                $"Part of this was netted {named}; the rest is not settled yet.",
                $"Uma parte foi compensada {named}; o restante está em aberto."],
            _ when periods.All(each => each.IsPaid) => t[
                $"This was settled and paid {named}.", $"O valor foi compensado e pago {named}."],
            _ => t[
                $"This was netted {named}, and some payments are still outstanding.",
                $"O valor foi compensado {named}, e ainda há pagamentos pendentes."],
        };
    }
}
