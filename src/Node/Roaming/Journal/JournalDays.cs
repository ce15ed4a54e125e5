using NodaTime;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>The company's calendar: days in the time zone of the network's periods.</summary>
internal sealed class JournalDays(LedgerState state)
{
    private readonly DateTimeZone _zone =
        LocalClock.Zone(LocalClock.VersionOf(state.Edition), BillMonth.ZoneOf(state));

    public BillMonth MonthOf(Timestamp time) => BillMonth.Of(state, time);

    public DateOnly Of(Timestamp time) =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs).InZone(_zone).Date.ToDateOnly();

    /// <summary>A charge counts on the day of its start, unless it became known in a later month.
    /// Every change counts on its own day, so that none moves the revenue of the past.</summary>
    public DateOnly Of(JournalLine line)
    {
        (DateOnly start, DateOnly booked) = (Of(line.Item.StartedAt), Of(line.BookedAt));
        bool isSameMonth = (start.Year, start.Month) == (booked.Year, booked.Month);
        return line.Sequence == 1 && isSameMonth ? start : booked;
    }

    public Timestamp StartOf(DateOnly day) => new(
        _zone.AtLeniently(LocalDate.FromDateOnly(day).AtMidnight()).ToInstant()
            .ToUnixTimeMilliseconds());
}
