using System.Text.Json.Serialization;
using Tomada.Primitives;
using static System.Text.Json.Serialization.JsonIgnoreCondition;

namespace Tomada.Api.Control;

/// <summary>An ad hoc session of one of the company's drivers, at any CPO.</summary>
/// <param name="Authorization">The ID of its voucher.</param>
/// <param name="Evse">The EVSE. Its company is the CPO.</param>
/// <param name="StartedAt">The start, in ledger time.</param>
/// <param name="At">The end, or the time of the latest reading.</param>
/// <param name="EnergyWh">The delivered energy, in Wh.</param>
/// <param name="Price">The price, taxes included. After a credit, the amount that is still owed.
/// </param>
/// <param name="State">CHARGING; ENDED until the CDR is on the ledger; then ISSUED, ACCEPTED,
/// DISPUTED or CREDITED. A finished session at the company's own EVSE has no CDR and is OWN. The
/// price is final in OWN, ACCEPTED and CREDITED, unless the CPO corrects it.</param>
/// <param name="Card">The card's number; absent for a remote start.</param>
/// <param name="Driver">The ID of the driver's car; absent if the card has no holder or the driver
/// was erased.</param>
/// <param name="Cdr">The ID of the CDR on the ledger.</param>
/// <param name="Review">Why the node did not accept the CDR by itself.</param>
public sealed record DriverSessionAnswer(
    Digest Authorization,
    string Evse,
    Timestamp StartedAt,
    Timestamp At,
    long EnergyWh,
    Money Price,
    string State,
    [property: JsonIgnore(Condition = WhenWritingNull)] long? Card,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Driver,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Cdr,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Review);

/// <summary>A page of the drivers' ad hoc sessions, newest first.</summary>
/// <param name="Items">The sessions.</param>
/// <param name="Before">The value of `before` for the next page; absent on the last page.</param>
public sealed record DriverSessionPageAnswer(
    DriverSessionAnswer[] Items,
    [property: JsonIgnore(Condition = WhenWritingNull)] long? Before);
