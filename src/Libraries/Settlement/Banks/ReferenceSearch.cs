using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Ledger;

namespace Tomada.Settlement.Banks;

/// <summary>
/// Searches one text for payment references. It looks at the letters and digits alone, and then
/// uses the separators between them to tell the period from the number.
/// </summary>
internal sealed partial class ReferenceSearch
{
    private const string Prefix = "TOMADA";
    private const int NetworkDigits = PaymentReference.NetworkDigits;

    // A period has at most seven digits, and a payment's number at most three.
    private const int DigitsMax = 10;

    // With fewer of the network's digits, a text is not taken for a damaged reference.
    private const int SimilarDigitsMin = 6;
    private const int CutDigitsMin = 4;

    private readonly string _text;

    // The text's letters and digits in upper case, and the index of each in the text.
    private readonly string _compact;
    private readonly int[] _places;

    private ReferenceSearch(string text)
    {
        _text = text;
        _places = new int[text.Length];
        char[] compact = new char[text.Length];
        int length = 0;
        for (int i = 0; i < text.Length; i++)
        {
            if (char.IsLetterOrDigit(text[i]))
            {
                _places[length] = i;
                compact[length++] = char.ToUpperInvariant(text[i]);
            }
        }

        _compact = new string(compact, 0, length);
    }

    private enum Gap
    {
        None,

        /// <summary>White space, which banks insert anywhere and people type for hyphens.</summary>
        Space,

        /// <summary>A hyphen or other punctuation.</summary>
        Mark,
    }

    public static ImmutableArray<ReferenceMention> FindAll(
        IEnumerable<string> texts, string? network)
    {
        List<ReferenceMention> found = [];
        foreach (string text in texts)
        {
            new ReferenceSearch(text).AddTo(found, network?.ToUpperInvariant());
        }

        return found.Count <= 1 ? [.. found] : WithoutRepetitions(found);
    }

    /// <summary>Drops the mentions that repeat a clear one, whole or cut short.</summary>
    private static ImmutableArray<ReferenceMention> WithoutRepetitions(List<ReferenceMention> found)
    {
        HashSet<PaymentReference> clear =
            [.. found.Where(each => each.Readings.Length == 1).Select(each => each.Readings[0])];
        HashSet<string> beginnings = found.Exists(each => each.IsDamaged)
            ? [.. clear.SelectMany(Beginnings)]
            : [];
        return
        [
            .. found.Where(each => each.Readings.Length switch
            {
                0 => !beginnings.Contains(new ReferenceSearch(each.Text)._compact),
                1 => true,
                _ => !each.Readings.Any(clear.Contains),
            }).DistinctBy(each => each.IsDamaged ? each.Text : string.Join(' ', each.Readings)),
        ];
    }

    private static IEnumerable<string> Beginnings(PaymentReference reference) =>
        from form in new[] { reference.Short, new ReferenceSearch(reference.ToString())._compact }
        from length in Enumerable.Range(1, form.Length)
        select form[..length];

    private static bool IsInRange(PaymentReference reference) =>
        reference.Period is >= 1 and <= LedgerLimits.PeriodMax
        && reference.Number is >= 1 and <= LedgerLimits.PeriodPaymentsMax;

    private void AddTo(List<ReferenceMention> found, string? network)
    {
        int done = 0;
        foreach (ValueMatch start in Start().EnumerateMatches(_compact))
        {
            if (start.Index < done)
            {
                continue;
            }

            bool isLong = _compact[start.Index] == 'T';
            int at = start.Index + start.Length;
            if (isLong && IsMessageId(start.Index))
            {
                done = at;
                continue;
            }

            (ImmutableArray<PaymentReference> readings, int end) =
                isLong ? ReadLong(at) : ReadShort(start.Index);
            string digits = _compact[at..Math.Min(at + NetworkDigits, _compact.Length)];
            bool isOurs = !readings.IsEmpty && (network is null || digits == network);
            if (isOurs || (network is not null && IsSimilar(digits, network)))
            {
                found.Add(new ReferenceMention(Excerpt(start.Index, end), isOurs ? readings : []));
                done = isOurs ? end : at;
            }
        }

        // The network's digits alone remain if the beginning of a reference is lost or mistyped.
        int alone = network is null ? -1 : _compact.IndexOf(network, StringComparison.Ordinal);
        if (done == 0 && alone >= 0)
        {
            found.Add(new ReferenceMention(Excerpt(alone, EndOfDigits(alone + NetworkDigits)), []));
        }
    }

    /// <summary>Checks for the ID of a pain.001 file, which banks quote in their texts.</summary>
    private bool IsMessageId(int start) => MessageId().IsMatch(_text.AsSpan(_places[start]));

    private static bool IsSimilar(string digits, string network) =>
        digits.AsSpan().CommonPrefixLength(network) >= CutDigitsMin
        || digits.Where((digit, i) => digit == network[i]).Count() >= SimilarDigitsMin;

    private (ImmutableArray<PaymentReference> Readings, int End) ReadShort(int start)
    {
        bool isRebate =
            _compact.ElementAtOrDefault(start + 4 + NetworkDigits) == PaymentReference.RebateMark;
        int length = isRebate ? PaymentReference.RebateLength : PaymentReference.ShortLength;
        int end = Math.Min(start + length, _compact.Length);
        string text = _compact[start..end];
        PaymentReference? read =
            ShortForm().IsMatch(text) ? PaymentReference.FromShort(text) : null;
        bool isValid = read is not null && IsInRange(isRebate ? read with { Number = 1 } : read);
        return (isValid ? [read!] : [], end);
    }

    /// <param name="network">The index of the network's first digit.</param>
    private (ImmutableArray<PaymentReference> Readings, int End) ReadLong(int network)
    {
        int first = Math.Min(network + NetworkDigits, _compact.Length);
        int last = EndOfDigits(first);
        if (last == first || !NetworkForm().IsMatch(_compact.AsSpan(network, NetworkDigits)))
        {
            return ([], last);
        }

        // Where separators survived, the period and the number need one too. Otherwise a reference
        // that was cut after period 12 would be read as payment 2 of period 1.
        Gap needed = GapBefore(first);
        string id = _compact.Substring(network, NetworkDigits).ToLowerInvariant();
        List<(PaymentReference Reference, int End)> readings = [];
        for (int split = first + 1; split < last; split++)
        {
            Gap gap = GapBefore(split);
            if (gap >= needed)
            {
                readings.AddRange(ReadNumbers(id, first, split, last));
            }

            if (gap == Gap.Mark)
            {
                break;
            }
        }

        return readings.Count == 0
            ? ([], last)
            : ([.. readings.Select(each => each.Reference)], readings.Min(each => each.End));
    }

    /// <summary>Lists the readings whose number starts at <paramref name="split"/>.</summary>
    private IEnumerable<(PaymentReference Read, int End)> ReadNumbers(
        string network, int first, int split, int last)
    {
        if (_compact[first] == '0' || _compact[split] == '0')
        {
            yield break;
        }

        for (int end = split + 1; end <= last; end++)
        {
            bool hasMoreDigits = end < _compact.Length && char.IsAsciiDigit(_compact[end]);
            Gap gap = hasMoreDigits ? GapBefore(end) : Gap.Mark;
            PaymentReference read = new(network, Parse(first, split), Parse(split, end));
            if (gap != Gap.None && IsInRange(read))
            {
                yield return (read, end);
            }

            if (gap == Gap.Mark)
            {
                break;
            }
        }
    }

    private int Parse(int start, int end) =>
        int.Parse(_compact.AsSpan(start, end - start), CultureInfo.InvariantCulture);

    private int EndOfDigits(int start)
    {
        int end = start;
        while (end < _compact.Length && end - start < DigitsMax && char.IsAsciiDigit(_compact[end]))
        {
            end++;
        }

        return end;
    }

    private Gap GapBefore(int index)
    {
        ReadOnlySpan<char> between = _text.AsSpan()[(_places[index - 1] + 1).._places[index]];
        if (between.IsEmpty)
        {
            return Gap.None;
        }

        return between.IsWhiteSpace() ? Gap.Space : Gap.Mark;
    }

    private string Excerpt(int start, int end) => _text[_places[start]..(_places[end - 1] + 1)];

    [GeneratedRegex(Prefix + "|RF[0-9]{2}")]
    private static partial Regex Start();

    [GeneratedRegex("^" + Prefix + "-[0-9A-F]{8}-[0-9A-F]{12}", RegexOptions.IgnoreCase)]
    private static partial Regex MessageId();

    [GeneratedRegex("^RF[0-9]{2}[0-9A-F]{8}(R[0-9A-Z]{10}|[0-9A-QS-Z][0-9A-Z]{5})$")]
    private static partial Regex ShortForm();

    [GeneratedRegex("^[0-9A-F]{8}$")]
    private static partial Regex NetworkForm();
}
