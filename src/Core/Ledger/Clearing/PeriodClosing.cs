using System.Collections.Immutable;
using System.Globalization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A period was cut off with more charges than one block can net. Netting continues in the
/// following blocks.
/// </summary>
public sealed record PeriodCutOff(int Period) : Effect
{
    public static new Codec<PeriodCutOff> Codec { get; } = RecordCodec<PeriodCutOff>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax));
}

/// <summary>
/// The end of a period. Its cut-off is the block that closes it, and the next period opens there.
/// The CDRs that name it are netted at once, by their sums. Penalties, credits and other CDRs are
/// marked one by one, in so many blocks that none of them is long.
/// </summary>
internal static class PeriodClosing
{
    /// <summary>Steps of work for netting one claim, including its invariants.</summary>
    private const int ClaimSteps = 4;

    /// <summary>Steps of work for encoding and checking one position or payment.</summary>
    private const int PeriodLineSteps = 2;

    /// <summary>Writes a period and counts the work, which grows with its size.</summary>
    public static void Put(Working state, Period period)
    {
        state.Work.Add(PeriodLineSteps * (period.Positions.Length + period.Payments.Length));
        UnpaidPeriods.Update(state, period);
        state.Periods.Put(period.Number, period);
    }

    public static void Begin(Working state, Period open)
    {
        PeriodSchedule.Forget(state);
        state.Periods.Put(
            open.Number + 1,
            new Period(open.Number + 1, PeriodState.Open, state.Time, null, [], []));
        state.Of(Tables.OpenPeriod).Put(Tables.OnlyRow, open.Number + 1);
        Period cut = open with { State = PeriodState.CutOff, Until = state.Time };
        GoOn(state, Net(state, cut, DueCdrs.Take(state)));
    }

    /// <summary>The next step of a period that was cut off.</summary>
    public static void GoOn(Working state, int number) => GoOn(state, state.Periods.Get(number));

    // Each step tells of itself: a block without entries is never decided.
    private static void GoOn(Working state, Period cut)
    {
        if (!Step(state, cut))
        {
            state.Emit(new PeriodCutOff(cut.Number));
        }
    }

    /// <summary>Why its payments, and the next period, have to wait; null when they need not.
    /// </summary>
    public static Outcome? RefuseWhileNetted(Working state, int number) =>
        state.Periods.TryGet(number, out Period? period) && period.State == PeriodState.CutOff
            ? Outcome.Refused(ReasonCode.PeriodStillNetted, number)
            : null;

    /// <summary>
    /// Rejects a change that the remaining steps of a netting would see, but the earlier ones did
    /// not. The period could otherwise net a CDR without its refund, or a refund without its debt.
    /// </summary>
    public static Outcome? RefuseBetweenSteps(Working state) => state.Edition.CorrectsCharges
        ? RefuseWhileNetted(state, DueCdrs.OpenNumber(state) - 1)
        : null;

    public static string IdOf(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Nets as much as one block may; whether that was all.</summary>
    private static bool Step(Working state, Period period)
    {
        (period, bool continues) = state.Edition.CorrectsCharges
            ? NetInOrder(state, period)
            : NetTogether(state, period);
        if (continues)
        {
            Put(state, period);
            Deadlines.Set(
                state, DeadlineKind.PeriodNetting, IdOf(period.Number), state.Time);
            return false;
        }

        DirectSettlement direct = new(state, period);
        ImmutableArray<Payment> payments = direct.Plan();
        if (payments != period.Payments)
        {
            Replace(state, period.Payments, payments.RemoveAll(each => !each.IsOpen));
        }

        Finish(state, period with
        {
            State = payments.Any(each => each.IsOpen) ? PeriodState.Closed : PeriodState.Final,
            Payments = payments,
        });
        direct.Book();
        return true;
    }

    /// <summary>The period with these claims too; they are owed as its payments now.</summary>
    private static Period Net(Working state, Period period, IEnumerable<Claim> all)
    {
        ImmutableArray<Claim> claims = [.. Netting.WithPosition(state.Edition, all)];
        if (claims.IsEmpty)
        {
            return period;
        }

        state.Work.Add(ClaimSteps * (claims.Length + period.Positions.Length));
        ImmutableArray<Position> positions = Netting.Positions(claims, period.Positions);
        ImmutableArray<Payment> payments = Netting.Payments(positions);
        Debts.Remove(state, claims);
        Replace(state, period.Payments, payments);
        if (state.Edition.ReturnsLosses)
        {
            GrossDebts.Add(state, period.Number, claims);
        }

        return period with { Positions = positions, Payments = payments };
    }

    /// <summary>
    /// Nets credits only after all CDRs, so that no refund is netted without its replacement. For
    /// the same reason, a step never ends between two credits of one leg.
    /// </summary>
    private static (Period Netted, bool Continues) NetInOrder(Working state, Period period)
    {
        int room = ClearingLimits.NettingStepMax;
        NettingScan credits = NettingScan.OfCredits(state);
        if (!credits.Resumes)
        {
            NettingScan cdrs = NettingScan.OfCdrs(state);
            (period, room) = NetWaiting(
                state, period, room, cdrs.Keys().Select(id => id.Session!.Value),
                Scan(state, Tables.OpenPenalties), []);
            bool hasMoreCdrs = room == 0 || cdrs.HasMore;
            cdrs.Save(hasMoreCdrs);
            if (hasMoreCdrs)
            {
                return (period, true);
            }
        }

        (period, room) = NetWaiting(state, period, room, [], [], credits.Keys());
        bool hasMoreCredits = room <= 0 || credits.HasMore;
        credits.Save(hasMoreCredits);
        return (period, hasMoreCredits);
    }

    private static (Period Netted, bool Continues) NetTogether(Working state, Period period)
    {
        int room = state.Edition switch
        {
            { BoundsWork: true } => ClearingLimits.NettingStepMax,
            { NetsInSteps: true } => LedgerLimits.NettingStepMax,
            _ => LedgerLimits.PeriodCdrsMax,
        };
        (period, room) = NetWaiting(
            state, period, room, Scan(state, Tables.AcceptedCdrs),
            Scan(state, Tables.OpenPenalties), Scan(state, Tables.OpenCredits));
        return (period, state.Edition.NetsInSteps && room == 0);
    }

    /// <summary>Nets the claims that are due and fit, and returns the room that is left.</summary>
    private static (Period Netted, int Room) NetWaiting(
        Working state, Period period, int room, IEnumerable<SessionId> cdrs,
        IEnumerable<LegId> penalties, IEnumerable<ChargeId> credits)
    {
        Timestamp until = period.Until!.Value;
        PeriodContent content = PeriodContent.Take(
            new PeriodRoom(state.Edition, room, period.Positions),
            cdrs.Select(state.Cdrs.Get)
                .Where(cdr => cdr.AcceptedAt is not { } at || at <= until)
                .Where(cdr => !Replacements.IsHeld(state, cdr.Session)),
            penalties.Select(state.Of(Tables.BrokenLegs).Get)
                .Where(broken => broken.OpenSince <= until),
            credits.Select(state.Of(Tables.Disputes).Get)
                .Where(credited => DueCredits.IsDue(state, credited, period)));
        Settle(state, period.Number, content);
        return (Net(state, period, content.Claims), room - content.Count);
    }

    private static IEnumerable<TKey> Scan<TKey>(Working state, Table<TKey, bool> waiting)
        where TKey : notnull
    {
        int most = state.Edition.BoundsWork ? ClearingLimits.NettingScanMax : int.MaxValue;
        foreach (TKey key in state.Of(waiting).Rows.Keys.Take(most))
        {
            state.Work.Add(1);
            yield return key;
        }
    }

    private static void Finish(Working state, Period closed)
    {
        Put(state, closed);
        PaymentWindow.Open(state, closed);
        state.Emit(new PeriodClosed(closed));
        ImmutableArray<Posting> postings =
            [.. closed.Positions.Where(x => x.Net.Amount != 0).Select(Instruct)];
        if (!postings.IsEmpty)
        {
            state.Post(postings);
        }

        if (closed.State == PeriodState.Final)
        {
            GrossDebts.Forget(state, closed);
            state.Emit(new PeriodFinal(closed.Number));
        }
    }

    private static void Settle(Working state, int period, PeriodContent content)
    {
        foreach (Cdr cdr in content.Cdrs)
        {
            state.Cdrs.Put(cdr.Session, cdr with { State = CdrState.Settled, SettledIn = period });
            state.Of(Tables.AcceptedCdrs).Remove(cdr.Session);
        }

        foreach (BrokenLeg broken in content.Penalties)
        {
            state.Of(Tables.BrokenLegs).Put(broken.Leg, broken with { SettledIn = period });
            state.Of(Tables.OpenPenalties).Remove(broken.Leg);
        }

        foreach (Dispute credited in content.Credits)
        {
            DisputeBooks.Settle(state, credited, period);
        }
    }

    // What is owed for the period so far takes the place of what its claims came to.
    private static void Replace(
        Working state, ImmutableArray<Payment> before, ImmutableArray<Payment> now)
    {
        foreach (Payment payment in before)
        {
            Debts.Remove(state, Debts.OfPayment(payment));
        }

        foreach (Payment payment in now)
        {
            Debts.Add(state, Debts.OfPayment(payment));
        }
    }

    // The net position leaves the clearing account, whose balance was made of what is netted.
    private static Posting Instruct(Position position)
    {
        AccountId clearing = Books.Of(position.Company, AccountKind.Clearing, position.Net);
        AccountId settlement = Books.Of(position.Company, AccountKind.Settlement, position.Net);
        return position.Net.Amount > 0
            ? new Posting(settlement, clearing, position.Net)
            : new Posting(clearing, settlement, -position.Net);
    }
}
