using Tomada.Faults.Lan;

namespace Tomada.Network.Tests.Proxies;

/// <summary>Three companies, each behind the real Caddy, use only printed addresses.</summary>
public sealed class OneAddressTests
{
    /// <summary>The first card of the simulated backend BR-BBB.</summary>
    private const string Card = "42424200000001";

    [Fact]
    public Task Companies_with_only_port_443_form_a_network_and_bill_a_roaming_charge()
    {
        CheckLevel.RequireLong();
        CheckLevel.RequireTool("caddy", File.Exists(Server.Caddy));
        return Sandboxed.RunAsync(async stop =>
        {
            using TempDirectory folder = new();
            using TunSwitch cables = new(seed: 1);
            await using Server aratu = new("aratu", 1, folder.Path, cables, stop);
            await using Server baoba = new("baoba", 2, folder.Path, cables, stop);
            await using Server caju = new("caju", 3, folder.Path, cables, stop);
            // The sandbox has its own mounts.
            Tool.Run("mount", "--bind", Path.Combine(folder.Path, "hosts"), "/etc/hosts");
            Server[] servers = [aratu, baoba, caju];
            await Task.WhenAll(servers.Select(each => each.StartCaddyAsync()));

            // The CPO and the eMSP learn each other's URL only from the founder.
            await Server.ExpectAsync(await StartAsync(caju, "br-ccc", 1), "The explorer is at");
            await JoinAsync(aratu, "br-aaa", caju);
            await JoinAsync(baoba, "br-bbb", caju);
            OutsideProcess backend = await ConnectBackendAsync(baoba);

            // The simulated car needs its station and any node on one machine.
            await ConnectStationAsync(aratu, street: caju);
            await caju.RepeatAsync(
                $"tomada car tap br-aaa/posto-1-1 {Card} --cables cables --kwh 0.3 --data br-ccc");

            await baoba.RepeatAsync("tomada company cdrs --data br-bbb", "1 CDR");
            await backend.WriteAsync("wait cdrs 1\nquit\n", stop);
            Assert.Equal(0, (await backend.EndAsync(stop)).ExitCode);
            foreach (Server each in servers)
            {
                string open = await each.RunAsync("ss -Hltn | grep -v ' 127.0.0.1:'");
                Assert.Contains(":443 ", Assert.Single(open.Split('\n')), StringComparison.Ordinal);
            }
        });
    }

    private static async Task<OutsideProcess> StartAsync(Server server, string id, int founders)
    {
        await server.RunAsync(
            $"tomada init --data {id} --company {id} --name {id} --network nordeste --currency BRL "
            + $"--code caju-2026-mangue --founders {founders} --admission invited --interface none "
            + $"--public-url https://{server.Host}");
        return server.Start($"tomada node --data {id}");
    }

    private static async Task JoinAsync(Server server, string id, Server founder)
    {
        OutsideProcess node = await StartAsync(server, id, founders: 3);
        string invitation = await founder.RunAsync("tomada network invite --data br-ccc");
        await server.RepeatAsync($"tomada network join {invitation} --data {id}");
        await Server.ExpectAsync(node, "The explorer is at");
        await server.RepeatAsync($"tomada network status --data {id} | grep ^members", id);
    }

    private static async Task<OutsideProcess> ConnectBackendAsync(Server emsp)
    {
        string url = FindWord(
            await emsp.RunAsync(
                "tomada ocpi add main --party BR-BBB --token-file token --data br-bbb"),
            "https://");
        Assert.Equal("https://baoba.example/ocpi/versions", url);

        // The simulator listens only on loopback, which a public node must allow.
        await emsp.RunAsync("tomada ocpi set main --origin http://127.0.0.1:9100 --data br-bbb");
        return emsp.Start(
            "tomada ocpi simulate --party BR-BBB --role emsp --state emsp.json --token-file token "
            + $"--port 9100 --url {url}");
    }

    private static async Task ConnectStationAsync(Server cpo, Server street)
    {
        string key = await cpo.RunAsync("tomada ocpp key ALP-1 --data br-aaa");
        foreach (string kind in (string[])["location", "tariff", "evse"])
        {
            string more = kind == "evse" ? $"--key {key}" : "";
            await cpo.RunAsync($"tomada company sample {kind} {more} --data br-aaa > {kind}.json");
            await cpo.RunAsync($"tomada company put-{kind} {kind}.json --data br-aaa");
        }

        string access = await cpo.RunAsync(
            "tomada ocpp add ALP-1 --evse br-aaa/posto-1-1 --data br-aaa | tee access");
        await cpo.RunAsync("tomada company set-availability posto-1-1 available --data br-aaa");
        Uri url = new(FindWord(access, "wss://"));
        Assert.Equal("wss://aratu.example/ocpp/ALP-1", $"{url}");
        await street.RunAsync("sed -n 's/^Password *//p' access > password");

        // The simulator appends ocpp/ALP-1 itself.
        OutsideProcess station = street.Start(
            "tomada ocpp simulate --config br-aaa/ocpp/gateway.json --station ALP-1 "
            + $"--password-file password --gateway {new Uri(url, "/")}");
        await Server.ExpectAsync(station, "connected to");
    }

    private static string FindWord(string printed, string start) =>
        printed.Split(' ', '\n').First(each => each.StartsWith(start, StringComparison.Ordinal));
}
