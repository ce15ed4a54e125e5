using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Testing.Driver.CheckFailedException;

namespace Tomada.Testing.Driver;

/// <summary>Checks that, from edition 3 on, no member shifts its costs to another.</summary>
internal sealed class EconomicChecks
{
    /// <summary>Legs that were proposed earlier keep the terms of their edition.</summary>
    private Timestamp? _since;

    /// <summary>Each voucher and start that has a CDR which was not revoked.</summary>
    private readonly HashSet<(LegId, Timestamp)> _billed = [];

    /// <summary>Each leg that has a CDR which was not revoked.</summary>
    private readonly HashSet<LegId> _billedLegs = [];

    private readonly List<TimeWindow> _outages = [];

    public void Check(LedgerState before, AppliedBlock block)
    {
        if (!before.Edition.ChecksPriceCaps)
        {
            return;
        }

        _since ??= block.Seal.Time;
        Effect[] effects = [.. Coverage.EffectsOf(block)];
        foreach (OutageRecorded outage in effects.OfType<OutageRecorded>())
        {
            Require(
                outage.Gap == new TimeWindow(before.Time, block.Seal.Time)
                    && outage.Gap.Length.TotalMilliseconds > Outages.IntervalMs(before),
                "only a missing heartbeat extends a deadline",
                outage);
            _outages.Add(outage.Gap);
        }

        foreach (CdrIssued issued in effects.OfType<CdrIssued>().Where(x => x.Cdr.Voucher is null))
        {
            CheckCdr(block.After, issued.Cdr);
        }

        foreach (Effect effect in effects)
        {
            CheckVoucher(block.After, effect);
            CheckLeg(before, block.After, effect);
        }

        foreach (LegBroken each in effects.OfType<LegBroken>())
        {
            CheckPenalty(block.After, each.Broken);
        }

        foreach (BreakLeg freed in block.Entries.Zip(block.Transactions)
            .Where(each => each.First is TransactionEntry { Outcome.IsApplied: true })
            .Select(each => each.Second!.Content.Body).OfType<BreakLeg>())
        {
            CheckNoShow(before, freed.Break, block.Seal.Time, effects);
        }

        bool isEndingTrips = block.After.Of(Tables.DeadlineTimes).Keys
            .Any(each => each.Kind == DeadlineKind.FormerMemberTrips);
        foreach (Booking booking in block.After.Calendar.Values.SelectMany(each => each))
        {
            CheckBooking(block.After, booking, isEndingTrips);
        }
    }

    private void CheckVoucher(LedgerState state, Effect effect)
    {
        if (effect is ChargeRevoked revoked && !state.Sessions.ContainsKey(revoked.Session))
        {
            _billed.Remove((revoked.Session.Leg, VoucherOf(revoked.Session).Start.From));
        }
        else if (effect is CdrIssued { Cdr: { Voucher: not null } cdr })
        {
            Voucher voucher = VoucherOf(cdr.Session);
            Guarantee.Vouchers.Require(
                _billed.Add((voucher.Leg, voucher.Start.From)), "a voucher pays once", cdr);
            long lateMs = _outages
                .Where(each => each.Until > voucher.Start.From || each.Until > voucher.IssuedAt)
                .Sum(each => each.Until.UnixMs - each.From.UnixMs);
            Guarantee.Vouchers.Require(
                cdr.DriverTotal.Amount <= (voucher.Standing?.SessionCap ?? voucher.Cap).Amount
                    && cdr.IssuedAt.UnixMs <= voucher.ReportBy.UnixMs + lateMs,
                "an eMSP owes only what it signed",
                cdr);
            CheckStanding(state, cdr, voucher.Standing);
        }

        Voucher VoucherOf(SessionId id) => state.Of(Tables.Reports)[id].Report.Voucher.Voucher;
    }

    private static void CheckStanding(LedgerState state, Cdr cdr, StandingVoucher? standing)
    {
        if (standing is null || cdr.DriverTotal.Amount == 0)
        {
            return;
        }

        long used = state.Of(Tables.Reports)
            .Where(each => each.Value.RevokedAt is null)
            .Where(each => each.Value.Report.Voucher.Voucher.Standing == standing)
            .Sum(each => state.Cdrs[each.Key].DriverTotal.Amount);
        Guarantee.Vouchers.Require(
            used <= standing.Total.Amount, "a standing voucher pays at most its total", cdr);
    }

    private void CheckLeg(LedgerState before, LedgerState after, Effect effect)
    {
        switch (effect)
        {
            case ChargeRevoked revoked:
                _billedLegs.Remove(revoked.Session.Leg);
                break;
            case CdrIssued { Cdr: { Voucher: null } cdr }:
                Require(_billedLegs.Add(cdr.Session.Leg), "a leg is billed once", cdr);
                break;
            case LegMoved moved when before.Trips.TryGetValue(moved.Leg.Trip, out Trip? trip)
                && trip.State == TripState.Confirmed:
                Leg old = trip.Legs[moved.Leg.Number - 1];
                Leg now = after.Trips[trip.Id].Legs[moved.Leg.Number - 1];
                Require(
                    now.Request.Tariff == old.Request.Tariff
                        && now.Price == (old.Price ?? now.Price)
                        && after.Evses[moved.From].Published.Location
                            == after.Evses[moved.To].Published.Location,
                    "a move changes neither the tariff, the penalty nor the location",
                    moved);
                break;
            default:
                break;
        }
    }

    private void CheckBooking(LedgerState state, Booking booking, bool isEndingTrips)
    {
        Trip trip = state.Trips[booking.Leg.Trip];
        Leg leg = trip.Legs[booking.Leg.Number - 1];
        Require(
            trip.ProposedAt < _since || booking.Window.Length <= TimeSpan.FromHours(24),
            "no reservation is longer than 24 hours",
            booking);
        if (isEndingTrips || booking.Window.From <= state.Time || leg.State == LegState.Charging)
        {
            return;
        }

        Require(
            state.Members.ContainsKey(trip.Home) || leg.GivenUpAt is not null,
            "a former member blocks no EVSE",
            booking);
    }

    private static void CheckNoShow(
        LedgerState before, LegBreak freed, Timestamp time, Effect[] effects)
    {
        Leg? leg = before.Trips.GetValueOrDefault(freed.Leg.Trip)?.Legs[freed.Leg.Number - 1];
        if (freed.Reason != BreakReason.NotUsed
            || leg is not { State: LegState.Confirmed, GivenUpAt: null }
            || effects.Contains(new LegGivenUp(freed.Leg)))
        {
            return;
        }

        Require(
            time.Since(leg.Request.Window.From) >= TimeSpan.FromMinutes(15),
            "a CPO waits 15 minutes for the driver",
            freed);
    }

    private void CheckCdr(LedgerState state, Cdr cdr)
    {
        Trip trip = state.Trips[cdr.Session.Leg.Trip];
        LegRequest request = trip.Legs[cdr.Session.Leg.Number - 1].Request;
        if (trip.ProposedAt < _since
            || cdr.EnergyWh > request.EnergyWh
            || cdr.Period.From < request.Window.From
            || cdr.Period.Until > request.Window.Until)
        {
            return;
        }

        Money price = TariffEngine.Total(cdr.Lines, cdr.Total.Currency);
        if (state.OcpiTariffs.TryGetValue(cdr.Tariff, out OcpiTariff? tariff))
        {
            Session session = state.Sessions[cdr.Session];
            SessionPrice priced = OcpiPricing.Price(
                tariff,
                session.Backend?.Priced(session, request.Window, session.LastAt)
                    ?? state.Of(Tables.Readings)[cdr.Session].Priced(request.Window));
            if (MayBeCut(tariff, priced, cdr.EnergyWh))
            {
                return;
            }

            price = priced.AfterTaxes;
        }

        Money most = state.Sessions[cdr.Session].Backend?.Most ?? price;
        Require(
            cdr.DriverTotal == (most.Amount < price.Amount ? most : price),
            "the cap never cuts a session within the reserved energy and window",
            $"The price is {price}, the cap {request.PriceCap} and the CDR {cdr.DriverTotal}.");
    }

    /// <summary>Recognizes the known cases in which an accepted cap cuts a CDR.</summary>
    private static bool MayBeCut(OcpiTariff tariff, SessionPrice price, long energyWh)
    {
        // A tariff's minimum price can contradict its maximum. Only its own CPO loses by that.
        bool isContradictory = price.Limit == MetLimit.MinPrice && tariff.MaxPrice is not null;

        // The cap of released clients does not cover rounding beyond the largest energy.
        bool roundsBeyondMax = tariff.Elements.SelectMany(each => each.Components).Any(each =>
            each.Type == PriceDimension.Energy
            && energyWh + each.StepSize > LedgerLimits.EnergyWhMax);

        // Nor the reservation's flat fee of a tariff with a maximum price.
        bool lacksFee = tariff.MaxPrice is not null && tariff.Elements.Any(each =>
            each.Restrictions?.Reservation is not null
            && each.Components.Any(part => part.Type == PriceDimension.Flat));
        return isContradictory || roundsBeyondMax || lacksFee;
    }

    private static void CheckPenalty(LedgerState state, BrokenLeg broken)
    {
        if (broken.Reason == BreakReason.NotUsed)
        {
            return;
        }

        LegRequest request = state.Trips[broken.Leg.Trip].Legs[broken.Leg.Number - 1].Request;
        Money most = TariffBook.Most(state, request.Tariff, request.Window, request.EnergyWh);
        Require(
            broken.Penalty.Amount <= ((Int128)most.Amount * broken.Permille / 1_000) + 1,
            "a high cap does not raise a penalty",
            $"The penalty is {broken.Penalty} for a leg that costs at most {most}.");
    }
}
