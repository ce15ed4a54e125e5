using System.Globalization;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>Reads a connector's plug, current and power, as people name them.</summary>
internal sealed class SheetConnector(SheetReport report)
{
    /// <summary>32 A at 230 V, and some tolerance.</summary>
    public const int OnePhaseWMax = 7_500;

    private const int WPerKw = 1_000;
    private const int PowerKwMax = 4_000;
    private const int AcWMax = 50_000;

    private static readonly Dictionary<ConnectorStandard, string> s_usual = new()
    {
        [ConnectorStandard.Iec62196T2Combo] = "CCS2",
        [ConnectorStandard.Iec62196T1Combo] = "CCS1",
        [ConnectorStandard.Iec62196T2] = "Type 2",
        [ConnectorStandard.Iec62196T1] = "Type 1",
        [ConnectorStandard.SaeJ3400] = "NACS",
        [ConnectorStandard.Chademo] = "CHAdeMO",
        [ConnectorStandard.DomesticF] = "Schuko",
        [ConnectorStandard.Iec60309Single16] = "CEE 16 A",
        [ConnectorStandard.Iec60309Three16] = "CEE 3x16 A",
        [ConnectorStandard.Iec60309Three32] = "CEE 3x32 A",
        [ConnectorStandard.Iec60309Three64] = "CEE 3x63 A",
    };

    public static bool IsDc(ConnectorStandard standard) => standard
        is ConnectorStandard.Iec62196T2Combo or ConnectorStandard.Iec62196T1Combo
        or ConnectorStandard.Chademo or ConnectorStandard.GbtDc;

    public static string Describe(Connector connector, Language t) =>
        $"{NameOf(connector.Standard, t)} ({NameOf(connector.PowerType, t)}, "
        + (connector.MaxPowerW / 1_000m).ToString(CultureInfo.InvariantCulture)
            .Replace(".", t[".", ","], StringComparison.Ordinal)
        + " kW)";

    /// <summary>Returns null if the row names no plug.</summary>
    public ConnectorStandard? ReadPlug(SheetRow row, PutLocation at)
    {
        SheetCell cell = row[StationColumns.Plug];
        if (cell.IsEmpty)
        {
            return null;
        }

        ConnectorStandard? found =
            SheetPlugs.Find(cell.Value, at.TimeZone, report.Try(() => ReadWatts(row), null));
        if (found is null && SheetPlugs.IsBareCcs(cell.Value))
        {
            // Without a time zone, the location has a problem, and may still be in Europe.
            return at.TimeZone == "" ? ConnectorStandard.Iec62196T2Combo : throw cell.Invalid(
                "Outside Europe, CCS can be either of two plugs. Write CCS1 or CCS2.",
                "Fora da Europa, CCS pode ser um de dois plugues. Escreva CCS1 ou CCS2.");
        }

        if (found is not { } standard)
        {
            throw cell.Invalid(
                "Use CCS2, Type 2, CHAdeMO or another OCPI plug. "
                + "Separate several plugs with commas.",
                "Use CCS2, Tipo 2, CHAdeMO ou outro plugue OCPI. "
                + "Separe vários plugues com vírgulas.");
        }

        string key = cell.Key.Replace("tipo", "type", StringComparison.Ordinal);
        if (key != SheetColumn.KeyOf(NameOf(standard, Language.English))
            && key != SheetColumn.KeyOf(ConnectorStandards.OcpiName(standard)))
        {
            report.Explain(cell, NameOf(standard, report.Language));
        }

        return standard;
    }

    public Connector Read(SheetRow row, ConnectorStandard? plug, int number, Connector? known)
    {
        SheetCell power = row[StationColumns.Power];
        int? given = report.Try(() => ReadWatts(row), null);
        int watts = report.Try(() => given ?? known?.MaxPowerW ?? throw power.Missing(), WPerKw);
        if ((plug ?? known?.Standard) is not { } standard)
        {
            report.Check(() => ReadCurrent(row[StationColumns.Current], PowerType.Ac3Phase));
            throw row[StationColumns.Plug].Missing();
        }

        if (given > OnePhaseWMax && IsDomestic(standard))
        {
            throw TooMuch(power);
        }

        // Only a new power on one phase can show that the stored current is outdated.
        PowerType? usual = known?.Standard == standard
            && (known.MaxPowerW == watts || known.PowerType != PowerType.Ac1Phase)
                ? known.PowerType
                : UsualCurrent(standard, watts);
        PowerType type = ReadCurrent(row[StationColumns.Current], usual);
        if (given > AcWMax && type != PowerType.Dc)
        {
            throw TooMuch(power);
        }

        if (usual is not null && (usual == PowerType.Dc) != (type == PowerType.Dc))
        {
            report.Warn(
                row.Line,
                "The current is unusual for this plug. Check whether it is AC or DC.",
                "A corrente é incomum para este plugue. Confira se ela é AC ou DC.");
        }

        return new Connector(number, standard, type, watts, known?.Tariff);
    }

    /// <summary>If the row and its plug both have a power, both limit the charge.</summary>
    public static int? ReadWatts(SheetRow row)
    {
        (SheetCell power, SheetCell plug) = (row[StationColumns.Power], row[StationColumns.Plug]);
        int?[] given =
        [
            ReadWatts(power with { Value = SheetPlugs.PlainPower(power.Value) }),
            ReadWatts(plug with { Value = SheetPlugs.PowerIn(plug.Value) ?? "" }),
        ];
        return given.Min();
    }

    private static bool IsDomestic(ConnectorStandard standard) =>
        standard is >= ConnectorStandard.DomesticA and <= ConnectorStandard.DomesticO;

    private static InvalidCellException TooMuch(SheetCell power) => power.Invalid(
        "This is too much for this AC plug. Enter the power in kW, or correct the plug.",
        "Isso é demais para este plugue AC. Informe a potência em kW ou corrija o plugue.");

    private static string NameOf(PowerType type, Language t) => type switch
    {
        PowerType.Dc => t["DC", "CC"],
        PowerType.Ac1Phase => t["single-phase AC", "CA monofásica"],
        PowerType.Ac3Phase => t["three-phase AC", "CA trifásica"],
        _ => t["two-phase AC", "CA bifásica"],
    };

    private static string NameOf(ConnectorStandard standard, Language t) =>
        (s_usual.GetValueOrDefault(standard) ?? ConnectorStandards.OcpiName(standard))
        .Replace("Type", t["Type", "Tipo"], StringComparison.Ordinal)
        .Replace("DOMESTIC_", t["Domestic ", "Doméstica "], StringComparison.Ordinal);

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
        >= ConnectorStandard.Iec60309Three16 and <= ConnectorStandard.Iec60309Three64 =>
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
        "ac1" or "ac1phase" or "acsinglephase" or "monofasica" or "monofasico" =>
            PowerType.Ac1Phase,
        "ac3" or "ac3phase" or "acthreephase" or "trifasica" or "trifasico" => PowerType.Ac3Phase,
        _ => throw cell.Invalid(
            "Use DC, AC1 for one phase, or AC3 for three.",
            "Use DC, AC1 para monofásica ou AC3 para trifásica."),
    };
}
