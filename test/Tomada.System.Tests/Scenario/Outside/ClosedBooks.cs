using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>
/// What a finance department types about period 1, in which A's driver charged at each company.
/// Every command has to come to the sums of the ledger.
/// </summary>
internal static class ClosedBooks
{
    /// <summary>The period is closed, and nothing of it is paid.</summary>
    public static async Task BeforePayingAsync(
        OutsideNetwork network, JsonNode period, CancellationToken stop)
    {
        Company home = network.A;
        JsonNode[] payments = [.. period["payments"]!.AsArray().Select(each => each!)];
        Assert.Equal(2, payments.Length);

        // Nobody owed A anything, so netting left each debt as it was.
        Assert.Equal(
            payments.Select(Words).Order(StringComparer.Ordinal),
            period["debts"]!.AsArray().Select(each => Words(each!)));
        string open = await PassedAsync(home, ["company", "payments", "1"], stop);
        Assert.All(payments, each => Assert.Contains(Sum(each), open, StringComparison.Ordinal));
        Assert.Contains("2 open payments", open, StringComparison.Ordinal);

        string file = Path.Combine(network.NewFolder(), "statement.csv");
        await PassedAsync(home, ["company", "statement", "1", "--out", file], stop);
        string[][] rows =
            [.. (await File.ReadAllLinesAsync(file, stop)).Select(line => line.Split(','))];
        Assert.Equal(["kind", "CDR", "CDR", "CDR", "TOTAL"], rows.Select(row => row[0]));
        Assert.Equal(
            Plain(-payments.Sum(each => (long)each["amount"]!["amount"]!)),
            rows[^1][Array.IndexOf(rows[0], "position")]);
        await ReconciledAsync(home, file, rows, stop);
    }

    /// <summary>All is paid: a stranger tells the period, and a driver his trip.</summary>
    public static async Task AfterPayingAsync(
        OutsideNetwork network, string mirror, string trip, CancellationToken stop)
    {
        Ended told = await OutsideProcess.RunAsync(
            stop, "audit", "explain", "settlement", "1", "--mirror", mirror);
        Assert.True(told.ExitCode == 0, told.ToString());
        JsonNode period = (await network.C.GetAsync("/v1/settlements/1", stop)).Json;
        Assert.Equal("FINAL", (string?)period["state"]);
        Assert.Equal(2, period["debts"]!.AsArray().Count);
        Assert.All(period["debts"]!.AsArray(), debt => Assert.Matches(
            $"(?s){debt!["from"]} owes {debt["to"]} {Sum(debt)}:.*{debt["from"]} pays {debt["to"]} "
            + $@"{Sum(debt)}: reported in entry \d+, confirmed in entry",
            told.Output));

        JsonNode driven = (await network.C.GetAsync($"/v1/trips/{trip}", stop)).Json;
        long cost = driven["legs"]!.AsArray().Sum(leg => (long)leg!["cdr"]!["total"]!["amount"]!);
        string story = Regex.Replace(
            await PassedAsync(network.C, ["trip", "explain", trip], stop), @"\s+", " ");
        Assert.Equal(3, story.Split("the car charged").Length - 1);
        Assert.Contains($"pays {Plain(cost)} BRL for the stops", story, StringComparison.Ordinal);
        Assert.Contains("settled and paid in period 1", story, StringComparison.Ordinal);
    }

    private static async Task ReconciledAsync(
        Company home, string file, string[][] rows, CancellationToken stop)
    {
        int total = Array.IndexOf(rows[0], "total");
        string[][] owed = [.. rows.Where(row => row[0] == "CDR" && row[4] != row[5])];
        string[] books = ["session;amount", .. owed.Select(row => $"{row[1]};{row[total]}")];
        string[] reconcile = ["company", "reconcile", "1", file];
        await File.WriteAllLinesAsync(file, books, stop);
        Assert.Contains(
            "The books match",
            await PassedAsync(home, reconcile, stop),
            StringComparison.Ordinal);

        await File.WriteAllLinesAsync(file, books[..^1], stop);
        Ended lacking = await home.RunAsync(stop, reconcile);
        Assert.True(lacking.ExitCode == 1, lacking.ToString());
        Assert.Matches($@"Missing from statement.csv \(1\):\s+{owed[^1][1]}", lacking.Output);
    }

    private static async Task<string> PassedAsync(
        Company company, string[] command, CancellationToken stop)
    {
        Ended ended = await company.RunAsync(stop, command);
        Assert.True(ended.ExitCode == 0, ended.ToString());
        return ended.Output;
    }

    private static string Words(JsonNode debt) => $"{debt["from"]} {debt["to"]} {Sum(debt)}";

    private static string Sum(JsonNode debt) => $"{Plain((long)debt["amount"]!["amount"]!)} BRL";

    private static string Plain(long cents) =>
        (cents / 100m).ToString("0.00", CultureInfo.InvariantCulture);
}
