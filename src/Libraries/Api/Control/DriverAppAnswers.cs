using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The settings of the company's driver app.</summary>
/// <param name="Support">The contact that drivers see.</param>
/// <param name="Push">The settings for push notifications.</param>
public sealed record DriverAppSettings(SupportContact Support, PushSettings Push);

/// <summary>How drivers reach the company. An empty value is removed.</summary>
/// <param name="Phone">A phone number.</param>
/// <param name="Email">An email address.</param>
/// <param name="Url">The HTTPS address of a website.</param>
public sealed record SupportContact(string? Phone = null, string? Email = null, string? Url = null);

/// <summary>The settings for Web Push notifications.</summary>
/// <param name="Enabled">Whether drivers can get notifications.</param>
/// <param name="Services">The origins that the node may contact. Null stands for the push services
/// of Apple, Google, Microsoft and Mozilla.</param>
public sealed record PushSettings(bool Enabled, string[]? Services);

/// <summary>Turns push notifications on or off.</summary>
/// <param name="Enabled">Whether drivers can get notifications.</param>
public sealed record SetPushRequest(bool Enabled);

/// <summary>Replaces the list of push services.</summary>
/// <param name="Services">HTTPS origins, or HTTP origins on the node's machine. Omit it to allow
/// the browser vendors' services.</param>
public sealed record SetPushServicesRequest(string[]? Services = null);

/// <summary>Selects the fault report to mark as resolved.</summary>
/// <param name="Number">The report's number.</param>
public sealed record ResolveFaultRequest(long Number);

/// <summary>A fault that a driver reported.</summary>
/// <param name="Number">The report's number in this node.</param>
/// <param name="Evse">The EVSE's ID.</param>
/// <param name="Location">The name of its location.</param>
/// <param name="Label">The number that is printed on it.</param>
/// <param name="Problem">NO_START, INTERRUPTED, DAMAGED, BLOCKED or OTHER.</param>
/// <param name="Comment">The driver's text.</param>
/// <param name="At">The time of the report, in ledger time.</param>
/// <param name="Emsp">The driver's company.</param>
/// <param name="Driver">The car's ID, for a driver of this company.</param>
/// <param name="DriverName">That driver's name.</param>
/// <param name="Delivery">RECEIVED for this company's EVSE. For another CPO's EVSE: SENDING,
/// DELIVERED or FAILED.</param>
/// <param name="ResolvedAt">The time at which this company marked it as resolved.</param>
public sealed record FaultReportAnswer(
    long Number, string Evse, string? Location, string? Label, string Problem, string? Comment,
    Timestamp At, string Emsp, string? Driver, string? DriverName, string Delivery,
    Timestamp? ResolvedAt);

/// <summary>A page of fault reports, newest first.</summary>
/// <param name="Items">The reports.</param>
/// <param name="OpenCount">The number of unresolved reports on all pages.</param>
/// <param name="Before">The value that gets the next page; null on the last page.</param>
public sealed record FaultReportPageAnswer(FaultReportAnswer[] Items, int OpenCount, long? Before);
