using System.Text.Json;

namespace Tomada.Ocpp;

/// <summary>
/// Assembles transactions from the events of OCPP 2.0.1. A transaction can begin with the cable or
/// with the token, and each is named only once. Events wait on disk until both are known.
/// </summary>
internal sealed class TransactionEvents(
    ChargerParts parts, ConnectorHandler connectors, TransactionStore store, TransactionFlow flow,
    TransactionStarts starts, TagAuthorizer tags, UnbilledEnergy unbilled,
    StartHandler startHandler, ReadingHandler readingHandler, StopHandler stopHandler)
{
    public const string RecordName = "pending.json";

    private readonly List<PendingTransaction> _pending =
        [.. parts.Records.Read(RecordName, ChargerJson.Default.PendingTransactionArray)];

    public bool HasPending => _pending.Count > 0;

    /// <summary>Handles an event, and returns the status of its token if it has one.</summary>
    public async Task<TagAnswer?> HandleAsync(TransactionEvent next)
    {
        OcppTransaction? transaction;
        lock (flow.Gate)
        {
            transaction = PendingFor(next) is { } waiting ? Advance(waiting) : Update(next);
        }

        if (next.Token is null)
        {
            return null;
        }

        if (transaction is null)
        {
            return next.Stop is null
                ? await tags.AuthorizeAsync(next.Token).ConfigureAwait(false)
                : TagAnswer.Unknown;
        }

        return transaction.IsDone || transaction.BelongsTo(next.Token)
            ? tags.LimitCache(
                await startHandler.DecideAsync(transaction).ConfigureAwait(false), next.Token,
                transaction)
            : TagAnswer.Unknown;
    }

    /// <summary>Closes pending transactions that get no more events. The caller holds the gate.
    /// </summary>
    public void Look()
    {
        while (_pending.Find(each => parts.Contact.OnlineSince(each.HeardAt)
            > (each.Stop is null ? OcppLimits.LateMax : parts.Patience.QuietMax)) is { } expired)
        {
            Close(expired);
        }
    }

    /// <summary>Returns the pending state with an event, or null if it continues a session.
    /// </summary>
    private PendingTransaction? PendingFor(TransactionEvent next)
    {
        DateTimeOffset now = parts.Wall.GetUtcNow();
        if (_pending.Find(each => each.Name == next.Name) is { } pending)
        {
            return pending.With(next, now);
        }

        OcppTransaction? known = store.Find(next.Name, isName: true);
        if (known is null || IsReused(known, next))
        {
            return new PendingTransaction(next.Name, new EventSequence(), []).With(next, now);
        }

        if (!IsAuthorizedAgain(known, next))
        {
            return null;
        }

        // The transaction continues, but its next part has another payer.
        return new PendingTransaction(next.Name, known.Events ?? new EventSequence(), [])
        {
            Evse = known.Connector,
            ConnectorId = known.ConnectorId,
        }.With(next, now);
    }

    /// <summary>Some charging stations count their IDs from the beginning after a reset.</summary>
    private bool IsReused(OcppTransaction known, TransactionEvent next)
    {
        if (next is not { Type: "Started", At: { } at } || known.Events is not { } events)
        {
            return false;
        }

        MeterSample? first = next.Readings.FirstOrDefault();
        if (starts.IsNew(known, at, first?.Begin ?? first?.Register, next.Token))
        {
            return true;
        }

        if (!known.IsOpen)
        {
            return at != events.StartedAt && (events.StartedAt is not null || at > events.NewestAt);
        }

        // An unanswered start can be sent again with a new timestamp, but not by another driver.
        bool isOtherDriver = next.Token is { } token && events.StartedAt is not null
            && !known.BelongsTo(token);
        bool hasRebooted = known.Meter is { Reboots.IsEmpty: false };
        if (at == events.StartedAt)
        {
            return isOtherDriver && hasRebooted;
        }

        // A reboot can set the clock back, so the next start need not be later.
        return isOtherDriver || (hasRebooted && events.StartedAt is not null)
            || ((events.SeqNo > 0 || hasRebooted) && at > events.NewestAt);
    }

    private static bool IsAuthorizedAgain(OcppTransaction known, TransactionEvent next) =>
        known is { IsOpen: true } and ({ IsHalted: true } or { IsRefused: true })
        && next is { IsStartTrigger: true, Stop: null }
        && (next.Token is not null || next.RemoteStartId is not null)
        && known.Events?.IsNewest(next) != false;

    /// <summary>Starts a pending transaction if it is complete, and stores it otherwise.</summary>
    private OcppTransaction? Advance(PendingTransaction pending)
    {
        bool hasPayer = pending.Token is not null || pending.RemoteStartId is not null;
        bool hasPower = pending.ChargingState == "Charging" || pending.HasMoved();
        bool hasCar = hasPower || (pending.Evse is not null && pending.ChargingState != "Idle");
        if (pending.Stop is not null && (hasPayer || pending.Events.StartedAt is not null))
        {
            return Close(pending);
        }

        // If the Started event is missing, it may still arrive with the token.
        bool isComplete = hasPayer ? hasCar : hasPower && pending.Stop is null;
        if (isComplete && pending.Stop is null && EvseOf(pending) is { } evse)
        {
            return Start(pending, evse);
        }

        Keep(pending);
        if (_pending.Count > OcppLimits.PendingTransactionsMax)
        {
            Close(_pending[0]);
        }

        return null;
    }

    /// <summary>Reports a pending transaction if energy flowed, and forgets it.</summary>
    private OcppTransaction? Close(PendingTransaction pending)
    {
        if (pending.HasMoved())
        {
            if (EvseOf(pending) is { } evse)
            {
                return Start(pending, evse);
            }

            unbilled.ReportWithoutEvse(pending);
        }
        else if (pending is { Events.StartedAt: null, Stop: { } stop })
        {
            unbilled.ReportStop(stop, pending.Evse);
        }

        Forget(pending);
        return null;
    }

    private OcppTransaction Start(PendingTransaction pending, int evse)
    {
        // After a crash, the transaction can be both stored and pending.
        OcppTransaction? known = store.Find(pending.Name, isName: true);
        OcppTransaction started = known is not null && known.Session == pending.Session
            ? known
            : Open(pending, evse, known);
        if (pending.Stop is { } stop)
        {
            stopHandler.Stop(started, stop with { Readings = pending.Readings });
        }
        else
        {
            readingHandler.Read(
                started, pending.Readings, pending.Events.NewestAt, !pending.IsOffline,
                (open, at) => WithState(open, at, pending.ChargingState, isHalted: false));
        }

        Forget(pending);
        return started;
    }

    private OcppTransaction Open(PendingTransaction pending, int evse, OcppTransaction? before)
    {
        // Energy that flowed before the token arrived counts from the first reading.
        DateTimeOffset? first = pending.Readings.FirstOrDefault()?.At;
        DateTimeOffset? at = pending.HasMoved()
            ? first ?? pending.ReadyAt
            : pending.ReadyAt ?? pending.Events.NewestAt;
        RegisterValue? register = pending.FirstRegister();
        if (before is { IsOpen: true } && before.Events?.StartedAt == pending.Events.StartedAt)
        {
            // The next payer begins where the previous one ends.
            register ??= TransactionEnergy.LastRegister(before);
            Keep(pending with { Readings = [new MeterSample(at, register), .. pending.Readings] });
            stopHandler.Stop(
                before, new StopReport(before.Name, register, at, false, []) { HasLeft = true });
        }

        string tag = pending.Token ?? parts.Starts.Find(pending.RemoteStartId, null)?.Tag ?? "";
        return startHandler.Open(new StartReport(evse, tag, register, at, pending.Name)
        {
            ConnectorId = pending.ConnectorId,
            RemoteStartId = pending.RemoteStartId,
            IsOffline = pending.IsOffline || pending.Stop is not null || at != pending.ReadyAt,
            Events = pending.Events,
            Session = pending.Session,
        });
    }

    /// <summary>Applies an event to its transaction.</summary>
    /// <returns>The transaction as it was before.</returns>
    private OcppTransaction Update(TransactionEvent next)
    {
        OcppTransaction before = store.Find(next.Name, isName: true)!;
        EventSequence events = before.Events ?? new EventSequence();
        OcppTransaction after = before with { Events = events.With(next) };
        if (next.SeqNo > events.SeqNo + 1)
        {
            parts.Warn($"transaction {before.Number} lacks the events between seqNo "
                + $"{events.SeqNo} and {next.SeqNo}");

            // A lost event may have reported that the station withholds power.
            DateTimeOffset since = before.Clock?.LastAt ?? before.StartedAt;
            if (before.Power?.OfferAt(since, OfferSource.ChargingState)
                is null or PowerOffer.Offered)
            {
                after = after.With(since, OfferSource.ChargingState, PowerOffer.Unsure);
            }
        }

        if (next.Stop is { } stop)
        {
            stopHandler.Stop(after, stop);
        }
        else
        {
            bool isNewest = events.IsNewest(next);
            bool isHalted = isNewest ? IsHalted(before, next) : before.IsHalted;
            after = after with { IsHalted = isHalted };
            readingHandler.Read(
                after, next.Readings, next.At, !next.IsOffline,
                (open, at) => WithState(open, at, next.ChargingState, isHalted && isNewest));
            if (after is { IsOpen: true, IsHalted: true } && !before.IsHalted
                && next.Readings.IsEmpty)
            {
                flow.Orders.AskForReading(after);
            }
        }

        return before;
    }

    /// <summary>A car that stays after its charging was stopped is parked.</summary>
    private static OcppTransaction WithState(
        OcppTransaction open, DateTimeOffset at, string? state, bool isHalted)
    {
        if (isHalted && state != "Idle")
        {
            return open.With(at, OfferSource.ChargingState, PowerOffer.Declined);
        }

        return state is null
            ? open
            : (open with { HasState = true })
                .With(at, OfferSource.ChargingState, PowerHistory.Of(state));
    }

    /// <summary>With TxStopPoint EVConnected, a stop ends charging but not the transaction.
    /// </summary>
    private bool IsHalted(OcppTransaction transaction, TransactionEvent next) => !next.IsCharging
        && (transaction.IsHalted || next.IsStopTrigger
            || (flow.Orders.IsStopping(transaction.Number) && !WasQueued(transaction, next)
                && next.ChargingState is "EVConnected" or "Idle" or "SuspendedEVSE"));

    /// <summary>An event from an outage is no response to a request to stop.</summary>
    private bool WasQueued(OcppTransaction transaction, TransactionEvent next) => next.IsOffline
        || transaction.Clock?.TimeOf(next.At, parts.Wall.GetUtcNow())
            < parts.Contact.ConnectedAt - OcppLimits.ClockSlack;

    /// <summary>Returns the EVSE number that was named, or else the only possible one.</summary>
    private int? EvseOf(PendingTransaction pending)
    {
        if (pending.Evse is { } named)
        {
            return named;
        }

        string? requested = parts.Starts.Find(pending.RemoteStartId, pending.Token)?.Evse;
        int[] possible = [.. parts.Config.Evses
            .Where(each => requested is null || $"{each.Id}" == requested)
            .SelectMany(each => each.Connectors)];
        if (possible.Length > 1)
        {
            possible = Array.FindAll(possible, number => !connectors.IsFree(number)
                && !store.Active.Any(each => each.Connector == number));
        }

        return possible is [int only] ? only : null;
    }

    private void Keep(PendingTransaction pending)
    {
        _pending.RemoveAll(each => each.Name == pending.Name);
        _pending.Add(pending);
        Save();
    }

    private void Forget(PendingTransaction pending)
    {
        if (_pending.RemoveAll(each => each.Name == pending.Name) > 0)
        {
            Save();
        }
    }

    private void Save() => parts.Records.Write(
        RecordName,
        JsonSerializer.Serialize([.. _pending], ChargerJson.Default.PendingTransactionArray));
}
