namespace Tomada.Ocpp;

/// <summary>
/// Tracks a lasting draw slightly above a station's limit, as a high voltage causes at a station
/// that does not report it. It is immutable and does no IO.
/// </summary>
/// <param name="Watts">The highest such excess. It stays for the session, so that the shares do not
/// swing.</param>
/// <param name="LimitW">The limit at the last reading.</param>
/// <param name="Since">The first reading above that limit.</param>
internal readonly record struct ExcessDraw(long Watts, long LimitW = 0, TimeSpan? Since = null)
{
    /// <summary>Applies a total within the tolerance, which ends at <paramref name="mostW"/>.
    /// </summary>
    public ExcessDraw After(TimeSpan at, long totalW, long limitW, long mostW)
    {
        long keptW = Math.Min(Watts, mostW - limitW);
        long errorW = Math.Max(
            ManagementLimits.MeterErrorW, limitW * ManagementLimits.MeterErrorPercent / 100);
        if (totalW <= limitW + errorW)
        {
            return new(keptW, limitW);
        }

        // A car needs time to follow a new limit.
        TimeSpan since = limitW == LimitW ? Since ?? at : at;
        bool hasLasted = at - since >= ManagementLimits.DrawGrace;
        return new(hasLasted ? Math.Max(keptW, totalW - limitW) : keptW, limitW, since);
    }
}
