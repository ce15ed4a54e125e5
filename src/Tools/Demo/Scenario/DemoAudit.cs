using Tomada.Api.Control;
using Tomada.Audit;
using Tomada.Common;
using Ed25519 = Tomada.Audit.Ed25519;

namespace Tomada.Demo.Scenario;

/// <summary>Checks that all companies have the same, complete ledger, and that a forgery fails.
/// </summary>
internal sealed class DemoAudit(DemoWorld world, DemoTrip trip)
{
    /// <summary>
    /// The speed targets for a decision in ms: with all nodes up, and with one of three down.
    /// </summary>
    private const double DecisionLimitMs = 2_000;

    private const double DegradedDecisionLimitMs = 3_000;

    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Chapter("Anyone can audit the ledger");
        StatusAnswer[] statuses = await world.UntilAsync(
            "all companies to reach the same block",
            () => world.StatusesAsync(stop),
            all => all.Select(each => each.Height).Distinct().Count() == 1,
            stop);
        world.Prove(
            Criterion.Exactly(
                "state-roots-equal",
                statuses.Select(each => each.StateRoot).Distinct().Count(),
                1,
                "state root",
                $"All {statuses.Length} companies have the same state at block "
                + $"{statuses[0].Height}."),
            [],
            ("count", statuses.Length), ("height", statuses[0].Height));
        await CompleteAsync(stop);
        await world.Watchdog.WaitAsync("the audit", VerifyAsync(stop));
        world.Record(world.Target(
            "consensus-p95",
            "Decide a transaction (p95)",
            world.Decisions.Percentile(95),
            world.Options.Kill ? DegradedDecisionLimitMs : DecisionLimitMs));
        world.Record(Criterion.Measurement(
            "node-memory",
            world.Companies.Max(each => each.NodeMemory()) / (1024 * 1024),
            "MiB",
            "Memory of the largest node"));
    }

    /// <summary>Creates or updates the auditor's copy of a company's log.</summary>
    public static async Task<(MirrorFolder Mirror, AuditReport Report)> CopyLogAsync(
        DemoWorld world, DemoCompany company, CancellationToken stop)
    {
        MirrorFolder mirror = new(Path.Combine(world.Folder, "mirrors", company.Id.ToString()));
        Directory.CreateDirectory(mirror.Path);
        using HttpClient http =
            new(new SocketErrorHandler()) { BaseAddress = company.Public.Address };
        HttpLog log = new(http, TimeProvider.System);
        MirrorUpdate update = new(mirror, log.FetchAsync, Ed25519.Verify);
        return (mirror, await update.RunAsync(null, stop));
    }

    /// <summary>
    /// Acts as an outside auditor: copies each company's log, replays one offline, and compares
    /// the copies.
    /// </summary>
    private async Task VerifyAsync(CancellationToken stop)
    {
        List<MirrorFolder> mirrors = [];
        List<AuditReport> reports = [];
        foreach (DemoCompany company in world.Companies)
        {
            (MirrorFolder mirror, AuditReport copied) = await CopyLogAsync(world, company, stop);
            reports.Add(copied);
            mirrors.Add(mirror);
        }

        AuditReport replay = LogReplay.Run(mirrors[0]);
        reports.Add(replay);
        reports.Add(SplitView.Compare(mirrors).Report);
        double entries = replay.Counts.Single(each => each.Id == "entries").Measured;
        world.Prove(
            Criterion.Exactly(
                "audit-verified",
                reports.Sum(each => each.Findings.Length),
                0,
                "finding",
                $"An outside auditor copies all {mirrors.Count} logs, compares them, and replays "
                + $"{entries} entries offline."),
            [],
            ("count", entries));
        ProveTampering(mirrors[0]);
    }

    private void ProveTampering(MirrorFolder mirror)
    {
        Tampering changed = Tampering.Run(mirror)
            ?? throw DemoWorld.Failure("The auditor's copy of the log has no CDR.");
        world.Prove(
            Criterion.Exactly(
                "tampering-detected",
                changed.RejectedHeight == changed.Height ? 1 : 0,
                1,
                "block",
                $"Someone changes a CDR in that copy from {changed.Original} to {changed.Forged}. "
                + $"The audit rejects block {changed.Height}, whose entries no longer match the "
                + "hash that the companies signed."),
            [],
            ("height", changed.Height), ("amount", changed.Original.Amount),
            ("forged", changed.Forged.Amount));
    }

    /// <summary>
    /// Checks at every company that the transaction list matches the blocks' counts, and that it
    /// contains both the confirmed trip and the rejected one.
    /// </summary>
    private async Task CompleteAsync(CancellationToken stop)
    {
        int missing = 0;
        HashSet<string>? first = null;
        int refused = 0;
        foreach (DemoCompany company in world.Companies)
        {
            HashSet<string> ids = await company.Public.Transactions()
                .Select(each => each.Id.ToString()).ToHashSetAsync(cancellationToken: stop);
            var blocks = await company.Public.Blocks().ToListAsync(stop);
            first ??= ids;
            refused = blocks.Sum(each => each.Refused);
            missing += Math.Abs(blocks.Sum(each => each.Transactions) - ids.Count)
                + first.Count(id => !ids.Contains(id)) + ids.Count(id => !first.Contains(id))
                + (ids.Contains(trip.Id) ? 0 : 1) + (ids.Contains(trip.RefusedId) ? 0 : 1);
        }

        world.Prove(
            Criterion.Exactly(
                "audit-complete",
                missing,
                0,
                "missing",
                $"They list the same {first!.Count} transactions, of which the rules rejected "
                + $"{refused}."),
            [],
            ("count", first.Count));
    }
}
