namespace Tomada.Ocpp;

/// <summary>The energy of a transaction as older files store it.</summary>
/// <param name="FlowedWh">Since the start.</param>
/// <param name="RegisterWh">The last reading. Null before the first.</param>
/// <param name="HasFallen">Whether the reading before it was higher.</param>
/// <param name="BeforeFallWh">That higher reading, until the register rises again.</param>
internal sealed record EnergyCount(
    long FlowedWh = 0, long? RegisterWh = null, bool HasFallen = false, long? BeforeFallWh = null);
