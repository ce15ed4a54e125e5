using System.Net;
using Tomada.Node.Backup;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>An operator follows docs/how-to/back-up.md and restores by hand.</summary>
public sealed class BackupTests
{
    private const string Card = "04C0FFEE000001";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_busy_node_loses_its_disk_and_its_charging_station_works_after_a_restore()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        (Company emsp, Company cpo) = (network.A, network.C);
        string folder = network.NewFolder();
        await StartAsync(network, folder);
        using CardReader charger = await OcppSite.AddAsync(cpo, stop);
        await charger.BootAsync(stop);
        await ChargeAsync(charger, emsp, 101, [101]);

        string archive = Path.Combine(folder, "c.backup");
        string[] secret = ["--passphrase-file", Path.Combine(folder, "passphrase")];
        await File.WriteAllTextAsync(secret[1], "correct horse\n", stop);
        Task<Ended> backup = cpo.RunAsync(stop, ["backup", "--out", archive, .. secret]);
        do
        {
            await cpo.PublishAsync("PutLocation", OutsideNetwork.SiteOf(0).LocationOf(cpo), stop);
        }
        while (!backup.IsCompleted);
        AssertEnded(await backup, 0, "Writing: 100%");
        AssertEnded(
            await OutsideProcess.RunAsync(stop, ["backup", "verify", archive, .. secret]),
            0, "complete and unmodified");
        AssertEnded(await cpo.RunAsync(stop, "restore", archive, "--replace"), 3, "is in use");
        string drill = Path.Combine(folder, "drill");
        AssertEnded(
            await OutsideProcess.RunAsync(
                stop, ["restore", archive, "--rehearse", "--data", drill, .. secret]),
            0, "The rehearsal passed");
        Assert.False(Directory.Exists(drill));

        await cpo.KillAsync();
        AssertClassifiedAndPrivate(cpo.Data);
        Directory.Delete(cpo.Data, recursive: true);
        AssertEnded(await cpo.RunAsync(stop, ["restore", archive, .. secret]), 0, "br-ccc");
        cpo.Launch();
        await cpo.RunningAsync(stop);
        AssertEnded(await cpo.RunAsync(stop, "restore", "confirm", "--all"), 0, "");
        await charger.BootAsync(stop);
        await ChargeAsync(charger, emsp, 102, [101, 102]);
        await network.OneRootAsync(stop);
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_node_does_not_start_while_its_credentials_lack_their_key()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        Company company = network.A;
        await company.InitAsync(stop, network.InitOptions(founders: 1));
        string key = Path.Combine(company.Data, "keys", "devices");
        company.Launch();
        await company.RunningAsync(stop);
        await company.EnrolAsync("car", "ana", stop);
        await company.KillAsync();
        AssertEnded(await company.RunAsync(stop, "device", "reset-keys"), 1, "No device key");

        File.Delete(key);
        AssertEnded(await company.RunAsync(stop, "node"), 3, key);
        Assert.False(File.Exists(key));
        AssertEnded(await company.RunAsync(stop, "device", "reset-keys"), 0, "car/ana");
        company.Launch();
        await company.RunningAsync(stop);
        Answer devices = await company.ControlAsync("/control/v1/devices", null, stop);
        Assert.Empty(devices.Json.AsArray());
    }

    private static async Task StartAsync(OutsideNetwork network, string folder)
    {
        await Task.WhenAll(
            network.All.Select(each => each.InitAsync(Stop, network.InitOptions(founders: 3))));
        Assert.True(File.Exists(Path.Combine(network.C.Data, "keys", "devices")));
        Assert.True(File.Exists(Path.Combine(network.C.Data, "keys", "device-authority.pem")));
        OcppSite.Configure(
            network.C, "ocpp", new JsonObject { ["listen"] = OcppSite.FreeAddresses(1)[0] });
        await TestNetwork.StartAsync(network.All, Stop);
        string cards = Path.Combine(folder, "cards.csv");
        await File.WriteAllLinesAsync(cards, ["id", Card], Stop);
        AssertEnded(await network.A.RunAsync(Stop, "card", "import", cards), 0, "");
    }

    private static async Task ChargeAsync(
        CardReader charger, Company emsp, int energyWh, int[] billed)
    {
        while (!await charger.ChargeAsync(Card, energyWh, Stop))
        {
            // The driver taps again.
        }

        Answer cdrs = await Eventually.UntilAsync(
            () => emsp.ControlAsync("/control/v1/cdrs", null, Stop),
            page => page.Status == HttpStatusCode.OK
                && page.Json["items"]!.AsArray().Count >= billed.Length,
            $"{billed.Length} CDRs");
        Assert.Equal(
            billed, cdrs.Json["items"]!.AsArray().Select(each => (int)each!["energyWh"]!).Order());
    }

    /// <summary>A new kind of file must be added to <see cref="BackupClasses"/>.</summary>
    private static void AssertClassifiedAndPrivate(string data)
    {
        string[] files = Directory.GetFiles(data, "*", SearchOption.AllDirectories);
        Assert.Contains(files, path => path.Contains("/ocpp/chargers/", StringComparison.Ordinal));
        Assert.All(files, path => Assert.NotNull(
            BackupClasses.Of(Path.GetRelativePath(data, path))));
        Assert.All(
            files.Where(path => Path.GetFileName(path) != "last-backup.json").Append(data),
            path => Assert.Equal(0, (int)File.GetUnixFileMode(path) & 0b000_111_111));
    }

    private static void AssertEnded(Ended ended, int exitCode, string text)
    {
        Assert.True(ended.ExitCode == exitCode, ended.ToString());
        Assert.Contains(text, ended.Output + ended.Errors, StringComparison.Ordinal);
    }
}
