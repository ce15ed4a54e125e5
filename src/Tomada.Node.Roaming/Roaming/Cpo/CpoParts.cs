using System.Collections.Immutable;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Sends commands to this company's charging stations, from any thread.</summary>
internal interface ICpoStations
{
    /// <summary>Starts a session if the EVSE is free or reserved for it.</summary>
    Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct);

    /// <summary>Stops a session. The code is UNAVAILABLE if the station did not respond.</summary>
    Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct);

    /// <summary>Stops a reserved session, unless its station shows that it has ended.</summary>
    Task<OrderResult> StopLegAsync(LegId leg, StopCommand command, CancellationToken ct);
}

/// <summary>What the CPO's side of ad hoc charging needs from the rest of the node.</summary>
/// <param name="Ledger">The ledger.</param>
/// <param name="Calls">Calls to eMSPs, including this company.</param>
/// <param name="Cards">The card lists.</param>
/// <param name="Stations">The charging stations.</param>
/// <param name="Wall">The wall clock.</param>
/// <param name="Logger">The node's log.</param>
internal sealed record CpoParts(
    HandlerLedger Ledger, IPeerCalls Calls, ICards Cards, ICpoStations Stations, TimeProvider Wall,
    ILogger Logger)
{
    /// <summary>Returns why signed meter values do not prove an energy, or null.</summary>
    public Func<EvseId, long, ImmutableArray<SignedValue>, string?> CheckSigned { get; init; } =
        (_, _, _) => null;

    /// <summary>Stores signed meter values for the eMSP, and returns their salted hash.</summary>
    public Func<SessionId, CompanyId, EvseId, long, ImmutableArray<SignedValue>, Digest?> KeepSigned
    {
        get;
        init;
    } = (_, _, _, _, _) => null;

    /// <inheritdoc cref="CpoLimits.UnusedPerEmspMax"/>
    public int UnusedPerEmspMax { get; init; } = CpoLimits.UnusedPerEmspMax;

    public Timestamp WallNow => new(Wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>Makes a reason one line that a device message or a peer call can carry.</summary>
    public static string Brief(string why)
    {
        why = string.Concat(why.EnumerateRunes().Take(DeviceLimits.TextMax)
            .Select(each => Rune.IsControl(each) ? new Rune(' ') : each));
        while (Encoding.UTF8.GetByteCount(why) > DeviceLimits.TextMax)
        {
            why = why[..^(char.IsLowSurrogate(why[^1]) ? 2 : 1)];
        }

        return why;
    }

    public static OrderResult Rejected(ReplyCode code, string why) =>
        new(code, Brief(why), null, null);
}
