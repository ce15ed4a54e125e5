using System.Collections.Immutable;
using System.Text.Json;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Settlement.Banks;

/// <summary>A company's bank account.</summary>
/// <param name="Company">The account holder.</param>
/// <param name="Name">Its name at the bank.</param>
/// <param name="Iban">The IBAN; null if the account has a number instead.</param>
/// <param name="Number">Another account number that the bank knows.</param>
/// <param name="Bic">The bank's BIC; absent where the account names the bank.</param>
/// <param name="Currency">The only currency that it is for; absent: any.</param>
public sealed partial record PaymentAccount(
    CompanyId Company, string Name, string? Iban, string? Number, string? Bic, Currency? Currency)
{
    public static Codec<PaymentAccount> Codec { get; } = RecordCodec<PaymentAccount>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "name", x => x.Name, Codecs.Text(1, 70))
        .Optional(3, "iban", x => x.Iban, Codecs.Text(15, 42).Convert(
            ParseIban, iban => iban, "an IBAN such as BR1500000000000010932840814P2"))
        .Optional(4, "number", x => x.Number, Codecs.Text(1, 34))
        .Optional(5, "bic", x => x.Bic, Codecs.Text(8, 11).Convert(
            ParseBic, bic => bic, "a BIC of 8 or 11 letters and digits"))
        .OptionalValue(6, "currency", x => x.Currency, Primitives.Currency.Codec);

    private static string ParseIban(string text)
    {
        string iban = text.Replace(" ", "", StringComparison.Ordinal);
        return IbanForm().IsMatch(iban) && Remainder(iban[4..] + iban[..4]) == 1
            ? iban
            : throw new FormatException($"'{text}' is not a valid IBAN; check its digits.");
    }

    private static string ParseBic(string text) => BicForm().IsMatch(text)
        ? text
        : throw new FormatException($"'{text}' is not a BIC; use 8 or 11 letters and digits.");

    /// <summary>ISO 13616: letters count from 10 on, and the number modulo 97 is 1.</summary>
    private static int Remainder(string text) => text.Aggregate(0, (rest, letter) =>
        char.IsAsciiDigit(letter)
            ? ((rest * 10) + (letter - '0')) % 97
            : ((rest * 100) + (letter - 'A' + 10)) % 97);

    [GeneratedRegex("^[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}$")]
    private static partial Regex IbanForm();

    [GeneratedRegex("^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$")]
    private static partial Regex BicForm();
}

/// <summary>
/// A company's own account and those of its creditors. They are kept in a local file, because the
/// ledger has no bank accounts.
/// </summary>
public sealed record PaymentAccounts(ImmutableArray<PaymentAccount> Accounts)
{
    /// <summary>The file's usual name in the data directory.</summary>
    public const string FileName = "accounts.json";

    private const int AccountsMax = 1_000;
    private const int BytesMax = 1_024 * 1_024;

    public static Codec<PaymentAccounts> Codec { get; } = RecordCodec<PaymentAccounts>.Versioned(1)
        .Field(1, "accounts", x => x.Accounts, Codecs.List(PaymentAccount.Codec, 1, AccountsMax));

    /// <exception cref="UserException">The file is missing or invalid.</exception>
    public static PaymentAccounts Load(FileInfo file)
    {
        if (!file.Exists)
        {
            throw UserException.Configuration(
                $"{file} does not exist. Create it with your own account and those of your payees: "
                + """{"accounts": [{"company": "br-aaa", "name": "Aratu", "iban": "BR…"}]}""");
        }

        try
        {
            if (!SavedJson.TryRead(
                Files.ReadAll(file, BytesMax), Codec, out PaymentAccounts? accounts, out var why))
            {
                throw UserException.Configuration($"{file}: {why}");
            }

            return accounts.Accounts.FirstOrDefault(each =>
                each.Iban is null == each.Number is null) is { } unclear
                ? throw UserException.Configuration(
                    $"{file}: an account of {unclear.Company} needs either an iban or a number")
                : accounts;
        }
        catch (JsonException wrong)
        {
            throw UserException.Configuration($"{file}: {wrong.Message}");
        }
    }

    /// <summary>Returns a company's account for a currency.</summary>
    /// <exception cref="UserException">There is none.</exception>
    public PaymentAccount Of(CompanyId company, Currency currency) =>
        Accounts.FirstOrDefault(each => each.Company == company && each.Currency == currency)
        ?? Accounts.FirstOrDefault(each => each.Company == company && each.Currency is null)
        ?? throw UserException.Configuration(
            $"there is no account of {company} for {currency}; add one to the accounts file");
}
