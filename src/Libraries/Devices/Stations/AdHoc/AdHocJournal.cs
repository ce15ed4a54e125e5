using System.Collections.Immutable;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// A station's ad hoc sessions, one record each. A start, payer, stop order or end is on disk
/// before the node or the gateway sees it. A session stays until the node has its final report.
/// </summary>
internal sealed class AdHocJournal
{
    public const string Folder = "ad-hoc";

    private readonly IStationRecords _stored;
    private readonly PowerSupply _power;
    private readonly int _queueMax;
    private readonly Lock _gate = new();
    private readonly Dictionary<MessageId, AdHocRecord> _records = [];
    private readonly Dictionary<MessageId, TaskCompletionSource> _stops = [];
    private readonly Dictionary<EvseId, Queue<MessageId>> _delivered = [];

    // UUIDs of version 7 sort by time, so the oldest session comes first.
    private readonly SortedSet<MessageId> _unreported = [];
    private readonly SortedSet<MessageId> _new = [];
    private TaskCompletionSource _changed = Signal.New();

    /// <param name="stored">The station's records.</param>
    /// <param name="power">Nothing is written once it is cut.</param>
    /// <param name="queueMax">The most sessions that may wait for the node.</param>
    public AdHocJournal(
        IStationRecords stored, PowerSupply power, int queueMax = ClientLimits.AdHocQueueMax)
    {
        _stored = stored;
        _power = power;
        _queueMax = queueMax;
        foreach ((string name, string text) in stored.ReadAll(Folder))
        {
            if (AdHocRecord.Parse(text) is { } record && name == NameOf(record.Id))
            {
                Index(record);
            }
            else
            {
                Unreadable = Unreadable.Add(stored.Locate(name));
            }
        }
    }

    /// <summary>The damaged files that were found at startup. They stay in place.</summary>
    public ImmutableArray<string> Unreadable { get; } = [];

    /// <summary>Whether the node has the latest state of every session.</summary>
    public bool IsDelivered => Read(() => _unreported.Count == 0);

    /// <summary>The sessions that have not ended.</summary>
    public ImmutableArray<AdHocRecord> Open =>
        Read(() => _records.Values.Where(each => !each.IsEnded).ToImmutableArray());

    /// <summary>
    /// Whether the station stays connected, and so can repeat progress that the node has lost.
    /// Otherwise the node must store the running sessions before they count as delivered.
    /// </summary>
    public bool StaysConnected
    {
        get => Volatile.Read(ref field);
        set
        {
            if (Interlocked.Exchange(ref field, value) && !value)
            {
                RepeatProgress();
            }
        }
    }

    /// <summary>Completes at the next change.</summary>
    public Task Changed => Read(() => _changed.Task);

    public static string NameOf(MessageId id) => $"{Folder}/{id}.jsonl";

    public AdHocRecord? Find(MessageId id) => Read(() => _records.GetValueOrDefault(id));

    /// <summary>Finds the session that an authorization pays for.</summary>
    public AdHocRecord? Find(Digest authorization) => Read(() =>
        _records.Values.FirstOrDefault(each => each.Report.Authorization == authorization));

    /// <summary>
    /// Returns whether another session fits. A full journal drops its oldest ended session that
    /// nobody pays for, which is all that a node of an earlier release leaves in it.
    /// </summary>
    public bool MakeRoom()
    {
        lock (_gate)
        {
            if (_unreported.Count < _queueMax)
            {
                return true;
            }

            AdHocRecord? unpaid = _unreported.Select(id => _records[id])
                .FirstOrDefault(each => each is { IsEnded: true, HasPayer: false });
            if (unpaid is not null)
            {
                Save(Delivered(unpaid));
            }

            return unpaid is not null;
        }
    }

    public void Add(AdHocRecord record)
    {
        lock (_gate)
        {
            Save(record);
        }
    }

    /// <summary>Changes a session, unless the node already has its final report.</summary>
    public void Update(MessageId id, Func<AdHocRecord, AdHocRecord> change)
    {
        lock (_gate)
        {
            if (_records.GetValueOrDefault(id) is { State.Delivered: false } before
                && change(before) is var after && after != before)
            {
                Save(after is { IsEnded: true, IsReportable: false } ? Delivered(after) : after);
            }
        }
    }

    /// <summary>Records that a running session must stop charging.</summary>
    public void Stop(MessageId id, string why) => Update(id, record =>
        record is { IsEnded: false, State.Stop: null }
            ? record with { State = record.State with { Stop = why } }
            : record);

    /// <summary>Completes when a running session must stop charging.</summary>
    public Task WhenStopped(MessageId id) =>
        Read(() => _stops.GetValueOrDefault(id)?.Task ?? Task.CompletedTask);

    /// <summary>Reports a gateway's running sessions again. The node does not sync their readings,
    /// so it may have lost some.</summary>
    public void RepeatProgress()
    {
        lock (_gate)
        {
            foreach (AdHocRecord open in Open.Where(each => each.Report.Gateway == true))
            {
                // The reply to an earlier report must not count for this copy.
                Index(open with { Report = open.Report with { } });
            }

            Notify();
        }
    }

    /// <summary>Returns the oldest session that has changed since it was last returned.</summary>
    public AdHocRecord? TakeChanged()
    {
        lock (_gate)
        {
            if (_new.Count == 0)
            {
                return null;
            }

            AdHocRecord record = _records[_new.Min];
            _new.Remove(record.Id);
            return record;
        }
    }

    /// <summary>Returns the next unreported session after the given one, in a circle.</summary>
    public AdHocRecord? NextUnreported(MessageId after) => Read(() => _unreported.Count == 0
        ? null
        : _records[_unreported.FirstOrDefault(id => id > after, _unreported.Min)]);

    /// <summary>Records that the node has stored this state of the session.</summary>
    public void MarkReported(AdHocRecord sent)
    {
        lock (_gate)
        {
            if (!ReferenceEquals(_records.GetValueOrDefault(sent.Id)?.Report, sent.Report))
            {
                return;
            }

            _unreported.Remove(sent.Id);
            _new.Remove(sent.Id);
            if (sent.IsEnded)
            {
                Save(Delivered(sent));
            }
        }
    }

    /// <summary>Keeps only what is needed to recognize a transaction that is offered again.
    /// </summary>
    private static AdHocRecord Delivered(AdHocRecord record) => new(
        new AdHocState(Delivered: true),
        record.Report with { Readings = record.Report.Readings[^1..], SignedValues = null });

    private T Read<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }

    private void Save(AdHocRecord record)
    {
        if (_power.IsCut)
        {
            return;
        }

        if (IsRepeatable(record))
        {
            _stored.WriteLater(NameOf(record.Id), record.ToText());
        }
        else
        {
            _stored.Write(NameOf(record.Id), record.ToText());
        }

        Index(record);
        Notify();
    }

    /// <summary>After a crash, a gateway repeats its readings, and the node its confirmation.
    /// </summary>
    private bool IsRepeatable(AdHocRecord changed)
    {
        if (!_records.TryGetValue(changed.Id, out AdHocRecord? before))
        {
            return false;
        }

        if (changed.IsEnded)
        {
            return before.IsEnded && changed.State.Delivered;
        }

        return changed.Report.Gateway == true && changed.State == before.State;
    }

    private void Notify()
    {
        _changed.SetResult();
        _changed = Signal.New();
    }

    private void Index(AdHocRecord record)
    {
        MessageId id = record.Id;
        _records[id] = record;
        if (record is { IsEnded: false, State.Stop: null })
        {
            _stops.TryAdd(id, Signal.New());
        }
        else if (_stops.Remove(id, out TaskCompletionSource? stop))
        {
            stop.SetResult();
        }

        if (record.State.Delivered)
        {
            _unreported.Remove(id);
            _new.Remove(id);
            KeepDelivered(record);
        }
        else if (record.IsReportable)
        {
            _unreported.Add(id);
            _new.Add(id);
        }
    }

    private void KeepDelivered(AdHocRecord record)
    {
        _delivered.TryAdd(record.Report.Evse, []);
        Queue<MessageId> kept = _delivered[record.Report.Evse];
        kept.Enqueue(record.Id);
        if (kept.Count > ClientLimits.AdHocKeptMax)
        {
            MessageId oldest = kept.Dequeue();
            _records.Remove(oldest);
            _stored.Delete(NameOf(oldest));
        }
    }
}
