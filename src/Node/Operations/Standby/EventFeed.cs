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
/// returns once it has applied it. After an unknown ID, it sends the files that differ from the
/// standby's list, and each database resumes at its <see cref="CopiedPlaces"/> or is copied whole.
/// Thread-safe.
/// </summary>
internal sealed class EventFeed(string dataDirectory, TimeProvider wall) : IDisposable
{
    public const string DivergedText =
        "The standby has local changes that the active node lacks, so it has stopped copying and "
        + "keeps its data. To keep those changes, run 'tomada recover' on the active node's "
        + "machine. To give them up, back up the active node and run 'tomada standby create' on "
        + "the standby with --replace.";

    /// <summary>A standby compares this text, so it must never change.</summary>
    public const string FilesWantedText = "The active node needs the list of the standby's files.";

    // The kinds of segments, which are stored as their numbers.
    public const long FullCopy = 0;
    public const long Changes = 1;
    public const long ChangesAndAllFiles = 2;

    private readonly Lock _gate = new();
    private readonly ShippedFiles _files = new(dataDirectory, wall, IsShared);
    private readonly List<ChangeLog> _logs = [];
    private Mark? _applied;
    private Mark? _written;

    /// <inheritdoc cref="ShippingLimits.ChangesMax"/>
    public int ChangesMax { get; init; } = ShippingLimits.ChangesMax;

    private ChangeLog Main => _logs.Single(each => each.Name == StoreFile.Name);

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
                ForgetOld(request, at);
                Segment segment = (CanContinue(request) ? TryWriteChanges(request, at, stop) : null)
                    ?? TryRestart(request, at, stop)
                    ?? TryRestart(request with { Places = [] }, at, stop)!;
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

    /// <summary>Closes the databases, and forgets the cursor.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _files.Dispose();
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

    /// <summary>A handover must not wait for a full copy, or fail on a full disk.</summary>
    private void ForgetOld(EventsRequest request, DateTimeOffset at)
    {
        if (request.Ticket is null)
        {
            _logs.ForEach(each => each.ForgetOld(at));
        }
    }

    private IEnumerable<string> DatabasesFor(EventsRequest request) =>
        ShippedTables.In(dataDirectory, exceptGateway: request.HasGateway);

    private bool CanContinue(EventsRequest request) =>
        _applied is { } applied
        && applied.Cursor == request.Cursor
        && _logs.Select(each => each.Name).SequenceEqual(DatabasesFor(request))
        && !_logs.Exists(each => each.MissesTables);

    private Segment? TryWriteChanges(
        EventsRequest request, DateTimeOffset at, CancellationToken stop)
    {
        bool hasChanges = _files.Scan(isThorough: request.Ticket is not null)
            || request.Ticket is not null
            || _logs.Exists(each => each.HasChanges)
            || VotingState.HashMeta(Main.Connection) != _applied!.Meta;
        return hasChanges ? TryWrite(request, at, Changes, stop) : new Segment(null, at);
    }

    /// <summary>Returns null if a log was trimmed after a database had resumed.</summary>
    private Segment? TryRestart(EventsRequest request, DateTimeOffset at, CancellationToken stop)
    {
        RequireContained(request);
        Dispose();
        string[] names = [.. DatabasesFor(request)];

        // Only a full copy removes a database. A standby that has changed its own data has left
        // only its place in node.db.
        Dictionary<string, string?> places = request.Places ?? [];
        bool mayResume = places.GetValueOrDefault(StoreFile.Name) is not null
            && !places.Keys.Except(names).Any();
        if (mayResume && request.CanListFiles)
        {
            throw new PairRejectedException(FilesWantedText);
        }

        foreach (string name in names)
        {
            _logs.Add(new ChangeLog(dataDirectory, name) { IsForStandby = true });
            _logs[^1].Restart(ChangesMax, at, mayResume ? places.GetValueOrDefault(name) : null);
        }

        ForgetOld(request, at);
        bool isFull = _logs.TrueForAll(each => each.IsFull);
        _files.Restart(isFull ? null : request.Files);
        _files.Scan();
        long resumed = request.Files is null ? ChangesAndAllFiles : Changes;
        return TryWrite(request, at, isFull ? FullCopy : resumed, stop);
    }

    /// <summary>Returns null if changes were trimmed before the standby received them.</summary>
    private Segment? TryWrite(
        EventsRequest request, DateTimeOffset at, long kind, CancellationToken stop)
    {
        Mark mark = new(
            RandomNumberGenerator.GetHexString(32), VotingState.HashMeta(Main.Connection));
        FileStream spool = Shipment.CreateSpool(dataDirectory);
        bool isWhole = false;
        try
        {
            EventKey.Load(dataDirectory).Write(
                spool,
                new SegmentHeader(mark.Cursor, kind, at, "", 0),
                segment => isWhole = Write(segment, request, mark),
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

    private bool Write(SegmentWriter segment, EventsRequest request, Mark mark)
    {
        _files.Write(segment);
        foreach (ChangeLog log in _logs)
        {
            if (!log.Write(segment))
            {
                return false;
            }

            if (log.IsFull || log.Written != log.Shipped)
            {
                CopiedPlaces.Write(segment, log);
            }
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
