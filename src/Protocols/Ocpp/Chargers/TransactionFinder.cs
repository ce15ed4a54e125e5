namespace Tomada.Ocpp;

/// <summary>
/// Finds the transaction that a message of OCPP 1.6 means, even if its ID is missing or unknown.
/// The caller holds the gate.
/// </summary>
internal sealed class TransactionFinder(
    ChargerParts parts, ChargerClock clock, TransactionStore store, TransactionEnergy energy)
{
    // The last unknown transaction ID at each connector, such as one from an earlier backend.
    private readonly Dictionary<int, string> _foreign = [];

    public OcppTransaction? Find(ReadingsReport report, DateTimeOffset? said)
    {
        OcppTransaction? found = store.Find(report.Transaction, isName: false)
            ?? FindOpen(report.Transaction, report.Connector, said, null)
            ?? store.Active.LastOrDefault(
                each => each.AwaitsSignedEnd && each.Connector == report.Connector);

        // A reading without an ID can overtake the queued stop of a transaction that is long over.
        return report.Transaction is null && found?.HeardAt < parts.Contact.ConnectedAt
            && parts.Contact.MayBeReplaying(parts.Patience.QuietMax)
            ? null
            : found;
    }

    public OcppTransaction? Find(StopReport stop) => store.Find(stop.Transaction, isName: false)
        ?? store.WithStopKey(stop.Key).LastOrDefault()
        ?? FindOpen(stop.Transaction, null, stop.At, stop);

    /// <summary>Remembers where an unknown transaction runs, because its stop names no connector.
    /// </summary>
    public void NoteForeign(ReadingsReport report)
    {
        if (report is { Transaction: [>= '1' and <= '9', ..] id, Connector: { } connector }
            && parts.Config.Has(connector))
        {
            _foreign[connector] = id;
        }
    }

    public int? FindForeignConnector(string? id) =>
        _foreign.Where(each => each.Value == id).Max(each => (int?)each.Key);

    /// <summary>Finds the only transaction that a message without a known ID can mean.</summary>
    private OcppTransaction? FindOpen(
        string? id, int? connector, DateTimeOffset? said, StopReport? stop)
    {
        if (store.IsLost(id))
        {
            // Its energy must not be billed to the driver of another transaction.
            return null;
        }

        // The stop of a foreign transaction must not end a session at another connector.
        connector ??= FindForeignConnector(id);
        DateTimeOffset at = clock.When(said);
        OcppTransaction[] open = [.. store.Active.Where(each => each.IsOpen
            && each.StartedAt <= at && each.Connector == (connector ?? each.Connector))];

        if (stop?.Register is { } register)
        {
            Prefer(each => energy.LeastTime(each, register) is { Ticks: >= 0 } least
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
