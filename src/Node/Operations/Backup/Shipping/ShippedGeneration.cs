using Tomada.Common;

namespace Tomada.Node.Backup.Shipping;

/// <summary>One generation of shipped events.</summary>
/// <param name="Folder">Where its segments are.</param>
/// <param name="Last">The number of the last one, and how far it reaches; null if the generation
/// cannot be read.</param>
/// <param name="Problem">Why later events cannot be replayed, or are missing; null if none are.
/// </param>
/// <param name="IsRetired">Whether it has a key from before a replacement. A thief could have
/// written it, so it is compared but never replayed.</param>
internal sealed record ShippedGeneration(
    string Folder, SegmentHeader? Last, string? Problem, bool IsRetired = false)
{
    public DataHistory History => Last?.History ?? DataHistory.Unrecorded;

    /// <summary>Reads how far a generation reaches. An intact head saves reading the rest.
    /// </summary>
    public static ShippedGeneration Inspect(string folder, EventKey key)
    {
        SegmentHeader? head = TryRead(key, folder, EventTarget.HeadName, out _);
        if (head is not null
            && !File.Exists(Path.Combine(folder, EventTarget.SegmentName(head.Number + 1))))
        {
            // With a negative number, the node stopped before the full copy was written.
            return new(folder, head.Number < 0 ? null : head, null);
        }

        ShippedGeneration read = Verify(folder, key);
        if (read.Last is not null || key.Retired is not { } retired)
        {
            return read;
        }

        return Inspect(folder, retired) with { IsRetired = true };
    }

    /// <summary>Inspects this node's generations in a shipping target.</summary>
    /// <param name="directory">The target, or one generation, whose neighbors are listed too.
    /// </param>
    /// <param name="key">The key from a backup or a data directory.</param>
    /// <exception cref="UserException">The directory has no events of this node.</exception>
    public static List<ShippedGeneration> List(string directory, EventKey key) =>
    [
        // This order decides only among equal histories, as those of earlier releases are.
        .. FoldersOf(directory, key).Select(folder => Inspect(folder, key))
            .OrderByDescending(each => each.Last?.Lineage, StringComparer.Ordinal)
            .ThenByDescending(each => (each.Last?.Position, each.Last?.At)),
    ];

    /// <summary>Finds the generation that continues a backup, and verifies all of it.</summary>
    /// <param name="directory">The shipping target, or the folder of one generation.</param>
    /// <param name="key">The key from the backup.</param>
    /// <param name="backup">The history of the backup.</param>
    /// <exception cref="UserException">There are no usable events for this backup.</exception>
    public static ShippedGeneration Find(string directory, EventKey key, DataHistory backup)
    {
        List<ShippedGeneration> all = List(directory, key);
        List<ShippedGeneration> candidates = all.FindAll(each =>
            each is { Last: not null, IsRetired: false }
            && (EventTarget.IsGeneration(directory)
                ? each.Folder == directory
                : each.History.Contains(backup)));
        string? problem = null;
        while (candidates.Count > 0)
        {
            ShippedGeneration best = DataHistory.Choose(candidates, each => each.History);
            candidates.Remove(best);
            ShippedGeneration found = Verify(best.Folder, key);
            problem ??= found.Problem;
            if (found.Last is not null)
            {
                return found with { Problem = problem ?? found.WhyIncomplete(all, backup) };
            }
        }

        problem ??= all.Find(each => each.Problem is not null)?.Problem;
        problem ??= all.Exists(each => each.Last is not null)
            ? "the backup is newer, or has changes or keys that they lack"
            : "the node never finished its first shipment";
        throw UserException.Configuration(
            $"The events in {directory} cannot be replayed: {problem}. Restore without --events.");
    }

    /// <summary>Returns whether a copy provably has every change of this generation.</summary>
    public bool IsPartOf(DataHistory copy) => Last is not null && copy.Contains(History);

    /// <summary>Applies all events in order.</summary>
    public void Replay(EventKey key, EventReplay replay, BackupProgress progress)
    {
        string[] paths =
        [
            .. Enumerable.Range(0, (int)Last!.Number + 1)
                .Select(number => Path.Combine(Folder, EventTarget.SegmentName(number))),
        ];
        long total = paths.Sum(each => new FileInfo(each).Length);
        long done = 0;
        replay.Begin();
        foreach (string path in paths)
        {
            progress("Replaying the events", done, total);
            done += key.Read(path, (_, events) =>
            {
                replay.Apply(events);
                return new FileInfo(path).Length;
            });
        }

        replay.Finish();
        progress("Replaying the events", total, total);
    }

    private string? WhyIncomplete(List<ShippedGeneration> all, DataHistory backup)
    {
        foreach (ShippedGeneration other in all.Where(each => each.Folder != Folder))
        {
            if (other.Problem is not null)
            {
                return other.Problem;
            }

            // Among the generations of earlier releases, only the time shows a second copy.
            bool isRival = other.Last is { History: null } theirs && Last!.History is null
                && theirs.Lineage != Last.Lineage && theirs.At > Last.At;
            if (isRival || (other.Last is not null && !other.IsPartOf(History)))
            {
                return $"another copy of the node shipped changes to {other.Folder} that these "
                    + "events lack. To use that copy instead, give its folder to --events";
            }
        }

        return History.Contains(backup) ? null : "the backup has changes that these events lack";
    }

    private static string[] FoldersOf(string directory, EventKey key)
    {
        if (!Directory.Exists(directory))
        {
            throw UserException.Configuration(
                $"--events: {directory} does not exist. Mount the directory that backup.shipTo "
                + "names.");
        }

        if (EventTarget.IsGeneration(directory))
        {
            EventTarget parent = new(Path.GetDirectoryName(directory)!, key);
            return [.. parent.Generations.Union([directory])];
        }

        EventTarget target = new(directory, key);
        return target.Generations is [_, ..] own
            ? own
            : throw UserException.Configuration(
                (target.HasAny
                    ? $"The events in {directory} belong to another node than the backup."
                    : $"{directory} has no shipped events.")
                + " Name the directory of backup.shipTo, or restore without --events.");
    }

    /// <summary>Reads every segment, and returns how far they are intact.</summary>
    public static ShippedGeneration Verify(string folder, EventKey key)
    {
        SegmentHeader? head = TryRead(key, folder, EventTarget.HeadName, out _);
        SegmentHeader? last = null;
        for (long number = 0; ; number++)
        {
            string name = EventTarget.SegmentName(number);
            if (head?.Number < number && number > 0 && !File.Exists(Path.Combine(folder, name)))
            {
                return new(folder, head.Number == last!.Number ? head : last, null);
            }

            if (TryRead(key, folder, name, out string? why) is not { } segment)
            {
                why = head is null && number > 0 && !File.Exists(Path.Combine(folder, name))
                    ? $"{Path.Combine(folder, EventTarget.HeadName)} is missing or damaged"
                    : why;
                return new(folder, last, why);
            }

            if (segment.Number != number || segment.Generation != Path.GetFileName(folder))
            {
                return new(
                    folder, last, $"{Path.Combine(folder, name)} is a file from another place");
            }

            last = segment;
        }
    }

    /// <summary>Reads a whole file, and returns its header; null if it is unusable.</summary>
    public static SegmentHeader? TryRead(EventKey key, string folder, string name, out string? why)
    {
        string path = Path.Combine(folder, name);
        try
        {
            (SegmentHeader header, ShippedEvent? end) =
                key.Read(path, (read, all) => (read, all.LastOrDefault()));
            bool isMisplaced = name == EventTarget.HeadName
                && (end is not null || header.Generation != Path.GetFileName(folder));
            why = isMisplaced ? $"{path} is a file from another place" : null;
            return isMisplaced
                ? null
                : header with { History = header.History ?? HistoryRecord.Find(end) };
        }
        catch (FileNotFoundException)
        {
            why = $"{path} is missing";
        }
        catch (Exception failure) when (failure is InvalidDataException or EndOfStreamException)
        {
            why = $"{path} is truncated, modified, from another node or from after a key "
                + "replacement";
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            why = $"{path} cannot be read ({failure.Message})";
        }

        return null;
    }
}
