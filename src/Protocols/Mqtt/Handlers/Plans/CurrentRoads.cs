using System.Diagnostics.CodeAnalysis;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Routing;
using static System.Diagnostics.CodeAnalysis.DynamicallyAccessedMemberTypes;

namespace Tomada.Node.Handlers.Plans;

/// <summary>The node's road graph, which an import replaces while the node runs.</summary>
/// <param name="graph">The roads.</param>
/// <param name="damage">Why the road file cannot be read. The graph then only fills the map, and
/// nothing is planned on it.</param>
public sealed class CurrentRoads(RoadGraph graph, string? damage = null)
{
    private volatile LocationRoads _locations = new(graph);
    private volatile string? _damage = damage;

    internal event Action? Replaced;

    public RoadGraph Graph => _locations.Graph;

    public LocationRoads Locations => _locations;

    public bool IsDamaged => _damage is not null;

    public bool Reaches(PutLocation location) =>
        !IsDamaged && _locations.WayTo(location) is not null;

    /// <summary>Requests that have begun finish on the previous graph.</summary>
    public void Replace(RoadGraph next)
    {
        _locations = new(next);
        Replaced?.Invoke();
        _damage = null;
    }

    /// <summary>Returns the rejection of a request that needs the roads, or null.</summary>
    internal Reply? RejectIfDamaged(MessageId re) => IsDamaged
        ? Reply.Refused(
            re, ReplyCode.Unavailable,
            "this node's road map is damaged, so it cannot plan journeys until its operator "
            + "imports the map again")
        : null;

    internal IEnumerable<HealthFinding> CheckHealth()
    {
        if (_damage is { } why)
        {
            yield return new HealthFinding(
                HealthCodes.PlannerLimit, RoadGraphFile.Name,
                $"This node plans no trips, because it cannot read its road map: {why}. Upload the "
                + "map in the staff app, or replace the file and restart the node.");
        }
    }
}

/// <summary>
/// A value that is built from the current roads when it is first needed. New roads drop it at once,
/// so that an unused index does not keep the previous graph in memory. Thread-safe.
/// </summary>
internal sealed class RoadCache<[DynamicallyAccessedMembers(PublicParameterlessConstructor)] T>
    where T : class
{
    private volatile Lazy<T> _value;

    public RoadCache(CurrentRoads? roads, Func<T> build)
    {
        _value = new(build);
        roads?.Replaced += () => _value = new(build);
    }

    public T Value => _value.Value;

    /// <summary>The value, or null if it has not been built.</summary>
    public T? Built => _value is { IsValueCreated: true } built ? built.Value : null;
}
