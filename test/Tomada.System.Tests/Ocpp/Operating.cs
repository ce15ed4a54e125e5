using Tomada.Node.Chargers;

namespace Tomada.Ocpp.Tests;

/// <summary>An operator's access to a test gateway.</summary>
internal static class Operating
{
    /// <summary>Makes the gateway retry at once.</summary>
    public static Patience Quick { get; } = new()
    {
        BootSettles = TimeSpan.Zero,
        RetryFirst = TimeSpan.FromMilliseconds(20),
        PowerSettles = TimeSpan.Zero,
    };

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static async Task<OperatorAnswer> OrderAsync(
        this GatewayWorld world, OperatorOrder order)
    {
        OperatorAnswer? answer =
            await OperatorOrders.SubmitAsync(world.GatewayFolder, "cp-1", order, Ct);
        Assert.NotNull(answer);
        return answer;
    }

    /// <summary>Waits until the list shows the first station in a certain way.</summary>
    public static Task<Api.Control.ChargerAnswer> ListedAsync(
        this GatewayWorld world, Func<Api.Control.ChargerAnswer, bool> isReady) =>
        Eventually.UntilAsync(() => ChargerList.Read(world.Folder)[0], isReady);

    public static JsonObject Json(string text) => JsonNode.Parse(text)!.AsObject();

    public static JsonObject Status(string status) => new() { ["status"] = status };
}
