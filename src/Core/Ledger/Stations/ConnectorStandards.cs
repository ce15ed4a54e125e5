using System.Collections.Immutable;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>OCPI 2.3.0 ConnectorType. Editions 1 and 2 have only the first three.</summary>
public enum ConnectorStandard
{
    Iec62196T2 = 1,
    Iec62196T2Combo = 2,
    Chademo = 3,
    Chaoji = 4,
    DomesticA = 5,
    DomesticB = 6,
    DomesticC = 7,
    DomesticD = 8,
    DomesticE = 9,
    DomesticF = 10,
    DomesticG = 11,
    DomesticH = 12,
    DomesticI = 13,
    DomesticJ = 14,
    DomesticK = 15,
    DomesticL = 16,
    DomesticM = 17,
    DomesticN = 18,
    DomesticO = 19,
    GbtAc = 20,
    GbtDc = 21,
    Iec60309Single16 = 22,
    Iec60309Three16 = 23,
    Iec60309Three32 = 24,
    Iec60309Three64 = 25,
    Iec62196T1 = 26,
    Iec62196T1Combo = 27,
    Iec62196T3A = 28,
    Iec62196T3C = 29,
    Mcs = 30,
    Nema5R20 = 31,
    Nema6R30 = 32,
    Nema6R50 = 33,
    Nema10R30 = 34,
    Nema10R50 = 35,
    Nema14R30 = 36,
    Nema14R50 = 37,
    PantographBottomUp = 38,
    PantographTopDown = 39,
    SaeJ3400 = 40,
    TeslaR = 41,
    TeslaS = 42,
}

/// <summary>OCPI PowerType. Editions 1 and 2 have only the first three.</summary>
public enum PowerType
{
    Ac1Phase = 1,
    Ac3Phase = 2,
    Dc = 3,
    Ac2Phase = 4,
    Ac2PhaseSplit = 5,
}

/// <summary>Connector types and power types as OCPI spells them.</summary>
public static class ConnectorStandards
{
    private static readonly ImmutableArray<string> s_powerTypes =
        ["AC_1_PHASE", "AC_3_PHASE", "DC", "AC_2_PHASE", "AC_2_PHASE_SPLIT"];

    /// <summary>The OCPI names, in the order of <see cref="ConnectorStandard"/>.</summary>
    public static ImmutableArray<string> Names { get; } =
    [
        "IEC_62196_T2", "IEC_62196_T2_COMBO", "CHADEMO", "CHAOJI", "DOMESTIC_A", "DOMESTIC_B",
        "DOMESTIC_C", "DOMESTIC_D", "DOMESTIC_E", "DOMESTIC_F", "DOMESTIC_G", "DOMESTIC_H",
        "DOMESTIC_I", "DOMESTIC_J", "DOMESTIC_K", "DOMESTIC_L", "DOMESTIC_M", "DOMESTIC_N",
        "DOMESTIC_O", "GBT_AC", "GBT_DC", "IEC_60309_2_single_16", "IEC_60309_2_three_16",
        "IEC_60309_2_three_32", "IEC_60309_2_three_64", "IEC_62196_T1", "IEC_62196_T1_COMBO",
        "IEC_62196_T3A", "IEC_62196_T3C", "MCS", "NEMA_5_20", "NEMA_6_30", "NEMA_6_50",
        "NEMA_10_30", "NEMA_10_50", "NEMA_14_30", "NEMA_14_50", "PANTOGRAPH_BOTTOM_UP",
        "PANTOGRAPH_TOP_DOWN", "SAE_J3400", "TESLA_R", "TESLA_S",
    ];

    public static Codec<ConnectorStandard> Codec { get; } =
        Codecs.Enum<ConnectorStandard>(OcpiName);

    public static Codec<PowerType> PowerTypeCodec { get; } = Codecs.Enum<PowerType>(OcpiName);

    /// <summary>Returns the standard of an OCPI name; null if there is none.</summary>
    public static ConnectorStandard? Find(string ocpiName) =>
        Names.IndexOf(ocpiName) is >= 0 and var index ? (ConnectorStandard)(index + 1) : null;

    /// <exception cref="FormatException">It is not a known power type.</exception>
    public static PowerType ParsePowerType(string ocpiName) =>
        s_powerTypes.IndexOf(ocpiName) is >= 0 and var index
            ? (PowerType)(index + 1)
            : throw new FormatException($"'{ocpiName}' is not a known power type.");

    public static string OcpiName(ConnectorStandard standard) => Names[(int)standard - 1];

    public static string OcpiName(PowerType type) => s_powerTypes[(int)type - 1];

    /// <summary>Whether every edition has it.</summary>
    public static bool IsOriginal(this ConnectorStandard standard) =>
        standard <= ConnectorStandard.Chademo;

    /// <summary>Whether every edition has it.</summary>
    public static bool IsOriginal(this PowerType type) => type <= PowerType.Dc;
}
