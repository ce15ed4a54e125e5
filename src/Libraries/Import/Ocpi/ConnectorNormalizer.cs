using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>Converts a feed's connector to a valid OCPI 2.2.1 Connector.</summary>
internal static class ConnectorNormalizer
{
    private const string Ac1 = "AC_1_PHASE";
    private const string Ac3 = "AC_3_PHASE";
    private const string Dc = "DC";

    /// <summary>This exceeds the most powerful charging stations for trucks.</summary>
    private const decimal PowerWMax = 4_000_000;

    /// <summary>63 A in three phases, and some tolerance; IEC 62196-2 allows no more.</summary>
    private const decimal AcPowerWMax = 50_000;

    /// <summary>A smaller number must be in kilowatts, because no car charges at 999 W.</summary>
    private const decimal PowerWMin = 1_000;

    /// <summary>32 A at 230 V are 7,360 W; more comes from three phases.</summary>
    private const decimal OnePhaseWMax = 7_500;

    /// <summary>80 A at 277 V, the most AC that SAE J3400 carries, and some tolerance.</summary>
    private const decimal SinglePhaseAcWMax = 23_000;

    private const decimal VoltageMin = 100;
    private const decimal VoltageMax = 1_500;

    /// <summary>No DC station has a lower maximum voltage, but many have 120 or 150 kW.</summary>
    private const decimal DcVoltageMin = 200;

    /// <summary>Many feeds use this name for SAE_J3400.</summary>
    internal const string Nacs = "NACS";

    private static readonly HashSet<string> s_dcOnly = new(StringComparer.Ordinal)
    {
        "CHADEMO", "CHAOJI", "GBT_DC", "IEC_62196_T1_COMBO", "IEC_62196_T2_COMBO", "MCS",
    };

    /// <summary>These carry AC or DC on the same pins.</summary>
    private static readonly HashSet<string> s_acOrDc = new(StringComparer.Ordinal)
    {
        Nacs, "SAE_J3400", "TESLA_S", "PANTOGRAPH_BOTTOM_UP", "PANTOGRAPH_TOP_DOWN",
    };

    private static readonly HashSet<string> s_standards =
        new([.. ConnectorStandards.Names, Nacs], StringComparer.OrdinalIgnoreCase);

    /// <summary>Corrects a connector. Returns null if it must be skipped.</summary>
    /// <param name="connector">Changed in place.</param>
    /// <param name="number">Its position in the EVSE, from 1.</param>
    /// <param name="updated">The EVSE's last_updated.</param>
    /// <param name="log">Counts the corrections.</param>
    public static JsonObject? Normalize(
        JsonObject connector, int number, string updated, RecordLog log)
    {
        OcpiShape.Connector.Tidy(connector, log);
        string? given = connector.Text("standard")?.Trim();
        if (given is null || !s_standards.TryGetValue(given, out string? standard))
        {
            log.Skip("connector skipped: unknown standard", given);
            return null;
        }

        connector["standard"] = standard;
        Rename(connector, "voltage", "max_voltage", log);
        Rename(connector, "amperage", "max_amperage", log);
        MovePowerOutOfVoltage(connector, standard, log);
        string type = PowerType(connector, standard, log);
        if (connector.Text("tariff_id") is { } tariff && connector["tariff_ids"] is null)
        {
            connector["tariff_ids"] = new JsonArray(tariff);
            log.Correct("connector: OCPI 2.1.1 'tariff_id' converted to 'tariff_ids'");
        }

        connector.Remove("tariff_id");
        if (Power(connector, type, log) is not { } watts)
        {
            return null;
        }

        connector["max_electric_power"] = watts;
        Tariffs(connector, log);
        Identify(connector, number, type, updated, log);
        OcpiShape.Connector.CountIgnored(connector, log);
        return connector;
    }

    /// <summary>Wraps a single tariff ID in an array.</summary>
    private static void Tariffs(JsonObject connector, RecordLog log)
    {
        if (connector["tariff_ids"] is { } given and not JsonArray)
        {
            log.Correct("connector: 'tariff_ids' was not an array", given.ToJsonString());
            connector.Remove("tariff_ids");
            if (given is JsonValue)
            {
                connector["tariff_ids"] = new JsonArray(given);
            }
        }
    }

    private static string PowerType(JsonObject connector, string standard, RecordLog log)
    {
        string? given = connector.Text("power_type")?.Trim().ToUpperInvariant();
        string type = s_dcOnly.Contains(standard) || IsTooStrongForAc(connector, standard) ? Dc
            : given is Ac1 or Ac3 or "AC_2_PHASE" or "AC_2_PHASE_SPLIT" or Dc ? given
            : AcTypeOf(connector, standard);
        if (type != given)
        {
            log.Correct(
                s_dcOnly.Contains(standard)
                    ? "connector: power type of a DC-only standard set to DC"
                    : "connector: power type inferred from standard, power and voltage",
                given);
        }

        connector["power_type"] = type;
        return type;
    }

    private static bool IsTooStrongForAc(JsonObject connector, string standard)
    {
        decimal power = connector.Number("max_electric_power") ?? 0;
        decimal watts = power < PowerWMin ? power * 1_000 : power;
        decimal voltage = connector.Number("max_voltage") ?? 0;
        decimal computed = voltage * (connector.Number("max_amperage") ?? 0);
        return s_acOrDc.Contains(standard) && (watts > 0 ? watts : computed) > SinglePhaseAcWMax;
    }

    /// <summary>
    /// Returns three phases if the standard or the power requires them. Otherwise it assumes one
    /// phase, which is the slower case.
    /// </summary>
    private static string AcTypeOf(JsonObject connector, string standard)
    {
        if (standard.StartsWith("IEC_60309_2_three", StringComparison.Ordinal))
        {
            return Ac3;
        }

        decimal power = connector.Number("max_electric_power") ?? 0;
        decimal voltage = connector.Number("max_voltage") ?? 0;
        return standard is "IEC_62196_T2" or "IEC_62196_T3C" or "GBT_AC"
            && (power is > OnePhaseWMax / 1_000 and < PowerWMin or > OnePhaseWMax
                || voltage is > 300 and <= VoltageMax)
            ? Ac3
            : Ac1;
    }

    private static void Rename(JsonObject connector, string old, string name, RecordLog log)
    {
        if (connector[old] is { } value && connector[name] is null)
        {
            connector.Remove(old);
            connector[name] = value;
            log.Correct($"connector: OCPI 2.1.1 '{old}' renamed to '{name}'");
        }
        else
        {
            connector.Remove(old);
        }
    }

    /// <summary>
    /// Reads an impossible voltage as the power if the connector has neither power nor current.
    /// OCPI 2.1.1 has no field for the power, so some feeds write 22 or 22000 as the voltage.
    /// </summary>
    private static void MovePowerOutOfVoltage(JsonObject connector, string standard, RecordLog log)
    {
        if (connector.Number("max_electric_power") > 0 || connector.Number("max_amperage") > 0)
        {
            return;
        }

        bool isDc = s_dcOnly.Contains(standard)
            || connector.Text("power_type")?.Trim().ToUpperInvariant() == Dc;
        decimal voltage = connector.Number("max_voltage") ?? 0;
        bool isKilowatts = voltage >= 1 && voltage < (isDc ? DcVoltageMin : VoltageMin);
        if (isKilowatts || voltage > VoltageMax)
        {
            connector["max_electric_power"] = isKilowatts ? voltage * 1_000 : voltage;
            connector["max_voltage"] = UsualVoltage(isDc);
            log.Correct("connector: impossible voltage read as the power", $"{voltage}");
        }
    }

    private static decimal UsualVoltage(bool isDc) => isDc ? 400 : 230;

    /// <summary>Returns the watts that one ampere per phase delivers.</summary>
    private static decimal WattsPerAmpere(decimal voltage, string type)
    {
        if (type != Ac3)
        {
            return voltage;
        }

        // OCPI wants the voltage from phase to neutral, but many feeds give it between phases.
        return voltage * (voltage > 300 ? 1.732m : 3);
    }

    /// <summary>Returns the power in watts; null if it is missing or impossible.</summary>
    private static int? Power(JsonObject connector, string type, RecordLog log)
    {
        decimal voltage = connector.Number("max_voltage") ?? 0;
        if (voltage is < VoltageMin or > VoltageMax)
        {
            log.Correct(
                "connector: missing or impossible voltage replaced by the default", $"{voltage} V");
            voltage = UsualVoltage(type == Dc);
        }

        decimal amperage = Math.Floor(connector.Number("max_amperage") ?? 0);
        decimal? power = connector.Number("max_electric_power");
        if (power is > 0 and < PowerWMin)
        {
            power *= 1_000;
            log.Correct("connector: power below 1,000 read as kW", $"{power} W");
        }

        if (power is not > 0)
        {
            power = amperage * WattsPerAmpere(voltage, type);
            log.Correct("connector: power computed from voltage and current");
        }

        decimal most = type == Dc ? PowerWMax : AcPowerWMax;
        if (power < PowerWMin || power > most)
        {
            log.Skip(
                "connector skipped: missing or impossible power",
                string.Create(CultureInfo.InvariantCulture, $"{power:0} W, {type}"));
            return null;
        }

        connector["max_voltage"] = (int)voltage;
        connector["max_amperage"] = amperage is > 0 and < 100_000
            ? (int)amperage
            : (int)Math.Ceiling(power.Value / WattsPerAmpere(voltage, type));
        return (int)power.Value;
    }

    private static void Identify(
        JsonObject connector, int number, string type, string updated, RecordLog log)
    {
        if (string.IsNullOrWhiteSpace(connector.Text("id")))
        {
            connector["id"] = number.ToString(CultureInfo.InvariantCulture);
            log.Correct("connector: missing id replaced by its position");
        }

        if (connector.Text("format") is not ("SOCKET" or "CABLE"))
        {
            connector["format"] = type == Dc ? "CABLE" : "SOCKET";
            log.Correct("connector: missing format set to CABLE (DC) or SOCKET (AC)");
        }

        connector["last_updated"] =
            OcpiTimes.Normalize(connector.Text("last_updated"), log) ?? updated;
    }
}
