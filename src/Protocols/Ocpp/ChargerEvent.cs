using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>What happens at a gateway, for displays and tests.</summary>
/// <param name="Charger">What the charger calls itself.</param>
public abstract record ChargerEvent(string Charger)
{
    /// <summary>Chargers can connect.</summary>
    public sealed record Listening(string Charger, string Address) : ChargerEvent(Charger);

    /// <summary>Somebody was not let in.</summary>
    public sealed record TurnedAway(string Charger, string From, string Why)
        : ChargerEvent(Charger);

    public sealed record Connected(string Charger, string Version, string From)
        : ChargerEvent(Charger);

    public sealed record Gone(string Charger) : ChargerEvent(Charger);

    public sealed record Booted(string Charger, string Model, string Firmware)
        : ChargerEvent(Charger);

    /// <summary>What it answered to something that it was told.</summary>
    public sealed record Answered(string Charger, string Told, string Answer)
        : ChargerEvent(Charger);

    /// <summary>Something that a person should look at.</summary>
    public sealed record Odd(string Charger, string Why) : ChargerEvent(Charger);

    /// <summary>It says something that no session depends on.</summary>
    public sealed record Noted(string Charger, string Action, string Payload)
        : ChargerEvent(Charger);

    /// <summary>A message as it is on the wire, of a charger that is traced.</summary>
    public sealed record Wire(string Charger, bool IsFromCharger, string Message)
        : ChargerEvent(Charger);

    /// <summary>Its part as a station of the company failed and is started again.</summary>
    public sealed record Failed(string Charger, string Why) : ChargerEvent(Charger);

    /// <summary>What its station tells.</summary>
    public sealed record Station(string Charger, StationEvent Said) : ChargerEvent(Charger);
}
