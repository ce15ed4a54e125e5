using Tomada.Charging;
using Tomada.Common;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Formats the drivers' bills as CSV. Amounts are decimals of their currency.</summary>
internal static class BillCsv
{
    public const string Header =
        "id,corrects,bookedAt,kind,charge,driver,driverName,card,plan,cpo,location,evse,startedAt,"
        + "energyWh,net,tax,total,currency" + Csv.LineEnd;

    public static string Format(JournalLine line)
    {
        JournalItem sale = line.Item;
        return Csv.Row(
            line.Id, line.Corrects, line.BookedAt, JournalItem.NameOf(sale.Type), sale.Id,
            sale.Driver, sale.DriverName, sale.Card, sale.Plan, sale.Evse?.Company, sale.Location,
            sale.Evse, sale.StartedAt, line.EnergyWh, line.Net, line.Tax, line.Net + line.Tax,
            line.Net.Currency);
    }
}
