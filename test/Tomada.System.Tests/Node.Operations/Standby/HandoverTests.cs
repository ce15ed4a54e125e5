using System.Collections.Concurrent;
using System.Diagnostics;
using System.Formats.Tar;
using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Operations.Tests.Standby;

public sealed class HandoverTests
{
    private static CancellationToken Stop => PairWorld.Stop;

    [Fact]
    public async Task A_planned_handover_keeps_every_acknowledged_request_and_the_voting_key()
    {
        // With two members, every block needs this company's vote.
        await using PairWorld world = await PairWorld.StartAsync(companies: 2);
        PublicKey key = world.First.VotingKey;

        // A standby must also follow a network whose blocks need a reader token.
        Rules rules = world.First.Ledger.State.Rules;
        SetRules restrict = new(rules with { Version = rules.Version + 1, RestrictedAudit = true });
        await world.Others[0].Ledger.SubmitAsync(restrict, Stop);
        await world.First.Ledger.SubmitAsync(restrict, Stop);
        await Eventually.UntilAsync(() => world.First.Ledger.State.Rules.RestrictedAudit == true);
        ConcurrentBag<string> enrolled = [];
        foreach ((PairMachine from, PairMachine to) in
            new[] { (world.First, world.Second), (world.Second, world.First) })
        {
            // What a standby has noted about its own earlier files does not apply to the copy.
            Revision.NoteDamage(Path.Combine(to.Data, Databases.Bank.FileName));
            int before = enrolled.Count;
            Task load = EnrollUntilRejectedAsync(from, enrolled);
            await Eventually.UntilAsync(() => enrolled.Count > before + 3);
            Assert.True(await to.PromoteAsync() is { IsPlanned: true, WasActive: false });
            await load;

            Assert.False(from.IsVoter);
            Assert.Empty(to.Store.Holds.All);
            Assert.Empty(enrolled.Except(to.Devices.Credentials.Select(each => each.Device.Id)));
            await to.DecideAsync();
            Assert.Equal(key, to.VotingKey);
            long height = to.Store.Chain.TipHeight;
            await from.UntilAsync(status => status.Problem is null && status.Height >= height);
        }

        Assert.True((await world.First.PromoteAsync()).WasActive);
    }

    [Fact]
    public async Task An_erased_driver_leaves_the_files_of_a_running_standby()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        world.First.Devices.Enroll(DeviceKind.Car, "ana-souza");
        await Eventually.UntilAsync(IsStored);

        world.First.Devices.Revoke(DeviceKind.Car, "ana-souza");
        world.First.Devices.Erase("ana-souza", _ => false);

        await Eventually.UntilAsync(() => !IsStored());

        // Closing a file in this process would drop SQLite's locks, so another program reads them.
        bool IsStored()
        {
            string path = Path.Combine(world.Second.Data, StoreFile.Name);
            using Process grep = Process.Start("grep", ["-qs", "ana-souza", path + "-wal", path]);
            grep.WaitForExit();
            return grep.ExitCode == 0;
        }
    }

    [Fact]
    public async Task Commands_for_a_standby_with_copied_addresses_do_not_use_the_other_node()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        await world.Second.StopAsync();
        File.Copy(
            Path.Combine(world.First.Data, NodeConfig.FileName),
            Path.Combine(world.Second.Data, NodeConfig.FileName), overwrite: true);
        world.CreateStandby(world.Second, world.First);

        UserException[] errors =
        [
            await Assert.ThrowsAsync<UserException>(() => world.Second.PromoteAsync()),
            await Assert.ThrowsAsync<UserException>(
                () => StandbyDirectory.StatusAsync(world.Second.Data, Stop)),
        ];

        Assert.All(errors, each => Assert.Equal(ExitCodes.Unreachable, each.ExitCode));
        Assert.All(errors, each =>
            Assert.Contains("other node responds", each.Message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Votes_and_pending_transactions_survive_a_lost_response_and_restarts()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 2);
        (PairMachine old, PairMachine next) = (world.First, world.Second);
        PublicKey key = old.VotingKey;
        await next.StopAsync();
        await old.DecideAsync();

        // While its peer cannot write, the node votes on a block that it cannot decide.
        using IDisposable stall = world.Others[0].StallDisk();
        using CancellationTokenSource waiting = new();
        Task submitted = old.SubmitAsync(waiting.Token);
        long height = old.Store.Chain.TipHeight;
        await Eventually.UntilAsync(() => old.Store.ReadVotes(height + 1).Count > 0);
        string[] votes = Votes(old, height + 1);
        TransactionId pending = Assert.Single(old.Store.ReadPending()).Id;
        await waiting.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => submitted);

        await LoseHandoverAsync(old, next);
        await old.StopAsync();
        await old.Start().UntilAsync(status => status.Role == PairRole.Released);
        Assert.False(old.IsVoter);
        await Assert.ThrowsAsync<PairRejectedException>(() => RequestAsync(old, next, "another"));

        await next.Start().RunningAsync(Stop);
        Assert.Empty(votes.Except(Votes(next, height + 1)));
        Assert.Equal(height, next.Store.Chain.TipHeight);
        Assert.True(next.Store.IsPending(pending));
        await old.StandsByAsync();
        await Assert.ThrowsAsync<PairRejectedException>(() => RequestAsync(old, next, "ticket"));

        stall.Dispose();
        await next.DecideAsync();
        Assert.Equal(key, next.VotingKey);
        Assert.False(next.Store.IsPending(pending));
    }

    [Fact]
    public async Task A_forced_takeover_retires_the_voting_key_and_fences_the_old_node()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 3);
        (PairMachine old, PairMachine next) = (world.First, world.Second);
        PublicKey key = old.VotingKey;
        old.Devices.Enroll(DeviceKind.Car, "ana");
        DateTimeOffset enrolledAt = DateTimeOffset.UtcNow;
        await next.UntilAsync(status => status.DataUntil > enrolledAt);
        await old.StopAsync();

        UserException rejected = await Assert.ThrowsAsync<UserException>(() => next.PromoteAsync());
        Assert.Contains("--force", rejected.Message, StringComparison.Ordinal);
        Promoted forced = await next.PromoteAsync(force: true);
        Assert.True(forced is { IsPlanned: false, IsSuspended: false });
        Assert.True(forced.DataUntil > enrolledAt);
        Assert.Single(next.Devices.Credentials);
        await Eventually.UntilAsync(() => next.VotingKey != key);

        Assert.StartsWith(
            HealthCodes.DuplicateNode, await old.Start().FailsAsync(), StringComparison.Ordinal);
        world.CreateStandby(old, next);
        (RoleFile.Read(old.Data) with { Ticket = "copied" }).Save(old.Data);
        await old.Start().StandsByAsync();

        // While the active node responds, --force is a planned handover.
        key = next.VotingKey;
        await world.Others[1].StopAsync();
        Assert.True((await old.PromoteAsync(force: true)).IsPlanned);
        await old.DecideAsync();
        Assert.Equal(key, old.VotingKey);

        // Any copy of the directory has the ticket of an earlier, failed command.
        Assert.NotEqual("copied", RoleFile.Read(old.Data).Ticket);
    }

    [Fact]
    public async Task A_released_node_takes_over_again_only_by_force_and_without_its_key()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 2);
        (PairMachine old, PairMachine next) = (world.First, world.Second);
        old.Devices.Enroll(DeviceKind.Car, "ana");
        await next.StopAsync();
        await LoseHandoverAsync(old, next);

        await Assert.ThrowsAsync<UserException>(() => old.PromoteAsync());
        Assert.True(await old.PromoteAsync(force: true, review: true)
            is { IsPlanned: false, IsSuspended: true });
        Assert.True(old.Store.Holds.IsHeld(HoldKind.Car, "ana"));
        await Eventually.UntilAsync(
            () => old.Services.GetRequiredService<ReplicationLoop>().LostKey.IsNamed(old.Ledger));

        // The standby's old ticket completes nothing.
        await next.Start().StandsByAsync();
        Assert.Equal(PairRole.Active, old.Role);
    }

    [Fact]
    public async Task A_standby_never_starts_as_a_voter_and_strangers_get_nothing()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        string data = world.Second.Data;
        await world.Second.StopAsync();
        await RejectsAsync("--take-over does not apply", takesOver: true);
        Assert.True(NodeConfig.TryLoadFile(data, out NodeConfig? config, out _));
        (config with { Standby = null }).Save(data);
        await RejectsAsync("no 'standby' settings");
        File.Delete(Path.Combine(data, RoleFile.FileName));
        await RejectsAsync("stale copy");

        File.WriteAllBytes(Path.Combine(data, "keys/devices"), new byte[DeviceRegistry.SecretSize]);
        using PairKey other = new(data);
        using PairClient stranger =
            new(other, config.Standby!.Partner.ToString(), StandbyLimits.CommandWaitMax);
        await Assert.ThrowsAsync<HttpRequestException>(() => stranger.StatusAsync(Stop));
        using SocketsHttpHandler trusting = stranger.CreateHandler();
        using PairKey own = new(world.First.Data);
        trusting.SslOptions.RemoteCertificateValidationCallback =
            (_, shown, _, _) => own.IsOwn(shown);
        using HttpClient http = new(trusting);
        await Assert.ThrowsAsync<HttpRequestException>(
            () => http.GetAsync(new Uri(stranger.Address, PairServer.StatusPath), Stop));

        async Task RejectsAsync(string text, bool takesOver = false) => Assert.Contains(
            text,
            (await Assert.ThrowsAsync<DataDirectoryException>(
                () => NodeHost.RunAsync(data, Stop, takesOver))).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_standby_with_blocks_that_the_active_node_abandoned_is_not_ready()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        (PairMachine active, PairMachine standby) = (world.First, world.Second);
        string archive = world.BackUp(active);
        await active.DecideAsync();
        long height = active.Store.Chain.TipHeight;
        await standby.UntilAsync(status => status.Height >= height && status.Problem is null);

        // A sole member cannot get the blocks after its backup again.
        await active.StopAsync();
        await standby.UntilAsync(status => status.Problem is not null);
        using (Restoration restoration =
            Restoration.Stage(archive, null, active.Data, replace: true, BackupSite.Silent))
        {
            restoration.Install();
        }

        await active.Start().RunningAsync(Stop);
        long generation = RoleFile.Read(active.Data).Generation;
        string? problem = null;
        await standby.UntilAsync(status => status.Generation == generation
            && (problem = status.Problem)?.StartsWith("The standby has", StringComparison.Ordinal)
                != false);
        Assert.Contains("but the active node is at block", problem, StringComparison.Ordinal);
        Assert.Contains(
            "different blocks at height 1",
            active.Store.Read(db => VotingState.WhyOtherChain(db, new(0, null, null, 1, "00"))),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_standby_keeps_what_a_restored_node_lacks_and_suspends_it_at_a_takeover()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        (PairMachine active, PairMachine standby) = (world.First, world.Second);
        string archive = world.BackUp(active);
        active.Devices.Enroll(DeviceKind.Car, "ana");
        DateTimeOffset enrolledAt = DateTimeOffset.UtcNow;
        await standby.UntilAsync(status => status.DataUntil > enrolledAt);
        await standby.StopAsync();
        await active.StopAsync();
        using (Restoration restoration =
            Restoration.Stage(archive, null, active.Data, replace: true, BackupSite.Silent))
        {
            LocalRestore.Run(restoration.Staging, enrolledAt, null, false, BackupSite.Silent);
            restoration.Install();
        }

        standby.Start();
        await active.Start().UntilAsync(status => status.Problem == EventFeed.DivergedText);
        await active.StopAsync();

        Assert.True((await standby.PromoteAsync(force: true)).IsSuspended);
        Assert.True(standby.Store.Holds.IsHeld(HoldKind.Car, "ana"));
    }

    [Fact]
    public async Task An_unpacked_backup_is_suspended_and_so_is_a_takeover_right_after_it_has_run()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        (PairMachine active, PairMachine standby) = (world.First, world.Second);
        active.Devices.Enroll(DeviceKind.Car, "ana");
        using TempDirectory unpacked = new();
        await TarFile.ExtractToDirectoryAsync(world.BackUp(active), unpacked.Path, false, Stop);
        active.Devices.Enroll(DeviceKind.Car, "bruno");
        DateTimeOffset enrolledAt = DateTimeOffset.UtcNow;
        await standby.UntilAsync(status => status.DataUntil > enrolledAt);
        await active.StopAsync();
        Directory.Delete(active.Data, recursive: true);
        Directory.Move(Path.Combine(unpacked.Path, "data"), active.Data);

        await active.Start().RunningAsync(Stop);
        Assert.True(active.Store.Holds.IsHeld(HoldKind.Car, "ana"));

        // The standby's last copy is recent, but it lacks whatever that node has revoked.
        await standby.UntilAsync(status => status.Problem == EventFeed.DivergedText);
        await active.StopAsync();
        Assert.True((await standby.PromoteAsync(force: true)).IsSuspended);
    }

    [Fact]
    public async Task A_backup_admits_one_standby_and_a_key_replacement_locks_that_one_out()
    {
        await using PairWorld world = await PairWorld.StartAsync(companies: 1);
        (PairMachine active, PairMachine standby) = (world.First, world.Second);
        string archive = world.BackUp(active);
        await CreateAsync(archive, null);
        await CreateAsync(archive, Node.Standby.Admission.RejectedText);
        await Assert.ThrowsAsync<PairRejectedException>(() => RequestAsync(active, standby, "x"));
        await CreateAsync(world.BackUp(active), null);

        ReplacementKeys.Prepare(active.Data, PairWorld.Company, "name", TimeProvider.System);
        ReplacementKeys.Switch(active.Data);
        await standby.UntilAsync(status =>
            status.Problem?.EndsWith(PairKey.MismatchText, StringComparison.Ordinal) == true);
        Assert.True(NodeKeys.HaveDifferentIdentities(active.Data, standby.Data));
        await CreateAsync(world.BackUp(active), null);

        async Task CreateAsync(string backup, string? problem)
        {
            await standby.StopAsync();
            using (Restoration restoration =
                Restoration.Stage(backup, null, standby.Data, replace: true, BackupSite.Silent))
            {
                StandbyDirectory.Install(restoration, standby.Data);
            }

            await standby.Start().UntilAsync(status => status.Problem == problem);
        }
    }

    [Theory]
    [InlineData("1.10.0+abc", "1.9.2+def", true)]
    [InlineData("1.2.0+abc", "1.1.0+96e8ce3", true)]
    [InlineData("1.1.0+96e8ce3", "1.2.0+abc", false)]
    [InlineData("1.2.0+abc", "1.2.0+def", false)]
    [InlineData("1.1.0", "1.2.0-rc.1", false)]
    public void Only_a_higher_release_number_is_newer(string version, string own, bool isNewer) =>
        Assert.Equal(isNewer, NodeProgram.IsNewer(version, own));

    [Theory]
    [InlineData("1.3.0+1e01321", "and must be upgraded to 1.4.0 or later.")]
    [InlineData("1.4.0+cc8722e", null)]
    [InlineData("99.0.0", "Upgrade the standby.")]
    public void A_standby_names_the_node_that_must_be_upgraded(string active, string? advice)
    {
        string? why = StandbyRole.WhyOtherVersion(
            new PairStatus(PairRole.Active, "process", 0, null, active, null, null, null));
        Assert.Equal(advice, why?[^(advice?.Length ?? 0)..]);
    }

    private static string[] Votes(PairMachine machine, long from) =>
        [.. machine.Store.ReadVotes(from).Select(each => Convert.ToHexString(each.Bytes))];

    /// <summary>Acts as a standby that crashes before it has stored the response.</summary>
    private static async Task LoseHandoverAsync(PairMachine active, PairMachine standby)
    {
        (RoleFile.Read(standby.Data) with { Ticket = "ticket" }).Save(standby.Data);
        Assert.True((await RequestAsync(active, standby, "ticket")).Terms!.HasAllVotes);
        Assert.Equal(PairRole.Released, active.Role);
    }

    private static async Task<Download> RequestAsync(
        PairMachine machine, PairMachine standby, string ticket)
    {
        RoleFile role = RoleFile.Read(machine.Data);
        using TempDirectory lost = new();
        using PairKey key = new(machine.Data);
        using PairClient client = new(key, role.Listen!, StandbyLimits.CommandWaitMax);
        string? pass = RoleFile.Read(standby.Data).Pass;
        return await client.EventsAsync(
            new(role.Generation, null, ticket, Pass: pass), $"{lost.Path}/last", Stop);
    }

    private static async Task EnrollUntilRejectedAsync(PairMachine node, ConcurrentBag<string> cars)
    {
        using HttpClient http = new();
        Uri address = new($"http://{NodeEndpoints.TryLoad(node.Data)!.Control}/control/v1/devices");
        http.DefaultRequestHeaders.Authorization =
            new("Bearer", ControlToken.LoadOrCreate(node.Data));
        try
        {
            while (true)
            {
                string id = $"car-{Guid.NewGuid():N}"[..16];
                using StringContent json = new(
                    $$"""{"kind":"car","id":"{{id}}"}""", Encoding.UTF8, "application/json");
                using HttpResponseMessage response = await http.PostAsync(address, json, Stop);
                if (!response.IsSuccessStatusCode)
                {
                    Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
                    return;
                }

                cars.Add(id);
            }
        }
        catch (HttpRequestException)
        {
            // The node has closed its listener.
        }
    }
}
