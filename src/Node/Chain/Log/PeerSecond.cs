using Tomada.Replication;

namespace Tomada.Node.Chain.Log;

/// <summary>One peer's remaining message budget for this second.</summary>
internal sealed class PeerSecond
{
    private long _endsMs;
    private int _messages;

    public int Wrong { get; set; }

    public bool Allows(long nowMs)
    {
        if (nowMs >= _endsMs)
        {
            (_endsMs, _messages, Wrong) = (nowMs + ReplicationLimits.SecondMs, 0, 0);
        }

        return ++_messages <= CosigningLimits.MessagesPerSecondMax
            && Wrong < CosigningLimits.WrongPerSecondMax;
    }
}
