using Tomada.Import.Ocpi;
using Tomada.Import.Zones;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cards;
using Tomada.Routing;

namespace Tomada.Node.Control.Sheets;

/// <summary>Reads a location's time zone, or finds it by the position.</summary>
internal sealed class SheetZones(Edition edition, string country, SheetReport report)
{
    public static bool IsInEurope(string zone) =>
        zone.StartsWith("Europe/", StringComparison.Ordinal)
        || zone is "Atlantic/Azores" or "Atlantic/Madeira" or "Atlantic/Canary";

    public string Read(Func<SheetColumn, SheetCell> cells, GeoPoint at)
    {
        SheetCell cell = cells(StationColumns.Zone);
        string? zone = cell switch
        {
            { IsEmpty: true } => Find(cells, at),
            _ when LocalClock.IsZone(edition, cell.Value) => cell.Value,
            _ => TimeZones.OfCity(cell.Value),
        };
        return zone is not null && LocalClock.IsZone(edition, zone)
            ? zone
            : throw cell.Invalid(
                "Use a time zone such as America/Sao_Paulo.",
                "Use um fuso horário como America/Sao_Paulo.");
    }

    /// <summary>Warns about a position that is far from its zone, such as 0, 0.</summary>
    public void Check(int line, string zone, GeoPoint at)
    {
        if (!TimeZones.Fits(zone, at))
        {
            report.Warn(
                line,
                "The position is not in the location's time zone. Check both, and the minus signs.",
                "A posição não fica no fuso do local. Confira os dois e os sinais de menos.");
        }
    }

    private string Find(Func<SheetColumn, SheetCell> cells, GeoPoint at)
    {
        SheetCell cell = cells(StationColumns.Latitude);
        string[] near = TimeZones.Near(at);
        if (near.Length == 0)
        {
            bool isLongitude = TimeZones
                .Near(at with { LongitudeMicrodegrees = -at.LongitudeMicrodegrees })
                .Any(zone => TimeZones.IsIn(country, zone));
            throw (isLongitude ? cells(StationColumns.Longitude) : cell).Invalid(
                "The position is at sea. Check the order of latitude and longitude, and their "
                + "minus signs. If they are right, enter the time zone.",
                "A posição fica no mar. Confira a ordem da latitude e da longitude, e os sinais "
                + "de menos. Se estiverem certas, informe o fuso horário.");
        }

        if (Array.FindAll(near, zone => TimeZones.IsIn(country, zone)) is not [var own, ..] all)
        {
            report.Warn(
                cell.Line,
                "The position is outside your company's country. Check it and its time zone.",
                "A posição fica fora do país da sua empresa. Confira-a, e também o fuso horário.");
            return near[0];
        }

        if (!all.Append(near[0]).All(zone => TimeZones.HaveOneClock(zone, own)))
        {
            const int km = ZoneLimits.BorderMeters / 1_000;
            report.Warn(
                cell.Line,
                $"The location is within {km} km of a time zone's border. Check its zone below, "
                + "or enter it in the column Time zone.",
                $"O local fica a menos de {km} km do limite de um fuso. Confira o fuso abaixo ou "
                + "informe-o na coluna Fuso horário.");
        }

        return own;
    }
}
