namespace Tomada.Node.Ocpi.Protocol;

/// <summary>The OCPI versions, oldest first. Version 2.2 is read as 2.2.1.</summary>
internal enum OcpiVersion
{
    V211,
    V221,
    V230,
}

/// <summary>The role of a backend. The node takes the opposite one.</summary>
internal enum OcpiRole
{
    Cpo,
    Emsp,
}

/// <summary>The two interfaces of a module. For commands, the CPO is the receiver.</summary>
internal enum OcpiSide
{
    Sender,
    Receiver,
}

/// <summary>The type of a body. Version translation and the trace depend on it.</summary>
internal enum ObjectKind
{
    None,
    Location,
    Evse,
    Connector,
    Tariff,
    Token,
    LocationReferences,
    AuthorizationInfo,
    Session,
    Cdr,
    StartSession,
    StopSession,
    ReserveNow,
    CancelReservation,
    UnlockConnector,
    CommandResponse,
    CommandResult,
    BookingLocation,
    Calendar,
    BookingRequest,
    Booking,
    ClientInfo,
    Credentials,

    /// <summary>A body that is the same in every version.</summary>
    Other,
}

/// <summary>The identifiers of the modules.</summary>
internal static class ModuleIds
{
    public const string Credentials = "credentials";
    public const string Locations = "locations";
    public const string Tariffs = "tariffs";
    public const string Tokens = "tokens";
    public const string Commands = "commands";
    public const string Sessions = "sessions";
    public const string Cdrs = "cdrs";
    public const string Bookings = "bookings";
    public const string Trips = "tomada-trips";
    public const string HubClientInfo = "hubclientinfo";

    /// <summary>Returns the role that implements one side of a module; null for any role.</summary>
    public static OcpiRole? RoleOf(string module, OcpiSide side) => module switch
    {
        Credentials or HubClientInfo => null,
        Tokens or Commands => side == OcpiSide.Sender ? OcpiRole.Emsp : OcpiRole.Cpo,
        _ => side == OcpiSide.Sender ? OcpiRole.Cpo : OcpiRole.Emsp,
    };

    public static OcpiSide Opposite(this OcpiSide side) =>
        side == OcpiSide.Sender ? OcpiSide.Receiver : OcpiSide.Sender;
}

/// <summary>The values of <c>status_code</c>.</summary>
internal static class OcpiStatus
{
    public const int Success = 1000;
    public const int ClientError = 2000;
    public const int InvalidParameters = 2001;
    public const int NotEnoughInformation = 2002;
    public const int UnknownLocation = 2003;
    public const int UnknownToken = 2004;
    public const int ServerError = 3000;
    public const int ClientApiUnusable = 3001;
    public const int UnsupportedVersion = 3002;
    public const int NoMatchingEndpoints = 3003;
    public const int HubError = 4000;
    public const int UnknownReceiver = 4001;
    public const int ForwardTimeout = 4002;
    public const int ReceiverNotConnected = 4003;
}

/// <summary>Converts between versions and their numbers.</summary>
internal static class OcpiVersions
{
    public static string Number(this OcpiVersion version) => version switch
    {
        OcpiVersion.V211 => "2.1.1",
        OcpiVersion.V221 => "2.2.1",
        _ => "2.3.0",
    };

    public static OcpiVersion? Parse(string? number) => number switch
    {
        "2.1.1" => OcpiVersion.V211,
        "2.2" or "2.2.1" => OcpiVersion.V221,
        "2.3" or "2.3.0" => OcpiVersion.V230,
        _ => null,
    };
}
