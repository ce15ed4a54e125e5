using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>What a charger's connectors show, as its station says it of its EVSEs.</summary>
/// <param name="parts">Of the charger.</param>
/// <param name="clock">When something happened there.</param>
internal sealed class ConnectorHandler(ChargerParts parts, ChargerClock clock)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, Word> _words = [];

    // Told late: nobody knows yet whether something newer follows.
    private readonly Dictionary<int, Word> _old = [];
    private readonly HashSet<int> _stuck = [];
    private bool _isSilent = true;

    /// <summary>
    /// The newest word counts, whichever comes last; of another day's it is known after a while.
    /// </summary>
    public void Hear(StatusReport said)
    {
        if (said is not { State: { } state, Connector: >= 0 and <= OcppLimits.ConnectorMax })
        {
            return;
        }

        DateTimeOffset now = parts.Wall.GetUtcNow();
        Word word = new(state, said.Error, clock.When(said.At), now);
        lock (_gate)
        {
            if (clock.IsLate(word.At))
            {
                if (_old.GetValueOrDefault(said.Connector) is not { } other || other.At <= word.At)
                {
                    _old[said.Connector] = word;
                }

                return;
            }

            Take(said.Connector, word);
        }

        Say();
    }

    /// <summary>Looks whether an old word is the newest after all.</summary>
    public void Look()
    {
        DateTimeOffset due = parts.Wall.GetUtcNow() - parts.Patience.OldStatusWaits;
        lock (_gate)
        {
            KeyValuePair<int, Word>[] ready =
                [.. _old.Where(each => each.Value.HeardAt <= due)];
            if (ready.Length == 0)
            {
                return;
            }

            foreach ((int connector, Word word) in ready)
            {
                Take(connector, word);
            }
        }

        Say();
    }

    /// <summary>Power flows though it was told to stop, until it shows something else.</summary>
    public void DoesNotStop(int connector)
    {
        lock (_gate)
        {
            if (_words.GetValueOrDefault(connector)?.IsCharging != true || !_stuck.Add(connector))
            {
                return;
            }
        }

        parts.Odd($"connector {connector} does not stop; unplug the car or cut the power");
        Say();
    }

    /// <summary>Nobody can say that a charger works that is not heard.</summary>
    public void SetSilent(bool isSilent)
    {
        lock (_gate)
        {
            if (_isSilent == isSilent)
            {
                return;
            }

            _isSilent = isSilent;
        }

        Say();
    }

    /// <summary>Tells the station, also one that was just started.</summary>
    public void Say()
    {
        foreach (ChargerEvse evse in parts.Config.Evses)
        {
            parts.Station.Hear(evse.Id, WordOf(evse));
        }
    }

    /// <summary>Where a plug is in; else the first.</summary>
    public int ConnectorOf(ChargerEvse evse)
    {
        lock (_gate)
        {
            return evse.Connectors.FirstOrDefault(
                each => _words.GetValueOrDefault(each)?.State == ConnectorState.Preparing,
                evse.Connectors[0]);
        }
    }

    /// <summary>A word that is older than what is shown changes nothing.</summary>
    private void Take(int connector, Word word)
    {
        _old.Remove(connector);
        if (_words.GetValueOrDefault(connector) is { } before && before.At > word.At)
        {
            return;
        }

        _words[connector] = word;
        if (!word.IsCharging)
        {
            _stuck.Remove(connector);
        }
    }

    private SocketReport WordOf(ChargerEvse evse)
    {
        lock (_gate)
        {
            if (evse.Connectors.Any(_stuck.Contains))
            {
                return new SocketReport("does not stop");
            }

            Word? whole = _words.GetValueOrDefault(0);
            Word?[] own = [.. evse.Connectors.Select(each => _words.GetValueOrDefault(each))];
            Word? broken = whole?.State == ConnectorState.Faulted
                ? whole
                : own.All(each => each?.State == ConnectorState.Faulted) ? own[0] : null;
            bool isOff = _isSilent || whole?.State == ConnectorState.Unavailable
                || own.All(each =>
                    each?.State is ConnectorState.Unavailable or ConnectorState.Faulted);
            return new SocketReport(
                broken is null ? null : broken.Error is { Length: > 0 } error ? error : "Faulted",
                isOff && broken is null,
                own.Select(each => Standing(each?.State)).Max());
        }
    }

    /// <summary>
    /// Who charges without a transaction stands there all the same: nobody else can.
    /// </summary>
    private static TransactionPhase Standing(ConnectorState? state) => state switch
    {
        ConnectorState.Preparing or ConnectorState.Charging or ConnectorState.SuspendedEV
            or ConnectorState.SuspendedEVSE => TransactionPhase.EvConnected,
        ConnectorState.Finishing => TransactionPhase.Finishing,
        _ => TransactionPhase.Idle,
    };

    /// <summary>What a connector showed at a time, by the gateway's clock.</summary>
    private sealed record Word(
        ConnectorState State, string? Error, DateTimeOffset At, DateTimeOffset HeardAt)
    {
        public bool IsCharging => State is ConnectorState.Charging or ConnectorState.SuspendedEV
            or ConnectorState.SuspendedEVSE;
    }
}
