using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Common;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Tests.Core;

/// <summary>The bridge's workers, on a clock that moves only while they are idle.</summary>
public sealed class BridgeWorkTests : IAsyncDisposable
{
    private static readonly TimeSpan s_moment = TimeSpan.FromMilliseconds(1);

    private readonly FakeTimeProvider _clock = new(new(2027, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly ScriptedBackend _backend = new();
    private readonly BridgeRig _rig;

    public BridgeWorkTests() => _rig = new BridgeRig(_clock, _backend);

    public async ValueTask DisposeAsync()
    {
        await _rig.DisposeAsync();
        _backend.Dispose();
    }

    [Fact]
    public async Task The_outbox_is_busy_while_it_sends_and_idle_until_its_retry()
    {
        await _rig.StartAsync(BridgeRig.Registered);
        TaskCompletionSource<OcpiResponse?> response = new();
        int sent = 0;
        _rig.Context.Outbox.Register("cdr", (_, ct) =>
        {
            Interlocked.Increment(ref sent);
            return response.Task.WaitAsync(ct);
        });
        await _rig.Context.Database.WriteAsync(
            db => _rig.Context.Outbox.Mark(db, BridgeRig.Name, "cdr", "1", OutboxPriority.Money));
        await Eventually.UntilAsync(() => sent == 1);
        Assert.Contains("OCPI outbox of main", _rig.Tasks.ListBusy());

        response.SetResult(new OcpiResponse(OcpiOutcome.Rejected));
        await PassAsync(OcpiLimits.RetryMin - s_moment);
        Assert.Equal(1, sent);
        await PassAsync(s_moment);
        Assert.Equal(2, sent);
    }

    [Fact]
    public async Task Failed_work_is_retried_and_reported_without_the_text_of_its_exception()
    {
        const string Card = "04A1B2C3D4E5F6";
        await _rig.StartAsync();
        int tries = 0;
        Task work = _rig.Context.Work.RunOnceAsync(
            "test",
            _ => ++tries <= HealthLimits.TaskFailuresMin
                ? throw new FormatException($"invalid card {Card}")
                : Task.CompletedTask,
            OcpiWorld.Stop);
        for (int failures = 1; failures < HealthLimits.TaskFailuresMin; failures++)
        {
            await PassAsync(OcpiWork.Retry.After(failures));
        }

        Assert.Single(_rig.Tasks.Check());
        await PassAsync(OcpiLimits.RetryMax);
        await work;

        Assert.Empty(_rig.Tasks.Check());
        Assert.Equal(HealthLimits.TaskFailuresMin, _rig.Log.Errors.Count);
        Assert.All(_rig.Log.Errors, line =>
        {
            Assert.Contains(nameof(FormatException), line, StringComparison.Ordinal);
            Assert.DoesNotContain(Card, line, StringComparison.Ordinal);
        });
    }

    private async Task PassAsync(TimeSpan time)
    {
        await Eventually.UntilAsync(IsIdle);
        _clock.Advance(time);
        await Eventually.UntilAsync(IsIdle);
    }

    private bool IsIdle()
    {
        long steps = _rig.Tasks.Steps;
        return _rig.Bridge.IsIdle && !_rig.Tasks.ListBusy().Any() && steps == _rig.Tasks.Steps;
    }
}
