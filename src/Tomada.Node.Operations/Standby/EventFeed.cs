using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Configuration;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>A response to a standby.</summary>
/// <param name="File">The encrypted segment; null if nothing has changed.</param>
/// <param name="Until">With it, the standby has every change before this time.</param>
/// <param name="Terms">Set for the last segment of a handover.</param>
internal sealed record Segment(FileStream? File, DateTimeOffset Until, HandoverTerms? Terms = null);

/// <summary>
/// Writes the local events that a standby lacks. Each segment has a random ID, which the standby
/// returns once it has applied it. An unknown ID gets a full copy. Thread-safe.
/// </summary>
internal sealed class EventFeed(string dataDirectory, TimeProvider wall) : IDisposable
{
    public const string DivergedText =
        "The standby has local changes that the active node lacks, so it has stopped copying and "
        + "keeps its data. To keep those changes, run 'tomada recover' on the active node's "
        + "machine. To give them up, back up the active node and run 'tomada standby create' on "
        + "the standby with --replace.";

    private readonly Lock _gate = new();
    private readonly ShippedFiles _files = new(dataDirectory, IsShared);
    private readonly List<ChangeLog> _logs = [];
    private Mark? _applied;
    private Mark? _written;
    private long? _forgotAt;

    /// <inheritdoc cref="ShippingLimits.ChangesMax"/>
    public int ChangesMax { get; init; } = ShippingLimits.ChangesMax;

    private ChangeLog Main => _logs.Single(each => each.Name == StoreFile.Name);

    /// <summary>Erased drivers must leave the change logs even if no full copy is needed.</summary>
    private bool MustForget =>
        _forgotAt is not { } at || wall.GetElapsedTime(at) >= ShippingLimits.GenerationAge;

    /// <summary>Returns whether a shipped file is the same on both machines.</summary>
    public static bool IsShared(string path) => path != NodeConfig.FileName
        && !path.StartsWith("broker/mosquitto.db", StringComparison.Ordinal);

    /// <summary>Writes the next segment.</summary>
    /// <param name="request">With a ticket, the node must be released, and the segment also holds
    /// its voting state.</param>
    /// <param name="stop">Abandons a large segment.</param>
    public Segment Read(EventsRequest request, CancellationToken stop)
    {
        lock (_gate)
        {
            try
            {
                stop.ThrowIfCancellationRequested();
                if (LostFiles.WhyNotCopy(dataDirectory) is { } why)
                {
                    throw new PairRejectedException($"{why} {DatabaseSpec.Advice}");
                }

                Acknowledge(request.Cursor);
                DateTimeOffset at = wall.GetUtcNow();
                Segment segment = (CanContinue(request) ? TryWriteChanges(request, at, stop) : null)
                    ?? WriteAll(request, at, stop);
                return request.Ticket is { } ticket
                    ? segment with { Terms = VotingState.ReadTerms(Main.Connection, ticket) }
                    : segment;
            }
            catch (SqliteException)
            {
                Dispose();
                throw;
            }
        }
    }

    /// <summary>Rejects a standby that has changes that this node lacks.</summary>
    public void RequireContained(EventsRequest request)
    {
        if (request.History is { } theirs
            && !HistoryRecord.Inspect(dataDirectory).Contains(DataHistory.Parse(theirs)))
        {
            throw new PairRejectedException(DivergedText);
        }
    }

    /// <summary>Closes the databases. The next segment is then a full copy.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _logs.ForEach(each => each.Dispose());
            _logs.Clear();
            (_applied, _written) = (null, null);
        }
    }

    private void Acknowledge(string? cursor)
    {
        if (_written is { } written && written.Cursor == cursor)
        {
            _files.Acknowledge();
            _logs.ForEach(each => each.Acknowledge());
            _applied = written;
        }

        // The next scan replaces what an acknowledgement of that segment would record.
        _written = null;
    }

    private bool CanContinue(EventsRequest request) =>
        _applied is { } applied
        && applied.Cursor == request.Cursor
        && (request.Ticket is not null || !MustForget)
        && _logs.Select(each => each.Name).SequenceEqual(ShippedTables.In(dataDirectory))
        && !_logs.Exists(each => each.MissesTables);

    private Segment? TryWriteChanges(
        EventsRequest request, DateTimeOffset at, CancellationToken stop)
    {
        bool hasChanges = _files.Scan()
            || request.Ticket is not null
            || _logs.Exists(each => each.HasChanges)
            || VotingState.HashMeta(Main.Connection) != _applied!.Meta;
        return hasChanges ? TryWrite(request, at, isFull: false, stop) : new Segment(null, at);
    }

    private Segment WriteAll(EventsRequest request, DateTimeOffset at, CancellationToken stop)
    {
        RequireContained(request);
        Dispose();
        bool forgets = MustForget;
        foreach (string name in ShippedTables.In(dataDirectory))
        {
            _logs.Add(new ChangeLog(dataDirectory, name) { IsForStandby = true });
            _logs[^1].Restart(ChangesMax, at, forgets);
        }

        _forgotAt = forgets ? wall.GetTimestamp() : _forgotAt;
        _files.Restart();
        _files.Scan();
        return TryWrite(request, at, isFull: true, stop)!;
    }

    /// <summary>Returns null if changes were trimmed before the standby received them.</summary>
    private Segment? TryWrite(
        EventsRequest request, DateTimeOffset at, bool isFull, CancellationToken stop)
    {
        Mark mark = new(
            RandomNumberGenerator.GetHexString(32), VotingState.HashMeta(Main.Connection));
        FileStream spool = Shipment.CreateSpool(dataDirectory);
        bool isWhole = false;
        try
        {
            EventKey.Load(dataDirectory).Write(
                spool,
                new SegmentHeader(mark.Cursor, isFull ? 0 : 1, at, "", 0),
                segment => isWhole = Write(segment, request, isFull, mark),
                () =>
                {
                    stop.ThrowIfCancellationRequested();

                    // The reserve is for a running node. A released one must finish its handover.
                    if (request.Ticket is null)
                    {
                        Shipment.RequireRoom(dataDirectory);
                    }
                });
            spool.Flush();
        }
        catch
        {
            spool.Dispose();
            throw;
        }

        if (!isWhole)
        {
            spool.Dispose();
            return null;
        }

        _written = mark;
        return new Segment(spool, at);
    }

    private bool Write(SegmentWriter segment, EventsRequest request, bool isFull, Mark mark)
    {
        _files.Write(segment);
        if (!_logs.TrueForAll(each => each.Write(segment, isFull)))
        {
            return false;
        }

        if (mark.Meta != _applied?.Meta || request.Ticket is not null)
        {
            VotingState.WriteMeta(Main.Connection, segment);
        }

        if (request.Ticket is not null)
        {
            ShippedBlocks.WriteAbove(Main.Connection, segment, request.Height);
            _logs.ForEach(each => VotingState.WriteTables(each, segment));
        }

        HistoryRecord.Ship(segment, _logs);
        return true;
    }

    /// <summary>A segment's ID, and the hash of the meta rows when it was written.</summary>
    private sealed record Mark(string Cursor, string Meta);
}
