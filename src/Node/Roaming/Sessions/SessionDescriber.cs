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

    /// <summary>Returns what one company owes the other for a row.</summary>
    public static Money? OwedOf(SessionRowAnswer row) =>
        row.ReverseChargedTax is { } tax ? row.Amount - tax : row.Amount;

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

    public SessionRowAnswer Describe(CompanyCharge charge) => Price(Name(charge), charge);

    /// <summary>Returns the part of a row that filters read. Pricing it costs more.</summary>
    public SessionRowAnswer Name(CompanyCharge charge)
    {
        ChargeNames names = sources.Name(charge);
        return new(
            charge.Id, JournalItem.NameOf(charge.Type), EnumNames.UpperSnake($"{charge.Status}"),
            charge.Emsp?.Value, charge.Evse.Company.Value, $"{charge.Evse}", charge.StartedAt,
            charge.At, charge.EnergyWh, charge.Remaining)
        {
            OriginalAmount = charge.Original,
            ReverseChargedTax = charge.ReverseChargedTax,
            Period = charge.Period,
            Partner = charge.Partner?.Value,
            Location = names.Location,
            Label = names.Label,
            Driver = names.Driver,
            DriverName = names.DriverName,
            Card = names.Card,
        };
    }

    /// <summary>Adds what the payer owes.</summary>
    public SessionRowAnswer Price(SessionRowAnswer row, CompanyCharge charge)
    {
        charge = _pricer.Price(charge);
        (_, AmountDue? sale, AmountDue? purchase) = ChargeAmounts.Of(charge, sources.Self);
        AmountDue? due = charge.Type == ChargeType.Penalty ? sale ?? purchase : sale;
        row = row with { Billed = due?.Total, PlanMissing = charge.IsPlanMissing };
        row = row with { CardName = sources.Emsp?.Cards.NameOf(row.Card) };
        if (charge is not { Plan: { } plan, Retail: { Owed: var owed } price })
        {
            return row;
        }

        bool isCredited = charge.Original is not null || price.Original != price.Total;
        return row with
        {
            Retail = new RetailAnswer(
                plan, owed.EnergyNet, owed.Net, owed.Tax, owed.Total, price.Margin,
                isCredited ? price.Original : null),
        };
    }
}
