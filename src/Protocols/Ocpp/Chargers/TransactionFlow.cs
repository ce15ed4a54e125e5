using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>
/// Moves transactions from their start to their end, stores each step, and passes it to the
/// station. The caller holds <see cref="Gate"/>.
/// </summary>
internal sealed class TransactionFlow(
    ChargerParts parts, TransactionStore store, TransactionTime time)
{
    private readonly Dictionary<int, ChargerPlug> _plugs = [];

    /// <summary>Guards all state of the charging station's transactions.</summary>
    public Lock Gate { get; } = new();

    public TransactionOrders Orders { get; } = new(parts);

    public TransactionEnergy Energy { get; } = new(parts);

    public ChargerPlug? PlugOf(int number) => _plugs.GetValueOrDefault(number);

    /// <summary>Offers every unfinished transaction to a station that has just started.</summary>
    public void Resume()
    {
        _plugs.Clear();
        foreach (OcppTransaction each in store.Active
            .Where(each => !each.IsLate || each.End is not null))
        {
            Offer(each);
            if (each is { IsRefused: true, IsOpen: true })
            {
                Orders.Stop(each);
            }
        }
    }

    /// <summary>Stores a new transaction, and ends those that it follows at its EVSE.</summary>
    public void Open(OcppTransaction started)
    {
        foreach (OcppTransaction before in store.Active.Where(each =>
            each.Evse == started.Evse && each.StartedAt <= started.StartedAt))
        {
            if (before.MayBeParked)
            {
                Leave(before, Earlier(before.ParkedUntil, started.StartedAt));
            }
            else if (before.IsOpen && !started.IsRefused)
            {
                Abandon(before, started.StartedAt, "another transaction started at its EVSE");
            }
        }

        store.Save(started);
        if (started.IsRefused)
        {
            Orders.Stop(started);
        }

        if (!started.IsLate)
        {
            Offer(started);
        }
    }

    /// <summary>Counts a reading. The caller saves the result.</summary>
    public OcppTransaction Read(
        OcppTransaction before, MeterSample reading, DateTimeOffset at, bool isFault)
    {
        (OcppTransaction after, MeterSample? accepted) = Energy.Read(before, reading, at);
        LateReading next = new(at, after.Meter!.CertainWh);
        long stepWh = next.FlowedWh - (before.Meter?.CertainWh ?? 0);
        return accepted is null || time.IsUndecided(after, next, reading.PowerW)
            ? after
            : Draw(after, time.Split(after, next, isFault, stepWh), accepted);
    }

    /// <summary>Ends a transaction at the stop that the charging station has reported.</summary>
    public void Stop(OcppTransaction counted, TransactionEnd end, bool mayBeParked)
    {
        LateReading last = new(end.At, end.FlowedWh);
        ImmutableArray<LateReading> rest =
            time.Split(counted, last, end.IsFault, end.FlowedWh - (counted.Meter?.CertainWh ?? 0));

        // As charging time, the moment for a parked car's energy could be rounded up to a step.
        if (rest[^1].FlowedWh < end.FlowedWh)
        {
            rest = rest.Add(last with { Time = TimeUse.Unbilled });
        }

        bool isWaived = counted.Power?.OfferAt(DateTimeOffset.MaxValue, OfferSource.Staff)
            is PowerOffer.Withheld;
        counted = time.WithUnseenTime(Draw(counted, rest[..^1], null), rest[^1]);
        bool mayHaveParked =
            end.MayHaveParked || (!end.IsFault && counted.UnseenTime > MeterLimits.UnmeteredMax);
        End(
            counted with { AwaitsSignedEnd = SignedValueList.LacksEnd(end.SignedValues) },
            end with { Time = rest[^1].Time, MayHaveParked = mayHaveParked && !isWaived },
            mayBeParked && !isWaived);
    }

    /// <summary>Stores a change to an ended transaction, and passes it to the station.</summary>
    public void Follow(OcppTransaction ended)
    {
        store.Save(ended);
        PlugOf(ended.Number)?.Follow(ended);
    }

    /// <summary>Lets the station follow a late transaction that is still running.</summary>
    public void TakeUp(OcppTransaction late) => Offer(store.Save(late with { IsLate = false }));

    /// <summary>Ends a transaction. Its session lasts while the car may be parked.</summary>
    public void End(OcppTransaction transaction, TransactionEnd end, bool mayBeParked = false)
    {
        // Energy without a time of its own would turn the parking before it into charging.
        if (transaction.Latest is { Time: TimeUse.Parking } parked
            && end.At <= parked.At && end.FlowedWh > parked.FlowedWh
            && end.FlowedWh - parked.FlowedWh < OcppLimits.ParkedDrawWh)
        {
            end = end with { At = parked.At + MeterLimits.SameMoment, Time = TimeUse.Unbilled };
        }

        OcppTransaction ended = transaction with { End = end, MayBeParked = mayBeParked };
        store.Save(ended.IsDone ? ended.Finished() : ended);
        Orders.Forget(ended.Number, hasStopped: !end.IsAssumed);
        if (PlugOf(ended.Number) is { } plug)
        {
            plug.Follow(ended);
        }
        else if (!ended.IsDone)
        {
            Offer(ended);
        }
    }

    /// <summary>Ends a transaction at its last reading, because its stop is missing.</summary>
    /// <param name="transaction">An open transaction.</param>
    /// <param name="by">The latest time at which it can have ended.</param>
    /// <param name="why">The evidence that it is over, for the log.</param>
    public void Abandon(OcppTransaction transaction, DateTimeOffset by, string why)
    {
        parts.Odd($"ended transaction {transaction.Number} at its last reading: {why}");
        TransactionEnd end = Energy.Finish(transaction, null, by);
        End(transaction, end with
        {
            // Without a power cut, the car may have charged on, so staff must see the doubt.
            IsFault = end.IsFault && (end.Doubt is null || time.HasBootedSince(transaction)),
            At = transaction.Latest?.At ?? transaction.StartedAt,
            IsAssumed = true,
        });
    }

    /// <summary>Records that the car is still at the connector after its transaction.</summary>
    public void Park(OcppTransaction ended, DateTimeOffset until)
    {
        if (ended.ParkedUntil != until)
        {
            Follow(ended with { ParkedUntil = until });
        }
    }

    /// <summary>Ends the session of an ended transaction.</summary>
    /// <param name="ended">The transaction.</param>
    /// <param name="at">When the car left. Null if it did not park.</param>
    public void Leave(OcppTransaction ended, DateTimeOffset? at) => Follow(ended with
    {
        MayBeParked = false,
        ParkedUntil = at > ended.End!.At ? at : null,
    });

    /// <summary>Ends it at the last status that showed the car, which may have stayed.</summary>
    public void LoseTrack(OcppTransaction ended) =>
        Leave(ended with { End = ended.End! with { MayHaveParked = true } }, ended.ParkedUntil);

    private static DateTimeOffset? Earlier(DateTimeOffset? one, DateTimeOffset other) =>
        one > other ? other : one;

    private OcppTransaction Draw(
        OcppTransaction open, ImmutableArray<LateReading> readings, MeterSample? sample)
    {
        foreach (LateReading each in readings)
        {
            // Readings after the end only count towards the rest that is listed for staff.
            open = time.WithUnseenTime(open, each).With(each);
            if (open is { IsLate: false, IsOpen: true })
            {
                PlugOf(open.Number)?.Draw(each, sample, open.IsHalted);
            }
        }

        return open;
    }

    /// <summary>Lists the energy of a removed EVSE for staff, under the first remaining one.
    /// </summary>
    private void OfferWithoutEvse(OcppTransaction transaction)
    {
        parts.Odd($"transaction {transaction.Number} is not billed: {transaction.Evse} no longer "
            + "belongs to this charging station. Its energy is listed for staff when it ends.");
        if (transaction.End is not { FlowedWh: > 0 })
        {
            store.Save(transaction.Finished() with { Latest = null });
            return;
        }

        Offer(store.Save(transaction with
        {
            Evse = $"{parts.Config.Evses[0].Id}",
            Session = Guid.CreateVersion7(),
            Secret = null,
            Card = null,
            IsFree = false,
            IsLate = true,
            IsRefused = true,
            MayBeParked = false,
        }));
    }

    private void Offer(OcppTransaction transaction)
    {
        if (parts.Config.Evses.FirstOrDefault(each => $"{each.Id}" == transaction.Evse)
            is not { } evse)
        {
            OfferWithoutEvse(transaction);
            return;
        }

        ChargerPlug plug = new(transaction, parts, Receive);
        _plugs[plug.Number] = plug;
        parts.PlugsOf(evse.Id).PutIn(plug);
    }

    private void Receive(ChargerPlug plug, CableLine line)
    {
        lock (Gate)
        {
            if (PlugOf(plug.Number) == plug)
            {
                Apply(plug, store[plug.Number], line);
            }
        }
    }

    private void Apply(ChargerPlug plug, OcppTransaction transaction, CableLine line)
    {
        switch (line.Kind)
        {
            case CableKind.Started or CableKind.Limit:
                plug.PlannedWh = line.EnergyWh ?? plug.PlannedWh;
                if (line.Secret is { } secret && secret != transaction.Secret)
                {
                    store.Save(transaction with { Secret = secret });
                }

                return;
            case CableKind.Stop when line.EndsParking:
                if (transaction.MayBeParked)
                {
                    Leave(transaction, transaction.ParkedUntil);
                    return;
                }

                store.Save(transaction.With(
                    parts.Wall.GetUtcNow(), OfferSource.Staff, PowerOffer.Withheld));
                return;
            case CableKind.Refused:
                parts.Odd($"transaction {plug.Number} rejected: {line.Why}");
                store.Save(transaction with { IsRefused = true });
                break;
            case CableKind.Ended:
                // After a crash, it is offered again, and the station repeats this line.
                store.SaveLater(transaction.Finished());
                _plugs.Remove(plug.Number);
                Orders.Forget(plug.Number);
                if (transaction.End is null)
                {
                    Orders.SendStop(transaction);
                }

                return;
            case not CableKind.Stop:
                return;
        }

        if (transaction.End is null)
        {
            Orders.Stop(transaction);
        }
    }
}
