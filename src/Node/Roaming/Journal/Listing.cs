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

    /// <summary>Reads an own driver's ad hoc session, and returns the write.</summary>
    public Action<BillRows> Prepare(DriverSession? session)
    {
        if (session is not { Authorization: { } grant, Voucher: not null, HasStarted: true })
        {
            return _ => { };
        }

        bool isOwn = session.Owner == sources.Self;
        if (isOwn && sources.Cpo?.FindByGrant(grant) is { } local)
        {
            return local is { IsOpen: false, NeedsReview: false } ? Prepare(local) : _ => { };
        }

        // A waived session without the CPO's record has moved to another payer.
        bool isListed = isOwn ? !session.IsWaived : session.Cdr is not null;
        return isListed ? Prepare($"{session.Leg}", Price(_finder.Of(session))) : _ => { };
    }

    private static LegId? FindLeg(CpoSession session) =>
        session.Reservation is null ? session.Voucher?.Leg : null;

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
