using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Hosting;

namespace Tomada.Ocpp.Tests;

/// <summary>The gateway continues after a failure and after an upgrade.</summary>
public class RecoveryTests
{
    private const string Older = "ocpp1.6";

    [Theory]
    [InlineData("""{"connectorId":1,"idTag":"\ud800","meterStart":0}""")]
    [InlineData("""{"connectorId":1,"idTag":"A","meterStart":0,"\ud800\ud800":1}""")]
    [InlineData("""{"connectorId":1,"idTag":"A","timestamp":"9999-12-31T23:59:59Z"}""")]
    public async Task An_unreadable_start_gets_a_response(string start)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);

        // The gateway learns that the station's clock is behind.
        await charger.AuthorizeAsync("FIRST");
        await charger.StartAsync(new Told("FIRST", 0, QuirkCharger.At(TimeSpan.FromHours(1))));
        Assert.NotNull((await charger.Line.CallAsync("StartTransaction", start))["transactionId"]);
    }

    [Fact]
    public async Task A_failure_in_one_message_does_not_silence_the_connection()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        _ = FailOnce(world, each => each is ChargerEvent.Noted);
        await charger.Line.SendAsync("""[2,"x","DataTransfer",{"vendorId":"V"}]""");
        Assert.Equal("InternalError", (string?)(await charger.Line.AnswerAsync("x"))[2]);
        Assert.NotEmpty(await charger.Line.CallAsync("Heartbeat", "{}"));
    }

    [Fact]
    public async Task A_failure_in_the_periodic_work_does_not_end_the_timeouts()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { ReadingAsked = TimeSpan.Zero }, isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        Task failed = FailOnce(world, each => each is ChargerEvent.Odd odd
            && odd.Why.StartsWith("connector 2 has no EVSE", StringComparison.Ordinal));
        await charger.Line.CallAsync(
            "StatusNotification", """{"connectorId":2,"status":"Available"}""");
        await failed;
        await charger.StartAsync(Told.Now("ANYBODY"));
        await world.Heard.UntilAsync<ChargerEvent.Answered>(each => each.Told == "reading");
        await world.WarnedAsync("injected failure");
    }

    [Fact]
    public async Task The_energy_of_a_removed_EVSE_is_listed_for_staff()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        Told told = new("ANYBODY", 0, QuirkCharger.At(TimeSpan.FromMinutes(10)));
        await using (SpokenCharger before = await SpokenCharger.ConnectAsync(world, Older))
        {
            await before.StartAsync(told);
        }

        await UpgradeAsync(world, () => File.WriteAllText(
            FileOf(world),
            File.ReadAllText(FileOf(world)).Replace("/dc-1", "/gone", StringComparison.Ordinal)));
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        await charger.StopAsync(told, 700);
        Assert.Equal(700, Assert.Single(await world.AdHocAsync(1)).Last.EnergyWh);
    }

    [Fact]
    public async Task Files_with_a_card_are_private_and_leave_no_draft()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        await charger.StartAsync(Told.Now("ANYBODY"));
        string draft = FileOf(world) + ".new";
        await UpgradeAsync(world, () => File.Copy(FileOf(world), draft));
        await using SpokenCharger again = await SpokenCharger.ConnectAsync(world, Older);
        await again.BootAsync();
        Assert.False(File.Exists(draft));
        Assert.True(OperatingSystem.IsWindows()
            || !File.GetUnixFileMode(world.ChargerFolder).HasFlag(UnixFileMode.OtherExecute));
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_reserved_session_in_an_older_file_continues(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        BookedLeg leg;
        Told told;
        await using (SpokenCharger before = await SpokenCharger.ConnectAsync(world, version))
        {
            leg = await world.BookAsync();
            await world.UntilAsync(leg.Window.From);
            told = Told.Now(leg.Code, 9_000);
            await before.StartAsync(told);
            await world.ShownAsync(EvseStatus.Charging);
        }

        await UpgradeAsync(world, () => Downgrade(world, told));
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        await charger.MeterAsync(told, 9_300);
        await charger.StopAsync(told, 9_700);
        Assert.Equal(700, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    [Fact]
    public async Task A_session_without_a_reservation_in_an_older_file_stays_free()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        Told told = new("ANYBODY", 9_000, QuirkCharger.At(TimeSpan.FromMinutes(10)));
        await using (SpokenCharger before = await SpokenCharger.ConnectAsync(world, Older))
        {
            await before.StartAsync(told);
        }

        await UpgradeAsync(world, () => Downgrade(world, told));
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        await charger.StopAsync(told, 9_700);
        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal((true, 700), (session.Report.Free, session.Last.EnergyWh));
    }

    [Fact]
    public async Task A_transaction_that_a_restore_lost_is_not_taken_for_a_later_one()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await (await SpokenCharger.ReadyAsync(world, Older)).DisposeAsync();
        await world.RestartGatewayAsync(() => Restore(world));
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);

        // The station got this ID after the backup.
        Told lost = Told.Now("EARLIER") with { Id = "1" };
        Told later = Told.Now("LATER", 9_000);
        await charger.StartAsync(later);
        Assert.NotEqual(lost.Id, later.Id);
        await charger.MeterAsync(lost, 9_400);
        await charger.StopAsync(lost, 9_500);
        await charger.StopAsync(later, 9_100);

        CpoSession[] sessions = await world.AdHocAsync(2);
        Assert.Single(sessions, each => each is { Report.Doubt: null, Last.EnergyWh: 100 });
        Assert.Single(sessions, each => each is { Report.Doubt: not null, Review: not null });
    }

    [Fact]
    public async Task A_damaged_transaction_is_logged_and_keeps_its_number()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        Told damaged = Told.Now("EARLIER");
        await using (SpokenCharger before = await SpokenCharger.ReadyAsync(world, Older))
        {
            await before.StartAsync(damaged);
        }

        await UpgradeAsync(world, () => File.WriteAllText(FileOf(world), """{"number":"""));
        await world.WarnedAsync($"cannot read {FileOf(world)}");
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        Told later = Told.Now("LATER", 2_000);
        await charger.StartAsync(later);
        await charger.StopAsync(damaged, 2_000);

        Assert.NotEqual(damaged.Id, later.Id);
        await world.WarnedAsync("ended without a start");
    }

    [Fact]
    public async Task A_missing_database_is_reported_and_its_numbers_stay_used()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        Told lost = Told.Now("EARLIER");
        await using (SpokenCharger before = await SpokenCharger.ReadyAsync(world, Older))
        {
            await before.StartAsync(lost);
        }

        await world.RestartGatewayAsync(
            () => File.Delete(StoredRecords.PathIn(world.GatewayFolder)));
        await world.WarnedAsync("was missing or replaced");
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        Told later = Told.Now("LATER", 2_000);
        await charger.StartAsync(later);
        await charger.StopAsync(lost, 2_000);

        Assert.NotEqual(lost.Id, later.Id);
        await world.WarnedAsync("ended without a start");
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_reading_is_on_disk_when_it_is_acknowledged(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        Told told = Told.Now("ANYBODY", 1_000);
        await charger.StartAsync(told);
        for (int wh = 10; wh <= 50; wh += 10)
        {
            await charger.MeterAsync(told, 1_000 + wh);

            string json = StoredRecords.Read(world.GatewayFolder)[TransactionRows.NameOf(1)];
            Assert.Equal(wh, TransactionRows.Parse(json).Meter!.CertainWh);
        }
    }

    /// <summary>Restarts the gateway on files, as an earlier release leaves them.</summary>
    private static Task UpgradeAsync(GatewayWorld world, Action changeFiles) =>
        world.RestartGatewayAsync(() =>
        {
            StoredRecords.MoveToFiles(world.GatewayFolder, world.ChargerFolder);
            changeFiles();
        });

    private static void Restore(GatewayWorld world)
    {
        string staging = Directory.CreateDirectory(Path.Combine(world.Folder, "staging")).FullName;
        Directory.Move(world.GatewayFolder, Path.Combine(staging, "ocpp"));
        LocalRestore.Run(staging, DateTimeOffset.UtcNow, null, review: false, (_, _, _) => { });
        Directory.Move(Path.Combine(staging, "ocpp"), world.GatewayFolder);
    }

    private static string FileOf(GatewayWorld world) =>
        Path.Combine(world.ChargerFolder, "transactions", "1.json");

    /// <summary>Rewrites the first transaction with only the fields of the older format.</summary>
    private static void Downgrade(GatewayWorld world, Told told)
    {
        string[] kept =
            ["number", "name", "connector", "evse", "tag", "secret", "startedAt", "heardAt"];
        JsonObject stored = Operating.Json(File.ReadAllText(FileOf(world)));
        JsonObject older = Operating.Json($$"""
            {"key":"{{stored["key"]}} {{told.Tag}}","isLate":false,"isRefused":false,
             "energy":{"flowedWh":0,"registerWh":{{told.RegisterWh}},"hasFallen":false},
             "meterFactor":1,"readings":[],"isDone":false,"isOpen":true}
            """);
        Array.ForEach(kept, name => older[name] = stored[name]?.DeepClone());
        File.WriteAllText(FileOf(world), older.ToJsonString());
    }

    private static Task FailOnce(GatewayWorld world, Func<ChargerEvent, bool> when)
    {
        TaskCompletionSource failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        world.Heard.Before = each =>
        {
            if (when(each) && failed.TrySetResult())
            {
                throw new InvalidOperationException("injected failure");
            }
        };
        return failed.Task;
    }
}
