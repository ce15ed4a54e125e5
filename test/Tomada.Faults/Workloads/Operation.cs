using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>The response that a client got.</summary>
public enum Response
{
    /// <summary>None came in time. The request may or may not have taken effect.</summary>
    None,

    /// <summary>The request succeeded.</summary>
    Accepted,

    /// <summary>A ledger rule rejected it, for example because the window was taken.</summary>
    Declined,

    /// <summary>A node or station rejected it, usually because something was down.</summary>
    Failed,
}

/// <summary>One request of a client, and the response.</summary>
/// <param name="Company">The client's company.</param>
public abstract record Operation(CompanyId Company)
{
    public DateTimeOffset From { get; init; }

    public DateTimeOffset Until { get; init; }

    public Response Response { get; init; }

    /// <summary>The reason for a rejection.</summary>
    public string? Why { get; init; }

    /// <summary>The name of this kind of operation in a report.</summary>
    public abstract string Kind { get; }

    public string Describe() =>
        $"{Company}, {From:HH:mm:ss.fff} to {Until:HH:mm:ss.fff} UTC: {Subject} "
        + $"({Response}{(Why is null ? "" : $": {Why}")})";

    protected abstract string Subject { get; }
}

/// <summary>An EVSE and a reservation window.</summary>
public readonly record struct Stop(EvseId Evse, TimeWindow Window);

/// <summary>A driver reserved a trip.</summary>
/// <param name="Company">The driver's eMSP.</param>
/// <param name="Mark">The energy of each leg. It is unique, so it identifies the request on the
/// ledger even if no response came.</param>
/// <param name="Stops">The legs.</param>
/// <param name="Trip">The trip that the response named.</param>
public sealed record Reservation(
    CompanyId Company, long Mark, ImmutableArray<Stop> Stops, TripId? Trip) : Operation(Company)
{
    public const string Name = "reservations";

    public override string Kind => Name;

    protected override string Subject => $"reservation {Mark} of trip {Trip}";
}

/// <summary>A driver canceled a trip.</summary>
/// <param name="Company">The driver's eMSP.</param>
/// <param name="Trip">The trip.</param>
/// <param name="IsEnded">Whether the response had the state CANCELED. A late cancellation ends a
/// trip only after its CPO has released the EVSE.</param>
public sealed record Cancellation(CompanyId Company, TripId Trip, bool IsEnded)
    : Operation(Company)
{
    public override string Kind => "cancellations";

    protected override string Subject => $"cancellation of trip {Trip}";
}

/// <summary>A driver charged.</summary>
/// <param name="Company">The driver's eMSP.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Leg">The reserved leg; null if the driver presented a card.</param>
/// <param name="EnergyWh">The energy that the station showed at the end.</param>
/// <param name="CentsPerWh">The published price.</param>
public sealed record Charge(
    CompanyId Company, EvseId Evse, LegId? Leg, long EnergyWh, int CentsPerWh) : Operation(Company)
{
    public const string CardName = "card sessions";
    public const string ReservedName = "reserved sessions";

    public override string Kind => Leg is null ? CardName : ReservedName;

    protected override string Subject =>
        $"{EnergyWh} Wh at {Evse} {(Leg is null ? "by card" : $"for leg {Leg}")}";
}

/// <summary>Where a transaction is in the log, and whether it was applied.</summary>
public readonly record struct LogPlace(long Height, long Index, bool IsApplied);

/// <summary>Staff submitted a transaction.</summary>
/// <param name="Company">Their company.</param>
/// <param name="Body">The kind of transaction.</param>
/// <param name="Id">The transaction ID that the response named.</param>
/// <param name="Place">The place that the response named; null if it was in no block.</param>
public sealed record Submission(CompanyId Company, string Body, string? Id, LogPlace? Place)
    : Operation(Company)
{
    public override string Kind => "staff transactions";

    protected override string Subject => $"{Body} {Id} at {Place}";
}

/// <summary>What became of the local changes of some time.</summary>
public enum LossKind
{
    /// <summary>They may have reached no other copy, so no node can notice their loss.</summary>
    Uncopied,

    /// <summary>The operator went on without them, so the node must hold what they affect.
    /// </summary>
    GivenUp,

    /// <summary>The node ran without them for a while, and must have them again.</summary>
    Temporary,
}

/// <summary>A time of which a company lost its local data, by a restore or a takeover.</summary>
public sealed record LossWindow(
    CompanyId Company, DateTimeOffset From, DateTimeOffset Until, LossKind Kind = LossKind.Uncopied)
{
    /// <summary>Returns whether it overlaps an operation of its company.</summary>
    public bool Overlaps(Operation operation) =>
        Company == operation.Company && From <= operation.Until && operation.From <= Until;
}
