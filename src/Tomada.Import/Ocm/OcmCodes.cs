namespace Tomada.Import.Ocm;

/// <summary>
/// Numbers of OpenChargeMap's reference data (its API's /referencedata) as OCPI's words.
/// </summary>
internal static class OcmCodes
{
    /// <summary>OCPI ConnectorType; null for what OCPI 2.2.1 has no word for.</summary>
    public static string? Standard(int connectionType) => connectionType switch
    {
        1 => "IEC_62196_T1",
        2 => "CHADEMO",
        3 => "DOMESTIC_G",
        4 or 16 => "IEC_60309_2_single_16",
        8 => "TESLA_R",
        9 => "NEMA_5_20",
        10 => "NEMA_14_30",
        11 => "NEMA_14_50",
        13 => "DOMESTIC_C",
        17 => "IEC_60309_2_three_32",
        22 => "DOMESTIC_B",
        23 => "DOMESTIC_E",
        25 or 1036 => "IEC_62196_T2",
        26 => "IEC_62196_T3C",
        27 or 30 => "TESLA_S",
        28 => "DOMESTIC_F",
        29 => "DOMESTIC_I",
        32 => "IEC_62196_T1_COMBO",
        33 => "IEC_62196_T2_COMBO",
        1037 => "DOMESTIC_J",
        _ => null,
    };

    /// <summary>Whether the plug hangs at the station.</summary>
    public static bool IsCable(int connectionType) =>
        connectionType is 1 or 2 or 8 or 27 or 30 or 32 or 33 or 1036;

    /// <summary>OCPI PowerType; null when it is not said.</summary>
    public static string? PowerType(decimal? currentType) => currentType switch
    {
        10 => "AC_1_PHASE",
        20 => "AC_3_PHASE",
        30 => "DC",
        _ => null,
    };

    /// <summary>The least power of a level, in W; null where it has none.</summary>
    public static int? LeastW(decimal? level) => level switch
    {
        2 => 2_000,
        3 => 40_000,
        _ => null,
    };

    /// <summary>Whether only some people may charge: those with a key, staff, guests of a home.
    /// </summary>
    public static bool IsPrivate(decimal? usageType) => usageType is 2 or 3 or 6;

    /// <summary>Whether OpenChargeMap shows the point; others were refused or delisted.</summary>
    public static bool IsLive(decimal? submissionStatus) => submissionStatus is null or 100 or 200;

    /// <summary>OCPI Status: "operational" says that it works, not that it is free now.</summary>
    public static string Status(decimal? statusType) => statusType switch
    {
        10 or 50 => "AVAILABLE",
        20 => "CHARGING",
        30 or 100 => "INOPERATIVE",
        150 => "PLANNED",
        200 or 210 => "REMOVED",
        _ => "UNKNOWN",
    };
}
