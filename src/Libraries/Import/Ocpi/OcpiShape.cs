namespace Tomada.Import.Ocpi;

/// <summary>The fields of OCPI's objects.</summary>
internal static class OcpiShape
{
    /// <summary>OCPI 2.2.1, 8.3.1, and what OCPI 2.1.1 called it.</summary>
    public static readonly RecordShape Location = new(
        "location",
        "country_code party_id id publish name address city country coordinates evses time_zone "
            + "opening_times charging_when_closed last_updated type",
        "publish_allowed_to postal_code state related_locations parking_type directions operator "
            + "suboperator owner facilities images energy_mix");

    /// <summary>OCPI 2.2.1, 8.3.2.</summary>
    public static readonly RecordShape Evse = new(
        "EVSE",
        "uid evse_id status status_schedule connectors parking_restrictions last_updated "
            + "physical_reference",
        "capabilities floor_level coordinates directions images");

    /// <summary>OCPI 2.2.1, 8.3.3, and what OCPI 2.1.1 called it.</summary>
    public static readonly RecordShape Connector = new(
        "connector",
        "id standard format power_type max_voltage max_amperage max_electric_power tariff_ids "
            + "last_updated voltage amperage tariff_id",
        "terms_and_conditions");

    /// <summary>OCPI 2.2.1, 8.4.14.</summary>
    public static readonly RecordShape Hours = new(
        "opening_times",
        "twentyfourseven regular_hours exceptional_openings exceptional_closings",
        "");

    /// <summary>Of opening hours, their exceptions and a status schedule.</summary>
    public static readonly RecordShape Period =
        new("period", "weekday period_begin period_end status", "");

    /// <summary>OCPI 2.2.1, 11.3.1, and what 2.3.0 has more.</summary>
    public static readonly RecordShape Tariff = new(
        "tariff",
        "country_code party_id id currency type min_price max_price elements start_date_time "
            + "end_date_time last_updated tax_included",
        "tariff_alt_text tariff_alt_url energy_mix");

    /// <summary>OCPI 2.2.1, 11.4.4.</summary>
    public static readonly RecordShape Element =
        new("element", "price_components restrictions", "");

    /// <summary>OCPI 2.2.1, 11.4.2.</summary>
    public static readonly RecordShape Component =
        new("price component", "type price vat step_size", "");

    /// <summary>OCPI 2.2.1, 11.4.6.</summary>
    public static readonly RecordShape Restrictions = new(
        "restrictions",
        "start_time end_time start_date end_date min_kwh max_kwh min_current max_current min_power "
            + "max_power min_duration max_duration day_of_week reservation",
        "");

    /// <summary>OCPI 2.2.1, 16.5, and its names in 2.3.0.</summary>
    public static readonly RecordShape Price =
        new("price", "excl_vat incl_vat before_taxes after_taxes", "taxes");
}
