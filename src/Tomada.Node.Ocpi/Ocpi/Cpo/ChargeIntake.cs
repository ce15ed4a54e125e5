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
/// Hands a backend's stored sessions and CDRs to the node's billing. Every step can be repeated,
/// and an object counts as applied only after the last one.
/// </summary>
internal sealed class ChargeIntake(
    OcpiContext context, BackendEvses evses, Charges charges, PayerFinder payers, CpoService cpo,
    CardService cards)
{
    /// <summary>The problem of a session or CDR that cannot be billed yet.</summary>
    public const string WaitingProblem = "not-billed";

    /// <summary>The problem of a further CDR for a session whose CDR was not credited.</summary>
    public const string SecondCdrProblem = "second-cdr";

    /// <summary>The action that makes a second CDR a session of its own.</summary>
    public const string Separate = "separate";

    /// <summary>The problem of a CDR whose total is not the ledger's price.</summary>
    public const string DifferenceProblem = "cdr-difference";

    // An authorization is valid for a whole location, so its sessions are matched one at a time.
    private readonly ConcurrentDictionary<LocationId, SemaphoreSlim> _gates = [];

    private readonly ChargeReports _reports = new(context, payers, cpo);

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

        Charge own = Update(Create(cdr, given, evse), given, evse) with { MayRepeat = true };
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

        return await RunAloneAsync(charge.Location, () => ApplyCdrsAsync(charge, null, ct), ct)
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

        return await RunAloneAsync(evse.Location, () => MatchAsync(stored, given, evse, ct), ct);
    }

    private async Task<string?> MatchAsync(
        ReceivedObject stored, ChargeFields given, BackendEvse evse, CancellationToken ct)
    {
        string token = payers.IdOf(given.Token);
        Charge? known = stored.Charge is { } key && charges.Find(key) is { } linked
            && (given.IsCdr || linked.IsNamedBy(given, evse.Id, token, FindEnergyWh))
                ? linked
                : charges.Match(stored.Party, given, evse.Id, token, FindEnergyWh);
        bool mayRepeat = known is not null && given.IsCdr && stored.Charge is null
            && charges.MayBeAnother(known, given, token);
        known = mayRepeat ? null : known;
        if (known is null && (given.Status == "INVALID" || (given.IsCdr
            && context.Database.Read(db => CdrStanding.Of(db, stored, given)).IsVoid)))
        {
            return null;
        }

        bool isSpare = known is not null && IsSpare(known, stored, given);
        Charge charge = known ?? Create(stored, given, evse) with { MayRepeat = mayRepeat };
        charge = isSpare ? charge : Update(charge, given, evse);
        string? whyNobody = null;
        if (charge.Payer is null && !IsSettled(charge))
        {
            (charge, whyNobody) = await payers.FindAsync(charge, ct);
        }

        if (known is null && whyNobody is not null
            && !cpo.Cards.WasPublished(
                evse.Id, ChargePeriods.ToLedger(context.Ledger.State(), charge.Start)))
        {
            return $"EVSE {given.Evse} of location {given.Location} is not on the ledger";
        }

        bool hasCdr = await context.Database.WriteAsync(db =>
        {
            charges.Save(db, charge);
            ReceivedObjects.Link(db, stored, charge.Key);
            if (charge is { IsEnded: true, Session: { } session })
            {
                OcpiProblems.Clear(
                    db, stored.Connection, BackendStations.NotStoppedProblem, session);
            }

            return given.IsCdr || ReceivedObjects.Of(db, charge.Key).Exists(each => each.IsCdr);
        });
        if (hasCdr || isSpare)
        {
            return hasCdr ? await ApplyCdrsAsync(charge, whyNobody, ct) : null;
        }

        BackendStage stage = given switch
        {
            { Status: "INVALID" } => BackendStage.Void,
            { IsEnded: true } => BackendStage.Ended,
            _ => BackendStage.Running,
        };
        return WhyNot(await _reports.SendAsync(charge, given, stage, whyNobody), stage);
    }

    private Charge Create(ReceivedObject stored, ChargeFields given, BackendEvse evse)
    {
        Charge first = Charge.Create(stored.Party, given, evse, payers.IdOf(given.Token));
        return charges.Find(first.Key) is null
            ? first
            : Charge.Create(stored.Party, given, evse, first.Token, isIdTaken: true);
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

    private static Charge Update(Charge charge, ChargeFields given, BackendEvse evse) =>
        charge with
        {
            Session = given.Session ?? charge.Session,
            Connector = (given.Connector is { } id && evse.Id == charge.Evse
                ? evse.ConnectorNumber(id)
                : null) ?? charge.Connector,
            LastAt = given.IsCdr || !charge.IsEnded ? given.End : charge.LastAt,
            IsEnded = charge.IsEnded || given.IsEnded,
        };

    private static string? WhyNot(CpoSession? session, BackendStage stage) =>
        session is null && stage != BackendStage.Void ? "too many sessions are open" : null;

    /// <summary>Returns whether asking for a payer again is pointless.</summary>
    private bool IsSettled(Charge charge) =>
        cpo.Store.Find(charge.SessionId) is { HasPayer: true } or { Decided: not null };

    /// <summary>Bills the first CDR of a session that was not credited, or else nothing.</summary>
    private async Task<string?> ApplyCdrsAsync(
        Charge charge, string? whyNobody, CancellationToken ct, string? doubt = null)
    {
        List<CdrStanding> all = context.Database.Read(db => CdrStanding.ListOf(db, charge));
        if (all.Count == 0)
        {
            return "its session has just been replaced";
        }

        if (CdrStanding.FindBilled(all) is not { } billed)
        {
            await _reports.SendAsync(charge, all[0].Fields, BackendStage.Void, whyNobody);
            await context.Database.WriteAsync(db => all.ForEach(x => ListProblems(db, x, null)));
            return null;
        }

        (ReceivedObject stored, ChargeFields given) = (billed.Stored, billed.Fields);
        string token = payers.IdOf(given.Token);
        bool isOtherCard = token != charge.Token && cards.Accepted.Find(token) is not null;
        bool isCorrection = all.Exists(each => each.IsVoid && each.Stored.Number < stored.Number);
        if (isCorrection
            && evses.Find(stored.Connection, stored.Party, given.Location, given.Evse) is { } evse
            && (isOtherCard || evse.Id != charge.Evse || !CoversStart(charge, given)))
        {
            return await ReplaceAsync(charge, billed, evse, ct);
        }

        // Some backends never name a price, but a correction to 0 may be a refund.
        BackendTotal left = billed.Left!;
        bool isUnpriced = left.Amount == 0 && !isCorrection
            && !context.Database.Read(
                db => PricingBackends.Has(db, stored.Connection, context.Clock.GetUtcNow()));
        CdrTerms terms = new(
            isUnpriced ? null : left.ToMoney(), left.AfterTaxes is null,
            IsBinding: isCorrection || charge.MayRepeat || left != given.Total,
            Doubt: isOtherCard ? "the backend's CDR names another card than its session" : doubt);
        CpoSession? session =
            await _reports.SendAsync(charge, given, BackendStage.Final, whyNobody, terms);
        string? difference = FindDifference(session, left, terms);
        if (all.Count > 1 || terms.IsBinding || difference is not null)
        {
            await context.Database.WriteAsync(db =>
            {
                all.ForEach(each => ListProblems(db, each, stored));
                if (difference is not null)
                {
                    context.Problems.Raise(db, new OcpiProblem(
                        stored.Connection, DifferenceProblem, stored.Name, difference)
                    {
                        Group = given.Tariff is { } tariff ? $"tariff {tariff}" : "no tariff ID",
                    });
                }
            });
        }

        await NoShowFees.CreditAsync(context, charge, stored, ct);
        return WhyNot(session, BackendStage.Final);
    }

    /// <summary>Returns whether the session's payer also covers a corrected start.</summary>
    private bool CoversStart(Charge charge, ChargeFields given) =>
        given.Start == charge.StartedAt || charge.LegKey is not null
        || cpo.Store.Find(charge.SessionId)?.Voucher?.Start.Contains(
            ChargePeriods.ToLedger(context.Ledger.State(), given.Start + charge.ShiftOf(given)))
            == true;

    /// <summary>A correction that the old voucher does not cover becomes a new session.</summary>
    private async Task<string?> ReplaceAsync(
        Charge old, CdrStanding cdr, BackendEvse evse, CancellationToken ct)
    {
        ChargeFields given = cdr.Fields;
        CpoSession? revoked = await _reports.SendAsync(old, given, BackendStage.Void, null);
        if (revoked is { State: not CpoState.WrittenOff } or { Next: not null })
        {
            return "the CDR that the correction replaces is not revoked yet";
        }

        Charge created = Update(
            Charge.Create(old.Party, given, evse, payers.IdOf(given.Token), isIdTaken: true),
            given, evse);
        (Charge charge, string? whyNobody) = await payers.FindAsync(
            created with { Shift = old.ShiftOf(given), MayRepeat = old.MayRepeat }, ct);
        await context.Database.WriteAsync(db =>
        {
            charges.Save(db, charge);
            ReceivedObjects.Of(db, old.Key).ForEach(x => ReceivedObjects.Link(db, x, charge.Key));
        });
        return await ApplyCdrsAsync(
            charge, whyNobody, ct, revoked?.Decided is null ? null : BackendIntake.Reissued);
    }

    private void ListProblems(SqliteConnection db, CdrStanding standing, ReceivedObject? billed)
    {
        ReceivedObject cdr = standing.Stored;
        if (standing.Left != standing.Fields.Total)
        {
            OcpiProblems.Clear(db, cdr.Connection, DifferenceProblem, cdr.Name);
        }

        if (standing.IsVoid || cdr.Number == billed!.Number)
        {
            OcpiProblems.Clear(db, cdr.Connection, SecondCdrProblem, cdr.Name);
            return;
        }

        context.Problems.Raise(db, new OcpiProblem(
            cdr.Connection, SecondCdrProblem, cdr.Name,
            $"Its session already has {billed.Name}, so it is not billed. To replace that CDR, "
            + "credit it in the backend or correct it with 'tomada session bill'. If this is "
            + $"another session, choose '{Separate}'.")
        {
            Actions = [Separate, OcpiProblems.Dismiss],
            IsAboutMoney = true,
        });
    }

    /// <summary>
    /// Describes a difference that is billed without review. A roaming session whose price is
    /// higher is held instead.
    /// </summary>
    private string? FindDifference(CpoSession? session, BackendTotal total, CdrTerms terms)
    {
        if (session is not { HasPayer: true, Offer: { } offer }
            || cpo.Store.FindTariff(offer.Tariff) is not { } tariff)
        {
            return null;
        }

        bool isOwn = session.IsOffLedger(context.Ledger.Self);
        if (isOwn && terms.Doubt is not null)
        {
            return $"The session's card pays, although {terms.Doubt}.";
        }

        session = session with { Report = session.Next?.Report ?? session.Report, Decided = null };
        CdrComparison found =
            CdrComparison.Of(total, tariff, session.TimeZone, SessionCosts.PeriodsOf(session));
        return found.IsLedgerLower || (found.Differs && isOwn && !terms.IsBinding)
            ? $"{found.Describe()} The ledger's price is billed. Compare the CDR's tariff and "
                + "times with 'tomada session list'."
            : null;
    }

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
