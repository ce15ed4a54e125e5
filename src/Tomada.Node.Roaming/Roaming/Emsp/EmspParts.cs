using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>What only the eMSP knows of a reserved leg.</summary>
/// <param name="Driver">The id of the driver's car device.</param>
/// <param name="Secret">The 32 bytes that start its session.</param>
/// <param name="IsUntilFull">Whether the reservation allows more than the planned energy.</param>
internal sealed record DriverLeg(string Driver, byte[] Secret, bool IsUntilFull)
{
    /// <summary>Present if an OCPI backend made the reservation.</summary>
    public BackendUse? Backend { get; init; }
}

/// <summary>What the eMSP's side of a node needs from the rest.</summary>
/// <param name="Ledger">The ledger.</param>
/// <param name="Calls">Calls from and to CPOs.</param>
/// <param name="Cards">The company's cards.</param>
/// <param name="Sign">Signs with the identity key.</param>
/// <param name="FindLeg">Finds a leg of the company's drivers, on any thread.</param>
/// <param name="Config">The limits of one session.</param>
/// <param name="Logger">The node's log.</param>
internal sealed record EmspParts(
    HandlerLedger Ledger,
    IPeerCalls Calls,
    ICards Cards,
    SignMessage Sign,
    Func<LegId, DriverLeg?> FindLeg,
    SessionsConfig Config,
    ILogger Logger)
{
    public TimeProvider Wall { get; init; } = TimeProvider.System;

    /// <summary>Whether a restore has suspended the company's cards.</summary>
    public Func<bool> AreCardsHeld { get; init; } = () => false;

    /// <inheritdoc cref="EmspLimits.UnbilledPerCpoMax"/>
    public int UnbilledPerCpoMax { get; init; } = EmspLimits.UnbilledPerCpoMax;

    public SignedVoucher SignVoucher(Voucher voucher) =>
        new(voucher, Sign(voucher.SignedMessage(Ledger.State().Network)));

    /// <summary>Returns whether a wall time, if there is one, is over at a ledger time.</summary>
    public bool HasPassed(DateTimeOffset? wall, Timestamp at) =>
        wall?.ToUnixTimeMilliseconds() <= Ledger.State().Clock.ToWall(at).UnixMs;
}
