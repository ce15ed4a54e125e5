using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.DataRecovery;

/// <summary>Decides how to recover a data directory. It does no I/O and reads no clock.</summary>
internal sealed class RecoverPlanner(DataFacts facts)
{
    private readonly RecoverRequest _request = facts.Request;
    private readonly DirectoryFacts _own = facts.Directory;

    private string[] Files => [.. _own.Lost.Union(_own.Abandoned)];

    private NextStep Start => Run("Start the node.", "node");

    private NextStep Again => Run("Check what is left to do.", "recover");

    private NextStep Recreate => Run(
        "To make this machine the standby, back up the active node, stop this one, and run:",
        "standby create BACKUP --replace");

    private NextStep StepAside => facts.HasStandby
        ? Recreate
        : new(
            "Do not start a second node. To test a backup, run:",
            "tomada restore BACKUP --rehearse");

    private NextStep[] Confirmations =>
    [
        Run("List what is suspended, and repeat your later revocations.", "restore status"),
        Run("Confirm the remaining devices and cards.", "restore confirm --all"),
        Run("Confirm the remaining staff accounts and API tokens.", "staff confirm"),
    ];

    public RecoverPlan Plan()
    {
        if (_request.Use is null && (_own.IsNamesake || facts.Namesakes is not []))
        {
            return Choose(
                "These copies have the same names, but belong to different networks. One was "
                + "probably created again after a loss. Choose the one with your company's data.",
                facts.Copies);
        }

        RecoverPlan plan = Compare();
        DataCopy[] backups = [.. facts.Copies.Where(each => each.Kind == CopyKind.Backup)];
        bool hasIgnored = _request.Backups is not [] && _request.Use != _request.Directory
            && (backups is [] || !backups.All(IsUsable));
        return plan.Outcome == RecoverOutcome.Healthy && hasIgnored
            ? Stop(
                "The directory is intact, but a backup could not be compared with it, so it may "
                + "still lack data. Check --backup, --passphrase-file and --data.")
            : plan;
    }

    private RecoverPlan Compare()
    {
        if (facts.Original == Original.Running && !_request.TakesOver)
        {
            return LeaveOriginal();
        }

        if (_request.Use == _request.Directory)
        {
            return Keep();
        }

        if (_request.Use is { } use)
        {
            return facts.Copies.FirstOrDefault(x => x.Source == use && IsUsable(x)) is { } chosen
                ? Replace(chosen)
                : Choose($"{use} is not a copy that can be used.", facts.Copies);
        }

        // The history of a damaged directory does not show which changes it still has.
        bool isIntact = _own is { IsEmpty: false, Lost: [] };
        List<DataCopy> rivals =
        [
            .. facts.Copies.Where(each => each.History is { } history
                && !(isIntact && _own.History.Contains(history))).OrderBy(each => each.Kind),
        ];
        return isIntact && rivals is [] ? Keep() : ReplaceByBest(rivals);
    }

    private static string Time(DateTimeOffset? time) => time is { } known
        ? Display.Second(new Timestamp(known.ToUnixTimeMilliseconds()))
        : "an unknown time";

    private static RecoverPlan Stop(string why, params NextStep[] next) =>
        new(RecoverOutcome.NeedsOperator, why) { Next = next };

    private NextStep Run(string text, string command) =>
        new(text, $"tomada {command} --data {ShellWord.Of(_request.Directory)}");

    private RecoverPlan LeaveOriginal() => _own switch
    {
        { IsStandby: true, Lost: [] } => Advise(),
        { IsStandby: true } => Stop("The active node is running, and has the data.", Recreate),
        _ => Stop(
            "Another node of this company is running. To replace it and lose its newer changes, "
            + "add --take-over.",
            StepAside),
    };

    private RecoverPlan ReplaceByBest(List<DataCopy> rivals)
    {
        if (rivals.FindAll(IsUsable) is not [_, ..] usable)
        {
            return Choose(
                "No usable copy was found. Name your backups with --backup, and their passphrase "
                + "if they have one. Shipped events need a backup too. If you have a standby, run "
                + "this command on its machine.",
                []);
        }

        DataCopy best = DataHistory.Choose(usable, each => each.History!);
        if (!rivals.TrueForAll(each => best.History!.Contains(each.History!)))
        {
            return Choose("No usable copy has all the changes of the others.", rivals);
        }

        if (best.Kind == CopyKind.Backup
            && facts.Copies.Any(each => each is { Kind: CopyKind.Events, History: null }))
        {
            return Choose(
                "The shipped events cannot be read. Mount their directory or name it with "
                + "--events, unless you choose to give them up.",
                [best]);
        }

        return Covers(best) || TakesOnlyFiles(best)
            ? Replace(best)
            : Choose($"This directory may have changes that {best.Source} lacks.", [best]);
    }

    private RecoverPlan Choose(string why, IEnumerable<DataCopy> among)
    {
        DataCopy[] usable = [.. among.Where(IsUsable)];
        return Stop(why) with
        {
            Choices =
            [
                .. _own.HasKeys ? [_request.Directory] : (string[])[],
                .. usable.Where(each => !usable.Any(x => x.History!.IsAheadOf(each.History!)))
                    .DistinctBy(each => each.History!.ToString()).Select(each => each.Source),
                .. facts.Namesakes,
            ],
            Next = _own.IsRunning ? Advise().Next : [],
        };
    }

    private bool IsUsable(DataCopy copy) =>
        copy.History is not null && (copy.Kind != CopyKind.Events || BackupFor(copy) is not null);

    /// <summary>Finds the backup onto which events can be replayed.</summary>
    private DataCopy? BackupFor(DataCopy events)
    {
        DataCopy[] backups = [.. facts.Copies.Where(each =>
            each is { Kind: CopyKind.Backup, History: not null } && each.Key == events.Key)];

        // Files and the events of earlier releases have no position, so only the time orders them.
        bool IsNewer(DataCopy backup) => backup.Until > events.Until
            && (events.History == DataHistory.Unrecorded
                || backup.History!.Contains(events.History!));
        return backups.Any(each => IsNewer(each) && events.History!.Contains(each.History!))
            ? null
            : backups.Where(each => !each.History!.IsAheadOf(events.History!))
                .OrderByDescending(each => events.History!.Contains(each.History!))
                .FirstOrDefault();
    }

    /// <summary>
    /// Returns whether a copy has all changes that the directory can show. A backup proves nothing,
    /// because a node without a standby or shipping counts the changes of a start as one.
    /// </summary>
    private bool Covers(DataCopy copy) => _own is { Abandoned: [], IsNamesake: false }
        && (_own.History.Position == 0
            || ((copy.Kind != CopyKind.Backup || _own.IsStale)
                && copy.History!.Contains(_own.History)));

    /// <summary>Returns whether the intact databases stay, because they may be newer.</summary>
    private bool TakesOnlyFiles(DataCopy copy) =>
        _own is { IsStandby: false, IsStale: false, IsNamesake: false }
        && Files is [_, ..]
        && Files.All(name => name != StoreFile.Name && BackupClasses.IsDatabase(name))
        && (copy.Kind == CopyKind.Backup || (copy.Kind == CopyKind.Events && !IsBehind(copy)));

    /// <summary>Within one start, a lower position shows only the lost file's share.</summary>
    private bool IsBehind(DataCopy events) =>
        Covers(events) && !_own.History.HasLastStartOf(events.History!);

    private RecoverPlan Replace(DataCopy copy)
    {
        bool takesOnlyFiles = TakesOnlyFiles(copy);
        string files = string.Join(", ", Files);
        List<DataLoss> losses = ListLosses(copy.Source, copy.History!);
        if (!takesOnlyFiles && !_own.IsEmpty && (_own.Lost is not [] || !Covers(copy)))
        {
            losses.Insert(0, new(
                _request.Directory, "Any changes that exist only in this directory."));
        }

        if (takesOnlyFiles && !_own.History.Contains(copy.History!))
        {
            losses.Insert(0, new(
                copy.Source,
                "Newer changes to the other databases, if this directory was rolled back."));
        }

        bool suspends = takesOnlyFiles || copy.Kind == CopyKind.Backup || losses is not [];

        // The blocks of other members show the node how long its original ran.
        bool mustJudge = !suspends && !_request.Review && facts.Original != Original.Gone;
        losses.Insert(0, new(
            copy.Source,
            $"Changes to {(takesOnlyFiles ? files : "the local data")} after {Time(copy.Until)}."
            + (mustJudge ? " If the node ran longer, add --review." : "")));
        if (copy.Kind == CopyKind.Standby)
        {
            return Promote(copy.Source, losses, suspends);
        }

        string? events = copy.Kind == CopyKind.Events ? copy.Source : null;
        string backup = events is null ? copy.Source : BackupFor(copy)!.Source;
        string from = events is null ? backup : $"{backup} and the events in {events}";
        RecoverStep step = takesOnlyFiles
            ? new(
                RecoverAction.RestoreFiles,
                $"Restore only {files} from {from}. Existing files move to damaged/.",
                backup, events, Files: Files)
            : new(
                RecoverAction.Restore,
                $"Restore the directory from {from}. Existing files move to replaced/, and the "
                + "voting key is replaced.",
                backup, events);
        return Act(
            takesOnlyFiles ? "The lost files can be restored." : "The directory can be restored.",
            [step], losses, suspends, isStale: false);
    }

    /// <summary>Lists the copies that have, or may have, changes beyond the kept history.</summary>
    private List<DataLoss> ListLosses(string source, DataHistory kept)
    {
        List<DataLoss> losses =
        [
            .. from each in facts.Copies
               let isAhead = each.Source != source && each.History is { } x && !kept.Contains(x)
               where isAhead || each.Problem is not null
               select new DataLoss(
                   each.Source,
                   isAhead
                       ? $"The changes that exist only in {each.Source}."
                       : $"Any changes in {each.Source} that could not be read."),
        ];
        if (facts.Original == Original.Running)
        {
            losses.Add(new("node", "The changes that exist only in the node that is running."));
        }

        return losses;
    }

    private RecoverPlan Keep()
    {
        List<DataLoss> losses = ListLosses(_request.Directory, _own.History);
        if (!_own.HasKeys)
        {
            return Stop("The directory lacks its keys or its settings. Name a backup.");
        }

        if (_own.IsEmpty)
        {
            NextStep join = Run("If it then waits with MUST_JOIN, run:", "network join");
            return Stop("Without a copy, the node starts from its keys.", Start, join, Again) with
            {
                Losses = [new(_request.Directory, "All local data. Enroll every device again.")],
            };
        }

        if (_own.IsStandby)
        {
            return KeepStandby(losses);
        }

        bool isStale = _own.IsStale || facts.Original == Original.Running;
        if (isStale && !_request.TakesOver)
        {
            return Stop(
                "A newer copy of this node has run. Name its backup with --backup. If it is gone "
                + "for good, add --take-over to continue without its changes.",
                StepAside);
        }

        List<RecoverStep> steps = [];
        if (_own.Lost is not [])
        {
            string files = string.Join(", ", _own.Lost);
            steps.Add(new(
                RecoverAction.AcceptLoss, $"Continue with what is left of {files}.",
                Files: _own.Lost));
            losses.Add(new(_request.Directory, $"The data that is missing from {files}."));
        }

        if (steps is [] && !isStale && facts.Copies.Any(
            each => each.History is { } other && !_own.History.Contains(other)))
        {
            steps.Add(new(
                RecoverAction.AcceptLoss, "Continue without the changes of the other copies.",
                Files: []));
        }

        if (_own.IsStale)
        {
            losses.Add(new("node", "The changes that exist only in the newer copy."));
        }

        return steps is [] && !isStale
            ? Advise()
            : Act("The node can continue with this data.", steps, losses, suspends: true, isStale);
    }

    private RecoverPlan KeepStandby(List<DataLoss> losses)
    {
        if (_own.Lost is not [])
        {
            return Stop("A damaged standby cannot take over. Name a backup.", Recreate);
        }

        if (!_own.IsRunning)
        {
            return Stop("The standby must be running to take over.", Start, Again);
        }

        DataLoss last = new(_request.Directory, "Changes that had not reached this standby.");
        return Promote(null, [last, .. losses], suspends: losses is not []);
    }

    private RecoverPlan Promote(string? address, List<DataLoss> losses, bool suspends)
    {
        // Unlike a restored node, a promoted one does not give way to its original.
        if (facts.Original == Original.Unknown && !_request.TakesOver)
        {
            return Stop(
                "The standby has the newest data, but no member can confirm that the active node "
                + "is gone. Make sure that it is stopped, then add --take-over.");
        }

        RecoverStep step = new(
            RecoverAction.Promote,
            $"Promote {(address is null ? "this standby" : $"the standby at {address}")} by force. "
            + "The voting key is replaced.",
            Standby: address);
        RecoverPlan plan = Finish("The standby can take over.", [step], losses, suspends, []);
        NextStep there = new("Run 'tomada recover' on the other machine, to see what is left.");
        return address is null ? plan : RequireStopped(plan with { Next = [there, Recreate] });
    }

    private RecoverPlan Act(
        string summary, List<RecoverStep> steps, List<DataLoss> losses, bool suspends, bool isStale)
    {
        bool takesOver = _request.TakesOver && (isStale || facts.Original != Original.Gone);
        if (takesOver)
        {
            steps.Add(new(
                RecoverAction.TakeOver,
                "Make this the newest copy, so that its start stops the company's other node."));
        }

        return RequireStopped(Finish(summary, steps, losses, suspends || takesOver, [Start]));
    }

    private RecoverPlan RequireStopped(RecoverPlan plan) => !_own.IsRunning ? plan : plan with
    {
        Outcome = RecoverOutcome.NeedsOperator,
        Summary = $"{plan.Summary} Stop this node first, then run the command again.",
        Next = [],
    };

    private RecoverPlan Finish(
        string summary, List<RecoverStep> steps, List<DataLoss> losses, bool suspends,
        NextStep[] first)
    {
        string[] credentials = suspends || _request.Review ? [RecoverPlan.Credentials] : [];
        return new(RecoverOutcome.Planned, summary)
        {
            Steps = steps,
            Losses = losses,
            Holds = [.. credentials, "payments", "invoices"],
            Next =
            [
                .. first,
                .. credentials is [] ? [] : Confirmations,
                new("Check each held payment with your bank before 'tomada company bank release', "
                    + "and each held invoice before you use --not-issued."),
                Run("See what came back and what to compare.", "restore status"),
                new("Make a new backup, unless the node makes its own."),
                Again,
            ],
        };
    }

    /// <summary>Lists what is left for the operator of a directory whose data stays.</summary>
    private RecoverPlan Advise()
    {
        // A restored sole member has no other members to wait for.
        IEnumerable<string> problems = _own.Problems.Contains(HealthCodes.RecoveryNeeded)
            ? _own.Problems.Except([HealthCodes.NoQuorum])
            : _own.Problems;
        List<NextStep> next =
        [
            .. problems.Select(code => code switch
            {
                HealthCodes.NoQuorum => Run(
                    "Wait for the other members. If too few of them can ever vote again, all "
                    + "remaining operators run:",
                    "network recover"),
                HealthCodes.RecoveryNeeded => Run(
                    "Resume the ledger. Add --mirror if you have an audit mirror, or "
                    + "--accept-loss if the command asks for it.",
                    "network recover"),
                DirectoryFacts.Starting => Run(
                    "See why the node has not finished starting.", "network status"),
                _ => new($"Follow the entry for {code} in docs/how-to/runbook.md."),
            }),
        ];
        if (_own.Abandoned is not [])
        {
            next.Add(Run("Restore the lost data, if you can.", "recover --backup BACKUP"));
        }

        next.AddRange(_own.IsHeld ? Confirmations : []);
        RecoverPlan plan = next is []
            ? new(RecoverOutcome.Healthy, "There is nothing to recover.")
            : Stop("The command has nothing to change. The remaining steps are yours.");
        return plan with
        {
            Holds = _own.IsHeld ? [RecoverPlan.Credentials] : [],
            Next = _own.IsRunning ? next : [Start, .. next],
        };
    }
}
