using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>What an operator can ask of the company's devices.</summary>
/// <param name="Registry">Who may connect.</param>
/// <param name="StationsAsync">What the stations show now.</param>
/// <param name="TripsOf">The newest trips of a car by its id, the newest first.</param>
/// <param name="Timeline">Everything that this company knows of one trip; null of an unknown
/// one.</param>
internal sealed record CompanyDevices(
    DeviceRegistry Registry,
    Func<CancellationToken, Task<IReadOnlyList<StationShown>>> StationsAsync,
    Func<string, IReadOnlyList<TripId>> TripsOf,
    Func<TripId, CancellationToken, TimelineAnswer?> Timeline);
