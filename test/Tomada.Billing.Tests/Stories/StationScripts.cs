using Tomada.Testing.Driver;

namespace Tomada.Billing.Tests.Stories;

/// <summary>What real charging stations send, and what their first driver owes.</summary>
internal static class StationScripts
{
    private const string Charged = "Preparing, start, Charging, wait 30, read 200";
    private const string Parked = $"{Charged}, stop Local, Finishing";
    private const string Full = $"{Charged}, SuspendedEV";
    private const string Creeps = "wait 60, read 1, wait 60, read 1, wait 60, read 1";
    private const string Leaves = "stop EVDisconnected, Available";

    public static Dictionary<string, (string Steps, int Wh, int ParkingSeconds)> All => new()
    {
        ["the next car charges after an outage"] =
            ($"{Parked}, wait 62, drop 50, Charging, start 45, read 300, {Leaves}", 200, 61),
        ["the next car has finished after an outage"] =
            ($"{Parked}, wait 62, drop 300, Finishing, start 200, read 300, {Leaves}", 200, 61),
        ["a coarse meter stands still while the car charges"] =
            ($"{Charged}, wait 60, read 0, wait 60, read 100, wait 45, read 0, {Leaves}", 300, 0),
        ["a full car stops with the reason Other"] =
            ($"{Charged}, stop Other, Finishing, wait 90, Available", 200, 90),
        ["a fault stops with the reason Other"] =
            ($"{Charged}, stop Other, Faulted, wait 30, Finishing, wait 30, Available", 200, 0),
        ["a fault precedes a stop with the reason Other"] =
            ($"{Charged}, Faulted, Finishing, stop Other, wait 90, Available", 200, 0),
        ["an error code follows a stop with the reason Other"] =
            ($"{Charged}, stop Other, Finishing GroundFailure, wait 90, Available", 200, 0),
        ["a car heats its cabin while it is reported as full"] =
            ($"{Full}, wait 10, read 0, wait 60, read 23, wait 60, read 23, {Leaves}", 246, 10),
        ["the stop after a power cut has a lower reading"] =
            ($"{Charged}, drop 1200, boot, stop PowerLoss 4000, Available", 200, 0),
        ["the stop after a power cut has a saved reading"] =
            ($"{Charged}, wait 30, read 200, drop 3, boot, stop PowerLoss 100100, Available",
                400, 0),
        ["the stop after a power cut has the start reading"] =
            ($"{Charged}, drop 1200, boot, stop PowerLoss 100000, Available", 200, 0),
        ["the stop after a reboot has a saved reading and no reason"] =
            ($"{Charged}, wait 30, read 200, drop 3, boot, stop Local -300, Available", 400, 0),
        ["a boot follows a short gap after the stop"] =
            ($"{Parked}, wait 20, drop 8, boot, wait 40, Available", 200, 68),
        ["a boot follows a short gap while the car is full"] =
            ($"{Full}, wait 50, drop 8, boot, wait 25, read 0, wait 25, {Leaves}", 200, 108),
        ["a full car stops with the reason Other after a boot that it has outlasted"] =
            ($"{Charged}, drop 2, boot, wait 20, stop Other, Finishing, wait 90, Available",
                200, 90),
        ["a reboot stops with the reason Other"] =
            ($"{Charged}, drop 20, boot, stop Other, Finishing, wait 90, Available", 200, 0),
        ["a boot follows a long gap after the stop"] =
            ($"{Parked}, wait 62, drop 50, boot, Finishing, wait 40, Available", 200, 61),
        ["a boot follows a long gap while the car is full"] =
            ($"{Full}, wait 50, read 0, drop 50, boot, wait 25, {Leaves}", 200, 50),
        ["the car is gone after a boot"] =
            ($"{Parked}, wait 62, drop 20, boot, Available", 200, 61),
        ["the station reboots without losing its connection"] =
            ($"{Parked}, wait 62, wait 20, boot, Finishing, wait 40, Available", 200, 61),
        ["the connection drops twice while the car is full"] =
            ($"{Full}, wait 50, drop 8, read 0, wait 25, drop 8, wait 25, {Leaves}", 200, 116),
        ["the connection drops after the stop"] =
            ($"{Parked}, wait 20, drop 8, wait 40, Available", 200, 68),
        ["power is withheld after a short gap"] =
            ($"{Full}, wait 60, read 0, drop SuspendedEVSE 20, wait 40, {Leaves}", 200, 60),
        ["the meter creeps while the car is full"] = ($"{Full}, {Creeps}, {Leaves}", 203, 180),
        ["the meter creeps until the transaction is lost"] =
            ($"{Full}, {Creeps}, drop 600, boot, Available, wait 190", 203, 180),
        ["the car leaves while its status is requested"] =
            ($"{Parked}, leave when-asked, wait 70", 200, 61),
        ["the car has left before its status is requested"] =
            ($"{Parked}, leave silently, wait 70", 200, 0),
        ["the stop after a power cut has no reading"] =
            ($"{Charged}, drop 1200, boot, stop PowerLoss, Available", 200, 0),
    };

    /// <summary>Parks a car before and after its stop, while the station reconnects and boots.
    /// </summary>
    public static string WithShortGaps(Dice dice)
    {
        // Right after a reconnection, a free connector would not show when the car left.
        return $"{Full}, {Gap()}, read 0, {Gap()}, {Gap()}, read 0, wait 9, "
            + $"stop {dice.Of("Local", "Other")}, Finishing, {Gap()}, {Gap()}, wait 20, "
            + "Available";

        string Gap() => $"wait {dice.Of(3, 17, 41)}, drop {dice.Of(1, 8, 25)}, boot, wait 7";
    }
}
