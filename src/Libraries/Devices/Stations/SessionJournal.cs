using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Threading.Channels;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// A station's session messages: one file per session, a line per message, synced before it is
/// sent. Nothing is dropped before the company has it, because it is money; of what it has, the
/// newest sessions stay for whoever asks again.
/// </summary>
internal sealed class SessionJournal
{
    private readonly string _folder;
    private readonly Lock _gate = new();
    private readonly SortedDictionary<SessionId, KeptSession> _sessions = [];
    private readonly Queue<SessionId> _delivered = [];
    private readonly int _keptMax;
    private readonly Channel<SessionBody> _unsent =
        Channel.CreateUnbounded<SessionBody>();

    /// <param name="folder">The station's.</param>
    /// <param name="keptMax">Delivered sessions that stay; 0 or more.</param>
    public SessionJournal(string folder, int keptMax = ClientLimits.SessionsKeptMax)
    {
        _keptMax = keptMax;
        _folder = Path.Combine(folder, KeptSession.FolderName);
        Directory.CreateDirectory(_folder);
        foreach (string path in KeptSession.Files(folder))
        {
            CutTornLine(path);
            KeptSession kept = KeptSession.Read(path);
            if (!kept.Messages.IsEmpty)
            {
                _sessions[kept.Last.Session] = kept;
            }
        }

        // The names of the files say nothing of when. An earlier session that comes to the ledger
        // after a later one of its EVSE is refused for ever.
        foreach (SessionBody unsent in _sessions.Values.OrderBy(each => each.Messages[0].At)
            .SelectMany(each => each.Messages.Where(body => body.TxSeq > each.SentUpTo)))
        {
            _unsent.Writer.TryWrite(unsent);
        }

        foreach (KeptSession each in _sessions.Values.Where(each => each.IsDelivered)
            .OrderBy(each => each.Last.At))
        {
            _delivered.Enqueue(each.Last.Session);
        }

        Forget();
    }

    /// <summary>
    /// What the company does not have yet, in order; what is being sent leaves it when it is there.
    /// </summary>
    public ChannelReader<SessionBody> Unsent => _unsent.Reader;

    /// <summary>
    /// Whether so much waits that no session may begin. One that runs is never cut short for it.
    /// </summary>
    public bool IsFull => _unsent.Reader.Count >= ClientLimits.SessionQueueMax;

    /// <summary>Sessions that a crash cut off.</summary>
    public ImmutableArray<SessionBody> Open
    {
        get
        {
            lock (_gate)
            {
                return [.. _sessions.Values.Select(each => each.Last)
                    .Where(each => each.Event != SessionEvent.Ended)];
            }
        }
    }

    /// <summary>The leg's session that has not ended; null when there is none.</summary>
    public KeptSession? OpenOf(LegId leg)
    {
        lock (_gate)
        {
            return _sessions.Values.FirstOrDefault(
                each => each.Last.Session.Leg == leg && each.Last.Event != SessionEvent.Ended);
        }
    }

    /// <summary>
    /// When the newest session at an EVSE was over, or will be that a crash cut off: the ledger
    /// refuses a start before that.
    /// </summary>
    public Timestamp FreeFrom(EvseId evse)
    {
        lock (_gate)
        {
            return _sessions.Values.Select(each => each.Last).Where(each => each.Evse == evse)
                .Select(each => each.Event == SessionEvent.Ended
                    ? each.At
                    : SessionSigner.After(each.At, each.At))
                .DefaultIfEmpty().Max();
        }
    }

    /// <summary>The next session of a leg.</summary>
    public SessionId NextOf(LegId leg)
    {
        lock (_gate)
        {
            int attempts = _sessions.Keys.Where(each => each.Leg == leg)
                .Select(each => each.Attempt).DefaultIfEmpty().Max();
            return new SessionId(leg, attempts + 1);
        }
    }

    /// <summary>Finds the reserved session of a gateway's transaction.</summary>
    public KeptSession? Find(MessageId transaction)
    {
        lock (_gate)
        {
            return _sessions.Values.FirstOrDefault(each => each.Transaction == transaction);
        }
    }

    /// <summary>
    /// Whether the leg has a session other than a failed attempt. The ledger accepts no further
    /// one, so nobody would pay for it.
    /// </summary>
    public bool HasHadItsTurn(LegId leg)
    {
        lock (_gate)
        {
            return _sessions.Values.Any(
                each => each.Last.Session.Leg == leg && each.Last.FailedAttempt != true);
        }
    }

    /// <summary>Keeps a message on disk, then queues it.</summary>
    /// <param name="body">The next message of its session.</param>
    /// <param name="transaction">With a start: the gateway's transaction, if it has one.</param>
    public void Append(SessionBody body, MessageId? transaction = null)
    {
        lock (_gate)
        {
            KeptSession before = _sessions.GetValueOrDefault(body.Session)
                ?? new KeptSession([], -1) { Transaction = transaction };
            int next = before.Messages.Length;
            Invariant.Require(body.TxSeq == next, $"session message {next} follows");
            string line = JsonSerializer.Serialize(body, SessionBody.Json);
            AppendLine(PathOf(body.Session), transaction is null ? line : $"{transaction}\n{line}");
            _sessions[body.Session] = before with { Messages = before.Messages.Add(body) };
            _unsent.Writer.TryWrite(body);
        }
    }

    /// <summary>The company has it.</summary>
    public void MarkSent(SessionBody body)
    {
        lock (_gate)
        {
            if (!_sessions.TryGetValue(body.Session, out KeptSession? kept)
                || body.TxSeq <= kept.SentUpTo)
            {
                // It was sent again.
                return;
            }

            // If a power cut loses this mark, the message is only sent again.
            string mark = body.TxSeq.ToString(CultureInfo.InvariantCulture);
            AppendLine(PathOf(body.Session), mark, sync: false);
            KeptSession sent = kept with { SentUpTo = body.TxSeq };
            _sessions[body.Session] = sent;
            if (sent.IsDelivered)
            {
                _delivered.Enqueue(body.Session);
                Forget();
            }
        }
    }

    /// <summary>
    /// Queues a session's messages again, from a sequence on; false for a session that is not here,
    /// and while the queue is full.
    /// </summary>
    public bool Resend(SessionId session, int fromTxSeq)
    {
        lock (_gate)
        {
            return !IsFull
                && _sessions.TryGetValue(session, out KeptSession? kept)
                && kept.Messages.Where(each => each.TxSeq >= fromTxSeq)
                    .All(_unsent.Writer.TryWrite);
        }
    }

    private void Forget()
    {
        while (_delivered.Count > _keptMax)
        {
            SessionId oldest = _delivered.Dequeue();
            File.Delete(PathOf(oldest));
            _sessions.Remove(oldest);
        }
    }

    private void AppendLine(string path, string line, bool sync = true)
    {
        TouchFolder();
        using FileStream file =
            new(path, FileMode.Append, FileAccess.Write, FileShare.Read, bufferSize: 0);
        long length = file.Length;
        try
        {
            file.Write(System.Text.Encoding.UTF8.GetBytes(line + "\n"));
            if (sync)
            {
                DiskSync.File(file);
            }
        }
        catch (IOException) when (file.Length > length)
        {
            // After a restart, this line would hide the next message, which gets the same number.
            file.SetLength(length);
            throw;
        }
    }

    /// <summary>The search for a standby's files looks first at folders with a new time.</summary>
    private void TouchFolder()
    {
        try
        {
            Directory.SetLastWriteTimeUtc(_folder, TimeProvider.System.GetUtcNow().UtcDateTime);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // Only the folder's owner may set its time. The search then finds the change later.
        }
    }

    /// <summary>
    /// A power cut may leave the newest line unfinished. It was not synced, so nobody was told of
    /// it; what is written next must begin a line of its own.
    /// </summary>
    private static void CutTornLine(string path)
    {
        byte[] bytes = File.ReadAllBytes(path);
        int whole = Array.LastIndexOf(bytes, (byte)'\n') + 1;
        if (whole < bytes.Length)
        {
            using FileStream file = new(path, FileMode.Open, FileAccess.Write);
            file.SetLength(whole);
            DiskSync.File(file);
        }
    }

    private string PathOf(SessionId session) =>
        Path.Combine(_folder, session.ToString().Replace('/', '-') + ".jsonl");
}
