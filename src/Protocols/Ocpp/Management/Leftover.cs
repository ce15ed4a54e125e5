namespace Tomada.Ocpp;

/// <summary>What an earlier backend may have left on a station. The numbers are stored.</summary>
public enum Leftover
{
    /// <summary>Default profiles of transactions, which could withhold power.</summary>
    Profiles = 1,

    /// <summary>Cached cards, which may never expire.</summary>
    Cache = 2,

    /// <summary>A local authorization list, whose cards nobody pays for.</summary>
    LocalList = 3,

    /// <summary>A maximum of 0 for the whole station.</summary>
    Pause = 4,
}
