using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.DataRecovery;

/// <summary>Gathers the facts for <see cref="RecoverPlanner"/>, and performs its steps.</summary>
/// <param name="request">The options.</param>
/// <param name="progress">Receives the progress.</param>
/// <param name="wall">The wall clock.</param>
public sealed class DirectoryRecovery(
    RecoverRequest request, BackupProgress progress, TimeProvider wall) : IDisposable
{
    private readonly string _directory = request.Directory;
    private readonly List<string> _findings = [];
    private readonly List<string> _movedTo = [];
    private CopySurvey? _copies;
    private DataFacts? _facts;

    /// <summary>What the plan has found out about the company's other node.</summary>
    internal Original? OtherNode => _facts?.Original;

    /// <summary>The most current settings that the plan has found.</summary>
    internal NodeConfig? Config => _copies?.Holders.FirstOrDefault()?.Config;

    /// <summary>Inspects everything, and changes nothing.</summary>
    /// <param name="readHealth">Asks the directory's node, if it is running.</param>
    /// <param name="stop">Cancels the inspection.</param>
    /// <exception cref="UserException">The directory or a file is rejected.</exception>
    public async Task<RecoverPlan> PlanAsync(
        Func<Task<HealthAnswer>> readHealth, CancellationToken stop)
    {
        DirectorySurvey survey = new(_directory, _findings);
        NodeConfig? config = survey.LoadConfig();
        DirectoryFacts own = survey.Inspect(progress);
        own = own.IsRunning ? survey.Add(own, await readHealth()) : own;
        KeyHolder? holder = config is null ? null : new(_directory, config);
        _copies = new(request, holder, _findings, progress);
        _copies.ReadBackups();
        _copies.ReadEvents();
        InstanceFile? instance = _copies.IsOwnNamesake
            ? null
            : InstanceFile.Read(Path.Combine(_directory, InstanceFile.FileName), out _);
        (Original original, bool isOutdated) = await _copies.AskStandbyAsync(stop)
            ? (Original.Running, false)
            : await AskMembersAsync(own, instance, stop);

        // The history is read last, or the copies of a running node would be ahead of it.
        own = own with
        {
            History = DirectorySurvey.Read(
                _directory, _ => HistoryRecord.Inspect(_directory), DataHistory.Empty),
            IsStale = !own.IsStandby && (isOutdated || instance?.Newer is not null),
            IsNamesake = _copies.IsOwnNamesake,
        };
        _facts = new(request, own, _copies.Copies, original)
        {
            Namesakes = _copies.Namesakes,
            HasStandby = _copies.Holders.Exists(each => each.Config.Standby is not null),
        };
        return Describe(_facts);
    }

    /// <summary>Performs the steps that <see cref="PlanAsync"/> has returned.</summary>
    public async Task<RecoverPlan> PerformAsync(CancellationToken stop)
    {
        RecoverPlan plan = Describe(_facts!);
        Invariant.Require(plan.Outcome == RecoverOutcome.Planned, "it has a plan");
        bool suspends = plan.Holds.Contains(RecoverPlan.Credentials);
        foreach (RecoverStep step in plan.Steps)
        {
            suspends |= step.Action switch
            {
                RecoverAction.Restore => Restore(step, suspends),
                RecoverAction.RestoreFiles => RestoreFiles(step),
                RecoverAction.AcceptLoss when step.Files is [] => GiveUpOthers(),
                RecoverAction.AcceptLoss => AcceptLoss([]),
                RecoverAction.Promote => await PromoteAsync(step.Standby, suspends, stop),
                RecoverAction.TakeOver => TakeOver(suspends: plan.Steps.Count == 1),
                _ => throw new UnreachableException(step.Action.ToString()),
            };
        }

        // A step can suspend the credentials for reasons that only it sees.
        return Describe(_facts! with { Request = request with { Review = suspends } }) with
        {
            Outcome = RecoverOutcome.Done,
            MovedTo = _movedTo,
        };
    }

    public void Dispose() => _copies?.Dispose();

    private RecoverPlan Describe(DataFacts facts) => new RecoverPlanner(facts).Plan() with
    {
        Findings = _findings,
        Copies =
        [
            .. facts.Copies.Select(each => new CopyReport(
                each.Kind, each.Source, each.History?.ToString(), each.Until, each.Problem)),
        ],
    };

    private async Task<(Original, bool IsOutdated)> AskMembersAsync(
        DirectoryFacts own, InstanceFile? instance, CancellationToken stop)
    {
        if (own is { IsRunning: true, IsStandby: false })
        {
            return (Original.Gone, false);
        }

        if (_copies!.Holders.Find(each => NodeKeys.AreComplete(each.Folder)) is not { } holder)
        {
            return (Original.Unknown, false);
        }

        progress("Asking the other members", 1, 1);
        InstanceMark? mark = instance is { Newer: null, IsRestored: null } ? instance.Own : null;
        MemberReport report = await MemberProbe.AskAsync(
            holder.Folder, holder.Config,
            [.. _copies.Holders.SelectMany(each => each.Addresses).Distinct()], mark, wall, stop);
        if (report.Members is not [])
        {
            _findings.Add($"Other members that respond: {string.Join(", ", report.Members)}.");
        }
        else if (_copies.Holders.Exists(each => each.Addresses.Distinct().Count() > 1))
        {
            // The only member of a network knows no address but its own.
            _findings.Add("No other member responds.");
        }

        return (report.Original, report.HasNewer);
    }

    private bool Restore(RecoverStep step, bool suspends)
    {
        using Restoration restoration = Stage(step, suspends, out RestoreReport report);
        LocalRestore.Install(restoration, report);
        _movedTo.AddRange(restoration.Replaced is { } folder ? [folder] : []);
        return !report.Record.IsComplete;
    }

    private bool RestoreFiles(RecoverStep step)
    {
        string[] found;
        RestoreReport report;
        using (Restoration restoration = Stage(step, suspends: true, out report))
        {
            found = [.. step.Files!.Where(x => File.Exists(Path.Combine(restoration.Staging, x)))];
            foreach (string name in found)
            {
                // With this mark, a start applies the holds even if the command is killed.
                string path = Path.Combine(_directory, name);
                Revision.KeepRecordsBeside(path);
                Revision.NoteDamage(path);
                if (File.Exists(path) || File.Exists(path + "-wal"))
                {
                    _movedTo.Add(Salvage.SetAside(_directory, name, "replaced by tomada recover"));
                }

                // The gateway's folder can be a link to another disk.
                using FileStream staged = File.OpenRead(Path.Combine(restoration.Staging, name));
                AtomicFile.Replace(path, staged.CopyTo);
            }
        }

        AcceptLoss(found);
        if (found.Contains(Databases.Drivers.FileName))
        {
            using NodeStore store = NodeHost.OpenStore(_directory);
            store.Gaps.NoteJournalRestored(report.Record.DataAt);
        }

        if (found.Length == step.Files!.Count)
        {
            // Otherwise the copy that supplied the files would look like a rival from now on.
            DataHistory source =
                _facts!.Copies.First(each => each.Source == (step.Events ?? step.Backup)).History!;
            DataHistory own =
                _facts.Directory.Lost is [] ? _facts.Directory.History : DataHistory.Empty;
            using NodeStore store = NodeHost.OpenStore(_directory);
            store.Write(new HistoryRecord(own.Merge(source)).Write);
        }

        return true;
    }

    private bool GiveUpOthers()
    {
        CopyCheck.MarkTakeover(_directory);
        return AcceptLoss([StoreFile.Name]);
    }

    /// <summary>Does what a start does, and also moves malformed files aside.</summary>
    private bool AcceptLoss(string[] restored)
    {
        using NodeStore store = NodeHost.OpenStore(_directory);
        DataCheckFeature.Run(store, setsAside: true, wall.GetUtcNow());
        store.Holds.Release([.. restored.Select(name => new Hold(HoldKind.File, name))]);
        return true;
    }

    private Restoration Stage(RecoverStep step, bool suspends, out RestoreReport report)
    {
        Restoration restoration = Restoration.Stage(
            step.Backup!, request.Passphrase, _directory, replace: true, progress,
            replacesNamesake: _facts!.Directory.IsNamesake);
        try
        {
            report = LocalRestore.Run(
                restoration.Staging, restoration.Manifest.CreatedAt.ToDateTimeOffset(), step.Events,
                suspends, progress);
            return restoration;
        }
        catch
        {
            restoration.Dispose();
            throw;
        }
    }

    private async Task<bool> PromoteAsync(string? address, bool suspends, CancellationToken stop)
    {
        progress("Taking over", 1, 1);
        PromoteRequest force = new(Force: true, suspends);
        Promoted result = await (address is null
            ? StandbyDirectory.PromoteAsync(_directory, force, stop)
            : StandbyDirectory.PromoteAtAsync(_copies!.Linked!.Folder, address, force, stop));
        return result.IsSuspended;
    }

    private bool TakeOver(bool suspends)
    {
        using DataLock held = DataLock.Take(_directory);
        if (suspends)
        {
            DateTimeOffset now = wall.GetUtcNow();
            LocalRestore.Finish(_directory, new(now, DataAt: now, IsComplete: false));
        }

        InstanceFile.Open(_directory, takesOver: true, wall);
        return suspends;
    }
}
