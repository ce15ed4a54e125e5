using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>The meter of a reserved session. It signs the readings and keeps them in the journal.
/// </summary>
internal sealed class SignedSession
{
    private readonly SocketParts _parts;
    private readonly SessionBody _start;
    private SessionBody _last;
    private Timestamp _sampled;
    private TimeUse? _time;

    /// <summary>Starts a session in the journal, or continues one that a restart interrupted.
    /// </summary>
    public SignedSession(
        SocketParts parts, LegId leg, byte[] secret, Timestamp at, MessageId? transaction)
    {
        _parts = parts;
        Secret = secret;
        IsGateway = transaction is not null;
        if (parts.CutOff(leg) is { } cutOff)
        {
            (_start, _last) = (cutOff.Messages[0], cutOff.Last);
        }
        else
        {
            _start = _last = parts.Signer.Start(
                parts.Journal.NextOf(leg), parts.Evse.Id, secret, at, parts.Meter.Read());
            parts.Journal.Append(_start, transaction);
        }

        EnergyWh = SignedWh;
        EndAt = _last.At;
    }

    public SessionId Id => _start.Session;

    public byte[] Secret { get; }

    /// <summary>Whether a gateway reports the readings and decides when the session ends.</summary>
    public bool IsGateway { get; }

    /// <summary>The energy at the latest reading, signed or not.</summary>
    public long EnergyWh { get; private set; }

    /// <summary>The time of the latest reading.</summary>
    public Timestamp EndAt { get; private set; }

    /// <summary>Whether the session has ended without using up its reservation.</summary>
    public bool IsFailedAttempt => _last.FailedAttempt == true;

    private long SignedWh => _last.MeterWh - _start.MeterWh;

    /// <summary>Takes a reading. The ledger accepts no energy below what is already signed.
    /// </summary>
    /// <param name="at">Its time.</param>
    /// <param name="energyWh">The energy since the start.</param>
    /// <param name="time">The use of the time since the previous reading.</param>
    public void Add(Timestamp at, long energyWh, TimeUse? time)
    {
        if (at > EndAt && time != _time)
        {
            // A signed reading has one use for all the time since the one before.
            Sign();
            _time = time;
        }

        EnergyWh = Math.Clamp(energyWh, SignedWh, LedgerLimits.EnergyWhMax);
        EndAt = at;
    }

    /// <summary>Whether ending now would leave the reservation for another attempt.</summary>
    public bool WouldFail(Reservation reservation) => IsGateway && reservation.Retries
        && EnergyWh < reservation.EnergyWh
        && FailedAttempts.Allows(
            Id.Attempt, _start.At, SessionSigner.After(_last.At, EndAt), EnergyWh,
            reservation.Window);

    /// <summary>Publishes and signs the latest reading, each at its own interval.</summary>
    public void Report(CableLine line)
    {
        int powerW = line.PowerW ?? 0;
        TimeSpan floor = ClientLimits.MeterPauseMin * _parts.Link.Clock.Factor;
        if (EndAt.Since(_sampled) >= floor)
        {
            _sampled = EndAt;
            Sample(line, powerW);
        }

        TimeSpan interval = _parts.Options.MeterInterval;
        if (EndAt.Since(_last.At) >= (interval > floor ? interval : floor))
        {
            Sign();
            _parts.Progress.Report(new StationEvent.Metered(_parts.Name, Id, EnergyWh, powerW));
        }
    }

    /// <summary>Signs the latest reading, unless it is signed already.</summary>
    public void Sign()
    {
        if (EndAt > _last.At && !_parts.Power.IsCut)
        {
            SessionBody update = _parts.Signer.Update(_last, EndAt, _start.MeterWh + EnergyWh);
            Append(update with { Time = _time });
        }
    }

    /// <summary>Signs the end at the latest reading.</summary>
    /// <param name="reason">Why the session ends.</param>
    /// <param name="reservation">The reservation, with any extension.</param>
    /// <param name="unplug">A gateway's last line, if there is one.</param>
    public void Close(SessionEndReason reason, Reservation reservation, CableLine? unplug)
    {
        SessionBody end = _parts.Signer.End(_last, EndAt, _start.MeterWh + EnergyWh, reason);

        // An end at the last reading is moved by 1 ms, which must not start a step of parking.
        end = end with { Time = EndAt > _last.At ? _time : TimeUse.Unbilled };
        if (unplug is not null)
        {
            EnergyDoubt? doubt =
                SessionEvidence.DoubtOf(unplug, unplug.EnergyWh ?? EnergyWh, EnergyWh);
            bool hasFailed = doubt is null or { ClaimedWh: < LedgerLimits.FailedAttemptWh }
                && WouldFail(reservation);
            end = end with
            {
                Doubt = hasFailed ? null : doubt,
                SignedValues = SessionEvidence.SignedValuesOf(unplug),
                FailedAttempt = hasFailed ? true : null,
                MayHaveParked = unplug.MayHaveParked ? true : null,
            };
        }

        Append(end);
        EndAt = end.At;
        _parts.Progress.Report(
            new StationEvent.SessionEnded(_parts.Name, Id, EnergyWh, reason, EndAt));
    }

    private void Append(SessionBody body)
    {
        _parts.Meter.Write(body.MeterWh);
        _parts.Journal.Append(body);
        _last = body;
    }

    /// <summary>A sample may be lost, so nothing waits for it.</summary>
    private void Sample(CableLine line, int powerW)
    {
        MeterBody sample = new(
            _start.MeterWh + EnergyWh,
            powerW,
            Id,
            line.VoltageMv,
            line.VoltageMv is { } mv ? PackVoltage.CurrentMa(powerW, mv) : null,
            line.SocPermille);
        _parts.Progress.Report(
            new StationEvent.Sampled(_parts.Name, _parts.Evse.Id, sample, EndAt));
        _ = _parts.Link.SendNowAsync(
            new UpTopic.Meter(_parts.Evse.Id.Name), sample, CancellationToken.None);
    }
}
