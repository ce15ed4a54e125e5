using Tomada.DeviceApi;
using Tomada.Routing;
using PowerType = Tomada.Ledger.PowerType;

namespace Tomada.Devices;

/// <summary>The energy in a simulated car, by the same figures that plan its trips.</summary>
/// <param name="vehicle">The car.</param>
/// <param name="energyWh">What is in it now.</param>
internal sealed class Battery(VehicleModel vehicle, double energyWh)
{
    public double EnergyWh { get; private set; } = energyWh;

    public int SocPermille => vehicle.SocPermille((long)EnergyWh);

    public int SocPermilleWith(double addedWh) => vehicle.SocPermille((long)(EnergyWh + addedWh));

    /// <summary>Returns what a road takes at its average speed, in mild weather.</summary>
    public double UsualWh(EdgeBody road) => road.Ferry == true ? 0 : vehicle.EnergyWh(
        road.LengthM, road.SpeedKmh, new Slope(road.RiseM ?? 0, road.FallM ?? 0));

    /// <summary>Takes a multiple of a road's usual energy. False if the battery lacks it.</summary>
    public bool TryDrive(EdgeBody road, double factor = 1)
    {
        EnergyWh -= factor * UsualWh(road);
        return EnergyWh >= 0;
    }

    /// <summary>Its driver reads the display, or the car was moved without this program.</summary>
    public void Show(double wh) => EnergyWh = Math.Clamp(wh, 0, vehicle.BatteryWh);

    public void Charge(double wh) => EnergyWh = Math.Min(vehicle.BatteryWh, EnergyWh + wh);

    /// <summary>How long a connector takes to add so much; the battery's end bounds it.</summary>
    public TimeSpan TimeFor(double wh, PowerType type, int connectorPowerMaxW) =>
        vehicle.ChargingTime(
            EnergyWh, Math.Min(vehicle.BatteryWh, EnergyWh + wh), type, connectorPowerMaxW);

    /// <summary>
    /// What a connector adds in a time, up to a bound: the inverse of <see cref="TimeFor"/> by
    /// halving, to a hundredth of a Wh.
    /// </summary>
    public double AddedAfter(
        TimeSpan elapsed, double boundWh, PowerType type, int connectorPowerMaxW)
    {
        double low = 0;
        double high = Math.Max(0, Math.Min(boundWh, vehicle.BatteryWh - EnergyWh));
        if (TimeFor(high, type, connectorPowerMaxW) <= elapsed)
        {
            return high;
        }

        while (high - low > 0.01)
        {
            double middle = (low + high) / 2;
            (low, high) = TimeFor(middle, type, connectorPowerMaxW) <= elapsed
                ? (middle, high)
                : (low, middle);
        }

        return low;
    }

    public int PowerW(double addedWh, PowerType type, int connectorPowerMaxW) =>
        (int)vehicle.ChargingPowerW(EnergyWh + addedWh, type, connectorPowerMaxW);
}
