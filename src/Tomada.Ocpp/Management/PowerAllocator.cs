using System.Collections.Immutable;

namespace Tomada.Ocpp;

/// <summary>One charging station at a location with a power limit. Power is in W.</summary>
/// <param name="MaxW">The power of all its EVSEs.</param>
/// <param name="DemandW">The power of the EVSEs at which a car is charging.</param>
/// <param name="Cars">The number of those EVSEs.</param>
/// <param name="MinW">The lowest power at which a car can charge.</param>
/// <param name="StepW">Its limit is a multiple of this, such as the power of one ampere.</param>
/// <param name="HeldW">The most that it can draw now, as far as the gateway knows.</param>
/// <param name="IsConfirmed">Whether it has accepted a limit of exactly that power.</param>
/// <param name="IsControllable">False while it is offline or rejects charging profiles.</param>
internal sealed record PowerUser(
    long MaxW, long DemandW, int Cars, long MinW, long StepW, long HeldW, bool IsConfirmed,
    bool IsControllable);

/// <summary>A new limit for the station at an index.</summary>
internal sealed record PowerChange(int Index, long LimitW);

/// <summary>
/// Shares a location's power among its stations. Idle stations count too, so the limit still holds
/// when a session starts, also at a station that is offline.
/// </summary>
internal static class PowerAllocator
{
    /// <summary>
    /// Returns each station's share. A station that cannot be controlled keeps what it has. Cars
    /// share the rest equally, and idle stations get what the cars cannot use.
    /// </summary>
    public static long[] Share(long limitW, IReadOnlyList<PowerUser> users)
    {
        long[] shares = [.. users.Select(each => each.IsControllable ? 0 : each.HeldW)];
        foreach (bool hasCars in (bool[])[true, false])
        {
            int[] group = [.. Enumerable.Range(0, users.Count).Where(
                at => users[at].IsControllable && users[at].Cars > 0 == hasCars)];
            Fill(Math.Max(0, limitW - shares.Sum()), group, users, shares);
        }

        return shares;
    }

    /// <summary>
    /// Returns the limits that can be sent now, in any order. No limit is raised while another one
    /// still has to be lowered. Call it again with the results until it returns nothing.
    /// </summary>
    public static ImmutableArray<PowerChange> NextChanges(
        long limitW, IReadOnlyList<PowerUser> users)
    {
        PowerChange[] changes =
        [
            .. Share(limitW, users).Select((share, at) => new PowerChange(at, share)).Where(
                each => users[each.Index] is { IsControllable: true } user
                    && !(user.IsConfirmed && user.HeldW == each.LimitW)),
        ];
        ImmutableArray<PowerChange> lower =
            [.. changes.Where(each => each.LimitW <= users[each.Index].HeldW)];
        return lower.IsEmpty ? [.. changes] : lower;
    }

    private static void Fill(long leftW, int[] group, IReadOnlyList<PowerUser> users, long[] shares)
    {
        // If not all can get their minimum, those that have power keep it and the others wait.
        List<int> served = [];
        foreach (int at in group.OrderByDescending(at => users[at].HeldW))
        {
            long minimumW = Math.Min(users[at].MinW, WantedW(users[at]));
            if (minimumW <= leftW)
            {
                shares[at] = minimumW;
                leftW -= minimumW;
                served.Add(at);
            }
        }

        // Find the highest equal power per car that fits.
        long budgetW = leftW + served.Sum(at => shares[at]);
        long low = 0;
        long high = budgetW;
        while (low < high)
        {
            long level = low + ((high - low + 1) / 2);
            (low, high) = served.Sum(at => ShareAt(level, at)) <= budgetW
                ? (level, high)
                : (low, level - 1);
        }

        served.ForEach(at => shares[at] = ShareAt(low, at));

        long ShareAt(long level, int at)
        {
            PowerUser user = users[at];
            long fairW = Math.Min(level * Math.Max(1, user.Cars), WantedW(user));
            return Math.Max(shares[at], fairW - (fairW % user.StepW));
        }
    }

    private static long WantedW(PowerUser user)
    {
        long wantedW = user.Cars > 0 ? user.DemandW : user.MaxW;
        return wantedW - (wantedW % user.StepW);
    }
}
