using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using CpoFilter = Tomada.Node.Roaming.Cpo.SessionFilter;
using DriverFilter = Tomada.Node.Roaming.Emsp.SessionFilter;

namespace Tomada.Node.Sessions;

/// <summary>
/// Lists each session of the company once. Reserved sessions and fees come from the ledger, ad hoc
/// sessions of its drivers from the eMSP's records, and all others from the CPO's records.
/// </summary>
/// <param name="sources">The records.</param>
/// <param name="query">The filter.</param>
/// <param name="pageSize">The records that one page reads from each source.</param>
internal sealed class SessionHistory(
    SessionSources sources, SessionQuery query, int pageSize = SessionHistoryLimits.RecordsPerPage)
{
    private const long ClockMarginMs = 3_600_000;

    private readonly int _tripsMax = pageSize;
    private readonly Dictionary<LegId, DriverSession> _known = [];
    private readonly List<CompanyCharge> _charges = [];

    /// <summary>The ad hoc sessions that one page reads for each role.</summary>
    public int Limit { get; init; } = pageSize;

    /// <summary>Also reads the records of the 30 days before the query, in case a corrected start
    /// has not reached one of them.</summary>
    public bool IsThorough { get; init; } = true;

    private SessionSources Sources => field ??= sources with { Known = _known };

    private ChargeFinder Finder => field ??= new(Sources);

    /// <summary>Reads one page. Call it once.</summary>
    /// <param name="at">The page.</param>
    /// <param name="horizonMs">How long before a session its trip can have been proposed. The
    /// search for trips ends that long before the start of the query.</param>
    public SessionHistoryAnswer Read(SessionCursor at, long horizonMs)
    {
        // A text that is an ID needs no search through all sessions.
        _charges.AddRange(query.Text is { } text && at == SessionCursor.First
            ? new SessionFinder(Sources, Limit).Find(text, query.Named)
            : []);
        bool isId = _charges.Count > 0;
        SessionQuery filter = isId ? query with { Text = null } : query;
        bool hasVisitors = !query.IsFees && query.Driver is null;
        SessionCursor next = isId ? default : new(
            at.Trips == 0 ? 0 : AddTrips(at.Trips, horizonMs),
            at.Drivers == 0 || query.IsFees ? 0 : AddDrivers(at.Drivers),
            at.Evses == 0 || !hasVisitors ? 0 : AddVisitors(at.Evses),
            at.Recovered == 0 || !hasVisitors ? 0 : AddRecovered(at.Recovered));
        SessionDescriber describer = new(Sources);
        return new SessionHistoryAnswer(
            [
                .. from charge in _charges
                   let row = describer.Name(charge)
                   where filter.Matches(row, sources)
                   orderby row.StartedAt descending
                   select describer.Price(row, charge),
            ],
            sources.HasAll(query.From, query.Until),
            next.IsEnd ? null : next.ToString());
    }

    private long AddTrips(long below, long horizonMs)
    {
        if (query.Driver is { } driver)
        {
            AddTripsOf(driver);
            return 0;
        }

        IReadOnlyList<TripPlace> places = sources.History.Trips(below, _tripsMax);
        if (places.Count == 0)
        {
            return 0;
        }

        // The page's oldest trip is always loaded, because its time can end the search.
        HashSet<long> foreign = sources.History.Read(db =>
            TripCompanyRows.FindForeign(db, sources.Self, places[^1].Index + 1, places[0].Index));
        foreach (RetiredTrip trip in places.Where(each => !foreign.Contains(each.Index))
            .Select(each => sources.History.Trip(each.Id)).OfType<RetiredTrip>())
        {
            if (trip.Trip.ProposedAt.UnixMs + horizonMs < query.From?.UnixMs)
            {
                return 0;
            }

            if (trip.Trip.Home == sources.Self
                || trip.Trip.Legs.Any(leg => leg.Request.Evse.Company == sources.Self))
            {
                _charges.AddRange(Finder.Of(trip));
            }
        }

        return places.Count == _tripsMax ? places[^1].Index : 0;
    }

    /// <summary>The eMSP's records reach further back than a car's list of trips.</summary>
    private void AddTripsOf(string driver)
    {
        // A row can be a fee for another leg of the session's trip, before or after the session.
        long marginMs = Math.Max(sources.History.State.Rules.HorizonMs, Rules.Default.HorizonMs);
        long fromMs = (query.From?.UnixMs ?? 0) - marginMs;
        long untilMs = Math.Min(query.Until?.UnixMs ?? long.MaxValue, long.MaxValue - marginMs)
            + marginMs;
        IEnumerable<TripId> billed =
            sources.Emsp?.Reserved(driver, fromMs, untilMs).Select(each => each.Leg.Trip) ?? [];
        _charges.AddRange(sources.TripsOf(driver).Union(billed).Select(sources.History.Trip)
            .OfType<RetiredTrip>().SelectMany(Finder.Of));
    }

    private long AddDrivers(long before)
    {
        Timestamp? from = IsThorough ? EarliestStart() : query.From;
        List<DriverSession> found = sources.Emsp?.List(
            new DriverFilter(query.Driver, null, from, query.Until, before, Limit)) ?? [];
        found.ForEach(each => _known[each.Leg] = each);
        _charges.AddRange(found.Select(Finder.Of));
        return found.Count == Limit ? found[^1].Number : 0;
    }

    private long AddVisitors(long before)
    {
        CompanyId? home = query.IsOwnDrivers ? sources.Self : null;
        CpoFilter filter =
            new(Home: home, Evse: query.Evse, From: EarliestStart(), Until: query.Until);
        if (!IsThorough && query.From is { } from)
        {
            LedgerState state = sources.History.State;
            long wallMs = state.Clock.ToEarliestWall(from, state.Genesis.Draft.Time).UnixMs;
            filter = filter with { Active = new(from, wallMs - ClockMarginMs) };
        }

        List<(long Sequence, CpoSession Session)> found =
            sources.Cpo?.List(filter, before, Limit) ?? [];
        _charges.AddRange(found.Select(each => each.Session)
            .Where(each => each is { State: not CpoState.Reserved, Reservation: null }
                && !IsInEmspRecords(each))
            .Select(Finder.Of));
        return found.Count == Limit ? found[^1].Sequence : 0;
    }

    private long AddRecovered(long before)
    {
        List<(long Number, LegId Leg)> found = sources.Emsp?.Bills.Read(
            rows => rows.Journal.ListRecovered(before, EarliestStart()?.UnixMs ?? 0, Limit)) ?? [];

        // A station or backend may have reported the session again.
        _charges.AddRange(found.SelectMany(each => Finder.Find(each.Leg).TakeLast(1))
            .Where(Finder.IsOnlyOnLedger));
        return found.Count == Limit ? found[^1].Number : 0;
    }

    /// <summary>A CPO records the time of plugging in, and the billed start can be later.
    /// </summary>
    private Timestamp? EarliestStart() => query.From is { } from
        ? new Timestamp(Math.Max(0, from.UnixMs - LedgerLimits.SessionMsMax))
        : null;

    private bool IsInEmspRecords(CpoSession session) =>
        session.Home == sources.Self && session.Voucher is { } voucher
        && Sources.FindSession(voucher.Leg) is { HasStarted: true };
}
