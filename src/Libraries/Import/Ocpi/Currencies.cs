using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>Checks a typed currency against those that the ledger accepts in a tariff.</summary>
public static class Currencies
{
    /// <summary>Many codes differ in one letter, so the common ones are suggested first.</summary>
    private static readonly string[] s_codes =
        ["BRL", "EUR", "USD", "GBP", .. TariffCurrencies.All.Select(each => each.Code)];

    public static bool Has(string code) => s_codes.Contains(code);

    /// <summary>Explains that a code is unknown, and suggests the likely one.</summary>
    public static string WhyNot(string code) => $"'{code}' is not an active ISO 4217 currency; "
        + (Spelling.Nearest(code, s_codes) is { } likely
            ? $"did you mean {likely}?"
            : "use a code such as BRL or EUR");
}
