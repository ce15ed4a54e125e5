using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Formats the session list as CSV. Amounts are decimals of their currency.</summary>
internal static class SessionCsv
{
    public const string Header =
        "kind,id,state,emsp,cpo,driver,driverName,card,location,evse,startedAt,endedAt,energyWh,"
        + "amount,originalAmount,currency,period,plan,retailNet,retailTax,retailTotal,margin"
        + Csv.LineEnd;

    public static string Format(SessionRowAnswer row, CompanyId self)
    {
        Money? total = SessionDescriber.RetailTotalOf(row, self);
        RetailAnswer? retail = total is null ? null : row.Retail;
        return Csv.Row(
            row.Kind, row.Id, row.State, row.Emsp, row.Cpo, row.Driver, row.DriverName, row.Card,
            row.Location, row.Evse, row.StartedAt, row.State == "CHARGING" ? null : row.At,
            row.EnergyWh, row.Amount, row.OriginalAmount, row.Amount?.Currency, row.Period,
            row.PlanMissing ? "?" : row.Retail?.Plan, retail?.Net, total - retail?.Net, total,
            retail?.Margin);
    }
}
