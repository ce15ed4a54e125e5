using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves of a member that wants others to pay, and the votes against it.</summary>
internal static class SelfishMoves
{
    public static void StopResponding(Turn turn) => turn.Market.IsOffDuty = true;

    public static void Resume(Turn turn) => turn.Market.IsOffDuty = false;

    /// <summary>Bills one kWh at a price that fills the network's credit limit.</summary>
    public static void BillAMillion(Turn turn)
    {
        long price = Math.Min(turn.State.Rules.CreditLimit, 100_000_000);
        CompanyId victim = turn.Cast(Role.Victim);
        if (SaleMoves.Begin(turn, victim, turn.Selfish, 1, price) is { } sale)
        {
            sale.Fair = turn.Dice.Of(price, 200);
            SaleMoves.Bill(turn);
        }
    }

    /// <summary>Reports more energy than an EVSE can deliver, in about as many CDRs as a flood.
    /// </summary>
    public static void Overbill(Turn turn)
    {
        for (int count = turn.Dice.Int(19, 24); count > 0; count--)
        {
            if (SaleMoves.Begin(turn, turn.Cast(Role.Victim), turn.Selfish, 200) is { } sale)
            {
                (sale.Fair, sale.IsReported) = (0, true);
                turn.Send(turn.Selfish, SaleMoves.ReportOf(turn, sale) with
                {
                    End = new Timestamp(sale.Time.From.UnixMs + 500),
                });
            }
        }
    }

    /// <summary>Answers a late request for a voucher with a cap of 0.01, if the CPO has to ask.
    /// </summary>
    public static void LowerCap(Turn turn)
    {
        foreach (Sale sale in SaleMoves.Of(turn).Where(
            each => each is { IsReported: false, Voucher.Voucher.Standing: null }))
        {
            Voucher voucher = sale.Voucher.Voucher;
            turn.Market.Sales[sale.Leg] = sale with
            {
                Voucher = SaleMoves.Sign(turn, voucher with { Cap = new Money(1, Currency.Brl) }),
            };
        }
    }

    /// <summary>Bills an offline session by a tariff that did not apply at its start.</summary>
    public static void RaiseTariff(Turn turn)
    {
        foreach (Sale sale in SaleMoves.Of(turn).Where(each => !each.IsReported))
        {
            TariffContent higher = new(SaleMoves.PerKwh(1_000), null);
            Voucher voucher = sale.Voucher.Voucher with { Tariffs = [higher.Hash()] };
            turn.Market.Sales[sale.Leg] =
                sale with { Tariff = higher, Voucher = sale.Voucher with { Voucher = voucher } };
        }
    }

    /// <summary>Sends more transactions than a former member gets into one block.</summary>
    public static void Flood(Turn turn) => turn.Sent.AddRange(
        from number in Enumerable.Range(1, 2 * LedgerLimits.FormerMemberTransactionsMax)
        select (turn.Selfish, (Body)new DenyPayment(1, number, Digest.Zero)));

    /// <summary>Disputes the subject's CDRs, which are all correct.</summary>
    public static Move Dispute(Func<long, long> admitted) => turn =>
    {
        foreach (Sale sale in SaleMoves.Of(turn).Where(x => x.Home == turn.Selfish && x.IsReported))
        {
            SessionId id = Vouchers.CdrOf(turn.State, sale.Leg)?.Session ?? new(sale.Leg, 1);
            bool isInTime = turn.Market.RunningMs(sale.Time.From, turn.Now) < 7 * Turn.DayMs
                && !turn.State.Of(Tables.Disputes).ContainsKey(id);
            turn.Insist(isInTime ? Guarantee.Outages : null, turn.Selfish, new DisputeCdr(
                id, DisputeReason.LessTime, Digest.Zero, new(admitted(sale.Fair), Currency.Brl)));
        }
    };

    public static Move DropDisputes(int kept) => turn => turn.Sent.AddRange(
        OpenDisputes(turn).Where(each => each.Debtor == turn.Selfish).Skip(kept)
            .Select(each => (turn.Selfish, (Body)new WithdrawDispute(each.Session))));

    public static void UpholdAll(Turn turn) => turn.Sent.AddRange(
        OpenDisputes(turn).Where(each => each.Creditor == turn.Selfish)
            .Select(each => (turn.Selfish, (Body)new UpholdCdr(each.Session, Digest.Zero))));

    public static void ToLastMinute(Turn turn) =>
        turn.AdvanceTo(turn.In(turn.State.Rules.AcceptanceMs - Turn.MinuteMs).UnixMs);

    public static void ReportFalsely(Turn turn) => ForOwnDebts(
        turn, (period, number) => new ReportPayment(period, number, turn.Dice.Digest()));

    /// <summary>Really pays some of the selfish member's debts, to favor their creditors.</summary>
    public static void PaySome(Turn turn) => ForOwnDebts(turn, (period, number) =>
        turn.Dice.OneIn(2) ? new ReportPayment(period, number, Market.Transfer) : null);

    /// <summary>Denies the transfers that it received, if somebody can judge that.</summary>
    public static void DenyFalsely(Turn turn) => turn.Sent.AddRange(
        from period in turn.State.Periods.Values
        from payment in period.Payments
        where payment.IsOpen && payment.To == turn.Selfish
        where turn.State.Members.Keys.Except([payment.From, payment.To]).Any()
        select (turn.Selfish, (Body)new DenyPayment(period.Number, payment.Number, Digest.Zero)));

    public static void WithdrawReports(Turn turn) =>
        ForOwnDebts(turn, (period, number) => new WithdrawPaymentReport(period, number));

    /// <summary>Acts as a thief of the selfish member's key, who gives its claims away.</summary>
    public static void GiveAway(Turn turn)
    {
        turn.Sent.AddRange(
            from sale in SaleMoves.Of(turn)
            let cdr = Vouchers.CdrOf(turn.State, sale.Leg)
            where cdr?.Owner == turn.Selfish
            select (turn.Selfish, (Body)new RevokeCharge(cdr.Session)));
        turn.Sent.AddRange(
            from period in turn.State.Periods.Values
            from payment in period.Payments
            where payment.IsOpen && payment.To == turn.Selfish
            select (turn.Selfish, (Body)new ConfirmPayment(
                period.Number, payment.Number, Digest.Zero)));
    }

    /// <summary>Announces the TLS key of a candidate as the selfish member's own.</summary>
    public static void TakeTlsKey(Turn turn) => turn.Sent.AddRange(
        from proposal in turn.State.Proposals.Values
        where proposal.Change is MemberChange.Admit
        select (turn.Selfish, (Body)new RotateKey(
            new KeyChange.TlsKey(proposal.Change.Joining!.Member.TlsKeyHash))));

    public static void ProposeNewcomer(Turn turn)
    {
        foreach (CompanyId company in History.Companies.Except(turn.State.Members.Keys)
            .Except(turn.State.Parties.Keys).Take(1))
        {
            turn.Send(
                turn.Cast(Role.Victim),
                new ProposeMember(new MemberChange.Admit(LedgerWorld.Newcomer(company))));
        }
    }

    /// <summary>Proposes a suspension or a removal, if that leaves enough members to judge.
    /// </summary>
    public static Move Expel(Role role, bool suspends) => turn =>
    {
        CompanyId company = turn.Cast(role);
        if (turn.State.Members.Count > 3 && turn.State.Members.ContainsKey(company))
        {
            turn.Send(turn.State.Members.Keys.First(each => each != company), new ProposeMember(
                suspends
                    ? new MemberChange.Suspend(company, "stolen key")
                    : new MemberChange.Remove(company, "bankrupt")));
        }
    };

    public static void ApproveChanges(Turn turn) => turn.Sent.AddRange(
        from proposal in turn.State.Proposals
        where proposal.Value.Change is not MemberChange.Rotate
        from member in turn.State.Members.Keys
        select (member, (Body)new VoteMember(proposal.Key, true)));

    /// <summary>Lets all members vote for a report time.</summary>
    public static Move SetReportTime(long? ms) => turn =>
        MemberMoves.Agree(turn, turn.State.Rules with { ReportMs = ms });

    private static IEnumerable<Dispute> OpenDisputes(Turn turn) =>
        turn.State.Of(Tables.Disputes).Values.Where(each => each.IsOpen);

    private static void ForOwnDebts(Turn turn, Func<int, int, Body?> make) => turn.Sent.AddRange(
        from period in turn.State.Periods.Values
        from payment in period.Payments
        where payment.IsOpen && payment.From == turn.Selfish
        where payment.ReferenceHash != Market.Transfer
        let body = make(period.Number, payment.Number)
        where body is not null
        select (turn.Selfish, body));
}
