using Tomada.Charging;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Defines the table of the drivers' bills.</summary>
internal static class BillCsv
{
    public static string[] Columns { get; } =
    [
        "id", "corrects", "bookedAt", "kind", "charge", "driver", "driverName", "card", "plan",
        "cpo", "location", "evse", "startedAt", "energyWh", "net", "tax", "total", "currency",
    ];

    public static object?[] Row(JournalLine line)
    {
        JournalItem sale = line.Item;
        return
        [
            line.Id, line.Corrects, line.BookedAt, JournalItem.NameOf(sale.Type), sale.Id,
            sale.Driver, sale.DriverName, sale.Card, sale.Plan, sale.Evse?.Company, sale.Location,
            sale.Evse, sale.StartedAt, line.EnergyWh, line.Net, line.Tax, line.Net + line.Tax,
            line.Net.Currency,
        ];
    }
}
