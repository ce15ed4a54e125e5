using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.DataRecovery;

/// <summary>Inspects a data directory without changing it. Its node may be running.</summary>
internal sealed class DirectorySurvey(string directory, List<string> findings)
{
    private static readonly string[] s_problems =
    [
        HealthCodes.NoQuorum, HealthCodes.RecoveryNeeded, HealthCodes.RecoveryConflict,
        HealthCodes.KeysOutdated, HealthCodes.DuplicateNode, HealthCodes.StandbyNotReady,
        HealthCodes.NodeBehind, HealthCodes.ChainStalled,
    ];

    /// <summary>Reads from a node.db, which is often the damaged file.</summary>
    public static T Read<T>(string directory, Func<SqliteConnection, T> read, T otherwise)
    {
        string path = Path.Combine(directory, StoreFile.Name);
        try
        {
            using SqliteConnection? db = File.Exists(path) ? DatabaseSnapshot.Open(path) : null;
            return db is null ? otherwise : read(db);
        }
        catch (Exception failure) when (failure is SqliteException or StoreCorruptException)
        {
            return otherwise;
        }
    }

    /// <summary>Reads the settings; null if there are none.</summary>
    /// <exception cref="UserException">They are invalid, or this is no data directory.</exception>
    public NodeConfig? LoadConfig()
    {
        if (NodeConfig.TryLoad(directory, out NodeConfig? config, out string? why))
        {
            return config;
        }

        if (Has(NodeConfig.FileName) || Has(FollowerMark.FileName))
        {
            throw UserException.Configuration(why);
        }

        // A wrong --data must not move somebody's files aside.
        return Has("keys") || Has(StoreFile.Name) || Restoration.IsFree(directory)
            ? null
            : throw UserException.Configuration(
                $"{directory} is not empty, and is not a data directory. Check --data.");
    }

    /// <summary>Checks the files. The history is left out, because it must be read last.</summary>
    public DirectoryFacts Inspect(BackupProgress progress)
    {
        DirectoryFacts facts = new(DataHistory.Empty)
        {
            IsEmpty = !Databases.All.Except([GatewayDatabase.Spec])
                .Any(x => x.Backup == BackupClass.Essential && Has(x.FileName)),
            HasKeys = NodeKeys.AreComplete(directory) && Has(NodeConfig.FileName),
            IsRunning = DataLock.IsHeld(directory),
            IsStandby = RoleFile.Read(directory).Role != PairRole.Active,
        };
        findings.Add(directory + facts switch
        {
            { IsEmpty: true, HasKeys: true } => " has keys and settings, but no database.",
            { IsEmpty: true } => " has no data.",
            _ => $" holds a {(facts.IsRunning ? "running" : "stopped")} "
                + (facts.IsStandby ? "standby." : "node."),
        });
        if (facts.IsEmpty)
        {
            return facts;
        }

        List<string> lost = facts.HasKeys ? [] : [Has(NodeConfig.FileName) ? "keys" : "settings"];
        findings.AddRange(lost.Select(each => $"Its {each} are missing."));
        foreach (DatabaseSpec spec in Databases.LocalTo(directory))
        {
            progress("Checking the databases", 0, 1);
            bool isEssential = spec.Backup == BackupClass.Essential;
            if (WhyLost(spec, facts) is { } why)
            {
                string remedy = isEssential ? "" : " The node rebuilds it.";
                findings.Add($"{spec.FileName} {why}.{remedy}");
                lost.AddRange(isEssential ? [spec.FileName] : []);
            }
        }

        // The holds of a standby are those of the active node.
        List<Hold> holds = facts.IsStandby ? [] : Read(directory, RestoreHolds.Read, []);
        string[] abandoned = [.. holds.Where(x => x.Kind == HoldKind.File).Select(x => x.Id)];
        findings.AddRange(abandoned.Select(each => $"{each} was lost, and the node continued."));
        return facts with { Lost = lost, Abandoned = abandoned, IsHeld = holds is not [] };
    }

    /// <summary>Adds what a running node reports.</summary>
    public DirectoryFacts Add(DirectoryFacts facts, HealthAnswer health)
    {
        HealthProblemAnswer[] found = [.. health.Problems.Where(x => s_problems.Contains(x.Code))];
        findings.AddRange(found.Select(each => $"{each.Code}: {each.Message}"));
        string[] starting = health.Started ? [] : [DirectoryFacts.Starting];
        return facts with
        {
            Problems = [.. starting, .. found.Select(each => each.Code).Distinct()],
            IsHeld = facts.IsHeld
                || health.Problems.Any(each => each.Code == HealthCodes.RestoreUnconfirmed),
        };
    }

    private bool Has(string name) => Path.Exists(Path.Combine(directory, name));

    private string? WhyLost(DatabaseSpec spec, DirectoryFacts facts)
    {
        string path = Path.Combine(directory, spec.FileName);
        bool isEssential = spec.Backup == BackupClass.Essential;

        // A standby's records describe the files that it had while it was active.
        bool hasRecord = isEssential && !facts.IsStandby && Revision.IsExpected(path);
        if (!File.Exists(path))
        {
            return hasRecord || spec.FileName == StoreFile.Name ? "is missing" : null;
        }

        // A long read would make the log of a running node grow.
        bool isChecked =
            !facts.IsRunning || new FileInfo(path).Length <= NodeLimits.CheckedDatabaseBytesMax;
        try
        {
            using SqliteConnection db = DatabaseSnapshot.Open(path);
            if (Revision.IsDamaged(path) || (isChecked && SqliteFiles.WhyMalformed(db) is not null))
            {
                return "is damaged";
            }

            return hasRecord && Revision.IsReplaced(path, db) ? "is an older copy" : null;
        }
        catch (SqliteException failure)
        {
            return SqliteFiles.IsMalformed(failure)
                ? "is damaged"
                : throw UserException.Configuration(
                    $"Cannot read {path}: {failure.Message} Run the command as the node's user.");
        }
    }
}
