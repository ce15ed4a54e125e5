using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>
/// Recognizes one transfer in files that describe it differently. Two entries count as two
/// transfers only if the files prove it.
/// </summary>
internal static class Duplicates
{
    /// <summary>Selects entries that are certainly different transfers.</summary>
    /// <param name="shares">The booked shares of one payment, all in one direction.</param>
    /// <returns>The selection, and whether the files could also mean more transfers.</returns>
    public static (List<EntryShare> Counted, bool IsUncertain) Count(EntryShare[] shares)
    {
        // The order depends only on the entries, so the order of imports cannot matter.
        List<EntryShare> counted = [];
        foreach (EntryShare share in shares
            .OrderByDescending(each => shares.Count(other => AreDistinct(each, other)))
            .ThenBy(each => each.Amount)
            .ThenBy(each => each.Entry.Id, StringComparer.Ordinal))
        {
            if (counted.TrueForAll(other => AreDistinct(share, other)))
            {
                counted.Add(share);
            }
        }

        bool isUncertain = counted.Exists(each => MayBeSeveral(each.Entry))
            || shares.Except(counted).Any(left => !counted.Exists(each => AreSame(each, left)));
        return (counted, isUncertain);
    }

    /// <summary>Returns whether two shares are certainly different transfers.</summary>
    public static bool AreDistinct(EntryShare one, EntryShare other)
    {
        (BankEntry a, BankEntry b) = (one.Entry.Bank, other.Entry.Bank);
        if (one.Entry.Id == other.Entry.Id)
        {
            return false;
        }

        if (one.Entry.Sources.Any(other.Entry.Sources.Contains))
        {
            return true;
        }

        bool isSameAmount = one.Amount == other.Amount || a.Booked == b.Booked;
        int? days = DaysApart(a, b);
        if (ShareId(a, b))
        {
            // An OFX ID can be just the entry's position in its download.
            bool isOfx = FormatsOf(one.Entry).Concat(FormatsOf(other.Entry)).All(x => x == "OFX");
            return (!isSameAmount && a.Day != b.Day)
                || (isOfx && days > BankJournalLimits.BookingLagDays);
        }

        if (!isSameAmount || days > BankJournalLimits.BookingLagDays)
        {
            return true;
        }

        // Each format has its own IDs, dates and account numbers.
        string[] formats = [.. FormatsOf(one.Entry).Intersect(FormatsOf(other.Entry))];
        if (formats.Length == 0)
        {
            return false;
        }

        // Some banks number the entries of each OFX download anew, and move a weekend's entries.
        bool idsDiffer = Differ(a.DetailId, b.DetailId) || Differ(a.EntryId, b.EntryId);
        return (days > 0 || idsDiffer) && formats.Any(each => each != "OFX");
    }

    /// <summary>Returns whether two whole entries can describe one transfer.</summary>
    public static bool MayBeSame(JournalEntry one, JournalEntry other) =>
        (one.Bank.Amount == other.Bank.Amount || one.Bank.Booked == other.Bank.Booked)
        && !AreDistinct(new EntryShare(one, 0), new EntryShare(other, 0));

    /// <summary>Returns whether the bank gave two entries the same ID.</summary>
    public static bool ShareId(BankEntry a, BankEntry b) => (a.DetailId, b.DetailId) switch
    {
        (not null, not null) => a.DetailId == b.DetailId,
        _ => Equal(a.EntryId, b.EntryId) || Equal(a.EntryId, b.DetailId)
            || Equal(a.DetailId, b.EntryId),
    };

    /// <summary>Returns whether both values are known and differ.</summary>
    public static bool Differ(string? a, string? b) =>
        a is not null && b is not null && !Equal(a, b);

    /// <summary>Returns whether both values are known and equal.</summary>
    public static bool Equal(string? a, string? b) =>
        a is not null && a.Equals(b, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<string> FormatsOf(JournalEntry entry) =>
        entry.Sources.Select(each => each.Format);

    private static int? DaysApart(BankEntry a, BankEntry b) =>
        a.Day?.DayNumber - b.Day?.DayNumber is { } days ? Math.Abs(days) : null;

    private static bool AreSame(EntryShare one, EntryShare other) =>
        one.Amount == other.Amount
        && one.Entry.Bank.Day == other.Entry.Bank.Day
        && ShareId(one.Entry.Bank, other.Entry.Bank);

    /// <summary>A statement lists a whole day, but each notification can be a new transfer.
    /// </summary>
    private static bool MayBeSeveral(JournalEntry entry) =>
        entry is { Bank: { EntryId: null, DetailId: null }, Sources.Length: > 1 }
        && FormatsOf(entry).All(each => each == "camt.054");
}
