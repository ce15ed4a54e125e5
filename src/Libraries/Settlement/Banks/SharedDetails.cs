using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>The details that a partner has sent, and their effect on the local records.</summary>
/// <param name="sent">At least one record from <see cref="Extract"/>.</param>
public sealed class SharedDetails(PaymentAccounts sent)
{
    public PaymentAccounts Sent => sent;

    public CompanyId Company => sent.Accounts[0].Company;

    /// <summary>Identifies the content, so that staff confirm exactly what they saw.</summary>
    public string Id => Digest.Of(PaymentAccounts.Codec.Encode(sent)).ToString();

    private PaymentAccount First => sent.Accounts[0];

    /// <summary>
    /// Returns a company's legal details with the account that payments use in each currency. Its
    /// further accounts and the names of its staff are left out.
    /// </summary>
    public static ImmutableArray<PaymentAccount> Extract(PaymentAccounts all, CompanyId company)
    {
        if (all.DetailsOf(company) is not { } details)
        {
            return [];
        }

        ImmutableArray<PaymentAccount> accounts =
        [
            .. from each in all.Accounts
               where each.Company == company && IsPayable(each)
               group each by each.Currency into same
               orderby same.Key
               let account = same.FirstOrDefault(x => x.HasAccount) ?? same.First()
               let key = same.Select(x => x.PixKey).FirstOrDefault(x => x is not null)
               select WithAccount(details, account) with { PixKey = key },
        ];
        return accounts.IsEmpty ? [WithoutAccount(details)] : accounts;
    }

    /// <summary>Returns whether a confirmation would send payments elsewhere.</summary>
    public bool ChangesAccount(PaymentAccounts local)
    {
        ImmutableArray<PaymentAccount> known = Extract(local, Company);
        return IsPayable(First) && (known.Length != sent.Accounts.Length
            || sent.Accounts.Zip(known).Any(pair => pair.First.RedirectsPayments(pair.Second)));
    }

    /// <summary>Returns whether anything that was sent is not in use.</summary>
    public bool DiffersFrom(PaymentAccounts local)
    {
        PaymentAccount used = WithoutAccount(Complete(local).DetailsOf(Company)!);
        return ChangesAccount(local) || Merge(First, used) with { Name = used.Name } != used;
    }

    /// <summary>
    /// Fills the gaps in the legal details, unless staff have entered a tax ID and so maintain them
    /// themselves. It never adds an account.
    /// </summary>
    public PaymentAccounts Complete(PaymentAccounts local) => local.DetailsOf(Company) switch
    {
        { TaxId: not null } => local,
        var typed => new([Merge(typed ?? First, First), .. local.Accounts]),
    };

    /// <summary>Replaces the partner's records. Details that it has not sent stay.</summary>
    public PaymentAccounts Confirm(PaymentAccounts local, Timestamp now, string actor)
    {
        PaymentAccount details = Merge(First, local.DetailsOf(Company) ?? First);
        PaymentAccount[] known = [.. local.Accounts.Where(each => each.Company == Company)];
        IEnumerable<PaymentAccount> accounts = ChangesAccount(local)
            ? sent.Accounts.Select(each => each with { ChangedAt = now, ChangedBy = actor })
            : known.DefaultIfEmpty(First);
        return new(
        [
            .. local.Accounts.Where(each => each.Company != Company),
            .. accounts.Select(each => WithAccount(details, each) with
            {
                ChangedAt = each.ChangedAt,
                ChangedBy = each.ChangedBy,
            }),
        ]);
    }

    private static bool IsPayable(PaymentAccount each) =>
        each.HasAccount || each.PixKey is not null;

    private static PaymentAccount WithoutAccount(PaymentAccount details) =>
        WithAccount(details, new(details.Company, details.Name, null, null, null, null));

    /// <summary>Drops the combinations of fields that would make accounts.json invalid.</summary>
    private static PaymentAccount WithAccount(PaymentAccount details, PaymentAccount account) =>
        details with
        {
            Name = account.Name,
            Iban = account.Iban,
            Number = account.Iban is null ? account.Number : null,
            Bic = account.HasAccount ? account.Bic : null,
            Currency = account.Currency,
            PixKey = account.PixKey,
            BankCode = account.BankCode,
            Branch = account.Branch,
            ChangedAt = null,
            ChangedBy = null,
        };

    /// <summary>Takes each detail from the first record that has it. A town alone, which Pix needs,
    /// yields to a whole address.</summary>
    private static PaymentAccount Merge(PaymentAccount first, PaymentAccount second)
    {
        bool yields = first.Address is null && second is { Address: not null, Town: not null };
        PaymentAccounts both = new([yields ? first with { Town = null } : first, second]);
        return WithoutAccount(both.DetailsOf(first.Company)!);
    }
}
