using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>
/// What a charger says of its transactions, brought to its station: each once, however often and
/// late it is said. What the station must know is on disk before the charger has its answer.
/// </summary>
/// <param name="parts">Of the charger.</param>
/// <param name="clock">When something happened there.</param>
/// <param name="connectors">What its plugs show.</param>
/// <param name="book">Its transactions on disk.</param>
internal sealed class TransactionHandler(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore book)
{
    private readonly Lock _gate = new();
    private readonly TransactionStarts _starts = new(parts, clock, book);
    private readonly List<ChargerPlug> _plugs = [];
    private readonly TransactionOrders _orders = new(parts);
    private DateTimeOffset? _rebootedAt;

    /// <summary>Whether there is such a transaction.</summary>
    public bool Has(Func<OcppTransaction, bool> which)
    {
        lock (_gate)
        {
            return book.All.Any(which);
        }
    }

    /// <summary>Somebody stands at the charger with his tag: what he starts now is live.</summary>
    public void CameIn(string tag)
    {
        lock (_gate)
        {
            _starts.CameIn(tag);
        }
    }

    /// <summary>Gives a station that was started everything that it has not had.</summary>
    public void Begin()
    {
        lock (_gate)
        {
            _plugs.Clear();
            foreach (OcppTransaction each in book.All.Where(each => !each.IsDone
                && !each.IsRefused && (!each.IsLate || each.End is not null)).ToArray())
            {
                PutIn(each);
            }

            foreach (OcppTransaction each in book.All.Where(each =>
                each is { IsRefused: true, IsOpen: true }))
            {
                _orders.Stop(each);
            }
        }
    }

    /// <summary>A transaction has begun, perhaps long ago, perhaps said before.</summary>
    public async Task<StartAnswer> StartAsync(StartReport word)
    {
        ChargerPlug plug;
        lock (_gate)
        {
            if (_starts.Known(word) is { } known)
            {
                return new(known.Number, known.IsRefused ? TagAnswer.No : TagAnswer.Yes);
            }

            OcppTransaction begun = Open(word);
            if (begun.IsLate)
            {
                return new StartAnswer(begun.Number, TagAnswer.Yes);
            }

            plug = PutIn(begun);
        }

        try
        {
            string? why = await plug.Answered.WaitAsync(OcppLimits.StartAnswerMax, parts.Wall)
                .ConfigureAwait(false);
            if (why is not null)
            {
                parts.Odd($"transaction {plug.Number} rejected: {why}");
            }

            return new StartAnswer(plug.Number, why is null ? TagAnswer.Yes : TagAnswer.No);
        }
        catch (TimeoutException)
        {
            // It is stopped when the station refuses it later.
            return new StartAnswer(plug.Number, TagAnswer.Yes);
        }
    }

    /// <summary>Readings; those that belong to no transaction are nobody's.</summary>
    public void Hear(ReadingsReport word)
    {
        lock (_gate)
        {
            clock.Follow(word.Readings.LastOrDefault()?.At);
            foreach (MeterReport reading in word.Readings)
            {
                if (Find(word.Transaction, word.Connector, reading.At) is { IsOpen: true }
                    transaction)
                {
                    _rebootedAt = null;
                    Take(transaction, reading);
                }
            }
        }
    }

    /// <summary>A transaction is over.</summary>
    public void Stop(StopReport word)
    {
        lock (_gate)
        {
            if (Find(word.Transaction, 0, word.At) is not { } transaction)
            {
                parts.Odd($"ignored the end of unknown transaction '{word.Transaction}'");
                return;
            }

            if (transaction.End is not null)
            {
                // Said again.
                return;
            }

            foreach (MeterReport reading in word.Readings)
            {
                if (transaction.IsLate && reading is { At: { } at, RegisterWh: { } shown })
                {
                    transaction = Count(transaction, shown);
                    transaction = transaction.With(
                        new LateReading(clock.When(at), transaction.Energy.FlowedWh));
                }
            }

            long? last = word.RegisterWh ?? word.Readings.LastOrDefault()?.RegisterWh;
            End(Count(transaction, last), clock.When(word.At), word.IsFault);
        }
    }

    /// <summary>The charger started anew: what ran is over unless it goes on with it.</summary>
    public void Rebooted()
    {
        lock (_gate)
        {
            _rebootedAt = parts.Wall.GetUtcNow();
        }
    }

    /// <summary>Looks whether what runs still does; called once in a while.</summary>
    public void Look()
    {
        lock (_gate)
        {
            if (!parts.IsConnected)
            {
                return;
            }

            DateTimeOffset now = parts.Wall.GetUtcNow();
            bool isOver = now - _rebootedAt > parts.Patience.QuietMax;
            _orders.Look();
            foreach (OcppTransaction each in book.All.Where(each => each.IsOpen).ToArray())
            {
                if (_orders.HasNotStopped(each.Number))
                {
                    End(each, now, isFault: true);
                    connectors.DoesNotStop(each.Connector);
                }
                else if (isOver && each.StartedAt < _rebootedAt)
                {
                    End(each, now, isFault: true);
                }
                else if (each.IsLate && now - each.HeardAt > parts.Patience.QuietMax)
                {
                    GoOn(each);
                }
                else
                {
                    _orders.AskForReading(each);
                }
            }

            _rebootedAt = isOver ? null : _rebootedAt;
        }
    }

    /// <summary>The station lets no power flow.</summary>
    public void Refused(ChargerPlug plug, string? why)
    {
        lock (_gate)
        {
            OcppTransaction refused = book[plug.Number];
            book.Save(refused with { IsRefused = true, IsDone = refused.End is not null });
        }

        parts.Odd($"stopping transaction {plug.Number}: {why}");
        Stop(plug);
    }

    /// <summary>
    /// The station wants the power off. Until the charger says that it is, what was metered counts.
    /// </summary>
    public void Stop(ChargerPlug plug)
    {
        lock (_gate)
        {
            if (book[plug.Number] is { End: null } transaction)
            {
                _orders.Stop(transaction);
            }
        }
    }

    /// <summary>The station has signed the end, or somebody without a reservation has left.
    /// </summary>
    public void Done(ChargerPlug plug)
    {
        lock (_gate)
        {
            book.Save(book[plug.Number] with { IsDone = true, Readings = [] });
        }

        // Nobody pays for what flows after a session that the station ended by itself.
        Stop(plug);
    }

    /// <summary>The plug is out of the station's socket.</summary>
    public void Out(ChargerPlug plug)
    {
        lock (_gate)
        {
            _plugs.Remove(plug);
        }
    }

    private OcppTransaction Open(StartReport word)
    {
        OcppTransaction begun = _starts.Make(word);
        foreach (OcppTransaction before in book.All.Where(each => each.IsOpen
            && each.Evse == begun.Evse && each.StartedAt <= begun.StartedAt).ToArray())
        {
            // Its end was lost: a socket has one car.
            End(before, begun.StartedAt, isFault: true);
        }

        book.Save(begun);
        return begun;
    }

    /// <summary>
    /// By its id; without one that is known, the only one that ran at that time.
    /// </summary>
    private OcppTransaction? Find(string? id, int connector, DateTimeOffset? said)
    {
        if (book.All.LastOrDefault(each => each.IsCalled(id)) is { } named)
        {
            return named;
        }

        DateTimeOffset at = clock.When(said);
        OcppTransaction[] open = [.. book.All.Where(each => each.IsOpen && each.StartedAt <= at
            && (connector == 0 || each.Connector == connector))];
        return open is [{ } only] ? only : null;
    }

    private void Take(OcppTransaction before, MeterReport reading)
    {
        DateTimeOffset at = clock.When(reading.At);
        if (at < before.StartedAt - parts.Patience.LiveFor)
        {
            // Of another transaction, whose id nobody knows any more.
            return;
        }

        OcppTransaction after =
            Count(before, reading.RegisterWh) with { HeardAt = parts.Wall.GetUtcNow() };
        if (after.IsLate)
        {
            after = after.With(new LateReading(at, after.Energy.FlowedWh));
            book.Save(after);
            if (!clock.IsLate(at))
            {
                TakeUp(after);
            }

            return;
        }

        if (after.Energy.HasFallen)
        {
            book.Save(after);
        }
        else
        {
            book.Note(after);
        }

        int maxW = parts.Config.EvseOf(after.Connector).PowerMaxW;
        PlugOf(after)?.Draw(
            at, after.Energy.FlowedWh,
            EnergyCheck.WithPower(reading, before, after, maxW, parts.Clock.Factor));
    }

    private OcppTransaction Count(OcppTransaction transaction, long? register)
    {
        if (register * (transaction.MeterFactor ?? parts.Config.MeterFactor) is not { } shownWh)
        {
            return transaction;
        }

        EnergyCount energy = transaction.Energy.With(shownWh);
        if (energy.HasFallen)
        {
            parts.Odd($"meter fell from {transaction.Energy.RegisterWh} Wh to {shownWh} Wh");
        }

        return transaction with { Energy = energy };
    }

    private void End(OcppTransaction transaction, DateTimeOffset at, bool isFault)
    {
        OcppTransaction ended = transaction with
        {
            End = new TransactionEnd(at, transaction.Energy.FlowedWh, isFault),
            IsDone = transaction.IsDone || transaction.IsRefused
                || transaction is { IsLate: true, Secret: null },
        };
        book.Save(ended);
        _orders.Forget(ended.Number);
        if (EnergyCheck.WhyOdd(
            ended, parts.Config.EvseOf(ended.Connector).PowerMaxW, parts.Clock.Factor) is { } odd)
        {
            parts.Odd(odd);
        }

        if (PlugOf(ended) is { } plug)
        {
            plug.End(ended.End!);
        }
        else if (!ended.IsDone)
        {
            PutIn(ended);
        }
    }

    /// <summary>
    /// It began while nobody heard, and nothing ended it: it runs, unless another has begun there
    /// since.
    /// </summary>
    private void GoOn(OcppTransaction late)
    {
        if (book.All.Any(each => each.Evse == late.Evse && each.StartedAt > late.StartedAt))
        {
            End(late, late.Readings.LastOrDefault()?.At ?? late.StartedAt, isFault: true);
        }
        else
        {
            TakeUp(late);
        }
    }

    /// <summary>The station follows it from now on.</summary>
    private void TakeUp(OcppTransaction late)
    {
        OcppTransaction live = late with { IsLate = false };
        book.Save(live);
        PutIn(live);
    }

    private ChargerPlug? PlugOf(OcppTransaction transaction) =>
        _plugs.Find(each => each.Number == transaction.Number);

    private ChargerPlug PutIn(OcppTransaction transaction)
    {
        ChargerPlug plug = new(transaction, parts, this);
        _plugs.Add(plug);
        parts.PlugsOf(EvseId.Parse(transaction.Evse)).PutIn(plug);
        return plug;
    }
}
