using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Evses;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Control.Sheets;

/// <summary>Reads the names of plugs by their keywords, and cells that list several.</summary>
internal static partial class SheetPlugs
{
    /// <summary>16 A at 230 V.</summary>
    private const string SchukoPower = "3.7 kW";

    private const string InEurope = "Europe/Berlin";

    private static readonly Dictionary<string, ConnectorStandard> s_ocpiNames =
        ConnectorStandards.Names.ToDictionary(
            SheetColumn.KeyOf, name => ConnectorStandards.Find(name)!.Value);

    /// <summary>Countries with several types of household socket are left out.</summary>
    private static readonly (ConnectorStandard Plug, string Countries)[] s_domestic =
    [
        (ConnectorStandard.DomesticB, "CA MX US"),
        (ConnectorStandard.DomesticE, "BE CZ FR PL SK"),
        (ConnectorStandard.DomesticF, "AT BG DE EE ES FI GR HR HU LT LU LV NL NO PT RO SE SI TR"),
        (ConnectorStandard.DomesticG, "CY GB IE MT SG"),
        (ConnectorStandard.DomesticI, "AR AU NZ"),
        (ConnectorStandard.DomesticJ, "CH"),
        (ConnectorStandard.DomesticN, "BR"),
    ];

    /// <summary>Returns the plug that a text names; null if it names none or several.</summary>
    /// <param name="text">A name such as "AC Typ 2 Steckdose".</param>
    /// <param name="zone">The location's time zone, which decides "CCS" and "domestic".</param>
    /// <param name="watts">The power, which decides the size of an industrial plug.</param>
    public static ConnectorStandard? Find(string text, string zone, int? watts = null)
    {
        string words = Separators()
            .Replace(Count().Replace(Power().Replace(SearchWords.Fold(text), " "), " "), " ");
        if (s_ocpiNames.TryGetValue(SheetColumn.KeyOf(words), out ConnectorStandard exact))
        {
            return exact;
        }

        HashSet<string> found =
        [
            .. from match in Keyword().Matches(words)
               from named in match.Groups.Values.Skip(1)
               where named.Success
               select named.Name,
        ];
        (bool isAc, bool isDc) = (found.Remove("ac"), found.Remove("dc"));
        (bool isBlue, bool isRed) = (found.Remove("blue"), found.Remove("red"));

        // These words only describe a plug that is named too, as in "domestic Schuko".
        if (found.Count > 1)
        {
            found.ExceptWith(["cee", "home"]);
        }

        return string.Join(' ', found.Order(StringComparer.Ordinal)) switch
        {
            "combo two" => ConnectorStandard.Iec62196T2Combo,
            "combo" when SheetZones.IsInEurope(zone) => ConnectorStandard.Iec62196T2Combo,
            "combo one" => ConnectorStandard.Iec62196T1Combo,
            "two" when !isDc => ConnectorStandard.Iec62196T2,
            "one" when !isDc => ConnectorStandard.Iec62196T1,
            "gbt" when isAc != isDc => isDc ? ConnectorStandard.GbtDc : ConnectorStandard.GbtAc,
            "cee" when !isDc && watts is { } power => FindIndustrial(words, power, isBlue, isRed),
            "home" when !isDc => FindDomestic(zone),
            var name => ConnectorStandards.Find(name),
        };
    }

    public static bool IsBareCcs(string text) =>
        Find(text, "") is null && Find(text, InEurope) is ConnectorStandard.Iec62196T2Combo;

    /// <summary>Returns the power in a text such as "Typ 2 22 kW"; null unless it has just one.
    /// </summary>
    public static string? PowerIn(string text) =>
        Power().Matches(text) is [var only] ? only.Groups[1].Value : null;

    /// <summary>Drops the words around a power such as "1 x 50kW fast", unless they have digits.
    /// </summary>
    public static string PlainPower(string text) =>
        Count().Replace(Power().Replace(text, " "), " ").Any(x => char.IsDigit(x) || x == '-')
            ? text
            : PowerIn(text) ?? text;

    /// <summary>Returns one row for each plug of a cell such as "2x CCS2, Type 2 22 kW".</summary>
    public static SheetRow[] Split(SheetRow row)
    {
        SheetCell cell = row[StationColumns.Plug];
        string oneLine = cell.Value.ReplaceLineEndings(";");
        string list = (cell with { Value = oneLine }).Text(LedgerLimits.TextMax) ?? "";
        string[] plugs =
        [
            .. from part in Delimiter().Split(list)
               where !string.IsNullOrWhiteSpace(part)
               let count = Count().Match(Power().Replace(part, " ")).Groups["count"]
               from copy in Enumerable.Range(
                   0, count.Success ? int.Parse(count.Value, CultureInfo.InvariantCulture) : 1)
               select part.Trim(),
        ];
        if (plugs.Length < 2)
        {
            return [row];
        }

        // The row's power and current are those of its DC plugs.
        ILookup<bool?, string> byCurrent = plugs.ToLookup(each =>
            Find(each, InEurope, watts: 1) is { } plug ? SheetConnector.IsDc(plug) : (bool?)null);
        bool isMixed = byCurrent.Contains(true) && byCurrent.Contains(false);
        if (isMixed && byCurrent[false].Any(each => PowerIn(each) is null))
        {
            throw cell.Invalid(
                "This cell has AC and DC plugs. Add the power to each AC plug, as in Type 2 22 kW.",
                "Há plugues AC e DC na célula. Dê a potência de cada AC, como em Tipo 2 22 kW.");
        }

        SheetRow shared = isMixed ? WithoutCurrent(row) : row;

        // The row's power is that of its strongest plug, which a household socket is not.
        bool isTooStrong = SheetConnector.ReadWatts(shared.With(StationColumns.Plug, ""))
            > SheetConnector.OnePhaseWMax && !plugs.All(IsBareSchuko);
        return Array.ConvertAll(plugs, plug => isTooStrong && IsBareSchuko(plug)
            ? WithoutCurrent(shared).With(StationColumns.Plug, $"{plug} {SchukoPower}")
            : shared.With(StationColumns.Plug, plug));
    }

    private static bool IsBareSchuko(string text) =>
        Find(text, "") is ConnectorStandard.DomesticF && PowerIn(text) is null;

    private static SheetRow WithoutCurrent(SheetRow row) =>
        row[StationColumns.Current].IsEmpty ? row : row.With(StationColumns.Current, "");

    private static ConnectorStandard? FindDomestic(string zone) => s_domestic
        .Where(each => each.Countries.Split(' ').Any(country => TimeZones.IsIn(country, zone)))
        .Select(each => (ConnectorStandard?)each.Plug).FirstOrDefault();

    /// <summary>OCPI has no type for 32 A on one phase.</summary>
    private static ConnectorStandard? FindIndustrial(
        string words, int watts, bool isBlue, bool isRed)
    {
        bool hasThreePhases = isRed || (!isBlue && watts > SheetConnector.OnePhaseWMax);
        return (hasThreePhases, Amperes().Match(words).Groups[1].Value, watts) switch
        {
            (false, "" or "16", <= 3_700) => ConnectorStandard.Iec60309Single16,
            (true, "" or "16", <= 11_100) => ConnectorStandard.Iec60309Three16,
            (true, "" or "32", <= 22_200) => ConnectorStandard.Iec60309Three32,
            (true, "" or "63" or "64", <= 44_400) => ConnectorStandard.Iec60309Three64,
            _ => null,
        };
    }

    /// <summary>A group in capitals is the plug with that OCPI name.</summary>
    [GeneratedRegex(
        """
        (?<combo>ccs|combo) (\ ?((?<one>1)|(?<two>2|ii\b))(?!\d))?
        | (type?|tipo|\bt) \ ? ((?<one>1)|(?<two>2|ii\b))(?!\d)
        | (?<one>j\ ?1772) | (?<two>mennekes)
        | (?<CHADEMO>cha\ ?de\ ?mo) | (?<SAE_J3400>\bnacs\b|j\ ?3400) | (?<gbt>\bgb\ ?t\b)
        | (?<DOMESTIC_F>schuko) | (?<DOMESTIC_G>bs\ ?1363) | (?<DOMESTIC_N>nbr\ ?14136)
        | (type?|tipo) \ ?3\ ? ((?<IEC_62196_T3A>a) | (?<IEC_62196_T3C>c))\b
        | (type?|tipo) \ ((?<DOMESTIC_E>e)|(?<DOMESTIC_F>f)|(?<DOMESTIC_G>g)|(?<DOMESTIC_N>n))\b
        | \bcee\ ?7\ ((?<DOMESTIC_F>[34])|(?<DOMESTIC_E>5))\b
        | (?<cee>\bcee(?![a-z]|\ ?7)|industrial|60309|commando)
        | (?<home>domesti[cq]|household|haushalt)
        | \b((?<blue>blue|blau|azul)|(?<red>red|rot|vermelh[ao]))\b
        | \b((?<ac>ac|ca)|(?<dc>dc|cc))\b
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Keyword();

    [GeneratedRegex(@"(?<![0-9.,])([0-9]+(?:[.,][0-9]+)?)\s*kW(?!h)", RegexOptions.IgnoreCase)]
    private static partial Regex Power();

    [GeneratedRegex(
        @"^\s*(?<count>[1-9][0-9]?)\s*([x×]|(?=con+ector|plug|socket|outlet|tomada))"
        + @"|(?<!\w)[x×]\s*(?<count>[1-9])(?!\w|[.,][0-9])",
        RegexOptions.IgnoreCase)]
    private static partial Regex Count();

    /// <summary>Leaves decimal commas, and commas in parentheses.</summary>
    [GeneratedRegex(
        @"([;+|&]|(?<![0-9]),|,(?![0-9])| and |(?<![Tt]ype|[Tt]ipo) e )(?![^(]*\))",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Delimiter();

    [GeneratedRegex(@"([0-9]+) ?a(?:mps?)?\b")]
    private static partial Regex Amperes();

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex Separators();
}
