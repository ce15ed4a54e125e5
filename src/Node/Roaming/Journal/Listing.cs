using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// Gives each session one row, although up to three records describe it. An ad hoc session between
/// two members has the key of its leg, so that either side can lose its record. Any other one has
/// the ID of the CPO's record. A reserved session and a fee have their own IDs.
/// </summary>
internal sealed class Listing(SessionSources sources, Timestamp now)
{
    private readonly ChargeFinder _finder = new(sources);

    /// <summary>Reads the charges that can still change without being booked, for a range of Unix
    /// ms. Each replaces the stored row with its key, and a null only hides that row.</summary>
    public static IEnumerable<(string Key, CompanyCharge? Charge)> ListUnfinished(
        SessionSources records, long fromMs, long untilMs)
    {
        Listing listing = new(records, default);
        return
        [
            .. from session in records.History.State.Sessions.Values
               where session.State == SessionState.Active
               where session.Home == records.Self || session.Evse.Company == records.Self
               select ($"{session.Id}", listing._finder.Of(session)),
            .. (records.Cpo?.ListUnfinished(fromMs - LedgerLimits.SessionMsMax, untilMs) ?? [])
                .SelectMany(listing.Replace),
            .. from session in records.Emsp?.ListUnbilled(fromMs, untilMs) ?? []
               select ($"{session.Leg}", listing._finder.Of(session)),
        ];
    }

    /// <summary>Returns the write that stores the row of a priced charge, or removes one.</summary>
    public Action<BillRows> Prepare(string key, CompanyCharge? priced)
    {
        ListedCharge? row = priced is null ? null : sources.List(priced);
        return rows => rows.Listed.Put(key, row, now);
    }

    /// <summary>Reads a finished record of the CPO, and returns the write.</summary>
    public Action<BillRows> Prepare(CpoSession session)
    {
        try
        {
            CompanyCharge? charge = Find(session) is { } found ? Price(found) : null;
            if (FindLeg(session) is not { } leg)
            {
                return Prepare($"{session.Id}", charge);
            }

            if (session.Home == sources.Self)
            {
                return Prepare($"{leg}", null) + Prepare($"{session.Id}", charge);
            }

            return session.State == CpoState.Billed
                ? Prepare($"{session.Id}", null) + Prepare($"{leg}", charge)
                : Prepare($"{session.Id}", charge);
        }
        catch (StoreCorruptException) when (sources.Emsp is not null)
        {
            // The session still counts, although its driver and its price are unknown.
            return new Listing(sources with { Emsp = null }, now).Prepare(session);
        }
        catch (StoreCorruptException)
        {
            return _ => { };
        }
    }

    /// <summary>Reads an own driver's session that has changed, and returns the write.</summary>
    public Action<BillRows> Prepare(DriverSession? session) =>
        FindLocal(session) is { IsOpen: false, NeedsReview: false } local
            ? Prepare(local)
            : FillIn(session);

    /// <inheritdoc cref="FillIn(DriverSession)"/>
    public Action<BillRows> FillIn(LegId leg)
    {
        try
        {
            return FillIn(sources.FindSession(leg));
        }
        catch (StoreCorruptException)
        {
            return _ => { };
        }
    }

    private static LegId? FindLeg(CpoSession session) =>
        session.Reservation is null ? session.Voucher?.Leg : null;

    /// <summary>Lists an own driver's ad hoc session whose CDR or CPO record this node has lost.
    /// The eMSP's record has fewer details, so it replaces no row and changes no sum.</summary>
    private Action<BillRows> FillIn(DriverSession? session)
    {
        // A waived session without the CPO's record has moved to another payer.
        if (session is not { Voucher: not null, HasStarted: true }
            || (session.Owner == sources.Self ? session.IsWaived : session.Cdr is null)
            || session.Describe() is not { } known
            || sources.Emsp!.Bills.Read(x => x.Listed.HasAny(known.Evse, known.StartedAt, known.At))
            || FindLocal(session) is not null)
        {
            return _ => { };
        }

        ListedCharge row = sources.List(Price(_finder.Of(session)));
        return rows => rows.Listed.PutRow($"{session.Leg}", row, now);
    }

    private CpoSession? FindLocal(DriverSession? session) =>
        session is { Authorization: { } grant } && session.Owner == sources.Self
            ? sources.Cpo?.FindByGrant(grant)
            : null;

    private CompanyCharge Price(CompanyCharge charge) => new ChargePricer(sources).Price(charge);

    /// <summary>A reserved session is listed from the ledger.</summary>
    private CompanyCharge? Find(CpoSession session) =>
        session is { State: not CpoState.Reserved, Reservation: null } ? _finder.Of(session) : null;

    private (string, CompanyCharge?)[] Replace(CpoSession session)
    {
        CompanyCharge? charge;
        try
        {
            charge = Find(session);
        }
        catch (StoreCorruptException)
        {
            charge = CompanyCharge.Of(session);
        }

        return FindLeg(session) is { } leg
            ? [($"{session.Id}", charge), ($"{leg}", null)]
            : [($"{session.Id}", charge)];
    }
}
