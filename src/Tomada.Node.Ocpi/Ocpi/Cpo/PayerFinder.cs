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
    public bool IsOfNetwork(OcpiConnection connection, UsedToken used, DateTimeOffset start)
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

    /// <summary>Returns the token's ID. OCPI 2.1.1 names a card only by its contract.</summary>
    public string IdOf(UsedToken used) => tickets.Find(used.Reference)?.Token is { } named
        && (named == used.Uid || CardId.Normalize(used.Contract) == used.Uid)
            ? named
            : tokens.FindByContract(used.Contract)?.Card.Id ?? used.Uid;

    /// <summary>Uses an authorization that the backend was given, or requests one afterwards.
    /// </summary>
    /// <returns>The session with its payer, or the reason why nobody pays.</returns>
    public async Task<(Charge Charge, string? Why)> FindAsync(Charge charge, CancellationToken ct)
    {
        LedgerState state = context.Ledger.State();
        Timestamp start = ChargePeriods.ToLedger(state, charge.StartedAt);
        Timestamp until =
            ChargePeriods.ToLedger(state, charge.LastAt + BackendChargingLimits.ClockSlack);
        Ticket? ticket = new[] { tickets.Find(charge.Reference) }.OfType<Ticket>()
            .Concat(tickets.Of(charge.Token, until).OrderBy(x => x.At.Since(start).Duration()))
            .FirstOrDefault(each => Covers(each, charge, start));
        if (ticket is null || IsLate(state, ticket, charge))
        {
            (Charge asked, string? why) = await AskAsync(charge, start, ct);
            if (ticket is null || asked.Payer is not null)
            {
                return (asked, why);
            }
        }

        return (
            charge with { Home = ticket.Home, Payer = ticket.Payer, LegKey = ticket.LegKey }, null);
    }

    /// <summary>
    /// Returns whether the card was probably presented to stop the session, or to start the next
    /// one. That authorization would pay only for the session's last moments.
    /// </summary>
    private static bool IsLate(LedgerState state, Ticket ticket, Charge charge)
    {
        DateTimeOffset middle = charge.StartedAt + ((charge.LastAt - charge.StartedAt) / 2);
        return ticket.IsCard && charge.IsEnded
            && !ticket.Reference.Equals(charge.Reference, StringComparison.OrdinalIgnoreCase)
            && ticket.At > ChargePeriods.ToLedger(state, middle + BackendChargingLimits.ClockSlack);
    }

    private async Task<(Charge Charge, string? Why)> AskAsync(
        Charge charge, Timestamp start, CancellationToken ct)
    {
        if (cards.Accepted.Find(charge.Token) is not { } card)
        {
            return (charge, "its token is unknown, or its authorization had expired");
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

    private bool Covers(Ticket ticket, Charge charge, Timestamp start) =>
        ticket.Location == charge.Location && ticket.Token == charge.Token && start < ticket.StartBy
        && (ticket.LegKey is not null
            || (Digest.TryParse(ticket.Payer, out Digest id)
                && charges.FindByPayer(ticket.Payer) is null
                && cpo.Store.FindGrant(id) is { } grant
                && grant.Offers.Any(each => each.Evse == charge.Evse)));
}
