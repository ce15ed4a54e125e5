using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>One stop of one label at plugs that are alike, and every way on from it.</summary>
internal sealed class StopSearch(PlanSearch search, Label label, StopOption option)
{
    private readonly Journey _journey = search.Journey;
    private readonly double _whMs = 3_600_000 / option.Curve.StrongestW;
    private readonly List<Level> _levels = [];
    private List<(EvseId Evse, IReadOnlyList<TimeWindow> Busy)>? _evses;

    /// <summary>When the car can leave at the soonest, having charged nothing.</summary>
    private long _readyMs;
    private long _readyCost;

    /// <summary>
    /// Drives on to each next stop with just enough for it and the margin, and with what the bends
    /// of the curve and a full battery give beyond that.
    /// </summary>
    public void Leave()
    {
        // Charging longer never begins sooner.
        if (FirstFree(TimeSpan.Zero) is not var (_, soonest))
        {
            return;
        }

        _readyMs = soonest.ChargeUntil.Plus(RoutingLimits.PlugOut).UnixMs;
        _readyCost = label.Cost + (_readyMs - label.TimeMs) + search.Aim.Weights.StopMs
            + option.AversionMs;
        (int segment, int stop) = _journey.Of(label.State);
        IEnumerable<double> levelsWh = option.Curve.BendsWh.Append(_journey.ChargeMaxWh);
        foreach (double bend in label.ParkedMs > 0 ? levelsWh.Append(AfterStay(soonest)) : levelsWh)
        {
            int wh = (int)bend;
            if (wh > label.EnergyWh && wh <= _journey.ChargeMaxWh
                && !_levels.Exists(each => each.EnergyWh == wh))
            {
                _levels.Add(new Level(wh));
            }
        }

        if (search.Aim.IsExploring)
        {
            // Should none be worth driving on with, what could be had here tells why.
            foreach (Level level in _levels)
            {
                level.Charging = option.Curve.TimeBetween(label.EnergyWh, level.EnergyWh);
                _ = Charged(level);
            }
        }

        // Most drives lead nowhere near the end, which one look tells.
        ReadOnlySpan<long> ahead = search.Aim.Ahead.Uncharged(segment);
        _journey.Budget.Spend(PlanBudget.SiteSteps + (_journey.Legs.From(stop).Length / 2));
        foreach (ref readonly Leg leg in _journey.Legs.From(stop))
        {
            if (search.Aim.IsExploring
                ? _journey.Options[leg.Stop] is not null
                : _readyCost + leg.TimeMs + ahead[leg.Stop] <= search.CostMax)
            {
                Drive(leg, _journey.StateOf(segment, leg.Stop), segment);
            }
        }

        foreach (Leg leg in _journey.Segments[segment].Last[stop] ?? [])
        {
            Drive(leg, _journey.StateOfOrigin(segment + 1), segment);
        }
    }

    /// <summary>Returns the energy that the battery can reach by the end of the stay.</summary>
    private int AfterStay(Slot soonest)
    {
        TimeSpan left = new Timestamp(label.TimeMs).Since(soonest.ChargeFrom);
        (int fitsWh, int mostWh) = (label.EnergyWh, _journey.ChargeMaxWh);
        while (fitsWh < mostWh)
        {
            int middleWh = (fitsWh + mostWh + 1) / 2;
            (fitsWh, mostWh) = option.Curve.TimeBetween(label.EnergyWh, middleWh) <= left
                ? (middleWh, mostWh)
                : (fitsWh, middleWh - 1);
        }

        return fitsWh;
    }

    private void Drive(in Leg leg, int state, int segment)
    {
        _journey.Budget.Spend(PlanBudget.DriveSteps);
        int leastWh = leg.EnergyWh + _journey.LeastWhAt(state);
        if (leastWh > _journey.ChargeMaxWh)
        {
            return;
        }

        // Whatever is charged, this is no more than it takes: no Wh comes sooner than at the
        // strongest power, and the bound ahead counts none as sooner.
        int fromWh = Math.Max(leastWh, label.EnergyWh);
        if (!IsWorth(leg, state, fromWh, (long)((fromWh - label.EnergyWh) * _whMs)))
        {
            return;
        }

        int enoughWh = Math.Min(leastWh + _journey.MarginWh, _journey.ChargeMaxWh);
        if (enoughWh > label.EnergyWh)
        {
            Drive(leg, state, segment, new Level(enoughWh));
        }

        foreach (Level level in _levels)
        {
            if (level.EnergyWh > leastWh && level.EnergyWh != enoughWh)
            {
                Drive(leg, state, segment, level);
            }
        }
    }

    private void Drive(in Leg leg, int state, int segment, Level level)
    {
        _journey.Budget.Spend(PlanBudget.DriveSteps);
        level.Charging ??= option.Curve.TimeBetween(label.EnergyWh, level.EnergyWh);
        long chargingMs = level.Charging.Value.Ticks / TimeSpan.TicksPerMillisecond;
        if (IsWorth(leg, state, level.EnergyWh, chargingMs)
            && !IsBeaten(leg, state, level.EnergyWh, chargingMs)
            && Charged(level) is { } charged)
        {
            search.Drive(charged, leg, segment);
        }
    }

    private bool IsWorth(in Leg leg, int state, int energyWh, long chargingMs) => search.IsWorth(
        state,
        _readyMs + chargingMs + leg.TimeMs,
        energyWh - leg.EnergyWh,
        _readyCost + chargingMs + leg.TimeMs
            + (long)(leg.EnergyWh * search.Aim.Weights.DrivenWhMs));

    /// <summary>
    /// Whether another way to the next stop is better, however soon this one's plug is free: then
    /// neither that nor the price need be known.
    /// </summary>
    private bool IsBeaten(in Leg leg, int state, int energyWh, long chargingMs) =>
        search.IsBeaten(
            state,
            _readyMs + chargingMs + leg.TimeMs,
            energyWh - leg.EnergyWh,
            _readyCost + chargingMs + leg.TimeMs,
            label,
            option);

    private Label? Charged(Level level)
    {
        if (!level.IsSought)
        {
            level.IsSought = true;
            level.Charged = Charge(level);
        }

        return level.Charged;
    }

    private Label? Charge(Level level)
    {
        TripQuery query = _journey.Query;
        if (FirstFree(level.Charging!.Value) is not var (evse, slot))
        {
            return null;
        }

        int energyWh = level.EnergyWh - label.EnergyWh;
        _journey.Budget.Spend(PlanBudget.PriceSteps);
        if (_journey.View.PriceOf(
            option, evse, energyWh, new TimeWindow(slot.ChargeFrom, slot.ChargeUntil))
            is not { } price)
        {
            return null;
        }

        bool isTooDear = query.PricePerKwhMax is { } cap && cap.Currency == price.Currency
            && price.Amount * 1000 > cap.Amount * energyWh;
        bool isCounted = price.Currency == search.Counted;
        bool mayMix = query.MixCurrencies && search.Aim.Currency is null;
        if (!(isCounted || mayMix) || price.Amount < 0 || isTooDear)
        {
            return null;
        }

        search.NoteEnergy(label.State, level.EnergyWh);
        long leavesMs = Journey.LeavesMs(slot, label.TimeMs);
        CostWeights weights = search.Aim.Weights;
        return new Label(
            label.State,
            leavesMs,
            slot.Window.Until.UnixMs,
            level.EnergyWh,
            label.Cost + (leavesMs - label.TimeMs) + weights.StopMs + option.AversionMs
                + (long)(price.Amount * weights.MinorMs),
            label.Price + (isCounted ? price.Amount : 0),
            label.Stops + 1,
            label,
            new Charge(option, evse, slot, price));
    }

    /// <summary>Of the EVSEs that are alike the one that is free first.</summary>
    private (EvseId Evse, Slot Slot)? FirstFree(TimeSpan charging)
    {
        _evses ??= [.. option.Evses
            .Where(evse => search.Aim.Without?.Contains(evse) != true
                && !label.HasUsed(evse, _journey.StateOf(_journey.Of(label.State).Segment, 0)))
            .Select(evse => (evse, _journey.View.Busy(evse)))];
        (EvseId Evse, Slot Slot)? first = null;
        foreach ((EvseId evse, IReadOnlyList<TimeWindow> busy) in _evses)
        {
            if (_journey.FindSlot(label.TimeMs, label.ParkedMs, label.WindowFromMs, charging, busy)
                is { } slot
                && (first is null || slot.ChargeFrom < first.Value.Slot.ChargeFrom))
            {
                first = (evse, slot);
            }
        }

        return first;
    }

    /// <summary>So much in the battery after a stop, and when and for what it is had.</summary>
    private sealed class Level(int energyWh)
    {
        public int EnergyWh => energyWh;

        public TimeSpan? Charging { get; set; }

        public bool IsSought { get; set; }

        public Label? Charged { get; set; }
    }
}
