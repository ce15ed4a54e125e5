using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Bills what is left of a session's CDRs after credits and corrections. The caller runs only one
/// call at a time for each location.
/// </summary>
internal sealed class CdrBilling(
    OcpiContext context, BackendEvses evses, Charges charges, PayerFinder payers, CpoService cpo,
    CardService cards)
{
    /// <summary>The problem of a further CDR for a session whose CDR was not credited.</summary>
    public const string SecondCdrProblem = "second-cdr";

    /// <summary>The action that makes a second CDR a session of its own.</summary>
    public const string Separate = "separate";

    /// <summary>The problem of a CDR whose total is not the ledger's price.</summary>
    public const string DifferenceProblem = "cdr-difference";

    private readonly ChargeReports _reports = new(context, payers, cpo);

    /// <summary>Bills the first CDR of a session that was not credited, or else nothing.</summary>
    /// <returns>Why it must be retried, or null.</returns>
    public async Task<string?> ApplyAsync(
        Charge charge, string? whyNobody, CancellationToken ct, HoldCause? doubt = null)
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
            return await ReleaseRepeatAsync(charge, ct);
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

        // Some backends never name a price. But a correction to 0 may be a refund, and a session
        // without energy may be a failed attempt.
        BackendTotal left = billed.Left!;
        bool isUnpriced = left.Amount == 0 && !isCorrection && given.Kwh > 0
            && !context.Database.Read(
                db => PricingBackends.Has(db, stored.Connection, context.Clock.GetUtcNow()));
        CdrTerms terms = new(
            isUnpriced ? null : left.ToMoney(), left.AfterTaxes is null,
            IsBinding: isCorrection || charge.MayRepeat || left != given.Total,
            Doubt: isOtherCard ? new(HoldCode.OtherCard) : doubt);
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
                    context.Problems.Raise(db, DescribeDifference(billed, difference));
                }
            });
        }

        if (isUnpriced && session is { HasPayer: true, Cost.Amount: > 0 })
        {
            await ListUnpricedAsync(stored);
        }

        string? whyRetry = await NoShowFees.CreditAsync(context, charge, stored, ct);
        return session is null ? ChargeReports.NoRoom : whyRetry;
    }

    private static OcpiProblem DescribeDifference(CdrStanding cdr, string text) =>
        new(cdr.Stored.Connection, DifferenceProblem, cdr.Stored.Name, text)
        {
            Group = cdr.Fields.Tariff is { } tariff ? $"tariff {tariff}" : "no tariff ID",
        };

    /// <summary>
    /// A correction without IDs that overtakes its credit is held as a session of its own. After
    /// the credit it repeats nothing. Its total is then no longer binding, which makes it a new
    /// report.
    /// </summary>
    private async Task<string?> ReleaseRepeatAsync(Charge credited, CancellationToken ct)
    {
        List<Charge> overlapping = charges.ListBilledDuring(credited);
        foreach (Charge each in overlapping)
        {
            await cpo.BackendReports.RevisitDuplicateAsync(each.SessionId);
        }

        if (overlapping is not [var repeat])
        {
            return null;
        }

        if (!repeat.MayRepeat || cpo.Store.Find(repeat.SessionId) is not { Decided: null })
        {
            return null;
        }

        if (charges.ListBilledDuring(repeat).Count > 0)
        {
            return null;
        }

        repeat = repeat with { MayRepeat = false };
        if (await ApplyAsync(repeat, null, ct) is { } why)
        {
            return why;
        }

        await context.Database.WriteAsync(db => charges.Save(db, repeat));
        return null;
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

        Charge created = Charge
            .Create(old.Party, given, evse, payers.IdOf(given.Token), isIdTaken: true)
            .Update(given, evse);
        (Charge charge, string? whyNobody) = await payers.FindAsync(
            created with { Shift = old.ShiftOf(given), MayRepeat = old.MayRepeat }, ct);
        if (context.Ledger.Lacks(charge.LegKey?.Leg))
        {
            return ChargeReports.NoReservationYet;
        }

        await context.Database.WriteAsync(db =>
        {
            charges.Save(db, charge);
            ReceivedObjects.Of(db, old.Key).ForEach(x => ReceivedObjects.Link(db, x, charge.Key));
        });
        return await ApplyAsync(
            charge, whyNobody, ct, revoked?.Decided is null ? null : BackendIntake.Reissued);
    }

    /// <summary>One problem stands for all such CDRs, because some backends send no others.
    /// </summary>
    private Task ListUnpricedAsync(ReceivedObject cdr) => context.Problems.RaiseAsync(new(
        cdr.Connection, DifferenceProblem, "CDRs with a total of 0",
        "The backend has sent no other total lately, so the published tariff is billed, most "
        + $"recently for {cdr.Name}. If a session was free, credit its CDR in the backend."));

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
}
