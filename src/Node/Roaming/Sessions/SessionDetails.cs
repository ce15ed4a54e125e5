using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Sessions;

/// <summary>
/// Collects the evidence of one session. It also finds the sessions of other companies on the
/// ledger, because every member can have to vote on a dispute.
/// </summary>
/// <param name="sources">The records.</param>
/// <param name="chain">The blocks, which contain the meter readings of reserved sessions.</param>
/// <param name="describe">Describes the CPO's record of a session.</param>
/// <param name="delays">The delays that the company's own drivers have reported.</param>
internal sealed class SessionDetails(
    SessionSources sources, ChainStore? chain, Func<CpoSession, CpoSessionAnswer> describe,
    LegDelays? delays = null)
{
    private readonly SessionDescriber _describer = new(sources);

    private HistoryView History => sources.History;

    /// <summary>Returns null if this node has no session or fee with the ID.</summary>
    /// <exception cref="FormatException">The text is not an ID.</exception>
    public SessionDetailAnswer? Find(string id)
    {
        if (!Digest.TryParse(id, out Digest local))
        {
            return Complete(Find(ChargeId.Parse(id)));
        }

        return sources.Cpo?.Find(local) is { } session ? Complete(Of(session)) : null;
    }

    private static string? AutomaticReasonOf(Dispute? dispute) => dispute switch
    {
        null => null,
        _ when EnergyCheck.IsReasonOf(dispute) => "IMPOSSIBLE_ENERGY",
        _ when SignedValueEvidence.IsReasonOf(dispute) => "SIGNED_VALUES",
        _ => null,
    };

    private static ReadingAnswer[] ReadingsOf(ReportedPeriods report)
    {
        List<ReadingAnswer> readings = [];
        long energyWh = 0;
        foreach (ReportedPeriod period in report.Periods)
        {
            readings.Add(new ReadingAnswer(period.From, energyWh, null));
            energyWh += period.EnergyWh;
        }

        return [.. readings, new ReadingAnswer(report.End, energyWh, null)];
    }

    private SessionDetailAnswer? Find(ChargeId id)
    {
        if (History.Trip(id.Leg.Trip) is { } trip)
        {
            return Of(trip, id);
        }

        if (id.Session is { } session)
        {
            return History.Report(session) is { } report ? Of(report) : null;
        }

        // A link to an own driver's ad hoc session keeps working after its CDR is issued.
        if (sources.Emsp?.Find(id.Leg) is not { Authorization: not null, HasStarted: true } own)
        {
            return null;
        }

        return (own.Cdr is { } billed ? Find(billed.Session) : null)
            ?? new SessionDetailAnswer(_describer.Describe(own), []);
    }

    private SessionDetailAnswer? Of(RetiredTrip trip, ChargeId id)
    {
        if (_describer.Describe(trip).FirstOrDefault(each => each.Id == id.ToString())
            is not { } row)
        {
            return null;
        }

        Session? session = trip.Sessions.FirstOrDefault(each => each.Id == id.Session);
        ReadingAnswer[] readings = session is null ? [] : ReadingsOf(trip.Trip, session);
        CpoSession? local = session is null
            ? null
            : sources.Cpo?.Find(CpoSession.IdOf(session.Evse, session.Id.ToString()));
        return new SessionDetailAnswer(row, readings)
        {
            CpoSession = local is null ? null : describe(local),
            ReadingsMissing = readings.Length <= session?.LastSequence,
            Cdr = trip.Cdrs.FirstOrDefault(each => each.Session == id.Session),
            Price = trip.Prices.FirstOrDefault(each => each.Session == id.Session),
            Fee = trip.Broken.FirstOrDefault(each => (ChargeId)each.Leg == id),
            Dispute = ChargeFinder.DisputeOf(trip, id),
        };
    }

    private SessionDetailAnswer Of(RetiredReport report)
    {
        Cdr cdr = report.Cdr;
        CpoSession? local = cdr.Owner == sources.Self && cdr.Voucher is { } grant
            ? sources.Cpo?.FindByGrant(grant)
            : null;
        ReportCharge charge = report.Reported.Report;
        return new SessionDetailAnswer(
            _describer.Describe(report),
            ReadingsOf(new ReportedPeriods(charge.Periods, charge.End)))
        {
            Cdr = cdr,
            Price = report.Price,
            Dispute = report.Dispute,
            CpoSession = local is null ? null : describe(local),
        };
    }

    private SessionDetailAnswer Of(CpoSession session)
    {
        SessionId? onLedger =
            session.State == CpoState.Billed ? session.Cdr : session.Reservation;
        SessionDetailAnswer detail = (onLedger is { } id ? Find(id) : null)
            ?? new SessionDetailAnswer(
                _describer.Describe(session),
                [
                    new ReadingAnswer(session.Report.StartedAt, 0, null),
                    .. (session.Report.Readings.IsDefault ? [] : session.Report.Readings)
                        .Select(each => new ReadingAnswer(each.At, each.EnergyWh, null)),
                ]);
        return detail with { CpoSession = describe(session) };
    }

    private SessionDetailAnswer? Complete(SessionDetailAnswer? detail)
    {
        if (detail is null)
        {
            return null;
        }

        LedgerState state = History.State;
        Evse? evse = state.Evses.GetValueOrDefault(EvseId.Parse(detail.Session.Evse));
        if (detail.Dispute is { IsOpen: true } open)
        {
            detail = detail with
            {
                DisputeUntil = Deadlines.Find(state, DeadlineKind.Dispute, open.Session.ToString()),
                DisputeFlood = DisputeOffer.GoesToVote(state, open),
            };
        }

        return detail with
        {
            MaxPowerW = evse?.Published.Connectors.Max(each => each.MaxPowerW),
            AutomaticReason = AutomaticReasonOf(detail.Dispute),
            CreditReason = detail.Fee is { } booked && FindReason(booked.Leg) is { } reason
                ? EnumNames.UpperSnake($"{reason}")
                : null,
            Disputable = DisputableCharges.List(
                sources.History, sources.Self, detail.Cdr is { } cdr ? [cdr] : [],
                detail.Fee is { } fee ? [fee] : []).Length > 0,
        };
    }

    private CreditReason? FindReason(LegId leg) =>
        delays?.IsLost(leg) == true ? CreditReason.Delayed : sources.Cpo?.FindCreditReason(leg);

    /// <summary>The state has the first and the last reading, and the blocks have the others.
    /// </summary>
    private ReadingAnswer[] ReadingsOf(Trip trip, Session session)
    {
        if (session.Backend is { } backend)
        {
            return ReadingsOf(new ReportedPeriods(backend.Periods, session.LastAt));
        }

        SortedDictionary<int, (Timestamp At, long MeterWh)> found = new()
        {
            [session.LastSequence] = (session.LastAt, session.LastMeterWh),
            [0] = (session.Start.At, session.Start.MeterWh),
        };
        foreach (MeterReading reading in SearchBlocks(trip, session))
        {
            found[reading.Sequence] = (reading.At, reading.MeterWh);
        }

        return
        [
            .. found.Values.Select(each =>
                new ReadingAnswer(each.At, each.MeterWh - session.Start.MeterWh, each.MeterWh)),
        ];
    }

    private IEnumerable<MeterReading> SearchBlocks(Trip trip, Session session)
    {
        ILookup<StepKind, long> steps = History.Steps(trip).All
            .Where(each => each.Leg == session.Id.Leg.Number)
            .ToLookup(each => each.Kind, each => each.Index);
        if (chain is null || steps[StepKind.Starts].Count() < session.Id.Attempt)
        {
            return [];
        }

        long start = steps[StepKind.Starts].ElementAt(session.Id.Attempt - 1);
        long end = steps[StepKind.Ends].FirstOrDefault(each => each > start, History.State.Size);
        EntrySearch search = History.Index.Read(connection => EntryMarks.Find(
            connection, new MarksOfRows(),
            new EntryFilter(nameof(ReportMeter), true, session.Evse.Company), end,
            Math.Max(start, chain.Kept?.Index ?? 0), SessionHistoryLimits.ReadingsSearchedMax));
        return
            from index in search.Indexes
            let bytes = chain.ReadEntry(index)
            where bytes is not null
            let entry = new EntryView(index, bytes)
            where entry.Outcome is { IsApplied: true }
            let report = entry.Transaction!.Content.Body as ReportMeter
            where report?.Reading.Session == session.Id
            select report!.Reading;
    }
}
