using System.Collections.Immutable;
using System.Globalization;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Discovery;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Links;

/// <summary>
/// Detects unreachable members, wrong clocks and mismatched settings, and reports them in the log
/// and the status. Thread-safe.
/// </summary>
/// <param name="config">The node's configuration.</param>
/// <param name="links">The current connections.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="log">Receives each warning once, when it begins.</param>
internal sealed partial class PeerWatch(
    NodeConfig config, PeerLinks links, TimeProvider wall, ILogger log)
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<CompanyId, Heard<string>> _others = [];
    private readonly SortedDictionary<CompanyId, Heard<TimeSpan>> _clocks = [];
    private readonly long _started = wall.GetTimestamp();
    private ImmutableSortedSet<string> _logged = [];

    /// <summary>The current warnings, one sentence each.</summary>
    public ImmutableArray<string> Troubles =>
        [.. Others(), .. ClockTroubles.Explain(Clocks()), .. Silent(), .. Alone()];

    /// <summary>Logs new warnings until the node stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using PeriodicTimer timer = new(PeerLimits.AlivePeriod, wall);
        try
        {
            while (await timer.WaitForNextTickAsync(stopping).ConfigureAwait(false))
            {
                ImmutableSortedSet<string> now = [.. Troubles];
                foreach (string each in now.Except(_logged))
                {
                    LogTrouble(log, each);
                }

                _logged = now;
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>Records an announcement with another network name or code.</summary>
    public void HearOther(ReadOnlyMemory<byte> datagram)
    {
        if (Announcement.TryReadSender(datagram, Ed25519.Verify, out MemberRecord? sender)
            && sender.Company != config.Company)
        {
            Keep(_others, sender.Company, sender.Name, (now, _) => now);
        }
    }

    /// <summary>Records the clock offset of a company's latest announcement.</summary>
    /// <param name="company">The direct sender, not a company that relayed it.</param>
    /// <param name="ahead">The offset from this node's clock; negative if behind.</param>
    public void HearClock(CompanyId company, TimeSpan ahead) =>
        // Network delay varies, and the warning must not change with it. Late or duplicate
        // announcements can only make a clock look slow.
        Keep(_clocks, company, ahead, (now, before) =>
            (now.Value - before.Value).Duration() <= PeerLimits.ClockWobble
                ? before with { At = now.At }
                : now.Value > before.Value ? now : before);

    private void Keep<T>(
        SortedDictionary<CompanyId, Heard<T>> all, CompanyId company, T value,
        Func<Heard<T>, Heard<T>, Heard<T>> choose)
    {
        Heard<T> now = new(value, wall.GetTimestamp());
        lock (_gate)
        {
            if (all.TryGetValue(company, out Heard<T>? before) && !IsOver(before))
            {
                all[company] = choose(now, before);
            }
            else if (all.Count < PeerLimits.KnownPeersMax)
            {
                all[company] = now;
            }
        }
    }

    private ImmutableSortedDictionary<CompanyId, T> Read<T>(
        SortedDictionary<CompanyId, Heard<T>> all)
    {
        lock (_gate)
        {
            foreach (CompanyId each in all.Keys.Where(each => IsOver(all[each])).ToArray())
            {
                all.Remove(each);
            }

            return all.ToImmutableSortedDictionary(each => each.Key, each => each.Value.Value);
        }
    }

    private bool IsOver<T>(Heard<T> heard) =>
        wall.GetElapsedTime(heard.At) > PeerLimits.HeardFor;

    private ImmutableSortedDictionary<CompanyId, TimeSpan> Clocks() => Read(_clocks);

    private IEnumerable<string> Others() => Read(_others)
        .Where(each => !links.IsConnected(each.Key))
        .Select(each => $"{each.Key} ({each.Value}) is on this subnet with a different network "
            + "name or invitation code; compare tomada.json on both nodes");

    private IEnumerable<string> Silent() => links.Silent
        .Where(each => each.Since is not { } at || wall.GetUtcNow() - at > PeerLimits.SilenceMax)
        .Select(each => each.Since is { } since
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{each.Company} has been unreachable since "
                + $"{TimeZoneInfo.ConvertTime(since, wall.LocalTimeZone):yyyy-MM-dd HH:mm:ss zzz}")
            : $"{each.Company} has not been reachable since this node started");

    private IEnumerable<string> Alone()
    {
        if (links.Network is not null || config.Network.Founders == 1
            || links.Connected.Count > 0 || wall.GetElapsedTime(_started) < PeerLimits.FindWithin)
        {
            return [];
        }

        string where = config.Multicast is { } multicast
            ? $"on {multicast.Interface}, group {multicast.Group}, port {multicast.Port}"
            : "at the seed addresses";
        return
        [
            $"no other node with this network name and invitation code was found {where}; check "
            + "that the others are running, and add 'seeds' to tomada.json if they are on another "
            + "subnet",
        ];
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Trouble}")]
    private static partial void LogTrouble(ILogger logger, string trouble);

    private sealed record Heard<T>(T Value, long At);
}

/// <summary>Works out whose clock is wrong from the measured offsets.</summary>
internal static class ClockTroubles
{
    /// <summary>Founders reject each other beyond this offset.</summary>
    private static readonly TimeSpan s_apartMax =
        TimeSpan.FromMilliseconds(FoundingLimits.ClocksApartMaxMs, 0);

    /// <param name="ahead">How far each company's clock is ahead of this node's.</param>
    public static IEnumerable<string> Explain(
        ImmutableSortedDictionary<CompanyId, TimeSpan> ahead)
    {
        KeyValuePair<CompanyId, TimeSpan>[] apart =
            [.. ahead.Where(each => each.Value.Duration() > s_apartMax)];
        if (apart.Length > 1 && apart.Length == ahead.Count
            && apart.Max(each => each.Value) - apart.Min(each => each.Value) <= s_apartMax)
        {
            // All others agree with each other.
            return [$"this machine's clock is {Apart(-apart[0].Value)} the other nodes' clocks"];
        }

        return apart.Select(each =>
            $"the clock of {each.Key} is {Apart(each.Value)} this machine's");
    }

    private static string Apart(TimeSpan ahead)
    {
        TimeSpan by = ahead.Duration();
        string much = by.TotalHours >= 2 ? Number(by.TotalHours, "h")
            : by.TotalMinutes >= 2 ? Number(by.TotalMinutes, "min")
            : Number(by.TotalSeconds, "s");
        return $"{much} {(ahead > TimeSpan.Zero ? "ahead of" : "behind")}";
    }

    private static string Number(double value, string unit) =>
        string.Create(CultureInfo.InvariantCulture, $"{value:0} {unit}");
}
