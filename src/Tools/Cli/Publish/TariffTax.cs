using System.CommandLine;
using Tomada.Ledger;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Publish;

/// <summary>The tax of a tariff that a person publishes.</summary>
internal static class TariffTax
{
    private const string None = "none";

    public static Option<string> CreateOption() => new("--tax")
    {
        HelpName = "percent",
        Description = "The legal tax rate of all prices, or none. In BRL it is a share of the "
            + "total, as ICMS is. Default: the rates in the file.",
    };

    /// <summary>
    /// Applies <c>--tax</c>. Without it, a person at a terminal must decide about a doubtful tax,
    /// and a program's file counts as OCPI defines it, where no rate means no tax.
    /// </summary>
    public static Body Settle(Body body, string? text, bool isSure)
    {
        if (text is not null)
        {
            return body switch
            {
                PutOcpiTariff put => put with { Tariff = WithRate(put.Tariff, Read(put, text)) },
                _ when text == None => body,
                _ => throw Typed.Error("a simple tariff has no tax; use an OCPI Tariff object"),
            };
        }

        if (!isSure && FindDoubt(body) is { } doubt)
        {
            Console.Error.WriteLine(Console.IsInputRedirected || Console.IsOutputRedirected
                ? $"warning: {doubt}."
                : throw Typed.Error($"{doubt}. To publish it as it is, add --yes"));
        }

        return body;
    }

    private static int? Read(PutOcpiTariff put, string text)
    {
        string number = text.TrimEnd('%').Replace(',', '.');
        bool addsBase = TaxRate.IsUsuallyOfTotal(put.Tariff.Currency)
            && !number.EndsWith(TaxRate.OfTotal, StringComparison.Ordinal);
        return text == None
            ? null
            : TaxRate.Parse(addsBase ? number + TaxRate.OfTotal : number)?.Micros
                ?? throw Typed.Error(
                    $"--tax: '{text}' is not a rate. Use none or a percentage, such as 17.5. A "
                    + "rate of the total has at most two decimals, and is at most 50.");
    }

    private static OcpiTariff WithRate(OcpiTariff tariff, int? micros)
    {
        bool isAdded = tariff.TaxIncluded == TaxIncluded.No;
        decimal factor = 1 + ((micros ?? 0) / 1_000_000m);
        return tariff with
        {
            TaxIncluded = micros is null ? TaxIncluded.NotApplicable
                : isAdded ? TaxIncluded.No : TaxIncluded.Yes,
            Elements = [.. tariff.Elements.Select(each => each with
            {
                Components = [.. each.Components.Select(x => x with { VatMicros = micros })],
            })],
            MinPrice = Follow(tariff.MinPrice),
            MaxPrice = Follow(tariff.MaxPrice),
        };

        // A limit keeps the amount that is of the same kind as the prices.
        PriceLimit? Follow(PriceLimit? limit) => limit switch
        {
            (var before, not null) when isAdded => new(before, (long)Math.Round(before * factor)),
            (_, { } after) => new((long)Math.Round(after / factor), after),
            _ => limit,
        };
    }

    private static string? FindDoubt(Body body)
    {
        if (body is not PutOcpiTariff { Tariff: var tariff })
        {
            return "a simple tariff has no tax. Confirm that with --tax none";
        }

        if (tariff.TaxIncluded == TaxIncluded.NotApplicable)
        {
            return null;
        }

        TaxRate[] rates =
        [
            .. tariff.Elements.SelectMany(each => each.Components).Select(each => each.VatMicros)
                .OfType<int>().Select(each => TaxRate.Of(each, tariff.Currency)),
        ];
        if (rates.Length == 0)
        {
            return "the tariff has no tax rate, so invoices will show no tax. Add --tax PERCENT "
                + "or --tax none";
        }

        return TaxRate.IsUsuallyOfTotal(tariff.Currency)
            && Array.Exists(rates, each => each is { Percent: > 0, IsOfTotal: false })
            ? "'vat' is a share of the price before tax, but ICMS is a share of the total. For "
                + "ICMS, add --tax with the legal rate"
            : null;
    }
}
