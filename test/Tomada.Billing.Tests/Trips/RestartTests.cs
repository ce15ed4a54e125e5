using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>The node is killed during a car's request, and the car repeats the request.</summary>
public sealed class RestartTests
{
    private const string Lost = "lost";

    private static readonly string[] s_requests =
        ["reserve", "taken", "replace", "charge", "cancel", "extend", "snooze"];

    // The message that the node still waits for, or that its transaction never left.
    private static readonly string[] s_steps = [Lost, "transaction", "result", "block", "MQTT to"];

    public static MatrixTheoryData<string, string, int> Kills => new(s_requests, s_steps, [1, 70]);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Kills))]
    public async Task The_final_reply_is_the_outcome_of_one_transaction(
        string request, string step, int downSeconds)
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Func<Task<Reply>> ask = await PrepareAsync(world, request);
        int before = world.Ledger.Blocks.Count;

        (Reply reply, TimeSpan took) = await AskAcrossRestartAsync(world, ask, step, downSeconds);

        (TransactionId Id, Outcome Outcome)[] decided = ListDecided(world, before);
        bool hasExpired = downSeconds > 60 && step is (Lost or "transaction");
        bool isProposal = request is not ("cancel" or "extend" or "snooze");
        Assert.InRange(took, TimeSpan.Zero, TimeSpan.FromSeconds(30));
        if (isProposal && hasExpired)
        {
            Assert.Empty(decided);
            Assert.Equal(ReplyCode.Expired, reply.Code);
            return;
        }

        (TransactionId id, Outcome outcome) = Assert.Single(decided);
        Assert.Equal(request != "taken", outcome.IsApplied);
        Assert.Equal(request == "taken", reply.Code == ReplyCode.Occupied);
        Trip? made = world.Ledger.State.Trips.GetValueOrDefault(new TripId(id.Digest));
        Assert.Equal(!isProposal || made?.State == TripState.Confirmed, reply.Ok);

        // A request to charge now expires if its station is away for ten seconds.
        Assert.True(reply.Ok || request is "taken" or "charge", reply.Why);
    }

    [Theory]
    [InlineData(Lost, ReplyCode.Expired)]
    [InlineData("transaction", ReplyCode.Ok)]
    [InlineData("result", ReplyCode.Ok)]
    public async Task A_proposal_of_version_1_4_is_found_by_its_secret(string step, ReplyCode code)
    {
        await using TripWorld world = await TripWorld.StartAsync();

        (Reply reply, _) = await AskAcrossRestartAsync(
            world, () => world.ReserveAsync(slot: 40), step, downSeconds: 1, isUpgrade: true);

        Assert.Equal(code, reply.Code);
        Assert.Equal(reply.Ok ? 1 : 0, world.Ledger.State.Trips.Count);
    }

    [Theory]
    [InlineData("result")]
    [InlineData("block")]
    public async Task A_request_whose_trip_left_the_state_during_the_outage_ends(string step)
    {
        await using TripWorld world = await TripWorld.StartAsync();
        world.Time.Traffic.Hold(step);
        Task<Reply> asked = world.ReserveAsync(slot: 40);
        await world.Time.SettleAsync();
        TripId trip = Assert.Single(world.Ledger.State.Trips).Key;

        await world.RestartNodeAsync(async _ =>
        {
            await world.Time.Traffic.ReleaseAsync(step);
            for (int block = 0; block < 3; block++)
            {
                world.Ledger.Pass(TimeSpan.FromDays(10));
                world.SlowDown();
            }

            Assert.Empty(world.Ledger.State.Trips);
        });
        await world.Time.PassAsync(30);

        Assert.True(asked.IsCompleted);
        Assert.Equal(ReplyCode.Expired, (await asked).Code);
        Assert.Equal(trip.Digest, Assert.Single(ListDecided(world, 0)).Item1.Digest);
    }

    private static async Task<Func<Task<Reply>>> PrepareAsync(TripWorld world, string request)
    {
        ReservedLegBody leg = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0];
        TripId trip = leg.Leg.Trip;
        if (request == "snooze")
        {
            _ = world.WaitAsync(leg.Window, new WaitBody());
            trip = (await world.Ledger.WaitForAsync(state =>
                state.Trips.Values.FirstOrDefault(each => each.State == TripState.Waiting))).Id;
        }

        await world.Time.SettleAsync();
        return request switch
        {
            "reserve" => () => world.ReserveAsync(slot: 44),
            "taken" => () => world.ReserveAsync(slot: 40),
            "replace" => () => world.ReserveAsync(slot: 44, replaces: trip),
            "charge" => () => world.Car.QueryAsync(
                RequestOp.Charge, new ChargeRequest(TripWorld.Evse, TripWorld.EnergyWh), Stop),
            "cancel" => () => world.Car.CancelAsync(trip, null, Stop),
            "extend" => () => world.Car.QueryAsync(
                RequestOp.Extend, new ExtendRequest(leg.Leg, world.Slot(41).Until), Stop),
            _ => () => world.Car.SnoozeAsync(trip, 3_600_000, Stop),
        };
    }

    /// <summary>Returns the final reply, and the time that it took after the restart.</summary>
    private static async Task<(Reply, TimeSpan)> AskAcrossRestartAsync(
        TripWorld world, Func<Task<Reply>> ask, string step, int downSeconds,
        bool isUpgrade = false)
    {
        Traffic traffic = world.Time.Traffic;
        if (step == Lost)
        {
            world.Ledger.Delay = _ => new TaskCompletionSource().Task;
        }
        else
        {
            traffic.Hold(step);
        }

        Task<Reply> asked = ask();
        await world.Time.SettleAsync();
        world.Ledger.Delay = _ => Task.CompletedTask;
        await world.RestartNodeAsync(async store =>
        {
            if (isUpgrade)
            {
                store.Write(
                    db => db.Execute("DELETE FROM device_log WHERE topic GLOB 'node/transac*'"));
            }

            await world.Time.PassAsync(downSeconds);

            // The first transaction stays on its way until the car has repeated its request.
            await (step is Lost or "transaction" ? Task.CompletedTask : traffic.ReleaseAsync(step));
        });
        DateTimeOffset started = world.Time.Now;
        if (step == "transaction")
        {
            await world.Time.RunUntilAsync(() => world.Car.IsConnected);
            await world.Time.PassAsync(1);
            await traffic.ReleaseAsync(step);
        }

        Reply reply = await asked;
        await world.Time.SettleAsync();
        return (reply, world.Time.Now - started);
    }

    /// <summary>Lists the eMSP's transactions about trips, without those that only make a block.
    /// </summary>
    private static (TransactionId, Outcome)[] ListDecided(TripWorld world, int firstBlock) =>
    [
        .. from block in world.Ledger.Blocks.Skip(firstBlock)
           let signed = block.Transactions.OfType<SignedTransaction>().Single()
           where signed.Content.Body is ProposeTrip or ExtendLeg or SnoozeTrip
               || (signed.Content.Body is CancelTrip cancel && cancel.Trip.Digest != Digest.Zero)
           select (signed.Id, block.Entries.OfType<TransactionEntry>().Single().Outcome),
    ];
}
