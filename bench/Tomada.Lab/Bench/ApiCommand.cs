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
            "Past transactions in the lists that are read");
        Option<int> requests = BenchCommand.Number(
            "--requests", 5_000, 1, BenchOptions.RateMax, "Requests per second to one node");
        Option<int> viewers = BenchCommand.Number(
            "--viewers", 500, 0, PublicApiLimits.StreamsMax,
            "Clients that stream new blocks from the same node");
        Option<int> seconds = BenchCommand.Number(
            "--seconds", 15, 1, BenchOptions.SecondsMax,
            "Seconds per measurement (one without readers and two with them)");
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new(
            "api",
            """
            Measure the public API, and how its load slows down consensus.

            The performance targets assume 1,000,000 transactions, which takes longer to prepare.

            Example: tomada bench api --transactions 1000000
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
