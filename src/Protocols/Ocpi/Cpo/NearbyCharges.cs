using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>The input of <see cref="ChargeMatcher"/>.</summary>
/// <param name="Changed">The object that is being applied.</param>
/// <param name="Objects">That object, and all objects of the known charges.</param>
/// <param name="Known">The charges that it may belong to or conflict with.</param>
internal sealed record Neighborhood(
    ChargeObject Changed, List<ChargeObject> Objects, List<KnownCharge> Known);

/// <summary>Reads the stored facts around one object. It parses only what an index selects.
/// </summary>
internal sealed class NearbyCharges(
    OcpiContext context, BackendEvses evses, PayerFinder payers, CpoService cpo)
{
    /// <summary>Call it while no other object of the location is being applied.</summary>
    /// <returns>Null if the object has since been removed, or replaced by a newer version.
    /// </returns>
    public Neighborhood? Read(ReceivedObject stored, ChargeFields given, EvseId evse)
    {
        if (context.Database.Read(db => ReceivedObjects.FindUnchanged(db, stored)) is not { } now)
        {
            return null;
        }

        Charge? own =
            now.Charge is { } key ? context.Database.Read(db => Charges.Find(db, key)) : null;
        ChargeObject changed = Describe(now, given, evse, own);
        List<ChargeObject> objects = [changed];
        List<Charge> near = [];
        if (own is not null)
        {
            Add(own);
        }

        context.Database.Read(db => ListNear(db, objects)).ForEach(Add);
        return new Neighborhood(changed, objects, near.ConvertAll(x => Describe(x, objects)));

        void Add(Charge charge)
        {
            if (near.Exists(each => each.Key == charge.Key))
            {
                return;
            }

            near.Add(charge);
            objects.AddRange(
                from each in context.Database.Read(db => ReceivedObjects.Of(db, charge.Key))
                where each.Number != stored.Number
                let fields = each.ParseFields()
                let place = evses.Find(each.Connection, each.Party, fields.Location, fields.Evse)
                select Describe(each, fields, place?.Id ?? charge.Evse, charge));
        }
    }

    private static List<Charge> ListNear(SqliteConnection db, List<ChargeObject> objects) =>
        [.. objects.SelectMany(each => Charges.ListNear(db, each))];

    private ChargeObject Describe(
        ReceivedObject stored, ChargeFields fields, EvseId evse, Charge? charge)
    {
        string token = payers.IdOf(fields.Token);
        return new ChargeObject(fields, evse, token)
        {
            Stored = stored,
            Credits = stored.IsCdr
                ? context.Database.Read(db => ReceivedObjects.CreditsOf(db, stored))
                    .ConvertAll(each => each.ParseCredit())
                : [],
            Shift = charge?.StartedAt == fields.Start ? charge.Shift : TimeSpan.Zero,
            IsWaived = stored.IsWrittenOff && !HasCdr(charge, fields),
            HasUnknownToken = stored.IsCdr && payers.FindHome(token) is null,
        };
    }

    /// <summary>A billed CDR can have a problem too, whose write-off must not revoke it.</summary>
    private bool HasCdr(Charge? charge, ChargeFields cdr) =>
        charge is not null && cpo.Store.Find(charge.SessionId) is { } session
        && (session.Next?.Cdr ?? session.Backend?.Cdr) == ChargeReports.IdOf(cdr);

    private KnownCharge Describe(Charge charge, List<ChargeObject> objects)
    {
        if (cpo.Store.Find(charge.SessionId) is not { Backend: { } backend } session)
        {
            return new KnownCharge(charge);
        }

        (BackendStage stage, Digest? cdrId) =
            session.Next is { } next ? (next.Stage, next.Cdr) : (backend.Stage, backend.Cdr);

        // After a restore, the billed CDR can arrive again without a link.
        List<ChargeObject> linked = objects.FindAll(
            each => each.Stored!.Charge is { } key ? key == charge.Key : each.Evse == charge.Evse);
        ChargeObject? cdr =
            linked.Find(each => each.Fields.IsCdr && ChargeReports.IdOf(each.Fields) == cdrId);
        LedgerState state = context.Ledger.State();
        bool lacksCdr = cdrId is not null && cdr is null;
        bool isClosed = session.State is CpoState.Billed or CpoState.Recorded
            && (lacksCdr || linked.Exists(each => each.IsLegacy)
                || state.Time > BillingPolicy.DeadlineOf(state, session));
        return new KnownCharge(charge)
        {
            IsListed = true,
            HasPayer = session.HasPayer,
            IsVoid = stage == BackendStage.Void,
            IsDecided = session.Decided is not null,
            IsKeptByStaff = stage == BackendStage.Void
                && session is { Decided: not null, Next: null }
                && session.State is CpoState.Reporting or CpoState.Billed or CpoState.Recorded,
            IsFixed = session.Decided is not null || isClosed,
            IsOverdue = stage == BackendStage.Overdue,
            Cdr = cdr,
            LacksCdr = lacksCdr,
            AwaitsVoucher = session.Grant is { Voucher: null, Alias: not null },
            Starts = session.Voucher?.Start is { } starts
                ? (payers.ToWall(starts.From), payers.ToWall(starts.Until))
                : null,
        };
    }
}
