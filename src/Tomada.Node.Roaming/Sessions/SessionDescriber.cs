using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Turns the records of the ledger, the eMSP and the CPO into rows of one kind.</summary>
internal sealed class SessionDescriber(SessionSources sources)
{
    private const string AdHoc = "AD_HOC";
    private const string Reserved = "RESERVED";

    private LedgerState State => sources.History.State;

    public static Dispute? DisputeOf(RetiredTrip trip, ChargeId id) =>
        (trip.Disputes ?? []).FirstOrDefault(each => each.Session == id);

    /// <summary>Returns what one company owes the other for a row.</summary>
    public static Money? OwedOf(SessionRowAnswer row) =>
        row.ReverseChargedTax is { } tax ? row.Amount - tax : row.Amount;

    /// <summary>Returns what remains of a billed session after credits; null without one.
    /// </summary>
    public static Money? FindRemaining(HistoryView history, CpoSession session)
    {
        if (session is not { State: CpoState.Billed, Cdr: { } id })
        {
            return null;
        }

        RetiredReport? report = history.Report(id);
        RetiredTrip? trip = report is null ? history.Trip(id.Leg.Trip) : null;
        Cdr? cdr = report?.Cdr ?? trip?.Cdrs.FirstOrDefault(each => each.Session == id);
        Dispute? dispute = trip is null ? report?.Dispute : DisputeOf(trip, id);
        Money? owed = dispute?.State == DisputeState.Credited ? dispute.Admitted : dispute?.Lowered;
        return owed is { } left
            ? ReverseCharging.WithTax(left, cdr!.Total, cdr.ReverseChargedTax)
            : null;
    }

    /// <summary>Returns a trip's sessions, and its fees that have an amount.</summary>
    public IEnumerable<SessionRowAnswer> Describe(RetiredTrip trip) =>
    [
        .. trip.Cdrs.Select(each => Describe(each, trip)),
        .. trip.Sessions.Where(each => each.State == SessionState.Active).Select(Describe),
        .. trip.Broken.Where(each => each.Penalty.Amount > 0).Select(each => Describe(each, trip)),
    ];

    public SessionRowAnswer Describe(Cdr cdr, Dispute? dispute)
    {
        string state = cdr.State switch
        {
            _ when cdr.Home == cdr.Owner => "OWN",
            CdrState.Accepted => "ACCEPTED",
            CdrState.Settled => "SETTLED",
            CdrState.Credited => "CREDITED",
            _ => "ISSUED",
        };
        SessionRowAnswer row = new(
            cdr.Session.ToString(), cdr.Voucher is null ? Reserved : AdHoc, state, cdr.Home.Value,
            cdr.Owner.Value, cdr.Evse.ToString(), cdr.Period.From, cdr.Period.Until, cdr.EnergyWh,
            cdr.DriverTotal)
        {
            Period = cdr.SettledIn ?? dispute?.ChargedIn,
            ReverseChargedTax = cdr.ReverseChargedTax,
        };
        return Name(Adjust(Apply(row, dispute)), cdr.Session.Leg);
    }

    /// <summary>Describes an ad hoc session of an own driver. It must have started.</summary>
    public SessionRowAnswer Describe(DriverSession session)
    {
        if (session.Cdr is { } billed && sources.History.Report(billed.Session) is { } report)
        {
            return Describe(report.Cdr, report.Dispute);
        }

        // At an own EVSE, the CPO's record also shows a review or a write-off.
        if (session.Owner == sources.Self && session.Authorization is { } grant
            && sources.Cpo?.FindByGrant(grant) is { } local)
        {
            return Describe(local);
        }

        DriverSessionAnswer known = DriverSessionView.Of(session, sources.Self);
        SessionRowAnswer row = new(
            session.Leg.ToString(), AdHoc, known.State, sources.Self.Value, session.Owner.Value,
            known.Evse, known.StartedAt, known.At, known.EnergyWh, known.Price);
        return Name(row, session.Leg);
    }

    public SessionRowAnswer Describe(CpoSession session)
    {
        if (session is { State: CpoState.Billed, Cdr: { } id }
            && sources.History.Report(id) is { } report)
        {
            return Describe(report.Cdr, report.Dispute);
        }

        Money? price = session.CappedCost;
        string state = StateOf(session);
        bool isUnpaid = state is "FREE" or "WRITTEN_OFF";
        SessionRowAnswer row = new(
            session.Id.ToString(), AdHoc, state, session.Home?.Value, sources.Self.Value,
            session.Report.Evse.ToString(), session.Start, session.Total.At, session.Total.EnergyWh,
            isUnpaid && price is { } waived ? waived with { Amount = 0 } : price)
        {
            OriginalAmount = state == "WRITTEN_OFF" ? price : null,
        };
        return Name(row, session.Voucher?.Leg);
    }

    /// <summary>A dispute outranks the charge's own state, which stays settled once it is.
    /// </summary>
    private static SessionRowAnswer Apply(SessionRowAnswer row, Dispute? dispute) => dispute switch
    {
        { IsOpen: true, Lowered: { } owed } => Credit(row, owed) with { State = "DISPUTED" },
        { IsOpen: true } => row with { State = "DISPUTED" },
        { State: DisputeState.Credited } => Credit(row, dispute.Admitted),
        _ => row,
    };

    private static SessionRowAnswer Credit(SessionRowAnswer row, Money owed)
    {
        Money left = ReverseCharging.WithTax(owed, OwedOf(row)!.Value, row.ReverseChargedTax);
        return row with
        {
            State = "CREDITED",
            Amount = left,
            OriginalAmount = row.OriginalAmount ?? row.Amount,
            ReverseChargedTax = row.ReverseChargedTax is null ? null : left - owed,
        };
    }

    /// <summary>Applies the credits that the company gave, or got as eMSP, outside the ledger.
    /// </summary>
    private SessionRowAnswer Adjust(SessionRowAnswer row)
    {
        if (OwedOf(row) is not { Amount: > 0 } owed)
        {
            return row;
        }

        long credited =
            sources.Emsp?.Bills.Read(rows => rows.SumCredits(row.Id, owed.Currency)).Amount ?? 0;
        return credited == 0
            ? row
            : Credit(row, owed with { Amount = Math.Max(0, owed.Amount - credited) });
    }

    private string StateOf(CpoSession session) => session.State switch
    {
        CpoState.Charging when session.Report.Reason is null => "CHARGING",
        CpoState.Held => "HELD",
        CpoState.Billed => "ISSUED",
        CpoState.Recorded => session.Home == sources.Self ? "OWN" : "FREE",
        CpoState.Revoking or CpoState.WrittenOff => "WRITTEN_OFF",
        _ => "ENDED",
    };

    /// <summary>A CDR that moves no money is revoked without a credit.</summary>
    private SessionRowAnswer Describe(Cdr cdr, RetiredTrip trip)
    {
        Dispute? dispute = DisputeOf(trip, cdr.Session);
        SessionRowAnswer row = Describe(cdr, dispute);
        bool isRevoked = trip.Sessions.Any(
            each => each.Id == cdr.Session && each.Backend?.RevokedAt is not null);
        return dispute is not null || !isRevoked ? row : row with
        {
            State = "CREDITED",
            Amount = Money.Zero(cdr.Total.Currency),
            OriginalAmount = row.Amount,
        };
    }

    private SessionRowAnswer Describe(Session running) => Name(
        new SessionRowAnswer(
            running.Id.ToString(), Reserved, "CHARGING", running.Home.Value,
            running.Evse.Company.Value, running.Evse.ToString(), running.Start.At, running.LastAt,
            running.EnergyWh,
            running.LastAt > running.Start.At ? CdrCheck.CostOf(State, running) : null),
        running.Id.Leg);

    private SessionRowAnswer Describe(BrokenLeg fee, RetiredTrip trip)
    {
        LegRequest leg = trip.Trip.Legs.First(each => each.Number == fee.Leg.Number).Request;
        SessionRowAnswer row = new(
            fee.Leg.ToString(), fee.Reason == BreakReason.NotUsed ? "NO_SHOW" : "PENALTY",
            fee.SettledIn is null ? "ACCEPTED" : "SETTLED", fee.Home.Value, fee.Owner.Value,
            leg.Evse.ToString(), leg.Window.From, fee.At, 0, fee.DriverTotal)
        {
            Period = fee.SettledIn ?? DisputeOf(trip, fee.Leg)?.ChargedIn,
            ReverseChargedTax = fee.ReverseChargedTax,
        };
        return Name(Adjust(Apply(row, DisputeOf(trip, fee.Leg))), fee.Leg);
    }

    /// <summary>Adds the names of the location and of an own driver.</summary>
    private SessionRowAnswer Name(SessionRowAnswer row, LegId? leg)
    {
        if (State.Evses.GetValueOrDefault(EvseId.Parse(row.Evse))?.Published is { } evse)
        {
            string? location = State.Locations.GetValueOrDefault(evse.Location)?.Name;
            row = row with { Location = location, Label = evse.Label };
        }

        if (leg is not { } own || row.Emsp != sources.Self.Value)
        {
            return row;
        }

        DriverSession? session = sources.FindSession(own);
        string? driver = session?.Driver ?? sources.CarOf(own.Trip);
        return row with
        {
            Driver = driver,
            DriverName = driver is null ? null : sources.NameOf(driver),
            Card = session?.OwnCard,
        };
    }
}
