using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>Reads the log and the statements from the nodes, as an auditor would.</summary>
internal sealed class NetworkReader(IReadOnlyList<WorkloadSite> sites, string folder)
{
    private readonly HashSet<string> _findings = [];

    /// <summary>The first company's log, as far as it has been copied.</summary>
    public LedgerFacts Ledger { get; } = new();

    /// <summary>Copies the new entries. Returns false if the node did not respond.</summary>
    public async Task<bool> TryUpdateAsync(CancellationToken stop)
    {
        if (!await TryCopyAsync(sites[0], stop))
        {
            return false;
        }

        Ledger.Read(MirrorOf(sites[0]));
        return true;
    }

    /// <summary>
    /// Copies every node's log. Returns why that must be repeated, or null if all nodes are at the
    /// same block, with the same state and nothing pending.
    /// </summary>
    public async Task<string?> CopyAllAsync(CancellationToken stop)
    {
        StatusAnswer[] statuses = await Task.WhenAll(sites.Select(
            site => site.RetryAsync((control, late) => control.StatusAsync(late), stop)));
        _findings.UnionWith(
            from status in statuses
            from guilty in status.Guilty
            select $"{status.Company} has proof that {guilty} signed conflicting messages.");
        if (statuses.Any(each => each.Pending > 0 || each.NotVoting != "")
            || statuses.DistinctBy(each => (each.Tip, each.StateRoot)).Count() > 1)
        {
            return "The nodes do not agree: " + string.Join("; ", statuses.Select(each =>
                $"{each.Company} at block {each.Height} with state {each.StateRoot} and "
                + $"{each.Pending} pending {each.NotVoting}".TrimEnd()));
        }

        foreach (WorkloadSite site in sites.Skip(1))
        {
            if (!await TryCopyAsync(site, stop))
            {
                return $"The log of {site.Id} cannot be copied.";
            }
        }

        return await TryUpdateAsync(stop) && Ledger.Height >= statuses[0].Height
            ? null
            : $"The log of {sites[0].Id} ends at block {Ledger.Height}, not {statuses[0].Height}.";
    }

    /// <summary>Replays one copy offline, compares all copies, and returns the findings.</summary>
    public IEnumerable<string> Audit()
    {
        MirrorFolder[] mirrors =
            [.. sites.Select(MirrorOf).Where(each => Directory.Exists(each.Path))];
        Note("The offline replay", LogReplay.Run(mirrors[0]));
        Note("The comparison of the logs", SplitView.Compare(mirrors).Report);
        return _findings;
    }

    /// <summary>Reads each company's statements of all closed periods from its own node.</summary>
    public async Task<List<StatementRow>> ReadStatementsAsync(CancellationToken stop)
    {
        List<StatementRow> rows = [];
        foreach (WorkloadSite site in Ledger.Periods.Count == 0 ? [] : sites)
        {
            long? before = null;
            do
            {
                StatementPageAnswer page = await site.RetryAsync(
                    (control, late) => control.StatementSinceAsync(
                        Ledger.Periods.Count, Ledger.Periods[1].From, null, before, late),
                    stop);
                rows.AddRange(page.Items.Select(each => RowOf(site.Id, each)));
                before = page.Before;
            }
            while (before is not null);
        }

        return rows;
    }

    private static StatementRow RowOf(CompanyId company, StatementItemAnswer item)
    {
        (Claim claim, int? period) = item switch
        {
            { Cdr: { } cdr } => (new Claim(cdr.Home, cdr.Owner, cdr.Total), cdr.SettledIn),
            { Broken: { } broken } => (broken.Claim, broken.SettledIn),
            _ => (item.Credit!.Claim, item.Credit.SettledIn),
        };
        int sign = (claim.Creditor == company ? 1 : 0) - (claim.Debtor == company ? 1 : 0);
        return new StatementRow(
            company, period ?? 0, item.Cdr?.Session, sign * claim.Amount.Amount);
    }

    private MirrorFolder MirrorOf(WorkloadSite site) => new(Path.Combine(folder, site.Id.Value));

    private async Task<bool> TryCopyAsync(WorkloadSite site, CancellationToken stop)
    {
        try
        {
            string address = NodeEndpoints.TryLoad(site.Site.DataDirectory)?.Http
                ?? throw UserException.Unreachable($"The node of {site.Id} is not running.");
            using HttpClient http = new() { BaseAddress = new Uri($"http://{address}/") };
            MirrorFolder mirror = MirrorOf(site);
            Directory.CreateDirectory(mirror.Path);
            AuditReport report = await new MirrorUpdate(
                mirror, new HttpLog(http, TimeProvider.System).FetchAsync, Ed25519.Verify)
                .RunAsync(null, stop);
            Note($"The copy from {site.Id}", report);
            return report.Passed;
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, stop))
        {
            return false;
        }
    }

    private void Note(string check, AuditReport report) =>
        _findings.UnionWith(report.Findings.Select(each => $"{check} found: {each}"));
}
