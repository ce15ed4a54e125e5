using System.Collections.Immutable;
using System.Globalization;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Discovery;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Links;

/// <summary>Finds unreachable members, wrong clocks and mismatched settings. Thread-safe.</summary>
/// <param name="config">The node's configuration.</param>
/// <param name="links">The current connections.</param>
/// <param name="failures">The errors of connection attempts.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class PeerWatch(
    NodeConfig config, PeerLinks links, DialFailures failures, TimeProvider wall)
{
    /// <summary>An announcement's delay is unknown, so it proves only a large offset.</summary>
    private static readonly TimeSpan s_announcedMin =
        TimeSpan.FromMilliseconds(FoundingLimits.ClocksApartMaxMs, 0);

    private readonly Lock _gate = new();
    private readonly SortedDictionary<CompanyId, Heard<string>> _others = [];
    private readonly SortedDictionary<CompanyId, Heard<TimeSpan>> _clocks = [];
    private readonly long _started = wall.GetTimestamp();

    /// <summary>The members that have been disconnected for longer than a reconnect.</summary>
    public IEnumerable<(CompanyId Company, DateTimeOffset? Since)> Unreachable => links.Silent
        .Where(each => each.Since is not { } at || wall.GetUtcNow() - at > PeerLimits.SilenceMax);

    /// <summary>
    /// The latest report of each connected member. Reports under a replaced key are ignored.
    /// </summary>
    public ImmutableSortedDictionary<CompanyId, Vitals?> Reports =>
        links.Pulses.ToImmutableSortedDictionary(
            each => each.Key,
            each => links.LinkOf(each.Key) is { } link && links.IsOutdated(link)
                ? new Vitals(0, VoterState.OutdatedKey)
                : each.Value.Vitals);

    /// <summary>Sets what this node's heartbeats report.</summary>
    public void Report(Vitals own) => links.OwnVitals = own;

    /// <summary>A joining node knows only the founders, who may have left long ago.</summary>
    public IEnumerable<HealthFinding> Check() =>
    [
        .. Others(), .. ClockSkew.Explain(config.Company, Clocks()),
        .. links.IsJoining ? [] : Silent(), .. Alone(),
    ];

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

    /// <summary>Uses announcements only for peers whose heartbeats carry no clock.</summary>
    private ImmutableSortedDictionary<CompanyId, TimeSpan> Clocks()
    {
        Dictionary<CompanyId, TimeSpan> measured = [];
        foreach ((CompanyId company, Pulse pulse) in links.Pulses)
        {
            if (pulse.Clock is { } offset)
            {
                measured[company] = offset.Skew;
                lock (_gate)
                {
                    _clocks.Remove(company);
                }
            }
        }

        return Read(_clocks)
            .ToImmutableSortedDictionary(
                each => each.Key,
                each => each.Value.Duration() > s_announcedMin ? each.Value : TimeSpan.Zero)
            .SetItems(measured);
    }

    private IEnumerable<HealthFinding> Others() => Read(_others)
        .Where(each => !links.IsConnected(each.Key))
        .Select(each => new HealthFinding(
            HealthCodes.PeerMismatch,
            each.Key.Value,
            $"{each.Key} ({each.Value}) is on this subnet with a different network name or "
            + "invitation code. Compare tomada.json on both nodes."));

    private IEnumerable<HealthFinding> Silent() => Unreachable.Select(each => new HealthFinding(
        HealthCodes.MemberUnreachable,
        each.Company.Value,
        (each.Since is { } since
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{each.Company} has been unreachable since "
                + $"{TimeZoneInfo.ConvertTime(since, wall.LocalTimeZone):yyyy-MM-dd HH:mm:ss zzz}.")
            : $"{each.Company} has not been reachable since this node started.")
        + Failures(each.Company)));

    /// <summary>
    /// Describes the failed attempts to reach one company, or all. The seeds are included unless
    /// the company's own address is known.
    /// </summary>
    private string Failures(CompanyId? company)
    {
        (DialTarget Target, string Text)[] all =
        [
            .. failures.All.Where(each => each.Target.Company is { } other
                ? other == (company ?? other) && !links.IsConnected(other)
                : each.Target.Seed != config.Advertised),
        ];
        bool isKnown = company is not null && all.Any(each => each.Target.Company is not null);
        return string.Concat(all
            .Where(each => !isKnown || each.Target.Seed is null)
            .Take(PeerLimits.FailuresShownMax)
            .Select(each => $" {each.Text}"));
    }

    private IEnumerable<HealthFinding> Alone()
    {
        if (links.Network is not null || wall.GetElapsedTime(_started) < PeerLimits.FindWithin)
        {
            return [];
        }

        string failed = Failures(null);
        if (config.Network.Founders == 1 || links.Connected.Count > 0
            || (config.Seeds is not null && failed.Length > 0))
        {
            return failed.Length == 0
                ? []
                : [new(HealthCodes.NoPeers, "", $"Not all other nodes can be reached.{failed}")];
        }

        string where = config.Multicast is { } multicast
            ? $"on {multicast.Interface}, group {multicast.Group}, port {multicast.Port}"
            : "at the seed addresses";
        return
        [
            new(HealthCodes.NoPeers, "",
                $"No other node with this network name and invitation code was found {where}. "
                + "Check that the others are running, and add 'seeds' to tomada.json if they are "
                + $"on another subnet.{failed}"),
        ];
    }

    private sealed record Heard<T>(T Value, long At);
}
