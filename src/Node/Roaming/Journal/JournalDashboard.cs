using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the dashboard's days from the journal's sums.</summary>
internal static class JournalDashboard
{
    /// <summary>Returns the last days, and the time before which they may lack sales.</summary>
    public static async Task<(OverviewDayAnswer[] Days, Timestamp? LacksBefore)> ReadAsync(
        Bookkeeper keeper, SessionSources records, Timestamp now, int count, CancellationToken ct)
    {
        JournalDays calendar = new(records.History.State);
        DateOnly[] days =
            [.. Enumerable.Range(1 - count, count + 1).Select(calendar.Of(now).AddDays)];
        long[] starts = Array.ConvertAll(days, day => calendar.StartOf(day).UnixMs);
        JournalTotals totals =
            await JournalTotals.OpenAsync(keeper, records, starts[0], starts[^1], ct);
        List<JournalSum>[] sessions = totals.Sum(
            [SumKind.Sessions, SumKind.EnergyWh],
            Array.ConvertAll(starts, ms => ms / JournalSum.SlotMs));
        return (
            keeper.Store.Read(rows => days.Zip(sessions, (x, y) => Read(rows, x, y)).ToArray()),
            totals.IsComplete ? records.FindLoss(new(starts[0]), new(starts[^1])) : now);
    }

    /// <summary>What its own drivers pay at other CPOs is no revenue of the company's EVSEs.
    /// </summary>
    private static OverviewDayAnswer Read(BillRows rows, DateOnly day, List<JournalSum> sessions)
    {
        JournalSum[] roaming = [.. Sum(SumKind.Partners), .. Sum(SumKind.Members)];
        IEnumerable<JournalSum> own = Sum(SumKind.Drivers).Where(x => x.Role == ChargeRole.Own);
        return new(
            new Timestamp(new DateTimeOffset(day, default, default).ToUnixTimeMilliseconds()),
            Count(SumKind.Sessions), Count(SumKind.EnergyWh),
            JournalSum.Amounts(roaming.Concat(own)), JournalSum.Amounts(roaming));

        List<JournalSum> Sum(SumKind kind) =>
            rows.Journal.Sum(kind, day.DayNumber, day.DayNumber + 1);

        long Count(SumKind kind) =>
            sessions.Where(x => x.Kind == kind && x.Role != ChargeRole.Roaming).Sum(x => x.Value);
    }
}
