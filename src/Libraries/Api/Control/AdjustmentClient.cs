namespace Tomada.Api.Control;

/// <summary>The control routes that lower a charge outside the ledger.</summary>
public static class AdjustmentClient
{
    public static Task<ChargeBalanceAnswer> ChargeBalanceAsync(
        this ControlClient control, string id, CancellationToken stop) =>
        control.GetAsync<ChargeBalanceAnswer>(
            $"adjustments/charge?id={Uri.EscapeDataString(id)}", stop);

    public static Task<AdjustedChargeAnswer> AdjustChargeAsync(
        this ControlClient control, AdjustChargeRequest request, CancellationToken stop) =>
        control.PostAsync<AdjustedChargeAnswer>("adjustments", ControlClient.Json(request), stop);
}
