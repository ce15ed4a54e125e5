using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// The ledger at one height with its past: what is in the state, and what left it. One answer reads
/// from one view, so that it is of one moment.
/// </summary>
/// <param name="State">The ledger.</param>
/// <param name="Index">May still lack the state's newest blocks.</param>
internal sealed record HistoryView(LedgerState State, HistoryIndex Index)
{
    public ArchiveReader Archive => new(Index);

    /// <summary>Queries the index, after it has written the blocks that it still holds.</summary>
    public T Read<T>(Func<SqliteConnection, T> query)
    {
        if (Index.Newest < State.Height)
        {
            Index.WaitUntilWritten();
        }

        return Index.Read(query);
    }

    /// <summary>
    /// A trip with all that hangs on it, as it stands or as it left the state; null when neither
    /// knows it.
    /// </summary>
    public RetiredTrip? Trip(TripId id) => State.Trips.ContainsKey(id)
        ? ArchivedRecord.Of(State, id)!.StandingIn(State.OpenPeriodNumber).ToTrip()
        : Past(id, each => each.ToTrip(), HistoryRows.Trip, id.Digest.ToArray());

    /// <summary>Returns an ad hoc session from the state or the past, or null.</summary>
    public RetiredReport? Report(SessionId id) =>
        StandingReport(id) ?? (PlaceOf(id) is { } place ? Report(place) : null);

    /// <summary>Returns the session of a report, or null if this node has lost it.</summary>
    public RetiredReport? Report(ReportPlace place) =>
        StandingReport(place.Session) is { } standing && standing.Cdr.IssuedAt == place.IssuedAt
            ? standing
            : Past(
                place.Session.Leg.Trip,
                record => record.ToReports().FirstOrDefault(each =>
                    (each.Cdr.Session, each.Cdr.IssuedAt) == (place.Session, place.IssuedAt)),
                HistoryRows.Report, HistoryRows.KeyOf(place.Session, place.IssuedAt));

    /// <summary>Returns where an ad hoc session was reported, or null.</summary>
    public ReportPlace? PlaceOf(SessionId id) =>
        Read(connection => ReportRows.Find(connection, id, State.Size));

    /// <summary>Lists the reports of ad hoc sessions below a log index, newest first.</summary>
    public IReadOnlyList<ReportPlace> Reports(long below, int max) => Read(
        connection => ReportRows.Read(connection, Math.Min(below, State.Size), max));

    /// <summary>Queries the charge table. Returns null while the table has a gap.</summary>
    public List<long>? Charges(Func<SqliteConnection, List<long>> query) => Read(connection =>
        HistoryReach.Hole(connection, HistoryPart.Charges, 1, State.Height) is null
            ? query(connection)
            : null);

    /// <summary>Lists the gaps in a part of the index, up to this state.</summary>
    public List<MissingBlocks> Holes(HistoryPart part)
    {
        if (Index.Newest < State.Height)
        {
            Index.WaitUntilWritten();
        }

        return part == HistoryPart.Retired
            ? Index.LostRecords(State)
            : Index.Holes(part, State.Height);
    }

    /// <summary>Lists the gaps that ended after a company's first admission, or else all.</summary>
    public List<MissingBlocks> Holes(HistoryPart part, CompanyId? company)
    {
        List<MissingBlocks> gaps = Holes(part);
        if (company is not null
            && !State.Genesis.Draft.Founders.Any(each => each.Member.Company == company))
        {
            gaps.RemoveAll(gap => !State.MemberHistory.Any(each =>
                each.Key <= gap.To && each.Value.Change.Joining?.Member.Company == company));
        }

        return gaps;
    }

    /// <summary>A settlement period; null when it never was.</summary>
    public Period? Period(int number) => State.Periods.GetValueOrDefault(number)
        ?? Retired(HistoryRows.Period, HistoryRows.KeyOf(number));

    /// <summary>
    /// The most that a leg can cost by the price list that it pins; null when it cannot be priced.
    /// </summary>
    public Money? Most(LegRequest leg)
    {
        if (leg.Window.Until.UnixMs - leg.Window.From.UnixMs > LedgerLimits.SessionMsMax)
        {
            return null;
        }

        if (TariffBook.CurrencyOf(State, leg.Tariff) is not null)
        {
            return TariffBook.Most(State, leg.Tariff, leg.Window, leg.EnergyWh);
        }

        byte[] key = leg.Tariff.ToArray();
        return Retired(HistoryRows.Tariff, key) is { } simple
            ? TariffEngine.Price(simple, leg.Window, leg.EnergyWh).Total
            : Retired(HistoryRows.OcpiTariff, key) is { } full
                ? TariffBook.Most(full, leg.Window, leg.EnergyWh)
                : null;
    }

    /// <summary>Returns an OCPI tariff from the state or the past, or null.</summary>
    public OcpiTariff? OcpiTariff(Digest hash) => State.OcpiTariffs.GetValueOrDefault(hash)
        ?? Retired(HistoryRows.OcpiTariff, hash.ToArray());

    /// <summary>The site of an EVSE, also of a withdrawn one; null when it has none.</summary>
    public string? SiteOf(EvseId id) => State.Evses.TryGetValue(id, out Evse? evse)
        ? evse.Published.Location.ToString()
        : Read(connection => HistoryRows.ReadSite(connection, id));

    /// <summary>Returns whether an EVSE was AC or DC at a time; null if that is unknown.</summary>
    public CurrentKind? CurrentOf(EvseId id, Timestamp at) =>
        Read(connection => CurrentRows.Read(connection, id, at))
        ?? (State.Evses.TryGetValue(id, out Evse? now) ? PriceRule.CurrentOf(now.Published) : null);

    /// <summary>What concerned a trip so far.</summary>
    public TripSteps Steps(Trip trip) => new(
        [.. Read(connection => StepRows.Read(connection, trip, State.Size))]);

    /// <summary>Trips below a log index, newest first, refused ones too.</summary>
    public IReadOnlyList<TripPlace> Trips(long below, int max) => Read(
        connection => HistoryRows.ReadTrips(connection, Math.Min(below, State.Size), max));

    /// <summary>How often a company answered.</summary>
    public AnswerCounts Answers(CompanyId company) => Read(
        connection => HistoryRows.ReadAnswers(connection, company));

    /// <summary>The ClosePeriod of a period; null when it is not known.</summary>
    public TransactionId? Closing(int period) => Read(
        connection => HistoryRows.ReadClosing(connection, period));

    /// <summary>A record leaves the state from the archive, or directly after its last restore.
    /// </summary>
    private T? Past<T>(TripId id, Func<ArchivedRecord, T?> take, RetiredKind<T> kind, byte[] key)
        where T : class
    {
        (ArchivedRecord? record, bool isPast) =
            Archive.FindNewest(State, id, each => take(each) is not null);
        return (isPast ? Retired(kind, key) : null) ?? (record is null ? null : take(record));
    }

    private T? Retired<T>(RetiredKind<T> kind, byte[] key)
        where T : class => Read(connection => HistoryRows.Read(connection, kind, key));

    private RetiredReport? StandingReport(SessionId id) =>
        State.Of(Tables.Reports).TryGetValue(id, out ReportedSession? reported)
            ? new RetiredReport(
                reported,
                State.Standing(State.Cdrs[id]),
                State.Of(Tables.CdrPrices).GetValueOrDefault(id),
                State.Of(Tables.Disputes).GetValueOrDefault(id))
            : null;
}
