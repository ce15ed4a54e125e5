using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>The records from which both the staff's export and the drivers' receipts are made.
/// </summary>
internal sealed class SessionRecords(
    CompanyId self, DeviceStore devices, Func<DriverNames?> names,
    Func<string, IReadOnlyList<TripId>> tripsOf, EmspService emsp, CpoStore cpo, DataGaps gaps)
{
    public SessionSources In(HistoryView history) => new(history, self)
    {
        Emsp = emsp,
        Cpo = cpo,
        Loss = gaps.Possible,
        Gaps = gaps.All,
        TripsOf = tripsOf,
        NameOf = car => names()?.Of(car),
        NamedCars = () => names()?.Ids ?? [],
        CarOf = CarOf,
    };

    /// <summary>Returns the car that reserved a trip at this node, or null.</summary>
    public string? CarOf(TripId trip) => DeviceAddress.TryParseUser(
        self, devices.FindReservation(trip)?.Device, out DeviceAddress? car)
        ? car!.Id
        : null;
}
