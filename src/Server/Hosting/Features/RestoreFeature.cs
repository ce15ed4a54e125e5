using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Control.Staff;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports what staff must confirm or compare after a restore.</summary>
internal sealed class RestoreFeature(
    NodeStore store, StaffServices staff, HealthSources health, Supervisor tasks,
    EditionGuard edition) : NodeFeature
{
    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(1);

    private volatile int _staff;

    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<RestoreFeature>()
        .AddRoutes<RestoreEndpoints>(RestoreEndpoints.Map);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        health.Add(Check);
        if (store.Holds.Restore is not null)
        {
            tasks.Add(new Worker("restored staff", CountStaffAsync));
        }

        return Task.CompletedTask;
    }

    /// <summary>Reads the database for the health check, until nobody is suspended.</summary>
    private async Task<Due> CountStaffAsync(CancellationToken stop)
    {
        try
        {
            _staff = (await StaffRestore.UnconfirmedAsync(staff.Database)).Length;
            return _staff == 0 ? Due.Done : Due.In(s_period);
        }
        catch (ControlProblemException)
        {
            // The routes report a database that cannot be read.
            return Due.In(s_period);
        }
    }

    private IEnumerable<HealthFinding> Check()
    {
        bool hasCards = store.Holds.IsHeld(HoldKind.Cards);
        int devices = store.Holds.Count - store.Holds.Files.Count - (hasCards ? 1 : 0);
        if (devices > 0)
        {
            yield return Finding("devices", $"Devices ({devices}) cannot log in");
        }

        if (hasCards)
        {
            yield return Finding("cards", "Your cards are rejected");
        }

        if (_staff > 0)
        {
            yield return Finding("staff", $"Staff accounts and API tokens ({_staff}) are rejected");
        }

        // Staff cannot confirm a restore before the vote on the edition.
        if (!edition.IsHeld && store.Gaps.All.Any(each => !each.IsCompared))
        {
            yield return new(
                HealthCodes.TaskOpen, "restore",
                "This node was restored or has lost data, so sales may be missing. Run 'tomada "
                    + "restore status' to see what to compare.")
            {
                Duty = new("compareSales", "settings/restore"),
            };
        }

        static HealthFinding Finding(string subject, string effect) => new(
            HealthCodes.RestoreUnconfirmed,
            subject,
            $"{effect} until you confirm them, because this node was restored or has lost data. "
                + "Run 'tomada restore status'.");
    }
}
