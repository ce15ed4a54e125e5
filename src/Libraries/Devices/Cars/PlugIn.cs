using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Primitives;
using PowerType = Tomada.Ledger.PowerType;

namespace Tomada.Devices;

/// <summary>What a driver does at the plug; everything in ledger time since it went in.</summary>
/// <param name="PauseAfter">The car stops drawing then (OCPP SuspendedEV); default: never.</param>
/// <param name="PauseFor">For so long.</param>
/// <param name="LeaveAfter">Pulls the plug then, whatever has flowed; default: never.</param>
/// <param name="StayFor">Stays plugged in for so long after the last Wh, within its window;
/// default: not.</param>
/// <param name="OverstayFor">Stays for so long after its window, without power; default: not.
/// </param>
internal sealed record PlugHabits(
    TimeSpan? PauseAfter = null,
    TimeSpan PauseFor = default,
    TimeSpan? LeaveAfter = null,
    TimeSpan StayFor = default,
    TimeSpan OverstayFor = default);

/// <summary>One charging stop of a simulated car, from plug to unplug.</summary>
internal sealed class PlugIn(
    string car,
    Battery battery,
    LedgerClock clock,
    string cableFolder,
    IProgress<CarEvent> progress,
    PlugHabits? habits = null)
{
    // The new station may receive a moved leg a moment after the car does.
    private const int RetriesAfterMove = 10;

    private static readonly TimeSpan s_walkInMax = TimeSpan.FromHours(12);
    private static readonly TimeSpan s_drawStep = TimeSpan.FromMinutes(1);

    private readonly PlugHabits _habits = habits ?? new PlugHabits();

    /// <inheritdoc cref="CarOptions.Connect"/>
    public Func<EvseId, IPlug>? Connect { get; init; }

    /// <summary>Told when the car is stopped while it charges.</summary>
    public Action? CutOff { get; init; }

    /// <summary>The id of the card that the driver presents, if any.</summary>
    public string? Card { get; init; }

    /// <summary>Returns the car's trips, in which a CPO may have moved a leg since.</summary>
    public Func<TripId, KeptTrip?>? FindTrip { get; init; }

    /// <summary>Charges where this machine has no cable.</summary>
    public RemoteCharge? Remote { get; init; }

    /// <summary>Charges what the leg promises; the time at which the plug was pulled.</summary>
    /// <param name="leg">What is charged, and where.</param>
    /// <param name="powerType">Of the connector.</param>
    /// <param name="ready">From when on the car could plug in. What flows counts from then, or
    /// from the window's start, however late this process gets its turn.</param>
    /// <param name="ct">Lets go of the plug.</param>
    /// <exception cref="DriveFailedException">The station refused the plug.</exception>
    public async Task<Timestamp> ChargeAsync(
        ReservedLegBody leg, PowerType powerType, Timestamp ready, CancellationToken ct)
    {
        Timestamp plugged = ready > leg.Window.From ? ready : leg.Window.From;
        await clock.WaitUntilAsync(plugged, ct).ConfigureAwait(false);
        Timestamp giveUpAt = Earlier(clock.Now.Plus(ChargingLimits.DriverWait), leg.Window.Until);
        leg = leg with { Evse = FindEvse(leg.Leg) ?? leg.Evse };
        int retries = 0;
        while (true)
        {
            try
            {
                return await PlugAsync(leg, powerType, plugged, ct).ConfigureAwait(false);
            }
            catch (DriveFailedException failed) when (failed.IsEarly && clock.Now < giveUpAt)
            {
                // The car can learn of a change of the ledger clock before the station does.
                await Task.Delay(ClientLimits.CableRetry, clock.Wall, ct).ConfigureAwait(false);
            }
            catch (DriveFailedException)
            {
                // The CPO moves a leg only after the trouble has lasted for a while.
                EvseId? next = await WaitForMoveAsync(leg, retries > 0, giveUpAt, ct)
                    .ConfigureAwait(false);
                if (next is not { } evse)
                {
                    throw;
                }

                retries = evse == leg.Evse ? retries - 1 : RetriesAfterMove;
                (leg, plugged) = (leg with { Evse = evse }, clock.Now);
            }
        }
    }

    /// <summary>Charges without a reservation, until the station says that he must leave.</summary>
    /// <exception cref="DriveFailedException">The station refused the plug.</exception>
    public Task<Timestamp> WalkInAsync(EvseId evse, long energyWh, CancellationToken ct)
    {
        Timestamp now = clock.Now;
        ReservedLegBody leg = new(
            default, evse, new TimeWindow(now, now.Plus(s_walkInMax)), energyWh, Digest.Zero,
            Money.Zero(Currency.Brl), []);
        return ChargeAsync(leg, PowerType.Dc, now, ct);
    }

    private EvseId? FindEvse(LegId leg) =>
        FindTrip?.Invoke(leg.Trip)?.Legs.FirstOrDefault(each => each.Leg == leg)?.Evse;

    /// <summary>Returns the EVSE to try after a rejection, or null to give up.</summary>
    private async Task<EvseId?> WaitForMoveAsync(
        ReservedLegBody leg, bool mayRetry, Timestamp giveUpAt, CancellationToken ct)
    {
        EvseId? evse = FindEvse(leg.Leg);
        while (evse is not null && clock.Now < giveUpAt)
        {
            await Task.Delay(ClientLimits.CableRetry, clock.Wall, ct).ConfigureAwait(false);
            evse = FindEvse(leg.Leg);
            if (mayRetry || evse != leg.Evse)
            {
                return evse;
            }
        }

        return null;
    }

    /// <summary>Returns null if a remote start has begun the session instead.</summary>
    private async Task<IPlug?> FindCableAsync(ReservedLegBody leg, CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task<Cable> local = Cable.PlugAsync(
            cableFolder, leg.Evse, clock.Wall, stop.Token,
            () => progress.Report(new CarEvent.NoCable(car, leg.Evse) { Why = Remote?.Why }));
        Task remote = Remote is not null && CableFolder.Find(cableFolder, leg.Evse) is null
            ? Remote.BeginAsync(leg, stop.Token)
            : local;
        await Task.WhenAny(local, remote).ConfigureAwait(false);
        await stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(local, remote).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return local.IsCanceled && remote.IsCompletedSuccessfully
            ? null
            : await local.ConfigureAwait(false);
    }

    private async Task<Timestamp> PlugAsync(
        ReservedLegBody leg, PowerType powerType, Timestamp plugged, CancellationToken ct)
    {
        await using IPlug? cable =
            Connect?.Invoke(leg.Evse) ?? await FindCableAsync(leg, ct).ConfigureAwait(false);
        if (cable is null)
        {
            ProgressBody ended = await Remote!.FollowAsync(leg, ct).ConfigureAwait(false);
            battery.Charge(ended.EnergyWh);
            progress.Report(new CarEvent.Charged(
                car, leg.Evse, $"{leg.Leg}", battery.SocPermille, ended.EnergyWh, ended.At));
            return ended.At;
        }

        await cable.SendAsync(
            new CableLine(
                CableKind.Plug,
                Secret: leg.Secret is [] ? null : Convert.ToHexStringLower(leg.Secret),
                SocPermille: battery.SocPermille,
                AtMs: plugged.UnixMs)
            { Card = Card },
            ct).ConfigureAwait(false);
        CableLine? answer = await cable.ReadAsync(ct).ConfigureAwait(false);
        if (answer is not { Kind: CableKind.Started, MaxPowerW: { } powerW, AtMs: { } startMs })
        {
            throw new DriveFailedException(
                $"Cannot charge at {leg.Evse}: {answer?.Why ?? "the station did not respond"}.")
            {
                IsEarly = leg.Secret is not [] && answer?.AtMs < leg.Window.From.UnixMs,
            };
        }

        Timestamp start = new(startMs);
        if (answer.UntilMs is { } untilMs)
        {
            Timestamp until = new(untilMs);
            progress.Report(new CarEvent.ToldToLeave(car, leg.Evse, until));
            TimeWindow window = leg.Window;
            leg = leg with { Window = window with { Until = Earlier(window.Until, until) } };
        }

        Draw draw = new(
            leg, answer.Session ?? string.Empty, start, powerW,
            new ChargeFlow(battery, leg.EnergyWh, powerType, start));
        (double addedWh, Timestamp end) =
            await FlowOrStopAsync(cable, draw, ct).ConfigureAwait(false);
        draw.Flow.End(addedWh);
        progress.Report(new CarEvent.Charged(
            car, leg.Evse, draw.Session, battery.SocPermille, (long)addedWh, end));
        return end;
    }

    /// <summary>Who stops here has what flowed until then.</summary>
    private async Task<(double AddedWh, Timestamp End)> FlowOrStopAsync(
        IPlug cable, Draw draw, CancellationToken ct)
    {
        try
        {
            return await FlowAsync(cable, draw, ct).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            double addedWh = draw.Flow.AddedWh(clock.Now);
            draw.Flow.End(addedWh);
            CutOff?.Invoke();
            progress.Report(new CarEvent.CutOff(
                car, draw.Leg.Evse, battery.SocPermille, (long)addedWh));
            throw;
        }
    }

    private async Task<(double AddedWh, Timestamp End)> FlowAsync(
        IPlug cable, Draw draw, CancellationToken ct)
    {
        Task<CableLine?> read = cable.ReadAsync(ct);
        draw.Flow.SetPower(draw.LimitW, draw.Start);
        Timestamp end;
        while (true)
        {
            if (read.IsCompleted)
            {
                CableLine? line = await read.ConfigureAwait(false);
                if (line is not { Kind: CableKind.Limit, MaxPowerW: { } powerW, AtMs: { } ms })
                {
                    // However long nobody looked: power flowed until the station took it off.
                    Timestamp off = line?.AtMs is { } at ? new Timestamp(at) : clock.Now;
                    end = Earlier(CatchUp(draw, off), off);
                    if (line is { Kind: CableKind.Stop } && _habits.OverstayFor > TimeSpan.Zero)
                    {
                        end = await OverstayAsync(cable, draw, off, ct).ConfigureAwait(false);
                        read = cable.ReadAsync(ct);
                    }

                    break;
                }

                // It may come behind a later word of this car: what that said has flowed.
                Timestamp from = new(Math.Max(ms, draw.SaidAt.UnixMs));
                CatchUp(draw, from);
                if (line is { EnergyWh: { } energyWh, UntilMs: { } untilMs })
                {
                    draw.Extend(new Timestamp(untilMs), energyWh);
                }

                draw.LimitW = powerW;
                draw.Flow.SetPower(draw.IsPaused ? 0 : powerW, from);
                progress.Report(new CarEvent.Limited(car, draw.Leg.Evse, powerW, from));
                read = cable.ReadAsync(ct);
            }

            Timestamp now = clock.Now;
            end = CatchUp(draw, now);
            if (now >= end)
            {
                end = end == draw.Leg.Window.Until && _habits.OverstayFor > TimeSpan.Zero
                    ? await OverstayAsync(cable, draw, end, ct).ConfigureAwait(false)
                    : end;
                break;
            }

            await SendDrawAsync(cable, draw, now, ct).ConfigureAwait(false);
            await PauseAsync(draw, now, read, ct).ConfigureAwait(false);
        }

        return await LetGoAsync(cable, draw, end, read, ct).ConfigureAwait(false);
    }

    /// <summary>Stands there without power, in somebody's way.</summary>
    private async Task<Timestamp> OverstayAsync(
        IPlug cable, Draw draw, Timestamp off, CancellationToken ct)
    {
        draw.Flow.SetPower(0, off);
        await SendDrawAsync(cable, draw, off, ct).ConfigureAwait(false);
        Timestamp leave = off.Plus(_habits.OverstayFor);
        await clock.WaitUntilAsync(leave, ct).ConfigureAwait(false);
        return leave;
    }

    /// <summary>When the driver pulls the plug, as far as can be said now.</summary>
    private Timestamp EndOf(Draw draw)
    {
        Timestamp end = draw.Flow.FullAt is { } full
            ? Earlier(full.Plus(_habits.StayFor), draw.Leg.Window.Until)
            : draw.Leg.Window.Until;
        return _habits.LeaveAfter is { } leave ? Earlier(end, draw.Start.Plus(leave)) : end;
    }

    /// <summary>
    /// Does what was due until a time, each at its own time; when the driver pulls the plug.
    /// </summary>
    private Timestamp CatchUp(Draw draw, Timestamp now)
    {
        Timestamp end = EndOf(draw);
        while (true)
        {
            // A pause moves the end, and the new end may lie behind the pause's own.
            Reach(draw, Earlier(now, end));
            Timestamp then = EndOf(draw);
            if (then == end)
            {
                return end;
            }

            end = then;
        }
    }

    /// <summary>Starts and ends the car's own pause at their times.</summary>
    private void Reach(Draw draw, Timestamp at)
    {
        if (_habits.PauseAfter is not { } after || draw.IsPauseOver)
        {
            return;
        }

        Timestamp pause = draw.Start.Plus(after);
        if (!draw.IsPaused && at >= pause)
        {
            draw.IsPaused = true;
            draw.Flow.SetPower(0, pause);
        }

        Timestamp resume = pause.Plus(_habits.PauseFor);
        if (draw.IsPaused && at >= resume)
        {
            draw.IsPaused = false;
            draw.IsPauseOver = true;
            draw.Flow.SetPower(draw.LimitW, resume);
        }
    }

    private async Task PauseAsync(
        Draw draw, Timestamp now, Task<CableLine?> read, CancellationToken ct)
    {
        TimeSpan floor = ClientLimits.DrawPauseMin * clock.Factor;
        Timestamp next = now.Plus(s_drawStep > floor ? s_drawStep : floor);
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task pause = clock.WaitUntilAsync(Earlier(next, EndOf(draw)), stop.Token);
        await Task.WhenAny(pause, read).ConfigureAwait(false);
        await stop.CancelAsync().ConfigureAwait(false);
        ct.ThrowIfCancellationRequested();
    }

    private static async Task<(double AddedWh, Timestamp End)> LetGoAsync(
        IPlug cable, Draw draw, Timestamp end, Task<CableLine?> read, CancellationToken ct)
    {
        double addedWh = draw.Flow.AddedWh(end);
        CableLine? last = null;
        try
        {
            await cable.SendAsync(
                new CableLine(
                    CableKind.Unplug, EnergyWh: (long)addedWh, PowerW: 0, AtMs: end.UnixMs),
                ct).ConfigureAwait(false);
            last = await read.ConfigureAwait(false);
            while (last is { Kind: CableKind.Stop or CableKind.Limit })
            {
                last = await cable.ReadAsync(ct).ConfigureAwait(false);
            }
        }
        catch (IOException)
        {
            // The station let go first: nobody says what was metered.
        }

        // The station has the last word on what flowed: its meter is the calibrated one.
        return (last is { Kind: CableKind.Ended, EnergyWh: { } metered } ? metered : addedWh, end);
    }

    private static Timestamp Earlier(Timestamp one, Timestamp other) => one < other ? one : other;

    private async Task SendDrawAsync(IPlug cable, Draw draw, Timestamp at, CancellationToken ct)
    {
        draw.SaidAt = at;
        double addedWh = draw.Flow.AddedWh(at);
        int powerW = draw.Flow.PowerW(at);
        int soc = draw.Flow.SocPermille(at);
        try
        {
            await cable.SendAsync(
                new CableLine(
                    CableKind.Draw,
                    SocPermille: soc,
                    EnergyWh: (long)addedWh,
                    PowerW: powerW,
                    AtMs: at.UnixMs,
                    VoltageMv: PackVoltage.At(soc, draw.StationW)),
                ct).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The station let go; what it said last is read next.
        }

        progress.Report(new CarEvent.Charging(
            car, draw.Leg.Evse, draw.Session, soc, (long)addedWh, powerW));
    }
}
