using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Sessions;

/// <summary>Turns charges into rows of the session list.</summary>
internal sealed class SessionDescriber(SessionSources sources)
{
    private readonly ChargeFinder _finder = new(sources);
    private readonly ChargePricer _pricer = new(sources);

    /// <summary>
    /// Returns what is owed for a session that the company bills itself. That is nothing while the
    /// amount is an estimate, because the CPO may never bill it, or may bill another payer.
    /// </summary>
    public static Money? RetailTotalOf(SessionRowAnswer row, CompanyId self) =>
        row.Emsp == self.Value && row is { Kind: not "PENALTY", State: not ("CHARGING" or "ENDED") }
            ? row.Billed
            : null;

    /// <summary>Returns a trip's sessions, and its fees that have an amount.</summary>
    public IEnumerable<SessionRowAnswer> Describe(RetiredTrip trip) =>
        _finder.Of(trip).Select(Describe);

    public SessionRowAnswer Describe(RetiredReport report) => Describe(_finder.Of(report));

    /// <summary>Describes an ad hoc session of an own driver. It must have started.</summary>
    public SessionRowAnswer Describe(DriverSession session) => Describe(_finder.Of(session));

    public SessionRowAnswer Describe(CpoSession session) => Describe(_finder.Of(session));

    public SessionRowAnswer Describe(CompanyCharge charge) =>
        Describe(sources.List(_pricer.Price(charge)));

    public SessionRowAnswer Describe(ListedCharge row) =>
        DescribeWithoutCard(row) with { CardName = sources.Emsp?.Cards.NameOf(row.Card) };

    /// <summary>Leaves out the card's name, which costs a query.</summary>
    public SessionRowAnswer DescribeWithoutCard(ListedCharge row)
    {
        ChargeNames place = sources.NamePlace(row.Evse);
        return new(
            row.Id, JournalItem.NameOf(row.Type), EnumNames.UpperSnake($"{row.Status}"),
            row.Emsp?.Value, row.Evse.Company.Value, $"{row.Evse}", row.StartedAt, row.At,
            row.EnergyWh, row.Remaining)
        {
            OriginalAmount = row.Original,
            ReverseChargedTax = row.ReverseChargedTax,
            Period = row.Period,
            Partner = row.Partner?.Value,
            Location = place.Location,
            Label = place.Label,
            Driver = row.Driver,
            DriverName = row.Driver is null ? null : sources.NameOf(row.Driver),
            Card = row.Card,
            Billed = row.Billed,
            PlanMissing = row.IsPlanMissing,
            Retail = row.Retail is var (plan, owed, margin, original)
                ? new(plan, owed.EnergyNet, owed.Net, owed.Tax, owed.Total, margin, original)
                : null,
        };
    }
}
