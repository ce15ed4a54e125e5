using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Matches a backend's stored sessions and CDRs with physical sessions, and passes them on. Every
/// step can be repeated, and an object counts as applied only after the last one.
/// </summary>
internal sealed class ChargeIntake(
    OcpiContext context, BackendEvses evses, Charges charges, PayerFinder payers, CpoService cpo,
    CardService cards)
{
    /// <summary>The problem of a session or CDR that cannot be billed yet.</summary>
    public const string WaitingProblem = "not-billed";

    // An authorization is valid for a whole location, so its sessions are matched one at a time.
    private readonly ConcurrentDictionary<LocationId, SemaphoreSlim> _gates = [];

    private readonly ChargeReports _reports = new(context, payers, cpo);
    private readonly CdrBilling _cdrs = new(context, evses, charges, payers, cpo, cards);

    /// <summary>Applies an object, or lists it as a problem and leaves it for a retry.</summary>
    public async Task ApplyAsync(ReceivedObject stored, CancellationToken ct)
    {
        string? why;
        try
        {
            why = await (stored.Credits is { } credited
                ? ApplyCreditAsync(stored, credited, ct)
                : ApplyChargeAsync(stored, stored.ParseFields(), ct));
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // One object must not hold up the others of a pull.
            context.Logger.WorkFailed($"Billing {stored.Name}", failure);
            why = "of an error in the node's log";
        }

        await context.Database.WriteAsync(db =>
        {
            if (why is null)
            {
                ReceivedObjects.MarkApplied(db, stored);
                OcpiProblems.Clear(db, stored.Connection, WaitingProblem, stored.Name);
                return;
            }

            string verb = stored.Credits is null ? "bill it" : "carry out this credit";
            verb = why == NoShowFees.Waiting ? "finish checking it against no-show fees" : verb;
            context.Problems.Raise(db, new OcpiProblem(
                stored.Connection, WaitingProblem, stored.Name,
                $"The node cannot {verb}, because {why}. It keeps retrying.")
            {
                Actions = ["write-off"],
                IsAboutMoney = true,
            });
        });
    }

    /// <summary>Makes a second CDR a session of its own, which waits for review.</summary>
    /// <returns>Why that is not possible, or null.</returns>
    public async Task<string?> SeparateAsync(ReceivedObject cdr, CancellationToken ct)
    {
        ChargeFields given = cdr.ParseFields();
        if (evses.Find(cdr.Connection, cdr.Party, given.Location, given.Evse) is not { } evse)
        {
            return $"The backend no longer lists EVSE {given.Evse} of location {given.Location}.";
        }

        Charge own = Create(cdr, given, evse).Update(given, evse) with { MayRepeat = true };
        string? why = await RunAloneAsync(
            evse.Location, () => context.Database.WriteAsync(db => charges.Move(db, cdr, own)), ct);
        if (why is null)
        {
            await ApplyAsync(cdr with { Charge = own.Key }, ct);
        }

        return why;
    }

    private async Task<string?> ApplyCreditAsync(
        ReceivedObject credit, string credited, CancellationToken ct)
    {
        // A CDR that arrives after its credit finds the credit by itself.
        if (context.Database.Read(db => ReceivedObjects.Find(db, credit.Party, true, credited))
            is not { Credits: null } cdr)
        {
            return context.Partners.Find(credit.Connection) is { } partner
                && !payers.IsOfNetwork(partner.Connection, new OcpiFields(credit.ParseJson()))
                    ? null
                    : $"the backend has not sent CDR {credited}, which it credits";
        }

        if (cdr.Charge is not { } key || charges.Find(key) is not { } charge)
        {
            return null;
        }

        return await RunAloneAsync(charge.Location, () => _cdrs.ApplyAsync(charge, null, ct), ct)
            ?? CdrStanding.WhyNot(credit.ParseCredit(), cdr.ParseFields().Total!);
    }

    private async Task<string?> ApplyChargeAsync(
        ReceivedObject stored, ChargeFields given, CancellationToken ct)
    {
        if (!given.HasStarted)
        {
            return null;
        }

        if (evses.Find(stored.Connection, stored.Party, given.Location, given.Evse) is not { } evse)
        {
            return $"the backend has not sent EVSE {given.Evse} of location {given.Location}, or "
                + "that EVSE cannot be published";
        }

        return await RunAloneAsync(
            evse.Location, () => MatchAsync(WithCurrentLink(stored), given, evse, ct), ct);
    }

    /// <summary>A retry may have read a CDR before a push matched it with its session.</summary>
    private ReceivedObject WithCurrentLink(ReceivedObject stored) =>
        stored is { IsCdr: true, Charge: null }
            ? stored with
            {
                Charge = context.Database.Read(
                    db => ReceivedObjects.Find(db, stored.Party, true, stored.Id))?.Charge,
            }
            : stored;

    private async Task<string?> MatchAsync(
        ReceivedObject stored, ChargeFields given, BackendEvse evse, CancellationToken ct)
    {
        string token = payers.IdOf(given.Token);
        Charge? known = stored.Charge is { } key && charges.Find(key) is { } linked
            && (given.IsCdr || linked.IsNamedBy(given, evse.Id, token, FindEnergyWh))
                ? linked
                : charges.Match(stored.Party, given, evse.Id, token, FindEnergyWh);
        bool mayRepeat = known is null
            ? !given.IsCdr && charges.IsBilledElsewhere(given.Start, evse.Id, token)
            : given.IsCdr && stored.Charge is null && charges.MayBeAnother(known, given, token);
        known = mayRepeat ? null : known;
        known = known is { MayRepeat: true } && given.IsCdr ? Recheck(known) : known;
        if (known is null && (given.Status == "INVALID" || (given.IsCdr
            && context.Database.Read(db => CdrStanding.Of(db, stored, given)).IsVoid)))
        {
            return null;
        }

        bool isSpare = known is not null && IsSpare(known, stored, given);
        Charge charge = known ?? Create(stored, given, evse) with { MayRepeat = mayRepeat };
        charge = isSpare ? charge : charge.Update(given, evse);
        string? whyNobody = null;
        if (charge.Payer is null && !IsSettled(charge))
        {
            (charge, whyNobody) = await payers.FindAsync(charge, ct);
        }

        if (context.Ledger.Lacks(charge.LegKey?.Leg))
        {
            return ChargeReports.NoReservationYet;
        }

        if (known is null && whyNobody is not null
            && !cpo.Cards.WasPublished(
                evse.Id, ChargePeriods.ToLedger(context.Ledger.State(), charge.Start)))
        {
            return $"EVSE {given.Evse} of location {given.Location} is not on the ledger";
        }

        bool hasCdr = await context.Database.WriteAsync(db => Save(db, charge, stored, given));
        if (hasCdr || isSpare)
        {
            return hasCdr ? await _cdrs.ApplyAsync(charge, whyNobody, ct) : null;
        }

        BackendStage stage = given switch
        {
            { Status: "INVALID" } => BackendStage.Void,
            { IsEnded: true } => BackendStage.Ended,
            _ => BackendStage.Running,
        };
        CpoSession? session = await _reports.SendAsync(charge, given, stage, whyNobody);
        return session is null && stage != BackendStage.Void ? ChargeReports.NoRoom : null;
    }

    /// <summary>Stores a session with its object, and returns whether it has a CDR.</summary>
    private bool Save(SqliteConnection db, Charge charge, ReceivedObject stored, ChargeFields given)
    {
        charges.Save(db, charge);
        ReceivedObjects.Link(db, stored, charge.Key);
        if (charge is { IsEnded: true, Session: { } session })
        {
            OcpiProblems.Clear(db, stored.Connection, BackendStations.NotStoppedProblem, session);
        }

        if (given is { IsCdr: true, Total.Amount: not 0 })
        {
            PricingBackends.Add(db, stored.Connection, context.Clock.GetUtcNow());
        }

        return given.IsCdr || ReceivedObjects.Of(db, charge.Key).Exists(each => each.IsCdr);
    }

    private Charge Create(ReceivedObject stored, ChargeFields given, BackendEvse evse)
    {
        Charge first = Charge.Create(stored.Party, given, evse, payers.IdOf(given.Token));
        return charges.Find(first.Key) is null
            ? first
            : Charge.Create(stored.Party, given, evse, first.Token, isIdTaken: true);
    }

    /// <summary>Before a session's first CDR, the backend may have credited the misplaced one.
    /// </summary>
    private Charge Recheck(Charge charge)
    {
        bool awaitsCdr =
            cpo.Store.Find(charge.SessionId) is { Backend.Stage: < BackendStage.Final, Next: null };
        return awaitsCdr && !charges.IsBilledElsewhere(charge.StartedAt, charge.Evse, charge.Token)
            ? charge with { MayRepeat = false }
            : charge;
    }

    private long FindEnergyWh(Charge charge) =>
        cpo.Store.Find(charge.SessionId)?.Last.EnergyWh ?? 0;

    /// <summary>Of two sessions for one charge, the newer one counts, unless it has less energy.
    /// </summary>
    private bool IsSpare(Charge charge, ReceivedObject stored, ChargeFields given)
    {
        if (given.IsCdr
            || given.Id.Equals(charge.Session ?? given.Id, StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        long moreWh = ChargePeriods.EnergyWhOf(given) - FindEnergyWh(charge);
        return moreWh < 0 || (moreWh == 0 && (given.IsEnded || stored.Charge == charge.Key));
    }

    /// <summary>Returns whether asking for a payer again is pointless.</summary>
    private bool IsSettled(Charge charge) =>
        cpo.Store.Find(charge.SessionId) is { HasPayer: true } or { Decided: not null };

    private async Task<string?> RunAloneAsync(
        LocationId location, Func<Task<string?>> work, CancellationToken ct)
    {
        SemaphoreSlim gate = _gates.GetOrAdd(location, _ => new SemaphoreSlim(1));
        await gate.WaitAsync(ct);
        try
        {
            return await work();
        }
        finally
        {
            gate.Release();
        }
    }
}
