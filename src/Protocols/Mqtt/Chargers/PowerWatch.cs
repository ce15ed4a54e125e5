using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>
/// Reports the locations whose power limit is not kept, or where a car waits because of a station
/// that cannot be controlled. It reads the gateway's files, so it also works with a separate one.
/// </summary>
internal sealed class PowerWatch(string dataDirectory)
{
    private const int NamedMax = 5;

    private volatile HealthFinding[] _findings = [];
    private HealthFinding[] _before = [];

    public IEnumerable<HealthFinding> CheckHealth() => _findings;

    public Worker CreateWorker() => Worker.Every(
        "power limits", ManagementLimits.NodeCheckPeriod,
        _ =>
        {
            Update(LocationPower.Read(dataDirectory));
            return Task.CompletedTask;
        },
        new Backoff(ManagementLimits.NodeCheckPeriod, ManagementLimits.RetryMax));

    /// <summary>A problem must be found twice, because a new limit takes seconds to apply.
    /// </summary>
    internal void Update(PowerLimitAnswer[] limits)
    {
        HealthFinding[] found = [.. limits.Select(Check).OfType<HealthFinding>()];
        _findings = [.. found.IntersectBy(_before.Select(x => x.Subject), x => x.Subject)];
        _before = found;
    }

    private static HealthFinding? Check(PowerLimitAnswer limit)
    {
        bool isAbove = limit.AllowedW > limit.LimitW || limit.PhaseAllowedW > limit.PhaseLimitW;
        string causes =
            string.Concat(limit.Chargers.Select(CauseOf).OfType<string>().Take(NamedMax));
        HealthFinding Report(string problem) => new(
            HealthCodes.PowerLimit, limit.Location,
            $"{problem} {causes}See 'tomada ocpp power-limits'.");
        if (isAbove || limit.Chargers.Any(each => each.MeasuredW is not null))
        {
            return Report($"The gateway cannot enforce the power limit of {limit.Location}.");
        }

        return causes != "" && Array.Find(limit.Chargers, each => each.IsWaiting == true) is { } car
            ? Report($"A car at {car.Charger} waits for power that other stations hold.")
            : null;
    }

    private static string? CauseOf(PowerShareAnswer share) => share switch
    {
        { AllowedW: 0 } => null,
        { MeasuredW: { } watts } => $"{share.Charger} ignores its limit and draws {watts} W. ",
        { IsConnected: false } => $"{share.Charger} is offline. ",
        { IsLimited: false } or { Error: not null } => $"{share.Charger} rejects its limit. ",
        _ => null,
    };
}
