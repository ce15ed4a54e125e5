using System.Net.Sockets;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// Follows one ad hoc session from its record in the journal to its end. The car charges until it
/// is full, the node stops it, or the next reservation's lead time begins.
/// </summary>
internal sealed class AdHocSession(
    SocketParts parts, IPlug plug, AdHocRecord record, Action<TransactionPhase, Timestamp> show)
{
    private readonly UnbilledSpan _unbilled = new();
    private AdHocRecord _current = record;
    private Timestamp? _savedAt;
    private volatile bool _isFaulted;
    private SessionEndReason? _reason;
    private bool _isOff;

    public MessageId Id => _current.Id;

    public Timestamp EndAt => _current.LastAt;

    public long EnergyWh => _current.EnergyWh;

    private bool IsGateway => _current.Report.Gateway == true;

    private LedgerClock Clock => parts.Link.Clock;

    /// <summary>Stops charging. The session lasts until the car is unplugged.</summary>
    public void Stop(string why, bool isFault)
    {
        _isFaulted |= isFault;
        if (isFault)
        {
            _unbilled.Begin(Clock.Now);
        }

        parts.AdHoc.Stop(_current.Id, why);
    }

    /// <summary>Bills no time from now on.</summary>
    public void EndParking()
    {
        _unbilled.Begin(Clock.Now);
        plug.EndParking();
    }

    /// <summary>The final report is in the journal when this returns, unless the power was cut.
    /// </summary>
    public async Task RunAsync(CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        _isOff = _current.State.Refused is not null || plug.IsPast;
        try
        {
            await plug.SendAsync(FirstLine(), ct).ConfigureAwait(false);
            await FollowAsync(stop.Token).ConfigureAwait(false);
            _current = End(SessionEndReason.Driver);
        }
        catch (Exception broken) when (!IsGateway && broken is IOException or SocketException)
        {
            // The cable was pulled while a line was written.
            _current = End(SessionEndReason.Driver);
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);

            // A gateway's transaction outlives this process, and continues after its restart.
            if (!IsGateway || _current.IsEnded)
            {
                Close();
            }
        }
    }

    private CableLine FirstLine() => _current.State.Refused is { } why
        ? new CableLine(CableKind.Refused, Why: why)
        : new CableLine(
            CableKind.Started,
            MaxPowerW: parts.Evse.PowerMaxW,
            AtMs: _current.Report.StartedAt.UnixMs,
            UntilMs: _current.State.LeaveByMs)
        {
            IsUndecided = _current.State.Card is not null,
        };

    private async Task FollowAsync(CancellationToken ct)
    {
        Task never = Task.Delay(Timeout.InfiniteTimeSpan, Clock.Wall, ct);
        Task stopped = parts.AdHoc.WhenStopped(_current.Id);
        Task due = _current.State.LeaveByMs is { } ms
            ? Clock.WaitUntilAsync(new Timestamp(ms), ct)
            : never;
        Task save = never;
        Task<CableLine?> read = plug.ReadAsync(ct);
        while (true)
        {
            await Task.WhenAny(_isOff ? [read, save] : [read, save, stopped, due])
                .ConfigureAwait(false);
            ct.ThrowIfCancellationRequested();
            if (read.IsCompleted)
            {
                if (!Take(await read.ConfigureAwait(false)))
                {
                    return;
                }

                save = save == never ? PaceAsync(ct) : save;
                read = plug.ReadAsync(ct);
            }

            // A timer that was cancelled in the meantime is complete too, but is not due.
            if (save.IsCompletedSuccessfully)
            {
                Save();
                (save, _savedAt) = (never, Clock.WallNow);
            }

            if (!_isOff && (stopped.IsCompleted || due.IsCompletedSuccessfully))
            {
                await SwitchOffAsync(isDue: !stopped.IsCompleted, ct).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Completes when the next reading may be saved and reported.</summary>
    private Task PaceAsync(CancellationToken ct) =>
        _savedAt is { } last && Clock.WallNow.Since(last) < ClientLimits.MeterPauseMin
            ? Task.Delay(ClientLimits.MeterPauseMin, Clock.Wall, ct)
            : Task.CompletedTask;

    private Task SwitchOffAsync(bool isDue, CancellationToken ct)
    {
        _isOff = true;
        Timestamp at = isDue ? new Timestamp(_current.State.LeaveByMs!.Value) : Clock.Now;
        _reason = isDue ? SessionEndReason.WindowEnded : _isFaulted ? SessionEndReason.Fault : null;
        string? why =
            isDue ? "the EVSE is reserved now" : parts.AdHoc.Find(_current.Id)?.State.Stop;
        if (!IsGateway)
        {
            show(TransactionPhase.Finishing, at);
        }

        return plug.SendAsync(new CableLine(CableKind.Stop, AtMs: at.UnixMs, Why: why), ct);
    }

    /// <summary>Records a line. Returns false when the session is over.</summary>
    private bool Take(CableLine? line)
    {
        if (line is not { Kind: CableKind.Draw or CableKind.Unplug, EnergyWh: >= 0 and var wh })
        {
            return IsGateway && line is { Kind: not CableKind.Unplug };
        }

        if (!IsGateway && (wh < EnergyWh || line.PowerW > parts.Evse.PowerMaxW))
        {
            return false;
        }

        // A gateway repeats old readings after a restart. Only its final energy can be lower.
        bool isLast = line.Kind == CableKind.Unplug;
        AddReading(line, isLast ? wh : Math.Max(wh, EnergyWh));
        if (isLast)
        {
            Finish(line, wh);
        }
        else if (line.IsParked)
        {
            _isOff = true;
            show(TransactionPhase.Finishing, EndAt);
        }
        else if (wh >= DeviceLimits.EnergyWhMax)
        {
            Stop("the session has reached the energy limit", isFault: false);
        }
        else if (wh >= ChargingLimits.OfflineLimitWh
            && parts.AdHoc.Find(Id) is { State.Card: not null, Report.Free: not true })
        {
            Stop("the card could not be checked, and the offline limit is reached", isFault: false);
        }

        return !isLast;
    }

    private void AddReading(CableLine line, long energyWh)
    {
        ReportRequest report = _current.Report;
        Timestamp at = PlugTimes.Of(line, EndAt, Clock.Now);
        _current = _current with
        {
            Report = report with
            {
                Readings = AdHocReadings.Add(
                    report.Readings, report.StartedAt, at,
                    Math.Min(energyWh, DeviceLimits.EnergyWhMax),
                    IsGateway ? line.Time : _unbilled.Take(EndAt, at)),
                PowerW = line.IsParked ? 0
                    : line.PowerW is >= 0 and <= DeviceLimits.PowerWMax ? line.PowerW
                    : null,
                SocPermille = line.SocPermille is >= 0 and <= 1_000
                    ? line.SocPermille
                    : report.SocPermille,
            },
        };
    }

    private void Finish(CableLine unplug, long energyWh)
    {
        _current = End(unplug.Reason ?? SessionEndReason.Driver);
        _current = _current with
        {
            Report = _current.Report with
            {
                Doubt = SessionEvidence.DoubtOf(unplug, energyWh, EnergyWh),
                SignedValues = SessionEvidence.SignedValuesOf(unplug),
                TimeDoubt = unplug.TimeDoubt,
                MayHaveParked = unplug.MayHaveParked ? true : null,
            },
        };
    }

    private AdHocRecord End(SessionEndReason otherwise) =>
        _current.IsEnded ? _current : _current.End(_reason ?? otherwise);

    // The reporter may have set the payer meanwhile.
    private void Save() => parts.AdHoc.Update(_current.Id, stored => stored with
    {
        Report = _current.Report with
        {
            Authorization = stored.Report.Authorization,
            Free = stored.Report.Free,
        },
    });

    private void Close()
    {
        _current = End(SessionEndReason.Fault);
        Save();
        if (!parts.Power.IsCut)
        {
            parts.Meter.Add(EnergyWh);
        }
    }
}
