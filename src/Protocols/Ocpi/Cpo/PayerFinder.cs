using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Finds out whether the network pays for a backend's session, and how.</summary>
internal sealed class PayerFinder(
    OcpiContext context, BackendEvses evses, TokenCopy tokens, Tickets tickets, Charges charges,
    CpoService cpo, CardService cards)
{
    /// <summary>
    /// Returns whether a token came from the node. A backend may also send the sessions of its own
    /// customers and of its other partners, which must never reach the ledger.
    /// </summary>
    public bool IsOfNetwork(
        OcpiConnection connection, UsedToken used, DateTimeOffset start, string location)
    {
        if (tickets.Find(used.Reference) is not null
            || tokens.FindByContract(used.Contract) is not null
            || tickets.Of(used.Uid, new(long.MaxValue)) is [{ IsCard: false }, ..]
            || used.Contract.Equals(
                cards.Accepted.Find(used.Uid)?.Alias,
                StringComparison.OrdinalIgnoreCase))
        {
            return true;
        }

        // A backend that did not store the token knows only the uid that it asked about.
        if (used.Party is null && evses.FindLocation(connection.Name, null, location) is { } at
            && tickets.Of(CardOf(used), new(long.MaxValue))
                .Exists(each => each.Location == at && MayBelongTo(each, start)))
        {
            return true;
        }

        // OCPI 2.1.1 does not name a token's party.
        if (connection.Version == OcpiVersion.V211)
        {
            return false;
        }

        // A member's own party may have reached the backend through another hub before.
        return (used.Party == connection.Party
                && !connection.AllowedParties.Contains(connection.Party))
            || (tokens.FindById(used.Uid) is { } known && start >= known.AddedAt
                && used.Party == connection.PartyOf(known.Card.Home)
                && !connection.LeavesOut(known.Card.Home));
    }

    /// <summary>Does the same for an object that was not checked. One without a token counts.
    /// </summary>
    public bool IsOfNetwork(OcpiConnection connection, OcpiFields fields) =>
        !fields.Has("cdr_token") || IsOfNetwork(
            connection, UsedToken.Read(fields),
            OcpiJson.ParseTime(OcpiJson.TextOf(fields.Json, "start_date_time")) ?? default,
            ChargeFields.PlaceOf(fields.Json).Location ?? "");

    /// <summary>Returns the eMSP of a session's token, also if it does not pay.</summary>
    public CompanyId? FindHome(string token) => cards.Accepted.Find(token)?.Home
        ?? tickets.Of(token, new(long.MaxValue)).FirstOrDefault()?.Home;

    /// <summary>Returns the token's ID. OCPI 2.1.1 names a card only by its contract.</summary>
    public string IdOf(UsedToken used) => tickets.Find(used.Reference)?.Token is { } named
        && (named == used.Uid || CardId.Normalize(used.Contract) == used.Uid)
            ? named
            : tokens.FindByContract(used.Contract)?.Card.Id ?? CardOf(used);

    /// <summary>
    /// Uses an authorization that the backend was given, or requests one afterwards. If the
    /// charging station's clock is wrong, it moves the session and keeps its length.
    /// </summary>
    /// <returns>The session with its payer, or the reason why nobody pays.</returns>
    public async Task<(Charge Charge, string? Why)> FindAsync(Charge charge, CancellationToken ct)
    {
        DateTimeOffset now = ToWall(context.Ledger.Now());
        TimeSpan ahead = (charge.IsEnded ? charge.LastAt : charge.StartedAt) + charge.Shift - now;
        bool isAhead = ahead > BackendChargingLimits.ClockAheadMax;
        Charge past = isAhead ? MoveBack(charge, ahead, now) : charge;
        if (FindTicket(past) is not { } ticket)
        {
            (Charge asked, string? why) = await AskAsync(MoveForward(past, now), ct);
            return asked.Payer is null && FindOnlyTicket(past, now) is { } only
                ? (Pay(past, only, OffsetOf(only, past)), null)
                : (asked, why);
        }

        TimeSpan offset = OffsetOf(ticket, past);
        bool isExpired = ToLedger(past.Start) >= ticket.StartBy;
        bool isEarly = offset > ChargingLimits.ClockSlack
            && !(ToLedger(past.Start) >= FindWindow(ticket)?.From);
        if (!isExpired && !isEarly)
        {
            if (!isAhead && IsLeftOver(ticket, past)
                && await AskAsync(past, ct) is ({ Payer: not null } renewed, _))
            {
                return (renewed with { Doubt = offset }, null);
            }

            bool isMoved = isAhead && ticket.LegKey is null && offset < TimeSpan.Zero;
            return (Pay(past, ticket, isMoved ? offset : TimeSpan.Zero), null);
        }

        bool cannotMove = charge.IsEnded && ahead + offset > BackendChargingLimits.ClockAheadMax;
        bool isNamed = tickets.Find(charge.Reference)?.Payer == ticket.Payer;
        if (isEarly && !cannotMove && ticket.LegKey is null
            && FindBusyUntil(past, bySameCard: isNamed) is not null)
        {
            return (Pay(past, ticket, offset) with { Doubt = -offset }, null);
        }

        // The times may be right. A backend authorizes an offline start when it learns of it.
        bool mayBeRight = isExpired || (ticket.LegKey is null
            && (offset < BackendChargingLimits.StartDistanceMax || cannotMove));
        if (mayBeRight && !isAhead
            && cards.Accepted.Find(charge.Token) is { Whitelist: not Whitelist.Never }
            && await AskAsync(past, ct) is ({ Payer: not null } paid, _))
        {
            // A card is also presented to stop its session, or to start the next one. But a clock
            // that is behind by the session's length looks the same, if the session can be moved.
            bool isStop = cannotMove && (ToWall(ticket.At) - charge.LastAt).Duration()
                <= BackendChargingLimits.ClockSlack;
            return (paid with { Doubt = isStop ? TimeSpan.Zero : offset }, null);
        }

        return (Pay(past, ticket, offset), null);
    }

    /// <summary>
    /// Moves a session that runs now, and whose times are refuted, to its earliest possible start.
    /// An ended one may be another's CDR with a corrected card, so it is left to staff.
    /// </summary>
    private Charge MoveForward(Charge charge, DateTimeOffset now) =>
        !charge.IsEnded && now - charge.LastAt <= BackendChargingLimits.ClockAheadMax
        && FindBusyUntil(charge, bySameCard: false) is { } free && free <= now
            ? charge with { Shift = free - charge.StartedAt, Doubt = now - free }
            : charge;

    /// <summary>
    /// Returns when the EVSE last became free, if another session refutes a charge's times. An EVSE
    /// charges one car at a time, and its station reports them in order. A session that the charge
    /// may repeat does not count: one with the same start, or by default with the same card.
    /// </summary>
    private DateTimeOffset? FindBusyUntil(Charge charge, bool bySameCard)
    {
        List<Charge> others = charges
            .ListEndedAfter(charge.Evse, charge.Start + ChargingLimits.ClockSlack)
            .FindAll(each => each.StartedAt != charge.StartedAt
                && (bySameCard || each.Token != charge.Token)
                && cpo.Store.Find(each.SessionId)?.Backend is { Stage: not BackendStage.Void });
        DateTimeOffset until = charge.LastAt + charge.Shift - ChargingLimits.ClockSlack;
        return others.Exists(each => each.Start <= charge.Start || each.Start <= until)
            ? others.Max(each => each.LastAt + each.Shift)
            : null;
    }

    /// <summary>
    /// Moves a session out of the future, if its start is wrong too. Otherwise the clock may have
    /// jumped during the session, and the length is in doubt.
    /// </summary>
    private Charge MoveBack(Charge charge, TimeSpan ahead, DateTimeOffset now)
    {
        Charge moved = charge with { Shift = charge.Shift - ahead };
        if (charge.Start - now > BackendChargingLimits.ClockAheadMax)
        {
            return moved;
        }

        return FindTicket(charge) is null && FindTicket(moved) is not null ? moved : charge;
    }

    private static Charge Pay(Charge charge, Ticket ticket, TimeSpan offset) => charge with
    {
        Home = ticket.Home,
        Payer = ticket.Payer,
        LegKey = ticket.LegKey,
        Shift = charge.Shift + offset,
    };

    private string CardOf(UsedToken used) => cards.Accepted.Find(used.Uid)?.Id ?? used.Uid;

    private Timestamp ToLedger(DateTimeOffset wall) =>
        ChargePeriods.ToLedger(context.Ledger.State(), wall);

    public DateTimeOffset ToWall(Timestamp time) =>
        DateTimeOffset.FromUnixTimeMilliseconds(context.Ledger.State().Clock.ToWall(time).UnixMs);

    private TimeWindow? FindWindow(Ticket ticket) =>
        context.Ledger.StateWith(ticket.LegKey?.Leg) is var state
        && state.FindLeg(ticket.LegKey?.Leg) is { } leg
            ? LegReports.StartWindow(state.Rules, leg)
            : null;

    /// <summary>Returns the time from a session's start to the first that a ticket allows.
    /// </summary>
    private TimeSpan OffsetOf(Ticket ticket, Charge charge) =>
        ToWall(FindWindow(ticket)?.From is { } from && from > ticket.At ? from : ticket.At)
        - charge.Start;

    private bool MayBelongTo(Ticket ticket, DateTimeOffset start) =>
        charges.FindByPayer(ticket.Payer) is { } paid
            ? (paid.StartedAt - start).Duration() <= BackendChargingLimits.ClockSlack
            : (ToWall(ticket.At) - start).Duration() <= BackendChargingLimits.StartDistanceMax;

    /// <summary>Finds the ticket that a session names, or else the nearest one of its time.
    /// </summary>
    private Ticket? FindTicket(Charge charge)
    {
        Timestamp start = ToLedger(charge.Start);
        Timestamp until = ToLedger(charge.LastAt + charge.Shift + BackendChargingLimits.ClockSlack);
        Ticket? named = tickets.Find(charge.Reference) is { } found && Covers(found, charge)
            ? found
            : tickets.Of(charge.Token, new(long.MaxValue))
                .Find(each => !each.IsCard && Covers(each, charge));
        if (start < named?.StartBy)
        {
            return named;
        }

        Ticket? near = tickets.Of(charge.Token, until).OrderBy(x => x.At.Since(start).Duration())
            .FirstOrDefault(each => start < each.StartBy && Covers(each, charge));
        return near ?? (named is not null && MayBelongTo(named, charge.StartedAt) ? named : null);
    }

    /// <summary>A card that cannot start offline was authorized, whatever the clock shows.
    /// </summary>
    private Ticket? FindOnlyTicket(Charge charge, DateTimeOffset now) =>
        cards.Accepted.Find(charge.Token) is { Whitelist: Whitelist.Never } card
        && card.IsValid(context.Clock.NowMs())
            ? tickets.Of(charge.Token, new(long.MaxValue)).FindAll(each => each.LegKey is null
                    && Covers(each, charge) && MayBelongTo(each, charge.StartedAt)
                    && charge.LastAt + charge.Shift + OffsetOf(each, charge)
                        <= now + BackendChargingLimits.ClockAheadMax)
                .MinBy(each => OffsetOf(each, charge).Duration())
            : null;

    private async Task<(Charge Charge, string? Why)> AskAsync(Charge charge, CancellationToken ct)
    {
        Timestamp start = ToLedger(charge.Start);
        if (cards.Accepted.Find(charge.Token) is not { } card)
        {
            return (charge, "its token is unknown, or its authorization was used or had expired");
        }

        CardVerdict verdict = await cpo.Cards.AuthorizeAsync(
            charge.Location.ToString(), ListEvses(charge, card.Home, start),
            new(card.Id, null, start), ct);
        return verdict.Reply is { } reply
            ? (charge with
            {
                Home = card.Home,
                Payer = verdict.Leg?.Leg.ToString() ?? $"{reply.Authorization}",
                LegKey = verdict.Leg,
            }, null)
            : (charge, verdict.Why);
    }

    /// <summary>
    /// Lists the session's EVSE, and its neighbors that the card's eMSP has reserved for that time.
    /// Only the eMSP knows whether one of those reservations is this driver's.
    /// </summary>
    private List<EvseId> ListEvses(Charge charge, CompanyId home, Timestamp start)
    {
        LedgerState state = context.Ledger.State();
        if (state.Evses.GetValueOrDefault(charge.Evse)?.Availability != Availability.Available)
        {
            return [charge.Evse];
        }

        IEnumerable<EvseId> reserved =
            from evse in evses.At(charge.Location)
            from booking in state.Calendar.GetValueOrDefault(evse.Id, [])
            where state.Trips[booking.Leg.Trip].Home == home
            let leg = state.FindLeg(booking.Leg)!
            where leg.State == LegState.Confirmed
                && LegReports.StartWindow(state.Rules, leg).Contains(start)
            select evse.Id;
        return reserved.Prepend(charge.Evse).Distinct().ToList() is { Count: > 1 } all
            ? TokenAuthorizer.Coverable(state, all)
            : [charge.Evse];
    }

    /// <summary>
    /// Returns whether an offline start may have found the ticket of another visit, whose tariff
    /// no longer applies.
    /// </summary>
    private bool IsLeftOver(Ticket ticket, Charge charge) =>
        ticket is { IsCard: true, LegKey: null }
        && tickets.Find(charge.Reference)?.Payer != ticket.Payer
        && cards.Accepted.Find(charge.Token) is { Whitelist: not Whitelist.Never }
        && cpo.Store.FindGrant(Digest.Parse(ticket.Payer)) is { } grant
        && !cpo.Cards.HasTariffsOf(grant, charge.Evse, ToLedger(charge.Start));

    private bool Covers(Ticket ticket, Charge charge) =>
        ticket.Location == charge.Location && ticket.Token == charge.Token
        && (ticket.LegKey is not null
            || (Digest.TryParse(ticket.Payer, out Digest id)
                && charges.FindByPayer(ticket.Payer) is null
                && cpo.Store.FindGrant(id) is { } grant
                && grant.Offers.Any(each => each.Evse == charge.Evse)));
}
