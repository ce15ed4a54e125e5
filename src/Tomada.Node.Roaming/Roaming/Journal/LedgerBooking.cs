using Tomada.Charging;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Books what members owe each other for charges on the ledger, under their own IDs.
/// </summary>
internal sealed class LedgerBooking(SessionSources sources, Timestamp now)
{
    private readonly JournalDays _days = new(sources.History.State);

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
        List<Action<JournalRows>> writes = [];
        foreach (CompanyCharge charge in charges
            .Where(each => each.Emsp == sources.Self || each.Evse.Company == sources.Self))
        {
            (ChargeRole role, AmountDue? sale, AmountDue? purchase) =
                ChargeAmounts.Of(charge, sources.Self);
            if ((sale?.Account == JournalAccount.Members ? sale : purchase) is { } due)
            {
                JournalItem item = JournalItem.Of(charge, role, due) with
                {
                    Location = sources.NamePlace(charge).Location,
                };
                writes.Add(rows => Book(rows, due.Account, item, charge.RecordedAt ?? now));
            }

            // An ad hoc session counts once: by the CPO's record, or else by its newest CDR.
            bool isCounted = charge.Type != ChargeType.AdHoc
                || (role == ChargeRole.Roaming && ReferenceEquals(charge, charges[^1]));
            if (isCounted)
            {
                List<JournalSum> counts = [.. JournalSum.Count(charge, role)];
                string key = charge.Type == ChargeType.AdHoc ? $"{charge.Leg}" : charge.Id;
                writes.Add(rows => rows.SetCounts(key, counts));
            }
        }

        return rows => writes.ForEach(write => write(rows.Journal));
    }

    /// <summary>An item's first line has the time of its record, so that it gets the same day
    /// whenever it is found.</summary>
    public void Book(JournalRows rows, JournalAccount account, JournalItem item, Timestamp issued)
    {
        try
        {
            rows.Book(account, item, rows.FindLast(account, item.Id) is null ? issued : now, _days);
        }
        catch (StoreCorruptException)
        {
            // The export of that line's month reports the damage.
        }
    }
}
