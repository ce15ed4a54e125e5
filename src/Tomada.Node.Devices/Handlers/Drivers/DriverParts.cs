using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Trips;

namespace Tomada.Node.Handlers.Drivers;

/// <summary>What the handler of drivers' sessions needs from the device side.</summary>
/// <param name="Ledger">The ledger.</param>
/// <param name="Broker">Sends to devices, from any thread.</param>
/// <param name="Store">Reservations and kept replies, from any thread.</param>
/// <param name="Own">The company's trips. Use it only on the handlers' loop.</param>
/// <param name="Loop">Runs code on the handlers' loop.</param>
/// <param name="Wall">The wall clock.</param>
internal sealed record DriverParts(
    HandlerLedger Ledger, DeviceBroker Broker, DeviceStore Store, OwnTrips Own, HandlerLoop Loop,
    TimeProvider Wall);
