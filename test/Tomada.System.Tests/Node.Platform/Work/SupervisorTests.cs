using System.Threading.Channels;
using CsCheck;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Platform.Tests.Work;

public sealed class SupervisorTests : IAsyncDisposable
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _clock = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Supervisor _tasks;
    private readonly Task<bool> _running;

    public SupervisorTests()
    {
        _tasks = new Supervisor(_clock, NullLogger.Instance, _stop.Token);
        _running = _tasks.RunAsync(CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await ((Task)_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _tasks.Dispose();
        _stop.Dispose();
    }

    [Fact]
    public void A_backoff_doubles_from_its_minimum_to_its_maximum() =>
        Gen.Select(Gen.Long[1, 10_000], Gen.Long[0, 1_000_000_000]).Sample(each =>
        {
            (long minMs, long maxMs) = (each.Item1, each.Item1 + each.Item2);
            Backoff backoff =
                new(TimeSpan.FromMilliseconds(minMs), TimeSpan.FromMilliseconds(maxMs));
            (long expectedMs, TimeSpan delay) = (minMs, TimeSpan.Zero);
            for (int failures = 1; failures < 100; failures++)
            {
                delay = backoff.Next(delay);
                Assert.Equal(TimeSpan.FromMilliseconds(expectedMs), delay);
                Assert.Equal(delay, backoff.After(failures));
                expectedMs = Math.Min(2 * expectedMs, maxMs);
            }
        });

    [Fact]
    public async Task A_step_runs_when_it_is_due_woken_or_signaled_and_not_before()
    {
        TaskCompletionSource changed = new();
        Worker worker = _tasks.Add(new Worker("step", () =>
            Due.In(10 * s_second).Or(changed.Task.IsCompleted ? null : changed.Task)));
        await AdvanceAsync(9 * s_second);
        Assert.Equal(1, worker.Steps);
        await AdvanceAsync(s_second);
        Assert.Equal(2, worker.Steps);
        worker.Wakeup.Set();
        await IdleAsync();
        Assert.Equal(3, worker.Steps);
        changed.SetResult();
        await IdleAsync();
        Assert.Equal(4, worker.Steps);
    }

    [Fact]
    public async Task A_wakeup_during_a_step_causes_another_step()
    {
        Wakeup wakeup = new();
        int steps = 0;
        _tasks.Add(new Worker("step", () =>
        {
            if (++steps == 1)
            {
                wakeup.Set();
            }

            return Due.WhenWoken;
        })
        { Wakeup = wakeup });
        await IdleAsync();
        Assert.Equal(2, steps);
    }

    [Fact]
    public async Task A_reader_is_busy_until_it_has_handled_its_items()
    {
        Channel<Task> items = Channel.CreateBounded<Task>(1);
        _tasks.Add(Worker.Reader("reader", items.Reader, (item, _) => item));
        await IdleAsync();
        TaskCompletionSource handled = new();
        items.Writer.TryWrite(handled.Task);
        Assert.Equal(["reader"], _tasks.ListBusy());
        await Eventually.UntilAsync(() => items.Reader.Count == 0);
        Assert.Equal(["reader"], _tasks.ListBusy());
        handled.SetResult();
        await IdleAsync();
    }

    [Fact]
    public async Task A_failure_without_a_retry_stops_all_workers_and_is_thrown()
    {
        Task? other = null;
        _tasks.Add(
            Worker.Loop("other", ct => other = new TaskCompletionSource().Task.WaitAsync(ct)));
        await Eventually.UntilAsync(() => other is not null);
        _tasks.Add(new Worker("broken", () => throw new IOException("disk")));
        Assert.Equal("disk", (await Assert.ThrowsAsync<IOException>(() => _running)).Message);
        Assert.True(other!.IsCanceled);
    }

    [Fact]
    public async Task A_failure_that_would_be_retried_does_not_fail_a_stop()
    {
        TaskCompletionSource reading = new();
        Worker worker = _tasks.Add(
            Worker.Loop("mail", _ => reading.Task, retry: new Backoff(s_second, s_second)));
        await Eventually.UntilAsync(() => worker.Steps == 1);

        await _stop.CancelAsync();
        reading.SetException(new IOException("reset"));

        Assert.False(await _running);
    }

    [Fact]
    public async Task A_worker_that_finishes_restarts_the_features_only_if_it_declares_that()
    {
        _tasks.Add(new Worker("once", () => Due.Done));
        await IdleAsync();
        _tasks.Add(new Worker("new keys", () => Due.Done) { Restarts = true });
        Assert.True(await _running);
    }

    [Fact]
    public async Task A_loop_is_restarted_with_backoff_and_is_reported_until_it_keeps_running()
    {
        List<TimeSpan> starts = [];
        long began = _clock.GetTimestamp();
        Worker loop = _tasks.Add(Worker.Loop(
            "loop",
            ct =>
            {
                starts.Add(_clock.GetElapsedTime(began));
                return starts.Count <= 3
                    ? throw new IOException("secret")
                    : new TaskCompletionSource().Task.WaitAsync(ct);
            },
            isIdle: () => starts.Count > 3,
            new Backoff(s_second, 4 * s_second)));
        for (int second = 1; second <= 7; second++)
        {
            loop.Wakeup.Set();
            await AdvanceAsync(s_second);
        }

        Assert.Equal([0, 1, 3, 7], starts.Select(each => each.TotalSeconds));
        HealthFinding finding = Assert.Single(_tasks.Check());
        Assert.Equal((HealthCodes.TaskFailing, "loop"), (finding.Code, finding.Subject));
        Assert.DoesNotContain("secret", finding.Message, StringComparison.Ordinal);
        await AdvanceAsync(5 * s_second);
        Assert.Empty(_tasks.Check());
    }

    private Task IdleAsync() => Eventually.UntilAsync(() => !_tasks.ListBusy().Any());

    private async Task AdvanceAsync(TimeSpan by)
    {
        await IdleAsync();
        _clock.Advance(by);
        await IdleAsync();
    }
}
