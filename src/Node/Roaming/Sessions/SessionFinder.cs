using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Looks up the company's sessions and fees by an ID, through indexes only.</summary>
/// <param name="sources">The records.</param>
/// <param name="max">The most IDs that are read from each index.</param>
internal sealed class SessionFinder(SessionSources sources, int max)
{
    private readonly ChargeFinder _finder = new(sources);

    /// <summary>Returns the charges at their list prices.</summary>
    /// <param name="text">The beginning of the ID of a session, a CDR or a receipt.</param>
    /// <param name="named">The legs that OCPI knows by this text.</param>
    public List<CompanyCharge> Find(string text, IEnumerable<LegId> named) =>
    [
        .. named.SelectMany(FindByLeg).Concat(FindByPrefix(text))
            .Where(each => each.Emsp == sources.Self || each.Evse.Company == sources.Self)
            .DistinctBy(each => each.Id),
    ];

    private IEnumerable<CompanyCharge> FindByPrefix(string text)
    {
        // A line of the journal has the charge's ID between colons.
        text = Array.Find(text.Split(':'), each => each.Contains('/')) ?? text;

        // Receipts and pages shorten the digits with an ellipsis.
        string[] parts = text.Trim().ToLowerInvariant().Split('/');
        string digits = parts[0].TrimEnd('…', '.');
        if (digits.Length < SessionHistoryLimits.IdPrefixMin || !digits.All(char.IsAsciiHexDigit))
        {
            return [];
        }

        HistoryView history = sources.History;
        string end = parts is [_, { Length: > 0 } number, ..] ? $"/{number}" : "";
        IEnumerable<LegId> legs =
        [
            .. sources.Emsp?.FindLegs(digits, max) ?? [],
            .. history.Read(db => ReportRows.Find(db, digits, max)).Select(x => x.Session.Leg),
            .. from trip in history.Read(db => HistoryRows.FindTrips(db, digits, max))
               from leg in history.Trip(trip)?.Trip.Legs ?? []
               select new LegId(trip, leg.Number),
        ];
        return legs.Distinct().Where(each => $"{each}".EndsWith(end, StringComparison.Ordinal))
            .SelectMany(FindByLeg)
            .Concat(sources.Cpo?.FindByPrefix(digits).Select(_finder.Of) ?? []);
    }

    private IEnumerable<CompanyCharge> FindByLeg(LegId leg)
    {
        if (sources.FindSession(leg) is { Voucher: not null, HasStarted: true } own)
        {
            return [_finder.Of(own)];
        }

        if (sources.History.Trip(leg.Trip) is { } trip)
        {
            return _finder.Of(trip).Where(each => each.Leg == leg);
        }

        // A correction replaces the CDRs before it.
        return Enumerable.Range(1, SessionId.AttemptMax)
            .Select(attempt => sources.History.Report(new SessionId(leg, attempt)))
            .OfType<RetiredReport>().TakeLast(1)
            .Select(_finder.Of);
    }
}
