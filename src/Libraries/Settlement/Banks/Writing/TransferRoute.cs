using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Writing;

/// <summary>The two accounts of a transfer, and the banking rules that follow from them.</summary>
internal sealed record TransferRoute(PaymentAccount Payer, PaymentAccount Payee, Currency Currency)
{
    // The countries by the prefix of their IBANs, from the list EPC409-09.
    private static readonly string[] s_eea =
        ("AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI "
            + "SK").Split(' ');

    private static readonly string[] s_sepa =
        [.. s_eea, .. "AD AL CH GB GI MC MD ME MK RS SM VA".Split(' ')];

    public bool IsSepa => Currency == Currency.Eur
        && s_sepa.Contains(Payer.Iban?[..2]) && s_sepa.Contains(Payee.Iban?[..2]);

    /// <summary>Whether names and addresses are limited to the basic Latin characters.</summary>
    public bool NeedsPlainText => IsSepa || IsAbroad;

    /// <summary>Whether banks require both addresses, as they do outside the EEA.</summary>
    public bool NeedsAddresses => IsAbroad && !IsWithinEea;

    /// <summary>
    /// Who bears the banks' fees. SEPA has only SLEV, and PSD2 (Article 62) prescribes shared fees
    /// within the EEA. Elsewhere the payer bears them, so that the whole amount arrives.
    /// </summary>
    public string FeeBearer => (IsSepa, IsWithinEea) switch
    {
        (true, _) => "SLEV",
        (_, true) => "SHAR",
        _ => "DEBT",
    };

    private bool IsWithinEea =>
        s_eea.Contains(CountryOf(Payer)) && s_eea.Contains(CountryOf(Payee));

    private bool IsAbroad =>
        CountryOf(Payer) is { } from && CountryOf(Payee) is { } to && from != to;

    /// <summary>Returns the country of an account's bank, if it is known.</summary>
    private static string? CountryOf(PaymentAccount account) =>
        account.Iban?[..2] ?? account.Bic?[4..6] ?? account.Country;
}
