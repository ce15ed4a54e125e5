namespace Tomada.Ocpp;

/// <summary>Opens a charging station's transactions, and decides whether they may charge.</summary>
internal sealed class StartHandler(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store,
    TransactionTime time, TransactionFlow flow, TransactionStarts starts, TagAuthorizer tags)
{
    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Handles a StartTransaction of OCPP 1.6.</summary>
    public async Task<StartAnswer> StartAsync(StartReport start)
    {
        OcppTransaction transaction;
        lock (flow.Gate)
        {
            transaction = starts.Known(start) ?? Open(start);
        }

        TagAnswer answer = await DecideAsync(transaction).ConfigureAwait(false);
        return new StartAnswer(transaction.Number, tags.LimitCache(answer, start.Tag, transaction));
    }

    /// <summary>Stores a new transaction. The caller holds the gate.</summary>
    public OcppTransaction Open(StartReport start)
    {
        if (parts.EvseAt(start.Connector) is not { } evse)
        {
            parts.Odd($"rejected a start at connector {start.Connector}, which has no EVSE. "
                + "Assign it with 'tomada ocpp add --evse'.");
            OcppTransaction unassigned = starts.Blank(start, clock.When(start.At));
            store.Save(flow.Energy.Start(unassigned, start).Finished() with { IsRefused = true });
            flow.Orders.SendStop(unassigned);
            return store[unassigned.Number];
        }

        ExpectedStart? expected = parts.Starts.Match(start, evse.Id, clock.When(start.At));
        OcppTransaction started = flow.Energy.Start(starts.Create(start, evse, expected), start);
        if (!started.IsLate && store.Active.Any(each => IsChargingBeside(each, started)))
        {
            parts.Odd($"transaction {started.Number} rejected: another connector of {evse.Id} is "
                + "charging. Connectors that charge at the same time need separate EVSEs.");
            started = started with { IsRefused = true, Secret = null, Card = null, IsFree = false };
        }

        // A clock that was never set shows the same times after every boot.
        DateTimeOffset since = started.Clock!.IsGuess ? clock.BootedAt : DateTimeOffset.MinValue;
        started = time.WithLimit(time.WithStatuses(started, since));
        flow.Open(started);
        parts.Starts.Remove(expected);
        return started;
    }

    /// <summary>Returns within 3 s whether a transaction may charge. Only a decision rejects it.
    /// </summary>
    public async Task<TagAnswer> DecideAsync(OcppTransaction transaction)
    {
        using CancellationTokenSource timeout = new(OcppLimits.TagAnswerMax, parts.Wall);
        CancellationToken ct = timeout.Token;
        ChargerPlug? plug;
        lock (flow.Gate)
        {
            transaction = store[transaction.Number];
            plug = flow.PlugOf(transaction.Number);
        }

        if (transaction is { IsLate: true, IsApproved: false, IsRefused: false, IsDone: false }
            && transaction.Card is { } card && parts.EvseAt(transaction.Connector) is { } evse)
        {
            return await tags.CheckAsync(card, evse).ConfigureAwait(false);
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

    private bool IsChargingBeside(OcppTransaction other, OcppTransaction started) =>
        other.IsOpen && other.Evse == started.Evse && other.Connector != started.Connector
        && connectors.StatusOf(other.Connector) is { IsCharging: true };
}
