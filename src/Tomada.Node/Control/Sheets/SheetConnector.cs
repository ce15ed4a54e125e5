using System.Globalization;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Control.Sheets;

/// <summary>Reads a connector's plug, current and power, as people name them.</summary>
internal sealed class SheetConnector(Edition edition, SheetReport report)
{
    private const int WPerKw = 1_000;
    private const int PowerKwMax = 4_000;
    private const int AcWMax = 50_000;

    /// <summary>32 A at 230 V, and some tolerance.</summary>
    private const int OnePhaseWMax = 7_500;

    private static readonly Dictionary<ConnectorStandard, string> s_usual = new()
    {
        [ConnectorStandard.Iec62196T2Combo] = "CCS2",
        [ConnectorStandard.Iec62196T1Combo] = "CCS1",
        [ConnectorStandard.Iec62196T2] = "Type 2",
        [ConnectorStandard.Iec62196T1] = "Type 1",
        [ConnectorStandard.SaeJ3400] = "NACS",
        [ConnectorStandard.DomesticF] = "Schuko",
    };

    public static bool IsDc(ConnectorStandard standard) => standard
        is ConnectorStandard.Iec62196T2Combo or ConnectorStandard.Iec62196T1Combo
        or ConnectorStandard.Chademo or ConnectorStandard.GbtDc;

    public static string Describe(Connector connector) => string.Create(
        CultureInfo.InvariantCulture,
        $"{NameOf(connector.Standard)} ({connector.MaxPowerW / 1_000m} kW)");

    /// <summary>Returns null if the row names no plug.</summary>
    public ConnectorStandard? ReadPlug(SheetRow row, PutLocation at)
    {
        SheetCell cell = row[StationColumns.Plug];
        if (cell.IsEmpty)
        {
            return null;
        }

        if (SheetPlugs.Find(cell.Value, SheetZones.IsInEurope(at.TimeZone)) is not { } standard
            || !(standard.IsOriginal() || edition.DescribesEvsesFully))
        {
            throw cell.Invalid(
                "Use CCS2, Type 2, CHAdeMO or another OCPI plug that your network supports.",
                "Use CCS2, Tipo 2, CHAdeMO ou outro plugue OCPI que a sua rede aceite.");
        }

        string key = cell.Key.Replace("tipo", "type", StringComparison.Ordinal);
        if (key != SheetColumn.KeyOf(NameOf(standard))
            && key != SheetColumn.KeyOf(ConnectorStandards.OcpiName(standard)))
        {
            report.Explain(cell, NameOf(standard));
        }

        return standard;
    }

    public static Connector Read(
        SheetRow row, ConnectorStandard? plug, int number, Connector? known)
    {
        SheetCell power = row[StationColumns.Power];
        ConnectorStandard standard =
            plug ?? known?.Standard ?? throw row[StationColumns.Plug].Missing();

        // If the row and its plug both have a power, both limit the charge.
        SheetCell named = row[StationColumns.Plug];
        int?[] given =
        [
            ReadWatts(power with { Value = SheetPlugs.PlainPower(power.Value) }),
            ReadWatts(named with { Value = SheetPlugs.PowerIn(named.Value) ?? "" }),
        ];
        int watts = given.Min() ?? known?.MaxPowerW ?? throw power.Missing();
        PowerType? usual = known?.Standard == standard && known.MaxPowerW == watts
            ? known.PowerType
            : UsualCurrent(standard, watts);
        PowerType type = ReadCurrent(row[StationColumns.Current], usual);
        if (given.Min() is not null && type != PowerType.Dc && watts > AcWMax)
        {
            throw power.Invalid(
                "This is too much for an AC plug. Enter the power in kW, or correct the plug.",
                "Isso é demais para um plugue AC. Informe a potência em kW ou corrija o plugue.");
        }

        return new Connector(number, standard, type, watts, known?.Tariff);
    }

    private static string NameOf(ConnectorStandard standard) =>
        s_usual.GetValueOrDefault(standard) ?? ConnectorStandards.OcpiName(standard);

    private static int? ReadWatts(SheetCell cell) => cell.Value is ['1', '.' or ',', _, '0', '0']
        ? throw cell.Invalid(
            "Write the power without a thousands separator.",
            "Escreva a potência sem separador de milhares.")
        : (int?)(cell.Number(1, PowerKwMax, "kW") * WPerKw);

    private static PowerType? UsualCurrent(ConnectorStandard standard, int watts) => standard switch
    {
        _ when IsDc(standard) => PowerType.Dc,
        ConnectorStandard.Iec62196T2 or ConnectorStandard.GbtAc when watts > OnePhaseWMax =>
            PowerType.Ac3Phase,
        ConnectorStandard.Iec62196T1 => PowerType.Ac1Phase,
        _ => watts > OnePhaseWMax ? null : PowerType.Ac1Phase,
    };

    private static PowerType ReadCurrent(SheetCell cell, PowerType? usual) => cell.Key switch
    {
        "" when CardDetails.Keyword(cell.Value) == "" && usual is { } type => type,
        "acdc" when usual is { } type => type,
        "ac" or "ca" when usual is { } type and not PowerType.Dc => type,
        "dc" or "cc" => PowerType.Dc,
        "ac1" or "ac1phase" or "monofasica" or "monofasico" => PowerType.Ac1Phase,
        "ac3" or "ac3phase" or "trifasica" or "trifasico" => PowerType.Ac3Phase,
        _ => throw cell.Invalid(
            "Use DC, AC1 for one phase, or AC3 for three.",
            "Use DC, AC1 para monofásica ou AC3 para trifásica."),
    };
}
