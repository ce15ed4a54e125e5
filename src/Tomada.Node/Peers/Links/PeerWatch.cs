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
/// Names what is silent or wrong around this node, for its log and for the operator: nobody shall
/// have to guess why nothing happens. From any thread.
/// </summary>
/// <param name="config">The node's.</param>
/// <param name="links">Who is connected.</param>
/// <param name="wall">Clock.</param>
/// <param name="log">Told of each trouble when it begins.</param>
internal sealed partial class PeerWatch(
    NodeConfig config, PeerLinks links, TimeProvider wall, ILogger log)
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<CompanyId, Heard<string>> _others = [];
    private readonly SortedDictionary<CompanyId, Heard<TimeSpan>> _clocks = [];
    private readonly long _started = wall.GetTimestamp();
    private ImmutableSortedSet<string> _told = [];

    /// <summary>What is wrong now, a sentence each; none when all is well.</summary>
    public ImmutableArray<string> Troubles =>
        [.. Others(), .. ClockTroubles.Explain(Clocks()), .. Silent(), .. Alone()];

    /// <summary>Tells the log what is new, until the node stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using PeriodicTimer timer = new(PeerLimits.AlivePeriod, wall);
        try
        {
            while (await timer.WaitForNextTickAsync(stopping).ConfigureAwait(false))
            {
                ImmutableSortedSet<string> now = [.. Troubles];
                foreach (string each in now.Except(_told))
                {
                    LogTrouble(log, each);
                }

                _told = now;
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>Somebody announces another network, or this one by another code.</summary>
    public void HearOther(ReadOnlyMemory<byte> datagram)
    {
        if (Announcement.TryReadSender(datagram, Ed25519.Verify, out MemberRecord? sender)
            && sender.Company != config.Company)
        {
            Keep(_others, sender.Company, sender.Name, (now, _) => now);
        }
    }

    /// <summary>What a company's clock said when its word came.</summary>
    /// <param name="company">Who said it here, not somebody who passed it on.</param>
    /// <param name="ahead">Of this node's clock; negative: behind.</param>
    public void HearClock(CompanyId company, TimeSpan ahead) =>
        // Each word takes its own time, and what is told shall not change with that. Old ones may
        // come late, or again: they only make a clock look slow.
        Keep(_clocks, company, ahead, (now, before) =>
            (now.Said - before.Said).Duration() <= PeerLimits.ClockWobble
                ? before with { At = now.At }
                : now.Said > before.Said ? now : before);

    private void Keep<T>(
        SortedDictionary<CompanyId, Heard<T>> all, CompanyId company, T said,
        Func<Heard<T>, Heard<T>, Heard<T>> choose)
    {
        Heard<T> now = new(said, wall.GetTimestamp());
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

            return all.ToImmutableSortedDictionary(each => each.Key, each => each.Value.Said);
        }
    }

    private bool IsOver<T>(Heard<T> heard) =>
        wall.GetElapsedTime(heard.At) > PeerLimits.HeardFor;

    private ImmutableSortedDictionary<CompanyId, TimeSpan> Clocks() => Read(_clocks);

    private IEnumerable<string> Others() => Read(_others)
        .Where(each => !links.IsConnected(each.Key))
        .Select(each => $"{each.Key} '{each.Value}' is here too, with another network name or "
            + "invitation code");

    private IEnumerable<string> Silent() => links.Silent
        .Where(each => each.Since is not { } at || wall.GetUtcNow() - at > PeerLimits.SilenceMax)
        .Select(each => each.Since is { } since
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{each.Company} does not answer since {since.UtcDateTime:yyyy-MM-dd HH:mm:ss}Z")
            : $"{each.Company} was not reached since this node started");

    private IEnumerable<string> Alone()
    {
        if (links.Network is not null || config.Network.Founders == 1
            || links.Connected.Count > 0 || wall.GetElapsedTime(_started) < PeerLimits.FindWithin)
        {
            return [];
        }

        string where = config.Multicast is { } air
            ? $"on {air.Interface}, group {air.Group}, port {air.Port}"
            : "at its seeds";
        return
        [
            $"this node is alone: nobody with its network name and code answers {where}. Do the "
                + "others run, and is that the same wire? 'seeds' reaches further",
        ];
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Trouble}")]
    private static partial void LogTrouble(ILogger logger, string trouble);

    private sealed record Heard<T>(T Said, long At);
}

/// <summary>Whose clock is wrong, as far as the others tell.</summary>
internal static class ClockTroubles
{
    /// <summary>Founders refuse each other beyond this, and stations are told the time.</summary>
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
            return [$"this machine's clock is {Apart(-apart[0].Value)} the others'"];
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
