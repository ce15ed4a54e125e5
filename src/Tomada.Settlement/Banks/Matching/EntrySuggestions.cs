using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>
/// Finds entries without a usable reference that may concern a payment. A person decides on each.
/// </summary>
internal sealed class EntrySuggestions(
    MatchInput input, IJournalReader journal, EntryAllocation allocation)
{
    // Shorter words, such as "SA" or "de", occur in too many texts.
    private const int NameLettersMin = 4;

    private const string Accented = "ÁÀÂÃÄÇÉÈÊËÍÎÏÑÓÔÕÖÚÛÜ";
    private const string Plain = "AAAAACEEEEIIINOOOOUUU";

    private readonly Dictionary<long, IReadOnlyList<JournalEntry>> _byAmount = [];

    /// <summary>Adds to each payment the entries that may undo one of its transfers.</summary>
    public void AddPossibleReturns()
    {
        // Collected first, so that one entry can cast doubt on several payments.
        (OwnPayment Payment, EntryShare Share)[] found =
        [
            .. from pair in allocation.Shares
               where pair.Value.Count <= BankJournalLimits.PaymentEntriesMax
               from share in PossibleReturns(pair.Key, pair.Value)
               select (pair.Key, share),
        ];
        foreach ((OwnPayment payment, EntryShare share) in found)
        {
            allocation.Add(payment, share);
        }
    }

    /// <summary>Lists the entries that need a decision, with the payments that they may pay.
    /// </summary>
    public ImmutableArray<UnmatchedEntry> List(
        IEnumerable<PaymentMatch> matches, IReadOnlyList<PaymentOrder> orders)
    {
        PaymentMatch[] awaited =
        [
            .. matches.Where(each => each.Own.Payment.IsOpen
                && (each.Own.IsIncoming || !each.Own.IsReported)
                && each.Booked.Amount < each.Own.Payment.Amount.Amount),
        ];
        var suggested = Targets(awaited, orders).SelectMany(Suggest)
            .ToLookup(each => each.Entry.Id);
        return
        [
            .. allocation.Unplaced.Where(each => allocation.IsFree(each.Entry))
                .Concat(suggested.Select(x => (x.First().Entry, Problem: EntryProblem.NoReference)))
                .DistinctBy(each => each.Entry.Id)
                .OrderBy(each => each.Entry.Bank.Day)
                .ThenBy(each => each.Entry.Id, StringComparer.Ordinal)
                .Select(each => new UnmatchedEntry(
                    each.Entry,
                    allocation.IsOwnAccount(each.Entry.Bank)
                        ? each.Problem
                        : EntryProblem.OtherAccount,
                    [
                        .. suggested[each.Entry.Id].Select(found => found.Suggestion)
                            .OrderByDescending(suggestion => suggestion.Reasons.Length)
                            .DistinctBy(x => string.Join(' ', x.Payments.Select(one => one.Id))),
                    ])),
        ];
    }

    /// <summary>Lists what one transfer may pay: a payment, its remainder, or several.</summary>
    private static IEnumerable<(OwnPayment[] Payments, long Amount)> Targets(
        PaymentMatch[] awaited, IReadOnlyList<PaymentOrder> orders)
    {
        foreach (PaymentMatch match in awaited)
        {
            yield return ([match.Own], match.Own.Payment.Amount.Amount);
            if (match.Remainder != match.Own.Payment.Amount)
            {
                yield return ([match.Own], match.Remainder.Amount);
            }
        }

        var own = awaited.ToDictionary(each => each.Own.Id, each => each.Own);
        IEnumerable<OwnPayment[]> byPartner = own.Values
            .GroupBy(each => (each.Partner, each.IsIncoming, each.Payment.Amount.Currency))
            .Select(each => each.ToArray());
        IEnumerable<OwnPayment[]> byFile = orders.Where(each => own.ContainsKey(each.Payment))
            .GroupBy(each => (each.File, each.Group), each => own[each.Payment])
            .Select(each => each.ToArray());
        foreach (OwnPayment[] several in byPartner.Concat(byFile).Where(each => each.Length > 1))
        {
            decimal sum = several.Sum(each => (decimal)each.Payment.Amount.Amount);
            yield return (several, (long)Math.Min(sum, long.MaxValue));
        }
    }

    private IEnumerable<(JournalEntry Entry, Suggestion Suggestion)> Suggest(
        (OwnPayment[] Payments, long Amount) target)
    {
        OwnPayment first = target.Payments[0];
        Currency currency = first.Payment.Amount.Currency;
        int closed = target.Payments.Max(each => each.ClosedOn).DayNumber;
        PaymentAccount[] accounts =
            [.. input.Accounts.Accounts.Where(each => each.Company == first.Partner)];
        string[] names =
            [.. accounts.Select(each => each.Name).Append(first.PartnerName).Select(FirstWord)];
        IEnumerable<JournalEntry> fromPartner = accounts
            .Where(each => target.Payments.Length == 1 && each.HasAccount)
            .SelectMany(each => journal.WithCounterparty(each.Iban ?? each.Number!))
            .Where(each => !(each.Bank.Day?.DayNumber < closed));
        return (
            from entry in WithAmount(target.Amount).Concat(fromPartner).DistinctBy(x => x.Id)
            let bank = entry.Bank
            let value = EntryAllocation.Toward(first, EntryAllocation.ValueOf(bank, currency) ?? 0)
            where value > 0 && !bank.IsPending && !bank.IsReversal && allocation.IsFree(entry)
            where !(bank.Day?.DayNumber < closed - BankJournalLimits.SuggestedEarlierDays)
            let reasons = ReasonsFor(bank, value == target.Amount, accounts, names)
            where !reasons.IsEmpty
            orderby reasons.Length descending, bank.Day descending, entry.Id
            select (entry, new Suggestion([.. target.Payments], reasons)))
            .Where(each => !RepeatsAllocated(each.entry))
            .Take(BankJournalLimits.SuggestionsMax);
    }

    private static ImmutableArray<SuggestionReason> ReasonsFor(
        BankEntry bank, bool isAmount, PaymentAccount[] accounts, string[] names)
    {
        string text = Fold(string.Join(' ', bank.Texts.Prepend(bank.CounterpartyName)));
        bool isAccount = bank.CounterpartyAccount is { } account
            && accounts.Any(each => each.IsAccount(account));
        bool isName = names.Any(name =>
            name.Length >= NameLettersMin && text.Contains(name, StringComparison.Ordinal));
        return
        [
            .. isAmount ? [SuggestionReason.Amount] : Array.Empty<SuggestionReason>(),
            .. isAccount ? [SuggestionReason.Account] : Array.Empty<SuggestionReason>(),
            .. isName && (isAmount || isAccount)
                ? [SuggestionReason.Name]
                : Array.Empty<SuggestionReason>(),
        ];
    }

    private IEnumerable<EntryShare> PossibleReturns(
        OwnPayment payment, List<EntryShare> shares) => (
        from paid in shares
        where paid is { Amount: > 0, Problem: null, Entry.Bank.IsPending: false }
        let original = paid.Entry.Bank
        from entry in WithAmount(Math.Abs(original.Amount.Amount))
        where allocation.IsFree(entry) && MayUndo(entry.Bank, original, payment.Payment.IsOpen)
        let share = new EntryShare(entry, -paid.Amount, EntryProblem.PossibleReturn)
        where shares.TrueForAll(each => each.Amount > 0 || Duplicates.AreDistinct(each, share))
        orderby entry.Id
        select share).DistinctBy(each => each.Entry.Id).Take(BankJournalLimits.SuggestionsMax);

    /// <summary>While a confirmation is at stake, any equal amount that goes back is a doubt.
    /// </summary>
    private static bool MayUndo(BankEntry entry, BankEntry original, bool isOpen)
    {
        int? days = entry.Day?.DayNumber - original.Day?.DayNumber;
        if (days is < 0 or > BankJournalLimits.ReturnDays
            || entry.Amount.Currency != original.Amount.Currency
            || Duplicates.Differ(entry.CounterpartyAccount, original.CounterpartyAccount))
        {
            return false;
        }

        bool isSameParty = Duplicates.Equal(entry.CounterpartyAccount, original.CounterpartyAccount)
            || Duplicates.Equal(entry.CounterpartyName, original.CounterpartyName);
        return entry.IsReversal || (entry.Amount == -original.Amount && (isOpen || isSameParty));
    }

    /// <summary>
    /// Returns whether an entry may repeat a transfer that already pays a payment. A statement
    /// often lacks the reference that the notification has.
    /// </summary>
    private bool RepeatsAllocated(JournalEntry entry)
    {
        EntryShare candidate = new(entry, entry.Bank.Amount.Amount);
        return WithAmount(Math.Abs(candidate.Amount)).Any(other =>
            other.Bank.Amount == entry.Bank.Amount
            && !other.Bank.IsPending
            && other.Assigned is not []
            && !allocation.IsFree(other)
            && !Duplicates.AreDistinct(candidate, candidate with { Entry = other }));
    }

    private IReadOnlyList<JournalEntry> WithAmount(long amount) =>
        _byAmount.GetValueOrDefault(amount) ?? (_byAmount[amount] = journal.WithAmount(amount));

    private static string FirstWord(string? name) => Fold(name ?? "").Split(' ')[0];

    /// <summary>Removes accents and case, as many banks do.</summary>
    private static string Fold(string text) => string.Concat(text.ToUpperInvariant().Select(each =>
        Accented.IndexOf(each, StringComparison.Ordinal) is >= 0 and var at ? Plain[at] : each));
}
