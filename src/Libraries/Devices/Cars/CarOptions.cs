using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Devices;

/// <summary>A simulated car.</summary>
public sealed record CarOptions
{
    public required LinkOptions Link { get; init; }

    public required VehicleModel Vehicle { get; init; }

    /// <summary>
    /// State of charge at its first start, 0 to 1000 permille; later it is what it was.
    /// </summary>
    public required int StartSocPermille { get; init; }

    /// <summary>Where the sockets of this machine's stations are found.</summary>
    public required string CableFolder { get; init; }

    /// <summary>Replaces the cable, as a simulation without sockets does.</summary>
    internal Func<EvseId, IPlug>? Connect { get; init; }
}

/// <summary>What happens to a car, for displays and tests.</summary>
public abstract record CarEvent(string Car)
{
    public sealed record Online(string Car) : CarEvent(Car);

    public sealed record Offline(string Car, string Why) : CarEvent(Car);

    /// <summary>The station lets no more than so much flow from now on; 0 holds it back.</summary>
    public sealed record Limited(string Car, EvseId Evse, int PowerMaxW, Timestamp At)
        : CarEvent(Car);

    /// <summary>Without a reservation it may charge until then, of the ledger clock.</summary>
    public sealed record ToldToLeave(string Car, EvseId Evse, Timestamp By) : CarEvent(Car);

    /// <summary>The car waits, because it finds no cable and no session has started.</summary>
    public sealed record NoCable(string Car, EvseId Evse) : CarEvent(Car)
    {
        /// <summary>The reason, if the remote start was rejected.</summary>
        public string? Why { get; init; }
    }

    /// <summary>What a stop cost.</summary>
    public sealed record Priced(string Car, PriceBody Price) : CarEvent(Car);

    /// <summary>The live energy, power and cost of a session, as its CPO reports them.</summary>
    public sealed record SessionProgress(string Car, ProgressBody Session) : CarEvent(Car);

    /// <summary>A stop ahead does not work now; it is still reserved.</summary>
    public sealed record Advised(string Car, PlanAdviceBody Advice) : CarEvent(Car);

    /// <summary>An owner could not keep a stop.</summary>
    public sealed record LegBroken(string Car, LegBrokenBody Broken) : CarEvent(Car);

    /// <summary>A reservation of this car changed on the ledger.</summary>
    public sealed record ReservationChanged(
        string Car, ReservationBody Reservation) : CarEvent(Car);

    /// <summary>
    /// A reserved stop was charged without this program: by a code at the charger, or by another
    /// program of the car.
    /// </summary>
    public sealed record ChargedElsewhere(string Car, EvseId Evse, int SocPermille, long EnergyWh)
        : CarEvent(Car);

    /// <summary>The car was stopped while it charged: that stop is used up.</summary>
    public sealed record CutOff(string Car, EvseId Evse, int SocPermille, long EnergyWh)
        : CarEvent(Car);

    /// <summary>A file of the car could not be read, and was set aside.</summary>
    public sealed record FileDamaged(string Car, string File, string Why) : CarEvent(Car);

    /// <summary>The proof of a confirmed trip came and is on disk.</summary>
    public sealed record ReceiptKept(string Car, TripId Trip, string File) : CarEvent(Car);

    /// <summary>The company is busy; the car asks again by itself.</summary>
    public sealed record Waiting(string Car, string Why, long AgainAfterMs) : CarEvent(Car);

    /// <summary>A request is worked on, and waits for somebody.</summary>
    public sealed record Awaited(string Car, string Why) : CarEvent(Car);

    public sealed record Departed(string Car, string From, string To, Timestamp At) : CarEvent(Car);

    /// <summary>A place on the way, with the metres left of this drive.</summary>
    public sealed record Passed(
        string Car, string Place, int SocPermille, long RemainingM, Timestamp At)
        : CarEvent(Car);

    public sealed record Arrived(
        string Car, string Place, int SocPermille, Timestamp At) : CarEvent(Car);

    public sealed record Charging(
        string Car, EvseId Evse, string Session, int SocPermille, long EnergyWh,
        int PowerW) : CarEvent(Car);

    public sealed record Charged(
        string Car, EvseId Evse, string Session, int SocPermille, long EnergyWh, Timestamp At)
        : CarEvent(Car);
}

/// <summary>A drive could not be finished.</summary>
public sealed class DriveFailedException(string why) : Exception(why)
{
    /// <summary>Whether the reservation had not begun by the station's clock.</summary>
    internal bool IsEarly { get; init; }
}
