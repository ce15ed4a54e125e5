using Tomada.Charging;
using Tomada.Common;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Books what an own driver or a roaming partner owes for a marked leg.</summary>
internal sealed class SaleBooking(HandlerLedger ledger, SessionSources sources)
{
    private static readonly TimeSpan s_never = TimeSpan.FromDays(365_000);

    private readonly ChargeFinder _finder = new(sources);
    private readonly ChargePricer _pricer = new(sources);
    private readonly JournalDays _days = new(sources.History.State);

    public static Backoff Retry { get; } =
        new(JournalLimits.BookingInterval, JournalLimits.BookingRetryMax);

    /// <summary>Reads the records, and returns the write. One damaged row must not stop all bills,
    /// so its session counts as unpriced.</summary>
    public Action<BillRows> Prepare(BillMark mark)
    {
        Action<BillRows> book;
        try
        {
            DriverSession? session = sources.Emsp!.Find(mark.Leg);
            book = new Listing(sources, ledger.Now()).Prepare(session) + Read(mark, session);
        }
        catch (StoreCorruptException)
        {
            book = rows => Wait(rows, mark);
        }

        return rows =>
        {
            try
            {
                book(rows);
            }
            catch (StoreCorruptException)
            {
                Wait(rows, mark);
            }
        };
    }

    /// <summary>Returns the sale to book, or null if the node must wait for its records.</summary>
    private static JournalItem? Choose(BillRows rows, JournalItem? found, JournalItem? booked)
    {
        if (booked is null || found?.IsOlderThan(booked) == false)
        {
            return found;
        }

        Money adjusted = rows.SumCredits(booked.Id, booked.Cost.Currency);
        return adjusted.Amount > booked.Adjusted.Amount ? booked.AdjustTo(adjusted) : null;
    }

    private Action<BillRows> Read(BillMark mark, DriverSession? session)
    {
        if (session?.Backend?.Payer is not null)
        {
            return ReadPartner(mark, session);
        }

        LedgerBooking shared = new(sources, ledger.Now());
        bool isOwn = session?.Owner == sources.Self;
        if (session is { Voucher: not null, Cdr: null, HasStarted: true }
            && (isOwn ? session.HasEnded : session.IsSettledDirectly == true))
        {
            // No CDR comes for a session that is settled directly, so its last report counts.
            CompanyCharge own = _pricer.Price(_finder.Of(session)) with { Id = $"{mark.Leg}" };
            JournalItem? sold = own.IsEstimate ? null : ToItem(own);
            return shared.Prepare(isOwn ? [] : [own]) + (rows => BookDriver(rows, mark, sold));
        }

        List<CompanyCharge> charges = _finder.Find(mark.Leg).ConvertAll(_pricer.Price);
        bool isForDriver = charges is []
            || charges.Exists(each => each.Emsp == sources.Self && each.Type != ChargeType.Penalty);
        if (!isForDriver)
        {
            return shared.Prepare(charges) + (rows => rows.Remove(mark));
        }

        // The history can lack the newest CDR that the eMSP's record names.
        bool isBehind = session?.Cdr is { Session: var newest }
            && !charges.Exists(each => each.Id == $"{newest}");
        JournalItem? sale = isBehind ? null : Sum(charges);
        return shared.Prepare(charges) + (rows => BookDriver(rows, mark, sale));
    }

    private Action<BillRows> ReadPartner(BillMark mark, DriverSession session)
    {
        CpoSession? local = sources.Cpo?.FindByGrant(session.Authorization!.Value);
        if (!session.HasEnded || local?.State == CpoState.Charging)
        {
            return rows => Wait(rows, mark);
        }

        // Without the CPO's record the price is an estimate, which must replace no line.
        bool isEstimate = local is null && !session.IsWaived;
        CompanyCharge charge = _pricer.Price(_finder.Of(session)) with { Id = $"{mark.Leg}" };
        JournalItem? sale = ToItem(charge);
        return rows =>
        {
            bool keepsLine = rows.Outside.FindLast(mark.Leg) is not null && isEstimate;
            if (rows.Remove(mark) && !keepsLine)
            {
                rows.Outside.Book(mark.Leg, sale, mark.Since ?? ledger.Now(), _days);
            }
        };
    }

    /// <summary>A reservation's attempts add up, and a later CDR of an ad hoc session replaces the
    /// earlier ones. Returns null if one of them has no price.</summary>
    private JournalItem? Sum(List<CompanyCharge> charges)
    {
        JournalItem?[] items = charges is [.., { Type: ChargeType.AdHoc } newest]
            ? [ToItem(newest)]
            : [.. charges.Where(each => each.Type != ChargeType.Penalty).Select(ToItem)];
        if (items.Length == 0 || items.Contains(null))
        {
            return null;
        }

        return items.OfType<JournalItem>().OrderBy(each => each.Charge).Aggregate((sum, next) =>
            next.With([.. sum.Parts, .. next.Parts]) with { Cost = sum.Cost + next.Cost });
    }

    private JournalItem? ToItem(CompanyCharge charge)
    {
        if (ChargeAmounts.Of(charge, sources.Self) is not { Sale: { } sale, Role: var role })
        {
            return null;
        }

        ChargeNames names = sources.Name(charge);
        JournalItem item = JournalItem.Of(charge, role, sale) with { Location = names.Location };
        return sale.Account == JournalAccount.Drivers
            ? item with { Driver = names.Driver, DriverName = names.DriverName, Card = names.Card }
            : item;
    }

    private void Wait(BillRows rows, BillMark mark)
    {
        // The mark stays after the last try, so that the month's bills still warn of the session.
        TimeSpan pause = mark.Tries < JournalLimits.BookingTriesMax
            ? Retry.After(mark.Tries + 1)
            : s_never;
        rows.Postpone(mark, ledger.Now().Plus(pause));
    }

    private void BookDriver(BillRows rows, BillMark mark, JournalItem? found)
    {
        JournalLine? last = rows.Journal.FindLast(JournalAccount.Drivers, $"{mark.Leg}");
        if (Choose(rows, found, last?.Item) is not { } sale)
        {
            Wait(rows, mark);
            return;
        }

        if (!rows.Remove(mark))
        {
            return;
        }

        Timestamp at = mark switch
        {
            // Earlier releases billed a session in the month of its start.
            { Since: null } => sale.StartedAt,
            { Tries: 0, Since: { } since } => since,
            _ => ledger.Now(),
        };
        BillMonth month = _days.MonthOf(at);
        List<string> exported = rows.ListExported();
        bool isOld = mark.Since is null && !exported.Contains($"{month}");

        // An exported month stays closed, even if the clock or the time zone goes back.
        BillMonth open = exported is [.., var newest] ? BillMonth.Parse(newest).Plus(1) : month;
        month = !isOld && month.First < open.First ? open : month;
        foreach (JournalLine line in JournalLine.After(last, sale, at))
        {
            rows.Journal.Append(line with { Period = month.Number }, _days);
        }
    }
}
