using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Node.Keys;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;
using Tomada.Settlement.Statements;

namespace Tomada.Testing.Nodes;

/// <summary>Shorter forms of the product's methods, which only tests need.</summary>
public static class Shortcuts
{
    extension(NodeKeys)
    {
        /// <summary>Reads the keys, or creates them if the directory has none.</summary>
        public static NodeKeys LoadOrCreate(string directory, CompanyId company, TimeProvider wall)
            => NodeKeys.Exist(directory)
                ? NodeKeys.Load(directory)
                : NodeKeys.Create(directory, company, wall);
    }

    extension(BankFile)
    {
        public static ImmutableArray<BankFile> Read(string name, byte[] content) =>
            BankFile.Read(name, new MemoryStream(content, writable: false));
    }

    /// <summary>Stops the session of a leg remotely.</summary>
    public static Task<Reply> StopAsync(this CarClient car, LegId leg, CancellationToken ct) =>
        car.Sessions.StopAsync(new(leg), ct);

    /// <summary>Drives a plan with its legs, which are in driving order.</summary>
    public static Task DriveAsync(
        this CarClient car, PlanBody plan, ImmutableArray<ReservedLegBody> legs,
        CancellationToken ct) => car.DriveAsync(new KeptTrip(legs[0].Leg.Trip, legs, plan, 0), ct);

    /// <summary>Reads all lines into memory, and checks them against the ledger.</summary>
    public static async Task<List<StatementLine>> ReadAllAsync(
        this Statement statement, CancellationToken stop)
    {
        List<StatementLine> lines = await statement.LinesAsync(stop).ToListAsync(stop);
        statement.RequireWhole();
        return lines;
    }

    /// <summary>Returns the first received EVSE that matches, with its location.</summary>
    /// <exception cref="TimeoutException">No EVSE matched in time.</exception>
    public static async Task<(JsonObject Location, JsonObject Evse)> WaitForEvseAsync(
        this SimulatedEmsp emsp, Func<JsonObject, JsonObject, bool> matches,
        [CallerArgumentExpression(nameof(matches))] string description = "")
    {
        JsonObject? evse = null;
        JsonObject location = await emsp.Locations.WaitForAsync(
            each => (evse = each.Items("evses").FirstOrDefault(e => matches(each, e))) is not null,
            description);
        return (location, evse!);
    }

    public static Task<OcpiReply> CancelBookingAsync(this SimulatedEmsp emsp, JsonObject request)
    {
        JsonObject copy = request.DeepClone().AsObject();
        copy["canceled"] =
            new JsonObject { ["cancellation_reason"] = "TRAFFIC", ["who_canceled"] = "EMSP" };
        return emsp.BookAsync(copy);
    }
}
