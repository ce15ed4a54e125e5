using System.Net;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Authentication;

/// <summary>
/// Counts every rejected connection, and rate-limits their log messages to protect the disk.
/// </summary>
internal sealed partial class RejectionLog(ILogger log, TimeProvider wall)
{
    private readonly Lock _gate = new();
    private readonly TokenBucket _limit = new(
        1 / PeerLimits.RefusalLogPeriod.TotalSeconds, PeerLimits.RefusalLogsMax, wall);

    private readonly HashSet<CompanyId> _tooOld = [];
    private long _suppressed;

    /// <summary>This side ended a handshake.</summary>
    /// <param name="who">The company that the peer claims to be; "?" if not yet known.</param>
    /// <param name="reason">Why.</param>
    public void Handshake(string who, PeerRefusal reason)
    {
        PeerMetrics.HandshakeRefused(reason);
        if (reason != PeerRefusal.Duplicate && MayLog(out string suppressed))
        {
            LogRefused(log, who, reason, Explain(reason), suppressed);
        }
    }

    /// <summary>A peer runs an unsupported release. It keeps dialing, so it is logged once.
    /// </summary>
    public void TooOld(CompanyId who, IPAddress at)
    {
        PeerMetrics.HandshakeRefused(PeerRefusal.Version);
        lock (_gate)
        {
            if (_tooOld.Count == PeerLimits.KnownPeersMax)
            {
                _tooOld.Clear();
            }

            if (!_tooOld.Contains(who) && MayLog(out string suppressed))
            {
                _tooOld.Add(who);
                LogTooOld(log, who, at, NodeProgram.OldestVersion, suppressed);
            }
        }
    }

    /// <summary>The other side ended a handshake.</summary>
    public void ByPeer(string who, PeerRefusal reason)
    {
        if (reason != PeerRefusal.Duplicate && MayLog(out string suppressed))
        {
            LogRefusedByPeer(log, who, reason, Explain(reason), suppressed);
        }
    }

    /// <summary>A connection was closed before its handshake.</summary>
    /// <param name="from">The remote address.</param>
    /// <param name="reason">tls, deadline or connections.</param>
    public void Connection(IPAddress from, string reason)
    {
        PeerMetrics.ConnectionRefused(reason);
        if (MayLog(out string suppressed))
        {
            LogConnectionRefused(log, from, reason, suppressed);
        }
    }

    /// <summary>A founding message could not be read.</summary>
    public void Founding(CompanyId from, string why)
    {
        PeerMetrics.FrameRefused("founding");
        if (MayLog(out string suppressed))
        {
            LogMalformed(log, from, why, suppressed);
        }
    }

    /// <summary>Describes a reason. The text suits both sides of the connection.</summary>
    public static string Explain(PeerRefusal reason) => reason switch
    {
        PeerRefusal.Malformed => "the handshake was malformed or timed out",
        PeerRefusal.Version => "the nodes use different protocol versions; update the older one",
        PeerRefusal.Tag => "the nodes have different network names or invitation codes",
        PeerRefusal.Network => "the nodes belong to different networks with the same name",
        PeerRefusal.Member => "the member record is not signed by its own identity key",
        PeerRefusal.Certificate => "the TLS certificate does not match the member record",
        PeerRefusal.Self => "another node is running as the same company; stop one of the two",
        PeerRefusal.Keys => "the ledger has a different identity key for this company",
        PeerRefusal.Stranger => "the company is not on the ledger and did not prove the invitation "
            + "code",
        PeerRefusal.Proof => "the proof of the identity key or invitation code is invalid",
        PeerRefusal.Taken => "another candidate already uses this company ID",
        PeerRefusal.Duplicate => "the nodes are already connected",
        PeerRefusal.Full => "too many non-members are connected",
        _ => throw new System.Diagnostics.UnreachableException(reason.ToString()),
    };

    /// <param name="suppressed">A suffix that counts the messages skipped since the last.</param>
    private bool MayLog(out string suppressed)
    {
        lock (_gate)
        {
            suppressed = "";
            if (!_limit.TryTake())
            {
                _suppressed++;
                return false;
            }

            if (_suppressed > 0)
            {
                suppressed = $" ({_suppressed} earlier messages suppressed)";
                _suppressed = 0;
            }

            return true;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Rejected a connection with {Company} ({Reason}): {Meaning}{Suppressed}")]
    private static partial void LogRefused(
        ILogger logger, string company, PeerRefusal reason, string meaning, string suppressed);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Rejected a connection with {Company} at {Address}: its node is too old, and "
            + "must be upgraded to Tomada {Oldest} or later{Suppressed}")]
    private static partial void LogTooOld(
        ILogger logger, CompanyId company, IPAddress address, string oldest, string suppressed);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Company} rejected the connection ({Reason}): {Meaning}{Suppressed}")]
    private static partial void LogRefusedByPeer(
        ILogger logger, string company, PeerRefusal reason, string meaning, string suppressed);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Closed a connection from {Address} before the handshake (reason: "
            + "{Reason}){Suppressed}")]
    private static partial void LogConnectionRefused(
        ILogger logger, IPAddress address, string reason, string suppressed);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Company} sent a malformed network creation message: {Why}{Suppressed}")]
    private static partial void LogMalformed(
        ILogger logger, CompanyId company, string why, string suppressed);
}
