using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Derives a physical session again whenever one of its objects changes. Every step can be
/// repeated, and an object counts as applied only after the last one.
/// </summary>
internal sealed class ChargeIntake(
    OcpiContext context, BackendEvses evses, Charges charges, PayerFinder payers, CpoService cpo,
    CardService cards)
{
    /// <summary>The problem of a session or CDR that cannot be billed yet.</summary>
    public const string WaitingProblem = "not-billed";

    // An authorization is valid for a whole location, so its sessions are matched one at a time.
    private readonly ConcurrentDictionary<LocationId, SemaphoreSlim> _gates = [];

    private readonly NearbyCharges _nearby = new(context, evses, payers, cpo);
    private readonly ChargeUpdates _updates = new(context, evses, charges, payers, cpo, cards);
    private readonly Lock _recovering = new();
    private Task? _recovered;

    /// <summary>Applies an object, or lists it as a problem and leaves it for a retry.</summary>
    /// <param name="stored">The object.</param>
    /// <param name="given">Its fields. Null for a credit.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    public async Task ApplyAsync(ReceivedObject stored, ChargeFields? given, CancellationToken ct)
    {
        await RecoverAsync();
        try
        {
            await (given is null
                ? FinishAsync(stored, await ApplyCreditAsync(stored, ct))
                : ApplyChargeAsync(stored, given, ct));
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // One object must not hold up the others of a pull.
            context.Logger.WorkFailed($"Billing {stored.Name}", failure);
            await FinishAsync(stored, "of an error in the node's log");
        }
    }

    /// <summary>
    /// Gives running sessions the readings that a crash took from memory. Only the first call does
    /// the work. Await it before a session object is stored or applied.
    /// </summary>
    public Task RecoverAsync()
    {
        lock (_recovering)
        {
            return _recovered ??= Task.Run(RecoverAllAsync);
        }
    }

    /// <summary>Call it in the write that replaces a session object.</summary>
    public void KeepReadings(SqliteConnection db, ReceivedObject? replaced)
    {
        if (replaced?.Charge is { } key && Charges.Find(db, key) is { } charge
            && cpo.Store.FindUnsaved(charge.SessionId) is { } session)
        {
            UnsavedReadings.Save(db, session.Report, context.Clock.NowMs());
        }
    }

    /// <summary>Makes a second CDR a session of its own, which waits for review. For the billed
    /// CDR, it does so with a session object that may not belong to it.</summary>
    /// <returns>Why that is not possible, or null.</returns>
    public async Task<string?> SeparateAsync(ReceivedObject cdr, CancellationToken ct)
    {
        ChargeFields given = cdr.ParseFields();
        if (FindEvse(cdr, given) is not { } evse)
        {
            return $"The backend no longer lists EVSE {given.Evse} of location {given.Location}.";
        }

        ChargeObject? moved = null;
        await RunAloneAsync(evse.Location, MoveOneAsync, ct);
        if (moved is null)
        {
            return $"{cdr.Name} is no longer in doubt. Dismiss the problem.";
        }

        await ApplyAsync(moved.Stored!, moved.Fields, ct);
        return null;

        async Task<string?> MoveOneAsync()
        {
            moved = await MoveAsync(cdr, given, evse);
            return null;
        }
    }

    /// <summary>Returns whether a neighbor's stored links or hold differ from its match.</summary>
    private static bool IsOutdated(MatchedCharge match, Neighborhood near)
    {
        if (match.Identity is not { } known)
        {
            return true;
        }

        // It was withdrawn for a better match, which a later message has undone.
        if (known.IsVoid && match.Group is { IsVoid: false, Source.IsLegacy: false })
        {
            return true;
        }

        return known.Charge.IsInConflict != match.IsInConflict
            || near.Objects.Exists(each => known.IsLinkedTo(each) != match.Group.Has(each));
    }

    private BackendEvse? FindEvse(ReceivedObject stored, ChargeFields given) =>
        evses.Find(stored.Connection, stored.Party, given.Location, given.Evse);

    private async Task<ChargeObject?> MoveAsync(
        ReceivedObject cdr, ChargeFields given, BackendEvse evse)
    {
        if (cdr.Charge is null || _nearby.Read(cdr, given, evse.Id) is not { } near)
        {
            return null;
        }

        // A CDR may have been credited since staff saw the problem.
        ChargeGroup group =
            ChargeGrouping.Group(near.Objects, near.Known).First(each => each.Has(near.Changed));
        ChargeObject? moved = group.Cdr == near.Changed ? group.DoubtfulSession : near.Changed;
        if (moved is null || !group.Stands(near.Changed))
        {
            return null;
        }

        Charge own = charges.Create(moved, evse).Update(moved.Fields, evse);
        await context.Database.WriteAsync(db =>
        {
            charges.Save(db, own);
            ReceivedObjects.Link(db, moved.Stored!, own.Key, MatchRule.Separated);
            ReceivedObjects.MarkWaiting(db, moved.Stored!);
        });
        return moved;
    }

    private async Task<string?> ApplyCreditAsync(ReceivedObject credit, CancellationToken ct)
    {
        // A CDR that arrives after its credit finds the credit by itself.
        string id = credit.Credits!;
        if (context.Database.Read(db => ReceivedObjects.Find(db, credit.Party, true, id))
            is not { Credits: null } cdr)
        {
            return IsOfNetwork(credit)
                ? $"the backend has not sent CDR {id}, which it credits"
                : null;
        }

        // A CDR without a session may be in the middle of being applied.
        if (cdr.Charge is null && (cdr.IsApplied || !IsOfNetwork(cdr)))
        {
            return null;
        }

        // The connection may have been added again under another name.
        ChargeFields given = cdr.ParseFields();
        if ((FindEvse(cdr, given) ?? FindEvse(credit, given)) is not { } evse)
        {
            return cdr.Charge is null ? null : ChargeReports.DescribeUnknownEvse(given);
        }

        return await RunAloneAsync(evse.Location, () => DeriveAllAsync(cdr, given, evse.Id, ct), ct)
            ?? CdrCredits.WhyNot(credit.ParseCredit(), given.Total!);
    }

    private bool IsOfNetwork(ReceivedObject stored) =>
        context.Partners.Find(stored.Connection) is not { } partner
        || payers.IsOfNetwork(partner.Connection, new OcpiFields(stored.ParseJson()));

    private async Task ApplyChargeAsync(
        ReceivedObject stored, ChargeFields given, CancellationToken ct)
    {
        if (!given.HasStarted)
        {
            await FinishAsync(stored, null);
            return;
        }

        if (FindEvse(stored, given) is not { } evse)
        {
            await FinishAsync(stored, ChargeReports.DescribeUnknownEvse(given));
            return;
        }

        Task finished = Task.CompletedTask;
        await RunAloneAsync(evse.Location, UpdateAsync, ct);
        await finished;

        async Task<string?> UpdateAsync()
        {
            Charge? running = context.Database.Read(db => Charges.FindMetered(db, stored, given));
            string? why = await (running is not null
                ? _updates.FollowAsync(running, given, evse, isSaved: stored.IsApplied)
                : DeriveAllAsync(stored, given, evse.Id, ct));
            if (why is null && running is not null && stored.IsApplied)
            {
                return null;
            }

            if (why is null && MayMarkLater(stored, given))
            {
                context.Database.Deferred.Add(
                    stored.Number, db => ReceivedObjects.MarkApplied(db, stored));
                return null;
            }

            // The write is queued before a neighbor can mark the object as waiting again.
            finished = FinishAsync(stored, why);
            return why;
        }
    }

    /// <summary>
    /// An object whose mark is lost is applied again. A meter update would then get a later time,
    /// and a problem must leave the list at once.
    /// </summary>
    private bool MayMarkLater(ReceivedObject stored, ChargeFields given) =>
        (given.IsEnded || stored.Charge is null)
        && !context.Problems.Has(stored.Connection, WaitingProblem, stored.Name);

    private async Task RecoverAllAsync()
    {
        List<CpoSession> running = cpo.BackendReports.ListRunning();
        foreach (CpoSession session in running)
        {
            try
            {
                if (charges.Find(session.Report.Session) is { } charge)
                {
                    await RunAloneAsync(
                        charge.Location, () => RecoverAsync(charge), CancellationToken.None);
                }
            }
            catch (Exception failure) when (failure is not OperationCanceledException)
            {
                // One session must not hold up the updates of all others.
                context.Logger.WorkFailed($"Recovering session {session.Id}", failure);
            }
        }

        // After a long outage, the next round prunes the bridge's copies.
        await cpo.BackendReports.SaveAsync(running.Select(each => each.Id));
    }

    private async Task<string?> RecoverAsync(Charge charge)
    {
        Database file = context.Database;
        await cpo.BackendReports.RestoreAsync(
            charge.SessionId, file.Read(db => UnsavedReadings.Of(db, charge.Key)));
        if (file.Read(db => ReceivedObjects.Of(db, charge.Key)) is not [{ IsApplied: true } stored])
        {
            return null;
        }

        ChargeFields given = stored.ParseFields();
        if (file.Read(db => Charges.FindMetered(db, stored, given)) is { } running)
        {
            await _updates.RepeatAsync(
                running, given, file.Read(db => ReceivedObjects.ChangedAt(db, stored)));
        }

        return null;
    }

    /// <summary>
    /// Updates an object's session, and then the neighbors that it affects. Each of those is
    /// derived from its own surroundings, of which this object's may be only a part.
    /// </summary>
    private async Task<string?> DeriveAllAsync(
        ReceivedObject stored, ChargeFields given, EvseId evse, CancellationToken ct)
    {
        if (_nearby.Read(stored, given, evse) is not { } near)
        {
            return null;
        }

        List<MatchedCharge> all = ChargeMatcher.Match(near.Objects, near.Known);
        MatchedCharge own = all.First(each => each.Group.Has(near.Changed));
        List<ChargeObject> affected = all
            .FindAll(each => each != own && IsOutdated(each, near))
            .ConvertAll(each => each.Group.Source);
        if (await _updates.ApplyAsync(own, near, affected, ct) is { } why)
        {
            return why;
        }

        foreach (ChargeObject each in affected)
        {
            await FinishAsync(each.Stored!, await DeriveNeighborAsync(each, ct));
        }

        return null;
    }

    private async Task<string?> DeriveNeighborAsync(ChargeObject given, CancellationToken ct)
    {
        if (_nearby.Read(given.Stored!, given.Fields, given.Evse) is not { } near)
        {
            return null;
        }

        MatchedCharge own = ChargeMatcher.Match(near.Objects, near.Known)
            .First(each => each.Group.Has(near.Changed));
        return await _updates.ApplyAsync(own, near, [], ct);
    }

    /// <summary>Marks an object as applied, or lists why it must be retried.</summary>
    private Task FinishAsync(ReceivedObject stored, string? why) =>
        context.Database.WriteAsync(db =>
        {
            if (why is null)
            {
                ReceivedObjects.MarkApplied(db, stored);
                OcpiProblems.Clear(db, stored.Connection, WaitingProblem, stored.Name);
                return;
            }

            string verb = stored.Credits is null ? "bill it" : "carry out this credit";
            ReceivedObjects.MarkWaiting(db, stored);
            context.Problems.Raise(db, new OcpiProblem(
                stored.Connection, WaitingProblem, stored.Name,
                $"The node cannot {verb}, because {why}. It keeps retrying.")
            {
                Actions = ["write-off"],
                IsAboutMoney = true,
            });
        });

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
