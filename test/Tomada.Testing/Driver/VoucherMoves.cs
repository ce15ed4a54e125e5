using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that report and revoke ad hoc sessions.</summary>
internal static class VoucherMoves
{
    /// <summary>Reports the subject's session, which may have started weeks ago.</summary>
    public static void ReportAdHoc(Turn turn)
    {
        Dice dice = turn.Dice;
        foreach (EvseId evse in turn.Pick(turn.State.Evses.Keys))
        {
            CompanyId[] others =
            [
                .. turn.State.Members.Keys.Concat(turn.State.Parties.Keys)
                    .Where(each => each != evse.Company),
            ];
            CompanyId home = turn.Pick(others).FirstOrDefault(evse.Company);
            long agoMs = dice.Mostly(
                dice.Long(1, 6 * Turn.HourMs), 29 * Turn.DayMs, 31 * Turn.DayMs);
            Timestamp start = turn.In(-agoMs);
            Timestamp issuedAt = dice.Mostly(start, turn.Now);
            TariffContent tariff = dice.Mostly(
                TariffContent.Find(turn.State, Vouchers.TariffOf(turn.State, evse)!.Value)!,
                new TariffContent(RandomTariffs.Simple(turn), null),
                new TariffContent(null, RandomTariffs.Ocpi(turn)));
            long cap = turn.Or(
                dice.Mostly(dice.Long(1_000, 50_000), 0, VoucherLimits.CapMax), -1,
                VoucherLimits.CapMax + 1);
            Voucher voucher = new(
                turn.Driver,
                turn.Or(home, evse.Company),
                turn.State.Evses[evse].Published.Location,
                dice.Mostly("America/Bahia", "Europe/Lisbon", "Nowhere"),
                [turn.Or(tariff.Hash(), Digest.Zero)],
                new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(15))),
                new Money(cap, turn.Or(tariff.Currency, Currency.Eur)),
                issuedAt,
                dice.Mostly(
                    Vouchers.ReportBy(turn.State.Rules, issuedAt), turn.In(Turn.HourMs),
                    turn.In(1_000 * Turn.DayMs)));
            ReportCharge report = Vouchers.Report(
                turn.State, Sign(turn, MaybeStanding(turn, voucher)), evse, tariff,
                Periods(turn, start, agoMs), dice.Any<ChargeWitness>(),
                dice.Maybe(3, dice.Digest()));
            turn.Send(evse.Company, Spoil(turn, report with { Most = AnyMost(turn, voucher.Cap) }));
        }
    }

    /// <summary>
    /// Reports a session again with a higher cap and a later deadline. That is a correction after a
    /// revocation, and otherwise an attempt to be paid twice.
    /// </summary>
    public static void ReportAgain(Turn turn)
    {
        foreach (ReportedSession known in PickReport(turn, _ => true))
        {
            ReportCharge report = known.Report;
            Voucher first = report.Voucher.Voucher;
            Voucher raised = Vouchers.Raise(
                first, first.Cap + first.Cap, turn.Now);
            int last = Vouchers.CdrOf(turn.State, first.Leg)!.Session.Attempt;
            turn.Send(first.Owner, Spoil(turn, report with
            {
                Voucher = Sign(turn, raised with { ReportBy = turn.In(30 * Turn.DayMs) }),
                Attempt = Math.Min(turn.Dice.Mostly(last + 1, last), SessionId.AttemptMax),
            }));
        }
    }

    /// <summary>Replaces a CDR in one step, with other periods or another highest amount.
    /// </summary>
    public static void Correct(Turn turn)
    {
        foreach (ReportedSession known in PickReport(turn, each => each.RevokedAt is null)
            .Where(_ => StationMoves.Allows(turn, edition => edition.CorrectsCharges)))
        {
            ReportCharge report = known.Report;
            Timestamp start = report.Periods[0].From;
            ReportedPeriods session = turn.Dice.OneIn(2)
                ? new ReportedPeriods(report.Periods, report.End)
                : Periods(turn, start, Math.Max(1, report.End.UnixMs - start.UnixMs));
            turn.Send(report.Evse.Company, Spoil(turn, report with
            {
                Attempt = Math.Min(report.Attempt + turn.Or(1, 0, 2), SessionId.AttemptMax),
                Periods = session.Periods,
                End = session.End,
                Replaces = turn.Or(true, false),
                Most = AnyMost(turn, turn.State.Cdrs[report.Session].Total),
            }));
        }
    }

    /// <summary>Returns what a CPO asks at most, if it bills less than its tariff gives.</summary>
    public static Money? AnyMost(Turn turn, Money about) =>
        turn.Dice.OneIn(3) && StationMoves.Allows(turn, edition => edition.CorrectsCharges)
            ? new Money(
                turn.Or(turn.Dice.Mostly(about.Amount / 2, 0, about.Amount), -1),
                turn.Or(about.Currency, Currency.Eur))
            : null;

    public static void Revoke(Turn turn)
    {
        foreach (ReportedSession known in PickReport(turn, each => each.RevokedAt is null))
        {
            turn.Send(known.Report.Evse.Company, new RevokeCharge(known.Report.Session));
        }
    }

    /// <summary>Advances the clock to when a voucher expires or its report may leave.</summary>
    public static void ToVoucherEnd(Turn turn)
    {
        foreach (ReportedSession known in PickReport(turn, _ => true))
        {
            Voucher voucher = known.Report.Voucher.Voucher;
            Timestamp end =
                turn.Dice.Of(known.KeepUntil, Vouchers.DeadlineOf(turn.State, voucher));
            turn.AdvanceTo(end.UnixMs + turn.Dice.Of(0, 1));
        }
    }

    private static IEnumerable<ReportedSession> PickReport(
        Turn turn, Func<ReportedSession, bool> fits) => turn.PickOfTrip(
        turn.State.Of(Tables.Reports).Values, each => each.Report.Session.Leg, fits);

    public static ReportedPeriods Periods(Turn turn, Timestamp start, long mostMs)
    {
        Dice dice = turn.Dice;
        int count = dice.Mostly(dice.Int(1, 6), 0, 3 * VoucherLimits.PeriodsMax / 2);
        long stepMs = dice.Mostly(Math.Min(mostMs, Turn.HourMs), mostMs) / Math.Max(1, count);
        long stepWh = dice.Mostly(5_000, 0, LedgerLimits.EnergyWhMax);
        long energyWh = 0;
        return ReportedPeriods.Of(start, Enumerable.Range(1, count).Select(i => new TimedReading(
            new Timestamp(start.UnixMs + (i * stepMs)),
            energyWh += dice.OneIn(3) ? 0 : dice.Long(0, stepWh),
            ChargingMoves.AnyActivity(turn))));
    }

    /// <summary>At times puts the voucher under a standing one, whose total may not last.
    /// </summary>
    private static Voucher MaybeStanding(Turn turn, Voucher voucher)
    {
        if (!turn.Dice.OneIn(3) || !StationMoves.Allows(turn, edition => edition.CorrectsCharges))
        {
            return voucher;
        }

        Money cap = voucher.Cap;
        StandingVoucher standing = new(
            voucher.Home,
            voucher.Owner,
            turn.Or(cap, cap with { Amount = 1 }),
            new Money(turn.Dice.Of(1, 1, 10) * cap.Amount, turn.Or(cap.Currency, Currency.Eur)),
            voucher.Start.From,
            voucher.Start.Until,
            voucher.ReportBy);
        return voucher with { IssuedAt = standing.IssuedAt, Standing = standing };
    }

    private static ReportCharge Spoil(Turn turn, ReportCharge report) => turn.Or(
        report,
        report with { End = report.Periods[0].From },
        report with { End = turn.In(Turn.DayMs) },
        report with { Attempt = SessionId.AttemptMax },
        report with { Content = null },
        report with { Content = new TariffContent(null, null) },
        report with { Content = new TariffContent(RandomTariffs.Simple(turn), null) },
        report with { Periods = [report.Periods[0] with { Activity = Activity.Reserved }] });

    /// <summary>Mostly signs with the eMSP's newest key, and sometimes with its first.</summary>
    private static SignedVoucher Sign(Turn turn, Voucher voucher)
    {
        PublicKey key = turn.Dice.Mostly(
            IdentityKeyHistory.Of(turn.State, voucher.Home)[0], LedgerWorld.KeyOf(voucher.Home));
        return new SignedVoucher(voucher, LedgerWorld.Sign(
            turn.Or(key, LedgerWorld.Key("unknown")), voucher.SignedMessage(turn.State.Network)));
    }
}
