using System.Globalization;

namespace Tomada.Ocpp;

/// <summary>Checks meter readings against the EVSE's maximum power.</summary>
internal static class EnergyCheck
{
    // The plausible range, as shares of the EVSE's power. A meter that counts kWh reports a
    // thousandth, and even a full car that stays overnight draws more than that.
    private const double ShareMax = 1.5;
    private const double ShareMin = 0.002;

    // A shorter transaction can deliver almost no energy.
    private static readonly TimeSpan s_timeMin = TimeSpan.FromMinutes(5);

    /// <summary>Returns a warning if a transaction's energy is implausible.</summary>
    /// <param name="ended">A transaction that has ended.</param>
    /// <param name="powerMaxW">The EVSE's maximum power.</param>
    /// <param name="factor">How much faster than real time the ledger clock runs.</param>
    public static string? WhyOdd(OcppTransaction ended, int powerMaxW, int factor)
    {
        TimeSpan time = (ended.End!.At - ended.StartedAt) * factor;
        double possibleWh = powerMaxW * time.TotalHours;
        long flowedWh = ended.End.FlowedWh;
        bool isTooMuch = flowedWh > (possibleWh * ShareMax) + 1_000;
        bool isTooLittle = time > s_timeMin && flowedWh > 0 && flowedWh < possibleWh * ShareMin;
        if (!isTooMuch && !isTooLittle)
        {
            return null;
        }

        string advice = isTooMuch
            ? "That is more than the EVSE can deliver. Check its meter and the CDR."
            : "If its meter counts kWh, run 'tomada ocpp add' again with --meter-kwh and "
                + "--keep-password.";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"transaction {ended.Number} reports {flowedWh} Wh in {time.TotalMinutes:F0} min at "
            + $"up to {powerMaxW} W. {advice}");
    }

    /// <summary>
    /// Limits a reading's power to the EVSE's maximum. A missing power is computed from the energy
    /// since the last reading.
    /// </summary>
    public static MeterReport WithPower(
        MeterReport reading, OcppTransaction before, OcppTransaction after, int powerMaxW,
        int factor)
    {
        double hours = (after.HeardAt - before.HeardAt).TotalHours * factor;
        long flowedWh = after.Energy.FlowedWh - before.Energy.FlowedWh;
        double powerW = reading.PowerW ?? (hours > 0 ? flowedWh / hours : 0);
        return reading with { PowerW = (int)Math.Clamp(powerW, 0, powerMaxW) };
    }
}
