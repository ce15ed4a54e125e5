using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>
/// Keeps the Session and CDR objects of backends equal to the ledger. It compares a session as a
/// whole, and derives every ID from the ledger. So a comparison can be repeated or missed: the next
/// one adds exactly the CDRs that are lacking.
/// </summary>
internal sealed class SessionFollower(
    OcpiContext context, FeedDirectory directory, EmspService emsp, SignedValueService signedValues,
    Func<HistoryView> readHistory, Func<Digest, CpoSession?> findOwn)
{
    /// <summary>The problem of a CDR for which the node cannot write an OCPI object.</summary>
    public const string UnmatchedProblem = "cdr-unmatched";

    /// <summary>The problem of a CDR whose ID a lost one may have had.</summary>
    public const string RestoredProblem = "cdr-after-restore";

    private volatile Task _stored = Task.CompletedTask;

    /// <summary>Completes when every object with a past <c>last_updated</c> can be read.</summary>
    public Task Stored => _stored;

    public async Task RunAsync(CancellationToken ct)
    {
        bool isNoted = false;
        await context.Work.RunAsync("sessions and CDRs", FollowAsync, ct);

        async Task<Due> FollowAsync(CancellationToken stop)
        {
            await (isNoted ? Task.CompletedTask : emsp.Backends.NoteAllAsync(stop));
            isNoted = true;
            Task written = emsp.Backends.Written;
            return await StepAsync() is { } pause ? Due.In(pause).Or(written) : Due.Now;
        }
    }

    /// <summary>Compares the next sessions. If there are none, returns the time until one is due.
    /// </summary>
    public async Task<TimeSpan?> StepAsync()
    {
        const int Most = EmspModuleLimits.SessionsPerWriteMax;
        long now = context.Clock.NowMs();
        (long cursor, long next, List<LegId> due) = context.Database.Read(db => (
            db.Number("SELECT change FROM emsp_cursor"),
            db.Number("SELECT ifnull(min(due), ?1) FROM emsp_sessions", long.MaxValue),
            db.Select(
                "SELECT leg FROM emsp_sessions WHERE due <= ?1 LIMIT ?2",
                row => LegId.Parse(row.GetString(0)), now, Most)));
        List<(long Change, LegId Leg)> changed = emsp.Backends.ChangedAfter(cursor, Most);
        if (changed.Count + due.Count == 0)
        {
            if (context.Database.Read(SessionTables.LacksKeys))
            {
                await context.Database.WriteAsync(db => SessionTables.AddKeys(db, Most));
                return null;
            }

            return TimeSpan.FromMilliseconds(
                Math.Min(next - now, OcpiLimits.RetryMax.TotalMilliseconds));
        }

        TaskCompletionSource stored = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _stored = stored.Task;
        try
        {
            Action<SqliteConnection>[] updates =
                [.. changed.Select(each => each.Leg).Union(due).Select(TryCompare)];
            await context.Database.WriteAsync(db =>
            {
                Array.ForEach(updates, update => update(db));
                db.Execute(
                    "UPDATE emsp_cursor SET change = ?1",
                    changed.Count > 0 ? changed[^1].Change : cursor);
            });
            return null;
        }
        finally
        {
            stored.SetResult();
        }
    }

    /// <summary>Returns whether the CPO can no longer report an ad hoc session. The time of the
    /// state counts, because this node may be behind.</summary>
    private static bool HasExpired(LedgerState state, DriverSession session) =>
        session.Voucher is { } signed && state.Time > Vouchers.DeadlineOf(state, signed.Voucher);

    private static string StatusOf(LedgerState state, DriverSession session)
    {
        LegState? leg = session.Voucher is null
            ? state.Trips.GetValueOrDefault(session.Leg.Trip)?.Legs[session.Leg.Number - 1].State
            : null;
        if (session.HasEnded || leg == LegState.Fulfilled)
        {
            return "COMPLETED";
        }

        bool mayRun = session.Voucher is null
            ? leg is LegState.Confirmed or LegState.Charging
            : !HasExpired(state, session);
        return mayRun ? "ACTIVE" : "INVALID";
    }

    private static TimeSpan RecheckIn(
        LedgerState state, DriverSession session, List<OwedCharge> charges)
    {
        bool mayChange = session.Voucher is null
            ? state.Trips.ContainsKey(session.Leg.Trip)
            : !HasExpired(state, session)
                || charges.Exists(x => !x.IsOffLedger && state.Cdrs.ContainsKey(x.Cdr.Session));
        return mayChange ? EmspModuleLimits.RecheckEvery : EmspLimits.UnbilledKept;
    }

    /// <summary>Makes a charge's CDRs add up to an amount; null for none.</summary>
    private static void Bill(
        List<IssuedCdr> cdrs, SessionJson json, string key, Func<int, JsonObject>? wanted)
    {
        IssuedCdr? live = cdrs.FindLast(each => each.Charge == key) is { IsCredit: false } last
            ? last
            : null;
        JsonObject? next = wanted?.Invoke(cdrs.Count(x => x.Charge == key && !x.IsCredit));
        if (live is not null && next is not null && json.BillsSame(live.Body, next))
        {
            return;
        }

        cdrs.AddRange(live is null ? [] : [new IssuedCdr(key, json.Credit(live))]);
        cdrs.AddRange(next is null ? [] : [new IssuedCdr(key, next)]);
    }

    private static (decimal Kwh, decimal Total) Billed(JsonObject cdr) => (
        new OcpiFields(cdr).Number("total_energy"),
        new OcpiFields(cdr).Object("total_cost").Number("incl_vat"));

    /// <summary>One session that cannot be read must not hold up the others.</summary>
    private Action<SqliteConnection> TryCompare(LegId leg)
    {
        try
        {
            return Compare(leg, context.Clock.GetUtcNow());
        }
        catch (Exception failure) when (failure is not (StoreFailedException
            or ObjectDisposedException or OutOfMemoryException))
        {
            context.Logger.WorkFailed($"Writing the OCPI objects of session {leg}", failure);
            return db =>
            {
                SessionTables.Postpone(db, leg, context.Clock.GetUtcNow() + OcpiLimits.RetryMax);
                Raise(db, leg, "The node failed to write this session's CDR. See its log.");
            };
        }
    }

    private Action<SqliteConnection> Compare(LegId leg, DateTimeOffset now)
    {
        (FollowedSession? row, List<IssuedCdr> cdrs) = context.Database.Read(
            db => (SessionTables.Find(db, leg), SessionTables.CdrsOf(db, leg)));
        DriverSession? session = emsp.Find(leg);
        BackendUse? use = session?.Backend ?? row?.Use;
        if (session is null || use is null
            || context.Partners.Find(use.Connection)?.Connection
                is not { State: not ConnectionState.Removing } connection)
        {
            return db => Tidy(db, leg, row, cdrs.Count > 0, use is null ? session?.Cdr : null);
        }

        session = session with { Backend = use };
        HistoryView history = readHistory();
        if (history.Archive.TryInclude(history.State, leg.Trip) is not { } state)
        {
            return db => SessionTables.Postpone(db, leg, now + OcpiLimits.RetryMax);
        }

        history = history with { State = state };
        SessionJson json = new(
            directory, history.State, connection, session, now,
            context.FindPlan(connection, OcpiParty.Parse(use.Party))?.Hash());
        List<OwedCharge> charges = OwedCharge.OnLedger(history, session);
        CpoSession? local = session.Owner == context.Ledger.Self && session.Authorization is { } id
            ? findOwn(id)
            : null;
        OwedCharge? shown = charges.FindLast(each => !each.IsNoShow)
            ?? FindLive(history, connection, session, local, isBilled: cdrs.Count > 0);
        string status = shown is { IsOffLedger: false }
            ? "COMPLETED"
            : StatusOf(history.State, session);
        int known = cdrs.Count;
        JsonObject? body = shown is null ? null : json.Session(shown, status);
        if (local?.State == CpoState.Held || (known == 0 && MayBeInvoiced(session, local)))
        {
            // Nobody pays for a session that waits for review, even if it was billed before.
            Bill(cdrs, json, OwedCharge.OffLedgerKey(leg), null);
            body?.Remove("total_cost");
        }
        else if (charges.Count == 0 && local?.State != CpoState.Charging)
        {
            charges = OffLedger(history.State, session, shown, status);
        }

        TimeSpan? signedIn = AddCdrs(cdrs, json, session, charges);
        (FollowedSession updated, TimeSpan? updateIn) = Update(row, use, body, now);
        TimeSpan recheckIn = RecheckIn(history.State, session, charges);
        return db =>
        {
            SessionTables.Put(db, session, updated, now + (signedIn ?? updateIn ?? recheckIn));
            cdrs[known..].ForEach(each => SessionTables.Add(db, session, each, now));
            Mark(db, session, updated.Body != row?.Body, cdrs.Count > known);
            context.Partners.All.ForEach(
                each => OcpiProblems.Clear(db, each.Name, UnmatchedProblem, leg.ToString()));
        };
    }

    /// <summary>Staff write off a sale that is on an invoice which a restore has lost. A CDR
    /// without cost would contradict that invoice.</summary>
    private bool MayBeInvoiced(DriverSession session, CpoSession? local) =>
        local?.State == CpoState.WrittenOff && session.Backend?.Payer is not null
        && context.Loss.MayInclude(context.Ledger.State(), local.Start);

    private OwedCharge? FindLive(
        HistoryView history, OcpiConnection connection, DriverSession session, CpoSession? local,
        bool isBilled)
    {
        OwedCharge? live = session.HasStarted ? OwedCharge.OfProgress(history, session) : null;
        if (connection.IsOwnBackend || session.Voucher?.Voucher is not { } voucher)
        {
            return live;
        }

        // Without the CPO's record the price is an estimate, which must not replace a CDR.
        return local is null && isBilled && !session.IsWaived
            ? null
            : live?.ForGuest(session, OwnSale.Of(session, local, emsp.Plans.TariffsOf(voucher)));
    }

    /// <summary>The ledger has no CDR of an own session, so a restore can lose one that was sent.
    /// The backend then ignores the next one, which has the same ID.</summary>
    private void WarnIfRestored(SqliteConnection db, DriverSession session)
    {
        bool isOffLedger = session.Voucher is not null && session.Owner == context.Ledger.Self;
        bool mayBeLost = context.Loss.MayInclude(context.Ledger.State(), session.CreatedAt);
        if (!isOffLedger || !mayBeLost)
        {
            return;
        }

        OcpiProblem problem = new(
            session.Backend!.Connection, RestoredProblem, session.Leg.ToString(),
            $"Session {SessionJson.IdOf(session)} began before the node was restored, and has a "
                + $"new CDR. Its CDRs should add up to {session.DescribeForDriver().Cost}.");
        context.Problems.Raise(db, problem with { IsAboutMoney = true });
    }

    private void Mark(SqliteConnection db, DriverSession session, bool isChanged, bool isBilled)
    {
        (string connection, string id) = (session.Backend!.Connection, SessionJson.IdOf(session));
        if (isChanged)
        {
            context.Outbox.Mark(db, connection, SessionSender.SessionKind, id, OutboxPriority.Live);
        }

        if (isBilled)
        {
            context.Outbox.Mark(db, connection, SessionSender.CdrKind, id, OutboxPriority.Money);
            WarnIfRestored(db, session);
        }
    }

    /// <summary>Returns the row to store, and the wait for an update that came too soon.</summary>
    private static (FollowedSession Row, TimeSpan? Wait) Update(
        FollowedSession? row, BackendUse use, JsonObject? body, DateTimeOffset now)
    {
        FollowedSession kept = new(use, row?.Body, row?.UpdatedAt ?? now);
        if (body is null)
        {
            return (kept, null);
        }

        // Parsing drops the null fields, as it did for the stored object.
        body["last_updated"] = OcpiJson.Time(kept.UpdatedAt);
        if (JsonNode.DeepEquals(OcpiJson.Parse(OcpiJson.ToBytes(body)), kept.Body))
        {
            return (kept, null);
        }

        TimeSpan wait = kept.UpdatedAt + EmspModuleLimits.SessionUpdateEvery - now;
        if (wait > TimeSpan.Zero && OcpiJson.TextOf(kept.Body, "status") == "ACTIVE"
            && OcpiJson.TextOf(body, "status") == "ACTIVE")
        {
            return (kept, wait);
        }

        body["last_updated"] = OcpiJson.Time(now);
        return (new FollowedSession(use, body, now), null);
    }

    /// <summary>Returns the charge of a session for which the ledger will have no CDR.</summary>
    private List<OwedCharge> OffLedger(
        LedgerState state, DriverSession session, OwedCharge? live, string status)
    {
        if (live is null || status != "COMPLETED" || session.Voucher is null
            || session.Cdr is not null)
        {
            return [];
        }

        if (session.Owner == context.Ledger.Self || live.Cdr.Total.Amount == 0)
        {
            return [live];
        }

        Cdr free = live.Cdr with { Total = Money.Zero(live.Cdr.Total.Currency) };
        return HasExpired(state, session) ? [live with { Cdr = free }] : [];
    }

    /// <summary>Adds the CDRs that are lacking. Returns the wait for signed meter values.</summary>
    private TimeSpan? AddCdrs(
        List<IssuedCdr> cdrs, SessionJson json, DriverSession session, List<OwedCharge> charges)
    {
        // A free session got its CDR before the ledger had one.
        if (charges is [{ IsNoShow: false, Cdr: { Total.Amount: 0, SignedData: null } free }]
            && cdrs is [var sent] && Billed(sent.Body) == (free.EnergyWh / 1_000m, 0))
        {
            return null;
        }

        // The choice depends only on the ledger, so a restore changes no CDR's ID.
        OwedCharge? first = charges.Find(each =>
            !each.IsNoShow && (!each.IsOffLedger || session.Owner == context.Ledger.Self));
        if (charges is [{ IsOffLedger: false }, ..])
        {
            Bill(cdrs, json, OwedCharge.OffLedgerKey(session.Leg), null);
        }

        foreach (OwedCharge charge in charges)
        {
            SignedSession? signed = charge.Cdr.SignedData is null
                ? null
                : signedValues.Store.Find(charge.Cdr.Session);
            if (!cdrs.Exists(each => each.Charge == charge.Key))
            {
                if (signed is null && WaitForSigned(charge.Cdr) is { } wait)
                {
                    return wait;
                }

                // The whole amount always comes first, so a restore changes no CDR's ID.
                Bill(cdrs, json, charge.Key, Writer(charge.Cdr.Total));
            }
            else if (charge.IsOffLedger && session.Owner != context.Ledger.Self)
            {
                // It is free. Another member must not cause two CDRs with each progress report.
                continue;
            }

            Money owed = charge.Admitted ?? charge.Cdr.Total;
            Bill(cdrs, json, charge.Key, charge.Admitted?.Amount == 0 ? null : Writer(owed));

            Func<int, JsonObject> Writer(Money amount) => revision => json.Cdr(
                charge, revision, amount, signed?.Bundle,
                charge.Key == first?.Key && !cdrs.Exists(x => x.Id == SessionJson.IdOf(session)));
        }

        return null;
    }

    /// <summary>A CDR cannot be changed, so it waits for the values while they may come.</summary>
    private TimeSpan? WaitForSigned(Cdr cdr)
    {
        TimeSpan age = context.Ledger.Now().Since(cdr.IssuedAt);
        if (cdr.SignedData is null || cdr.Owner == context.Ledger.Self
            || !signedValues.Review(context.Ledger.State(), cdr).IsPending)
        {
            return null;
        }

        return TimeSpan.FromTicks(Math.Clamp(
            age.Ticks / 10 / context.Ledger.State().Clock.Factor,
            EmspModuleLimits.SignedValuesPause.Ticks, EmspModuleLimits.SessionUpdateEvery.Ticks));
    }

    /// <summary>Handles a session whose authorization, token or connection is gone.</summary>
    private void Tidy(
        SqliteConnection db, LegId leg, FollowedSession? row, bool hasCdrs,
        BilledSession? unmatched)
    {
        DateTimeOffset now = context.Clock.GetUtcNow();
        if (unmatched is not null)
        {
            Raise(
                db, leg,
                $"The company owes {unmatched.Owed} for session {unmatched.Session}, but the node "
                    + "has no record of its card, as after a restore. If the driver is a customer "
                    + "of this backend, bill them by hand.");
        }

        bool isKept = (hasCdrs || row?.Body is not null)
            && (now < row?.UpdatedAt + EmspModuleLimits.Retention
                || SessionTables.CdrsOf(db, leg, onlyUnsent: true).Count > 0);
        if (isKept)
        {
            SessionTables.Postpone(db, leg, now + EmspLimits.UnbilledKept);
        }
        else
        {
            SessionTables.Delete(db, leg);
        }
    }

    private void Raise(SqliteConnection db, LegId leg, string text)
    {
        foreach (OcpiPartner partner in context.Partners.All.Where(each => each.IsEmsp))
        {
            OcpiProblem problem = new(partner.Name, UnmatchedProblem, leg.ToString(), text);
            context.Problems.Raise(db, problem with { IsAboutMoney = true });
        }
    }
}
