using System.Text;
using Tomada.Ledger;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// A driver's program on real processes: a whole journey by script, over several starts of the car.
/// The clock is moved, and chargers of all companies are held, so each test has its own network.
/// </summary>
public sealed class CarTests : IAsyncLifetime
{
    private const int DriveFactor = 600;

    private readonly OutsideNetwork _network = new() { IsSimulated = true };
    private int _rulesVersion = 1;

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact(Timeout = 2 * Waiting.TestMs)]
    public async Task A_script_plans_reserves_drives_charges_and_proves_its_trip()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        DriverCar car = await DriverCar.EnrolAsync(_network, A, "scripted", stop);
        ScriptEnded reserved = await car.ScriptAsync([
            "# Three companies on one road",
            "plan salvador recife --via maceio --arrival 20% --payload 150 --temperature 32 "
                + "--speed-max 80 --prefer br-bbb --price-max 900 --plans 1",
            "expect plans = 1",
            "expect NOT_FOUND plan salvador recife --price-max 1",
            "plan salvador recife --reserve 12%   # the best plan is number 1",
            "expect owners = 3",
            "plans",
            "plans 1",
            "expect FAILED plans 9",
            "expect FAILED drive",
            "reserve 1 --within 60",
            "expect state = CONFIRMED",
            "expect OCCUPIED reserve 1",
            "wait receipts = 1",
            $"receipts trust http://{B.Endpoints!["http"]}",
            $"receipts trust http://{C.Endpoints!["http"]}",
            "receipts verify",
            "expect OCCUPIED reserve 1 --instead --stop 3",
            "costs",
            "extend 15 --leg 3",
            "expect INVALID extend 60000 --leg 3",
            "history",
            "expect FAILED charge",
        ], stop);
        reserved.Passed();
        string trip = reserved.Results[9]!["body"]!["trip"]!.GetValue<string>();
        Assert.Contains(
            "Reserved 3 stops", reserved.Process.Output, StringComparison.Ordinal);

        await DriveAsync(car, stop);
        JsonNode onLedger = (await B.GetAsync($"/v1/trips/{trip}", stop)).Json;
        Assert.Equal("COMPLETED", onLedger["state"]!.GetValue<string>());

        await Booked.ByCommandsAsync(A, B, trip, stop);
        await ForgedAsync(car, trip, stop);
        await ToldAsync(car, trip, stop);

        await Followed.ToItsPaymentAsync(_network, trip, stop);

        // The car's own company forgets all that it can make again; the car notices nothing.
        await Remade.IsIdenticalAsync(A, trip, stop);
        (await car.ScriptAsync(["history"], stop)).Passed();
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_driver_whose_stop_was_taken_reserves_what_is_planned_instead_in_one_word()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        DriverCar car = await DriverCar.EnrolAsync(_network, A, "second-best", stop);
        ScriptEnded ended = await car.ScriptAsync([
            "expect FAILED take",
            "plan salvador recife --reserve 12%",
            "reserve 1 --within 60",
            "expect instead = no",
            "expect OCCUPIED reserve 1 --within 60",
            "expect instead = yes",
            "take",
            "expect state = CONFIRMED",
            "expect instead = no",
            "history",
        ], stop);
        ended.Passed();
        Assert.Contains("'take' to reserve", ended.Process.Output, StringComparison.Ordinal);
        JsonNode first = ended.Results[2]!["body"]!;
        JsonNode instead = ended.Results[4]!["body"]!["replan"]!;
        JsonNode taken = ended.Results[6]!["body"]!;
        Assert.Equal(
            instead["plan"]!["stops"]!.AsArray().Select(each => each!["window"]!.ToJsonString()),
            taken["legs"]!.AsArray().Select(each => each!["window"]!.ToJsonString()));
        Assert.NotEmpty(instead["missed"]!.AsArray());

        // What was held stays: a company that no car here spoke to has both trips confirmed.
        foreach (JsonNode trip in (JsonNode[])[first, taken])
        {
            string id = trip["trip"]!.GetValue<string>();
            await Eventually.UntilAsync(
                async () => (await C.GetAsync($"/v1/trips/{id}", stop)).Json,
                each => each["state"]?.GetValue<string>() == "CONFIRMED",
                $"{C.Id} to have trip {id} confirmed");
        }

        await BrokenStop.ToItsEndAsync(_network, stop);
    }

    /// <summary>
    /// Another start of the car: it knows its trip, its secrets and its battery. The clock is fast
    /// once it is on its way: a program that starts slowly would depart hours late.
    /// </summary>
    private async Task DriveAsync(DriverCar car, CancellationToken stop)
    {
        ScriptEnded driven = await car.ScriptAsync(
            [
                "drive next",
                "expect soc < 90",
                "expect FAILED drive next",
                "charge",
                "drive",
                "expect place = recife",
                "wait state = COMPLETED --within 400",
                "expect fulfilled = 3",
                "expect FAILED drive",
            ],
            async program =>
            {
                await DriverCar.HearAsync(program, "Departed", stop);
                await SetClockAsync(DriveFactor, stop);
            },
            stop,
            "--events");
        await SetClockAsync(1, stop);
        driven.Passed();
    }

    /// <summary>A receipt under another trip's name proves nothing.</summary>
    private static async Task ForgedAsync(DriverCar car, string trip, CancellationToken stop)
    {
        string receipts = Path.Combine(car.Folder, "car", "receipts");
        File.Copy(
            Path.Combine(receipts, $"{trip}.tlog-proof"),
            Path.Combine(receipts, $"{new string('a', 64)}.tlog-proof"));
        ScriptEnded ended = await car.ScriptAsync(["receipts verify"], stop);
        Assert.Equal(1, ended.Process.ExitCode);
        Assert.Contains(
            "does not confirm this trip", ended.Process.Errors, StringComparison.Ordinal);
    }

    /// <summary>
    /// Devices, company and ledger on one time line at each company; never a secret, and nothing
    /// of another company's devices.
    /// </summary>
    private async Task ToldAsync(DriverCar car, string trip, CancellationToken stop)
    {
        foreach (Company company in _network.All)
        {
            string file = Path.Combine(car.Folder, $"{company.Id}.json");
            Ended told = await OutsideProcess.RunAsync(
                stop, "trip", "timeline", trip, "--data", company.Data, "--json", file);
            Assert.True(told.ExitCode == 0, told.ToString());
            string json = await File.ReadAllTextAsync(file, stop);
            Assert.DoesNotContain("\"secret", json, StringComparison.OrdinalIgnoreCase);
            JsonNode line = JsonNode.Parse(json)!["timeline"]!;
            Assert.Equal("COMPLETED", line["state"]!.GetValue<string>());
            Assert.False(line["truncated"]!.GetValue<bool>());
            string[] events = [.. line["events"]!.AsArray().Select(Name)];
            Assert.True(InOrder(events, WayAt(company)), string.Join('\n', events));

            // The ledger's entry can follow both the station's start and its end.
            Assert.Contains("session", events);
            Assert.Equal(
                company == A, events.Any(each => each.StartsWith("request/", Ordinal)));
            string own = trip + "-" + (Array.IndexOf([.. _network.All], company) + 1) + "-1";
            Assert.All(
                events.Where(each => each.StartsWith("session/", Ordinal)),
                each => Assert.Equal($"session/{own}", each));
        }

        Ended unknown = await OutsideProcess.RunAsync(
            stop, "trip", "timeline", new string('0', 64), "--data", A.Data);
        Assert.Equal(1, unknown.ExitCode);
        Assert.Contains("is in no block", unknown.Errors, Ordinal);
    }

    private const StringComparison Ordinal = StringComparison.Ordinal;

    /// <summary>A ledger event by its stage, another one by its topic.</summary>
    private static string Name(JsonNode? each) =>
        (each!["stage"] ?? each["topic"])!.GetValue<string>();

    private string[] WayAt(Company company) =>
    [
        .. company == A ? (string[])["request/reserve", "node/reservation/"] : [],
        "reservation", "answer", "evse/", "session/", "session/", "cdr", "acceptance",
    ];

    /// <summary>Whether each of the beginnings is there after the one before.</summary>
    private static bool InOrder(string[] events, string[] beginnings)
    {
        int at = 0;
        foreach (string each in events)
        {
            at += at < beginnings.Length && each.StartsWith(beginnings[at], Ordinal) ? 1 : 0;
        }

        return at == beginnings.Length;
    }

    private async Task SetClockAsync(int factor, CancellationToken stop)
    {
        _rulesVersion++;
        Body rules = new SetRules(
            Rules.Default with { Version = _rulesVersion, ClockFactor = factor });
        string json = Encoding.UTF8.GetString(Body.Codec.EncodeJson(rules));
        await Task.WhenAll(
            new[] { A, B }.Select(each =>
                each.ControlAsync("/control/v1/transactions", json, stop)));
        await Eventually.UntilAsync(
            () => Task.WhenAll(_network.All.Select(each => each.StatusAsync(stop))),
            all => all.All(each => each["clockFactor"]!.GetValue<int>() == factor),
            $"the clock factor {factor}");
    }
}
