using System.Globalization;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Demo.Scenario;

/// <summary>An amount that was changed in a copy of the log, and the audit of that copy.</summary>
/// <param name="Height">The block that contains the amount.</param>
/// <param name="Original">The total of a CDR, as the companies decided it.</param>
/// <param name="Forged">The total in the copy.</param>
/// <param name="Findings">What the audit reports.</param>
internal sealed record Tampering(
    long Height, Money Original, Money Forged, IReadOnlyList<Finding> Findings)
{
    /// <summary>The first block that the audit rejects, or null if it names none.</summary>
    public long? RejectedHeight => Findings.Min(each => each.Height);

    /// <summary>
    /// Doubles the total of the newest CDR in a mirror, audits the mirror, and restores it.
    /// </summary>
    /// <returns>Null if the log has no CDR with a price.</returns>
    public static Tampering? Run(MirrorFolder mirror)
    {
        foreach (TileId bundle in Bundles(mirror).Reverse())
        {
            byte[] original = MirrorFolder.Read(mirror.FileOf(bundle));
            if (!EntryBundle.TryParse(bundle, original, out var parsed, out string? why))
            {
                throw new MirrorException(FindingClass.Encoding, why);
            }

            byte[][] entries = [.. parsed.Select(each => each.ToArray())];
            int at = Array.FindLastIndex(entries, each => FindCdr(each) is not null);
            if (at < 0)
            {
                continue;
            }

            long height = HeightOf(mirror, bundle.Start + at);
            (TransactionEntry entry, CdrIssued issued) = FindCdr(entries[at])!.Value;
            Money total = issued.Cdr.Total;
            CdrIssued forged = new(issued.Cdr with { Total = total + total });
            entries[at] = Entry.Codec.Encode(
                entry with { Effects = entry.Effects.Replace(issued, forged) });
            try
            {
                MirrorFolder.Write(mirror.FileOf(bundle), EntryBundle.Encode(entries));
                return new(height, total, forged.Cdr.Total, LogReplay.Run(mirror).Findings);
            }
            finally
            {
                MirrorFolder.Write(mirror.FileOf(bundle), original);
            }
        }

        return null;
    }

    private static IEnumerable<TileId> Bundles(MirrorFolder mirror) => TileId
        .Between(0, MirrorHead.Read(mirror, null, Audit.Ed25519.Verify).Head.Size)
        .Where(each => each.Level == TileId.Entries);

    private static long HeightOf(MirrorFolder mirror, long index) =>
        EntryFinder.Find(mirror, index.ToString(CultureInfo.InvariantCulture))!.Height;

    private static (TransactionEntry Entry, CdrIssued Issued)? FindCdr(byte[] bytes) =>
        Entry.Codec.Decode(bytes) is TransactionEntry entry
        && entry.Effects.OfType<CdrIssued>().FirstOrDefault(each => each.Cdr.Total.Amount > 0)
            is { } issued
            ? (entry, issued)
            : null;
}
