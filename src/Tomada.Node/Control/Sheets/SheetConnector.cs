using System.Globalization;
using Tomada.Ledger;

namespace Tomada.Node.Control.Sheets;

/// <summary>Reads a connector's plug, current and power, as people name them.</summary>
internal static class SheetConnector
{
    private const int WPerKw = 1_000;
    private const int PowerKwMax = 4_000;
    private const int AcWMax = 50_000;

    /// <summary>32 A at 230 V, and some tolerance.</summary>
    private const int OnePhaseWMax = 7_500;

    /// <summary>The usual names of plugs. The first one is shown.</summary>
    private static readonly Dictionary<string, string[]> s_usual = new()
    {
        ["IEC_62196_T2_COMBO"] = ["CCS2", "CCS Combo 2", "Combo 2", "CCS Type 2", "CCS Tipo 2"],
        ["IEC_62196_T1_COMBO"] = ["CCS1", "CCS Combo 1", "Combo 1", "CCS Type 1", "CCS Tipo 1"],
        ["IEC_62196_T2"] = ["Type 2", "Tipo 2", "T2", "Mennekes"],
        ["IEC_62196_T1"] = ["Type 1", "Tipo 1", "T1", "J1772"],
        ["SAE_J3400"] = ["NACS", "J3400"],
        ["DOMESTIC_F"] = ["Schuko"],
    };

    private static readonly Dictionary<string, ConnectorStandard> s_plugs = (
        from each in ConnectorStandards.Names.Index()
        from name in s_usual.GetValueOrDefault(each.Item, []).Append(each.Item)
        select (SheetColumn.KeyOf(name), (ConnectorStandard)(each.Index + 1))).ToDictionary();

    public static Connector Read(SheetRow row, int number, Connector? known, Edition edition)
    {
        (SheetCell plug, SheetCell power) = (row[StationColumns.Plug], row[StationColumns.Power]);
        ConnectorStandard standard =
            plug.IsEmpty ? known?.Standard ?? throw plug.Missing() : ReadPlug(plug, edition);
        if (power.Value is ['1', '.' or ',', _, '0', '0'])
        {
            throw power.Invalid(
                "Write the power without a thousands separator.",
                "Escreva a potência sem separador de milhares.");
        }

        int watts = (int?)(power.Number(1, PowerKwMax, "kW") * WPerKw) ?? known?.MaxPowerW
            ?? throw power.Missing();
        PowerType? usual = known?.Standard == standard && known.MaxPowerW == watts
            ? known.PowerType
            : UsualCurrent(standard, watts);
        PowerType type = ReadCurrent(row[StationColumns.Current], usual);
        if (!power.IsEmpty && type != PowerType.Dc && watts > AcWMax)
        {
            throw power.Invalid(
                "This is too much for an AC plug. Enter the power in kW, or correct the plug.",
                "Isso é demais para um plugue AC. Informe a potência em kW ou corrija o plugue.");
        }

        return new Connector(number, standard, type, watts, known?.Tariff);
    }

    public static string Describe(Connector connector)
    {
        string name = NameOf(connector.Standard);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{s_usual.GetValueOrDefault(name)?[0] ?? name} ({connector.MaxPowerW / 1_000m} kW)");
    }

    private static string NameOf(ConnectorStandard standard) =>
        ConnectorStandards.Names[(int)standard - 1];

    private static ConnectorStandard ReadPlug(SheetCell cell, Edition edition) =>
        s_plugs.TryGetValue(cell.Key, out ConnectorStandard standard)
        && (standard.IsOriginal() || edition.DescribesEvsesFully)
            ? standard
            : throw cell.Invalid(
                "Use CCS2, Type 2, CHAdeMO or another OCPI plug that your network supports.",
                "Use CCS2, Tipo 2, CHAdeMO ou outro plugue OCPI que a sua rede aceite.");

    private static PowerType? UsualCurrent(ConnectorStandard standard, int watts) =>
        NameOf(standard) switch
        {
            "IEC_62196_T2_COMBO" or "IEC_62196_T1_COMBO" or "CHADEMO" or "GBT_DC" => PowerType.Dc,
            "IEC_62196_T2" or "GBT_AC" when watts > OnePhaseWMax => PowerType.Ac3Phase,
            "IEC_62196_T1" => PowerType.Ac1Phase,
            _ => watts > OnePhaseWMax ? null : PowerType.Ac1Phase,
        };

    private static PowerType ReadCurrent(SheetCell cell, PowerType? usual) => cell.Key switch
    {
        "" when usual is { } type => type,
        "ac" or "ca" when usual is { } type and not PowerType.Dc => type,
        "dc" or "cc" => PowerType.Dc,
        "ac1" or "ac1phase" or "monofasica" or "monofasico" => PowerType.Ac1Phase,
        "ac3" or "ac3phase" or "trifasica" or "trifasico" => PowerType.Ac3Phase,
        _ => throw cell.Invalid(
            "Use DC, AC1 for one phase, or AC3 for three.",
            "Use DC, AC1 para monofásica ou AC3 para trifásica."),
    };
}
