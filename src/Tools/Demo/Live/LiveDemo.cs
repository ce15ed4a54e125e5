using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Tomada.Demo.Scenario;
using Tomada.Node.Pages;
using Tomada.Primitives;

namespace Tomada.Demo.Live;

/// <summary>
/// Keeps the demo's network alive for a visitor: it serves the live page, and sets the speed of the
/// clock. While nobody watches, the clock runs in real time and no car begins a trip.
/// </summary>
internal sealed class LiveDemo : IAsyncDisposable
{
    /// <summary>The page reads the state every second while its tab is visible.</summary>
    private static readonly TimeSpan s_unwatchedAfter = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_refreshMax = TimeSpan.FromSeconds(7);

    /// <summary>A vote that is repeated too early would be rejected as a duplicate.</summary>
    private static readonly TimeSpan s_tickMax = TimeSpan.FromMinutes(1);

    private readonly DemoWorld _world;
    private readonly int? _fixedFactor;
    private readonly LiveTasks _tasks;
    private readonly Traffic _traffic;
    private readonly Visitor _visitor;
    private readonly LiveActions _actions;
    private readonly NetworkReader _reader;
    private WebApplication? _server;
    private PaceMode _mode = PaceMode.Story;
    private long _watchedAt;

    /// <summary>The speed that was last decided; null before the first vote and during one.
    /// </summary>
    private int? _votedFactor;

    /// <param name="world">The companies.</param>
    /// <param name="fixedFactor">The speed that the clock has and keeps; null to adapt it.</param>
    public LiveDemo(DemoWorld world, int? fixedFactor = null)
    {
        (_world, _fixedFactor, _votedFactor) = (world, fixedFactor, fixedFactor);
        _tasks = new LiveTasks(world.Display.Notice);
        _traffic = new Traffic(world, _tasks);
        _visitor = new Visitor(world, _tasks, _traffic);
        _reader = new NetworkReader(world);
        ChargerScenes scenes = new(world, _tasks, _traffic);
        _actions = new(world, _tasks, scenes, _visitor, fixedFactor ?? Pace.WatchingFactor);
    }

    /// <summary>The page's address with its key, once the demo listens.</summary>
    public Uri? Link { get; private set; }

    /// <summary>Serves the page. Its buttons work once <see cref="RunAsync"/> runs.</summary>
    public async Task<Uri> ListenAsync(CancellationToken stop)
    {
        LiveRoutes routes = new(_world, _actions, _visitor, ReadAsync);
        _server = PageServer.Build(
            LiveRoutes.Page, _world.Founders.Select(each => each.Public.Address));
        routes.Map(_server);
        await _server.StartAsync(stop);
        return Link = new Uri(new Uri(_server.Urls.First()), routes.PathAndKey);
    }

    /// <summary>Runs until it is canceled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        _world.IsLasting = true;
        _traffic.Start();
        try
        {
            while (true)
            {
                await LiveTasks.TryAsync(TickAsync, s_tickMax, stop);
                await Task.Delay(s_tick, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Ctrl-C is the normal way to end it.
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }
    }

    private async Task TickAsync(CancellationToken stop)
    {
        await LiveTasks.TryAsync(_visitor.RefreshAsync, s_refreshMax, stop);
        PaceFacts facts = new()
        {
            FixedFactor = _fixedFactor,
            IsWatched = _watchedAt != 0 && Stopwatch.GetElapsedTime(_watchedAt) < s_unwatchedAfter,
            IsSkipping = _actions.Busy == LiveActions.Skip,
            IsActing = _actions.Busy is not (null or LiveActions.Skip),
            IsPlanning = _visitor.IsPlanning,
            IsCharging = _visitor.IsCharging,
            UntilStop = _visitor.UntilStop,
            UntilDeparture = _traffic.Departure?.Since(_world.Clock.Ledger.Now),
            Reaction = _world.Clock.Reaction,
        };
        Pace pace = Pace.Choose(facts);
        _traffic.MayDepart = MayDepart(facts, pace);
        if (pace.Factor != _votedFactor)
        {
            // Without a payment deadline, periods close at any pace and nobody becomes overdue.
            _votedFactor = null;
            await _world.Clock.SetAsync(
                pace.Factor,
                rules => _fixedFactor is null ? rules with { PaymentMs = null } : rules,
                stop);
            _votedFactor = pace.Factor;
        }
        else if (pace.Mode != PaceMode.Resting && _world.Up is [var company, ..])
        {
            await _world.Clock.ReadAsync(company, stop);
        }

        _mode = pace.Mode;
    }

    // While the visitor is planning, a car could take a stop of her plan.
    private bool MayDepart(PaceFacts facts, Pace pace) =>
        pace.Mode is not (PaceMode.Approaching or PaceMode.Skipping) && pace.Factor == _votedFactor
        && facts is { IsWatched: true, IsPlanning: false } && _world.Up.Count >= _world.Quorum;

    private async Task<LiveState> ReadAsync(CancellationToken stop)
    {
        _watchedAt = Stopwatch.GetTimestamp();

        // These come first, so that the page never shows a result with the state before it.
        (string? busy, ActionResult? result) = (_actions.Busy, _actions.Result);
        (CompanyView[] companies, TownView[] towns, MoneyView? money) =
            await _reader.ReadAsync(stop);
        Timestamp now = _world.Clock.Ledger.Now;
        IEnumerable<CarTrack> tracks = _traffic.Tracks.Prepend(_world.Alice);
        return new LiveState(
            $"{_mode}", now.UnixMs, _world.Clock.Ledger.Factor, busy, companies, towns,
            [.. tracks.Select(each => each.ViewAt(now)).OfType<CarView>()],
            _visitor.NextStop is { } next ? _reader.FindTown(next.Evse) : null,
            money, result, [.. _world.Checks.Select(CheckView.Of)],
            DecisionView.Of(_world.Decisions), QuorumView.Of(companies.Length));
    }
}
