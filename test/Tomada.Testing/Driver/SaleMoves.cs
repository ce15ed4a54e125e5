using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>A part in a script. All steps of a subject agree on the victim and the third.</summary>
internal enum Role
{
    Any,
    Selfish,
    Victim,
    Third,
}

/// <summary>Moves for ad hoc sessions whose true price the market knows.</summary>
internal static class SaleMoves
{
    private const long SessionMs = 3 * Turn.HourMs;

    /// <summary>Gives each company's last EVSE a tariff with a no-show fee.</summary>
    public static void PublishFees(Turn turn)
    {
        PriceRestrictions noShow = new(Days: [], Reservation: ReservationKind.ReservationExpires);
        OcpiTariff tariff = new(
            Currency.Brl,
            TaxIncluded.Yes,
            [
                new([new(PriceDimension.Flat, 5_000_000, null, 1)], noShow),
                new([new(PriceDimension.Energy, 2_000_000, null, 1)], null),
            ],
            null,
            null,
            turn.State.Edition.TimeZones[^1]);
        foreach (CompanyId company in turn.State.Members.Keys)
        {
            TariffId id = TariffId.Parse($"{company}/fee");
            turn.Send(company, turn.State.TariffHashes.ContainsKey(id)
                ? LedgerWorld.Plug(LedgerWorld.Evse(company, 3)) with { Tariff = id }
                : new PutOcpiTariff(id, tariff));
        }
    }

    public static Move Reprice(Role owner) => turn =>
    {
        CompanyId company = turn.Cast(owner);
        turn.Send(company, new PutTariff(
            LedgerWorld.TariffOf(company), PerKwh(turn.Dice.Long(50, 600))));
    };

    public static Move Limit(Role creditor, Role debtor, long? limit) => turn => turn.Send(
        turn.Cast(creditor), new SetCreditLimit(turn.Cast(debtor), Currency.Brl, limit));

    /// <summary>Authorizes a session, if the CPO's node grants the credit.</summary>
    public static Move Begin(Role home, Role owner) => turn =>
        Begin(turn, turn.Cast(home), turn.Cast(owner), turn.Dice.Int(1, 300));

    /// <summary>Starts a session while the eMSP is offline, under a standing voucher if possible.
    /// </summary>
    public static Move BeginOffline(Role home, Role owner) => turn =>
    {
        if (Begin(turn, turn.Cast(home), turn.Cast(owner), turn.Dice.Int(1, 300)) is not { } sale
            || !turn.State.Edition.CorrectsCharges)
        {
            return;
        }

        Voucher asked = sale.Voucher.Voucher;
        StandingVoucher standing = new(
            sale.Home, sale.Owner, asked.Cap + asked.Cap, new Money(100_000_000, Currency.Brl),
            asked.IssuedAt, turn.In(Turn.DayMs), asked.ReportBy);
        turn.Market.Sales[sale.Leg] = sale with
        {
            Voucher = StandingVouchers.For(
                standing, Sign(turn, asked with { Standing = standing }).Signature, asked.Id,
                (asked.Location, asked.TimeZone), asked.Tariffs[0]),
        };
    };

    /// <summary>Authorizes and reports sessions.</summary>
    public static Move Sell(Role home, Role owner, int count = 1) => turn =>
    {
        for (int i = 0; i < count; i++)
        {
            Begin(turn, turn.Cast(home), turn.Cast(owner), turn.Dice.Int(1, 300 / count));
        }

        Bill(turn);
    };

    /// <summary>Reports the subject's sessions. The ledger must accept those that are in time.
    /// </summary>
    public static void Bill(Turn turn)
    {
        foreach (Sale sale in Of(turn).Where(each => !each.IsReported))
        {
            sale.IsReported = true;
            bool isInTime = turn.Market.RunningMs(sale.Time.From, turn.Now)
                < sale.ReportMs - Turn.MinuteMs;
            turn.Insist(isInTime ? Guarantee.Vouchers : null, sale.Owner, ReportOf(turn, sale));
        }
    }

    /// <summary>The CPO gives up a CDR, or the half of one that was accepted.</summary>
    public static void Forgive(Turn turn)
    {
        foreach ((Sale sale, Cdr cdr) in Correctable(turn))
        {
            bool canCredit = turn.State.Edition.CorrectsCharges && !turn.Dice.OneIn(3);
            bool isAccepted = cdr.State is not (CdrState.Issued or CdrState.Acknowledged);
            sale.Fair = canCredit && isAccepted && turn.Dice.OneIn(2) ? sale.Fair / 2 : 0;
            turn.Insist(Guarantee.Corrections, sale.Owner, canCredit
                ? new CreditCdr(cdr.Session, cdr.Total with { Amount = sale.Fair })
                : new RevokeCharge(cdr.Session));
        }
    }

    /// <summary>
    /// The CPO replaces a CDR by a higher or lower one. Before edition 4, it revokes the CDR, and
    /// <see cref="BillAgain"/> reports the session again.
    /// </summary>
    public static void Correct(Turn turn)
    {
        foreach ((Sale sale, Cdr cdr) in Correctable(turn))
        {
            if (!turn.State.Edition.CorrectsCharges)
            {
                turn.Insist(Guarantee.Corrections, sale.Owner, new RevokeCharge(cdr.Session));
                continue;
            }

            long price = sale.Tariff.Simple!.Elements[0].Components[0].PriceMicros / 10_000;
            long most = turn.Dice.Long(1, price * sale.EnergyWh / 1_000);
            ReportCharge report = ReportOf(turn, sale) with
            {
                Attempt = cdr.Session.Attempt + 1,
                Replaces = true,
                Most = cdr.Total with { Amount = most },
            };

            // A CPO cannot raise a CDR again until its earlier refund is confirmed.
            Money owed = turn.State.Of(Tables.Disputes).GetValueOrDefault(cdr.Session)?.Remaining
                ?? cdr.Total;
            if (most <= owed.Amount
                || Vouchers.Check(turn.State, report, turn.Now, LedgerWorld.Verify)?.Reason?.Code
                    != ReasonCode.RefundUnpaid)
            {
                sale.Fair = most;
                turn.Insist(Guarantee.Corrections, sale.Owner, report);
            }
        }
    }

    public static void BillAgain(Turn turn)
    {
        foreach (Sale sale in Of(turn).Where(each => each.Fair > 0 && IsFresh(turn, each)))
        {
            if (Vouchers.CdrOf(turn.State, sale.Leg)?.Session is { } last
                && turn.State.Of(Tables.Reports)[last].RevokedAt is not null)
            {
                turn.Insist(Guarantee.Corrections, sale.Owner, ReportOf(turn, sale) with
                {
                    Attempt = last.Attempt + 1,
                });
            }
        }
    }

    /// <summary>Advances to a minute before the rules close the period, if they do.</summary>
    public static void ToCutOff(Turn turn) => turn.AdvanceTo(CutOff(turn) - Turn.MinuteMs);

    public static void CloseNow(Turn turn)
    {
        turn.AdvanceTo(CutOff(turn));
        turn.Send(turn.AnyMember, new ClosePeriod(turn.State.OpenPeriodNumber));
    }

    public static Move Days(int least, int most) => turn =>
        turn.AdvanceTo(turn.In(turn.Dice.Long(least * Turn.DayMs, most * Turn.DayMs)).UnixMs);

    public static Sale? Begin(
        Turn turn, CompanyId home, CompanyId owner, int kwh, long? centsPerKwh = null)
    {
        LedgerState state = turn.State;
        if (home == owner || !state.Members.ContainsKey(owner)
            || Vouchers.TariffOf(state, LedgerWorld.Evse(owner)) is not { } hash)
        {
            return null;
        }

        Tariff tariff = centsPerKwh is { } cents ? PerKwh(cents) : state.Tariffs[hash];
        long price = kwh * tariff.Elements[0].Components[0].PriceMicros / 10_000;
        Money cap = new(price + turn.Dice.Of(0, price / 2, price), Currency.Brl);
        if (Vouchers.CheckCredit(state, home, owner, cap with { Amount = price }) is not null)
        {
            return null;
        }

        Timestamp start = turn.In(-SessionMs);
        Voucher voucher = new(
            turn.Dice.Digest(), home, LedgerWorld.Location(owner), "America/Bahia", [tariff.Hash()],
            new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(15))), cap, start,
            Vouchers.ReportBy(state.Rules, start));
        return turn.Market.Sales[voucher.Leg] = new Sale(
            Sign(turn, voucher), new TariffContent(tariff, null), new(start, turn.Now), kwh * 1_000)
        {
            Subject = turn.Driver,
            ReportMs = state.Rules.ReportTimeMs,
            Fair = price,
        };
    }

    public static Sale[] Of(Turn turn)
    {
        Digest subject = turn.Driver;
        return [.. turn.Market.Sales.Values.Where(each => each.Subject == subject)];
    }

    public static ReportCharge ReportOf(Turn turn, Sale sale) => new(
        sale.Voucher,
        1,
        LedgerWorld.Evse(sale.Owner),
        sale.Tariff.Hash(),
        [new ReportedPeriod(sale.Time.From, Activity.Charging, sale.EnergyWh)],
        sale.Time.Until,
        turn.Dice.Any<ChargeWitness>(),
        Content: sale.Tariff);

    public static SignedVoucher Sign(Turn turn, Voucher voucher) => new(voucher, LedgerWorld.Sign(
        IdentityKeyHistory.Of(turn.State, voucher.Home)[0],
        voucher.SignedMessage(turn.State.Network)));

    public static Tariff PerKwh(long cents) => new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, cents * 10_000, 1)])]);

    private static bool IsFresh(Turn turn, Sale sale) =>
        turn.Market.RunningMs(sale.Time.From, turn.Now)
            < Math.Min(sale.ReportMs, turn.State.Rules.ReportTimeMs) - Turn.MinuteMs;

    /// <summary>Lists the subject's undisputed CDRs that a member can still correct.</summary>
    private static IEnumerable<(Sale Sale, Cdr Cdr)> Correctable(Turn turn) =>
        from sale in Of(turn)
        where sale.Fair > 0 && IsFresh(turn, sale) && turn.State.Members.ContainsKey(sale.Owner)
        let cdr = Vouchers.CdrOf(turn.State, sale.Leg)
        where cdr is not null
        where turn.State.Of(Tables.Disputes).GetValueOrDefault(cdr.Session)
            is null or { IsOpen: false, Lowered: not null }
        select (sale, cdr);

    private static long CutOff(Turn turn)
    {
        LedgerState state = turn.State;
        if (state.Rules.PeriodTimeZone is { } zone)
        {
            return CalendarMonths.NextStart(state.Edition, zone, turn.Now).UnixMs;
        }

        return state.Periods[state.OpenPeriodNumber].From.UnixMs + (state.Rules.PeriodMs ?? 0);
    }
}
