using System.Globalization;
using System.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the journal in the order of booking, for a program that follows it.</summary>
internal sealed class JournalFeed(Bookkeeper keeper, SessionSources sources)
{
    /// <summary>Returns null if this journal has not issued the cursor since its last restore.
    /// </summary>
    public async Task<JournalLinesAnswer?> ReadAsync(string cursor, CancellationToken ct)
    {
        long after = 0;
        if (cursor.Length > 0
            && !(long.TryParse(cursor.Split('-')[0], NumberStyles.None, null, out after)
                && keeper.Store.Read(rows => rows.Journal.List(after - 1, 1)) is [var seen]
                && CursorOf(seen) == cursor))
        {
            return null;
        }

        bool isBooked = await keeper.CatchUpAsync(ct, JournalLimits.PagesPerRequestMax);
        List<JournalLine> lines =
            keeper.Store.Read(rows => rows.Journal.List(after, JournalLimits.PageSize));
        return new(
            [.. lines.Select(Describe)], lines is [.., var last] ? CursorOf(last) : cursor,
            !isBooked || lines.Count == JournalLimits.PageSize, sources.HasAll(null, null));
    }

    private static JournalLineAnswer Describe(JournalLine line)
    {
        JournalItem item = line.Item;
        return new(
            line.Id, line.Corrects, line.Day.ToString("O", CultureInfo.InvariantCulture),
            JournalCsv.KindOf(line), $"{line.Account}".ToUpperInvariant(), item.Party?.Value,
            item.Driver, JournalItem.NameOf(item.Type), item.Id, item.Evse?.ToString(),
            line.EnergyWh, line.Net, line.Tax, line.Net + line.Tax);
    }

    private string CursorOf(JournalLine line)
    {
        // After a loss of data, lines are booked again under other numbers.
        string place = FormattableString.Invariant($"{sources.Loss.Id} {line.Id}");
        Digest check = Digest.Of(Encoding.UTF8.GetBytes(place));
        return FormattableString.Invariant($"{line.Number}-{check.ToShortString()}");
    }
}
