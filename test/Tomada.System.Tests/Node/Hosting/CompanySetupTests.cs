using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Cli.Commands;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Staff;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.DataRecovery;
using Tomada.Node.Hosting.Setup;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>The set-up form of <c>tomada start</c>.</summary>
public sealed class CompanySetupTests : IDisposable
{
    private readonly TempDirectory _data = new();
    private readonly TempDirectory _backups = new();
    private readonly JsonObject _form =
        new() { ["name"] = "Dendê", ["company"] = "br-ddd", ["network"] = "sul" };

    private HttpClient _http = new();
    private string _route = "/setup/company";
    private Task _server = Task.CompletedTask;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _http.Dispose();
        _data.Dispose();
        _backups.Dispose();
    }

    [Fact]
    public async Task Only_the_link_and_valid_fields_create_a_company()
    {
        await StartAsync(Options("--hide-code"));
        await PostAsync(HttpStatusCode.Unauthorized, ("secret", new string('0', 64)));
        (string Field, string Value, string Reason)[] invalid =
        [
            ("name", " ", "invalid"), ("name", "a\nb", "invalid"),
            ("name", new string('ê', 101), "invalid"), ("company", "dende", "invalid"),
            ("network", "", "invalid"), ("address", "example.com", "invalid"),
            ("address", "0.0.0.0:8443", "invalid"),
            ("address", _http.BaseAddress!.Authority, "taken"),
            ("currency", "R$", "invalid"), ("timeZone", "Bogota", "invalid"),
            ("invitation", "tomada-join-AAAA", "invalid"), ("administrator", "a b", "invalid"),
            ("url", "https://127.0.0.1/path", "invalid"), ("url", "a b", "invalid"),
        ];
        foreach ((string field, string value, string reason) in invalid)
        {
            Assert.Equal($"{field} {reason}", await RejectAsync((field, value)));
        }

        IPEndPoint peer = Ports.ReserveAddress();
        NodeConfig config = await CreateAsync(
            ("address", $"{peer}"), ("currency", "cop"), ("timeZone", "America/Bogota"));
        Assert.True(config.Network.CreateRules() is
        { CreditLimit: 1_000_000_000_000, PeriodTimeZone: "America/Bogota" });
        Assert.Null(config.Network.CreateRules().RestrictedAudit);
        Assert.Equal(
            ("Dendê", "sul", 1, null, peer, $"{peer}"),
            (config.Name, config.Network.Name, config.Network.Founders, config.Network.Code,
                config.Peer.Listen, $"{config.Advertise}"));
    }

    [Fact]
    public async Task It_tests_the_url_and_ends_with_an_administrator_and_a_backup()
    {
        IPEndPoint http = Ports.ReserveAddress();
        await StartAsync(
            Options("--http", $"{http}", "--peer", "127.0.0.1:0", "--mqtt", "127.0.0.1:0"));
        string other = $"http://{_http.BaseAddress!.Authority}";
        Assert.Equal("url unreachable", await RejectAsync(("url", $"{Ports.ReserveAddress()}")));
        Assert.Equal("url certificate", await RejectAsync(("url", $"{http}")));
        Assert.Equal("url elsewhere", await RejectAsync(("url", other)));

        _form["backup"] = true;
        foreach (string path in (string[])["backups", _data.Path, Path.Combine(_data.Path, "in")])
        {
            Assert.Equal("backupDirectory invalid", await RejectAsync(("backupDirectory", path)));
        }

        _form["restrictedAudit"] = true;
        JsonNode result = await PostAsync(
            HttpStatusCode.OK, ("url", $" HTTP://{http}/"), ("administrator", "ana"));
        await _server;

        await using InProcessNode node = new(_data.Path);
        await node.StartAsync(Stop);
        Assert.Equal(
            $"http://{http}", $"{node.Services.GetRequiredService<NodeConfig>().OnePortUrl}");
        StaffServices staff = node.Services.GetRequiredService<StaffServices>();
        Assert.Equal(StaffRoles.All.Names(), Assert.Single(await staff.Accounts.ListAsync()).Roles);
        Assert.Equal("ana", await staff.Database.ReadAsync(
            db => staff.Accounts.InvitedBy(db, (string)result["invitationCode"]!)));
        string file = await AwaitBackupAsync(node);
        Assert.Contains(
            node.Services.GetRequiredService<HealthSources>().Read(),
            each => each is { Code: HealthCodes.SingleDisk, Duty.Action: "moveBackups" });
        using ArchiveReader backup =
            new(file, Encoding.ASCII.GetBytes($"{result["passphrase"]}"), BackupSite.Silent);
        Assert.Equal(node.Ledger.State.Network, backup.Manifest.NetworkId);
        Assert.True(node.Ledger.State.Rules.RestrictedAudit);
    }

    [Fact]
    public async Task A_restore_changes_nothing_until_its_plan_is_confirmed()
    {
        const string Any = "127.0.0.1:0";
        string[] ports = ["--http", Any, "--peer", Any, "--mqtt", Any];
        await StartAsync(Options(ports));
        _form["backup"] = true;
        string passphrase = $"{(await PostAsync(HttpStatusCode.OK))["passphrase"]}";
        await _server;
        using TempDirectory old = new();
        Directory.Move(_data.Path, Path.Combine(old.Path, "data"));
        await using InProcessNode original = new(Path.Combine(old.Path, "data"));
        await original.StartAsync(Stop);
        await AwaitBackupAsync(original);
        await StartAsync(Options(ports));

        Assert.Equal("backupDirectory taken", await RejectAsync(("name", "Dendê")));
        _route = "/setup/restore";
        Assert.Equal("passphrase wrong", await RejectAsync(("passphrase", "wrong")));
        _form["passphrase"] = passphrase;
        Assert.Equal("backupDirectory empty", await RejectAsync(("backupDirectory", old.Path)));

        // The original has no known address, but it keeps shipping.
        string early = await Eventually.UntilAsync(PlanAsync, each => each is not "");
        await original.StopAsync();
        Assert.Equal("backupDirectory running", await RejectAsync(("until", early)));

        using (BackupSite other = new())
        {
            other.BackUp(Encoding.ASCII.GetBytes(passphrase));
            File.Move(other.Archive, Path.Combine(_backups.Path, "other"));
        }

        JsonNode several = await PostAsync(HttpStatusCode.UnprocessableEntity);
        Assert.Contains("a directory of its own", $"{several["detail"]}", StringComparison.Ordinal);
        File.Delete(Path.Combine(_backups.Path, "other"));

        // On a new server, the directory has another path.
        string moved = Path.Combine(old.Path, "moved");
        Directory.Move(_backups.Path, moved);
        Directory.CreateDirectory(_backups.Path);
        RecoverRequest request =
            new(_data.Path) { Backups = [moved], Passphrase = Encoding.ASCII.GetBytes(passphrase) };
        using (DirectoryRecovery command = new(request, BackupSite.Silent, TimeProvider.System))
        {
            RecoverPlan plan = await command.PlanAsync(() => throw new IOException(), Stop);
            Assert.StartsWith(moved, Assert.Single(plan.Steps).Events, StringComparison.Ordinal);
        }

        _form["backupDirectory"] = moved;
        string until = await PlanAsync();
        Assert.Empty(Directory.GetFileSystemEntries(_data.Path));
        NodeConfig config = await CreateAsync(("until", until));
        Assert.Equal(("Dendê", moved), (config.Name, config.Backup!.ShipTo));

        // For a moment after a backup, the events are older than it, and the page offers a choice.
        async Task<string> PlanAsync() =>
            $"{(await PostAsync(HttpStatusCode.OK))["restore"]!["until"]}";
    }

    [Theory]
    [InlineData("backup")]
    [InlineData("events")]
    public async Task A_second_restore_knows_no_more_about_the_chain_than_the_first(string mark)
    {
        const string Any = "127.0.0.1:0";
        await StartAsync(Options("--http", Any, "--peer", Any, "--mqtt", Any));
        _form["backup"] = true;
        await PostAsync(HttpStatusCode.OK);
        await _server;
        await using InProcessNode node = new(_data.Path);
        await node.StartAsync(Stop);
        string backup = await AwaitBackupAsync(node);
        await node.Ledger.SubmitAsync(new CancelTrip(new TripId(Digest.Zero)), Stop);
        await node.StopAsync();
        using (NodeStore store = NodeHost.OpenStore(_data.Path))
        {
            MetaRecord restored = new(RecoveryStore.RestoredKey, Encoding.ASCII.GetBytes(mark));
            store.Write(db => MetaRows.Write(db, restored));
        }

        // A restore begins a new generation.
        Array.ForEach(Directory.GetDirectories(_backups.Path), PrivateFiles.DeleteDirectory);
        await node.StartAsync(Stop);
        EventShipper shipper = node.Services.GetRequiredService<Started<EventShipper>>().Require();
        await Eventually.UntilAsync(() => shipper.ShippedUntil is not null);
        await node.StopAsync();

        using TempDirectory again = new();
        Ended ended = await InProcessCommand.RunAsync(
            [
                "restore", backup, "--data", again.Path, "--events", _backups.Path,
                "--passphrase-file", Path.Combine(_data.Path, "keys", "backup-passphrase"),
            ],
            Stop);
        Assert.True(ended.ExitCode == 0, ended.Errors);
        using NodeStore second = NodeHost.OpenStore(again.Path);
        Assert.Equal(mark, Encoding.ASCII.GetString(second.ReadMeta(RecoveryStore.RestoredKey)!));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, null)]
    public async Task The_founder_chooses_who_reads_the_ledger(bool isRestricted, bool? rule)
    {
        await StartAsync(Options());
        _form["restrictedAudit"] = isRestricted;

        NodeConfig config = await CreateAsync();

        Assert.Equal(rule, config.Network.CreateRules().RestrictedAudit);
    }

    [Fact]
    public void A_public_url_needs_tls_and_moves_the_listener_behind_the_proxy()
    {
        SetupForm form = new("", "Dendê", "br-ddd", Network: "sul", Url: "Dende.example:443/");

        NodeConfig config = SetupFields.Read(form, Options()).Config;

        Assert.Equal(
            ("https://dende.example", PageAddress.BehindProxy),
            ($"{config.Advertised}", config.Http.Listen));
        Assert.Throws<SetupRejectedException>(
            () => SetupFields.Read(form with { Url = "http://dende.example" }, Options()));
    }

    [Fact]
    public async Task An_invitation_is_tried_before_anything_is_written()
    {
        await using TestNetwork network = new(founders: 1);
        InProcessNode member = network.Add();
        await network.StartAsync(Stop);
        JoinInvitation real =
            member.Services.GetRequiredService<NetworkActions>().Invite(member.Ledger);
        Digest cut = Digest.Of("break"u8);
        await StartAsync(Options());
        _form["code"] = "abra-te-sesamo";
        _form["invitation"] = real.ToText().Insert(40, "\n ");

        Assert.Equal("code wrong", await RejectAsync(("code", "another-code")));
        Assert.Equal("company taken", await RejectAsync(("company", "br-aaa")));
        Assert.Equal("seed missing", await RejectInvitationAsync(real with { Peers = [] }));
        Assert.Equal("seed unreachable", await RejectInvitationAsync(real with { Network = cut }));
        JoinInvitation moved = real with { Peers = [HostPort.Parse($"{Ports.ReserveAddress()}")] };
        Assert.Equal("seed unreachable", await RejectInvitationAsync(moved));
        JoinInvitation broken = moved with { Breaks = [cut] };
        Assert.Equal("invitation breaks", await RejectInvitationAsync(broken));

        _form["acceptBreaks"] = new JsonArray($"{cut}");
        NodeConfig config =
            await CreateAsync(("invitation", broken.ToText()), ("seed", $"{real.Peers[0]}"));
        Assert.Equal(real.Peers[0], Assert.Single(config.Seeds!.Value));
        Assert.NotEqual(1, config.Network.Founders);
        using NodeStore store = NodeHost.OpenStore(_data.Path);
        Assert.Equal(broken.ToText(), JoinInvitation.ReadFrom(store)?.ToText());

        Task<string> RejectInvitationAsync(JoinInvitation invitation) =>
            RejectAsync(("invitation", invitation.ToText()));
    }

    [Fact]
    public async Task A_failed_write_leaves_nothing_and_can_be_repeated()
    {
        SetupOptions options = Options();
        int attempts = 0;
        await StartAsync(options with
        {
            Initialize = config =>
            {
                options.Initialize(config);
                Assert.True(CompanySetup.IsNeeded(_data.Path), "A kill here needs a new set-up.");
                if (++attempts == 1)
                {
                    throw new IOException("No space left on device");
                }
            },
        });

        JsonNode problem = await PostAsync(HttpStatusCode.UnprocessableEntity);
        Assert.Contains("No space", (string)problem["detail"]!, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_data.Path));
        await CreateAsync();
    }

    private SetupOptions Options(params string[] more) => InitCommand.PrepareSetup(
        InProcessCommand.Parse(
            ["start", "--data", _data.Path, "--interface", "none", "--control", "127.0.0.1:0",
                .. more]),
        _data.Path) with
    {
        BackupDirectory = _backups.Path,
    };

    private async Task<string> AwaitBackupAsync(InProcessNode node)
    {
        string record = Path.Combine(node.Data, DailyBackup.FileName);
        await node.WatchAsync(() => Task.FromResult(File.Exists(record)), "to back up", Stop);
        return Assert.Single(Directory.GetFiles(_backups.Path));
    }

    private async Task StartAsync(SetupOptions options)
    {
        TaskCompletionSource<string> announced = new();
        _server = SetupServer.RunAsync(options, announced.SetResult, TimeProvider.System, Stop);
        await await Task.WhenAny(announced.Task, _server);
        Uri link = new(await announced.Task);
        _http.Dispose();
        _http = new() { BaseAddress = link };
        _form["secret"] = link.Fragment.Split('=')[1];
    }

    private async Task<string> RejectAsync((string, string) change)
    {
        JsonNode problem = await PostAsync(HttpStatusCode.UnprocessableEntity, change);
        Assert.Empty(Directory.GetFileSystemEntries(_data.Path));
        return $"{problem["field"]} {problem["reason"]}";
    }

    private async Task<NodeConfig> CreateAsync(params (string, string)[] changes)
    {
        Assert.True(CompanySetup.IsNeeded(_data.Path));
        await PostAsync(HttpStatusCode.OK, changes);
        await _server;
        Assert.False(CompanySetup.IsNeeded(_data.Path));
        Assert.True(NodeConfig.TryLoadFile(_data.Path, out NodeConfig? config, out _));
        Assert.Equal(_http.BaseAddress!.Port, config.Control.Listen.Port);
        return config;
    }

    private async Task<JsonNode> PostAsync(
        HttpStatusCode expected, params (string, string)[] changes)
    {
        JsonNode form = _form.DeepClone();
        foreach ((string field, string value) in changes)
        {
            form[field] = value;
        }

        using StringContent body = new(form.ToJsonString());
        using HttpResponseMessage response =
            await _http.PostAsync(new Uri(_route, UriKind.Relative), body, Stop);
        string text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(response.StatusCode == expected, $"{response.StatusCode} {text}");
        return JsonNode.Parse(text)!;
    }
}
