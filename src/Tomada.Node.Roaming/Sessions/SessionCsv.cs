using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Sessions;

/// <summary>Formats the session list as CSV. Amounts are decimals of their currency.</summary>
internal static class SessionCsv
{
    public const string Header =
        "kind,id,state,emsp,cpo,driver,driverName,card,location,evse,startedAt,endedAt,energyWh,"
        + "amount,originalAmount,currency,period,plan,retailNet,retailTax,retailTotal,margin"
        + Csv.LineEnd;

    public static string Format(SessionRowAnswer row, CompanyId self) => Csv.GuardedRow(
        row.Kind, row.Id, row.State, row.Emsp, row.Cpo, row.Driver, row.DriverName, row.Card,
        row.Location, row.Evse, row.StartedAt, row.State == "CHARGING" ? null : row.At,
        row.EnergyWh, Decimal(row.Amount), Decimal(row.OriginalAmount), row.Amount?.Currency,
        row.Period, row.PlanMissing ? "?" : row.Retail?.Plan, Decimal(row.Retail?.Net),
        Decimal(row.Retail?.Tax), Decimal(RetailRows.DriverTotal(row, self)),
        Decimal(row.Retail?.Margin));

    private static string? Decimal(Money? amount) =>
        amount is { } known ? StatementCsv.Plain(known) : null;
}
