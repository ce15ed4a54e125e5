using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Lets the network's drivers charge at a CPO backend. It sends cards and commands to the backend,
/// and hands its sessions and CDRs to <see cref="CpoService"/>, which bills them.
/// </summary>
internal sealed class ChargingModule : OcpiModule, IDisposable
{
    private readonly OcpiContext _context;
    private readonly BackendEvses _evses;
    private readonly CpoService _cpo;
    private readonly TokenCopy _tokens;
    private readonly TokenSender _sender;
    private readonly Charges _charges;
    private readonly Tickets _tickets;
    private readonly ChargeIntake _intake;
    private readonly ChargeReceiver _receiver;
    private long _retriedThrough;

    public ChargingModule(
        OcpiContext context, BackendEvses evses, CpoService cpo, CardService cards,
        Func<CompanyId, bool> isConnected)
    {
        (_context, _evses, _cpo) = (context, evses, cpo);
        Tickets tickets = _tickets = new(context);
        _tokens = new TokenCopy(context, cards);
        _sender = new TokenSender(context, _tokens);
        _charges = new Charges(context);
        PayerFinder payers = new(context, evses, _tokens, tickets, _charges, cpo, cards);
        _intake = new ChargeIntake(context, evses, _charges, payers, cpo, cards);
        _receiver = new ChargeReceiver(context, payers, _intake);
        new TokenAuthorizer(context, evses, tickets, cpo, cards, isConnected).Map();
        Commands = new BackendCommands(context);
        Stations = new BackendStations(context, evses, tickets, _charges, Commands, cpo.Store);
        context.Problems.Handle(ChargeIntake.WaitingProblem, WriteOffAsync);
        context.Problems.Handle(CdrBilling.SecondCdrProblem, SeparateAsync);
        context.Problems.Handle(CdrBilling.GuessedProblem, SeparateAsync);
        context.Problems.Handle(CdrBilling.DifferenceProblem, DismissDifferencesAsync);
        cpo.Attach(Stations);
    }

    public BackendCommands Commands { get; }

    public BackendStations Stations { get; }

    /// <summary>Returns whether records with card IDs remain, which a later round removes.
    /// </summary>
    public static bool HasCardIds(SqliteConnection db) => db.Number(
        """
        SELECT EXISTS (SELECT 1 FROM cpo_tokens) OR EXISTS (SELECT 1 FROM cpo_tickets)
            OR EXISTS (SELECT 1 FROM cpo_charges) OR EXISTS (SELECT 1 FROM cpo_objects)
        """) == 1;

    /// <summary>
    /// Returns whether a session is about to use a leg: it is running, even without energy, or it
    /// has ended with energy.
    /// </summary>
    public bool IsCharging(LegId leg) => _charges.FindByPayer(leg.ToString()) is { } charge
        && (_cpo.Store.Find(charge.SessionId) is { } seen
            ? seen.Backend?.Claim is not null && (!charge.IsEnded || seen.HasCharged)
            : !charge.IsEnded);

    /// <summary>
    /// Returns the proof that a leg was used, if its driver charged at an EVSE to which it could
    /// not move, or gave up after a failed attempt. Returns null without such a session.
    /// </summary>
    public (byte[] Secret, Timestamp At)? FindLastUse(LegId id, Leg leg)
    {
        if (_charges.FindByPayer(id.ToString()) is not { LegKey: { } key } charge
            || _cpo.Store.Find(charge.SessionId) is not { } session)
        {
            return null;
        }

        if (charge.IsEnded && session is { IsBillable: false, Backend.Claim: { } claim })
        {
            return (key.Secret, claim.At);
        }

        if (charge.Evse == leg.Request.Evse
            || session is not { Backend.Claim: null, HasCharged: true })
        {
            return null;
        }

        Timestamp earliest = LegReports.StartWindow(_context.Ledger.State().Rules, leg).From;
        return (key.Secret, new[] { session.Report.StartedAt, earliest }.Max());
    }

    /// <summary>Returns whether a leg's driver has presented a card or used the app.</summary>
    public bool HasTried(LegId leg) => _tickets.HasKey(leg);

    public override Task RunAsync(CancellationToken ct) => Task.WhenAll(
        _tokens.RunAsync(ct), _context.Work.RunAsync("waiting sessions", StepAsync, ct));

    public override Task RunAsync(OcpiPartner partner, CancellationToken ct) =>
        _context.Work.RunOnceAsync(
            $"cards of {partner.Name}", stop => _sender.MarkAllAsync(partner, stop), ct);

    public override string? WhyNotRemove(OcpiPartner partner)
    {
        int running = _charges.RunningSince(_context.Clock.GetUtcNow() - CpoLimits.SilenceMax)
            .Count(each => _evses.Find(each)?.Connection == partner.Name);

        // Only a write sees the deferred marks.
        long waiting = _context.Database.Write(db => db.Number(
            "SELECT count(*) FROM cpo_objects WHERE is_applied = 0 AND connection = ?1",
            partner.Name));
        return running + waiting == 0
            ? null
            : $"{running + waiting} session(s) at the backend are running or not billed yet.";
    }

    public override async Task RemoveAsync(OcpiPartner partner, CancellationToken ct)
    {
        await _sender.ForgetAsync(partner);
        bool isLast = !_context.Partners.All.Any(each =>
            each != partner && each.IsCpo && each.Connection.State != ConnectionState.Removing);
        await _context.Database.WriteAsync(db =>
        {
            db.Execute(
                "DELETE FROM cpo_objects WHERE is_applied = 0 AND connection = ?1", partner.Name);
            CdrDifferences.Forget(db, partner.Name);
            if (isLast)
            {
                db.Execute("DELETE FROM cpo_tokens");
            }
        });
    }

    /// <summary>Tries the waiting sessions and CDRs again, and removes expired records.</summary>
    public async Task RunRoundAsync(CancellationToken ct)
    {
        await _intake.RecoverAsync();

        // Only a write sees the deferred marks.
        List<ReceivedObject> waiting = await _context.Database.WriteAsync(db =>
            ReceivedObjects.Waiting(db, _retriedThrough, BackendChargingLimits.RetriesPerRoundMax));
        _retriedThrough =
            waiting.Count == BackendChargingLimits.RetriesPerRoundMax ? waiting[^1].Number : 0;
        foreach (ReceivedObject each in waiting)
        {
            if (_context.Partners.Find(each.Connection) is { } partner)
            {
                await _receiver.ApplyIfOursAsync(
                    partner, each, each.Credits is null ? each.ParseFields() : null, ct);
            }
        }

        long before =
            _context.Clock.NowMs() - (long)BackendChargingLimits.Retention.TotalMilliseconds;
        await _context.Database.WriteAsync(db =>
        {
            Prune("cpo_tickets", "");
            Prune("cpo_charges", "");
            Prune("cpo_differences", "");
            Prune("cpo_objects", "AND is_applied = 1");
            UnsavedReadings.Prune(db, _context.Clock.NowMs());
            if (_context.Partners.All.IsEmpty)
            {
                // A comparison that ran during the last removal may have stored cards again.
                db.Execute("DELETE FROM cpo_tokens");
            }

            void Prune(string table, string also) => db.Execute(
                $"DELETE FROM {table} WHERE rowid IN "
                + $"(SELECT rowid FROM {table} WHERE changed_at < ?1 {also} LIMIT ?2)",
                before, BackendChargingLimits.PrunePerRoundMax);
        });
    }

    public void Dispose()
    {
        _cpo.Attach(null);
        _tokens.Dispose();
    }

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        await RunRoundAsync(ct);
        return Due.In(BackendChargingLimits.RoundInterval);
    }

    private async Task<string?> DismissDifferencesAsync(
        OcpiProblem problem, string action, CancellationToken ct)
    {
        await _context.Database.WriteAsync(
            db => CdrDifferences.Dismiss(db, problem.Connection, problem.Key));
        return null;
    }

    private async Task<string?> SeparateAsync(
        OcpiProblem problem, string action, CancellationToken ct)
    {
        if (action != CdrBilling.Separate)
        {
            return null;
        }

        string? why = $"The node no longer keeps {problem.Key}.";
        foreach (ReceivedObject cdr in _context.Database.Read(db =>
            ReceivedObjects.FindCdrs(db, problem.Connection, problem.Key.Split(' ', 2)[1])))
        {
            why = why is null ? null : await _intake.SeparateAsync(cdr, ct);
        }

        return why;
    }

    private async Task<string?> WriteOffAsync(
        OcpiProblem problem, string action, CancellationToken ct)
    {
        string[] name = problem.Key.Split(' ', 2);
        await _context.Database.WriteAsync(db => db.Execute(
            "UPDATE cpo_objects SET is_applied = 1, is_written_off = is_cdr "
            + "WHERE is_applied = 0 AND connection = ?1 AND is_cdr = ?2 AND id = ?3",
            problem.Connection, name[0] == "CDR", name[1]));
        return null;
    }
}
