namespace Tomada.Ocpp.Tests;

/// <summary>A gateway with a charger for each quirk, shared by the rows of the table.</summary>
public sealed class QuirkWorld : IAsyncLifetime
{
    internal const string Password = "0123456789abcdef0123456789abcdef";
    internal const int PasswordRow = 23;

    internal GatewayWorld World { get; private set; } = null!;

    public async ValueTask InitializeAsync() => World = await GatewayWorld.StartAsync(
        Quirks.All.Keys.Max(), Password, PasswordRow, isFree: true);

    /// <summary>However odd a charger is, what it hears is by the official schemas.</summary>
    public async ValueTask DisposeAsync()
    {
        await World.DisposeAsync();
        if (NodeScript.IsThere)
        {
            await ForeignChargerTests.FitsAsync(World.Heard.All, "ocpp1.6");
        }
    }
}
