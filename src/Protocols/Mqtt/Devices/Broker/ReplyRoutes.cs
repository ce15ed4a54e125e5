using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Broker;

/// <summary>Where MQTT 5 wants an answer, and what it wants beside it.</summary>
/// <param name="Topic">Below the asker's own dn/.</param>
/// <param name="CorrelationData">As it was given; null when it was not.</param>
internal sealed record ReplyRoute(string Topic, byte[]? CorrelationData);

/// <summary>
/// The response topics of requests that have no final reply yet. A request that is forgotten here,
/// or was asked without one, is answered on dn/reply/{op}; the payload names it either way.
/// </summary>
internal sealed class ReplyRoutes
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(string User, MessageId Id), ReplyRoute> _routes = [];
    private readonly Queue<(string User, MessageId Id)> _oldest = [];

    public void Keep(DeviceAddress from, MessageId id, ReplyRoute route)
    {
        lock (_gate)
        {
            if (!_routes.ContainsKey((from.User, id)))
            {
                _oldest.Enqueue((from.User, id));
            }

            _routes[(from.User, id)] = route;
            while (_oldest.Count > BrokerLimits.ReplyRoutesMax)
            {
                _routes.Remove(_oldest.Dequeue());
            }
        }
    }

    /// <summary>Null when none was asked for.</summary>
    public ReplyRoute? Find(DeviceAddress to, Reply reply)
    {
        lock (_gate)
        {
            // It stays after the final reply too: who asks again is answered again.
            return _routes.GetValueOrDefault((to.User, reply.Re));
        }
    }
}
