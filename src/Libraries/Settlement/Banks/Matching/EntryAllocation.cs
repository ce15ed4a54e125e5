using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>Finds the payments to which each entry belongs, and splits it among them.</summary>
internal sealed class EntryAllocation(MatchInput input, IReadOnlyList<PaymentOrder> orders)
{
    private readonly Dictionary<PaymentId, OwnPayment?> _payments =
        input.Open.ToDictionary(each => each.Id, OwnPayment? (each) => each);

    private readonly ILookup<string?, PaymentOrder> _byFile =
        orders.ToLookup(string? (each) => each.File, StringComparer.OrdinalIgnoreCase);

    private readonly ILookup<string?, PaymentOrder> _byGroup = orders
        .Where(each => each.Group is not null)
        .ToLookup(each => each.Group, StringComparer.OrdinalIgnoreCase);

    private readonly HashSet<string> _taken = [];

    private ILookup<Money, JournalEntry>? _accepted;
    private bool _hasSeveralAccounts;

    /// <summary>The shares of each payment that has any.</summary>
    public Dictionary<OwnPayment, List<EntryShare>> Shares { get; } = [];

    /// <summary>The entries whose reference is damaged or unknown.</summary>
    public List<(JournalEntry Entry, EntryProblem Problem)> Unplaced { get; } = [];

    /// <summary>The reversals that belong to no payment.</summary>
    public List<JournalEntry> Reversals { get; } = [];

    /// <summary>Returns the amount that an entry transferred in a currency, if it states one.
    /// </summary>
    public static long? ValueOf(BankEntry entry, Currency currency)
    {
        if (entry.Amount.Currency == currency)
        {
            return entry.Amount.Amount;
        }

        return entry.Instructed is { } sent && sent.Currency == currency ? sent.Amount : null;
    }

    /// <summary>Converts a signed bank amount to the direction of a payment.</summary>
    public static long Toward(OwnPayment payment, long value) =>
        payment.IsIncoming ? value : -value;

    /// <summary>Returns whether an entry has neither a payment nor a decision.</summary>
    public bool IsFree(JournalEntry entry) =>
        entry is { Assigned: null, Bank.IsFee: false } && !_taken.Contains(entry.Id);

    /// <summary>Without a listed account, the journal must have only one.</summary>
    public bool IsOwnAccount(BankEntry entry) => input.ChecksAccount
        ? entry.Account is { } account && input.Accounts.Accounts.Any(each =>
            each.Company == input.Company && each.IsAccount(account)
            && each.MayBeAt(entry.BankCode, entry.Branch))
        : !_hasSeveralAccounts;

    public OwnPayment? Find(PaymentId id) =>
        _payments.TryGetValue(id, out OwnPayment? known) ? known : _payments[id] = input.Find(id);

    public void Allocate(IReadOnlyList<JournalEntry> linked)
    {
        _accepted = linked.Where(each => each.Assigned is [_, ..]).ToLookup(x => x.Bank.Booked);
        BankEntry[] undecided = [.. linked.Where(x => x.Assigned is null).Select(x => x.Bank)];
        _hasSeveralAccounts = Differ(x => x.Account) || Differ(x => x.BankCode);
        foreach (JournalEntry entry in linked)
        {
            if (entry.Assigned is { } assigned)
            {
                Assign(entry, [.. assigned.Select(Find).OfType<OwnPayment>()]);
            }
            else if (!entry.Bank.IsFee)
            {
                Place(entry);
            }
        }

        LinkReversals(linked.Where(each => each.Bank.IsReversal && IsFree(each)));
        Reversals.AddRange(linked.Where(each => each.Bank.IsReversal && IsFree(each)));

        bool Differ(Func<BankEntry, string?> read) =>
            undecided.Select(read).OfType<string>().Distinct().Skip(1).Any();
    }

    /// <summary>Returns the payments' amounts, less what staff have recorded by hand if the entry
    /// equals the sum of the rest. One outside eMSP's invoices take any sum, because its balance is
    /// the same however that is split.</summary>
    private static (OwnPayment, long)[] ListOwed(BankEntry entry, OwnPayment[] payments)
    {
        (OwnPayment Payment, long Amount)[] rest =
            [.. payments.Select(x => (x, x.Payment.Amount.Amount - x.ByHand.Amount))];
        long value = Math.Abs(ValueOf(entry, payments[0].Payment.Amount.Currency) ?? 0);
        if (payments.All(x => x.IsOutside && x.Partner == payments[0].Partner)
            && entry.BatchCount is not > 1)
        {
            for (int i = 0; i < rest.Length; i++)
            {
                rest[i].Amount = i == rest.Length - 1 ? value : Math.Min(value, rest[i].Amount);
                value -= rest[i].Amount;
            }

            return rest;
        }

        return rest.All(x => x.Amount > 0) && rest.Sum(x => (decimal)x.Amount) == value
            ? rest
            : [.. payments.Select(each => (each, each.Payment.Amount.Amount))];
    }

    private void Add(OwnPayment payment, EntryShare share)
    {
        _taken.Add(share.Entry.Id);
        (Shares.GetValueOrDefault(payment) ?? (Shares[payment] = [])).Add(share);
    }

    /// <summary>Follows a person's decision. The last payment takes what the others leave.
    /// </summary>
    private void Assign(JournalEntry entry, OwnPayment[] payments)
    {
        if (payments is not [var first, ..]
            || ValueOf(entry.Bank, first.Payment.Amount.Currency) is not { } value)
        {
            return;
        }

        int sign = entry.Bank.IsReversal ? -1 : Math.Sign(Toward(first, value));
        long left = Math.Abs(value);
        foreach ((OwnPayment payment, long owed) in ListOwed(entry.Bank, payments))
        {
            long part = payment == payments[^1] ? left : Math.Min(left, owed);
            left -= part;
            Add(payment, new EntryShare(entry, sign * part));
        }
    }

    private void Place(JournalEntry entry)
    {
        BankEntry bank = entry.Bank;
        var mentions = bank.FindReferences(input.Network)
            .AddRange(QuotedInvoices.FindAll(bank.Texts.Prepend(bank.EndToEndId), input));
        OwnPayment[][] named =
        [
            .. mentions.Select(mention => mention.Readings
                .Select(each => Find(new PaymentId(each.Period, each.Number)))
                .OfType<OwnPayment>().ToArray()),
        ];
        OwnPayment[] payments = [.. named.SelectMany(each => each).Distinct()];
        if (payments.Length > 0)
        {
            // The end-to-end ID often settles what the text leaves open.
            OwnPayment[] certain = [.. named.Where(x => x.Length == 1).Select(x => x[0])];
            bool isClear = named.All(each => each.Length <= 1 || each.Any(certain.Contains));
            Split(
                entry,
                ListOwed(bank, isClear ? [.. certain.Distinct()] : payments),
                isClear ? null : EntryProblem.AmbiguousReference);
        }
        else if (OrderedBy(bank) is [_, ..] ordered)
        {
            Split(entry, ordered, null);
        }
        else if (!mentions.IsEmpty)
        {
            Unplaced.Add((entry, mentions.All(each => each.IsDamaged)
                ? EntryProblem.DamagedReference
                : EntryProblem.UnknownReference));
        }
    }

    /// <summary>Finds the payments of a collective debit by the IDs of its payment file.</summary>
    private (OwnPayment Payment, long Amount)[] OrderedBy(BankEntry bank)
    {
        IEnumerable<PaymentOrder> found = _byGroup.Contains(bank.PaymentInformationId)
            ? _byGroup[bank.PaymentInformationId]
            : _byFile[bank.MessageId];
        (OwnPayment Payment, long Amount)[] all =
        [
            .. from order in found
               let payment = Find(order.Payment)
               where payment is not null
               select (payment, order.Amount),
        ];
        (OwnPayment, long)[] inCurrency =
            [.. all.Where(each => ValueOf(bank, each.Payment.Payment.Amount.Currency) is not null)];
        return inCurrency.Length > 0 ? inCurrency : all;
    }

    /// <summary>Gives one payment all of an entry, and several their parts of an exact sum.
    /// </summary>
    private void Split(
        JournalEntry entry, (OwnPayment Payment, long Amount)[] parts, EntryProblem? problem)
    {
        OwnPayment first = parts[0].Payment;
        long? value = ValueOf(entry.Bank, first.Payment.Amount.Currency);
        bool isSum = parts.All(each => each.Payment.IsIncoming == first.IsIncoming
                && each.Payment.Payment.Amount.Currency == first.Payment.Amount.Currency)
            && parts.Sum(each => (decimal)each.Amount) == Math.Abs(value ?? 0);
        bool isCollective = parts.Length > 1 || entry.Bank.BatchCount > 1;
        problem ??= isCollective && !isSum ? EntryProblem.SharedTransfer : null;
        problem ??= value is null ? EntryProblem.OtherCurrency : null;
        foreach ((OwnPayment payment, long amount) in parts)
        {
            long toward = Toward(payment, value ?? entry.Bank.Amount.Amount);
            long share = parts.Length > 1 && isSum ? Math.Sign(toward) * amount : toward;
            EntryProblem? found = problem ?? Check(entry, payment, share);
            Add(payment, new EntryShare(entry, share, found));
        }
    }

    private EntryProblem? Check(JournalEntry entry, OwnPayment payment, long share)
    {
        BankEntry bank = entry.Bank;
        // The accounts of a closed payment are not checked, because they may have changed since.
        if (payment.Payment.IsOpen && !IsOwnAccount(bank))
        {
            return EntryProblem.OtherAccount;
        }

        if (bank.Doubt is not null)
        {
            return EntryProblem.Contradictory;
        }

        if (share > 0 && bank.IsReversal)
        {
            return EntryProblem.ReversalSign;
        }

        // A person may have assigned this transfer elsewhere, as another file describes it.
        if (share > 0 && _accepted![bank.Booked].Any(each =>
            !each.Assigned!.Contains(payment.Id) && Duplicates.MayBeSame(entry, each)))
        {
            return EntryProblem.PossibleDuplicate;
        }

        bool isToOtherAccount = share > 0
            && payment is { IsIncoming: false, Payment.IsOpen: true }
            && bank.CounterpartyAccount is { } account
            && input.Accounts.Find(payment.Partner, payment.Payment.Amount.Currency)?.Iban != null
            && !input.Accounts.Owns(payment.Partner, account);
        return isToOtherAccount ? EntryProblem.OtherPayee : null;
    }

    /// <summary>Places reversals that have only the bank's ID of the original entry.</summary>
    private void LinkReversals(IEnumerable<JournalEntry> reversals)
    {
        var originals = (
            from pair in Shares
            from share in pair.Value
            where share.Amount > 0 && !share.Entry.Bank.IsReversal
            from id in IdsOf(share.Entry.Bank)
            select (Id: id, Payment: pair.Key, Share: share))
            .ToLookup(each => each.Id, StringComparer.OrdinalIgnoreCase);
        foreach (JournalEntry entry in reversals)
        {
            BankEntry bank = entry.Bank;
            (OwnPayment Payment, long Amount)[] undone =
            [
                .. IdsOf(bank)
                    .SelectMany(id => originals[id].Take(BankJournalLimits.PaymentEntriesMax + 1))
                    .Where(each => MayUndo(bank, each.Share.Entry.Bank))
                    .GroupBy(each => each.Payment)
                    .Select(each => (each.Key, each.Max(original => original.Share.Amount))),
            ];
            if (undone.Length > 0)
            {
                // Banks reuse IDs, so the amount must agree too.
                bool isWhole = undone.Sum(each => (decimal)each.Amount)
                    == Math.Abs(ValueOf(bank, undone[0].Payment.Payment.Amount.Currency) ?? 0);
                Split(entry, undone, isWhole ? null : EntryProblem.PossibleReturn);
            }
        }

        static IEnumerable<string> IdsOf(BankEntry bank) =>
            new[] { bank.EntryId, bank.DetailId, bank.EndToEndId }.OfType<string>();

        static bool MayUndo(BankEntry reversal, BankEntry original) =>
            !Duplicates.Differ(reversal.EndToEndId, original.EndToEndId)
            && !(reversal.Day < original.Day);
    }
}
