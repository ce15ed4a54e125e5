using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What must hold between sessions, CDRs, disputes, periods and accounts: I1, I2 and I5 to I9.
/// </summary>
internal static class ClearingInvariants
{
    /// <summary>Checks every row; takes time in proportion to the state.</summary>
    public static void Check(LedgerState state)
    {
        ClearingRows rows = ClearingRows.Of(state);
        foreach (Session session in rows.Sessions.Values)
        {
            CheckSession(rows, session);
        }

        foreach (ReportedSession reported in rows.Reports.Values)
        {
            CheckReport(rows, reported);
        }

        foreach (Cdr cdr in rows.Cdrs.Values)
        {
            CheckCdr(rows, cdr, before: null);
        }

        Cdr[] standing = [.. rows.StandingCdrs];
        Dispute[] credits = [.. rows.Disputes.Values.SelectMany(each => each.Parts())];
        foreach (Period period in rows.Periods.Values)
        {
            PeriodInvariants.Check(rows, period);
            if (!MayHaveLeft(state, period))
            {
                Claim[] settled =
                [
                    .. Claims(standing, rows.BrokenLegs.Values, credits, period.Number),
                ];
                PeriodInvariants.CheckNetting(period, [], settled);
                PeriodInvariants.CheckGross(state.Of(Tables.GrossDebts), period, settled);
            }
        }

        foreach (BrokenLeg broken in rows.BrokenLegs.Values)
        {
            BrokenLegInvariants.Check(rows, broken, before: null);
        }

        foreach (Dispute dispute in rows.Disputes.Values)
        {
            DisputeInvariants.Check(rows, dispute);
        }

        CheckNoOverlap(rows);
        CheckAccounts(rows.Accounts.Select(row => (row.Key, row.Value, 1)));
        CheckBalances(rows, DueCdrs.Claims(ArchivedDue.Of(state.Rows)));
        DueInvariants.Check(state);
        DebtInvariants.Check(state);
        Invariant.Require(
            rows.AcceptedCdrs.Keys.All(id => rows.Cdrs[id].State == CdrState.Accepted)
                && rows.Periods.Values.Count(period => period.State == PeriodState.Open) == 1,
            "accepted CDRs are indexed, and one period is open");
    }

    /// <summary>Checks the rows that the block changed.</summary>
    public static void CheckChanged(Working state)
    {
        ClearingRows rows = ClearingRows.Of(state);
        foreach (Session session in Changed(state.Sessions))
        {
            CheckSession(rows, session);
        }

        foreach (ReportedSession reported in Changed(state.Of(Tables.Reports)))
        {
            CheckReport(rows, reported);
        }

        ImmutableArray<Cdr> cdrs = Changed(state.Cdrs);
        foreach (Cdr cdr in cdrs)
        {
            CheckCdr(rows, cdr, Before(state, cdr));
        }

        foreach (Period period in Changed(state.Periods))
        {
            PeriodInvariants.Check(rows, period);
        }

        ImmutableArray<BrokenLeg> broken = Changed(state.Of(Tables.BrokenLegs));
        foreach (BrokenLeg each in broken)
        {
            BrokenLegInvariants.Check(rows, each, Before(state, each));
        }

        ImmutableArray<Dispute> disputes = Changed(state.Of(Tables.Disputes));
        foreach (Dispute dispute in disputes)
        {
            DisputeInvariants.Check(rows, dispute);
        }

        // What a block settles for a period never changes again.
        cdrs = cdrs.RemoveAll(each => Before(state, each)?.SettledIn is not null);
        broken = broken.RemoveAll(each => Before(state, each)?.SettledIn is not null);
        disputes = [.. disputes.SelectMany(each => NewParts(state, each))];
        SortedDictionary<int, Claim[]> cutOff = DueInvariants.CheckChanged(state);
        foreach (int number in cdrs.Select(cdr => cdr.SettledIn)
            .Concat(broken.Select(each => each.SettledIn))
            .Concat(disputes.Select(dispute => dispute.SettledIn)).OfType<int>()
            .Union(cutOff.Keys))
        {
            PeriodInvariants.CheckNetting(
                rows.Periods[number],
                state.Parent.Periods.TryGetValue(number, out Period? before)
                    ? before.Positions
                    : [],
                Claims(cdrs, broken, disputes, number)
                    .Concat(cutOff.GetValueOrDefault(number, [])));
        }

        CheckChangedAccounts(state);
    }

    /// <summary>Lists the claims of a dispute that were not netted before this block.</summary>
    private static IEnumerable<Dispute> NewParts(Working state, Dispute dispute) =>
        Before(state, dispute) is { } before
            ? dispute.Parts().ExceptBy(before.Parts().Select(x => x.SettledIn), x => x.SettledIn)
            : dispute.Parts();

    // A restored row counts as if it had been in the state before the block.
    private static Cdr? Before(Working state, Cdr cdr) =>
        state.Restored.TryGetValue(cdr.Session.Leg.Trip, out ArchivedRecord? record)
            ? record.Cdrs.FirstOrDefault(each => each.Session == cdr.Session)
            : state.Parent.Cdrs.Find(cdr.Session);

    private static BrokenLeg? Before(Working state, BrokenLeg broken) =>
        state.Restored.TryGetValue(broken.Leg.Trip, out ArchivedRecord? record)
            ? record.Broken.FirstOrDefault(each => each.Leg == broken.Leg)
            : state.Parent.Of(Tables.BrokenLegs).Find(broken.Leg);

    private static Dispute? Before(Working state, Dispute dispute) =>
        state.Restored.TryGetValue(dispute.Session.Leg.Trip, out ArchivedRecord? record)
            ? record.Disputes.FirstOrDefault(each => each.Session == dispute.Session)
            : state.Parent.Of(Tables.Disputes).Find(dispute.Session);

    private static void CheckChangedAccounts(Working state)
    {
        RowChange<AccountId, Account>[] accounts = state.Accounts.Changes;
        if (accounts.Length > 0)
        {
            CheckAccounts(
                accounts.Where(row => row.IsNow).Select(row => (row.Key, row.Now!, 1)).Concat(
                    accounts.Where(row => row.Was).Select(row => (row.Key, row.Before!, -1))));
        }
    }

    private static ImmutableArray<TValue> Changed<TKey, TValue>(WorkingTable<TKey, TValue> table)
        where TKey : notnull => table.Changes.Length == 0
        ? []
        : [.. table.Changes.Where(row => row.IsNow).Select(row => row.Now!)];

    /// <summary>Whether claims that the period settled, or it itself, may have left.</summary>
    private static bool MayHaveLeft(LedgerState state, Period period) =>
        Archive.NewestBatch(state) > 0 || (state.Edition.LetsGoOfWhatEnded
            && period.Until is { } until
            && until.UnixMs + LedgerLimits.EndedStaysMs <= state.Time.UnixMs);

    private static void CheckSession(ClearingRows rows, Session session)
    {
        SessionId id = session.Id;
        Leg leg = rows.Trips[id.Leg.Trip].Legs[id.Leg.Number - 1];
        Invariant.Require(
            session.Evse == leg.Request.Evse
                && session.Home == rows.Trips[id.Leg.Trip].Home
                && (leg.Attempt == id.Attempt || session.Backend?.RevokedAt is not null)
                && (leg.ReportBy is null) == (session.Backend is null)
                && leg.State == (session.State == SessionState.Active
                    ? LegState.Charging
                    : LegState.Fulfilled),
            $"I6 session {id} belongs to its leg");
        Invariant.Require(
            session.LastAt >= session.Start.At
                && session.EnergyWh is >= 0 and <= LedgerLimits.EnergyWhMax,
            $"I6 session {id} goes forward");
        bool isPriced = session.State == SessionState.Completed
            && session.LastAt > session.Start.At;
        Invariant.Require(
            rows.Cdrs.ContainsKey(id) == isPriced, $"I6 completed session {id} has its CDR");
        DeadlineSubject silence = new(DeadlineKind.SessionSilence, id.ToString());
        Invariant.Require(
            rows.Deadlines.ContainsKey(silence) == (session.State == SessionState.Active),
            $"session {id} ends by silence only while it is active");
        if (session.Backend is { } backend)
        {
            CheckBackendSession(rows, session, backend);
            return;
        }

        Invariant.Require(
            session.State == SessionState.Completed
                || (rows.NewestSessions.TryGetValue(session.Evse, out SessionId newest)
                    && newest == id),
            $"I6 only the newest session of {session.Evse} is active");
    }

    private static void CheckBackendSession(
        ClearingRows rows, Session session, BackendSession backend)
    {
        SessionId id = session.Id;
        Invariant.Require(
            backend.IsReported == rows.Cdrs.ContainsKey(id)
                && backend.Periods.Sum(each => each.EnergyWh) == session.EnergyWh,
            $"I6 session {id} has its CDR and its energy from its report");
        Invariant.Require(
            id.Attempt == 1
                || !rows.Sessions.TryGetValue(id with { Attempt = id.Attempt - 1 }, out var earlier)
                || earlier.Backend?.RevokedAt is not null,
            $"I6 session {id} is reported again only after a revocation");
        CheckRevocation(rows, id, backend.RevokedAt);
    }

    private static void CheckReport(ClearingRows rows, ReportedSession reported)
    {
        SessionId id = reported.Report.Session;
        Invariant.Require(rows.Cdrs.ContainsKey(id), $"I6 reported session {id} has its CDR");
        Invariant.Require(
            id.Attempt == 1
                || (rows.Reports.TryGetValue(id with { Attempt = id.Attempt - 1 }, out var earlier)
                    && earlier.RevokedAt is not null),
            $"I6 session {id} is reported again only after a revocation");
        CheckRevocation(rows, id, reported.RevokedAt);
    }

    private static void CheckRevocation(ClearingRows rows, SessionId id, Timestamp? revokedAt) =>
        Invariant.Require(
            revokedAt is null
                || !Books.Moves(rows.Cdrs[id])
                || (rows.Disputes.TryGetValue(id, out Dispute? credit)
                    && credit is { State: DisputeState.Credited, Admitted.Amount: 0 }),
            $"I8 revoked session {id} is credited in full");

    /// <summary>Returns the most that the eMSP agreed to pay for a CDR.</summary>
    private static Money CapOf(ClearingRows rows, Cdr cdr)
    {
        LegId leg = cdr.Session.Leg;
        return cdr.Voucher is null
            ? CdrRules.MostOf(rows.Trips[leg.Trip].Legs[leg.Number - 1].Request, cdr.IdlePermille)
            : rows.Reports[cdr.Session].Report.Voucher.Voucher.Cap;
    }

    private static void CheckCdr(ClearingRows rows, Cdr cdr, Cdr? before)
    {
        Invariant.Require(
            cdr.Voucher is null
                ? rows.Sessions.ContainsKey(cdr.Session)
                : rows.Reports.ContainsKey(cdr.Session),
            $"I6 CDR {cdr.Session} has its session");

        // Pricing is costly, so a CDR that only moved to another state is not priced again.
        Invariant.Require(
            (before is not null && CdrCheck.InStateOf(before, cdr) == cdr)
                || CdrCheck.Recomputes(rows, cdr),
            $"I7 CDR {cdr.Session} recomputes");
        Invariant.Require(
            cdr.Total.Amount >= 0 && cdr.DriverTotal.Amount <= CapOf(rows, cdr).Amount,
            $"I7 CDR {cdr.Session} honours the price cap");
        bool isAccepted = cdr.State is CdrState.Accepted or CdrState.Settled;
        Invariant.Require(
            (isAccepted || (cdr.AcknowledgedAt is null) == (cdr.State == CdrState.Issued))
                && (cdr.SettledIn is not null) == (cdr.State == CdrState.Settled),
            $"I5 CDR {cdr.Session} tells its state");
        Invariant.Require(
            cdr.SettledIn is not { } number
                || (rows.Periods.TryGetValue(number, out Period? period)
                    && period.State != PeriodState.Open),
            $"I5 CDR {cdr.Session} is settled in a closed period");
        Invariant.Require(
            cdr.DueIn is not { } due
                || (cdr.State == CdrState.Accepted && rows.Periods.ContainsKey(due)),
            $"I5 CDR {cdr.Session} names a period only when it is accepted");
        bool isUndated = rows.UndatedCdrs.ContainsKey(cdr.Session);
        Invariant.Require(
            rows.AcceptedCdrs.ContainsKey(cdr.Session)
                    == (cdr is { State: CdrState.Accepted, DueIn: null })
                && rows.Deadlines.ContainsKey(
                    new DeadlineSubject(DeadlineKind.CdrSilence, cdr.Session.ToString()))
                    == (cdr.State is CdrState.Issued or CdrState.Acknowledged && !isUndated)
                && (!isUndated || cdr.State == CdrState.Issued),
            $"I5 CDR {cdr.Session} waits where its state says");
        Invariant.Require(
            cdr.State is not (CdrState.Disputed or CdrState.Credited)
                || rows.Disputes.ContainsKey(cdr.Session),
            $"I8 CDR {cdr.Session} is credited after a dispute alone");
    }

    private static IEnumerable<Claim> Claims(
        IEnumerable<Cdr> cdrs,
        IEnumerable<BrokenLeg> broken,
        IEnumerable<Dispute> disputes,
        int period) =>
        cdrs.Where(cdr => cdr.SettledIn == period).Select(PeriodRules.ClaimOf)
            .Concat(broken.Where(each => each.SettledIn == period).Select(PeriodRules.ClaimOf))
            .Concat(disputes.Where(each => each.SettledIn == period).Select(PeriodRules.ClaimOf));

    private static void CheckNoOverlap(ClearingRows rows)
    {
        foreach (IGrouping<EvseId, Session> evse in rows.Sessions.Values
            .Where(x => x.Backend is null).GroupBy(x => x.Evse))
        {
            Session[] sessions = [.. evse.OrderBy(x => x.Start.At).ThenBy(x => x.LastAt)];
            for (int i = 1; i < sessions.Length; i++)
            {
                Invariant.Require(
                    sessions[i - 1].LastAt <= sessions[i].Start.At
                        && sessions[i - 1].State == SessionState.Completed,
                    $"I6 sessions of {evse.Key} never overlap");
            }
        }
    }

    private static void CheckAccounts(
        IEnumerable<(AccountId Id, Account Account, int Sign)> accounts)
    {
        foreach (var currency in accounts.GroupBy(account => account.Id.Currency))
        {
            Int128 debits = Int128.Zero;
            Int128 credits = Int128.Zero;
            foreach ((_, Account account, int sign) in currency)
            {
                debits += sign * account.Debits;
                credits += sign * account.Credits;
            }

            Invariant.Require(debits == credits, $"I1 debits equal credits in {currency.Key}");
        }
    }

    private static IEnumerable<(Claim, AccountKind)> ReleasedFromSuspense(ClearingRows rows) =>
        from each in rows.Disputes.Values
        where each is { Suspends: true, Undisputed: not null }
        let released = new Claim(each.Creditor, each.Debtor, each.Undisputed!.Value)
        select (released, AccountKind.Suspense);

    /// <summary>Every balance is the sum of what the CDRs and payments in that stage say.</summary>
    private static void CheckBalances(ClearingRows rows, IEnumerable<Claim> archived)
    {
        SortedDictionary<AccountId, long> expected = [];
        foreach (Cdr cdr in rows.StandingCdrs.Where(
            cdr => cdr.State is not (CdrState.Settled or CdrState.Credited)))
        {
            AccountKind kind = cdr.State == CdrState.Accepted
                ? AccountKind.Clearing
                : AccountKind.Suspense;
            Add(cdr.Owner, kind, cdr.Total);
            Add(cdr.Home, kind, -cdr.Total);
        }

        foreach ((Claim claim, AccountKind kind) in rows.BrokenLegs.Values
            .Where(each => each.IsOwed)
            .Select(each => (
                each.Claim, each.IsOpen ? AccountKind.Clearing : AccountKind.Suspense))
            .Concat(rows.Disputes.Values.Where(each => each.AwaitsNetting)
                .Select(each => (each.Claim, AccountKind.Clearing)))
            .Concat(archived.Select(each => (each, AccountKind.Clearing)))
            .Concat(ReleasedFromSuspense(rows)))
        {
            Add(claim.Creditor, kind, claim.Amount);
            Add(claim.Debtor, kind, -claim.Amount);
        }

        foreach (Position netted in rows.Periods.Values
            .Where(period => period.State == PeriodState.CutOff)
            .SelectMany(period => period.Positions))
        {
            Add(netted.Company, AccountKind.Clearing, netted.Net);
        }

        foreach (Payment payment in rows.Periods.Values
            .Where(period => period.State != PeriodState.CutOff)
            .SelectMany(period => period.Payments)
            .Where(payment => payment.State != PaymentState.Returned))
        {
            AccountKind kind = Books.KindOf(payment);
            Add(payment.To, kind, payment.Amount);
            Add(payment.From, kind, -payment.Amount);
        }

        // What was paid in periods that have left the state stands in the accounts alone. One that
        // is never paid stays, and newer ones leave before it.
        bool isWhole = rows.Periods.Count == rows.Periods.Keys.Max();
        foreach (AccountId id in rows.Accounts.Keys.Concat(expected.Keys)
            .Where(id => isWhole || !Books.IsFinal(id.Kind)))
        {
            Invariant.Require(
                Books.BalanceOf(rows.Accounts, id) == expected.GetValueOrDefault(id),
                $"I9 the {id.Kind} account of {id.Company} holds what is in that stage");
        }

        void Add(CompanyId company, AccountKind kind, Money amount)
        {
            AccountId id = Books.Of(company, kind, amount);
            expected[id] = expected.GetValueOrDefault(id) + amount.Amount;
        }
    }
}
