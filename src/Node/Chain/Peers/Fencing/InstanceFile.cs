using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Peers.Fencing;

/// <summary>The content of <c>instance.json</c>, which a backup never contains.</summary>
/// <param name="Own">This directory's mark.</param>
/// <param name="Peers">The newest claim of each other company.</param>
/// <param name="Newer">The mark of a newer copy of this directory, once one is proven.</param>
/// <param name="IsRestored">Set from a restore until the original is known to be gone.</param>
public sealed record InstanceFile(
    InstanceMark Own, ImmutableArray<InstanceClaim> Peers, InstanceMark? Newer = null,
    bool? IsRestored = null)
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "instance.json";

    public static Codec<InstanceFile> Codec { get; } = RecordCodec<InstanceFile>.Versioned(1)
        .Field(1, "own", x => x.Own, InstanceMark.Codec)
        .Field(
            2, "peers", x => x.Peers, Codecs.List(InstanceClaim.Codec, 0, PeerLimits.KnownPeersMax))
        .Optional(3, "newer", x => x.Newer, InstanceMark.Codec)
        .OptionalValue(4, "restored", x => x.IsRestored, Codecs.Bool);

    /// <summary>Reads the file. A directory without one begins and saves a generation.</summary>
    /// <param name="dataDirectory">A directory whose lock this process holds.</param>
    /// <param name="takesOver">Whether to begin a generation above every known one.</param>
    /// <param name="wall">The wall clock.</param>
    /// <exception cref="DataDirectoryException">The file is unreadable, or the directory is a
    /// stale copy.</exception>
    public static InstanceFile Open(string dataDirectory, bool takesOver, TimeProvider wall)
    {
        string path = Path.Combine(dataDirectory, FileName);
        InstanceFile? stored = Read(path, out string? why);
        if (why is not null && !takesOver)
        {
            throw new DataDirectoryException(
                $"{path} cannot be read: {why} If no other copy of this node is in use, start it "
                + "once with --take-over.");
        }

        if (stored is not null && !takesOver)
        {
            return stored switch
            {
                { Newer: null } => stored,
                { IsRestored: true } => throw Refused(dataDirectory, "an earlier start"),
                _ => throw Stale(dataDirectory, "an earlier start"),
            };
        }

        long above = (stored?.Newer ?? stored?.Own)?.Generation + 1 ?? 0;
        long generation = Math.Max(above, wall.GetUtcNow().ToUnixTimeMilliseconds());
        InstanceFile begun = new(
            new InstanceMark(Math.Min(generation, InstanceMark.NumberMax), 0, 0),
            stored?.Peers ?? []);

        // Otherwise each start would begin a later generation, and outrank the copy in use.
        begun.TrySave(dataDirectory);
        return begun;
    }

    /// <summary>Begins a generation that does not replace a node that is still running.</summary>
    public static void BeginRestored(string dataDirectory, TimeProvider wall) =>
        (Open(dataDirectory, takesOver: true, wall) with { IsRestored = true })
            .TrySave(dataDirectory);

    /// <summary>Records that a newer copy exists, so that only a takeover starts this.</summary>
    /// <param name="dataDirectory">A directory that no node uses.</param>
    /// <param name="generation">The newest generation that is known.</param>
    public static void MarkStale(string dataDirectory, long generation)
    {
        InstanceFile stored = Read(Path.Combine(dataDirectory, FileName), out _)
            ?? new(new InstanceMark(0, 0, 0), []);
        long newest = Math.Max(generation, (stored.Newer ?? stored.Own).Generation);
        (stored with { Newer = new InstanceMark(newest, 0, 0) }).TrySave(dataDirectory);
    }

    /// <summary>The error that stops a stale copy.</summary>
    /// <param name="dataDirectory">The stale directory.</param>
    /// <param name="source">Where the proof came from.</param>
    public static DataDirectoryException Stale(string dataDirectory, string source) => new(
        $"{HealthCodes.DuplicateNode}: {dataDirectory} is a stale copy. Another node has used this "
        + $"company's keys more recently (proof from {source}). Disable this node, and run "
        + "'tomada recover'. If the other copy is gone for good, add --take-over; changes that "
        + "exist only in the other copy, such as revoked devices, are then lost.");

    /// <summary>The error that stops a restored copy of a node that is still running.</summary>
    /// <param name="dataDirectory">The restored directory.</param>
    /// <param name="source">Where the proof came from.</param>
    public static DataDirectoryException Refused(string dataDirectory, string source) => new(
        $"{HealthCodes.DuplicateNode}: {dataDirectory} was restored or copied, but another "
        + $"node of this company was still running (proof from {source}), so this copy has "
        + "stopped. If this was a drill, delete the directory, and use 'tomada restore --rehearse' "
        + "next time. To replace the other node and lose its newer local changes, run 'tomada "
        + "recover' with --take-over.");

    /// <summary>Writes the file. Returns false if the disk is full or failing.</summary>
    public bool TrySave(string dataDirectory)
    {
        try
        {
            AtomicFile.Replace(Path.Combine(dataDirectory, FileName), Codec.EncodeJson(this));
            return true;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // The disk's own health checks report this.
            return false;
        }
    }

    internal static InstanceFile? Read(string path, out string? why)
    {
        why = null;
        try
        {
            if (!File.Exists(path))
            {
                return null;
            }

            byte[] json = File.ReadAllBytes(path);
            return SavedJson.TryRead(json, Codec, out InstanceFile? file, out why) ? file : null;
        }
        catch (Exception failure) when (failure is JsonException || Files.IsFailure(failure))
        {
            why = failure.Message;
            return null;
        }
    }
}
