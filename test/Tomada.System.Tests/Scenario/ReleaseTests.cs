using System.Net;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Tests today's program together with the real program of the latest release.</summary>
public sealed class ReleaseTests : IAsyncLifetime
{
    private const int TestMs = 4 * Waiting.TestMs;

    private readonly List<Company> _newcomers = [];
    private OutsideNetwork _network = new();

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (Company company in _newcomers)
        {
            await company.DisposeAsync();
        }

        await _network.DisposeAsync();
    }

    [Fact(Timeout = TestMs, Explicit = true)]
    public async Task An_old_car_station_and_command_line_work_with_todays_nodes()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string old = await ReleasedProgram.BuildAsync(stop);
        await _network.DisposeAsync();
        _network = new OutsideNetwork { Stations = old };
        await _network.UpAsync();
        DriverCar car = await DriverCar.EnrolAsync(_network, A, "old", stop);
        car.Program = old;
        (await car.ScriptAsync([
            "plan salvador recife --reserve 12%",
            "expect owners = 3",
            "reserve 1 --within 60",
            "expect state = CONFIRMED",
            "expect OCCUPIED reserve 1",
            "wait receipts = 1",
            $"receipts trust http://{B.Endpoints!["http"]}",
            $"receipts trust http://{C.Endpoints!["http"]}",
            "receipts verify",
            "history",
        ], stop)).Passed();

        A.Program = old;
        foreach (string[] line in (string[][])[
            ["network", "status"], ["network", "proposals"], ["network", "invite"],
            ["doctor", "--chain"]])
        {
            Ended ended = await A.RunAsync(stop, line);
            Assert.True(ended.ExitCode == 0, $"{string.Join(' ', line)}: {ended}");
        }
    }

    [Fact(Timeout = TestMs, Explicit = true)]
    public async Task Old_and_new_programs_found_and_join_until_the_edition_is_raised()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string old = await ReleasedProgram.BuildAsync(stop);
        string today = A.Program;
        foreach (Company founder in (Company[])[A, B])
        {
            founder.Program = old;
            await founder.InitAsync(stop, _network.InitOptions(founders: 2));
            founder.Launch();
        }

        await Task.WhenAll(A.RunningAsync(stop), B.RunningAsync(stop));
        await JoinAsync(C, [A, B], stop);
        await A.UpdateAsync(today, stop);
        await B.UpdateAsync(today, stop);

        Company d = new("br-ddd", _network.NewFolder()) { Program = old };
        _newcomers.Add(d);
        await JoinAsync(d, [A, B, C], stop);
        await d.UpdateAsync(today, stop);
        await EditionVote.RaiseToNewestAsync([A, B, C], d, stop);
    }

    [Fact(Timeout = TestMs, Explicit = true)]
    public async Task Nodes_update_one_by_one_under_a_load_of_trips_and_raise_the_edition()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string old = await ReleasedProgram.BuildAsync(stop);
        string today = A.Program;
        await _network.DisposeAsync();
        _network = new OutsideNetwork { Nodes = old, Stations = old };
        await _network.UpAsync();
        Submitter[] loads =
        [
            new(_network, A, charger: 1) { Day = 2 },
            new(_network, B, charger: 2) { Day = 2 },
            new(_network, C, charger: 1) { Day = 10 },
        ];

        // Each company has a confirmed trip from the time when only old nodes ran.
        await Task.WhenAll(loads.Select(each => each.ConfirmAsync(stop)));
        foreach (Company updated in _network.All)
        {
            // Who asks is not who is away: it would only learn nothing.
            using CancellationTokenSource back =
                CancellationTokenSource.CreateLinkedTokenSource(stop);
            Task[] loading =
            [
                .. loads.Where(each => each.At != updated)
                    .Select(each => each.RunAsync(back.Token, stop)),
            ];
            await updated.UpdateAsync(today, stop);
            await back.CancelAsync();
            await Task.WhenAll(loading);
        }

        using CancellationTokenSource raised =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] last = [.. loads.Select(each => each.RunAsync(raised.Token, stop))];
        await EditionVote.RaiseToNewestAsync([A, B], C, stop);
        await raised.CancelAsync();
        await Task.WhenAll(last);

        // The stations of the old release also accept trips under the newest rules.
        await Task.WhenAll(loads.Select(each => each.ConfirmAsync(stop)));
        await CheckAsync([.. loads.SelectMany(each => each.Answers)], stop);
    }

    [Fact(Timeout = TestMs, Explicit = true)]
    public async Task A_company_goes_back_to_the_last_release_and_updates_again()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string old = await ReleasedProgram.BuildAsync(stop);
        string today = A.Program;
        await _network.DisposeAsync();
        _network = new OutsideNetwork { Nodes = old, Stations = old };
        await _network.UpAsync();
        RecoverySteps steps = new(_network, stop);
        Submitter trips = new(_network, C, charger: 1);
        await C.EnrolAsync("car", "before", stop);
        string backup = await steps.BackUpAsync(C);
        foreach (Company company in _network.All)
        {
            await company.UpdateAsync(today, stop);
        }

        await C.EnrolAsync("car", "after", stop);
        await trips.ConfirmAsync(stop);

        await C.StopAsync();
        C.Program = old;
        await steps.RestoreAsync(C, backup);
        await C.StartAsync(stop);
        RecoverySteps.Expect(await C.RunAsync(stop, "restore", "confirm", "--all"), 0);

        string devices = (await C.ControlAsync("/control/v1/devices", null, stop)).Text;
        Assert.Contains("\"before\"", devices, StringComparison.Ordinal);
        Assert.DoesNotContain("\"after\"", devices, StringComparison.Ordinal);
        await steps.StatusAsync(C, "to vote again", seen => $"{seen["notVoting"]}" == "");

        // Without B, a decision needs the vote of the node that went back.
        await B.StopAsync();
        await steps.DecideAsync(A);
        await B.StartAsync(stop);
        await C.UpdateAsync(today, stop);
        await EditionVote.RaiseToNewestAsync([A, B], C, stop);
        await CheckAsync([.. trips.Answers], stop);
    }

    /// <summary>Each answer is on every ledger, each trip is confirmed, the log is sound.</summary>
    private async Task CheckAsync(Acknowledged[] answers, CancellationToken stop)
    {
        await _network.OneRootAsync(stop);
        foreach (Company company in _network.All)
        {
            foreach (Acknowledged answer in answers)
            {
                // A slow update leaves more trips than the public API's rate limit allows at once.
                Answer entry = await Eventually.UntilAsync(
                    () => company.GetAsync($"/v1/transactions/{answer.Id}", stop),
                    seen => seen.Status != HttpStatusCode.TooManyRequests,
                    $"{company.Id} to accept a request");
                Assert.True(entry.Status == HttpStatusCode.OK, entry.Text);
                Assert.Equal(answer.Height, entry.Json["height"]!.GetValue<long>());
                await Eventually.UntilAsync(
                    async () => (await company.GetAsync($"/v1/trips/{answer.Id}", stop)).Json,
                    trip => trip["state"]?.GetValue<string>() == "CONFIRMED",
                    $"{company.Id} to have trip {answer.Id} confirmed");
            }
        }

        string mirror = Path.Combine(_network.NewFolder(), "mirror");
        foreach (string[] line in (string[][])[
            await C.MirrorCommandAsync(mirror, stop),
            ["fsck", mirror],
            ["replay", mirror]])
        {
            Ended ended = await OutsideProcess.RunAsync(stop, ["audit", .. line]);
            Assert.True(ended.ExitCode == 0, $"{line[0]}: {ended}");
        }
    }

    private async Task JoinAsync(Company company, Company[] members, CancellationToken stop)
    {
        await Newcomer.ComeAsync(company, _network, members, stop);
        // Two are a quorum of two and of three.
        foreach (Company member in members[..2])
        {
            await member.OrderAsync(stop, "approve", company.Id);
        }

        await Eventually.UntilAsync(
            () => company.StatusAsync(stop),
            seen => seen["members"]!.AsArray()
                .Any(each => each!.GetValue<string>() == company.Id),
            $"{company.Id} to be a member");
    }
}
