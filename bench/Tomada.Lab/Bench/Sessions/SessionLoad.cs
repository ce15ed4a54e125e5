using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.WebSockets;
using Tomada.Common;
using Tomada.OcpiSimulator;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>How long a driver waited for the decision about a card or a reservation.</summary>
internal sealed record DriverWait(SessionKind Kind, DateTimeOffset From, DateTimeOffset Until);

/// <summary>Drivers who arrive at a fixed rate, however fast the nodes respond.</summary>
/// <param name="options">The load.</param>
/// <param name="stations">The stations for card sessions.</param>
/// <param name="network">Null for another central system, which gets only those sessions.</param>
internal sealed class SessionLoad(
    SessionsOptions options, OcppFleet stations, SessionsNetwork? network)
{
    private static readonly TimeSpan s_walk = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_leave = TimeSpan.FromSeconds(3);

    /// <summary>A session that takes this much longer than planned has hung.</summary>
    private static readonly TimeSpan s_lateMax = TimeSpan.FromMinutes(5);

    private readonly ConcurrentQueue<OcppStation> _forCards = new(stations.Stations);

    private readonly ConcurrentQueue<OcppStation> _forTrips =
        new(network?.ReservedStations.Stations ?? []);

    private readonly ConcurrentQueue<int> _atBackend =
        new(Enumerable.Range(0, options.EvsesFor(SessionKind.Ocpi)));

    public ConcurrentQueue<DriverWait> Waits { get; } = [];

    /// <summary>The reason of each driver who could not charge as planned.</summary>
    public ConcurrentQueue<string> Failures { get; } = [];

    /// <summary>The energy of each completed card session with OCPP.</summary>
    public ConcurrentQueue<long> CompletedWh { get; } = [];

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private SessionsNetwork Network => network!;

    /// <summary>Starts sessions until a task has ended, and then waits for their ends.</summary>
    public async Task RunAsync(Task measuring, CancellationToken stop)
    {
        List<Task> sessions = [];
        long started = Stopwatch.GetTimestamp();
        for (int number = 1; options.Rate > 0 && !measuring.IsCompleted; number++)
        {
            sessions.Add(DriveAsync(number, stop));
            await SessionPlan.WaitUntilAsync(
                started, TimeSpan.FromSeconds(number) / options.Rate, stop);
        }

        await Task.WhenAll(sessions);
    }

    private static void Require(bool isSo, string otherwise)
    {
        if (!isSo)
        {
            throw UserException.Failed(otherwise);
        }
    }

    private static async Task UseAsync<T>(ConcurrentQueue<T> free, Func<T, Task> charge)
    {
        Require(free.TryDequeue(out T? evse), "No EVSE was free.");
        try
        {
            await charge(evse!);
        }
        finally
        {
            free.Enqueue(evse!);
        }
    }

    private async Task DriveAsync(int number, CancellationToken stop)
    {
        SessionKind kind = options.KindOf(number);
        int card = number % options.Cards;
        SessionPlan plan = new(
            number, network is null ? $"CARD{card}" : CardsBench.IdOf(card), options.SessionLength,
            kind == SessionKind.Ocpp ? SessionsOptions.Minutes : options.OtherReadings);
        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(plan.Length + s_lateMax);
        try
        {
            await (kind switch
            {
                SessionKind.Ocpp => UseAsync(_forCards, at => TapAsync(at, plan, late.Token)),
                SessionKind.Ocpi => UseAsync(_atBackend, at => TapAsync(at, plan, late.Token)),
                _ => UseAsync(_forTrips, at => TravelAsync(at, plan, late.Token)),
            });
        }
        catch (Exception failure) when (!stop.IsCancellationRequested && failure is UserException
            or InvalidOperationException or WebSocketException or OperationCanceledException)
        {
            Failures.Enqueue($"{kind}: {failure.Message}");
        }
    }

    private async Task TapAsync(OcppStation station, SessionPlan plan, CancellationToken stop)
    {
        Require(
            await TimeAsync(SessionKind.Ocpp, () => station.IsAuthorizedAsync(plan.Card, stop)),
            "A valid card was rejected.");
        network?.Totals.Expect(SessionKind.Ocpp, plan.EnergyWh);
        await station.ChargeAsync(plan.Card, plan, stop);
        CompletedWh.Enqueue(plan.EnergyWh);
    }

    private async Task TapAsync(int evse, SessionPlan plan, CancellationToken stop)
    {
        (string location, string uid) = OcpiBenchNetwork.IdsOf(Network.Backend!, evse);
        DateTimeOffset tapped = Now;
        TapResult tap = await Network.Backend!.Cpo.TapAsync(plan.Card, location, uid);

        // The session starts at the decision, before the backend announces it.
        Waits.Enqueue(new(SessionKind.Ocpi, tapped, tap.Session?.StartedAt ?? Now));
        SimulatedSession session =
            tap.Session ?? throw UserException.Failed($"A valid card got {tap.Allowed}.");
        Network.Totals.Expect(SessionKind.Ocpi, plan.EnergyWh);
        List<OcpiReply> replies = [];
        await plan.MeterAsync(
            async wh => replies.Add(await session.ChargeAsync(wh / 1_000m)), stop);
        await session.StopAsync();
        replies.Add(session.CdrReply!);
        OcpiReply? failed = replies.Find(each => !each.IsSuccess);
        Require(failed is null, $"The node did not accept a reading or a CDR: {failed}.");
    }

    private async Task TravelAsync(OcppStation station, SessionPlan plan, CancellationToken stop)
    {
        string code = OcppCharger.NewCode();
        await TimeAsync(
            SessionKind.Reserved,
            () => BenchTrip.ReserveAsync(Network.Emsp, station.Evse, code, stop));
        do
        {
            // The station gets the code's hash after the confirmation.
            await Task.Delay(s_walk, stop);
        }
        while (!await station.IsAuthorizedAsync(code, stop));

        Network.Totals.Expect(SessionKind.Reserved, plan.EnergyWh);
        await station.ChargeAsync(code, plan, stop);

        // The window is taken until the session's end is in a block.
        await Task.Delay(s_leave, stop);
    }

    private async Task<T> TimeAsync<T>(SessionKind kind, Func<Task<T>> decide)
    {
        DateTimeOffset from = Now;
        try
        {
            return await decide();
        }
        finally
        {
            Waits.Enqueue(new(kind, from, Now));
        }
    }
}
