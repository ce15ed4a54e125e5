using Tomada.Common;

namespace Tomada.Node.Backup.Shipping;

/// <summary>The verified segments of one generation of shipped events.</summary>
/// <param name="Folder">Where they are.</param>
/// <param name="Last">The number of the last one that can be replayed, and how far it reaches.
/// </param>
/// <param name="Problem">Why later events cannot be replayed; null if all can.</param>
internal sealed record ShippedGeneration(string Folder, SegmentHeader Last, string? Problem)
{
    /// <summary>Finds the newest generation, and reads all of it to verify it.</summary>
    /// <param name="directory">The shipping target, or the folder of one generation.</param>
    /// <param name="key">The key from the backup.</param>
    /// <param name="progress">Receives the progress.</param>
    /// <exception cref="UserException">There are no usable events for this backup.</exception>
    public static ShippedGeneration Find(string directory, EventKey key, BackupProgress progress)
    {
        progress("Verifying the events", 1, 1);
        List<(string Folder, SegmentHeader? Head, SegmentHeader Known)> found = [];
        string? problem = null;
        foreach (string folder in FoldersOf(directory, key))
        {
            SegmentHeader? head = TryRead(key, folder, EventTarget.HeadName, out _);
            if (head is { Number: < 0 } && !EventTarget.IsGeneration(folder))
            {
                // The node stopped before the full copy was written.
                continue;
            }

            string? why = null;
            if ((head ?? TryRead(key, folder, EventTarget.SegmentName(0), out why)) is { } known)
            {
                found.Add((folder, head, known));
            }

            problem ??= why;
        }

        // An outdated copy of the node may have shipped last. It then has an earlier lineage, or
        // has made fewer changes.
        foreach ((string folder, SegmentHeader? head, _) in found
            .OrderByDescending(each => each.Known.Lineage, StringComparer.Ordinal)
            .ThenByDescending(each => (each.Known.Position, each.Known.At)))
        {
            if (Verify(key, folder, head, out string? why) is { } last)
            {
                // Without its head, a generation that looks older may be the newest.
                bool isUnsure = found.Exists(each => each.Head is null && each.Folder != folder);
                string? doubt = isUnsure
                    ? "another generation has a damaged head"
                    : found
                        .Where(each => each.Known.Lineage != last.Lineage)
                        .Where(each => each.Known.At > last.At)
                        .Select(each => $"another copy of the node shipped {each.Folder} later. If "
                            + "you were using that copy, give this folder to --events")
                        .FirstOrDefault();
                return new(folder, last, why ?? problem ?? doubt);
            }

            problem ??= why;
        }

        throw UserException.Configuration(
            $"The events in {directory} cannot be replayed: "
            + $"{problem ?? "the node never finished its first shipment"}. Restore without "
            + "--events.");
    }

    /// <summary>Applies all events in order.</summary>
    public void Replay(EventKey key, EventReplay replay, BackupProgress progress)
    {
        string[] paths =
        [
            .. Enumerable.Range(0, (int)Last.Number + 1)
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

    private static string[] FoldersOf(string directory, EventKey key)
    {
        if (!Directory.Exists(directory))
        {
            throw UserException.Configuration(
                $"--events: {directory} does not exist. Mount the directory that backup.shipTo "
                + "names.");
        }

        EventTarget target = new(directory, key);
        return EventTarget.IsGeneration(directory) ? [directory]
            : target.Generations is [_, ..] own ? own
            : throw UserException.Configuration(
                (target.HasAny
                    ? $"The events in {directory} belong to another node than the backup."
                    : $"{directory} has no shipped events.")
                + " Name the directory of backup.shipTo, or restore without --events.");
    }

    /// <summary>Returns how far the segments are intact; null if the full copy is not.</summary>
    private static SegmentHeader? Verify(
        EventKey key, string folder, SegmentHeader? head, out string? why)
    {
        SegmentHeader? last = null;
        for (long number = 0; ; number++)
        {
            string name = EventTarget.SegmentName(number);
            if (head?.Number < number && number > 0 && !File.Exists(Path.Combine(folder, name)))
            {
                why = null;
                return head.Number == last!.Number ? head : last;
            }

            if (TryRead(key, folder, name, out why) is not { } segment)
            {
                why = head is null && number > 0 && !File.Exists(Path.Combine(folder, name))
                    ? $"{Path.Combine(folder, EventTarget.HeadName)} is missing or damaged"
                    : why;
                return last;
            }

            if (segment.Number != number || segment.Generation != Path.GetFileName(folder))
            {
                why = $"{Path.Combine(folder, name)} is a file from another place";
                return last;
            }

            last = segment;
        }
    }

    private static SegmentHeader? TryRead(EventKey key, string folder, string name, out string? why)
    {
        string path = Path.Combine(folder, name);
        try
        {
            (SegmentHeader header, long events) =
                key.Read(path, (read, all) => (read, all.LongCount()));
            bool isMisplaced = name == EventTarget.HeadName
                && (events > 0 || header.Generation != Path.GetFileName(folder));
            why = isMisplaced ? $"{path} is a file from another place" : null;
            return isMisplaced ? null : header;
        }
        catch (FileNotFoundException)
        {
            why = $"{path} is missing";
        }
        catch (Exception failure) when (failure is InvalidDataException or EndOfStreamException)
        {
            why = $"{path} is truncated, modified or from another node";
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            why = $"{path} cannot be read ({failure.Message})";
        }

        return null;
    }
}
