using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Reservations;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Cpo.FeeSteps;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>A no-show fee stands only while the node has evidence for it.</summary>
public class FeeEvidenceTests
{
    private const string Gap = "its history has a gap";

    private static readonly string[] s_tables =
        ["cpo_no_shows", "cpo_fee_place", "cpo_fees", "station_watches"];

    [Theory]
    [InlineData(null, false, CreditReason.NoEvidence)]
    [InlineData(null, true, CreditReason.NoEvidence)]
    [InlineData(-90, false, CreditReason.Outage)]
    [InlineData(-90, true, CreditReason.Outage)]
    [InlineData(20, false, CreditReason.Outage)]
    [InlineData(27, false, null)]
    [InlineData(31, true, null)]
    public async Task A_fee_is_credited_if_the_node_has_not_seen_its_window(
        int? seenMinutes, bool isArchived, CreditReason? reason)
    {
        await using CpoWorld world = new(isArchived ? Archiving : null);
        (LegId leg, _) = Reserve(world, seenMinutes);

        await world.MissAsync(async () =>
        {
            await LapseAsync(world);
            if (isArchived)
            {
                world.Receive(await ArchiveAsync(world, leg));
            }
        });

        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeGapDelayMax));
        Assert.Equal(reason, ReasonOf(world, leg));
        Assert.Equal(reason is null ? 0 : 1, world.Ledger.Applied.OfType<CreditCdr>().Count());
    }

    /// <summary>
    /// The rule: whenever the node is down or restored, a fee is credited once if the node did not
    /// see its window. It stands if the node saw it, and has lost no data.
    /// </summary>
    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    [InlineData(24)]
    public async Task No_outage_or_restore_leaves_a_fee_without_evidence(int firstSeed)
    {
        for (int seed = firstSeed; seed < firstSeed + 12; seed++)
        {
            Random random = new(seed);
            await using CpoWorld world = new(Archiving);
            await world.SettleAsync();
            BackUp(world);
            (LegId leg, Timestamp from) = Reserve(world, seenMinutes: null);
            LegWatch seen = new(from.Plus(TimeSpan.FromMinutes(30)), null);
            (bool hasEvidence, bool isInBackup) = (random.Next(4) > 0, false);
            Watch(world, leg, hasEvidence ? seen : null);
            for (int step = 0; step < 8; step++)
            {
                int choice = random.Next(5);
                if (choice == 0)
                {
                    BackUp(world);
                    isInBackup = hasEvidence;
                }

                await (choice is 1 or 2 ? world.MissAsync(() => StepAsync(choice)) : StepAsync(0));
                await world.SettleAsync();
                if (step > 2 && world.Cpo.Fees.MayForget(leg, seen))
                {
                    Watch(world, leg, null);
                }
            }

            await ListNoticesAsync(world, CpoLimits.RetryMax);
            int credits = world.Ledger.Applied.OfType<CreditCdr>().Count();
            Assert.True(credits == (hasEvidence ? 0 : 1), $"Seed {seed} has {credits} credits.");

            async Task StepAsync(int choice)
            {
                if (choice == 2)
                {
                    Restore(world);
                    hasEvidence &= isInBackup;
                }

                await PassAsync(world, TimeSpan.FromHours(9));
                world.IndexHistory();
            }
        }
    }

    [Theory]
    [InlineData(30, null, null, null)]
    [InlineData(0, null, null, CreditReason.Outage)]
    [InlineData(30, BreakReason.Faulted, null, CreditReason.Unusable)]
    [InlineData(30, null, 100, CreditReason.Came)]
    public async Task A_watch_from_the_OCPI_database_of_1_4_decides_its_fee_after_the_upgrade(
        int seenMinutes, BreakReason? denied, int? excuse, CreditReason? reason)
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = Reserve(world, seenMinutes: null, isAtBackend: true);
        using Database ocpi = OcpiDatabase.Open(world.Database.DataDirectory, KeptLegRows.Tables);
        ocpi.Write(db => db.Execute(
            "INSERT INTO leg_watches VALUES (?1, ?2, ?3, ?4)",
            $"{leg}", from.Plus(TimeSpan.FromMinutes(seenMinutes)).UnixMs,
            CardTables.OrNull((int?)denied), CardTables.OrNull(excuse)));

        KeptLegRows.MoveWatches(ocpi, world.Cpo.Reservations.Watches);
        await world.MissAsync(() => LapseAsync(world));
        await world.SettleAsync();

        Assert.Equal(reason, ReasonOf(world, leg));
        Assert.Equal(reason is null ? 300 : 0, OwedOf(world, leg));
        Assert.Equal(0, ocpi.Read(db => db.Number("SELECT count(*) FROM leg_watches")));
    }

    [Fact]
    public async Task A_watch_is_kept_while_its_fee_is_in_a_gap()
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = Reserve(world, seenMinutes: null);
        LegWatch came = new LegWatch(from, null).With(LegExcuse.Came);
        Watch(world, leg, came);
        await world.MissAsync(() => LapseAndRetireAsync(world, leg));

        Assert.Contains(
            Gap, Assert.Single(await ListNoticesAsync(world, CpoLimits.FeeGapDelayMax)));
        Assert.False(world.Cpo.Fees.MayForget(leg, came));
        world.IndexHistory();

        Assert.Empty(await ListNoticesAsync(world, CpoLimits.RetryMax));
        Assert.True(world.Cpo.Fees.MayForget(leg, came));
        Assert.Equal(CreditReason.Came, ReasonOf(world, leg));
        Assert.Equal(leg, Assert.Single(world.Cpo.Store.ListFees()).Leg);
    }

    [Fact]
    public async Task A_gap_survives_a_restart_and_is_one_notice_for_a_week()
    {
        await using CpoWorld world = new(Archiving);
        (LegId leg, _) = Reserve(world, seenMinutes: null);
        await world.MissAsync(() => ArchiveAsync(world, leg));
        await PassAsync(world, TimeSpan.FromDays(2));
        await world.MissAsync(() => Task.CompletedTask);

        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeGapInterval));
        Assert.Contains(
            Gap, Assert.Single(await ListNoticesAsync(world, CpoLimits.FeeGapDelayMax)));
        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeGapMax));
        await PassAsync(world, TimeSpan.Zero);
        await world.MissAsync(() => Task.CompletedTask);
        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeGapDelayMax));
    }

    [Fact]
    public async Task A_batch_from_before_an_outage_is_not_needed()
    {
        await using CpoWorld world = new(Archiving);
        (LegId leg, _) = await MissReservationAsync(world);
        await ArchiveAsync(world, leg);

        await world.MissAsync(() => PassAsync(world, TimeSpan.FromDays(2)));

        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeGapDelayMax));
    }

    /// <summary>The rule: whichever block the history lacks, a skipped fee that has left the ledger
    /// is found, or staff see the gap.</summary>
    [Fact]
    public async Task No_gap_hides_a_fee_that_has_left_the_ledger()
    {
        await using CpoWorld world = new();
        (LegId leg, _) = Reserve(world, seenMinutes: null);
        await world.SettleAsync();
        BackUp(world);
        await LapseAndRetireAsync(world, leg);
        int hidden = 0;

        for (long height = 1; height < world.Ledger.State.Height; height++)
        {
            await world.MissAsync(() =>
            {
                Restore(world);
                world.IndexHistory(without: height);
                return Task.CompletedTask;
            });

            string[] notices = await ListNoticesAsync(world, CpoLimits.FeeGapDelayMax);
            bool isFound = world.Cpo.Store.ListFees().Count == 1;
            Assert.True(isFound || notices.Any(x => x.Contains(Gap)), $"Block {height} hides it.");
            hidden += isFound ? 0 : 1;
        }

        Assert.NotEqual(0, hidden);
    }

    [Fact]
    public async Task A_node_without_any_data_waits_for_a_batch_from_before_its_last_offer()
    {
        await using CpoWorld world = new(Archiving);
        (LegId leg, _) = await MissReservationAsync(world);
        BatchContent batch = await ArchiveAsync(world, leg);
        RenewOffer(world);

        await LoseAllAsync(world);
        world.Receive(batch);

        Assert.Empty(await ListNoticesAsync(world, CpoLimits.RetryMax));
        Assert.Equal(0, OwedOf(world, leg));
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(false, true, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, false)]
    public async Task A_node_without_any_data_checks_the_old_fees_since_its_last_offer(
        bool hasRunLater, bool isRebuilding, bool isReported)
    {
        await using CpoWorld world = new();
        (LegId leg, _) = await MissReservationAsync(world);
        world.Pass(TimeSpan.FromDays(1));
        long lastOffer = world.Ledger.State.Height + 1;
        if (hasRunLater)
        {
            RenewOffer(world);
        }

        await RetireAsync(world, leg);
        world.IndexHistory(isRebuilding ? lastOffer : null);

        await LoseAllAsync(world);
        await ListNoticesAsync(world, CpoLimits.RetryMax);
        world.IndexHistory();
        await ListNoticesAsync(world, CpoLimits.RetryMax);

        Assert.Equal(isReported ? [leg] : [], world.Cpo.Store.ListFees().Select(fee => fee.Leg));
    }

    [Fact]
    public async Task A_new_watch_is_no_evidence_for_a_window_before_the_first_watch()
    {
        await using CpoWorld world = new();
        (LegId leg, _) = Reserve(world, seenMinutes: null);
        await world.MissAsync(() =>
        {
            Run(world, "DELETE FROM station_watches");
            return PassAsync(world, TimeSpan.FromHours(3));
        });

        Watch(world, leg, new(world.Ledger.Now(), null));
        await LapseAsync(world);
        await world.SettleAsync();

        Assert.Equal(0, OwedOf(world, leg));
    }

    /// <param name="lost">The data, tip, kind and end of a lost time, from the window's start.
    /// </param>
    /// <param name="isAtBackend">Whether the EVSE is a backend's.</param>
    /// <param name="owed">What remains of the fee.</param>
    [Theory]
    [InlineData(null, false, 300)]
    [InlineData("NULL, NULL, 0, NULL", false, 0)]
    [InlineData("?1 - 60000, NULL, 0, ?1 + 600000", false, 0)]
    [InlineData("NULL, ?1 + 600000, 0, NULL", false, 0)]
    [InlineData("NULL, NULL, 0, ?1", false, 300)]
    [InlineData("?1 + 3600000, NULL, 0, NULL", false, 300)]
    [InlineData("NULL, ?1 + 3600000, 1, NULL", false, 300)]
    [InlineData("NULL, ?1 + 3600000, 1, NULL", true, 0)]
    [InlineData("NULL, ?1 + 90000000, 1, NULL", true, 300)]
    public async Task An_earlier_fee_counts_as_checked_unless_its_time_was_lost(
        string? lost, bool isAtBackend, long owed)
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = Reserve(world, seenMinutes: null, isAtBackend);

        await world.MissAsync(async () =>
        {
            await LapseAsync(world);
            Upgrade(world);
            string values = lost?.Replace("?1", $"{from.UnixMs}", StringComparison.Ordinal) ?? "";
            Run(world, lost is null ? "" : $"INSERT INTO lost_times VALUES (9, 0, {values}, NULL)");
        });

        Assert.Equal(owed, OwedOf(world, leg));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_a_pending_check_or_a_new_report_disproves_an_earlier_fee(bool isPending)
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = Reserve(world, seenMinutes: null);
        await PassAsync(world, TimeSpan.FromHours(2));
        await SendCdrAsync(world, from);

        await world.MissAsync(async () =>
        {
            await LapseAndRetireAsync(world, leg);
            Upgrade(world);
            Run(world, isPending ? "INSERT INTO cpo_fee_checks VALUES ('1', x'', x'')" : "");
        });

        Assert.Equal(isPending ? CreditReason.Came : null, ReasonOf(world, leg));
        await SendCdrAsync(world, from.Plus(TimeSpan.FromMinutes(15)));
        Assert.Equal(CreditReason.Came, ReasonOf(world, leg));
    }

    [Fact]
    public async Task A_fee_after_the_upgrade_does_not_count_as_checked()
    {
        await using CpoWorld world = new();
        (LegId leg, _) = Reserve(world, seenMinutes: null);

        await world.MissAsync(() =>
        {
            Upgrade(world);
            return LapseAsync(world);
        });

        Assert.Equal(0, OwedOf(world, leg));
    }

    [Fact]
    public async Task A_fee_between_the_standbys_upgrade_and_the_handover_counts_as_checked()
    {
        await using CpoWorld world = new();
        (LegId leg, _) = Reserve(world, seenMinutes: null);

        await world.MissAsync(async () =>
        {
            Upgrade(world);
            await LapseAsync(world);
            world.IndexHistory();
            world.Database.Write(db => VotingState.Accept(db, new(0, true, null)));
        });

        Assert.Equal(300, OwedOf(world, leg));
    }

    private static async Task LapseAndRetireAsync(CpoWorld world, LegId leg)
    {
        await LapseAsync(world);
        await RetireAsync(world, leg);
    }

    private static void Run(CpoWorld world, string sql) => world.Database.Write(db =>
    {
        db.RunScript($"SELECT 1; {sql}");
        return 0;
    });

    private static void RunForEachTable(CpoWorld world, Func<string, string> sql) =>
        Run(world, string.Concat(s_tables.Select(sql)));

    private static void BackUp(CpoWorld world) => RunForEachTable(
        world, x => $"DROP TABLE IF EXISTS old_{x}; CREATE TABLE old_{x} AS SELECT * FROM {x};");

    private static void Restore(CpoWorld world) =>
        RunForEachTable(world, x => $"DELETE FROM {x}; INSERT INTO {x} SELECT * FROM old_{x};");

    private static void Upgrade(CpoWorld world)
    {
        world.IndexHistory();
        Run(world, $"DROP TABLE cpo_no_shows; DROP TABLE cpo_fee_place; {FeeRows.Migration}");
    }

    /// <summary>Starts without data, and then makes the block that shows that it is current.
    /// </summary>
    private static async Task LoseAllAsync(CpoWorld world)
    {
        await world.MissAsync(() =>
        {
            RunForEachTable(world, x => $"DELETE FROM {x};");
            world.Pass(TimeSpan.FromMinutes(1));
            return Task.CompletedTask;
        });
        await PassAsync(world, TimeSpan.FromMinutes(1));
    }
}
