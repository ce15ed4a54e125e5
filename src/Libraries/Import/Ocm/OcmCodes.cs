namespace Tomada.Import.Ocm;

/// <summary>
/// Maps the IDs in OpenChargeMap's reference data (/v3/referencedata) to OCPI values.
/// </summary>
internal static class OcmCodes
{
    /// <summary>The OperatorID that stands for "(Private Residence/Individual)".</summary>
    public const int PrivateOperator = 44;

    /// <summary>ISO 3166-1 codes in the order of CountryID, from 1, with 25 on each line.</summary>
    private static readonly string[] s_countries = (
        "GB US IE HK AF AX AL DZ AS AD AO AI AQ AG AR AM AW AU AT AZ BS BH BD BB BY "
        + "BE BZ BJ BM BT BO BQ BA BW BV BR IO BN BG BF BI KH CM CA CV KY CF TD CL CN "
        + "CX CC CO KM CG CD CK CR CI HR CU CW CY CZ DK DJ DM DO EC EG SV GQ ER EE ET "
        + "FK FO FJ FI FR GF PF TF GA GM GE DE GH GI GR GL GD GP GU GT GG GN GW GY HT "
        + "HM VA HN HU IS IN ID IR IQ IM IL IT JM JP JE JO KZ KE KI KP KR KW KG LA LV "
        + "LB LS LR LY LI LT LU MO MK MG MW MY MV ML MT MH MQ MR MU YT MX FM MD MC MN "
        + "ME MS MA MZ MM NA NR NP NL NC NZ NI NE NG NU NF MP NO OM PK PW PS PA PG PY "
        + "PE PH PN PL PT PR QA RE RO RU RW BL SH KN LC MF PM VC WS SM ST SA SN RS SC "
        + "SL SG SX SK SI SB SO ZA GS ES LK SD SR SJ SZ SE CH SY TW TJ TZ TH TL TG TK "
        + "TO TT TN TR TM TC TV UG UA AE UM UY UZ VU VE VN VG VI WF EH YE ZM ZW").Split(' ');

    /// <summary>Returns the two-letter code of a CountryID; null if it is unknown.</summary>
    public static string? Country(decimal? countryId) =>
        countryId >= 1 && countryId <= s_countries.Length ? s_countries[(int)countryId - 1] : null;

    /// <summary>Returns the OCPI ConnectorType; null if OCPI 2.2.1 has none.</summary>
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

    /// <summary>Checks whether the cable is attached to the station.</summary>
    public static bool IsCable(int connectionType) =>
        connectionType is 1 or 2 or 8 or 27 or 30 or 32 or 33 or 1036;

    /// <summary>Returns the OCPI PowerType; null if it is unknown.</summary>
    public static string? PowerType(decimal? currentType) => currentType switch
    {
        10 => "AC_1_PHASE",
        20 => "AC_3_PHASE",
        30 => "DC",
        _ => null,
    };

    /// <summary>Returns the minimum power of a level, in W; null if it has none.</summary>
    public static int? LeastW(decimal? level) => level switch
    {
        2 => 2_000,
        3 => 40_000,
        _ => null,
    };

    /// <summary>Checks whether access is restricted, for example to staff or guests.</summary>
    public static bool IsPrivate(decimal? usageType) => usageType is 2 or 3 or 6;

    /// <summary>Checks whether the point is published rather than rejected or delisted.</summary>
    public static bool IsLive(decimal? submissionStatus) => submissionStatus is null or 100 or 200;

    /// <summary>
    /// Returns the OCPI Status. "Operational" means working, not necessarily free.
    /// </summary>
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
