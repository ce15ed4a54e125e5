using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Testing.Driver;

namespace Tomada.Billing.Tests.LongTrips;

internal enum TripFault
{
    /// <summary>The node or the ledger rejected what the app was told to send.</summary>
    Rejected,
    NoPlan,
    Stranded,

    /// <summary>The reservation ended before the car had its energy, and nobody followed.</summary>
    CutShort,

    /// <summary>The driver had to wait at a charger that nobody else held.</summary>
    Waited,

    /// <summary>Staff freed the EVSE of a driver who had reported every delay.</summary>
    Freed,
    UnfairFee,
    WorseForReporting,
    TooSlow,
}

/// <summary>Drives one trip kilometer by kilometer, and notes each broken promise.</summary>
/// <param name="trip">The day.</param>
/// <param name="network">The product.</param>
/// <param name="reports">Whether the driver reports delays, and accepts the app's offers.</param>
/// <param name="isReleasedApp">Whether the app is that of release 1.3.</param>
internal sealed class TripDriver(
    LongTrip trip, TripNetwork network, bool reports, bool isReleasedApp)
{
    public const int PlugIn = 3;
    public const int PlugOut = 2;
    private const int NoticesDelayKm = 20;
    private const int FaultAheadKm = 50;
    private const int WaitMaxMinutes = 12 * 60;
    private const int LeastChargeWh = 1_000;

    private readonly List<LegId> _mustBeFree = [];
    private TripApp _app = null!;
    private Stay? _via = trip.Via;
    private int _km;
    private int _drivenKm;
    private double _wh = trip.Car.BatteryWh * trip.StartPercent / 100.0;
    private Timestamp _parkedAt;
    private Timestamp _staysUntil;
    private int _viasPassed;

    public List<string> Log { get; } = [];

    public HashSet<TripFault> Faults { get; } = [];

    public double Minutes { get; private set; }

    public int Fees { get; private set; }

    public PlanBody? Planned => _app.Planned;

    private Timestamp Now => network.Now;

    private int Permille => (int)(_wh * 1000 / trip.Car.BatteryWh);

    private AppStop? Next => _app.Stops.FirstOrDefault();

    private bool IsViaNext => _via is not null && (Next is null || Next.ViasBefore > _viasPassed);

    private int NextKm => Next is null ? trip.EndKm : ChargerOf(Next.Evse).Km;

    private int TargetKm => IsViaNext ? _via!.Km : NextKm;

    public TripDriver Play()
    {
        _app = new(trip, network, isReleasedApp, Log);
        Timestamp start = Now;
        LetOthersReserve(
            from charger in trip.Chargers
            let dice = new Dice((long)(Dice.Hash(trip.Seed, $"{charger.Id}") >> 1))
            from hour in Dice.List(3, () => dice.Int(1, 14))
            select (charger.Id, start.Plus(TimeSpan.FromHours(hour))));
        Plan();
        LetOthersReserve(
            from stop in _app.Stops
            let dice = new Dice((long)(Dice.Hash(trip.Seed, $"after {stop.Evse}") >> 1))
            where dice.OneIn(2)
            select (stop.Evse, stop.Planned.Window.Until.Plus(Span(dice.Of(0, 0, 15, 45)))));
        while (!Faults.Overlaps([TripFault.NoPlan, TripFault.Stranded]))
        {
            if (_km != TargetKm)
            {
                DriveOneKm();
            }
            else if (IsViaNext)
            {
                _staysUntil = _parkedAt.Plus(Span(_via!.Minutes));
                (_via, _viasPassed) = (null, 1);
            }
            else if (Next is { } stop)
            {
                Charge(stop);
            }
            else
            {
                Arrive(start);
                break;
            }
        }

        return this;
    }

    private static TimeSpan Span(double minutes) =>
        TimeSpan.FromMilliseconds((long)(minutes * 60_000));

    private Charger ChargerOf(EvseId evse) => trip.Chargers.First(each => each.Id == evse);

    private double SpeedKmh(int km) =>
        Math.Min(trip.SpeedKmh(km), _app.TopKmh * trip.PacePercent / 100.0);

    private double MinutesBetween(int one, int other) =>
        Enumerable.Range(Math.Min(one, other), Math.Abs(other - one)).Sum(km => 60 / SpeedKmh(km));

    private void Pass(double minutes) => network.PassUntil(Now.Plus(Span(minutes)));

    private void Note(TripFault fault, string what)
    {
        Faults.Add(fault);
        Log.Add($"{Now} {fault} at km {_km}: {what}");
    }

    private void LetOthersReserve(IEnumerable<(EvseId Evse, Timestamp From)> wishes)
    {
        foreach ((EvseId evse, Timestamp from) in trip.HasOtherDrivers ? wishes : [])
        {
            CompanyId home = evse.Company;
            network.Reserve(home, [new(evse, new(from, from.Plus(Span(40))), 30_000)]);
        }
    }

    private void Plan()
    {
        _viasPassed = 0;
        if (_app.Plan(_km, Permille, _via) is { } why)
        {
            Note(TripFault.NoPlan, why);
        }
    }

    private void DriveOneKm()
    {
        network.PassUntil(_staysUntil);
        int step = Math.Sign(TargetKm - _km);
        double kmh = SpeedKmh(Math.Min(_km, _km + step));
        (_km, _drivenKm) = (_km + step, _drivenKm + 1);
        _wh -= trip.Car.WhPerKm(kmh, trip.Celsius, trip.LoadKg);
        if (_wh < 0)
        {
            Note(TripFault.Stranded, $"{Math.Abs(NextKm - _km)} km short");
            return;
        }

        int pause = trip.Breaks.Where(each => each.Km == _drivenKm).Sum(each => each.Minutes);
        Pass((60 / kmh) + pause);
        _parkedAt = Now;
        bool hasNews = (_drivenKm == trip.FaultKm && TryFailNextStop(step)) || pause > 0;
        if (reports && Next is { } next && (hasNews || Math.Abs(NextKm - _km) == NoticesDelayKm))
        {
            ReportDelay(next);
        }

        LetStaffFreeEvses();
    }

    /// <summary>A silent driver can rightly lose a stop, so staff try only the other one's.
    /// </summary>
    private void LetStaffFreeEvses()
    {
        // A driver cannot report a delay that she has not noticed yet.
        bool hasNoticed = Math.Abs(NextKm - _km) <= NoticesDelayKm && !IsViaNext;
        if (reports && hasNoticed && Next?.Leg is { } id && network.TryFree(id))
        {
            Note(TripFault.Freed, $"{Next.Evse} {WindowOf(id)}");
        }
    }

    private bool TryFailNextStop(int direction)
    {
        if (Next?.Leg is null || _km == _via?.Km || Math.Abs(NextKm - _km) < FaultAheadKm)
        {
            return false;
        }

        Log.Add($"{Now} at km {_km}: {Next.Evse} fails");
        network.Fail(Next.Evse);
        bool isOneStop = _app.Stops.Count(each => each.Evse == Next.Evse) == 1 && !IsViaNext;
        if (!isOneStop || !_app.TrySwap(evse => (ChargerOf(evse).Km - _km) * direction > 0))
        {
            Plan();
        }

        return true;
    }

    private void ReportDelay(AppStop next)
    {
        double minutes = IsViaNext
            ? MinutesBetween(_km, _via!.Km) + MinutesBetween(_via.Km, NextKm)
                + (_via.Km == NextKm ? 0 : _via.Minutes)
            : MinutesBetween(_km, NextKm);
        Timestamp arrival = Now.Plus(Span(minutes));
        if (arrival.Since(next.Expected) >= Span(5))
        {
            Log.Add($"{Now} at km {_km}: reports {arrival}");
            _app.ReportDelay(arrival);
        }
    }

    private void Charge(AppStop stop)
    {
        Timestamp arrival = Now;
        Log.Add($"{arrival} arrives at {stop.Evse} with {Permille}");
        double targetWh = Math.Min(
            trip.Car.BatteryWh,
            Math.Max(trip.Car.BatteryWh * stop.TargetPermille / 1000.0, _wh + LeastChargeWh));

        // A plan must allow for a driver who is a tenth slower, even if they say nothing.
        TimeSpan allowed = stop.Planned.Arrival.Since(_app.Departure) / 10;
        bool isExpected = reports
            || (trip is { Breaks: [], Via: null } && arrival <= stop.Planned.Arrival.Plus(allowed));
        if (isExpected || stop.Leg is { } id && arrival.Plus(Span(PlugIn + 1)) < WindowOf(id).Until)
        {
            _mustBeFree.AddRange(stop.Legs);
        }

        Pass(PlugIn);
        while (_wh < targetWh - 1)
        {
            Assert.True(Now.Since(arrival) < Span(WaitMaxMinutes), "The car never gets power.");
            if (TryReserved(stop, targetWh, isExpected) || TryAdHoc(stop, targetWh))
            {
                continue;
            }

            if (!IsHeldByOthers(stop.Evse, Span(25)))
            {
                Note(TripFault.Waited, $"{stop.Evse}");
            }

            Pass(1);
        }

        _app.Leave(Now, Permille, reports);
        Pass(PlugOut);
    }

    private TimeWindow WindowOf(LegId id) => network.State.FindLeg(id)!.Request.Window;

    private bool IsHeldByOthers(EvseId evse, TimeSpan within) =>
        network.ListOthers(evse).Any(new TimeWindow(Now, Now.Plus(within)).Overlaps);

    private bool TryReserved(AppStop stop, double targetWh, bool isExpected)
    {
        if (stop.Leg is not { } id
            || network.State.FindLeg(id) is not { State: LegState.Confirmed, GivenUpAt: null } leg
            || !leg.Request.Window.Contains(Now) || leg.Request.Window.Until.Since(Now) < Span(1))
        {
            return false;
        }

        (Timestamp until, long energyWh) = Draw(
            stop.Evse, Math.Min(targetWh, _wh + leg.Request.EnergyWh), leg.Request.Window.Until);
        network.ChargeReserved(id, until, energyWh);
        if (_wh < targetWh - 1 && isExpected && !IsHeldByOthers(stop.Evse, Span(60)))
        {
            Note(TripFault.CutShort, $"{targetWh - _wh:F0} Wh are missing after {leg.Request}");
        }

        return true;
    }

    private bool TryAdHoc(AppStop stop, double targetWh)
    {
        EvseId[] location = [.. trip.Chargers.Where(each => each.Km == _km)
            .Select(each => each.Id).OrderBy(each => each != stop.Evse)];
        LegId? held = network.FindHeld(location);
        foreach (EvseId evse in location)
        {
            if (network.Admit(evse, held) is { Why: null } admitted)
            {
                (Timestamp until, long energyWh) = Draw(evse, targetWh, admitted.LeaveBy);
                network.ChargeAdHoc(evse, held, until, energyWh);
                return true;
            }
        }

        return false;
    }

    private (Timestamp Until, long EnergyWh) Draw(EvseId evse, double targetWh, Timestamp? end)
    {
        const double StepWh = 50;
        (double before, double minutes, Charger charger) = (_wh, 0, ChargerOf(evse));
        double mostMinutes = end?.Since(Now).TotalMinutes ?? double.MaxValue;
        while (_wh < targetWh && minutes < mostMinutes)
        {
            double stepWh = Math.Min(StepWh, targetWh - _wh);
            minutes += stepWh * 60 / trip.Car.PowerW(_wh, charger);
            _wh = Math.Min(targetWh, _wh + StepWh);
        }

        Timestamp until = minutes < mostMinutes ? Now.Plus(Span(minutes + 0.001)) : end!.Value;
        Log.Add($"{Now} charges at {evse} until {until}, to {Permille}");
        return (until, (long)(_wh - before));
    }

    private void Arrive(Timestamp start)
    {
        Minutes = Now.Since(start).TotalMinutes;
        Log.Add($"{Now} arrives with {Permille}");
        HashSet<LegId> fees = network.SettleFees();
        Fees = fees.Count;
        foreach (LegId id in _mustBeFree.Where(fees.Contains))
        {
            Note(TripFault.UnfairFee, $"{network.State.FindLeg(id)!.Request.Evse} {WindowOf(id)}");
        }
    }
}
