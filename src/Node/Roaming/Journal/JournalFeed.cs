using System.Globalization;
using System.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the journal in the order of booking, for a program that follows it.</summary>
/// <param name="keeper">The journal.</param>
/// <param name="lostBeforeMs">Identifies the latest loss of data, after which lines are booked
/// again under other numbers.</param>
internal sealed class JournalFeed(Bookkeeper keeper, long? lostBeforeMs)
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
            !isBooked || lines.Count == JournalLimits.PageSize);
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
        string place = FormattableString.Invariant($"{lostBeforeMs} {line.Id}");
        Digest check = Digest.Of(Encoding.UTF8.GetBytes(place));
        return FormattableString.Invariant($"{line.Number}-{check.ToShortString()}");
    }
}
