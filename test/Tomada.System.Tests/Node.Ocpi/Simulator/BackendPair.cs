using Microsoft.Extensions.Time.Testing;
using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests.Simulator;

/// <summary>A simulated CPO and a simulated eMSP that are registered with each other.</summary>
internal sealed record BackendPair(
    SimulatedBackend Cpo, SimulatedBackend Emsp, FakeTimeProvider Time)
    : IAsyncDisposable
{
    public string Card => Emsp.Emsp.CardUid(1);

    public static async Task<BackendPair> StartAsync(
        string version = "2.2.1", Quirks cpo = Quirks.None, Quirks emsp = Quirks.None)
    {
        FakeTimeProvider time = new(new DateTimeOffset(2030, 1, 7, 12, 0, 0, TimeSpan.Zero));
        BackendOptions shared =
            new() { Version = version, Time = time, OffersBookings = true, PageSize = 2 };
        BackendPair pair = new(
            await SimulatedBackend.StartAsync(shared with
            {
                Party = "BR-CPO",
                Roles = BackendRoles.Cpo,
                Quirks = cpo,
                Locations = 3,
            }),
            await SimulatedBackend.StartAsync(
                shared with { Party = "BR-MSP", Roles = BackendRoles.Emsp, Quirks = emsp }),
            time);
        await pair.Cpo.RegisterAsync(pair.Emsp.VersionsUrl, pair.Emsp.TokenA);
        return pair;
    }

    public async ValueTask DisposeAsync()
    {
        await Cpo.DisposeAsync();
        await Emsp.DisposeAsync();
    }
}
