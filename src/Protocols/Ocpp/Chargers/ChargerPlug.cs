using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>Presents one transaction to the station as the lines of a plug.</summary>
internal sealed class ChargerPlug : IPlug
{
    private readonly OcppTransaction _transaction;
    private readonly ChargerParts _parts;
    private readonly Action<ChargerPlug, CableLine> _receive;

    // Readings are cumulative, so the oldest can be dropped. All stored ones fit.
    private readonly Channel<CableLine> _draws = Channel.CreateBounded<CableLine>(
        new BoundedChannelOptions(2 * OcppLimits.ReadingsKept)
        {
            FullMode = BoundedChannelFullMode.DropOldest,
        });

    private readonly TaskCompletionSource<string?> _answered =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private volatile CableLine? _unplug;
    private bool _isIn;

    /// <param name="transaction">Its present state, which is replayed to the station.</param>
    /// <param name="parts">The charging station's shared state.</param>
    /// <param name="receive">Handles the station's lines.</param>
    public ChargerPlug(
        OcppTransaction transaction, ChargerParts parts, Action<ChargerPlug, CableLine> receive)
    {
        _transaction = transaction;
        _parts = parts;
        _receive = receive;
        foreach (LateReading each in transaction.Readings)
        {
            Draw(each);
        }

        if (transaction.Latest is { } latest && latest != transaction.Readings.LastOrDefault())
        {
            Draw(latest);
        }

        Follow(transaction);
    }

    public int Number => _transaction.Number;

    public bool IsPast => _transaction is { IsLate: true, End: not null };

    /// <summary>The station's reason to reject the start, or null if it accepts it.</summary>
    public Task<string?> Answered => _answered.Task;

    /// <summary>Whether the station accepted the start without its node.</summary>
    public bool IsUndecided { get; private set; }

    /// <summary>The energy that the driver has reserved, if any.</summary>
    public long? PlannedWh { get; set; }

    /// <summary>The power in the last reading. Null before the first.</summary>
    public int? PowerW { get; private set; }

    /// <summary>Reports the energy so far.</summary>
    public void Draw(LateReading energy, MeterSample? reading = null, bool isParked = false)
    {
        PowerW = reading?.PowerW;
        _draws.Writer.TryWrite(new CableLine(
            CableKind.Draw,
            EnergyWh: energy.FlowedWh,
            PowerW: isParked ? 0 : reading?.PowerW,
            SocPermille: reading?.SocPermille,
            VoltageMv: reading?.VoltageMv,
            AtMs: ToLedger(energy.At))
        {
            IsParked = isParked,
            Time = energy.Time,
        });
    }

    /// <summary>Reports that the car parks or has left, if the transaction has ended.</summary>
    public void Follow(OcppTransaction transaction)
    {
        if (transaction.End is not { } end)
        {
            return;
        }

        // The status that follows a stop must not start a step of the parking price.
        LateReading last = new(end.At, end.FlowedWh, end.Time);
        if (transaction.ParkedUntil is { } until)
        {
            Draw(last, isParked: true);
            if ((until - (end.ArrivedAt ?? end.At)) * _parts.Clock.Factor > MeterLimits.SameMoment)
            {
                if (end.ArrivedAt is { } arrived)
                {
                    Draw(new(arrived, end.FlowedWh, TimeUse.Unbilled), isParked: true);
                }

                last = new(until, end.FlowedWh, TimeUse.Parking);
                Draw(last, isParked: true);
            }
        }

        if (transaction.MayBeParked || transaction.AwaitsSignedEnd)
        {
            return;
        }

        _unplug ??= new CableLine(CableKind.Unplug, EnergyWh: end.FlowedWh, AtMs: ToLedger(last.At))
        {
            Reason = end.IsFault ? SessionEndReason.Fault : SessionEndReason.Driver,
            Time = last.Time,
            TimeDoubt = transaction.Clock is { IsGuess: true }
                ? "The charging station's clock was wrong, so only the length of the session is "
                    + "known."
                : null,
            MayHaveParked = end.MayHaveParked,
            Doubt = end.Doubt,
            SignedValues = end.SignedValues,
        };
        _draws.Writer.TryComplete();
    }

    public async Task<CableLine?> ReadAsync(CancellationToken ct)
    {
        if (!_isIn)
        {
            _isIn = true;
            return new CableLine(
                CableKind.Plug, Secret: _transaction.Secret, AtMs: ToLedger(_transaction.StartedAt),
                Why: _transaction.IsRefused ? "it has no authorization" : null)
            {
                Transaction = new MessageId(_transaction.Session!.Value),
                Card = _transaction.Secret is null ? _transaction.Card : null,
                IsFree = _transaction.IsFree,
                Connector = ConnectorInEvse(),
            };
        }

        return await _draws.Reader.WaitToReadAsync(ct).ConfigureAwait(false)
            && _draws.Reader.TryRead(out CableLine? draw)
            ? draw
            : _unplug;
    }

    public Task SendAsync(CableLine line, CancellationToken ct)
    {
        // The decision is on disk before the charging station gets it.
        _receive(this, line);
        if (line is { Kind: CableKind.Refused, Why: { } why } && _transaction.Card is { } card)
        {
            _parts.Profile.RejectedCard(card, why);
        }

        if (line.Kind is CableKind.Started or CableKind.Refused)
        {
            IsUndecided = line.IsUndecided;
            _answered.TrySetResult(line.Kind == CableKind.Started ? null : line.Why ?? "rejected");
        }

        return Task.CompletedTask;
    }

    public void EndParking() =>
        _receive(this, new CableLine(CableKind.Stop) { EndsParking = true });

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>OCPP 1.6 numbers connectors per charging station, not per EVSE.</summary>
    private int? ConnectorInEvse()
    {
        int? number = _transaction.Name is null
            && _parts.EvseAt(_transaction.Connector) is { Connectors.Length: > 1 } evse
            ? evse.Connectors.IndexOf(_transaction.Connector) + 1
            : _transaction.ConnectorId;
        return number is > 0 and <= DeviceLimits.ConnectorMax ? number : null;
    }

    private long ToLedger(DateTimeOffset at) => _parts.ToLedger(at).UnixMs;
}
