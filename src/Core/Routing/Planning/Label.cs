using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// One way to be in a state: when, with how much energy, at what cost, for how much money, after
/// how many stops. It came there by a drive from its parent, or stays where its parent is, having
/// charged.
/// </summary>
/// <param name="State">Where (<see cref="Journey"/>).</param>
/// <param name="TimeMs">When.</param>
/// <param name="WindowFromMs">
/// The next stop's window begins no sooner: the ledger refuses a leg that begins before the one
/// before it ends.
/// </param>
/// <param name="EnergyWh">What the battery holds.</param>
/// <param name="Cost">What the objective counts so far, in ms (<see cref="CostWeights"/>).</param>
/// <param name="Price">What was paid in the counted currency, in minor units.</param>
/// <param name="Stops">How often it charged.</param>
/// <param name="Parent">Where it came from; null at the start.</param>
/// <param name="Charge">What was charged; null where it drove.</param>
/// <param name="ParkedMs">The stay that ends at this time. The car can charge during it.</param>
internal sealed record Label(
    int State,
    long TimeMs,
    long WindowFromMs,
    int EnergyWh,
    long Cost,
    long Price,
    int Stops,
    Label? Parent,
    Charge? Charge,
    long ParkedMs = 0)
{
    private static readonly long s_windowLeadMs =
        (RoutingLimits.SlackBefore - RoutingLimits.PlugIn).Ticks / TimeSpan.TicksPerMillisecond;

    /// <summary>How many of its stops cannot be reserved.</summary>
    public int Unreserved { get; } =
        (Parent?.Unreserved ?? 0) + (Charge?.Option.IsReservable == false ? 1 : 0);

    /// <summary>Whether a label that dominates it came after it.</summary>
    public bool IsDropped { get; set; }

    /// <summary>
    /// A car that came then, free of earlier windows, could charge as soon as this one: after a
    /// short drive the window of the stop before may still run.
    /// </summary>
    public long AsIfThereMs { get; } = Math.Max(TimeMs - ParkedMs, WindowFromMs + s_windowLeadMs);

    /// <summary>
    /// Whether nothing that starts with the other could end better than with this one.
    /// </summary>
    /// <param name="other">Another label of the same state.</param>
    /// <param name="by">What a label is kept for.</param>
    public bool Dominates(Label other, KeptFor by) =>
        EnergyWh >= other.EnergyWh
            && IsNoLater(TimeMs, other.TimeMs, by.TimeStepMs)
            && IsNoLater(AsIfThereMs, other.AsIfThereMs, by.TimeStepMs)
            && (Cost <= other.Cost || !by.Cost)
            && (Price <= other.Price || (!by.Price && !IsTie(other)))
            && (Stops <= other.Stops || !by.Stops)
            && Unreserved <= other.Unreserved;

    private static bool IsNoLater(long timeMs, long otherMs, long stepMs) =>
        stepMs == 1 ? timeMs <= otherMs : timeMs / stepMs <= otherMs / stepMs;

    private bool IsTie(Label other) => TimeMs == other.TimeMs && EnergyWh == other.EnergyWh;

    /// <summary>Returns whether the car has charged at an EVSE since the last waypoint.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="firstState">The lowest state of this label's segment.</param>
    public bool HasUsed(EvseId evse, int firstState)
    {
        for (Label? at = this; at is not null && at.State >= firstState; at = at.Parent)
        {
            if (at.Charge is { } charge && charge.Evse == evse)
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>
/// What a label is kept for besides more energy: an earlier time, and perhaps a lower cost, a lower
/// price or fewer stops. Fewer reasons make far fewer labels, so only those count that can matter.
/// </summary>
/// <param name="TimeStepMs">Times within one such step are alike, in ms; 1 or more.</param>
/// <param name="Cost">Whether a lower cost counts: it is more than time.</param>
/// <param name="Price">Whether a lower price counts.</param>
/// <param name="Stops">Whether fewer stops count.</param>
internal sealed record KeptFor(long TimeStepMs, bool Cost, bool Price, bool Stops);

/// <summary>What was done at a stop.</summary>
internal sealed record Charge(StopOption Option, EvseId Evse, Slot Slot, Money Price);

/// <summary>The labels of each state that no other label there dominates.</summary>
internal sealed class Frontier(int states, KeptFor by, PlanBudget budget)
{
    private readonly List<Label>?[] _kept = new List<Label>?[states];

    /// <summary>
    /// Whether a kept label dominates every one there that is no better than this in anything.
    /// </summary>
    public bool Beats(
        int state, long timeMs, int energyWh, long cost, long price, int stops, int unreserved)
    {
        budget.Spend((_kept[state]?.Count ?? 0) / 2);
        foreach (Label kept in _kept[state] ?? [])
        {
            // Of equal times the price decides, which is not known yet.
            if (kept.EnergyWh >= energyWh && kept.TimeMs < timeMs && kept.AsIfThereMs <= timeMs
                && (kept.Cost <= cost || !by.Cost)
                && (kept.Price <= price || !by.Price)
                && (kept.Stops <= stops || !by.Stops)
                && kept.Unreserved <= unreserved)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Keeps the label unless a kept one dominates it; drops those that it dominates.
    /// </summary>
    public bool TryAdd(Label label)
    {
        ref List<Label>? labels = ref _kept[label.State];
        labels ??= [];
        budget.Spend(labels.Count + PlanBudget.SlotSteps);
        foreach (Label kept in labels)
        {
            if (kept.Dominates(label, by))
            {
                return false;
            }
        }

        for (int i = labels.Count - 1; i >= 0; i--)
        {
            if (label.Dominates(labels[i], by))
            {
                labels[i].IsDropped = true;
                labels[i] = labels[^1];
                labels.RemoveAt(labels.Count - 1);
            }
        }

        labels.Add(label);
        return true;
    }
}
