using Tomada.DeviceApi;
using Tomada.Ledger;

namespace Tomada.Node.Ocpi.Tests.Scenes;

/// <summary>
/// Plays each reservation scene over MQTT, OCPP and OCPI. The driver has reserved 5 kWh at 2.00, so
/// the penalty is 2.00. A no-show costs 3.00, and each session of 100 Wh costs 0.20.
/// </summary>
public class SceneTests
{
    private static readonly Dictionary<string, Scene> s_scenes = new()
    {
        ["normal charge"] = new(new(Cdr: 20), world => world.ChargeAsync()),
        ["fault with a spare"] = new(new(Cdr: 20), FailAndChargeAsync) { HasSpare = true },
        ["fault without a spare"] = new(new(Penalty: 200), world => world.FailAsync()),
        ["fault that clears"] = new(new(Fee: 300), RepairAndCancelAsync) { HasSpare = true },
        ["taken with a spare"] =
            new(new(Cdr: 20), MoveAndChargeAsync) { HasSpare = true, IsTaken = true },
        ["taken without a spare"] =
            new(new(Penalty: 200), _ => Task.CompletedTask) { IsTaken = true },
        ["unreachable"] = new(new(Penalty: 200), MissWindowOfflineAsync) { Minutes = 20 },
        ["charge while unreachable"] = new(new(Cdr: 20), ChargeOfflineAsync) { Minutes = 20 },
        ["charge and cancel while unreachable"] = new(new(Cdr: 20), ChargeAndCancelOfflineAsync),
        ["no-show"] = new(new(Fee: 300), world => world.StayAwayAsync()) { Minutes = 20 },
        ["late cancellation"] = new(new(Fee: 300), world => world.CancelAsync()),
        ["late cancellation at a fault"] = new(new(Penalty: 200), FailAndCancelAsync),
        ["late cancellation when taken"] =
            new(new(Penalty: 200), world => world.CancelAsync()) { IsTaken = true },
        ["late cancellation when unreachable"] = new(new(Penalty: 200), CancelOfflineAsync),
        ["moved and not used"] = new(new(), FailMoveAndCancelAsync) { HasSpare = true },
    };

    private static readonly string[] s_protocols = ["MQTT", "OCPP", "OCPI"];

    public static MatrixTheoryData<string, string> Cases => new(s_scenes.Keys, s_protocols);

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_scene_costs_the_same_over_every_protocol(string name, string protocol)
    {
        Scene scene = s_scenes[name];
        await using SceneWorld world = protocol switch
        {
            "MQTT" => new MqttWorld(),
            "OCPP" => new OcppWorld(),
            _ => new BackendWorld(),
        };
        await world.StartAsync(scene.HasSpare ? 2 : 1, scene.IsTaken, scene.Minutes);

        await scene.Play(world);

        Assert.Equal(scene.Amounts, await world.SettleAsync());
    }

    [Fact]
    public async Task A_node_that_returns_after_the_archiving_of_a_fee_credits_it()
    {
        await using MqttWorld world = new();
        await world.StartAsync(evses: 1, isTaken: false, minutes: 20);

        await world.MissWindowAndArchivingAsync();

        await world.WaitForCreditAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_CDR_that_comes_after_the_no_show_fee_credits_it(bool isArchived)
    {
        await using BackendWorld world = new();
        await world.StartAsync(evses: 1, isTaken: false, minutes: 20);

        Assert.Equal(PenaltyState.Credited, await world.ReportTooLateAsync(isArchived));
    }

    [Fact]
    public async Task A_no_show_credit_is_sent_again_after_a_period_has_been_netted()
    {
        await using BackendWorld world = new();
        await world.StartAsync(evses: 1, isTaken: false, minutes: 20);

        Assert.Equal(PenaltyState.Credited, await world.ReportDuringNettingAsync());
    }

    [Fact]
    public async Task A_backends_late_result_is_passed_on_and_its_timeout_gets_no_reply()
    {
        await using BackendWorld world = new();
        await world.StartAsync(evses: 1, isTaken: false, minutes: 20);

        Assert.Equal(
            Roaming.OrderResult.OutOfOrder, await world.StartSlowlyAsync("EVSE_INOPERATIVE"));
        await Assert.ThrowsAsync<OperationCanceledException>(
            () => world.StartSlowlyAsync("TIMEOUT"));
    }

    [Fact]
    public async Task An_offline_start_credits_a_fee_once_its_batch_has_arrived()
    {
        await using BackendWorld world = new();
        await world.StartAsync(evses: 1, isTaken: false, minutes: 20);

        Assert.Equal(PenaltyState.Credited, await world.ReportOfflineStartAsync());
    }

    [Fact]
    public async Task A_billed_session_in_a_missing_batch_is_not_listed_as_unbilled()
    {
        await using MqttWorld world = new();
        await world.StartAsync(evses: 1, isTaken: false, minutes: 20);
        await world.ChargeAsync();
        Assert.Equal(new Amounts(Cdr: 20), await world.SettleAsync());
        await world.ArchiveAsync();

        Assert.Empty(await world.RestartWithoutBatchAsync());
    }

    private static async Task FailAndChargeAsync(SceneWorld world)
    {
        await world.FailAsync();
        await MoveAndChargeAsync(world);
    }

    private static async Task MoveAndChargeAsync(SceneWorld world)
    {
        await world.WaitForMoveAsync();
        await world.ChargeAsync();
    }

    private static async Task FailMoveAndCancelAsync(SceneWorld world)
    {
        await world.FailAsync();
        await world.WaitForMoveAsync();
        await world.CancelAsync();
    }

    private static async Task RepairAndCancelAsync(SceneWorld world)
    {
        await world.FailAsync();
        world.Pass(TimeSpan.FromSeconds(5));
        await world.ShowAsync(EvseStatus.Available);
        await world.CancelAsync();
    }

    private static async Task FailAndCancelAsync(SceneWorld world)
    {
        await world.FailAsync();
        await world.CancelAsync();
    }

    private static async Task MissWindowOfflineAsync(SceneWorld world)
    {
        await world.ShowAsync(EvseStatus.Unknown);
        await world.ReturnAfterWindowAsync();
    }

    private static async Task ChargeOfflineAsync(SceneWorld world)
    {
        await world.ChargeOfflineAsync();
        await world.ReturnAfterWindowAsync();
    }

    private static async Task ChargeAndCancelOfflineAsync(SceneWorld world)
    {
        await world.ChargeOfflineAsync();
        world.Pass(TimeSpan.FromMinutes(10));
        await world.CancelAsync();
        await world.WaitForDenialAsync();
        await world.ShowAsync(EvseStatus.Available);
    }

    private static async Task CancelOfflineAsync(SceneWorld world)
    {
        await world.ShowAsync(EvseStatus.Unknown);
        await world.CancelAsync();
        await world.WaitForDenialAsync();
        await world.ShowAsync(EvseStatus.Available);
    }

    /// <summary>What happens from the start of the window, and what it costs.</summary>
    private sealed record Scene(Amounts Amounts, Func<SceneWorld, Task> Play)
    {
        public bool HasSpare { get; init; }

        /// <summary>Whether another car came before the reservation, and stays.</summary>
        public bool IsTaken { get; init; }

        /// <summary>The length of the window. By default, it outlasts the test.</summary>
        public int Minutes { get; init; } = 23 * 60;
    }
}
