using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// Gathers the facts of charges from the records of the ledger, the eMSP and the CPO. They have the
/// list price until <see cref="ChargePricer"/> adds the payer's.
/// </summary>
internal sealed class ChargeFinder(SessionSources sources)
{
    private const long PluggedInMsMax = 24 * 60 * 60 * 1_000;

    private HistoryView History => sources.History;

    public static Dispute? DisputeOf(RetiredTrip trip, ChargeId id) =>
        (trip.Disputes ?? []).FirstOrDefault(each => each.Session == id);

    public static CompanyCharge AddPartner(CompanyCharge charge, DriverSession? session) =>
        charge with
        {
            Partner = session?.Backend?.Payer,
            IsPartnerReverseCharged = session?.Backend?.IsReverseCharged == true,
        };

    public Dispute? FindDispute(ChargeId id) => History.Trip(id.Leg.Trip) is { } trip
        ? DisputeOf(trip, id)
        : id.Session is { } session ? History.Report(session)?.Dispute : null;

    /// <summary>Returns what remains of a billed session after credits; null without one.
    /// </summary>
    public Money? FindRemaining(CpoSession session) =>
        session is { State: CpoState.Billed, Cdr: { } id } && Find(id) is { Original: not null } cdr
            ? cdr.Remaining
            : null;

    public bool IsRevoked(CompanyCharge cdr) =>
        History.Report(ChargeId.Parse(cdr.Id).Session!.Value)?.Reported.RevokedAt is not null;

    /// <summary>Returns whether only the ledger still has an ad hoc sale to a member.</summary>
    public bool IsOnlyOnLedger(CompanyCharge sale)
    {
        if (sources.Cpo is not { } cpo || IsRevoked(sale))
        {
            return false;
        }

        // A record begins when the car is plugged in, which can be long before the billed start.
        TimeWindow near = new(new(sale.StartedAt.UnixMs - PluggedInMsMax), new(sale.At.UnixMs + 1));
        return !cpo.ListBefore(sale.Evse, near.Until).Exists(IsOfSale)
            && !cpo.ListStarted(sale.Evse, near).Exists(IsOfSale);

        bool IsOfSale(CpoSession session) => session.Voucher?.Leg == sale.Leg;
    }

    /// <summary>Finds a CDR or a fee on the ledger.</summary>
    public CompanyCharge? Find(ChargeId id) =>
        Find(id.Leg).Find(each => each.Id == id.ToString());

    /// <summary>Finds a leg's CDRs and its fee on the ledger, the oldest first.</summary>
    public List<CompanyCharge> Find(LegId leg)
    {
        if (History.Trip(leg.Trip) is { } trip)
        {
            return [.. Of(trip).Where(each => each.Leg == leg && !each.IsEstimate)];
        }

        // The eMSP's record names the newest attempt, even if the history lacks earlier ones.
        int known = sources.FindSession(leg)?.Cdr?.Session.Attempt ?? 0;
        List<CompanyCharge> found = [];
        for (int attempt = 1; attempt <= SessionId.AttemptMax; attempt++)
        {
            if (History.Report(new SessionId(leg, attempt)) is { } report)
            {
                found.Add(Of(report));
            }
            else if (attempt >= known)
            {
                break;
            }
        }

        return found;
    }

    /// <summary>Returns a trip's sessions, and its fees that have an amount.</summary>
    public IEnumerable<CompanyCharge> Of(RetiredTrip trip) =>
    [
        .. trip.Cdrs.Select(each => Of(each, trip)),
        .. trip.Sessions.Where(each => each.State == SessionState.Active).Select(Of),
        .. trip.Broken.Where(each => each.Penalty.Amount > 0).Select(each => Of(each, trip)),
    ];

    public CompanyCharge Of(RetiredReport report) => Adjust(CompanyCharge.Of(
        report.Cdr, report.Price, report.Dispute, report.Reported.RevokedAt is not null));

    /// <summary>Reads an ad hoc session of an own driver. It must have started.</summary>
    public CompanyCharge Of(DriverSession session)
    {
        if (session.Cdr is { } billed && History.Report(billed.Session) is { } report)
        {
            return Of(report);
        }

        // At an own EVSE, the CPO's record also shows a review or a write-off, until it asks
        // another payer.
        if (session.Owner == sources.Self && session.Authorization is { } grant
            && sources.Cpo?.FindByGrant(grant) is { } local
            && !(session.IsWaived && (local.Request?.Authorization ?? grant) != grant))
        {
            return Of(local);
        }

        DeviceApi.ProgressBody known = session.Describe()!;
        ChargeState state = session switch
        {
            { Cdr.State: CdrState.Accepted } => ChargeState.Accepted,
            { Cdr.State: CdrState.Disputed } => ChargeState.Disputed,
            { Cdr.State: CdrState.Credited } => ChargeState.Credited,
            { Cdr: not null } => ChargeState.Issued,
            { IsSettledDirectly: true } => ChargeState.Settled,
            { HasEnded: false } => ChargeState.Charging,

            // Its energy counts for the payer that the CPO's record has now.
            { IsWaived: true } when session.Owner == sources.Self => ChargeState.WrittenOff,
            _ => session.Owner == sources.Self ? ChargeState.Own : ChargeState.Ended,
        };
        CompanyCharge charge = new(
            $"{session.Leg}", ChargeType.AdHoc, state, sources.Self, known.Evse, known.StartedAt,
            known.At, state == ChargeState.WrittenOff ? 0 : known.EnergyWh, known.Cost);
        return AddPartner(charge with { Leg = session.Leg }, session);
    }

    public CompanyCharge Of(CpoSession session)
    {
        if (session is { State: CpoState.Billed, Cdr: { } id } && History.Report(id) is { } report)
        {
            return Of(report);
        }

        CompanyCharge charge = CompanyCharge.Of(session);
        return charge.Emsp == sources.Self && charge.Leg is { } leg
            ? AddPartner(charge, sources.FindSession(leg))
            : charge;
    }

    public CompanyCharge Of(Session running) => new(
        $"{running.Id}", ChargeType.Reserved, ChargeState.Charging, running.Home, running.Evse,
        running.Start.At, running.LastAt, running.EnergyWh,
        running.LastAt > running.Start.At ? CdrCheck.CostOf(History.State, running) : null)
    {
        Leg = running.Id.Leg,
    };

    /// <summary>Applies the credits that the company gave or got outside the ledger.</summary>
    public CompanyCharge Adjust(CompanyCharge charge) => charge.Adjust(sources.Emsp?.Bills
        .Read(rows => rows.SumCredits(charge.Id, charge.Remaining!.Value.Currency)).Amount ?? 0);

    private CompanyCharge Of(Cdr cdr, RetiredTrip trip) => Adjust(CompanyCharge.Of(
        cdr, trip.Prices.FirstOrDefault(each => each.Session == cdr.Session),
        DisputeOf(trip, cdr.Session),
        trip.Sessions.Any(each => each.Id == cdr.Session && each.Backend?.RevokedAt is not null)));

    private CompanyCharge Of(BrokenLeg fee, RetiredTrip trip)
    {
        LegRequest leg = trip.Trip.Legs.First(each => each.Number == fee.Leg.Number).Request;
        return Adjust(
            CompanyCharge.Of(fee, leg, History.OcpiTariff(leg.Tariff), DisputeOf(trip, fee.Leg)));
    }
}
