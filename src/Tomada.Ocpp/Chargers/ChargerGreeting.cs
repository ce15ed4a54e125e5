namespace Tomada.Ocpp;

/// <summary>
/// Asks a charger that has connected for what it may not say by itself, and sets it up.
/// </summary>
/// <param name="parts">Of the charger.</param>
/// <param name="reservations">Sends its reservations.</param>
/// <param name="line">Its connection.</param>
internal sealed class ChargerGreeting(
    ChargerParts parts, ReservationOrders reservations, ChargerLine line)
{
    /// <summary>Until it is set up, or has gone.</summary>
    public async Task RunAsync()
    {
        Task boot = parts.Profile.Booted;
        await Task.WhenAny(boot, Task.Delay(OcppLimits.BootAsked, parts.Wall, line.Link.Gone))
            .ConfigureAwait(false);
        if (!parts.Profile.IsSetUp)
        {
            parts.Profile.SetsUp();
        }

        if (!boot.IsCompleted)
        {
            parts.Profile.AsksForBoot();
            await AskAsync("boot notification", line.Version.Trigger("BootNotification"))
                .ConfigureAwait(false);
        }

        foreach (int connector in parts.Config.Evses.SelectMany(each => each.Connectors))
        {
            await AskAsync(
                $"status of connector {connector}",
                line.Version.Trigger("StatusNotification", connector)).ConfigureAwait(false);
        }

        reservations.Look();
        if (!parts.Profile.IsSetUp)
        {
            await SetUpAsync().ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Once for each firmware: chargers write what they are set to into a memory that wears out.
    /// </summary>
    private async Task SetUpAsync()
    {
        CallEnd features = await CallAsync("features", line.Version.AskForFeatures())
            .ConfigureAwait(false);
        if (features.Payload is { } answer && !line.Version.HasReservations(answer))
        {
            parts.Profile.Cannot("reservation");
        }

        bool isAnswered = true;
        foreach (Order each in line.Version.Settings())
        {
            CallEnd end = await AskAsync(each.Setting ?? each.Action, each)
                .ConfigureAwait(false);
            isAnswered &= end.IsAnswered;
        }

        if (isAnswered)
        {
            parts.Profile.HasSetUp();
        }
    }

    private async Task<CallEnd> AskAsync(string what, Order order)
    {
        CallEnd end = await CallAsync(what, order).ConfigureAwait(false);
        if (!end.IsAccepted && !line.Link.Gone.IsCancellationRequested)
        {
            parts.Profile.Cannot(what);
        }

        return end;
    }

    private async Task<CallEnd> CallAsync(string what, Order order)
    {
        CallEnd end = await line.Link.CallLaterAsync(order.Action, order.Payload)
            .ConfigureAwait(false);
        if (!line.Link.Gone.IsCancellationRequested)
        {
            parts.Progress.Report(new ChargerEvent.Answered(parts.Config.Id, what, end.ToString()));
        }

        return end;
    }
}
