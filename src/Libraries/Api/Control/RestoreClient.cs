namespace Tomada.Api.Control;

/// <summary>The calls of <see cref="ControlClient"/> about restores and shipped events.</summary>
public static class RestoreClient
{
    /// <summary>Gets how far the local events have been shipped.</summary>
    public static Task<ShippingAnswer> ShippingAsync(
        this ControlClient control, CancellationToken stop) =>
        control.GetAsync<ShippingAnswer>("shipping", stop);

    /// <summary>Gets what the latest restore has suspended or lost.</summary>
    public static Task<RestoreAnswer> RestoreAsync(
        this ControlClient control, CancellationToken stop) =>
        control.GetAsync<RestoreAnswer>("restore", stop);

    /// <summary>Confirms devices or cards that a restore has suspended.</summary>
    public static Task<RestoreAnswer> ConfirmRestoreAsync(
        this ControlClient control, ConfirmRestoreRequest request, CancellationToken stop) =>
        control.PostAsync<RestoreAnswer>("restore/confirmed", ControlClient.Json(request), stop);
}
