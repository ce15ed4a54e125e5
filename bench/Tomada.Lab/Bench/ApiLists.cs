using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Node.PublicApi;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// How long a node with a long past takes for a page of each list, read one after the other from
/// the newest on as a person would.
/// </summary>
internal sealed class ApiLists(int transactions)
{
    private const long HourMs = 3_600_000;

    /// <summary>So many that ten companies' stations have room for all.</summary>
    private const int TripsAnHour = 120;

    private const int PagesOfList = 200;
    private const int WarmPages = 20;
    private const double P99MsMax = 20;

    /// <summary>Of the shortest pages; the longest have as many as the node gives.</summary>
    private const int PageItemsMin = 45;

    /// <summary>A page more than this from one address in a second is refused.</summary>
    private const int PagesOfAddress = 50;

    private static readonly string[] s_lists =
    [
        "/v1/transactions", "/v1/transactions?company=br-001", "/v1/transactions?kind=ClosePeriod",
        "/v1/blocks", "/v1/trips", "/v1/settlements",
    ];

    private int _connections;
    private int _laps;

    public async Task<List<Criterion>> MeasureAsync(CancellationToken stop)
    {
        using GrowthNode past = new();
        Make(past, stop);
        past.Finish();
        await using RunningNode node = await past.StartAsync(stop);
        IPEndPoint endPoint = new(
            IPAddress.Parse(node.Client.Address.Host), node.Client.Address.Port);
        List<Criterion> criteria = [];
        foreach (string list in s_lists)
        {
            double cpu = ProcessUse.CpuSeconds(node.Process.Id);
            double[] pages = await WalkAsync(endPoint, list, stop);
            cpu = ProcessUse.CpuSeconds(node.Process.Id) - cpu;
            Criterion p99 = Criterion.Within(
                $"{list} p99",
                Measured.Quantile(pages, 0.99),
                P99MsMax,
                $"of {pages.Length} pages over {transactions} transactions");
            BenchRun.Say(
                $"{list}: p50 {BenchReport.Number(Measured.Quantile(pages, 0.5))} ms, "
                + $"p99 {BenchReport.Number(p99.Measured)} ms, CPU "
                + $"{BenchReport.Number(cpu * 1_000 / (pages.Length + WarmPages))} ms per page");
            criteria.Add(p99);
        }

        return criteria;
    }

    private void Make(GrowthNode past, CancellationToken stop)
    {
        int hours = 24 + (transactions / (TripsAnHour * GrowthWorld.TransactionsOfTrip));
        long now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / HourMs;
        using GrowthWorld world = past.Found(new Timestamp((now - hours - 24) * HourMs));
        long told = 0;
        while (world.Transactions < transactions)
        {
            stop.ThrowIfCancellationRequested();
            world.PassHour(TripsAnHour);
            if (world.Transactions * 10 / transactions is var tenth && tenth > told)
            {
                told = tenth;
                BenchRun.Say($"generating transactions: {world.Transactions} of {transactions}");
            }
        }
    }

    /// <summary>What each page took, in ms, sorted.</summary>
    private async Task<double[]> WalkAsync(IPEndPoint endPoint, string list, CancellationToken stop)
    {
        List<double> pages = [];
        string path = list;
        HttpConnection? connection = null;
        try
        {
            for (int i = 0; i < PagesOfList + WarmPages; i++)
            {
                if (i % PagesOfAddress == 0)
                {
                    connection?.Dispose();
                    connection = await HttpConnection.ConnectAsync(
                        endPoint, stop, ApiReaders.Address(_connections++));
                }

                byte[] request = connection!.ReadOf(path);
                long asked = Stopwatch.GetTimestamp();
                ReadOnlyMemory<byte> answer = await connection.SendAsync(request, stop);
                if (i >= WarmPages)
                {
                    pages.Add(Stopwatch.GetElapsedTime(asked).TotalMilliseconds);
                }

                path = NextOf(list, answer);
            }
        }
        finally
        {
            connection?.Dispose();
        }

        return [.. pages.Order()];
    }

    /// <summary>
    /// The page after an answer. Behind the last it begins again, with pages of another length: the
    /// node keeps those that it has made.
    /// </summary>
    private string NextOf(string list, ReadOnlyMemory<byte> answer)
    {
        int body = answer.Span.IndexOf("\r\n\r\n"u8) + 4;
        using JsonDocument page = JsonDocument.Parse(answer[body..]);
        if (!page.RootElement.TryGetProperty("next", out JsonElement next))
        {
            throw UserException.Failed($"{list}: {page.RootElement.GetRawText()}");
        }

        char sign = list.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        string? before = next.GetString();
        _laps += before is null ? 1 : 0;
        int limit = PageItemsMin + (_laps % (PublicApiLimits.PageMax - PageItemsMin + 1));
        return $"{list}{sign}limit={limit}{(before is null ? "" : $"&before={before}")}";
    }
}
