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
        // Such an entry stays free: it can concern several payments, or pay another one.
        foreach ((OwnPayment payment, List<EntryShare> shares) in allocation.Shares
            .Where(each => each.Value.Count <= BankJournalLimits.PaymentEntriesMax))
        {
            shares.AddRange([.. PossibleReturns(payment, shares)]);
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
                && each.Booked.Amount < each.Expected.Amount),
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
                    ProblemOf(each.Entry, each.Problem),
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
        string[] names = NamesOf(first);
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
            .Where(each => !Repeats(each.entry, AllocatedLike(each.entry)))
            .Take(BankJournalLimits.SuggestionsMax);
    }

    private static ImmutableArray<SuggestionReason> ReasonsFor(
        BankEntry bank, bool isAmount, PaymentAccount[] accounts, string[] names)
    {
        bool isAccount = bank.CounterpartyAccount is { } account
            && accounts.Any(each => each.IsAccount(account));
        bool isName = HasName(bank, names);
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
        from entry in ReturnCandidates(payment, paid)
        where allocation.IsFree(entry) && MayUndo(entry.Bank, payment, paid)
        where !Repeats(entry, shares.Where(each => each.Amount < 0).Select(each => each.Entry))
        orderby entry.Id
        select new EntryShare(entry, -paid.Amount, EntryProblem.PossibleReturn))
        .DistinctBy(each => each.Entry.Id).Take(BankJournalLimits.SuggestionsMax);

    private IEnumerable<JournalEntry> ReturnCandidates(OwnPayment payment, EntryShare paid)
    {
        BankEntry original = paid.Entry.Bank;
        long[] amounts = [Math.Abs(original.Amount.Amount), paid.Amount];
        IEnumerable<JournalEntry> equal = amounts.Distinct().SelectMany(WithAmount);
        if (!payment.Payment.IsOpen)
        {
            return equal;
        }

        return equal.Concat(allocation.Reversals).Concat(
            original.CounterpartyAccount is { } account ? journal.WithCounterparty(account) : []);
    }

    /// <summary>
    /// While a confirmation is at stake, any equal amount that goes back is a doubt, and so is a
    /// part of it that goes back to the same party. Fees can take up to half of a return.
    /// </summary>
    private bool MayUndo(BankEntry entry, OwnPayment payment, EntryShare paid)
    {
        BankEntry original = paid.Entry.Bank;
        int? days = entry.Day?.DayNumber - original.Day?.DayNumber;
        if (days is < 0 or > BankJournalLimits.ReturnDays)
        {
            return false;
        }

        bool isOpen = payment.Payment.IsOpen;
        bool isOpposite = Math.Sign(entry.Amount.Amount) == -Math.Sign(original.Amount.Amount);
        bool isSameParty = Duplicates.Equal(entry.CounterpartyAccount, original.CounterpartyAccount)
            || Duplicates.Equal(entry.CounterpartyName, original.CounterpartyName);
        long? value = EntryAllocation.ValueOf(entry, payment.Payment.Amount.Currency);
        bool isEqual = entry.Amount == original.Amount || entry.Amount == -original.Amount
            || Math.Abs(value ?? 0) == paid.Amount;
        if (!isEqual)
        {
            (long back, long sent) =
                (Math.Abs(entry.Amount.Amount), Math.Abs(original.Amount.Amount));
            bool mayLackFee = back < sent && back >= sent / 2
                && entry.Amount.Currency == original.Amount.Currency
                && !Duplicates.Differ(entry.EndToEndId, original.EndToEndId);
            return isOpen && isOpposite && (entry.IsReversal
                ? isSameParty || mayLackFee || HasName(entry, NamesOf(payment))
                : isSameParty && back < sent);
        }

        // A return can come from an account of the bank.
        return Duplicates.Differ(entry.CounterpartyAccount, original.CounterpartyAccount)
            ? entry.IsReversal && isOpen
            : entry.IsReversal || (isOpposite && (isOpen || isSameParty));
    }

    private EntryProblem ProblemOf(JournalEntry entry, EntryProblem problem)
    {
        if (!allocation.IsOwnAccount(entry.Bank))
        {
            return EntryProblem.OtherAccount;
        }

        return problem == EntryProblem.NoReference
            && AllocatedLike(entry).Any(other => Duplicates.MayBeSame(entry, other))
            ? EntryProblem.PossibleDuplicate
            : problem;
    }

    private IEnumerable<JournalEntry> AllocatedLike(JournalEntry entry) =>
        WithAmount(Math.Abs(entry.Bank.Amount.Amount)).Where(other =>
            other is { Bank: { IsPending: false, IsFee: false }, Assigned: not [] }
            && !allocation.IsFree(other));

    /// <summary>
    /// Returns whether an entry only repeats a transfer that already counts. A statement often
    /// lacks the reference that the notification has. Of two equal entries, either can be new.
    /// </summary>
    private bool Repeats(JournalEntry entry, IEnumerable<JournalEntry> counted)
    {
        BankEntry bank = entry.Bank;
        return counted.Any(other => other.Bank.Day == bank.Day
                && !Duplicates.Differ(other.Bank.CounterpartyAccount, bank.CounterpartyAccount)
                && Duplicates.MayBeSame(entry, other))
            && !WithAmount(Math.Abs(bank.Amount.Amount)).Any(other =>
                other.Bank.Amount == bank.Amount
                && other.Bank.Day == bank.Day
                && allocation.IsFree(other)
                && !Duplicates.MayBeSame(entry, other));
    }

    private string[] NamesOf(OwnPayment payment) =>
    [
        .. input.Accounts.Accounts.Where(each => each.Company == payment.Partner)
            .Select(each => each.Name).Append(payment.PartnerName).Select(FirstWord),
    ];

    private static bool HasName(BankEntry bank, string[] names)
    {
        string text = Fold(string.Join(' ', bank.Texts.Prepend(bank.CounterpartyName)));
        return names.Any(name =>
            name.Length >= NameLettersMin && text.Contains(name, StringComparison.Ordinal));
    }

    private IReadOnlyList<JournalEntry> WithAmount(long amount) =>
        _byAmount.GetValueOrDefault(amount) ?? (_byAmount[amount] = journal.WithAmount(amount));

    private static string FirstWord(string? name) => Fold(name ?? "").Split(' ')[0];

    /// <summary>Removes accents and case, as many banks do.</summary>
    private static string Fold(string text) => string.Concat(text.ToUpperInvariant().Select(each =>
        Accented.IndexOf(each, StringComparison.Ordinal) is >= 0 and var at ? Plain[at] : each));
}
