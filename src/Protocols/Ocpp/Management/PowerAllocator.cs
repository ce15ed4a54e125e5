using System.Collections.Immutable;

namespace Tomada.Ocpp;

/// <summary>One charging station at a location with a power limit, in the watts of its share.
/// </summary>
/// <param name="MaxW">The power of all its EVSEs.</param>
/// <param name="DemandW">The power of the EVSEs at which a car is charging.</param>
/// <param name="Cars">The number of those EVSEs.</param>
/// <param name="MinW">The lowest power at which a car can charge.</param>
/// <param name="StepW">Its limit is a multiple of this, such as the power of one ampere.</param>
/// <param name="HeldW">The most that it can draw now, as far as the gateway knows.</param>
/// <param name="IsConfirmed">Whether it has accepted a limit of exactly that power.</param>
/// <param name="IsControllable">False while it is offline, or rejects or ignores its limit.</param>
internal sealed record PowerUser(
    long MaxW, long DemandW, int Cars, long MinW, long StepW, long HeldW, bool IsConfirmed,
    bool IsControllable)
{
    public PhaseLoad Load { get; init; } = PhaseLoad.Balanced;

    /// <summary>The lowest power at which all its cars can charge, if that is more.</summary>
    public long AllCarsMinW { get; init; }

    /// <summary>The same with the cars that are connected, but do not charge.</summary>
    public long ConnectedMinW { get; init; }

    /// <summary>What its charging cars can use, if its readings show that.</summary>
    public long? NeedW { get; init; }

    /// <summary>Why it may need power soon, although no car charges.</summary>
    public PowerStandby Standby { get; init; }

    /// <summary>How far its meter is above its limit.</summary>
    public long ExcessW { get; init; }

    /// <summary>The smallest raise above its minimum that is worth a profile.</summary>
    public int RaiseMinPercent { get; init; }
}

/// <summary>The claim of a station at which no car charges. A higher one is served first.</summary>
internal enum PowerStandby
{
    NoCar = 0,

    /// <summary>A car with a session takes no power.</summary>
    FullCar = 1,

    /// <summary>A driver has plugged in or presented a card.</summary>
    Preparing = 2,
}

/// <summary>A new limit for the station at an index.</summary>
internal sealed record PowerChange(int Index, long LimitW);

/// <summary>
/// Shares a location's power among its stations, within the limits of the sum and of each phase.
/// Idle stations count too, so the limits still hold when a session starts, also at a station that
/// is offline.
/// </summary>
internal static class PowerAllocator
{
    /// <summary>
    /// Returns each station's share. A station that cannot be controlled keeps what it has. The
    /// steps below give out the rest, each from what the earlier ones have left.
    /// </summary>
    public static long[] Share(PowerLimit limit, IReadOnlyList<PowerUser> users)
    {
        long[] shares = [.. users.Select(each => each.IsControllable ? 0 : each.HeldW)];

        // Those stations may exceed a limit by themselves. Then nothing is added to it.
        Func<long[], bool> fits = Within(limit, users, shares, withExcess: false);

        // If not all can get their minimum, those that have power keep it and the others wait.
        int[] all = [.. Enumerable.Range(0, users.Count).Where(at => users[at].IsControllable)
            .OrderByDescending(at => users[at].HeldW)];
        int[] idle = [.. all.Where(at => users[at].Cars == 0)
            .OrderByDescending(at => users[at].Standby)];
        int[] empty = [.. idle.Where(at => users[at].Standby == PowerStandby.NoCar)];
        int[] charging = Serve([.. all.Except(idle)], users, shares, fits, each => each.MinW);
        Serve(charging, users, shares, fits, each => each.AllCarsMinW);
        int[] parked = Serve([.. idle.Except(empty)], users, shares, fits, each => each.MinW);
        Serve([.. charging, .. parked], users, shares, fits, each => each.ConnectedMinW);

        // A measured excess never takes a car's minimum away.
        Func<long[], bool> fitsExcess = Within(limit, users, shares, withExcess: true);
        bool FitsMeasured(long[] tried) => fits(tried) && fitsExcess(tried);
        void Raise(int[] group, Func<PowerUser, long> mostW) =>
            shares = FillPhases(group, users, shares, FitsMeasured, mostW);

        Raise(charging, each => Math.Min(NeededW(each), PreferredW(each)));

        // Some stations end a transaction that starts without power. But more than one such minimum
        // would cost the cars too much of the power that they are seen to use.
        Serve([.. empty.Order().Take(1)], users, shares, FitsMeasured, each => each.MinW);
        if (charging.Any(at => users[at].NeedW > shares[at]))
        {
            Raise(charging, NeededW);
        }

        int[] ready = Serve(empty, users, shares, FitsMeasured, each => each.MinW);
        Raise(charging, NeededW);

        // Some cars do not start with the minimum.
        Raise(parked, PreferredW);
        Raise(charging, WantedW);
        Raise([.. parked, .. ready], WantedW);
        return shares;
    }

    /// <summary>
    /// Returns the limits that can be sent now, in any order. No limit is raised while another one
    /// still has to be lowered. Call it again with the results until it returns nothing.
    /// </summary>
    public static ImmutableArray<PowerChange> NextChanges(
        PowerLimit limit, IReadOnlyList<PowerUser> users)
    {
        // A station writes each profile to its flash memory. So it keeps its limit unless a raise
        // is worth that, or the other stations need the room.
        long[] shares = Share(limit, users);
        Func<long[], bool> fits = Within(limit, users, shares, withExcess: false);
        Func<long[], bool> fitsExcess = Within(limit, users, shares, withExcess: true);
        int[] all = [.. Enumerable.Range(0, users.Count).Where(at => users[at].IsControllable)];
        foreach (int at in all.Where(at => MayKeep(users[at], shares[at]))
            .OrderBy(at => users[at].HeldW - shares[at]).ToArray())
        {
            (long shareW, shares[at]) = (shares[at], users[at].HeldW);
            shares[at] = fits(shares) && fitsExcess(shares) ? shares[at] : shareW;
        }

        PowerChange[] changes =
        [
            .. all.Where(at => !users[at].IsConfirmed || users[at].HeldW != shares[at])
                .Select(at => new PowerChange(at, shares[at])),
        ];
        ImmutableArray<PowerChange> lower =
            [.. changes.Where(each => each.LimitW <= users[each.Index].HeldW)];
        return lower.IsEmpty ? [.. changes] : lower;
    }

    private static bool MayKeep(PowerUser user, long shareW) =>
        user.IsConfirmed
        && user.HeldW >= Math.Min(shareW, Math.Max(user.MinW, user.ConnectedMinW))
        && shareW * 100 < user.HeldW * (100 + user.RaiseMinPercent);

    /// <summary>
    /// Returns a check that shares exceed no limit, except as far as the given ones already do. An
    /// excess counts twice, because its station may not follow its own part of the reduction.
    /// </summary>
    private static Func<long[], bool> Within(
        PowerLimit limit, IReadOnlyList<PowerUser> users, long[] given, bool withExcess)
    {
        IEnumerable<long> Loads(long[] shares)
        {
            long ShareAt(int at) => shares[at] + (withExcess ? 2 * users[at].ExcessW : 0);
            return Enumerable.Range(1, PhaseLoad.Phases)
                .Select(phase => users.Select((each, at) => each.Load.On(phase, ShareAt(at))).Sum())
                .Prepend(users.Select((each, at) => each.Load.GridW(ShareAt(at))).Sum());
        }

        long limitW = limit.IsCurrentOnly ? long.MaxValue : limit.LimitW;
        long[] most = [.. Loads(given).Select(
            (load, at) => Math.Max(load, at == 0 ? limitW : limit.LoadMax))];
        return tried => Loads(tried).Zip(most).All(each => each.First <= each.Second);
    }

    /// <summary>Gives stations their minimum in order, and returns those that have it.</summary>
    private static int[] Serve(
        int[] group, IReadOnlyList<PowerUser> users, long[] shares, Func<long[], bool> fits,
        Func<PowerUser, long> minW)
    {
        List<int> served = [];
        foreach (int at in group)
        {
            (PowerUser user, long before) = (users[at], shares[at]);
            shares[at] = Math.Max(before, Math.Min(minW(user), RoundDown(user, user.MaxW)));
            if (fits(shares))
            {
                served.Add(at);
            }
            else
            {
                shares[at] = before;
            }
        }

        return [.. served];
    }

    /// <summary>One full phase does not limit the stations that are known to use another.</summary>
    private static long[] FillPhases(
        int[] group, IReadOnlyList<PowerUser> users, long[] shares, Func<long[], bool> fits,
        Func<PowerUser, long> mostW) =>
        group.GroupBy(at => users[at].Load.GridPhase)
            .Where(each => each.Key is not null).OrderBy(each => each.Key)
            .Aggregate(
                Fill(group, users, shares, fits, mostW),
                (filled, phase) => Fill([.. phase], users, filled, fits, mostW));

    /// <summary>Raises a group's shares to the highest equal power per car that fits.</summary>
    private static long[] Fill(
        int[] group, IReadOnlyList<PowerUser> users, long[] shares, Func<long[], bool> fits,
        Func<PowerUser, long> mostW)
    {
        long low = 0;
        long high = group.Select(at => mostW(users[at])).DefaultIfEmpty().Max();
        while (low < high)
        {
            long level = low + ((high - low + 1) / 2);
            (low, high) = fits(SharesAt(level)) ? (level, high) : (low, level - 1);
        }

        return SharesAt(low);

        long[] SharesAt(long level)
        {
            long[] raised = [.. shares];
            foreach (int at in group)
            {
                PowerUser user = users[at];
                long fairW = Math.Min(level * Math.Max(1, user.Cars), mostW(user));
                raised[at] = Math.Max(shares[at], RoundDown(user, fairW));
            }

            return raised;
        }
    }

    private static long WantedW(PowerUser user) => user.Cars > 0 ? user.DemandW : user.MaxW;

    private static long NeededW(PowerUser user) =>
        Math.Min(WantedW(user), user.NeedW + user.StepW - 1 ?? long.MaxValue);

    private static long PreferredW(PowerUser user) => Math.Min(
        WantedW(user),
        Math.Max(user.MinW, user.AllCarsMinW) * ManagementLimits.PreferredCurrentA
            / PowerScale.AcCurrentMinA);

    private static long RoundDown(PowerUser user, long watts) => watts - (watts % user.StepW);
}
