using System.Globalization;

namespace Tomada.Ocpp;

/// <summary>
/// Determines who starts a transaction, when, and for which reservation. The caller serializes
/// access.
/// </summary>
internal sealed class TransactionStarts(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store,
    TagAuthorizer tags)
{
    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Returns the transaction that a repeated OCPP 1.6 start has created.</summary>
    public OcppTransaction? Known(StartReport start)
    {
        OcppTransaction? known = store.WithStartKey(KeyOf(start)).LastOrDefault(each =>
            each.Name is null && (each.IsDone || each.Tag == start.Tag)
            && (start.At is not null || each.IsOpen));
        return known is null || IsNew(known, start.At, start.Register, start.Tag) ? null : known;
    }

    /// <summary>
    /// Returns whether a start with the timestamp of a known transaction is another one. A clock
    /// that was never set shows the same times after every boot, so the rest must decide.
    /// </summary>
    public bool IsNew(
        OcppTransaction known, DateTimeOffset? said, RegisterValue? register, string? tag)
    {
        if (!ChargerClock.WasNeverSet(said))
        {
            return false;
        }

        long? startWh =
            long.TryParse(known.Key.Split(' ')[^1], CultureInfo.InvariantCulture, out long wh)
                ? wh
                : null;
        if ((long?)register?.Wh > startWh || known.End is { IsAssumed: false, FlowedWh: 0 })
        {
            return true;
        }

        // Only a meter that counts each transaction from 0 can show the same value again.
        bool isMeterSame = startWh > 0 && register is not null && known.End?.FlowedWh > 0;
        return known.End is not null && !isMeterSame
            && tag is not null && tags.AcceptedAt(tag) > known.HeardAt;
    }

    /// <summary>Creates a transaction at an EVSE, without storing it.</summary>
    public OcppTransaction Create(StartReport start, ChargerEvse evse, ExpectedStart? expected)
    {
        DateTimeOffset? acceptedAt = tags.Take(start.Tag);
        DateTimeOffset? presentedAt = expected?.Until - OcppLimits.PlugInMax ?? acceptedAt;
        bool isLive = !start.IsOffline && IsLive(start, evse, presentedAt);
        if (isLive)
        {
            clock.Compare(start.At);
        }

        DateTimeOffset at = isLive ? Now : clock.When(start.At);
        bool isLate = clock.IsLate(at);
        string? secret = expected?.Secret;
        if (expected is null)
        {
            (secret, at) = isLate
                ? parts.PastSecretOf(start.Tag, evse.Id, at)
                : (parts.SecretOf(start.Tag, evse.Id), at);
        }

        bool isAdHoc = expected is null && secret is null;
        bool mayBeQueued = start.IsOffline || parts.Contact.MayBeReplaying(parts.Patience.QuietMax);
        bool isGuess = isAdHoc && !isLive && mayBeQueued && clock.IsImpossible(start.At);
        if (isAdHoc && !isLive)
        {
            at = clock.WhenQueued(start.At, parts.Contact.ConnectedAt);

            // The rest of its queue may still show that a recent timestamp is wrong.
            isLate |= mayBeQueued && start.At is not null;
        }

        bool isFree = expected?.IsFree ?? (isAdHoc && parts.Config.FreeCharging == true);
        bool hasCard = isAdHoc && TagAuthorizer.IsCard(start.Tag);
        return Blank(start, at) with
        {
            Evse = $"{evse.Id}",
            Secret = secret,
            Card = hasCard ? start.Tag : expected?.Card,
            IsFree = isFree,
            IsApproved = !isAdHoc || isFree || acceptedAt is not null,
            Group = isLate ? null : parts.GroupAt(evse.Id),
            IsLate = isLate,
            Clock = TransactionClock.Start(at, start.At, Now, isGuess),
        };
    }

    /// <summary>Creates a transaction that has no EVSE and no authorization.</summary>
    public OcppTransaction Blank(StartReport start, DateTimeOffset at) => new(
        store.NextNumber, start.Name, start.Connector, string.Empty, start.Tag, null, KeyOf(start),
        at, Now)
    {
        Session = start.Session ?? Guid.CreateVersion7(),
        ConnectorId = start.ConnectorId,
        Events = start.Events,
        MeterFactor = parts.Config.MeterFactor,
    };

    /// <summary>Returns true if a start happens now, whatever its timestamp is.</summary>
    private bool IsLive(StartReport start, ChargerEvse evse, DateTimeOffset? presentedAt)
    {
        if (presentedAt >= parts.Contact.ConnectedAt && Now - presentedAt < OcppLimits.PlugInMax)
        {
            return true;
        }

        // The connector was free a moment ago, by both clocks.
        (StatusReport Report, DateTimeOffset HeardAt)[] inPace = Array.FindAll(
            connectors.Recent,
            each => each.Report.Connector == start.Connector
                && each.HeardAt >= parts.Contact.ConnectedAt
                && start.At - each.Report.At - (Now - each.HeardAt) is { } difference
                && TransactionClock.IsSame(difference));
        DateTimeOffset at = clock.When(start.At);
        if (inPace.Any(each => each.Report.State == ConnectorState.Available)
            || (start.At >= parts.Contact.ConnectedAt
                && TransactionClock.IsSame(Now - start.At.Value)))
        {
            return true;
        }

        // The station was online at the claimed time, and has just reported the car.
        if (inPace.Length > 0 && clock.IsLate(at) && at > parts.Contact.ConnectedAt)
        {
            return true;
        }

        // The queue has been sent, and the timestamps have gone back since then.
        if (inPace.Length > 0 && !parts.Contact.MayBeReplaying(parts.Patience.QuietMax)
            && connectors.Recent.Any(each => each.HeardAt >= parts.Contact.ConnectedAt
                && each.Report.At > start.At + OcppLimits.ClockSlack))
        {
            return true;
        }

        if (!clock.IsLate(at) || parts.PastSecretOf(start.Tag, evse.Id, at).Secret is not null)
        {
            return false;
        }

        // A code is valid only in its window. If that is now, the timestamp is wrong.
        if (parts.SecretOf(start.Tag, evse.Id) is not null)
        {
            return true;
        }

        // A car is at the connector, and the timestamp is the present in another time zone.
        return clock.IsZoneOffset(start.At) && (inPace.Length > 0
            || (connectors.StatusOf(start.Connector) is { IsOccupied: true } status
                && status.HeardAt >= parts.Contact.ConnectedAt));
    }

    private static string KeyOf(StartReport start) => string.Create(
        CultureInfo.InvariantCulture,
        $"{start.Connector} {start.At:O} {(long?)start.Register?.Wh}");
}
