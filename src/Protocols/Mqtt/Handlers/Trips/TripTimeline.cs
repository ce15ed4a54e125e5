using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Everything that this company knows of one trip in one order: what is on the ledger, what its own
/// devices said, and what it did between. The order is that in which this node saw it, which no
/// device's clock can change. It is the company's own; nothing of it is public.
/// </summary>
internal sealed class TripTimeline(HandlerLedger ledger, NodeStore store, DeviceStore devices)
{
    private static readonly string[] s_secrets = ["secret", "secrets", "signedValues"];

    /// <summary>The newest trips of a car of this company, the newest first.</summary>
    public IReadOnlyList<TripId> TripsOf(string car) =>
    [
        .. devices.ReadHistory($"{DeviceAddress.KindName(DeviceKind.Car)}/{car}", int.MaxValue)
            .Select(each => each.Trip).OfType<TripId>(),
    ];

    /// <summary>The time line; null when the ledger knows no such trip.</summary>
    /// <exception cref="StoreCorruptException">A block on the way is damaged.</exception>
    public TimelineAnswer? Find(TripId id, CancellationToken stop)
    {
        if (store.Chain.FindTransaction(new TransactionId(id.Digest)) is not { } place)
        {
            return null;
        }

        List<Placed> all = [];
        bool isCut = AddLedger(all, id, place.Height, stop, out Asking? asked, out TripState last);
        string[] own =
        [
            .. (asked?.Outcome == Outcome.Applied ? asked.Body.Legs : [])
                .Select(leg => leg.Evse).Where(evse => evse.Company == ledger.Self)
                .Select(evse => evse.Name).Distinct(),
        ];
        (IReadOnlyList<LoggedRow> rows, bool isMore) = devices.ReadTrip(id, own, place.Height);
        AddDevices(all, id, rows);
        ImmutableArray<TimelineEvent> events =
            [.. all.OrderBy(each => each.Key).Select(each => each.Event)];
        return new TimelineAnswer(
            id.ToString(),
            ledger.Self.Value,
            asked?.Home.Value ?? "",
            EnumNames.UpperSnake(
                (ledger.State().Trips.GetValueOrDefault(id)?.State ?? last).ToString()),
            asked?.Outcome is { IsApplied: false } refused
                ? ReasonMessages.Of(refused)
                : null,
            [.. events.Take(HandlerLimits.TimelineEventsMax)],
            isCut || isMore || events.Length > HandlerLimits.TimelineEventsMax);
    }

    /// <summary>Entries from the proposal on; true when the limit came before the end.</summary>
    private bool AddLedger(
        List<Placed> all,
        TripId id,
        long from,
        CancellationToken stop,
        out Asking? asked,
        out TripState state)
    {
        TripWatch watch = new(id);

        // A rejected proposal has no effects.
        (asked, state) = (null, TripState.Refused);
        long height = from;
        long last = from + HandlerLimits.TimelineBlocksMax;
        while (height < last)
        {
            stop.ThrowIfCancellationRequested();
            IReadOnlyList<StoredBlock> blocks =
                store.Chain.ReadBlocks(height, ChainStore.BlocksPerReadMax);
            foreach (BlockView block in blocks.Select(BlockView.Of))
            {
                foreach (EntryView entry in block.Entries)
                {
                    if (watch.StageOf(
                        entry.Entry, entry.Transaction, block.Seal.Time) is { } stage)
                    {
                        all.Add(OfLedger(block, entry, stage));
                    }

                    if (entry.Transaction is { Content: { Body: ProposeTrip body } content } said
                        && said.Id.Digest == id.Digest)
                    {
                        asked = new Asking(content.Company, body, entry.Outcome!);
                    }

                    foreach (Effect effect in Entry.EffectsOf(entry.Entry))
                    {
                        if (TripFold.TripOf(effect) == id)
                        {
                            state = TripFold.After(effect, state);
                        }
                    }
                }
            }

            if (blocks.Count == 0)
            {
                return false;
            }

            height = blocks[^1].Height + 1;
        }

        return store.Chain.ReadBlock(height) is not null;
    }

    private static Placed OfLedger(BlockView block, EntryView entry, string stage) => new(
        (block.Seal.Height, 0, entry.Index),
        block.Seal.Time,
        new TimelineEvent("LEDGER", block.Seal.Height, block.Seal.Time.ToString())
        {
            Index = entry.Index,
            Stage = stage,
            Entry = Convert.ToBase64String(Entry.Codec.Encode(entry.Entry)),
        });

    private static void AddDevices(List<Placed> all, TripId id, IReadOnlyList<LoggedRow> rows)
    {
        ImmutableArray<Placed> ledger = [.. all];
        Dictionary<string, (EvseStatus, TransactionPhase)> shown = [];
        HashSet<string> ours = [];
        foreach (LoggedRow row in rows)
        {
            LoggedMessage message = row.Message;
            Envelope? said = null;
            bool isDevice = !message.Topic.StartsWith("node/", StringComparison.Ordinal);
            if (isDevice && !Envelope.TryDecode(message.Payload, out said, out _))
            {
                continue;
            }

            if (said is not null && said.TryRead(out EvseStateBody? status, out _)
                && UpTopic.TryParse(message.Topic, out UpTopic? topic)
                && topic is UpTopic.EvseState && !IsNew(shown, ours, id, message.Topic, status))
            {
                continue;
            }

            Timestamp at = row.Moment?.LedgerNow ?? said?.Ts ?? new Timestamp(0);

            // Rows from before the moments were kept: by what their device said of the time.
            long height = row.Moment?.Height
                ?? ledger.LastOrDefault(each => each.At <= at)?.Event.Height ?? 0;
            all.Add(new Placed(
                (height, 1, row.Sequence),
                at,
                new TimelineEvent(isDevice ? "DEVICE" : "COMPANY", height, at.ToString())
                {
                    Device = message.Device,
                    Topic = message.Topic,
                    DeviceTime = said?.Ts.ToString(),
                    Body = said is null ? null : Without(said.Body.ToString()),
                }));
        }
    }

    /// <summary>
    /// An EVSE says its state again and again: only changes count, those of its reservation for
    /// the trip and the one that ends it.
    /// </summary>
    private static bool IsNew(
        Dictionary<string, (EvseStatus, TransactionPhase)> shown,
        HashSet<string> ours,
        TripId id,
        string topic,
        EvseStateBody status)
    {
        bool isOurs = status.Reservation?.Trip == id;
        bool wasOurs = ours.Contains(topic);
        bool isChanged = !shown.TryGetValue(topic, out (EvseStatus, TransactionPhase) last)
            || last != (status.Status, status.Phase);
        shown[topic] = (status.Status, status.Phase);
        _ = isOurs ? ours.Add(topic) : ours.Remove(topic);
        return isChanged ? isOurs || wasOurs : isOurs != wasOurs;
    }

    /// <summary>Removes plug secrets, and signed meter values, which can contain a card's ID.
    /// </summary>
    internal static JsonNode? Without(string json)
    {
        JsonNode? body = JsonNode.Parse(json);
        Remove(body);
        return body;
    }

    private static void Remove(JsonNode? node)
    {
        if (node is JsonObject each)
        {
            foreach (string name in s_secrets)
            {
                each.Remove(name);
            }

            foreach ((_, JsonNode? part) in each)
            {
                Remove(part);
            }
        }
        else if (node is JsonArray all)
        {
            foreach (JsonNode? part in all)
            {
                Remove(part);
            }
        }
    }

    /// <summary>The trip's proposal, and what became of it.</summary>
    private sealed record Asking(CompanyId Home, ProposeTrip Body, Outcome Outcome);

    /// <summary>At a height first what its block holds, then what was heard after it.</summary>
    private sealed record Placed((long Height, int Kind, long Order) Key, Timestamp At,
        TimelineEvent Event);
}
