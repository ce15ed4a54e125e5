using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Makes the node's sessions agree with one result of <see cref="ChargeMatcher"/>. The two
/// databases share no transaction, so it withdraws first, then stores the links, and reports last.
/// Each step can be repeated. A method that returns a text must be retried for that reason.
/// </summary>
internal sealed class ChargeUpdates(
    OcpiContext context, BackendEvses evses, Charges charges, PayerFinder payers, CpoService cpo,
    CardService cards)
{
    private readonly ChargeReports _reports = new(context, payers, cpo);
    private readonly CdrBilling _cdrs = new(context, payers, cpo, cards);

    /// <summary>Passes on a running session's new values. If their time is already saved, only
    /// another change of the charge is written.</summary>
    public async Task<string?> FollowAsync(
        Charge charge, ChargeFields given, BackendEvse evse, bool isSaved)
    {
        if (context.Ledger.Lacks(charge.LegKey?.Leg))
        {
            return ChargeReports.NoReservationYet;
        }

        Charge updated = charge.Update(given, evse);
        if (!isSaved || updated with { LastAt = charge.LastAt } != charge)
        {
            await context.Database.WriteAsync(db => charges.Save(db, updated));
        }

        return await ReportSessionAsync(updated, given, null);
    }

    /// <summary>Passes on a running session's values as at the time of their arrival.</summary>
    public Task RepeatAsync(Charge charge, ChargeFields given, DateTimeOffset receivedAt) =>
        _reports.SendAsync(charge, given, BackendStage.Running, null, receivedAt: receivedAt);

    /// <param name="match">The charge of the changed object.</param>
    /// <param name="near">The facts from which it was derived.</param>
    /// <param name="affected">Objects of other charges that must be applied again.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    public async Task<string?> ApplyAsync(
        MatchedCharge match, Neighborhood near, List<ChargeObject> affected, CancellationToken ct)
    {
        ChargeGroup group = match.Group;
        ChargeFields given = group.Source.Fields;
        if (evses.Find(group.Source.Evse) is not { } evse)
        {
            return ChargeReports.DescribeUnknownEvse(given);
        }

        await NotifyOfCreditAsync(group, near);
        if (!await WithdrawAsync(match, near))
        {
            return "the CDR that it replaces is not revoked yet";
        }

        Charge charge = Update(match, evse);
        string? whyNobody = null;
        if (charge.Payer is null && !group.IsVoid
            && match.Identity is null or { HasPayer: false, IsDecided: false })
        {
            (charge, whyNobody) = await payers.FindAsync(charge, ct);
        }

        if (context.Ledger.Lacks(charge.LegKey?.Leg))
        {
            return ChargeReports.NoReservationYet;
        }

        if (match.Identity is null && whyNobody is not null
            && !cpo.Cards.WasPublished(
                evse.Id, ChargePeriods.ToLedger(context.Ledger.State(), charge.Start)))
        {
            return $"EVSE {given.Evse} of location {given.Location} is not on the ledger";
        }

        await context.Database.WriteAsync(db =>
        {
            Save(db, charge, match, near);
            affected.ForEach(each => ReceivedObjects.MarkWaiting(db, each.Stored!));
        });
        return await ReportAsync(charge, match, whyNobody, ct);
    }

    /// <summary>Returns whether a session has the values of a CDR that now belongs to another.
    /// </summary>
    private static bool LosesCdr(KnownCharge known, MatchedCharge match, Neighborhood near) =>
        !known.IsFixed && near.Objects
            .Where(each => each.Fields.IsCdr && known.IsLinkedTo(each))
            .Where(each => known.IsVoid || known.Cdr == each)
            .Any(each => match.Group.Has(each) != (known == match.Identity));

    /// <summary>Staff may have written off a session as the duplicate of a credited CDR.</summary>
    private async Task NotifyOfCreditAsync(ChargeGroup charge, Neighborhood near)
    {
        IEnumerable<KnownCharge> duplicates =
            from credited in near.Known.Select(each => each.Cdr).OfType<ChargeObject>()
            where charge.Has(credited) && !charge.Stands(credited)
            from other in near.Known
            where other is { IsDecided: true, Cdr: { Left: not null } cdr } && cdr != credited
                && cdr.Evse == credited.Evse && MatchRules.OverlapOf(cdr, credited) > TimeSpan.Zero
            select other;
        foreach (KnownCharge each in duplicates)
        {
            await cpo.BackendReports.NotifyOfCreditAsync(each.Charge.SessionId);
        }
    }

    /// <summary>Returns whether no other session can still bill the charge.</summary>
    private async Task<bool> WithdrawAsync(MatchedCharge match, Neighborhood near)
    {
        KnownCharge? pending = null;
        foreach (KnownCharge known in
            match.Replaced.Union(near.Known.Where(each => LosesCdr(each, match, near))))
        {
            // Staff billed it beside its replacement, so no revocation will follow.
            if (known.IsKeptByStaff
                && match.Identity is { IsListed: true, Charge.IsInConflict: false })
            {
                continue;
            }

            if (!await cpo.BackendReports.WithdrawAsync(known.Charge.SessionId))
            {
                pending = known;
            }
        }

        // Other messages must see the object while it waits, or they would undo the withdrawal.
        if (pending is not null && near.Changed.Stored is { Charge: null } stored)
        {
            await context.Database.WriteAsync(db => ReceivedObjects.Link(
                db, stored, match.Group.Cdr?.Stored!.Charge ?? pending.Charge.Key,
                match.Group.RuleOf(near.Changed)));
        }

        return pending is null;
    }

    private Charge Update(MatchedCharge match, BackendEvse evse)
    {
        (ChargeObject source, ChargeObject? session) = (match.Group.Source, match.Group.Session);
        Charge charge = match.Identity?.Charge ?? charges.Create(source, evse) with
        {
            Reference = source.Fields.Token.Reference ?? session?.Fields.Token.Reference,
            Shift = match.Replaced.Select(x => x.Charge.ShiftOf(source.Fields)).FirstOrDefault(),
        };
        if (match.Identity is { IsVoid: true } or { IsListed: false } or { Cdr: not null })
        {
            // Its end may have come from an object that no longer counts.
            charge = charge with { IsEnded = false };
        }

        if (session is not null && session.Evse == evse.Id)
        {
            charge = charge.Update(session.Fields, evse);
        }

        return charge.Update(source.Fields, evse) with { IsInConflict = match.IsInConflict };
    }

    private void Save(SqliteConnection db, Charge charge, MatchedCharge match, Neighborhood near)
    {
        charges.Save(db, charge);
        foreach (KnownCharge each in match.Replaced.Where(each => !each.Charge.IsEnded))
        {
            charges.Save(db, each.Charge with { IsEnded = true });
        }

        foreach (ChargeObject each in near.Objects)
        {
            ReceivedObject stored = each.Stored!;
            bool isLinked = stored.Charge == charge.Key;
            MatchRule? rule = match.Group.Has(each) ? match.Group.RuleOf(each) : null;
            bool keepsRule = each.IsLegacy || each.IsSeparated;
            if (rule is null && isLinked)
            {
                ReceivedObjects.Unlink(db, stored);
            }
            else if (rule is not null && (!isLinked || (!keepsRule && stored.Rule != rule)))
            {
                ReceivedObjects.Link(db, stored, charge.Key, rule.Value);
            }
        }

        string connection = near.Changed.Stored!.Connection;
        if (charge is { IsEnded: true, Session: { } session })
        {
            OcpiProblems.Clear(db, connection, BackendStations.NotStoppedProblem, session);
        }

        if (near.Changed.Fields is { IsCdr: true, Total.Amount: not 0 })
        {
            PricingBackends.Add(db, connection, context.Clock.GetUtcNow());
        }
    }

    private async Task<string?> ReportAsync(
        Charge charge, MatchedCharge match, string? whyNobody, CancellationToken ct)
    {
        // What pruning has left of a charge must not change its bill.
        if (match.Identity is { IsFixed: true, LacksCdr: true })
        {
            return null;
        }

        if (match.Group.IsVoid)
        {
            await cpo.BackendReports.WithdrawAsync(charge.SessionId);
            await context.Database.WriteAsync(db => _cdrs.ListProblems(db, match.Group));
            return null;
        }

        if (match.Group.Cdr is null)
        {
            return await ReportSessionAsync(charge, match.Group.Source.Fields, whyNobody);
        }

        bool undoesDecision =
            match.Identity?.Cdr is null && match.Replaced.Any(each => each.IsDecided);
        return await _cdrs.ApplyAsync(
            charge, match, whyNobody, undoesDecision ? BackendIntake.Reissued : null, ct);
    }

    private async Task<string?> ReportSessionAsync(
        Charge charge, ChargeFields given, string? whyNobody)
    {
        BackendStage stage = given.IsEnded ? BackendStage.Ended : BackendStage.Running;
        CpoSession? session = await _reports.SendAsync(charge, given, stage, whyNobody);
        return session is null ? ChargeReports.NoRoom : null;
    }
}
