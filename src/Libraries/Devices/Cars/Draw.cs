using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>What a car takes at a plug.</summary>
/// <param name="leg">What was reserved.</param>
/// <param name="session">The station's name for it.</param>
/// <param name="start">When power could flow.</param>
/// <param name="stationW">What the station can give.</param>
/// <param name="flow">What has flowed.</param>
internal sealed class Draw(
    ReservedLegBody leg, string session, Timestamp start, int stationW, ChargeFlow flow)
{
    public ReservedLegBody Leg { get; private set; } = leg;

    public string Session { get; } = session;

    public Timestamp Start { get; } = start;

    public int StationW { get; } = stationW;

    public ChargeFlow Flow { get; } = flow;

    /// <summary>What the station lets flow now, in W.</summary>
    public int LimitW { get; set; } = stationW;

    /// <summary>Of the newest reading that the station has.</summary>
    public Timestamp SaidAt { get; set; } = start;

    public bool IsPaused { get; set; }

    public bool IsPauseOver { get; set; }

    /// <summary>The stop is longer, and takes so much in all.</summary>
    public void Extend(Timestamp until, long energyWh)
    {
        Leg = Leg with { Window = Leg.Window with { Until = until }, EnergyWh = energyWh };
        Flow.SetGoal(energyWh);
    }
}
