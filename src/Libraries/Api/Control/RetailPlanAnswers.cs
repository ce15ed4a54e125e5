using System.Text.Json.Serialization;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The company's retail plans.</summary>
/// <param name="Plans">The plans, by name.</param>
public sealed record RetailPlanListAnswer(RetailPlanAnswer[] Plans);

/// <summary>The prices that some of the company's drivers pay in place of the list price.</summary>
/// <param name="Name">Identifies the plan. Drivers see it.</param>
/// <param name="Version">The hash of its name and rules.</param>
/// <param name="Rules">The first rule that matches a session applies.</param>
/// <param name="Drivers">The IDs of its drivers, and `ocpi:NAME` for a payment provider.</param>
/// <param name="Cards">The numbers of its cards that have no driver.</param>
/// <param name="IsDefault">True if it also applies to drivers and cards without a plan.</param>
public sealed record RetailPlanAnswer(
    string Name, Digest Version, PriceRule[] Rules, string[] Drivers, long[] Cards, bool IsDefault);

/// <summary>Creates a plan, or replaces its rules for later sessions and reservations.</summary>
/// <param name="Name">The plan's name.</param>
/// <param name="Rules">The first rule that matches a session applies.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SavePlanRequest(string Name, PriceRule[] Rules);

/// <summary>Deletes a plan. Its drivers and cards get the default plan, if there is one.</summary>
/// <param name="Name">The plan's name.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RemovePlanRequest(string Name);

/// <summary>Chooses the plan of a driver or of a card without one, or the default plan.</summary>
/// <param name="Plan">The plan's name; null for the default plan, or else the list price.</param>
/// <param name="Driver">The driver's ID, or `ocpi:NAME` for the guests of a payment provider.
/// </param>
/// <param name="Card">The card's number.</param>
/// <param name="IsDefault">True to choose the plan of all drivers and cards without one.</param>
/// <param name="Drivers">The IDs of several drivers. All of them get the plan, or none.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AssignPlanRequest(
    string? Plan, string? Driver = null, long? Card = null, bool IsDefault = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    string[]? Drivers = null);
