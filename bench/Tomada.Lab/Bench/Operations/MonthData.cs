using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Creates the folder of a stopped network with a month of records.</summary>
internal sealed class MonthData(string folder, MonthSize size, FileInfo? program, int seed)
{
    /// <summary>It is written last, and holds the number of sessions.</summary>
    private const string SizeFile = "sessions.txt";

    private const int RowsPerSheet = 20_000;
    private const int SubmittersMax = 256;

    /// <summary>One in this many drivers has the app.</summary>
    private const int AppOneIn = 4;

    /// <summary>One in this many CDRs is disputed, and every second of those is credited.</summary>
    private const int DisputedOneIn = 200;

    private static readonly string[] s_firstNames =
        ["Ana", "Bruno", "Carla", "Diego", "Élida", "Fábio", "Gisele", "Hugo", "Inês", "João"];

    private static readonly string[] s_lastNames =
        ["Silva", "Souza", "Lima", "Araújo", "Costa", "Gomes", "Ribeiro", "Conceição", "Melo"];

    private readonly Random _random = new(seed);

    /// <summary>Returns the size of a folder's data, or null if it has none or only a part.
    /// </summary>
    public static MonthSize? FindSize(string folder) =>
        Path.Combine(folder, SizeFile) is var file && File.Exists(file)
            ? new(int.Parse(File.ReadAllText(file), CultureInfo.InvariantCulture))
            : null;

    public async Task CreateAsync(CancellationToken stop)
    {
        BenchRun.Say($"Creating {size.Sessions} sessions in {folder}, from the seed {seed}");
        Directory.CreateDirectory(folder);
        MonthNetwork first = new(folder, size, program);
        Digest networkId;
        await using (first)
        {
            await BenchRun.StartAsync(first.System, stop);
            await first.System.LiftLimitsAsync(stop);
            foreach (MonthSide side in first.Sides)
            {
                await side.Stations.AddAsync(side.Size.OcppStations, 0, stop, side.Size.Evses);
                await AddDriversAsync(first, side, stop);
                WriteAccounts(first, side);
            }

            networkId = Digest.Parse((await first.Own.Company.Control.StatusAsync(stop)).Network!);
        }

        BenchRun.Say("Writing the sessions");
        List<ReportCharge> reports =
            await new SessionWriter(first, networkId, _random).WriteAsync(stop);
        await using (MonthNetwork second = new(folder, size, program))
        {
            await second.ResumeAsync(stop);
            await BillAsync(second, reports, stop);
            await new LiveTraffic(second).RunAsync(stop);
            await SettleAsync(second, reports, stop);
        }

        await File.WriteAllTextAsync(Path.Combine(folder, SizeFile), $"{size.Sessions}", stop);
    }

    private static void WriteAccounts(MonthNetwork network, MonthSide side)
    {
        string[] taxIds = ["99.999.999/9991-05", "99.999.999/9992-96"];
        string[] ibans = ["BR1500000000000010932840814P2", "BR9700360305000010009795493P1"];
        IEnumerable<JsonNode> accounts = network.Sides.Select((each, i) => JsonNode.Parse($$"""
            {"company": "{{each.Company.Id}}", "name": "{{each.Company.Name}}",
             "legalName": "{{each.Company.Name}} Ltda", "iban": "{{ibans[i]}}",
             "taxId": "{{taxIds[i]}}", "pixKey": "{{taxIds[i]}}", "address": "Rua Chile, 20",
             "postcode": "40020-000", "town": "Salvador", "state": "BA", "country": "BR"}
            """)!);
        File.WriteAllText(
            Path.Combine(side.Company.DataDirectory, PaymentAccounts.FileName),
            new JsonObject { ["accounts"] = new JsonArray([.. accounts]) }.ToJsonString());
    }

    private static Task ForEachAsync<T>(IEnumerable<T> all, Func<T, Task> call) =>
        Parallel.ForEachAsync(
            all, new ParallelOptions { MaxDegreeOfParallelism = SubmittersMax },
            async (each, _) => await call(each));

    /// <summary>On a busy machine, a node may stop waiting for the block. The repeated transaction
    /// is rejected if the first one was applied after all.</summary>
    private static async Task SubmitAsync(
        MonthNetwork network, CompanyId sender, Body body, CancellationToken stop)
    {
        ControlClient node = network.Sides.Single(x => x.Company.Id == sender).Company.Control;
        SubmitAnswer answer = await node.SubmitAsync(body, stop);
        if (answer.Outcome is not (null or nameof(OutcomeCode.Applied)))
        {
            throw UserException.Failed($"The ledger rejected {body.Kind}: {answer.Message()}");
        }

        while (answer.Outcome is null)
        {
            answer = await node.SubmitAsync(body, stop);
        }
    }

    private static async Task BillAsync(
        MonthNetwork network, List<ReportCharge> reports, CancellationToken stop)
    {
        BenchRun.Say($"Submitting {reports.Count} roaming sessions");
        await ForEachAsync(reports, each => SubmitAsync(network, each.Evse.Company, each, stop));
        await WaitUntilAcceptedAsync(network, stop);
    }

    private static Task WaitUntilAcceptedAsync(MonthNetwork network, CancellationToken stop) =>
        network.System.WaitAsync(
            "the CDRs to be accepted",
            async () => (await network.Own.Company.Control.MoneyAsync(stop)).Unaccepted.Length == 0,
            stop);

    private static async Task SettleAsync(
        MonthNetwork network, List<ReportCharge> reports, CancellationToken stop)
    {
        BenchRun.Say("Disputing CDRs, and closing the period");
        await WaitUntilAcceptedAsync(network, stop);
        await ForEachAsync(reports.Chunk(DisputedOneIn).Select(x => x[0]).Index(), async each =>
        {
            (SessionId id, Voucher voucher) = (each.Item.Session, each.Item.Voucher.Voucher);
            await SubmitAsync(
                network, voucher.Home,
                new DisputeCdr(id, DisputeReason.LessEnergy, voucher.Id, new(0, Currency.Brl)),
                stop);
            if (each.Index % 2 == 1)
            {
                await SubmitAsync(network, voucher.Owner, new CreditCdr(id), stop);
            }
        });
        await network.Own.Company.SubmitAsync(new ClosePeriod(1), stop);
        BenchRun.Say("Waiting for the node to book everything");
        await network.System.WaitAsync(
            "the period to be netted",
            async () => (await network.Own.Company.Control.MoneyAsync(stop)).Unpaid.Length > 0,
            stop);

        // A node books everything before it writes any file of its journal.
        foreach (MonthSide side in network.Sides)
        {
            using HttpResponseMessage file = await side.Http.SendAsync(
                HttpMethod.Get, "journal/file?month=2019-01&draft=true", null, stop);
            file.EnsureSuccessStatusCode();
        }
    }

    private async Task AddDriversAsync(MonthNetwork network, MonthSide side, CancellationToken stop)
    {
        BenchRun.Say($"{side.Company.Id}: adding {side.Size.Drivers} drivers");
        await side.Http.CallAsync(
            "plans",
            """
            {"name": "basic",
             "rules": [{"currency": "BRL", "energyBasisPoints": 9000, "otherBasisPoints": 10000}]}
            """,
            stop);
        IEnumerable<int> drivers = Enumerable.Range(0, side.Size.Drivers);
        foreach (int[] some in drivers.Chunk(RowsPerSheet))
        {
            IEnumerable<string> rows = some.Select(each =>
                $"{MonthSize.DriverOf(each)},{Draw(s_firstNames)} {Draw(s_lastNames)},basic,"
                + $"{side.CardOf(each)},{10_000_000 + each}");
            await side.Http.CallAsync(
                "spreadsheets",
                string.Join('\n', rows.Prepend("Driver ID,Name,Plan,Card ID,Card label")), stop);
            await network.System.WaitAsync(
                "the drivers to be imported",
                async () => $"{(await side.Http.CallAsync("import", null, stop))["state"]}"
                    != "RUNNING",
                stop);
        }

        await side.Http.CallAsync("cards/sharing", """{"all": true}""", stop);
        await ForEachAsync(
            drivers.Where(each => each % AppOneIn == 1),
            each => side.Company.Control.EnrolAsync("car", MonthSize.DriverOf(each), stop));
    }

    private string Draw(string[] names) => names[_random.Next(names.Length)];
}
