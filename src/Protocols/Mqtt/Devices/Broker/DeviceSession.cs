using MQTTnet;
using MQTTnet.Packets;
using MQTTnet.Protocol;
using MQTTnet.Server;
using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// One MQTT session of a device, and what waits for it: no more is sent than the device takes.
/// </summary>
internal sealed class DeviceSession(DeviceLogin login, string clientId, ReceiverLimits receiver)
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, MqttQualityOfServiceLevel> _filters = new(
        StringComparer.Ordinal);
    private readonly Queue<MqttApplicationMessage> _waiting = [];
    private MqttSessionStatus? _status;
    private int _unacked;
    private Task _closing = Task.CompletedTask;

    /// <summary>Whether the client asked for a session that outlasts the connection.</summary>
    public bool WantsExpiry { get; init; }

    /// <summary>Whether the client runs in this process, and so sends no heartbeats.</summary>
    public bool IsInProcess { get; init; }

    /// <summary>The wall clock's timestamp of the login.</summary>
    public long Began { get; init; }

    /// <summary>How many young connections in a row were replaced by their successors.</summary>
    public int Takeovers { get; init; }

    /// <summary>Completes when the library has forgotten the connection.</summary>
    public TaskCompletionSource Ended { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public DeviceAddress Device => login.Device;

    /// <summary>Who it is, and what it showed.</summary>
    public DeviceLogin Login => login;

    public string ClientId => clientId;

    /// <summary>The version of the secret with which a car connected; otherwise null.</summary>
    public string? Secret { get; init; }

    /// <summary>What the client takes.</summary>
    public ReceiverLimits Receiver => receiver;

    /// <summary>
    /// Returns false if the connection stays open. MQTTnet cleans up after a closed connection by
    /// its client ID, which would close a successor that was accepted meanwhile.
    /// </summary>
    public async Task<bool> WaitForEndAsync()
    {
        await Ended.Task.WaitAsync(BrokerLimits.TakeoverDelay, TimeProvider.System)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Ended.Task.IsCompleted;
    }

    /// <summary>
    /// Closes the connection after any earlier attempt has ended. The library would otherwise cut
    /// it while the first attempt is still sending the reason.
    /// </summary>
    public async Task CloseAsync(Func<Task> close)
    {
        TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            await Interlocked.Exchange(ref _closing, done.Task).ConfigureAwait(false);
            await close().ConfigureAwait(false);
        }
        finally
        {
            done.SetResult();
        }
    }

    public bool TryAddFilter(MqttTopicFilter filter, MqttSessionStatus status)
    {
        lock (_gate)
        {
            if (_filters.Count >= BrokerLimits.SubscriptionsMax
                && !_filters.ContainsKey(filter.Topic))
            {
                return false;
            }

            _filters[filter.Topic] = filter.QualityOfServiceLevel;
            _status = status;
            return true;
        }
    }

    public void RemoveFilter(string filter)
    {
        lock (_gate)
        {
            _filters.Remove(filter);
        }
    }

    /// <summary>
    /// Sends, or keeps until there is room; false when it is not subscribed, takes no message so
    /// large, or all is full.
    /// </summary>
    public bool TrySend(Outgoing message)
    {
        lock (_gate)
        {
            if (QosFor(message.Topic) is not { } qos || _waiting.Count >= DeviceLimits.OutboxMax)
            {
                return false;
            }

            if (!receiver.Takes(message, qos != MqttQualityOfServiceLevel.AtMostOnce))
            {
                BrokerMetrics.Refused("packet-size");
                return false;
            }

            _waiting.Enqueue(new MqttApplicationMessage
            {
                Topic = message.Topic,
                PayloadSegment = message.Payload,
                QualityOfServiceLevel = qos,
                Retain = message.Retained,
                CorrelationData = message.CorrelationData,
            });
            return Pump();
        }
    }

    /// <summary>The device has one more message: there is room for the next.</summary>
    public void Acknowledged()
    {
        lock (_gate)
        {
            _unacked = Math.Max(0, _unacked - 1);
            Pump();
        }
    }

    private MqttQualityOfServiceLevel? QosFor(string topic)
    {
        MqttQualityOfServiceLevel? best = null;
        foreach ((string filter, MqttQualityOfServiceLevel qos) in _filters)
        {
            if (MqttTopicFilterComparer.Compare(topic, filter)
                == MqttTopicFilterCompareResult.IsMatch)
            {
                // Nothing here is worth QoS 2, whatever was subscribed.
                MqttQualityOfServiceLevel capped = qos == MqttQualityOfServiceLevel.AtMostOnce
                    ? qos
                    : MqttQualityOfServiceLevel.AtLeastOnce;
                best = best is null || capped > best ? capped : best;
            }
        }

        return best;
    }

    private bool Pump()
    {
        while (_status is not null && _unacked < receiver.UnackedMax
            && _waiting.TryDequeue(out MqttApplicationMessage? message))
        {
            if (!_status.TryEnqueueApplicationMessage(message, out _))
            {
                return false;
            }

            _unacked += message.QualityOfServiceLevel == MqttQualityOfServiceLevel.AtMostOnce
                ? 0
                : 1;
        }

        return true;
    }
}
