using System.Diagnostics.CodeAnalysis;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Lets the CPO free an EVSE whose driver has not arrived.</summary>
internal sealed class NoShowEndpoint(CompanyDevices devices, LedgerClient ledger, CpoService cpo)
{
    public static void Map(ControlRoutes routes, Func<NoShowEndpoint> self) => routes.Submit(
        new("/no-shows", "freeEvse", StaffRole.Operate,
            "End the current reservation of an EVSE as a no-show."),
        (NoShowRequest request, HttpContext context) =>
            self().CreateAsync(request, context));

    private async Task<Body> CreateAsync(NoShowRequest request, HttpContext context)
    {
        IReadOnlyList<StationShown> stations = await devices.StationsAsync(context.RequestAborted);
        return TryMake(
            ledger.State, ledger.Now(), request.Evse, stations, cpo.Delays.Find, out var free,
            out var why, RequestLanguage.IsPortuguese(context) ? Language.Portuguese : null)
            ? free
            : throw ControlProblem.BadRequest(why, why);
    }

    /// <summary>Makes the transaction that ends the current reservation of an EVSE.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="now">On the ledger clock.</param>
    /// <param name="name">The EVSE, with or without its company.</param>
    /// <param name="stations">This company's stations.</param>
    /// <param name="findArrival">Returns the arrival that a leg's driver has reported.</param>
    /// <param name="free">The transaction, when the result is true.</param>
    /// <param name="why">Otherwise the error for the operator.</param>
    /// <param name="t">The language of that error. Default: English.</param>
    internal static bool TryMake(
        LedgerState state,
        Timestamp now,
        string name,
        IReadOnlyList<StationShown> stations,
        Func<LegId, Timestamp?> findArrival,
        [NotNullWhen(true)] out BreakLeg? free,
        [NotNullWhen(false)] out string? why,
        Language? t = null)
    {
        (free, t) = (null, t ?? Language.English);
        (bool isOnline, StationEvseShown? evse) = stations
            .SelectMany(station => station.Evses.Select(each => (station.IsOnline, Shown: each)))
            .FirstOrDefault(
                each => each.Shown.Evse.Name == name || each.Shown.Evse.ToString() == name);
        Booking? booking = evse is null ? null : state.Calendar.GetValueOrDefault(evse.Evse, [])
            .FirstOrDefault(each => each.Window.Contains(now));
        why = evse switch
        {
            null => t[
                $"None of your charging stations has an EVSE '{name}'. Check the ID with "
                + "'tomada company list'.",
                $"Nenhuma das suas estações tem o ponto de recarga '{name}'."],
            _ when booking is null => t[
                $"{evse.Evse.Name} has no reservation now, so there is nothing to free.",
                $"{evse.Evse.Name} não tem reserva agora, então não há o que liberar."],
            _ when !isOnline => t[
                $"{evse.Evse.Name} is offline, so its driver may be charging. Try again when its "
                + "station is online.",
                $"{evse.Evse.Name} está offline, e o motorista pode estar carregando. Tente de "
                + "novo quando a estação estiver online."],

            // A driver who could not have charged, or who is there, owes no fee.
            { Shown.Status: not (EvseStatus.Reserved or EvseStatus.Available) } => t[
                $"The status of {evse.Evse.Name} is {evse.Shown.Status}. You can report a no-show "
                + "only while the EVSE works and no car uses it.",
                $"{evse.Evse.Name} está em uso ou fora de serviço. Só é possível informar o não "
                + "comparecimento enquanto o ponto funciona e está livre."],
            _ => WhyTooEarly(state, now, booking, findArrival(booking.Leg), t),
        };
        if (why is not null)
        {
            return false;
        }

        free = new BreakLeg(new LegBreak(booking!.Leg, evse!.Evse, BreakReason.NotUsed, now), null);
        return true;
    }

    private static string? WhyTooEarly(
        LedgerState state, Timestamp now, Booking booking, Timestamp? arrival, Language t)
    {
        Leg leg = state.FindLeg(booking.Leg)!;
        Timestamp from = DelayPolicy.FreeFrom(state.Trips[booking.Leg.Trip], leg, arrival);
        if (leg.GivenUpAt is not null || now >= from)
        {
            return null;
        }

        // Times are shown in whole minutes, so the next try must be rounded up.
        string next = Display.Zoned(from.Plus(TimeSpan.FromMilliseconds(59_999)));
        string end = Display.Zoned(booking.Window.Until);
        return (arrival is { } at
            ? t[$"The driver has reported a delay, and is expected by {Display.Zoned(at)}. ",
                $"O motorista avisou do atraso e deve chegar até {Display.Zoned(at)}. "]
            : t["The driver is not 15 minutes late yet. ", "O atraso ainda não é de 15 minutos. "])
            + (from < booking.Window.Until
                ? t[$"You can free the EVSE from {next}.", $"Libere o ponto a partir de {next}."]
                : t[$"The reservation stands until it ends at {end}.",
                    $"A reserva vale até o fim, em {end}."]);
    }
}
