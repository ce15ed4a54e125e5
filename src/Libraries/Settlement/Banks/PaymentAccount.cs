using System.Text.RegularExpressions;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Settlement.Banks;

/// <summary>A company's details, with one of its bank accounts or with none.</summary>
/// <param name="Company">The account holder.</param>
/// <param name="Name">The holder's name at the bank.</param>
/// <param name="Iban">The account's IBAN.</param>
/// <param name="Number">The account's number, if it has no IBAN.</param>
/// <param name="Bic">The bank's BIC.</param>
/// <param name="Currency">The only currency that the account is used for; null for any.</param>
/// <param name="LegalName">The registered name, for invoices.</param>
/// <param name="TaxId">The VAT ID with its country prefix, or the CNPJ.</param>
/// <param name="Address">The street and the number.</param>
/// <param name="Postcode">The postal code.</param>
/// <param name="Town">The town.</param>
/// <param name="State">The state or province.</param>
/// <param name="Country">The ISO 3166 code of two letters.</param>
/// <param name="Email">The address for invoices.</param>
/// <param name="Peppol">The Peppol endpoint as scheme:ID, such as 9930:DE123456789.</param>
/// <param name="PixKey">The account's Pix key.</param>
/// <param name="BankCode">The national code of the bank, such as 341.</param>
/// <param name="Branch">The branch (agência).</param>
/// <param name="Phone">The contact's phone number, for invoices.</param>
/// <param name="Registration">The number in the company register, for invoices.</param>
/// <param name="ChangedAt">When staff last entered or changed the account.</param>
/// <param name="ChangedBy">The actor of that change, as in the audit log.</param>
public sealed partial record PaymentAccount(
    CompanyId Company,
    string Name,
    string? Iban,
    string? Number,
    string? Bic,
    Currency? Currency,
    string? LegalName = null,
    string? TaxId = null,
    string? Address = null,
    string? Postcode = null,
    string? Town = null,
    string? State = null,
    string? Country = null,
    string? Email = null,
    string? Peppol = null,
    string? PixKey = null,
    string? BankCode = null,
    string? Branch = null,
    string? Phone = null,
    string? Registration = null,
    Timestamp? ChangedAt = null,
    string? ChangedBy = null)
{
    public static Codec<PaymentAccount> Codec { get; } = RecordCodec<PaymentAccount>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "name", x => x.Name, Codecs.Text(1, 140))
        .Optional(3, "iban", x => x.Iban, Checked(
            60, ParseIban, "an IBAN such as BR1500000000000010932840814P2"))
        .Optional(4, "number", x => x.Number, Codecs.Text(1, 34))
        .Optional(5, "bic", x => x.Bic, Checked(
            20, ParseBic, "a BIC of 8 or 11 letters and digits"))
        .OptionalValue(6, "currency", x => x.Currency, Primitives.Currency.Codec)
        .Optional(7, "legalName", x => x.LegalName, Codecs.Text(1, 200))
        .Optional(8, "taxId", x => x.TaxId, Codecs.Text(1, 35))
        .Optional(9, "address", x => x.Address, Codecs.Text(1, 140))
        .Optional(10, "postcode", x => x.Postcode, Codecs.Text(1, 16))
        .Optional(11, "town", x => x.Town, Codecs.Text(1, 70))
        .Optional(12, "state", x => x.State, Codecs.Text(1, 70))
        .Optional(13, "country", x => x.Country, Checked(
            60, ParseCountry, "a country code such as BR"))
        .Optional(14, "email", x => x.Email, Checked(254, ParseEmail, "an e-mail address"))
        .Optional(15, "peppol", x => x.Peppol, Checked(
            140, ParsePeppol, "a Peppol endpoint such as 9930:DE123456789"))
        .Optional(16, "pixKey", x => x.PixKey, Checked(100, PixKeys.Parse, "a Pix key"))
        .Optional(17, "bankCode", x => x.BankCode, Codecs.Text(1, 35))
        .Optional(18, "branch", x => x.Branch, Codecs.Text(1, 35))
        .Optional(19, "phone", x => x.Phone, Codecs.Text(1, 35))
        .Optional(20, "registration", x => x.Registration, Codecs.Text(1, 70))
        .OptionalValue(21, "changedAt", x => x.ChangedAt, Timestamp.Codec)
        .Optional(22, "changedBy", x => x.ChangedBy, Codecs.Text(1, 1_024));

    /// <summary>Whether a pain.001 file can name the account.</summary>
    public bool HasAccount => Iban is not null || Number is not null;

    private bool IsBrazilianIban => Iban is ['B', 'R', ..] and { Length: 29 };

    /// <summary>
    /// Checks whether a bank file's account is this one. Punctuation and leading zeros do not
    /// count, and the number may follow the branch, or the bank code and the branch.
    /// </summary>
    public bool IsAccount(string account)
    {
        string given = Significant(account);
        return given.Length > 0 && Spellings().Any(each => Significant(each) == given);
    }

    /// <summary>Checks that a file's bank code and branch, if it has any, are not another's.
    /// </summary>
    public bool MayBeAt(string? bankCode, string? branch)
    {
        // A Brazilian bank has a code of three digits and an ISPB of eight.
        bool isSameKind = (bankCode?.Length > 4) == (BankCode?.Length > 4);
        return (!isSameKind || MayBeSame(bankCode, BankCode))
            && MayBeSame(branch, Branch ?? (IsBrazilianIban ? Iban![13..17] : null));

        // One of them can have a check digit, which the other lacks.
        static bool MayBeSame(string? one, string? other) => one is null || other is null
            || Significant(one.Split('-')[0]) == Significant(other.Split('-')[0])
            || Significant(one) == Significant(other)
            || (one.Length > 4 && Significant(one[..^1]) == Significant(other))
            || (other.Length > 4 && Significant(other[..^1]) == Significant(one));
    }

    /// <summary>Checks whether money would go elsewhere than with an earlier record.</summary>
    public bool RedirectsPayments(PaymentAccount? before) =>
        (HasAccount || PixKey is not null || before is { HasAccount: true } or { PixKey: not null })
        && Destination() != before?.Destination();

    /// <summary>Names the account by its last characters, for logs.</summary>
    public string MaskedAccount() => (Iban ?? Number, PixKey) switch
    {
        (null, null) => "none",
        ({ } account, null) => Mask(account),
        (null, { } key) => $"Pix {Mask(key)}",
        ({ } account, { } key) => $"{Mask(account)} and Pix {Mask(key)}",
    };

    /// <summary>Asks for a second look at an account that was changed recently.</summary>
    public string? ChangeWarning(DateTimeOffset now) =>
        ChangedAt is { } at
        && (now - at.ToDateTimeOffset()).TotalDays < BankFileLimits.ChangedAccountDays
            ? $"The bank account of {Company} was entered or changed on {at.ToString()[..10]} "
                + $"by {ChangedBy}. Confirm it with {Company} before you pay."
            : null;

    private static string Mask(string text) => $"…{text[^Math.Min(4, text.Length)..]}";

    private string Destination() =>
        string.Join('\n', Company, Currency, Iban, Number, Bic, BankCode, Branch, PixKey);

    private IEnumerable<string> Spellings()
    {
        if (Iban is not null)
        {
            yield return Iban;
        }

        // A Brazilian IBAN contains the branch and the number, which OFX files use.
        (string? branch, string? number) = IsBrazilianIban
            ? (Iban![13..17], Iban[17..27])
            : (Branch, Number);
        if (number is null)
        {
            yield break;
        }

        string digits = Significant(number);
        yield return digits;
        for (int width = digits.Length; width <= Math.Max(digits.Length, 13); width++)
        {
            yield return branch + digits.PadLeft(width, '0');
            yield return BankCode + branch + digits.PadLeft(width, '0');
        }
    }

    private static string Significant(string account) =>
        string.Concat(account.Where(char.IsLetterOrDigit)).ToUpperInvariant().TrimStart('0');

    private static Codec<string> Checked(int bytesMax, Func<string, string> parse, string form) =>
        Codecs.Text(1, bytesMax).Convert(parse, text => text, form);

    private static string Compact(string text) =>
        string.Concat(text.Where(each => !char.IsWhiteSpace(each))).ToUpperInvariant();

    private static string ParseIban(string text) =>
        Compact(text) is var iban && IbanForm().IsMatch(iban) && CheckDigits.AreValid(iban)
            ? iban
            : throw new FormatException($"'{text}' is not a valid IBAN; check its digits.");

    private static string ParseBic(string text) => BicForm().IsMatch(Compact(text))
        ? Compact(text)
        : throw new FormatException($"'{text}' is not a BIC; use 8 or 11 letters and digits.");

    private static string ParseCountry(string text) =>
        Compact(text) is [>= 'A' and <= 'Z', >= 'A' and <= 'Z'] code
            ? code
            : throw new FormatException($"'{text}' is not a country code; use two letters, as BR.");

    private static string ParseEmail(string text) => EmailForm().IsMatch(text.Trim())
        ? text.Trim()
        : throw new FormatException($"'{text}' is not an e-mail address; check it.");

    private static string ParsePeppol(string text) => PeppolForm().IsMatch(text.Trim())
        ? text.Trim()
        : throw new FormatException(
            $"'{text}' is not a Peppol endpoint; write scheme:ID, as 9930:DE123456789.");

    [GeneratedRegex("^[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}$")]
    private static partial Regex IbanForm();

    [GeneratedRegex("^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$")]
    private static partial Regex BicForm();

    [GeneratedRegex(@"^[^@\s]+@[^@\s]+\.[^@\s]+$")]
    private static partial Regex EmailForm();

    [GeneratedRegex(@"^([0-9]{4}|EM):\S+$")]
    private static partial Regex PeppolForm();
}
