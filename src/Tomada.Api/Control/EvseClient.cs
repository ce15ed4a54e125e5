namespace Tomada.Api.Control;

/// <summary>The calls of <see cref="ControlClient"/> about the company's EVSEs.</summary>
public static class EvseClient
{
    /// <summary>Gets energy, revenue, uptime and problems.</summary>
    public static Task<OverviewAnswer> OverviewAsync(
        this ControlClient control, CancellationToken stop) =>
        control.GetAsync<OverviewAnswer>("overview", stop);

    /// <summary>Lists the locations and EVSEs with their live status.</summary>
    public static Task<EvseListAnswer> EvsesAsync(
        this ControlClient control, CancellationToken stop) =>
        control.GetAsync<EvseListAnswer>("evses", stop);

    /// <summary>Gets an EVSE by its name, without the company.</summary>
    public static Task<EvseDetailAnswer> EvseAsync(
        this ControlClient control, string name, CancellationToken stop) =>
        control.GetAsync<EvseDetailAnswer>(PathOf(name), stop);

    /// <summary>Gets the newest messages of an EVSE's charging station.</summary>
    public static Task<EvseLogEntryAnswer[]> EvseLogAsync(
        this ControlClient control, string name, CancellationToken stop) =>
        control.GetAsync<EvseLogEntryAnswer[]>($"{PathOf(name)}/log", stop);

    /// <summary>Lists the current and future reservations, with their penalties.</summary>
    public static Task<EvseReservationAnswer[]> ReservationsAsync(
        this ControlClient control, CancellationToken stop) =>
        control.GetAsync<EvseReservationAnswer[]>("reservations", stop);

    /// <summary>Renews the offers that expire first.</summary>
    public static Task<RenewOffersAnswer> RenewOffersAsync(
        this ControlClient control, RenewOffersRequest request, CancellationToken stop) =>
        control.PostAsync<RenewOffersAnswer>("offer-renewals", ControlClient.Json(request), stop);

    private static string PathOf(string name) => $"evses/{Uri.EscapeDataString(name)}";
}
