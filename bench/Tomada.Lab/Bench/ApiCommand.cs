using System.CommandLine;
using Tomada.Node.PublicApi;

namespace Tomada.Lab.Bench;

/// <summary><c>tomada bench api</c>.</summary>
internal static class ApiCommand
{
    public static Command Create()
    {
        Option<int> transactions = BenchCommand.Number(
            "--transactions", 100_000, 10_000, BenchOptions.TransactionsMax,
            "Transactions of the past whose lists are read");
        Option<int> requests = BenchCommand.Number(
            "--requests", 5_000, 1, BenchOptions.RateMax, "Requests a second to one node");
        Option<int> viewers = BenchCommand.Number(
            "--viewers", 500, 0, PublicApiLimits.StreamsMax,
            "Viewers who watch the blocks of the same node");
        Option<int> seconds = BenchCommand.Number(
            "--seconds", 15, 1, BenchOptions.SecondsMax,
            "Seconds that decisions are measured without readers, and twice beside them");
        Option<FileInfo?> json =
            new("--json") { Description = "Also write the results to this file as JSON." };
        Command command = new(
            "api",
            """
            Measures pages of a long past, and decisions while many read.

            tomada bench api --transactions 1000000    as many as the aims name; takes longer
            """)
        {
            transactions, requests, viewers, seconds, json,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => new ApiBench(new ApiBenchOptions(
                parsed.GetRequiredValue(transactions), parsed.GetRequiredValue(requests),
                parsed.GetRequiredValue(viewers),
                TimeSpan.FromSeconds(parsed.GetRequiredValue(seconds)),
                parsed.GetValue(json))).RunAsync(stop),
            CancellationToken.None));
        return command;
    }
}
