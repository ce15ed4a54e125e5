using Tomada.Charging;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Books what members owe each other for charges on the ledger, under their own IDs.
/// </summary>
internal sealed class LedgerBooking(SessionSources sources, Timestamp now)
{
    private readonly JournalDays _days = new(sources.History.State);
    private readonly Listing _listing = new(sources, now);

    /// <summary>Reads a leg's charges, and returns the write. It skips damaged records.</summary>
    public Action<BillRows> Prepare(LegId leg)
    {
        try
        {
            ChargePricer pricer = new(sources);
            return Prepare(new ChargeFinder(sources).Find(leg).ConvertAll(pricer.Price));
        }
        catch (StoreCorruptException)
        {
            return _ => { };
        }
    }

    public Action<BillRows> Prepare(List<CompanyCharge> charges)
    {
        List<Action<BillRows>> writes = [];
        foreach (CompanyCharge charge in charges
            .Where(each => each.Emsp == sources.Self || each.Evse.Company == sources.Self))
        {
            ChargeRole role = ChargeAmounts.Of(charge, sources.Self).Role;
            if (Describe(charge) is var (account, item))
            {
                List<(Timestamp At, JournalItem Item)> past = ListPast(charge, item);
                writes.Add(rows => Book(rows.Journal, account, item, past));
            }

            if (charge.Type != ChargeType.AdHoc)
            {
                writes.Add(_listing.Prepare(charge.Id, charge));
            }
            else if (role != ChargeRole.Own && ReferenceEquals(charge, charges[^1]))
            {
                writes.Add(CountAdHoc(charge, role));
            }
        }

        return rows => writes.ForEach(write => write(rows));
    }

    /// <summary>Books an item. Its first lines have the times of its past, so that they get the
    /// same days whenever it is found.</summary>
    public void Book(
        JournalRows rows, JournalAccount account, JournalItem item,
        List<(Timestamp At, JournalItem Item)> past)
    {
        try
        {
            foreach ((Timestamp at, JournalItem then) in
                rows.FindLast(account, item.Id) is null ? past : [(now, item)])
            {
                rows.Book(account, then, at, _days);
            }
        }
        catch (StoreCorruptException)
        {
            // The export of that line's month reports the damage.
        }
    }

    private (JournalAccount Account, JournalItem Item)? Describe(CompanyCharge charge)
    {
        (ChargeRole role, AmountDue? sale, AmountDue? purchase) =
            ChargeAmounts.Of(charge, sources.Self);
        if ((sale?.Account == JournalAccount.Members ? sale : purchase) is not { } due)
        {
            return null;
        }

        JournalItem item = JournalItem.Of(charge, role, due);
        return (due.Account, item with { Location = sources.NamePlace(charge.Evse).Location });
    }

    private List<(Timestamp At, JournalItem Item)> ListPast(CompanyCharge charge, JournalItem item)
    {
        if (charge is not { Original: not null, RecordedAt: { } recordedAt })
        {
            return [(charge.RecordedAt ?? now, item)];
        }

        IEnumerable<IssuedCredit> credits = charge.Adjusted > 0
            ? sources.Credits().Where(each => each.Terms.Charge == item.Charge)
            : [];
        return PastAmounts
            .List(charge, recordedAt, new ChargeFinder(sources).FindDispute(item.Charge), credits)
            .ConvertAll(each => (each.At, Describe(each.Charge)!.Value.Item));
    }

    /// <summary>Counts a session by its newest CDR, so that a sale needs no record of the CPO. That
    /// record counts again once the CDR is revoked.</summary>
    private Action<BillRows> CountAdHoc(CompanyCharge charge, ChargeRole role)
    {
        ChargeFinder finder = new(sources);
        bool isSale = role == ChargeRole.Visitor;
        Action<BillRows> list =
            _listing.Prepare($"{charge.Leg}", isSale && finder.IsRevoked(charge) ? null : charge);
        bool isRecovered = isSale
            && sources.Loss.MayInclude(sources.History.State, charge.StartedAt)
            && finder.IsOnlyOnLedger(charge);
        return isRecovered
            ? list + (rows => rows.Journal.AddRecovered(charge.Leg!.Value, charge.StartedAt))
            : list;
    }
}
