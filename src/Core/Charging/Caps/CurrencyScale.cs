using System.Collections.Frozen;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>The order of magnitude of each currency, from which default limits follow.</summary>
public static class CurrencyScale
{
    // Row n lists the currencies of which 10^n units were worth 0.50 to 5 euros. Source: the rates
    // of 2026-09-29 in the npm package @fawazahmed0/currency-api. Unlisted currencies have n = 0.
    private static readonly string[] s_rows =
    [
        "",
        "AED AWG BBD BOB BRL BWP BYN BZD CNY DKK ERN FJD GEL GHS GTQ HKD ILS LSL LYD MAD MOP MVR "
            + "MYR NAD NOK NZD PEN PGK PLN QAR RON SAR SBD SCR SEK SVC SZL TJS TMT TND TOP TTD WST "
            + "XCD XCG ZAR",
        "AFN ALL BDT BTN CUP CVE CZK DOP DZD EGP ETB GMD HNL HTG INR ISK JMD JPY KES KGS LRD MDL "
            + "MKD MRU MUR MXN MZN NIO NPR PHP RSD RUB SLE SRD STN THB TRY TWD UAH UYU VUV XPF ZMW "
            + "ZWG",
        "AMD AOA ARS CLP CRC DJF GYD HUF IQD KMF KPW KRW KZT LKR MWK NGN PKR RWF SDG SOS VED VES "
            + "XAF XOF YER",
        "BIF CDF COP GNF KHR MGA MMK MNT PYG SSP SYP TZS UGX UZS",
        "IDR LAK LBP VND",
        "IRR",
    ];

    private static readonly FrozenDictionary<Currency, int> s_powers = s_rows
        .SelectMany((row, power) => row.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(code => KeyValuePair.Create(Currency.Parse(code), power)))
        .ToFrozenDictionary();

    /// <summary>Returns an amount of the same order of magnitude as so many euros.</summary>
    public static Money Like(long euros, Currency currency) => new(
        euros * TenTo(s_powers.GetValueOrDefault(currency) + currency.Exponent), currency);

    /// <summary>Converts a tariff's price to minor units, rounding up.</summary>
    public static Money FromMicros(long micros, Currency currency)
    {
        long perMinor = TenTo(6 - currency.Exponent);
        return new Money((micros + perMinor - 1) / perMinor, currency);
    }

    private static long TenTo(int power) => power == 0 ? 1 : 10 * TenTo(power - 1);
}
