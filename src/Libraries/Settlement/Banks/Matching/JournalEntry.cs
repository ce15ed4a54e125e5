using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>A statement that lists an entry.</summary>
/// <param name="Statement">A hash that identifies the statement.</param>
/// <param name="Format">The format of its file, as in <see cref="BankFile.Format"/>.</param>
public readonly record struct EntrySource(long Statement, string Format);

/// <summary>
/// A bank entry in the journal. Its ID is a hash of its content, so overlapping files add it once.
/// </summary>
/// <param name="Id">16 hexadecimal digits.</param>
/// <param name="Bank">What the bank wrote.</param>
/// <param name="Sources">The statements that list it.</param>
/// <param name="Assigned">The payments to which a person assigned it. It is empty if a person
/// dismissed the entry, and null without a decision.</param>
public sealed record JournalEntry(
    string Id, BankEntry Bank, ImmutableArray<EntrySource> Sources, PaymentId[]? Assigned = null)
{
    private const int IdDigits = 16;

    /// <summary>Gives each entry of a file its ID and its stored form.</summary>
    /// <param name="file">A file that was read.</param>
    /// <param name="hash">A hash that identifies the file.</param>
    public static IEnumerable<(JournalEntry Entry, byte[] Stored)> From(BankFile file, Digest hash)
    {
        Dictionary<int, EntrySource> statements = [];
        Dictionary<(long, Digest), int> repeats = [];
        foreach (BankEntry entry in file.Entries)
        {
            // One file can hold statements that overlap, or an original and its copy.
            if (!statements.TryGetValue(entry.Statement, out EntrySource source))
            {
                Digest statement = Digest.Of(hash.ToArray(), Bytes(statements.Count));
                source = statements[entry.Statement] = new EntrySource(
                    BinaryPrimitives.ReadInt64BigEndian(statement.ToArray()), file.Format!);
            }

            // Earlier releases did not read the bank and the branch, and an entry keeps its ID.
            byte[] stored = StoredEntry.Write(entry);
            Digest content = Digest.Of((entry.BankCode ?? entry.Branch) is null
                ? stored
                : StoredEntry.Write(entry with { BankCode = null, Branch = null }));

            // Equal entries in one statement are separate transfers.
            int repeat = repeats.GetValueOrDefault((source.Statement, content));
            repeats[(source.Statement, content)] = repeat + 1;
            Digest id = repeat == 0 ? content : Digest.Of(content.ToArray(), Bytes(repeat));
            yield return (new JournalEntry(id.ToString()[..IdDigits], entry, [source]), stored);
        }

        static byte[] Bytes(int number) =>
            Encoding.ASCII.GetBytes(FormattableString.Invariant($"{number}"));
    }

    /// <summary>Returns whether an entry can concern a payment, whatever its amount is.</summary>
    public static bool IsLinked(BankEntry entry, string network) =>
        entry.IsReversal
        || IsOwnId(entry.MessageId)
        || IsOwnId(entry.PaymentInformationId)
        || !entry.FindReferences(network).IsEmpty;

    /// <summary>Returns whether a text has the form of an entry's ID.</summary>
    public static bool IsId(string text) =>
        text.Length == IdDigits && text.All(char.IsAsciiHexDigitLower);

    private static bool IsOwnId(string? id) =>
        id?.StartsWith("TOMADA", StringComparison.OrdinalIgnoreCase) == true;
}
