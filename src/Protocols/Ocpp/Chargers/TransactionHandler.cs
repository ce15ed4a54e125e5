using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>
/// Handles the starts, readings and stops that a charging station reports. Each counts once,
/// however often and however late it arrives, and is on disk before it is answered.
/// </summary>
internal sealed class TransactionHandler
{
    private readonly ChargerParts _parts;
    private readonly ChargerClock _clock;
    private readonly ConnectorHandler _connectors;
    private readonly TransactionStore _store;
    private readonly TransactionTime _time;
    private readonly TransactionFlow _flow;
    private readonly TransactionStarts _starts;
    private readonly TransactionWatch _watch;
    private readonly ParkingWatch _parking;

    // The last unknown transaction ID at each connector, such as one from an earlier backend.
    private readonly Dictionary<int, string> _foreign = [];

    public TransactionHandler(
        ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store)
    {
        _parts = parts;
        _clock = clock;
        _connectors = connectors;
        _store = store;
        _time = new TransactionTime(parts, clock, connectors);
        _flow = new TransactionFlow(parts, store, _time);
        Unbilled = new UnbilledEnergy(parts, store, _flow);
        Tags = new TagAuthorizer(parts, store);
        _starts = new TransactionStarts(parts, clock, connectors, store, Tags);
        _watch = new TransactionWatch(parts, connectors, store, _flow);
        _parking = new ParkingWatch(parts, clock, connectors, store, _flow);
        Events = new TransactionEvents(parts, connectors, store, _flow, _starts, this);
    }

    public TagAuthorizer Tags { get; }

    public UnbilledEnergy Unbilled { get; }

    /// <summary>Handles the events of OCPP 2.0.1.</summary>
    public TransactionEvents Events { get; }

    private DateTimeOffset Now => _parts.Wall.GetUtcNow();

    /// <summary>Completes when every reading is on disk.</summary>
    public Task SyncAsync() => _store.SyncAsync();

    /// <summary>Searches the transactions that are not done. It takes no lock.</summary>
    public bool Has(Func<OcppTransaction, bool> which) => _store.Active.Any(which);

    /// <summary>Returns whether a transaction with a leg's secret ended before a time.</summary>
    public bool HasEnded(byte[] secret, DateTimeOffset before)
    {
        string text = Convert.ToHexStringLower(secret);
        lock (_flow.Gate)
        {
            return _store.WithSecret(text).Any(each => each.End?.At < before);
        }
    }

    /// <summary>Offers every unfinished transaction to a station that has just started.</summary>
    public void Begin() => Locked(_flow.Resume);

    /// <summary>Ends the running transactions, unless the charging station continues.</summary>
    public void Rebooted() => Locked(() =>
    {
        _parts.Contact.Booted();
        _clock.Rebooted();
        _watch.Rebooted();
    });

    public void StatusChanged(StatusReport status) => Locked(() =>
    {
        ChangeOpen(each => status.State is null ? each : _time.WithNewStatus(each, status));
        _parking.Look();
        _watch.LookForLost();
    });

    /// <summary>Returns the time until the next check, or null without a transaction.</summary>
    public TimeSpan? FindTimeout()
    {
        lock (_flow.Gate)
        {
            return Events.HasPending ? TimeSpan.Zero : _store.Active.Min(TimeoutOf);
        }

        TimeSpan? TimeoutOf(OcppTransaction each) =>
            new[] { _watch.FindDueAt(each), _parking.FindDueAt(each) }.Min() - Now
            ?? OcppLimits.IdleWatchMax;
    }

    /// <summary>Applies the timeouts. Call it after each message, and when one is due.</summary>
    public void Look() => Locked(() =>
    {
        _parts.Starts.Look();
        Events.Look();
        ChangeOpen(_time.WithLimit);
        _parking.Look();
        _watch.Look();
    });

    /// <summary>Waits for the response to the stop of an EVSE's transaction, if one runs.</summary>
    public Task<Devices.RemoteResult> WaitForStopAsync(ChargerEvse evse)
    {
        lock (_flow.Gate)
        {
            return _flow.Orders.WaitForStopAsync(_store.Active.FirstOrDefault(
                each => each.IsOpen && evse.Connectors.Contains(each.Connector)));
        }
    }

    /// <summary>Requests a stop. Returns false if no transaction is open there.</summary>
    public bool StopAt(int connector)
    {
        lock (_flow.Gate)
        {
            OcppTransaction[] open =
                [.. _store.Active.Where(each => each.IsOpen && each.Connector == connector)];
            Array.ForEach(open, _flow.Orders.Stop);
            return open.Length > 0;
        }
    }

    /// <summary>Handles a StartTransaction of OCPP 1.6.</summary>
    public async Task<StartAnswer> StartAsync(StartReport start)
    {
        OcppTransaction transaction;
        lock (_flow.Gate)
        {
            transaction = _starts.Known(start) ?? Open(start);
        }

        TagAnswer answer = await DecideAsync(transaction).ConfigureAwait(false);
        return new StartAnswer(transaction.Number, Tags.LimitCache(answer, start.Tag, transaction));
    }

    /// <summary>Stores a new transaction. The caller holds the gate.</summary>
    public OcppTransaction Open(StartReport start)
    {
        if (_parts.EvseAt(start.Connector) is not { } evse)
        {
            _parts.Odd($"rejected a start at connector {start.Connector}, which has no EVSE. "
                + "Assign it with 'tomada ocpp add --evse'.");
            OcppTransaction unassigned = _starts.Blank(start, _clock.When(start.At));
            _store.Save(_flow.Energy.Start(unassigned, start).Finished() with { IsRefused = true });
            _flow.Orders.SendStop(unassigned);
            return _store[unassigned.Number];
        }

        ExpectedStart? expected = _parts.Starts.Match(start, evse.Id, _clock.When(start.At));
        OcppTransaction started = _flow.Energy.Start(_starts.Create(start, evse, expected), start);
        if (!started.IsLate && Has(each => IsChargingBeside(each, started)))
        {
            _parts.Odd($"transaction {started.Number} rejected: another connector of {evse.Id} is "
                + "charging. Connectors that charge at the same time need separate EVSEs.");
            started = started with { IsRefused = true, Secret = null, Card = null, IsFree = false };
        }

        // A clock that was never set shows the same times after every boot.
        DateTimeOffset since = started.Clock!.IsGuess ? _clock.BootedAt : DateTimeOffset.MinValue;
        started = _time.WithLimit(_time.WithStatuses(started, since));
        _flow.Open(started);
        _parts.Starts.Remove(expected);
        return started;
    }

    /// <summary>Returns within 3 s whether a transaction may charge. Only a decision rejects it.
    /// </summary>
    public async Task<TagAnswer> DecideAsync(OcppTransaction transaction)
    {
        using CancellationTokenSource timeout = new(OcppLimits.TagAnswerMax, _parts.Wall);
        CancellationToken ct = timeout.Token;
        ChargerPlug? plug;
        lock (_flow.Gate)
        {
            transaction = _store[transaction.Number];
            plug = _flow.PlugOf(transaction.Number);
        }

        if (transaction is { IsLate: true, IsApproved: false, IsRefused: false, IsDone: false }
            && transaction.Card is { } card && _parts.EvseAt(transaction.Connector) is { } evse)
        {
            return await Tags.CheckAsync(card, evse).ConfigureAwait(false);
        }

        bool? isAccepted = transaction switch
        {
            { IsRefused: true } => false,
            { IsDone: true } => true,
            _ when plug is null || transaction.IsLate => null,
            _ => await IsAcceptedAsync(plug, ct).ConfigureAwait(false),
        };
        if (isAccepted == false)
        {
            return TagAnswer.No;
        }

        if (transaction is { IsApproved: false, Card: not null }
            && (isAccepted is null || plug?.IsUndecided != false))
        {
            // The node may still reject the card, and then stops the transaction.
            return TagAnswer.Undecided(Now) with { Group = transaction.Group };
        }

        return isAccepted ?? transaction.IsApproved
            ? new TagAnswer(true, Group: transaction.Group)
            : TagAnswer.No;
    }

    /// <summary>Handles a MeterValues of OCPP 1.6.</summary>
    public void Hear(ReadingsReport report) => Locked(() =>
    {
        // Connector 0 is the main meter of the whole charging station.
        if (report.Connector == 0 || report.Readings.IsEmpty)
        {
            return;
        }

        DateTimeOffset? said = report.Readings[^1].At;
        if (Find(report, said) is not { } open)
        {
            if (report is { Transaction: [>= '1' and <= '9', ..] id, Connector: { } connector }
                && _parts.Config.Has(connector))
            {
                _foreign[connector] = id;
            }

            if (report.Transaction is not (null or "0"))
            {
                _parts.Warn($"cannot bill readings of connector {report.Connector}: their "
                    + "transaction is unknown. They are in the message log.");
            }

            return;
        }

        if (open.Connector != (report.Connector ?? open.Connector))
        {
            _parts.Warn($"ignored readings of connector {report.Connector} for transaction "
                + $"{open.Number}, which is at connector {open.Connector}");
            return;
        }

        Read(open, report.Readings, said);
    });

    /// <summary>Counts readings, which <see cref="SyncAsync"/> stores. The caller holds the gate.
    /// </summary>
    /// <param name="open">The transaction.</param>
    /// <param name="readings">The readings of one message.</param>
    /// <param name="said">The timestamp of that message.</param>
    /// <param name="isLive">False if it is known to have waited in a queue.</param>
    /// <param name="change">Applies the rest of the message, at its time.</param>
    public void Read(
        OcppTransaction open, ImmutableArray<MeterSample> readings, DateTimeOffset? said,
        bool isLive = true, Func<OcppTransaction, DateTimeOffset, OcppTransaction>? change = null)
    {
        bool isNow = isLive && !readings.IsEmpty;
        if (!open.IsOpen)
        {
            // It still runs although its session is closed, so nobody pays for it.
            if (isNow && open.End is not { IsAssumed: false } && !_clock.IsLate(_clock.When(said)))
            {
                _flow.Orders.SendStop(open);
            }

            AddSignedValues(open, readings);
            return;
        }

        // While a queue may be arriving, only a reading of this moment shows that it still runs.
        isNow &= !_parts.Contact.MayBeReplaying(_parts.Patience.QuietMax)
            || TransactionClock.IsSame(Now - (said + open.Clock?.Behind) ?? TimeSpan.Zero);
        (open, DateTimeOffset at) = Step(open, said, readings.LastOrDefault()?.Register, !isLive);
        open = _store.SaveLater(Count(change?.Invoke(open, at) ?? open, readings, said, at));
        if (open is { IsLate: true, Clock.IsGuess: false } && isNow && !_clock.IsLate(at))
        {
            _flow.TakeUp(open);
        }
    }

    /// <summary>Handles a StopTransaction of OCPP 1.6.</summary>
    /// <returns>The transaction as it was before, or null if it is unknown.</returns>
    public OcppTransaction? Stop(StopReport stop)
    {
        lock (_flow.Gate)
        {
            OcppTransaction? transaction = _store.Find(stop.Transaction, isName: false)
                ?? _store.WithStopKey(stop.Key).LastOrDefault()
                ?? FindOpen(stop.Transaction, null, stop.At, stop);
            if (transaction is null)
            {
                Unbilled.ReportStop(stop, FindForeignConnector(stop.Transaction));
                return null;
            }

            Stop(transaction, stop);
            return transaction;
        }
    }

    /// <summary>Ends a transaction. The caller holds the gate.</summary>
    public void Stop(OcppTransaction transaction, StopReport stop)
    {
        if (transaction.End is { IsAssumed: false })
        {
            return;
        }

        (OcppTransaction counted, DateTimeOffset at) =
            Step(transaction, stop.At, stop.Register, stop.IsOffline);
        counted = Count(counted, stop.Readings, stop.At, at, stop.IsFault);
        TransactionEnd end = _flow.Energy.Finish(counted, stop, at) with { Key = stop.Key };
        bool seemsFaulted = _connectors.FreshStatusOf(transaction) is { IsFaulted: true }
            || (stop.IsUnexplained && SuggestsFault(counted, end));

        // The node takes missing readings before a fault for a power cut, and does not list them.
        // The end reason does not decide whether a doubt that claims energy is listed.
        bool lacksReadings = end.Doubt is { ClaimedWh: null };
        if (seemsFaulted && (!lacksReadings || _time.HasBootedSince(counted)))
        {
            end = end with { IsFault = true };
        }

        if (transaction.Evse.Length == 0)
        {
            Unbilled.ReportUnassigned(transaction, end);
            return;
        }

        if (transaction.End is not null || transaction.IsDone)
        {
            Unbilled.ReportRest(transaction, end);
            return;
        }

        // A stop that arrives as it happens shows that a late transaction was still running.
        bool isLive = counted is { Secret: null, Clock: { IsGuess: false } clock }
            && !stop.IsOffline && clock.LiveAt == at;
        counted = isLive ? counted with { IsLate = false } : counted;
        bool mayStay = !seemsFaulted && MayStay(counted, stop, end);
        bool canFollow = CanFollowCar(counted, end);
        bool mayBeParked =
            mayStay && canFollow && !_connectors.IsFree(counted.Connector, counted.ConnectorId);
        end = end with { MayHaveParked = mayStay && !canFollow };
        DateTimeOffset now = _parts.Wall.GetUtcNow();
        end = TransactionClock.IsSame(now - end.At) ? end : end with { ArrivedAt = now };
        _flow.Stop(counted, end, mayBeParked);
        _parking.Look();
        if (mayBeParked && _store[counted.Number] is { MayBeParked: true, ParkedUntil: null })
        {
            _parts.Tell(
                "status", version => version.Trigger("StatusNotification", counted.Connector));
        }
    }

    private static async Task<bool?> IsAcceptedAsync(ChargerPlug plug, CancellationToken ct)
    {
        try
        {
            return await plug.Answered.WaitAsync(ct).ConfigureAwait(false) is null;
        }
        catch (OperationCanceledException)
        {
            // If the station rejects the transaction later, it is stopped then.
            return null;
        }
    }

    private void Locked(Action action)
    {
        lock (_flow.Gate)
        {
            action();
        }
    }

    private void ChangeOpen(Func<OcppTransaction, OcppTransaction> change)
    {
        foreach (OcppTransaction before in _store.Active.Where(each => each.IsOpen))
        {
            if (change(before) is var after && !ReferenceEquals(before, after))
            {
                _store.Save(after);
            }
        }
    }

    /// <summary>Some stations send the signed final reading after the stop.</summary>
    private void AddSignedValues(OcppTransaction ended, ImmutableArray<MeterSample> readings)
    {
        ImmutableArray<SignedValue> values = [.. readings.SelectMany(each => each.SignedValues)];
        if (values.IsEmpty)
        {
            return;
        }

        if (ended is not ({ AwaitsSignedEnd: true } or { MayBeParked: true }))
        {
            _parts.Warn($"signed values of transaction {ended.Number} arrived after its session "
                + "had ended. They are in the message log.");
            return;
        }

        values = SignedValueList.Add(ended.End!.SignedValues ?? [], values);
        _flow.Follow(ended with
        {
            End = ended.End with { SignedValues = values },
            AwaitsSignedEnd = ended.AwaitsSignedEnd && SignedValueList.LacksEnd(values),
        });
    }

    private bool IsChargingBeside(OcppTransaction other, OcppTransaction started) =>
        other.IsOpen && other.Evse == started.Evse && other.Connector != started.Connector
        && _connectors.StatusOf(other.Connector) is { IsCharging: true };

    private bool SuggestsFault(OcppTransaction transaction, TransactionEnd end) =>
        end.FlowedWh < Ledger.LedgerLimits.FailedAttemptWh
        || (transaction.Meter?.Reboots is [.., var boot] && !HasContinued(transaction, boot))
        || _connectors.Recent
            .Where(each => each.HeardAt >= transaction.StartedAt)
            .Select(each => each.Report)
            .Where(each => each.Connector == 0 || each.Connector == transaction.Connector)
            .Any(each => each.HasErrorCode || each.State == ConnectorState.Faulted);

    /// <summary>Returns whether a status shows that a transaction has outlasted a boot.</summary>
    private bool HasContinued(OcppTransaction transaction, DateTimeOffset boot) =>
        _connectors.Recent.Any(each => each.HeardAt >= boot
            && !(each.Report.At < boot - OcppLimits.ClockSlack)
            && each.Report.Connector == transaction.Connector
            && each.Report.State is ConnectorState.Charging or ConnectorState.SuspendedEV
                or ConnectorState.SuspendedEVSE);

    /// <summary>A failed attempt does not park, so that the driver can try again at once.</summary>
    private static bool MayStay(OcppTransaction transaction, StopReport stop, TransactionEnd end) =>
        !end.IsFault && !stop.HasLeft && !transaction.IsRefused
        && end.FlowedWh >= Ledger.LedgerLimits.FailedAttemptWh;

    /// <summary>
    /// Statuses have no sequence numbers, so after a stored stop they can be the next car's. If a
    /// stop got its earliest possible time, the car may have charged until now.
    /// </summary>
    private bool CanFollowCar(OcppTransaction transaction, TransactionEnd end) =>
        transaction is { IsLate: false, Clock: not { HasJumped: true, LiveAt: null } }
        && !_clock.IsLate(end.At)
        && _connectors.StatusOf(transaction.Connector, transaction.ConnectorId) is not null;

    private (OcppTransaction After, DateTimeOffset At) Step(
        OcppTransaction before, DateTimeOffset? said, RegisterValue? register, bool isQueued) =>
        _time.Step(before, said, _flow.Energy.LeastTime(before, register), isQueued);

    private OcppTransaction Count(
        OcppTransaction open, ImmutableArray<MeterSample> readings, DateTimeOffset? said,
        DateTimeOffset at,
        bool isFault = false)
    {
        foreach ((MeterSample sample, DateTimeOffset time) in
            readings.Select(each => TransactionTime.Place(open, each, said, at)).ToArray())
        {
            // After a power cut, the final reading can be taken long after charging ended.
            open = _flow.Read(open, sample, time, isFault && at - time <= MeterLimits.SameMoment);
        }

        return open with { HeardAt = Now };
    }

    private OcppTransaction? Find(ReadingsReport report, DateTimeOffset? said)
    {
        OcppTransaction? found = _store.Find(report.Transaction, isName: false)
            ?? FindOpen(report.Transaction, report.Connector, said, null)
            ?? _store.Active.LastOrDefault(
                each => each.AwaitsSignedEnd && each.Connector == report.Connector);

        // A reading without an ID can overtake the queued stop of a transaction that is long over.
        return report.Transaction is null && found?.HeardAt < _parts.Contact.ConnectedAt
            && _parts.Contact.MayBeReplaying(_parts.Patience.QuietMax)
            ? null
            : found;
    }

    private int? FindForeignConnector(string? id) =>
        _foreign.Where(each => each.Value == id).Max(each => (int?)each.Key);

    /// <summary>Finds the only transaction that a message without a known ID can mean.</summary>
    private OcppTransaction? FindOpen(
        string? id, int? connector, DateTimeOffset? said, StopReport? stop)
    {
        if (_store.IsLost(id))
        {
            // Its energy must not be billed to the driver of another transaction.
            return null;
        }

        // The stop of a foreign transaction must not end a session at another connector.
        connector ??= FindForeignConnector(id);
        DateTimeOffset at = _clock.When(said);
        OcppTransaction[] open = [.. _store.Active.Where(each => each.IsOpen
            && each.StartedAt <= at && each.Connector == (connector ?? each.Connector))];

        if (stop?.Register is { } register)
        {
            Prefer(each => _flow.Energy.LeastTime(each, register) is { Ticks: >= 0 } least
                && least <= EndOf(each) - each.StartedAt + OcppLimits.ClockOffMax);
        }

        // A charging station lacks the ID only of a transaction that it started offline.
        Prefer(each => stop?.Tag is { } tag && each.BelongsTo(tag));
        Prefer(each => each.IsLate);
        return open is [{ } only] ? only : null;

        // A guessed start is too late, so only the transaction's own clock shows its length.
        DateTimeOffset EndOf(OcppTransaction each) =>
            each.Clock is { IsGuess: true } guess ? guess.TimeOf(said, at) : at;

        void Prefer(Predicate<OcppTransaction> fits) =>
            open = Array.FindAll(open, fits) is [_, ..] fitting ? fitting : open;
    }
}
