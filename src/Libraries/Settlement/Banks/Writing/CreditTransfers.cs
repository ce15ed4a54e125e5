using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Writing;

/// <summary>A payment that a bank is asked to make.</summary>
public sealed record CreditTransfer(PaymentReference Reference, Payment Payment);

/// <summary>The version of pain.001 that a bank accepts.</summary>
public enum PainVersion
{
    /// <summary>pain.001.001.03, of 2009.</summary>
    V3 = 3,

    /// <summary>pain.001.001.09, of 2019.</summary>
    V9 = 9,
}

/// <summary>The transfers that a bank may book as one debit: one PmtInf element.</summary>
/// <param name="Id">The PmtInfId.</param>
/// <param name="Transfers">The group's payments.</param>
public sealed record PainGroup(string Id, ImmutableArray<CreditTransfer> Transfers);

/// <summary>A pain.001 file.</summary>
/// <param name="MessageId">The MsgId.</param>
/// <param name="Content">The XML.</param>
/// <param name="ExecutionDay">The day on which the bank is asked to pay.</param>
/// <param name="Groups">The payments.</param>
/// <param name="Warnings">The accounts that changed recently, and the respelled names.</param>
public sealed record PainFile(
    string MessageId,
    byte[] Content,
    DateOnly ExecutionDay,
    ImmutableArray<PainGroup> Groups,
    ImmutableArray<string> Warnings);

/// <summary>
/// Checks payments against the banks' rules, and writes them as ISO 20022 credit transfers
/// (pain.001). There is one group for each currency, and SEPA transfers have their own.
/// </summary>
public sealed class CreditTransfers(PaymentAccounts accounts, PainVersion version)
{
    private const int IdDigits = 12;
    private const long SepaCentsMax = 999_999_999_99;

    private static CultureInfo Culture => CultureInfo.InvariantCulture;

    /// <summary>Explains why a day cannot be the execution day; null if it can.</summary>
    public static string? ObstacleTo(DateOnly executionDay, DateTimeOffset now)
    {
        // The bank's day can be the day before the day in UTC.
        DateOnly earliest = DateOnly.FromDateTime(now.UtcDateTime.AddHours(-12));
        string day = executionDay.ToString("O", Culture);
        if (executionDay < earliest)
        {
            return $"The execution day {day} is in the past. Choose today or a later day.";
        }

        return executionDay > earliest.AddYears(1)
            ? $"The execution day {day} is more than a year away. Choose an earlier day."
            : null;
    }

    /// <summary>Explains why a bank would reject a payment; null if it can be written.</summary>
    public string? ObstacleTo(CreditTransfer transfer)
    {
        Payment payment = transfer.Payment;
        Currency currency = payment.Amount.Currency;
        foreach (CompanyId company in (ReadOnlySpan<CompanyId>)[payment.From, payment.To])
        {
            if (accounts.Find(company, currency) is null)
            {
                return $"There is no account of {company} for {currency}. Add its IBAN or number "
                    + "to the bank accounts.";
            }
        }

        TransferRoute route = RouteOf(transfer);
        if (route.IsSepa && payment.Amount.Amount > SepaCentsMax)
        {
            return $"{payment.Amount} is more than a SEPA transfer allows. Pay it in parts.";
        }

        return ObstacleIn(route.Payee, route) ?? ObstacleIn(route.Payer, route);
    }

    /// <summary>Writes the file.</summary>
    /// <param name="transfers">One or more payments of one payer, without obstacles.</param>
    /// <param name="now">The time of writing.</param>
    /// <param name="executionDay">The day to pay on; by default today, or Monday after a weekend.
    /// </param>
    /// <param name="attempt">
    /// The same payments and attempt give the same MsgId, which a bank rejects as a duplicate.
    /// </param>
    public PainFile Write(
        ImmutableArray<CreditTransfer> transfers,
        DateTimeOffset now,
        DateOnly? executionDay = null,
        int attempt = 0)
    {
        Invariant.Require(
            transfers.All(each => ObstacleTo(each) is null), "no payment has an obstacle");
        string id = IdOf(transfers, attempt);
        ImmutableArray<PainGroup> groups =
        [
            .. transfers.GroupBy(each => SuffixOf(RouteOf(each)))
                .Select(group => new PainGroup($"{id}-{group.Key}", [.. group])),
        ];
        DateOnly day = executionDay ?? NextWeekday(DateOnly.FromDateTime(now.UtcDateTime));
        byte[] content = new PainDocument(version, RouteOf).Write(id, groups, now, day);
        IEnumerable<string> changed =
            transfers.Select(each => RouteOf(each).Payee.ChangeWarning(now)).OfType<string>();
        return new PainFile(id, content, day, groups, [.. changed.Union(NameWarnings(transfers))]);
    }

    private static string? ObstacleIn(PaymentAccount account, TransferRoute route)
    {
        if (route.NeedsAddresses && (account.Town is null || account.Country is null))
        {
            return $"A transfer between these countries needs the address of {account.Company}. "
                + "Add its town and country to the company details.";
        }

        string? unwritable = Array.Find(
            [account.Name, route.NeedsAddresses ? account.Town : null],
            each => each is not null && PainDocument.TextOf(each, route.NeedsPlainText) is null);
        return unwritable is null
            ? null
            : $"Banks do not accept the characters of '{unwritable}'. Write the name and address "
                + $"of {account.Company} in Latin letters.";
    }

    private static string SuffixOf(TransferRoute route) =>
        route.Currency == Currency.Eur && !route.IsSepa ? "EURX" : route.Currency.Code;

    private static DateOnly NextWeekday(DateOnly day) =>
        day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday ? NextWeekday(day.AddDays(1)) : day;

    private static string IdOf(ImmutableArray<CreditTransfer> transfers, int attempt)
    {
        string payments = string.Join(' ', transfers.Select(each => each.Reference))
            + (attempt == 0 ? "" : string.Create(Culture, $" {attempt}"));
        string hash = Digest.Of(Encoding.UTF8.GetBytes(payments)).ToString();
        return $"TOMADA-{transfers[0].Reference.Network}-{hash[..IdDigits]}";
    }

    private IEnumerable<string> NameWarnings(ImmutableArray<CreditTransfer> transfers) =>
        from route in transfers.Select(RouteOf)
        from account in new[] { route.Payer, route.Payee }
        let written = PainDocument.TextOf(account.Name, route.NeedsPlainText)
        where written != account.Name
        select $"'{account.Name}' is written as '{written}', because banks limit the characters "
            + "of a name.";

    private TransferRoute RouteOf(CreditTransfer transfer)
    {
        Currency currency = transfer.Payment.Amount.Currency;
        return new TransferRoute(
            accounts.Of(transfer.Payment.From, currency),
            accounts.Of(transfer.Payment.To, currency),
            currency);
    }
}
