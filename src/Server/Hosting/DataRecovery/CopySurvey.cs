using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.DataRecovery;

/// <summary>A data directory or an unpacked backup, whose keys and settings lead to other copies.
/// </summary>
internal sealed record KeyHolder(string Folder, NodeConfig Config)
{
    public Lineage Lineage { get; } = Lineage.Of(Folder, Config);

    /// <summary>The peer addresses that it knows, including its own.</summary>
    public HostPort[] Addresses { get; } = MemberProbe.ListAddresses(
        Config,
        key => DirectorySurvey.Read(Folder, db => DatabaseSnapshot.ReadMeta(db, key), null));

    /// <summary>Identifies the key of its events and its standby link; null without one.</summary>
    public string? Key { get; } = File.Exists(Path.Combine(Folder, EventKey.FilePath))
        ? Digest.Of(EventKey.ReadSecrets(Folder)[0]).ToString()
        : null;

    public Kinship KinshipOf(KeyHolder other) => Lineage.KinshipOf(other.Lineage);
}

/// <summary>Inspects the backups, the shipped events and the standby, and changes none.</summary>
internal sealed class CopySurvey(
    RecoverRequest request, KeyHolder? own, List<string> findings, BackupProgress progress)
    : IDisposable
{
    private readonly string _scratch = Path.Combine(
        request.TempDirectory ?? Path.GetDirectoryName(request.Directory)!,
        $"tomada-recover-{Guid.NewGuid():N}");

    private readonly List<(DataCopy Copy, KeyHolder Holder, (long, long) Order)> _backups = [];

    // It keeps another recovery from deleting the folder as abandoned.
    private DataLock? _scratchLock;

    public List<DataCopy> Copies { get; } = [];

    /// <summary>The newest backup of each other network that has the same names.</summary>
    public List<string> Namesakes { get; } = [];

    /// <summary>Whether the directory is a namesake of the node that the copies belong to.
    /// </summary>
    public bool IsOwnNamesake { get; private set; }

    /// <summary>The most current comes first. A new directory has keys that nobody knows.</summary>
    public List<KeyHolder> Holders { get; } = [];

    /// <summary>The most current one that has the key of the standby link.</summary>
    public KeyHolder? Linked => Holders.Find(each => each.Key is not null);

    public void Dispose()
    {
        if (Directory.Exists(_scratch))
        {
            Array.ForEach(Directory.GetDirectories(_scratch), PrivateFiles.DeleteDirectory);
        }

        _scratchLock?.Dispose();
        PrivateFiles.DeleteDirectory(_scratch);
    }

    public void ReadBackups()
    {
        string[] files = [.. request.Backups.SelectMany(ListBackups).Distinct()];
        if (files.Length > BackupLimits.KeepMax)
        {
            throw UserException.Usage(
                $"--backup names {files.Length} files; the limit is {BackupLimits.KeepMax}.");
        }

        for (int number = 0; number < files.Length; number++)
        {
            ReadBackup(files[number], Path.Combine(_scratch, $"{number}"));
        }

        _backups.Sort((x, y) => (y.Order, y.Copy.Until).CompareTo((x.Order, x.Copy.Until)));
        if (ChooseNode() is not { } node)
        {
            return;
        }

        AddBackupsOf(node);
        IsOwnNamesake = own?.KinshipOf(node) == Kinship.Namesake;
        if (IsOwnNamesake)
        {
            findings.Add($"It belongs to {own!.Lineage}, but the backups to {node.Lineage}.");
        }
        else if (own is not null)
        {
            Holders.Insert(own.Lineage.NetworkId is null ? Holders.Count : 0, own);
        }
    }

    public void ReadEvents()
    {
        string? named = request.Events
            ?? Holders.Select(each => each.Config.Backup?.ShipTo).OfType<string>().FirstOrDefault();
        string? place = named is null
            ? null
            : Path.TrimEndingDirectorySeparator(Path.GetFullPath(named, request.Directory));

        // On a new machine, the directory of backups and events can have another path.
        IEnumerable<string> places = request.Backups
            .Where(each => request.Events is null && Directory.Exists(each))
            .Prepend(place).OfType<string>();

        // After a key replacement, each key reads only some of the generations.
        DataCopy[] found =
        [
            .. Holders.Where(each => each.Key is not null).DistinctBy(each => each.Key)
                .SelectMany(holder => places.SelectMany(each => ListEvents(each, holder)))
                .OrderBy(each => (each.History is null, each.Key is null))
                .DistinctBy(each => each.Source),
        ];
        Copies.AddRange(found is [] && place is not null
            ? [new(CopyKind.Events, place, null, Problem: "It has no events of this node.")]
            : found);
    }

    /// <summary>Asks the other machine. Returns whether it runs the active node.</summary>
    public async Task<bool> AskStandbyAsync(CancellationToken stop)
    {
        // A backup can come from either machine.
        string[] addresses = (request.Standby, Linked) switch
        {
            (_, null) => [],
            ({ } given, _) => [given],
            _ when own?.Config.Standby is { } link => [$"{link.Partner}"],
            (_, { Config.Standby: { } link }) =>
                [$"{link.Partner}", $"{HttpServer.LocalOf(link.Listen)}"],
            _ => [],
        };
        DataCopy? silent = null;
        foreach (string address in addresses)
        {
            progress("Asking the standby", 1, 1);
            using PairKey key = new(Linked!.Folder);
            using PairClient node = new(key, address, StandbyLimits.SilenceMax);
            try
            {
                return Add(address, await node.StatusAsync(stop));
            }
            catch (Exception failure) when (PairClient.IsSilence(failure) || failure is IOException)
            {
                string why = $"It does not respond: {PairClient.Explain(failure)}";
                silent ??= new(CopyKind.Standby, address, null, Problem: why);
            }
        }

        // For a standby, the silent machine is the active node, which is not a further copy.
        if (silent is not null && RoleFile.Read(request.Directory).Role == PairRole.Active)
        {
            Copies.Add(silent);
        }

        return false;
    }

    private static IEnumerable<string> ListBackups(string path) => Directory.Exists(path)
        ? Directory.GetFiles(path).Where(EarlierBackups.IsBackup).Order(StringComparer.Ordinal)
        : File.Exists(path)
            ? [path]
            : throw UserException.Configuration($"--backup: {path} does not exist.");

    private static long RevisionOf(string folder, string name)
    {
        using SqliteConnection db = DatabaseSnapshot.Open(Path.Combine(folder, name));
        return Revision.Of(db);
    }

    /// <summary>Picks the node whose copies are compared, in case several have the same names.
    /// </summary>
    private KeyHolder? ChooseNode()
    {
        if (_backups is [] || (own is not null && request.Use == request.Directory))
        {
            return own;
        }

        return _backups
            .OrderBy(each => each.Copy.Source != request.Use)
            .ThenBy(each => each.Holder.Lineage.NetworkId is null)
            .ThenBy(each => own?.KinshipOf(each.Holder) == Kinship.Namesake)
            .First().Holder;
    }

    private void AddBackupsOf(KeyHolder node)
    {
        HashSet<Digest?> others = [];
        foreach ((DataCopy copy, KeyHolder holder, _) in _backups)
        {
            Kinship kinship = node.KinshipOf(holder);
            if (kinship == Kinship.Foreign)
            {
                throw UserException.Configuration(
                    $"The backups belong to {node.Lineage} and to {holder.Lineage}. Move each "
                    + "company's files to a directory of its own.");
            }

            if (kinship != Kinship.Namesake)
            {
                Copies.Add(copy);
                Holders.Add(holder);
            }
            else if (others.Add(holder.Lineage.NetworkId))
            {
                Namesakes.Add(copy.Source);
                findings.Add(
                    $"{copy.Source} belongs to another node: {holder.Lineage}, with "
                    + $"{Display.Count(holder.Lineage.Height, "block")}.");
            }
        }
    }

    /// <summary>Notices a directory that was rolled back to before a backup of the same start.
    /// </summary>
    private bool IsNewer(string backup, DataHistory history) =>
        own?.Config is { Standby: null, Backup: null or { ShipTo: null } }
        && DirectorySurvey.Read(
            own.Folder,
            _ => $"{HistoryRecord.Inspect(own.Folder)}" == $"{history}"
                && ShippedTables.OfNode(backup).Intersect(ShippedTables.In(own.Folder))
                    .Any(name => RevisionOf(backup, name) > RevisionOf(own.Folder, name)),
            false);

    private bool Add(string address, PairStatus other)
    {
        if (other.Role != PairRole.Standby)
        {
            findings.Add($"The node at {address} is active, or is handing over.");
            return true;
        }

        Copies.Add(new(
            CopyKind.Standby, address, other.History is { } text ? DataHistory.Parse(text) : null,
            other.DataUntil, other.History is null ? "It is starting." : null));
        return false;
    }

    private void ReadBackup(string path, string folder)
    {
        try
        {
            using ArchiveReader reader = new(path, request.Passphrase, Report("Verifying"));
            PrivateFiles.CreateDirectory(_scratch);
            _scratchLock ??= DataLock.Take(_scratch);
            reader.Extract(folder, Report("Reading"));
            KeyHolder holder = NodeConfig.TryLoad(folder, out NodeConfig? config, out string? why)
                ? new(folder, config)
                : throw new InvalidDataException($"has invalid settings: {why}");
            if (own?.KinshipOf(holder) == Kinship.Foreign)
            {
                findings.Add($"{path} is ignored, because it belongs to {holder.Lineage}.");
                return;
            }

            // Revisions order the copies of one start, even if the history does not count changes.
            long revisions = ShippedTables.OfNode(folder).Sum(name => RevisionOf(folder, name));
            DataHistory history = HistoryRecord.Inspect(folder, isBackup: true);
            DataCopy copy = new(
                CopyKind.Backup, path, IsNewer(folder, history) ? history.Advance("+", 1) : history,
                reader.Manifest.CreatedAt.ToDateTimeOffset(), Key: holder.Key);
            _backups.Add((copy, holder, (reader.Manifest.Height, revisions)));
        }
        catch (InvalidDataException rejected)
        {
            Copies.Add(new(CopyKind.Backup, path, null, Problem: $"It {rejected.Message}"));
        }
        catch (SqliteException damage)
        {
            Copies.Add(new(CopyKind.Backup, path, null, Problem: damage.Message));
        }
        finally
        {
            // Only the keys and settings are still needed, so one backup at a time takes space.
            foreach (string database in
                Databases.All.Select(x => Path.Combine(folder, x.FileName)).Where(File.Exists))
            {
                File.Delete(database);
            }
        }

        BackupProgress Report(string step) =>
            (_, done, total) => progress($"{step} {Path.GetFileName(path)}", done, total);
    }

    private List<DataCopy> ListEvents(string place, KeyHolder holder)
    {
        EventKey key = EventKey.Load(holder.Folder);
        if (!EventTarget.IsGeneration(place)
            && (!Directory.Exists(place) || new EventTarget(place, key).Generations is []))
        {
            return [];
        }

        progress("Verifying the events", 1, 1);
        return
        [
            .. from listed in ShippedGeneration.List(place, key)
               where listed is not { Last: null, Problem: null }
               let each = listed.IsRetired ? listed : ShippedGeneration.Verify(listed.Folder, key)
               select new DataCopy(
                   CopyKind.Events, each.Folder, each.Last is null ? null : each.History,
                   each.Last?.At, each.Problem is { } why ? $"{why}." : null,
                   each.IsRetired ? null : holder.Key),
        ];
    }
}
