using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// Starts a session that the driver requested remotely. The car must be plugged in within 5 min of
/// the ledger clock. Only a station that announced adHoc gets an authorization or a secret.
/// </summary>
/// <param name="Evse">An EVSE of the station.</param>
/// <param name="LeaveBy">The ledger time at which the EVSE must be free for the next reservation.
/// Absent while nothing is reserved.</param>
/// <param name="Authorization">For an ad hoc session: names the payer in request/report.</param>
/// <param name="Secret">For a reserved session: the 32 bytes that start it.</param>
/// <param name="Connector">The connector's number within the EVSE, if the driver chose one.</param>
/// <param name="InPlaceOf">For ad hoc charging: the driver's own reservation at this location. It
/// must not block or stop the session.</param>
public sealed record StartCommand(
    EvseId Evse,
    Timestamp? LeaveBy = null,
    Digest? Authorization = null,
    [property: JsonConverter(typeof(SecretConverter))] byte[]? Secret = null,
    int? Connector = null,
    LegId? InPlaceOf = null) : IDeviceBody<StartCommand>
{
    public static JsonTypeInfo<StartCommand> Json => DeviceJson.Default.StartCommand;

    public static BodyRules<StartCommand> Rules { get; } = new BodyRules<StartCommand>()
        .Long("connector", x => x.Connector, 1, DeviceLimits.ConnectorMax);
}

/// <summary>Ends what charges there, reserved or not.</summary>
/// <param name="Evse">An EVSE of the station.</param>
/// <param name="Why">For the driver.</param>
/// <param name="Authorization">If present, stop only the ad hoc session that has it, and cancel it
/// if it has not started.</param>
/// <param name="EndsParking">True if the CPO's staff stop the session. The time from now on is
/// UNBILLED, even if the car stays or charging has already stopped.</param>
public sealed record StopCommand(
    EvseId Evse, string Why, Digest? Authorization = null, bool? EndsParking = null)
    : IDeviceBody<StopCommand>
{
    public static JsonTypeInfo<StopCommand> Json => DeviceJson.Default.StopCommand;

    public static BodyRules<StopCommand> Rules { get; } = new BodyRules<StopCommand>()
        .Text("why", x => x.Why);
}

/// <summary>
/// Switches an EVSE off, or on again (OCPP ChangeAvailability). A session that runs goes on to its
/// end; a fault and a switch at the station itself stay as they are.
/// </summary>
/// <param name="Evse">An EVSE of the station.</param>
/// <param name="Operative">Whether it may be used.</param>
public sealed record AvailabilityCommand(EvseId Evse, bool Operative)
    : IDeviceBody<AvailabilityCommand>
{
    public static JsonTypeInfo<AvailabilityCommand> Json => DeviceJson.Default.AvailabilityCommand;

    public static BodyRules<AvailabilityCommand> Rules { get; } = new();
}
