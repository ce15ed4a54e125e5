namespace Tomada.OcpiSimulator;

/// <summary>
/// The classes and enums of OCPI. A class is <c>Name = field:type ...</c>, and <c>Name += ...</c>
/// adds to it. An enum is <c>Name | VALUE ...</c>, and <c>Name ~</c> accepts any text. The basic
/// types are s (string) and c (ASCII string) with a length, n (number), i (integer), b (boolean),
/// t (DateTime), u (URL), lat, lon, hhmm and date. The suffixes ?, * and + are cardinalities.
/// </summary>
internal static class SchemaTables
{
    public const string V221 =
        """
        Version = version:s16 url:u;
        VersionDetails = version:s16 endpoints:Endpoint+;
        Endpoint = identifier:s64 role:InterfaceRole url:u;
        InterfaceRole | SENDER RECEIVER;
        Credentials = token:c64 url:u roles:CredentialsRole+;
        CredentialsRole = role:Role business_details:Business party_id:c3 country_code:c2;
        Role | CPO EMSP HUB NAP NSP OTHER SCSP;
        ClientInfo = party_id:c3 country_code:c2 role:Role status:ConnectionStatus last_updated:t;
        ConnectionStatus | CONNECTED OFFLINE PLANNED SUSPENDED;
        Text = language:s2 text:s512;
        Price = excl_vat:n incl_vat:n?;
        Business = name:s100 website:u? logo:Image?;
        Image = url:u thumbnail:u? category:ImageCategory type:c4 width:i? height:i?;
        ImageCategory | CHARGER ENTRANCE LOCATION NETWORK OPERATOR OTHER OWNER;
        Geo = latitude:lat longitude:lon;
        NamedGeo = latitude:lat longitude:lon name:Text?;
        Location = country_code:c2 party_id:c3 id:c36 publish:b publish_allowed_to:PublishToken*
          name:s255? address:s255 city:s45 postal_code:s10? state:s45? country:s3 coordinates:Geo
          related_locations:NamedGeo* parking_type:ParkingType? evses:Evse* directions:Text*
          operator:Business? suboperator:Business? owner:Business? facilities:Facility*
          time_zone:s255 opening_times:Hours? charging_when_closed:b? images:Image*
          energy_mix:EnergyMix? last_updated:t;
        PublishToken = uid:c36? type:TokenType? visual_number:s64? issuer:s64? group_id:c36?;
        Evse = uid:c36 evse_id:c48? status:Status status_schedule:StatusSchedule*
          capabilities:Capability* connectors:Connector+ floor_level:s4? coordinates:Geo?
          physical_reference:s16? directions:Text* parking_restrictions:ParkingRestriction*
          images:Image* last_updated:t;
        Connector = id:c36 standard:ConnectorType format:Format power_type:PowerType max_voltage:i
          max_amperage:i max_electric_power:i? tariff_ids:c36* terms_and_conditions:u?
          last_updated:t;
        Status | AVAILABLE BLOCKED CHARGING INOPERATIVE OUTOFORDER PLANNED REMOVED RESERVED UNKNOWN;
        StatusSchedule = period_begin:t period_end:t? status:Status;
        Capability | CHARGING_PROFILE_CAPABLE CHARGING_PREFERENCES_CAPABLE CHIP_CARD_SUPPORT
          CONTACTLESS_CARD_SUPPORT CREDIT_CARD_PAYABLE DEBIT_CARD_PAYABLE PED_TERMINAL
          REMOTE_START_STOP_CAPABLE RESERVABLE RFID_READER START_SESSION_CONNECTOR_REQUIRED
          TOKEN_GROUP_CAPABLE UNLOCK_CAPABLE;
        Format | SOCKET CABLE;
        PowerType | AC_1_PHASE AC_2_PHASE AC_2_PHASE_SPLIT AC_3_PHASE DC;
        ParkingType | ALONG_MOTORWAY PARKING_GARAGE PARKING_LOT ON_DRIVEWAY ON_STREET
          UNDERGROUND_GARAGE;
        ParkingRestriction | EV_ONLY PLUGGED DISABLED CUSTOMERS MOTORCYCLES;
        Hours = twentyfourseven:b regular_hours:RegularHours* exceptional_openings:Exception*
          exceptional_closings:Exception*;
        RegularHours = weekday:i period_begin:hhmm period_end:hhmm;
        Exception = period_begin:t period_end:t;
        EnergyMix = is_green_energy:b energy_sources:Source* environ_impact:Impact*
          supplier_name:s64? energy_product_name:s64?;
        Source = source:SourceCategory percentage:n;
        SourceCategory | NUCLEAR GENERAL_FOSSIL COAL GAS GENERAL_GREEN SOLAR WIND WATER;
        Impact = category:ImpactCategory amount:n;
        ImpactCategory | NUCLEAR_WASTE CARBON_DIOXIDE;
        Tariff = country_code:c2 party_id:c3 id:c36 currency:s3 type:TariffType?
          tariff_alt_text:Text* tariff_alt_url:u? min_price:Price? max_price:Price?
          elements:Element+ start_date_time:t? end_date_time:t? energy_mix:EnergyMix?
          last_updated:t;
        TariffType | AD_HOC_PAYMENT PROFILE_CHEAP PROFILE_FAST PROFILE_GREEN REGULAR;
        Element = price_components:Component+ restrictions:Restrictions?;
        Component = type:TariffDimension price:n vat:n? step_size:i;
        TariffDimension | ENERGY FLAT PARKING_TIME TIME;
        Restrictions = start_time:hhmm? end_time:hhmm? start_date:date? end_date:date? min_kwh:n?
          max_kwh:n? min_current:n? max_current:n? min_power:n? max_power:n? min_duration:i?
          max_duration:i? day_of_week:Day* reservation:ReservationRestriction?;
        Day | MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY;
        ReservationRestriction | RESERVATION RESERVATION_EXPIRES;
        Token = country_code:c2 party_id:c3 uid:c36 type:TokenType contract_id:c36
          visual_number:s64? issuer:s64 group_id:c36? valid:b whitelist:Whitelist language:s2?
          default_profile_type:Profile? energy_contract:EnergyContract? last_updated:t;
        TokenType | AD_HOC_USER APP_USER OTHER RFID;
        Whitelist | ALWAYS ALLOWED ALLOWED_OFFLINE NEVER;
        Profile | CHEAP FAST GREEN REGULAR;
        EnergyContract = supplier_name:s64 contract_id:s64?;
        LocationReferences = location_id:c36 evse_uids:c36*;
        AuthorizationInfo = allowed:Allowed token:Token location:LocationReferences?
          authorization_reference:c36? info:Text?;
        Allowed | ALLOWED BLOCKED EXPIRED NO_CREDIT NOT_ALLOWED;
        Session = country_code:c2 party_id:c3 id:c36 start_date_time:t end_date_time:t? kwh:n
          cdr_token:CdrToken auth_method:AuthMethod authorization_reference:c36? location_id:c36
          evse_uid:c36 connector_id:c36 meter_id:s255? currency:s3 charging_periods:Period*
          total_cost:Price? status:SessionStatus last_updated:t;
        SessionStatus | ACTIVE COMPLETED INVALID PENDING RESERVATION;
        AuthMethod | AUTH_REQUEST COMMAND WHITELIST;
        CdrToken = country_code:c2 party_id:c3 uid:c36 type:TokenType contract_id:c36;
        Period = start_date_time:t dimensions:Dimension+ tariff_id:c36?;
        Dimension = type:DimensionType volume:n;
        DimensionType | CURRENT ENERGY ENERGY_EXPORT ENERGY_IMPORT MAX_CURRENT MIN_CURRENT MAX_POWER
          MIN_POWER PARKING_TIME POWER RESERVATION_TIME STATE_OF_CHARGE TIME;
        Cdr = country_code:c2 party_id:c3 id:c39 start_date_time:t end_date_time:t session_id:c36?
          cdr_token:CdrToken auth_method:AuthMethod authorization_reference:c36?
          cdr_location:CdrLocation meter_id:s255? currency:s3 tariffs:Tariff*
          charging_periods:Period+ signed_data:SignedData? total_cost:Price total_fixed_cost:Price?
          total_energy:n total_energy_cost:Price? total_time:n total_time_cost:Price?
          total_parking_time:n? total_parking_cost:Price? total_reservation_cost:Price? remark:s255?
          invoice_reference_id:c39? credit:b? credit_reference_id:c39?
          home_charging_compensation:b? last_updated:t;
        CdrLocation = id:c36 name:s255? address:s45 city:s45 postal_code:s10? state:s20? country:s3
          coordinates:Geo evse_uid:c36 evse_id:c48 connector_id:c36
          connector_standard:ConnectorType connector_format:Format connector_power_type:PowerType;
        SignedData = encoding_method:c36 encoding_method_version:i? public_key:s512?
          signed_values:SignedValue+ url:s512?;
        SignedValue = nature:c32 plain_data:s5000 signed_data:s5000;
        START_SESSION = response_url:u token:Token location_id:c36 evse_uid:c36? connector_id:c36?
          authorization_reference:c36?;
        STOP_SESSION = response_url:u session_id:c36;
        RESERVE_NOW = response_url:u token:Token expiry_date:t reservation_id:c36 location_id:c36
          evse_uid:c36? authorization_reference:c36?;
        CANCEL_RESERVATION = response_url:u reservation_id:c36;
        UNLOCK_CONNECTOR = response_url:u location_id:c36 evse_uid:c36 connector_id:c36;
        CommandResponse = result:ResponseType timeout:i message:Text*;
        ResponseType | NOT_SUPPORTED REJECTED ACCEPTED UNKNOWN_SESSION;
        CommandResult = result:ResultType message:Text*;
        ResultType | ACCEPTED CANCELED_RESERVATION EVSE_OCCUPIED EVSE_INOPERATIVE FAILED
          NOT_SUPPORTED REJECTED TIMEOUT UNKNOWN_RESERVATION;
        """
        + $"""
        ConnectorType | {ConnectorTypes211} CHAOJI DOMESTIC_M DOMESTIC_N DOMESTIC_O GBT_AC GBT_DC
          NEMA_5_20 NEMA_6_30 NEMA_6_50 NEMA_10_30 NEMA_10_50 NEMA_14_30 NEMA_14_50
          PANTOGRAPH_BOTTOM_UP PANTOGRAPH_TOP_DOWN;
        Facility | {Facilities211} BIKE_SHARING TRAM_STOP METRO_STATION PARKING_LOT;
        """
        + Bookings;

    /// <summary>The differences of 2.3.0 from 2.2.1.</summary>
    public const string V230 =
        """
        Credentials += hub_party_id:c5?;
        Role | CPO EMSP NAP NSP OTHER SCSP;
        Price = before_taxes:n taxes:Tax*;
        Tax = name:s255 account_number:s255? percentage:n? amount:n;
        PriceLimit = before_taxes:n after_taxes:n?;
        Tariff += min_price:PriceLimit? max_price:PriceLimit? tax_included:TaxIncluded;
        TaxIncluded | YES NO N/A;
        Location += parking_places:Parking* help_phone:c25?;
        Parking = id:c36 vehicle_types:s64+ restricted_to_type:b reservation_required:b;
        Evse += parking:EvseParking* accepted_service_providers:s50*;
        EvseParking = parking_id:c36;
        Connector += capabilities:s64*;
        Cdr += booking_id:c36?;
        DimensionType += RESERVATION_EXPIRES RESERVATION_OVERTIME;
        Capability ~; ConnectorType ~; ImpactCategory ~; Facility ~; ImageCategory ~;
        ParkingRestriction ~; ParkingType ~; TokenType ~;
        """;

    /// <summary>The differences of 2.1.1 from 2.2.1.</summary>
    public const string V211 =
        $"""
        Endpoint = identifier:s64 url:u;
        Credentials = token:c64 url:u business_details:Business party_id:s3 country_code:s2;
        Location = id:s39 type:LocationType name:s255? address:s45 city:s45 postal_code:s10
          country:s3 coordinates:Geo related_locations:NamedGeo* evses:Evse* directions:Text*
          operator:Business? suboperator:Business? owner:Business? facilities:Facility*
          time_zone:s255? opening_times:Hours? charging_when_closed:b? images:Image*
          energy_mix:EnergyMix? last_updated:t;
        LocationType | ON_STREET PARKING_GARAGE UNDERGROUND_GARAGE PARKING_LOT OTHER UNKNOWN;
        Evse += uid:s39;
        Connector = id:s36 standard:ConnectorType format:Format power_type:PowerType voltage:i
          amperage:i tariff_id:s36? terms_and_conditions:u? last_updated:t;
        Capability | CHARGING_PROFILE_CAPABLE CREDIT_CARD_PAYABLE REMOTE_START_STOP_CAPABLE
          RESERVABLE RFID_READER UNLOCK_CAPABLE;
        ConnectorType | {ConnectorTypes211};
        Facility | {Facilities211};
        PowerType | AC_1_PHASE AC_3_PHASE DC;
        Hours += twentyfourseven:b?;
        Impact = source:ImpactCategory amount:n;
        Tariff = id:s36 currency:s3 tariff_alt_text:Text* tariff_alt_url:u? elements:Element+
          energy_mix:EnergyMix? last_updated:t;
        Component = type:TariffDimension price:n step_size:i;
        Restrictions = start_time:hhmm? end_time:hhmm? start_date:date? end_date:date? min_kwh:n?
          max_kwh:n? min_power:n? max_power:n? min_duration:i? max_duration:i? day_of_week:Day*;
        Token = uid:s36 type:TokenType auth_id:s36 visual_number:s64? issuer:s64 valid:b
          whitelist:Whitelist language:s2? last_updated:t;
        TokenType | OTHER RFID;
        LocationReferences = location_id:s39 evse_uids:s39* connector_ids:s36*;
        AuthorizationInfo = allowed:Allowed location:LocationReferences? info:Text?;
        Session = id:s36 start_datetime:t end_datetime:t? kwh:n auth_id:s36 auth_method:AuthMethod
          location:Location meter_id:s255? currency:s3 charging_periods:Period* total_cost:n?
          status:SessionStatus last_updated:t;
        SessionStatus | ACTIVE COMPLETED INVALID PENDING;
        AuthMethod | AUTH_REQUEST WHITELIST;
        Period = start_date_time:t dimensions:Dimension+;
        DimensionType | ENERGY FLAT MAX_CURRENT MIN_CURRENT PARKING_TIME TIME;
        Cdr = id:c36 start_date_time:t stop_date_time:t auth_id:s36 auth_method:AuthMethod
          location:Location meter_id:s255? currency:s3 tariffs:Tariff* charging_periods:Period+
          total_cost:n total_energy:n total_time:n total_parking_time:n? remark:s255?
          last_updated:t;
        START_SESSION = response_url:u token:Token location_id:s39 evse_uid:s39?;
        RESERVE_NOW = response_url:u token:Token expiry_date:t reservation_id:i location_id:s39
          evse_uid:s39?;
        UNLOCK_CONNECTOR = response_url:u location_id:s39 evse_uid:s39 connector_id:s36;
        CommandResponse = result:ResponseType;
        CommandResult = result:ResponseType;
        ResponseType += TIMEOUT;
        """;

    private const string ConnectorTypes211 =
        """
        CHADEMO DOMESTIC_A DOMESTIC_B DOMESTIC_C DOMESTIC_D DOMESTIC_E DOMESTIC_F DOMESTIC_G
        DOMESTIC_H DOMESTIC_I DOMESTIC_J DOMESTIC_K DOMESTIC_L IEC_60309_2_single_16
        IEC_60309_2_three_16 IEC_60309_2_three_32 IEC_60309_2_three_64 IEC_62196_T1
        IEC_62196_T1_COMBO IEC_62196_T2 IEC_62196_T2_COMBO IEC_62196_T3A IEC_62196_T3C TESLA_R
        TESLA_S
        """;

    private const string Facilities211 =
        """
        HOTEL RESTAURANT CAFE MALL SUPERMARKET SPORT RECREATION_AREA NATURE MUSEUM BUS_STOP
        TAXI_STAND TRAIN_STATION AIRPORT CARPOOL_PARKING FUEL_STATION WIFI
        """;

    // Bookings belong to 2.3.0, but the tomada-trips module also returns them in 2.2.1.
    private const string Bookings =
        """
        Booking = id:c36 country_code:c2 party_id:c3 request_id:c36 booking_option:BookingOption?
          location_id:c36 booking_tokens:CdrToken* tariff_ids:c36* period:Timeslot
          reservation_status:BookingStatus canceled:Cancellation? access_information:Access*
          authorization_reference:c36 booking_terms:Terms booking_requests:RequestStatus+
          last_updated:t;
        BookingLocation = country_code:c2 party_id:c3 id:c36 location_id:c36
          booking_option:BookingOption? policy:Policy? tariff_ids:c36* booking_terms:Terms?
          calendars:Calendar* last_updated:t;
        Calendar = id:c36 begin_from:t end_before:t timeslot_increment:i?
          available_timeslots:Timeslot+ last_updated:t;
        BookingRequest = country_code:c2 party_id:c3 request_id:c36 booking_option:BookingOption?
          location_id:c36 booking_location_id:c36 tokens:CdrToken* access_information:Access*
          period:Timeslot authorization_reference:c36 power_required:i? canceled:Cancellation?;
        BookingOption = evse_uid:c36? connector_id:c36? parking_id:c36? connector_format:Format*
          connector_types:s64* power_types:PowerType*;
        RequestStatus = request_status:RequestState booking_request:BookingRequest
          request_received:t;
        RequestState | PENDING ACCEPTED DECLINED FAILED;
        BookingStatus | PENDING RESERVED CANCELED FAILED NO_SHOW FULFILLED REJECTED UNKNOWN;
        Timeslot = start_date_time:t end_date_time:t min_power:n? max_power:n?;
        Policy = reservation_required:b ad_hoc:n?;
        Terms = supported_access_methods:AccessMethod+ change_until_minutes:n cancel_until_minutes:n
          noshow_timeout:n? noshow_fee:b? min_booking_duration:n? max_booking_duration:n?
          booking_terms:u?;
        Access = method:AccessMethod value:s255?;
        AccessMethod | OPEN TOKEN LICENSE_PLATE ACCESS_CODE INTERCOM PARKING_TICKET;
        Cancellation = cancellation_reason:CancelReason who_canceled:Role;
        CancelReason | POWER_OUTAGE BROKEN_CHARGER FULL BLOCKED TRAFFIC BROKEN_VEHICLE NO_CANCELED
          UNKNOWN;
        """;
}
