using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Postgres;

/// <summary>
/// Finds the trips and ad hoc sessions that blocks changed, by reading the blocks. Their rows come
/// from the node's newest state and its history index. Executing the blocks again would need a
/// second state in memory, and after a long outage a replay of the whole chain.
/// </summary>
internal sealed class BlockChanges(HistoryView history)
{
    /// <summary>The edition of the next block. Set it before adding the first one.</summary>
    public Edition Edition { get; set; }

    public HashSet<TripId> Trips { get; } = [];

    /// <summary>Trips that may have lost a leg or a session.</summary>
    public HashSet<TripId> Reshaped { get; } = [];

    /// <summary>Ad hoc sessions, each with the time of its CDR.</summary>
    public HashSet<(SessionId Session, Timestamp IssuedAt)> Reports { get; } = [];

    public HashSet<EvseId> WithdrawnEvses { get; } = [];

    /// <summary>Former members whose EVSEs the rules withdrew.</summary>
    public HashSet<string> WithdrawnCompanies { get; } = [];

    /// <summary>Whether a period netted charges. Blocks do not name those charges.</summary>
    public bool HasNetted { get; private set; }

    /// <summary>Notes what a block changed, and returns the rows that it states in full.</summary>
    public List<SqlRow> Add(BlockView block)
    {
        List<SqlRow> rows = [LedgerRows.Of(block)];
        Edition next = Edition;
        foreach (EntryView entry in block.Entries)
        {
            if (entry.Outcome is { IsApplied: true })
            {
                Body body = entry.Transaction!.Content.Body;
                rows.AddRange(Published(body, entry.Index, block.Seal.Time));
                Note(SubjectOf(body), entry.Index, block.Seal.Time);
            }

            foreach (Effect effect in Entry.EffectsOf(entry.Entry))
            {
                Note(SubjectOf(effect), entry.Index, block.Seal.Time);
                next = effect is RulesChanged changed ? Edition.Of(changed.Rules) : next;
            }
        }

        Edition = next;
        return rows;
    }

    private static object? SubjectOf(Body body) => body switch
    {
        AnswerLeg x => x.Leg,
        AcceptLegs x => x,
        CancelTrip x => x.Trip,
        SnoozeTrip x => x.Trip,
        UseLeg x => x.Leg,
        ReportLeg x => x,
        ReportMeter x => x.Reading.Session.Leg,
        EndSession x => x.End.Session.Leg,
        AcknowledgeCdr x => x.Session,
        DisputeCdr x => x.Session,
        WithdrawEvse x => x.Evse,
        _ => null,
    };

    private static object? SubjectOf(Effect effect) => effect switch
    {
        TripHeld x => x.Trip,
        TripWaits x => x.Trip,
        TripConfirmed x => x.Trip,
        TripRefused x => x.Leg,
        TripExpired x => x.Trip,
        TripEnded x => x.Trip,
        LegEnded x => x.Leg,
        LegBroken x => x.Broken.Leg,
        LegExtended x => x.Leg,
        LegMoved x => x.Leg,
        SessionStarted x => x.Session.Leg,
        CdrIssued x => x.Cdr,
        CdrAccepted x => x.Session,
        ChargeRevoked x => x.Session,
        DisputeWaits x => x.Session,
        DisputeEnded x => x.Session,
        _ => effect,
    };

    private SqlRow[] Published(Body body, long index, Timestamp at)
    {
        return body switch
        {
            PutLocation x => [LedgerRows.Of(x)],
            PutEvse x => [LedgerRows.Of(x, history.State)],
            PutTariff x => Version(x.Id, new TariffContent(x.Tariff, null)),
            PutOcpiTariff x => Version(x.Id, new TariffContent(null, Stored(x.Tariff))),
            WithdrawTariff x => [LedgerRows.Of(x.Id, index, at, null)],
            ReportCharge { Content: { } tariff } => [LedgerRows.Of(tariff)],
            _ => [],
        };

        SqlRow[] Version(TariffId id, TariffContent tariff) =>
            [LedgerRows.Of(tariff), LedgerRows.Of(id, index, at, tariff.Hash())];
    }

    /// <summary>Repeats the change that the ledger makes to a tariff before it hashes it.</summary>
    private OcpiTariff Stored(OcpiTariff tariff) =>
        Edition.ChecksZonesAndCurrencies ? tariff.WithZonesOf(Edition) : tariff;

    private void Note(object? subject, long index, Timestamp at)
    {
        switch (subject)
        {
            case TripId trip:
                Trips.Add(trip);
                break;
            case LegId leg:
                Trips.Add(leg.Trip);
                break;
            case AcceptLegs many:
                Trips.UnionWith(many.Legs.Select(leg => leg.Trip));
                break;
            case TripServed served:
                Reshape(served.Trip);
                break;
            case AttemptFailed failed:
                Reshape(failed.Session.Leg.Trip);
                break;
            case ReportLeg report:
                Reshape(report.Session.Leg.Trip);
                break;
            case Cdr { Voucher: not null } adHoc:
                Reports.Add((adHoc.Session, adHoc.IssuedAt));
                break;
            case Cdr cdr:
                Trips.Add(cdr.Session.Leg.Trip);
                break;
            case ChargeId charge:
                Note((object?)charge.Session ?? charge.Leg, index, at);
                break;
            case SessionId session:
                Note(session, index, at);
                break;
            case EvseId evse:
                WithdrawnEvses.Add(evse);
                break;
            case DeadlineRan { Subject: { Kind: DeadlineKind.FormerMemberEvses } former }:
                WithdrawnCompanies.Add(former.Id);
                break;
            case PeriodClosed or PeriodCutOff:
                HasNetted = true;
                break;
        }
    }

    private void Note(SessionId session, long index, Timestamp at)
    {
        if (Trips.Contains(session.Leg.Trip) || history.State.Trips.ContainsKey(session.Leg.Trip))
        {
            Trips.Add(session.Leg.Trip);
        }
        else if (history.State.Cdrs.TryGetValue(session, out Cdr? cdr) && cdr.IssuedAt <= at)
        {
            Reports.Add((session, cdr.IssuedAt));
        }
        else if (history.Index.Read(db => ReportRows.Find(db, session, index + 1)) is { } place)
        {
            Reports.Add((session, place.IssuedAt));
        }
        else
        {
            Trips.Add(session.Leg.Trip);
        }
    }

    private void Reshape(TripId trip)
    {
        Trips.Add(trip);
        Reshaped.Add(trip);
    }
}
