using System.Globalization;
using System.IO.Compression;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>Keeps the documents of closed months, and compares all sums with the truth.</summary>
/// <param name="market">The companies and their sessions.</param>
/// <param name="defaulter">The company that stops paying, if there is one.</param>
internal sealed class Auditor(Market market, Member? defaulter)
{
    private readonly DateOnly _first = new(market.Today.Year, market.Today.Month, 1);
    private readonly Dictionary<string, string> _documents = [];

    /// <summary>Downloads the last month's documents, at its end and once invoices exist.</summary>
    public async Task FileAsync()
    {
        if (market.Today.Day is not (1 or 15) || market.Today < _first.AddMonths(1))
        {
            return;
        }

        foreach (Member each in market.Members.Where(each => each.Node.IsStarted))
        {
            await ReadBillsAsync(each, market.Today.AddMonths(-1));
            await FilePeriodAsync(each, each.State.OpenPeriodNumber - 1);
        }
    }

    public async Task CheckAsync()
    {
        Assert.True(market.Charges.Count >= 20, "Too few drivers have charged.");
        foreach (Member each in market.Members)
        {
            await CheckBillsAsync(each);
            await CheckInvoicesAsync(each);
            await CheckRevenueAsync(each);
            await CheckTransfersAsync(each);
        }
    }

    private static long CentsOf(string amount) =>
        (long)(100 * decimal.Parse(amount, CultureInfo.InvariantCulture));

    private static long AmountIn(Currency currency, JsonNode? money) =>
        (string?)money!["currency"] == currency.Code ? (long)money["amount"]! : 0;

    private static void AssertSum(string what, long expected, long actual) =>
        Assert.True(expected == actual, $"{what}: {actual} instead of {expected}");

    private IEnumerable<TrueCharge> ChargesIn(Currency currency) =>
        market.Charges.Where(each => each.Billed.Currency == currency);

    private void Keep(string name, string content)
    {
        _documents.TryAdd(name, content);
        Assert.True(
            _documents[name] == content, $"{name} has changed:\n{_documents[name]}\n{content}");
    }

    private async Task<string> DownloadAsync(Member company, string path)
    {
        string text = Encoding.UTF8.GetString(await company.SendAsync(path));
        Keep($"{company.Id} {path}", text);
        return text;
    }

    private async Task<IEnumerable<string[]>> ReadBillsAsync(Member company, DateOnly month)
    {
        await company.CallAsync("driver-bills/closed", $$"""{"month":"{{month:yyyy-MM}}"}""");
        return (await DownloadAsync(company, $"driver-bills/file?month={month:yyyy-MM}"))
            .Trim().Split("\r\n").Skip(1).Select(line => line.Split(','));
    }

    private async Task<JsonArray> FilePeriodAsync(Member company, int period)
    {
        if (period < company.State.OpenPeriodNumber)
        {
            await DownloadAsync(company, $"statements/{period}/file?format=csv");
        }

        JsonArray invoices = (await company.CallAsync($"invoices/{period}"))["items"]!.AsArray();
        string[] issued =
        [
            .. from each in invoices
               where each["issuedOn"] is not null
               from file in each["files"]!.AsObject()
               where file.Value is not null
               select $"{file.Value}",
        ];
        if (issued is [])
        {
            return invoices;
        }

        using MemoryStream bytes = new(await company.SendAsync($"invoices/{period}/file"));
        await using ZipArchive zip = new(bytes);
        Array.ForEach(issued, name => Keep($"{company.Id} {name}", $"{zip.GetEntry(name)!.Crc32}"));
        return invoices;
    }

    private async Task CheckBillsAsync(Member emsp)
    {
        List<string[]> lines = [];
        for (DateOnly at = _first; at.AddMonths(1) <= market.Today; at = at.AddMonths(1))
        {
            lines.AddRange(await ReadBillsAsync(emsp, at));
        }

        // The last columns are the net amount, the tax, the total and the currency.
        Assert.All(lines, line => Assert.Equal(CentsOf(line[^4]), 5 * CentsOf(line[^3])));
        foreach (Currency currency in Market.Currencies)
        {
            int percent = emsp == market.Members[0] && currency == Currency.Eur ? 150 : 100;
            AssertSum(
                $"The driver of {emsp.Id} pays in {currency}",
                ChargesIn(currency).Where(x => x.Emsp == emsp).Sum(x => x.ListPrice)
                    * percent / 100,
                lines.Where(line => line[^1] == currency.Code).Sum(line => CentsOf(line[^2])));
        }
    }

    private async Task CheckInvoicesAsync(Member cpo)
    {
        // The open period has documents only if the company has credited an old charge in it.
        int last = (await cpo.CallAsync("agreements"))["rebates"]!.AsArray()
            .Where(each => (string?)each!["cpo"] == cpo.Id.Value)
            .Select(each => (int)each!["period"]!).Append(cpo.State.OpenPeriodNumber - 1).Max();
        List<JsonNode?> invoices = [];
        for (int period = 1; period <= last; period++)
        {
            invoices.AddRange(await FilePeriodAsync(cpo, period));
        }

        foreach ((Member emsp, Currency currency) in
            market.Members.SelectMany(_ => Market.Currencies, (x, y) => (x, y)))
        {
            AssertSum(
                $"{cpo.Id} has invoiced {emsp.Id} in {currency}",
                ChargesIn(currency).Where(x => (x.Cpo, x.Emsp) == (cpo, emsp))
                    .Sum(each => each.AgreedPrice),
                invoices.Where(x => x!["issuedOn"] is not null && $"{x["buyer"]}" == emsp.Id.Value)
                    .Sum(each => AmountIn(currency, each!["amounts"]!["total"])));
        }
    }

    private async Task CheckRevenueAsync(Member cpo)
    {
        JsonNode totals = await cpo.CallAsync("session-history/totals");
        foreach (Currency currency in Market.Currencies)
        {
            AssertSum(
                $"The session list of {cpo.Id} has a revenue in {currency}",
                ChargesIn(currency).Where(x => x.Cpo == cpo).Sum(each => each.ListPrice),
                totals["receivable"]!.AsArray().Sum(each => AmountIn(currency, each)));
        }
    }

    /// <summary>Only debts with the defaulter may be open, and they explain the rest.</summary>
    private async Task CheckTransfersAsync(Member company)
    {
        JsonArray adjustments = (await company.CallAsync("agreements"))["rebates"]!.AsArray();
        await company.CallAsync("bank/imports", market.Bank.StatementOf(company));
        JsonArray inReview = (await company.CallAsync("bank/review"))["payments"]!.AsArray();
        foreach (Currency currency in Market.Currencies)
        {
            (string From, string To, long Amount)[] open =
            [
                .. from period in company.State.Periods.Values
                   from each in period.Payments
                   where each.IsOpen && each.Amount.Currency == currency
                   select (each.From.Value, each.To.Value, each.Amount.Amount),
                .. from each in adjustments
                   where (string?)each["state"] != "PAID"
                   select ($"{each["cpo"]}", $"{each["emsp"]}", AmountIn(currency, each["total"])),

                // The ledger does not count a part that the defaulter sent, so the review must.
                .. from each in inReview
                   let payment = each["payment"]!
                   select ($"{payment["to"]}", $"{payment["from"]}",
                       AmountIn(currency, each["booked"])),
            ];
            Assert.All(open, x => Assert.Contains($"{defaulter?.Id}", (string[])[x.From, x.To]));
            AssertSum(
                $"{company.Id} has received, or can still claim, in {currency}",
                ChargesIn(currency).Sum(x => Sign($"{x.Emsp.Id}", $"{x.Cpo.Id}") * x.AgreedPrice),
                market.Bank.BalanceOf(company, currency)
                    + open.Sum(each => Sign(each.From, each.To) * each.Amount));
        }

        int Sign(string from, string to) =>
            (to == company.Id.Value ? 1 : 0) - (from == company.Id.Value ? 1 : 0);
    }
}
