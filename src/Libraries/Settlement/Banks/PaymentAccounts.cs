using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Settlement.Banks;

/// <summary>
/// The details and bank accounts of a company and its partners. They are kept in a local file,
/// because the ledger has no bank accounts.
/// </summary>
public sealed record PaymentAccounts(ImmutableArray<PaymentAccount> Accounts)
{
    /// <summary>The file's usual name in the data directory.</summary>
    public const string FileName = "accounts.json";

    public static Codec<PaymentAccounts> Codec { get; } = RecordCodec<PaymentAccounts>.Versioned(1)
        .Field(1, "accounts", x => x.Accounts, Codecs.List(
            PaymentAccount.Codec, 0, BankFileLimits.AccountsMax));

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
            return Parse(Files.ReadAll(file, BankFileLimits.AccountsBytesMax));
        }
        catch (FormatException wrong)
        {
            throw UserException.Configuration($"{file}: {wrong.Message}");
        }
    }

    /// <summary>Loads a data directory's file. Without a file, there are no accounts.</summary>
    /// <exception cref="UserException">The file is invalid.</exception>
    public static PaymentAccounts LoadFrom(string directory) =>
        new FileInfo(Path.Combine(directory, FileName)) is { Exists: true } file
            ? Load(file)
            : new PaymentAccounts([]);

    /// <summary>Reads the content of an accounts file.</summary>
    /// <exception cref="FormatException">The content is invalid.</exception>
    public static PaymentAccounts Parse(ReadOnlyMemory<byte> json)
    {
        try
        {
            if (!SavedJson.TryRead(json, Codec, out PaymentAccounts? accounts, out string? why))
            {
                throw new FormatException(why);
            }

            return accounts.Accounts.FirstOrDefault(IsUnclear) is { } unclear
                ? throw new FormatException(
                    $"an account of {unclear.Company} needs either an iban or a number")
                : accounts;
        }
        catch (JsonException wrong)
        {
            throw new FormatException(wrong.Message, wrong);
        }
    }

    /// <summary>Replaces a data directory's file. It is on disk when this returns.</summary>
    /// <exception cref="FormatException">The file would exceed a limit.</exception>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public void SaveTo(string directory)
    {
        using MemoryStream file = new();
        JsonWriterOptions readable =
            new() { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
        if (Accounts.Length <= BankFileLimits.AccountsMax)
        {
            using Utf8JsonWriter json = new(file, readable);
            Codec.WriteJson(json, this);
        }

        if (file.Length is 0 or > BankFileLimits.AccountsBytesMax)
        {
            throw new FormatException(
                $"{FileName} is full with {Accounts.Length} records. Remove those that you no "
                + "longer need.");
        }

        AtomicFile.Replace(Path.Combine(directory, FileName), file.ToArray());
    }

    /// <summary>Returns a company's account for a currency.</summary>
    /// <exception cref="UserException">There is none.</exception>
    public PaymentAccount Of(CompanyId company, Currency currency) =>
        Find(company, currency) ?? throw UserException.Configuration(
            $"there is no account of {company} for {currency}; add one to the accounts file");

    /// <summary>Finds a company's account for a currency, with the company's details.</summary>
    public PaymentAccount? Find(CompanyId company, Currency currency) =>
        Find(company, currency, each => each.HasAccount);

    /// <summary>Finds a company's account that has a Pix key, with the company's details.</summary>
    public PaymentAccount? FindPix(CompanyId company) =>
        Find(company, Currency.Brl, each => each.PixKey is not null);

    /// <summary>Finds a company's details. Each comes from the first record that has it.</summary>
    public PaymentAccount? DetailsOf(CompanyId company) =>
        Accounts.FirstOrDefault(each => each.Company == company) is { } first
            ? WithDetails(first)
            : null;

    /// <summary>Returns the country in a company's details, or else that of its ID.</summary>
    public string CountryOf(CompanyId company) =>
        DetailsOf(company)?.Country ?? company.CountryCode;

    /// <summary>Checks whether an account in a bank file belongs to a company.</summary>
    public bool Owns(CompanyId company, string account) =>
        Accounts.Any(each => each.Company == company && each.IsAccount(account));

    private static bool IsUnclear(PaymentAccount account) => account
        is { Iban: not null, Number: not null } or { HasAccount: false, Bic: not null };

    private PaymentAccount? Find(
        CompanyId company, Currency currency, Func<PaymentAccount, bool> fits)
    {
        PaymentAccount[] all = [.. Accounts.Where(each => each.Company == company && fits(each))];
        PaymentAccount? found = Array.Find(all, each => each.Currency == currency)
            ?? Array.Find(all, each => each.Currency is null);
        return found is null ? null : WithDetails(found);
    }

    private PaymentAccount WithDetails(PaymentAccount account)
    {
        PaymentAccount[] all =
            [account, .. Accounts.Where(each => each.Company == account.Company)];

        // The parts of two addresses must not be mixed.
        PaymentAccount place = Array.Find(all, each => each.Town is not null) ?? account;
        return account with
        {
            LegalName = First(each => each.LegalName),
            TaxId = First(each => each.TaxId),
            Address = place.Address,
            Postcode = place.Postcode,
            Town = place.Town,
            State = place.State,
            Country = place.Country ?? First(each => each.Country),
            Email = First(each => each.Email),
            Peppol = First(each => each.Peppol),
            Phone = First(each => each.Phone),
            Registration = First(each => each.Registration),
        };

        string? First(Func<PaymentAccount, string?> field) =>
            all.Select(field).FirstOrDefault(each => each is not null);
    }
}
