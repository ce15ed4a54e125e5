using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Drivers;

/// <summary>Finds the reservations of the company's cars for the eMSP's side.</summary>
internal static class DriverLegs
{
    /// <summary>Returns null if no car of this node reserved the leg.</summary>
    public static DriverLeg? Find(DeviceStore store, CompanyId self, LegId leg)
    {
        if (store.FindReservation(leg.Trip) is not { } kept
            || !DeviceAddress.TryParseUser(self, kept.Device, out DeviceAddress? car))
        {
            return null;
        }

        return kept.Codes.ElementAtOrDefault(leg.Number - 1).Secret is { } secret
            ? new DriverLeg(car!.Id, secret, kept.IsUntilFull) { Plan = kept.Plan }
            : null;
    }
}
