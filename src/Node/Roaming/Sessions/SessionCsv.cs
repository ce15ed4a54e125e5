using Tomada.Api.Control;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Defines the table of the session list.</summary>
internal static class SessionCsv
{
    public static string[] Columns { get; } =
    [
        "kind", "id", "state", "emsp", "cpo", "driver", "driverName", "card", "location", "evse",
        "startedAt", "endedAt", "energyWh", "amount", "originalAmount", "currency", "period",
        "plan", "retailNet", "retailTax", "retailTotal", "margin",
    ];

    public static object?[] Row(SessionRowAnswer row, CompanyId self)
    {
        Money? total = SessionDescriber.RetailTotalOf(row, self);
        RetailAnswer? retail = total is null ? null : row.Retail;
        return
        [
            row.Kind, row.Id, row.State, row.Emsp, row.Cpo, row.Driver, row.DriverName, row.Card,
            row.Location, row.Evse, row.StartedAt, row.State == "CHARGING" ? null : row.At,
            row.EnergyWh, row.Amount, row.OriginalAmount, row.Amount?.Currency, row.Period,
            row.PlanMissing ? "?" : row.Retail?.Plan, retail?.Net, total - retail?.Net, total,
            retail?.Margin,
        ];
    }
}
