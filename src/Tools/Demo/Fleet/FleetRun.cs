using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Fleet;

/// <summary>
/// Runs a fleet until its last session ends, then compares its journals with the ledger.
/// </summary>
public sealed class FleetRun(FleetOptions options)
{
    /// <summary>How long open trips and sessions may take to finish, in wall time.</summary>
    private static readonly TimeSpan s_drainMax = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan s_poll = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(15);

    private readonly FleetCounts _counts = new();
    private readonly List<Criterion> _criteria = [];

    /// <summary>Runs until the requested work is done, or until Ctrl-C.</summary>
    public async Task<int> RunAsync(CancellationToken interrupted)
    {
        FleetDisplay display = new(TextLayout.OpenConsole(), options, _counts);
        using CancellationTokenSource noMore =
            CancellationTokenSource.CreateLinkedTokenSource(interrupted);
        bool isOpen = options is { For: null, Charges: null };
        int exit = ExitCodes.Interrupted;
        try
        {
            NodeEndpoints node = Endpoints();
            using FleetLedger ledger = new(options.Data, node);
            FleetDevices devices = await SetUpAsync(display, ledger, node, interrupted);
            await WorkAsync(display, ledger, devices, noMore, interrupted);
            exit = _criteria.All(each => each.Passed) ? ExitCodes.Passed : ExitCodes.Failed;
        }
        catch (OperationCanceledException) when (interrupted.IsCancellationRequested)
        {
            display.Step("Interrupted. All devices have disconnected.");
            exit = isOpen ? ExitCodes.Passed : ExitCodes.Interrupted;
        }

        AddCounts();
        display.Summary(_criteria);
        if (options.JsonFile is { } file)
        {
            CriteriaFile.Write(file.FullName, _criteria, exit == ExitCodes.Passed, "fleet");
        }

        return exit;
    }

    private NodeEndpoints Endpoints() =>
        NodeEndpoints.TryLoad(options.Data) is { Mqtt: not null, Http: not null } node
            ? node
            : throw UserException.Unreachable(
                $"The node in {options.Data} is not running, or has not joined a network yet. "
                + $"Start it with: tomada node --data {ShellWord.Of(options.Data)}");

    private async Task<FleetDevices> SetUpAsync(
        FleetDisplay display, FleetLedger ledger, NodeEndpoints node, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(options.Data);
        StatusAnswer status = await control.StatusAsync(stop);
        display.Step($"Publishing EVSEs and enrolling devices for {status.Company}…");
        display.Step($"The devices' files are in {options.Folder}");
        FleetSetup setup = new(options, control, node, CompanyId.Parse(status.Company));
        FleetDevices devices = await setup.RunAsync(new EnrollmentProgress(display), stop);
        if (options.ClockFactor is { } factor)
        {
            await ledger.SetClockAsync(factor, stop);
        }

        display.Step("The fleet is running.");
        return devices;
    }

    private async Task WorkAsync(
        FleetDisplay display,
        FleetLedger ledger,
        FleetDevices devices,
        CancellationTokenSource noMore,
        CancellationToken interrupted)
    {
        using CancellationTokenSource stop =
            CancellationTokenSource.CreateLinkedTokenSource(interrupted);
        using CancellationTokenSource over = new();
        Task following = display.FollowAsync(over.Token);
        List<Task> stations = [.. devices.Stations.Select(each => new SimulatedStation(
            each, options.Troubles.Of(each.Link.Address.Id), _counts)
            .RunAsync(stop.Token, noMore.Token))];
        FleetDemand demand = new(
            [.. devices.Stations.SelectMany(each => each.Evses).Select(each => each.Id)],
            Rules.Default.GridMs, s_window, AheadMax: 6, EnergyWhMax: 25_000);
        List<Task> cars = [.. devices.Cars.Select((each, number) => new SimulatedCar(
            each, demand, unchecked((options.Seed * 10_007) + number), _counts)
            .RunAsync(noMore.Token, stop.Token))];
        try
        {
            await EnoughAsync(stations, interrupted);
            await noMore.CancelAsync();
            await DrainAsync(display, ledger, devices, cars, interrupted);
        }
        finally
        {
            await noMore.CancelAsync();
            await stop.CancelAsync();
            await Task.WhenAll([.. stations, .. cars])
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await over.CancelAsync();
            await following;
        }

        await Task.WhenAll(stations);
    }

    /// <summary>Waits for --charges or --for. A device that throws ends the run.</summary>
    private async Task EnoughAsync(List<Task> stations, CancellationToken stop)
    {
        long started = System.Diagnostics.Stopwatch.GetTimestamp();
        using PeriodicTimer timer = new(s_poll);
        while (await timer.WaitForNextTickAsync(stop))
        {
            if (stations.Find(each => each.IsFaulted) is { } failed)
            {
                await failed;
            }

            bool isDone = options.Charges is { } charges && _counts.Charged >= charges;
            bool isLate = options.For is { } span
                && System.Diagnostics.Stopwatch.GetElapsedTime(started) >= span;
            if (isDone || isLate)
            {
                return;
            }
        }
    }

    /// <summary>
    /// Until every car has finished its trip, every journal is on the ledger and, where the clock
    /// may be set, every reservation has an end.
    /// </summary>
    private async Task DrainAsync(
        FleetDisplay display,
        FleetLedger ledger,
        FleetDevices devices,
        List<Task> cars,
        CancellationToken interrupted)
    {
        display.Step("Waiting for the open trips and sessions to finish…");
        using CancellationTokenSource timeout =
            CancellationTokenSource.CreateLinkedTokenSource(interrupted);
        timeout.CancelAfter(s_drainMax);
        FleetCheck check;
        IReadOnlyList<string> open;
        try
        {
            await Task.WhenAll(cars).WaitAsync(timeout.Token);
            check = await UntilAsync(
                () => ledger.CheckAsync(devices, timeout.Token), each => each.Lost == 0, timeout);
            if (options.ClockFactor is not null)
            {
                await ledger.SetClockAsync(LedgerLimits.ClockFactorMax, timeout.Token);
            }

            open = await UntilAsync(
                () => ledger.OpenTripsAsync(timeout.Token),
                each => each.Count == 0 || options.ClockFactor is null,
                timeout);
        }
        catch (OperationCanceledException) when (!interrupted.IsCancellationRequested)
        {
            display.Step($"They did not finish within {s_drainMax.TotalMinutes} minutes.");
            check = await ledger.CheckAsync(devices, interrupted);
            open = await ledger.OpenTripsAsync(interrupted);
        }

        Judge(check, open, cars.Count(each => !each.IsCompleted), ledger);
    }

    private static async Task<T> UntilAsync<T>(
        Func<Task<T>> look, Func<T, bool> isReady, CancellationTokenSource timeout)
    {
        using PeriodicTimer timer = new(s_poll);
        while (true)
        {
            try
            {
                T seen = await look();
                if (isReady(seen))
                {
                    return seen;
                }
            }
            catch (UserException)
            {
                // The node may be restarting.
            }

            await timer.WaitForNextTickAsync(timeout.Token);
        }
    }

    private void Judge(
        FleetCheck check, IReadOnlyList<string> open, int carsLeft, FleetLedger ledger)
    {
        string seen = check.Example ?? $"of {check.Steps} session messages in the journals";
        _criteria.Add(Criterion.Exactly("session-steps-lost", check.Lost, 0, "steps", seen));
        _criteria.Add(Criterion.Exactly("session-steps-doubled", check.Doubled, 0, "steps", seen));
        _criteria.Add(Criterion.Exactly("session-steps-altered", check.Altered, 0, "steps", seen));
        _criteria.Add(Criterion.Exactly(
            "cars-without-an-answer", carsLeft, 0, "cars", "cars whose trip did not end"));
        if (options.ClockFactor is not null)
        {
            _criteria.Add(Criterion.Exactly(
                "reservations-open", open.Count, 0, "trips",
                open.Count == 0 ? "every reservation has ended" : open[0]));
        }

        Outcome[] refused =
        [
            .. ledger.Log.Refused
                .Where(each => each.Body is StartSession or ReportMeter or EndSession)
                .Select(each => each.Outcome),
        ];
        Count(
            "session-steps-refused", refused.Length, "steps",
            refused is [.., { } newest] ? $"latest: {newest.Detail}" : "rejected by the ledger");
    }

    private void AddCounts()
    {
        Count("troubles", _counts.Troubles, "times", "injected at stations");
        Count("connections", _counts.Connections, "times", $"by {options.Stations} stations");
        Count("reservations", _counts.Confirmed, "trips", $"of {_counts.Asked} requested");
        Count("sessions", _counts.SessionsEnded, "sessions", $"{_counts.EnergyWh / 1000} kWh");
        Count("cars-charged", _counts.Charged, "times", $"{_counts.Unserved} could not charge");
        Count("walk-ins", _counts.WalkIns, "times", "charged without a reservation");
        Count("cars-away", _counts.StayedAway, "times", "reserved but did not show up");
    }

    private void Count(string id, long count, string unit, string detail) =>
        _criteria.Add(new Criterion(id, count, null, unit, true, detail));

    /// <summary>Reports progress at intervals during enrollment.</summary>
    private sealed class EnrollmentProgress(FleetDisplay display) : IProgress<int>
    {
        private const int Step = 250;

        public void Report(int value)
        {
            if (value % Step == 0)
            {
                display.Step($"Enrolled {value} devices.");
            }
        }
    }
}
