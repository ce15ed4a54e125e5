using System.Diagnostics;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Starts three nodes, waits until they form a network, and starts their charging stations.
/// </summary>
internal sealed class DemoNetwork(DemoWorld world)
{
    /// <param name="created">Runs as soon as the nodes serve their APIs.</param>
    /// <param name="stop">Stops waiting.</param>
    public async Task FormAsync(Func<Task> created, CancellationToken stop)
    {
        world.Display.Chapter("Three companies create a network");
        long lastStarted = StartNodes();
        await DiscoverAsync(stop);
        await CreateAsync(stop);
        await RejoinAsync(stop);
        await created();
        await Task.WhenAll(
            world.Watchdog.WaitAsync("the charge points to be published", PublishAsync(stop)),
            FirstBlockAsync(lastStarted, stop));
        await StationsAsync(stop);
        if (world.Backends is { } backends)
        {
            await backends.ProveLocationsAsync(stop);
        }
    }

    /// <summary>Restarts a node, and waits until all running nodes are at one block.</summary>
    /// <returns>Their statuses at that block.</returns>
    public async Task<StatusAnswer[]> RestartAsync(DemoCompany company, CancellationToken stop)
    {
        // This cleans up after a node that was stopped from outside.
        await company.KillNodeAsync();
        company.StartNode();
        return await CatchUpAsync(company, stop);
    }

    /// <summary>Waits until a node that has just started is at the same block as the others.
    /// </summary>
    /// <returns>Their statuses at that block.</returns>
    public async Task<StatusAnswer[]> CatchUpAsync(DemoCompany company, CancellationToken stop)
    {
        await world.UntilAsync(
            $"the node of {company.Name} to start",
            () => Task.FromResult(NodeEndpoints.TryLoad(company.DataDirectory)),
            endpoints => endpoints is { Http: not null, Mqtt: not null } || !company.IsRunning,
            stop);
        company.RequireRunning();
        StatusAnswer[] statuses = await world.UntilAsync(
            $"{company.Name} to catch up",
            () => Task.WhenAll(
                world.Up.Append(company).Select(each => each.Control.StatusAsync(stop))),
            all => all.DistinctBy(each => each.Height).Count() == 1,
            stop);
        company.MarkCaughtUp();
        return statuses;
    }

    private long StartNodes()
    {
        foreach (DemoCompany company in world.Companies)
        {
            world.Init(company);
            DemoDetails.Write(world, company);
            company.StartNode();
        }

        world.Display.Step(
            $"{world.A.Name}, {world.B.Name} and {world.C.Name} each start a node on this "
            + "machine.");
        return Stopwatch.GetTimestamp();
    }

    private async Task DiscoverAsync(CancellationToken stop)
    {
        await Task.WhenAll(world.Companies.Select(each => world.StartedAsync(each, stop)));
        int others = world.Companies.Count - 1;
        StatusAnswer[] statuses = await world.UntilAsync(
            "the nodes to find each other",
            () => world.StatusesAsync(stop),
            all => all.All(each => each.Reachable.Length == others),
            stop);
        int pairs = world.Companies.Count * others;
        world.Prove(Criterion.Exactly(
            "discovery",
            statuses.Sum(each => each.Reachable.Length),
            pairs,
            "found",
            "The nodes find each other by multicast, with no addresses configured."));
        world.Prove(Criterion.Exactly(
            "handshake",
            statuses.Sum(each => each.Reachable.Count(other => other != each.Company)),
            pairs,
            "proven",
            "They authenticate each other with mutual TLS and each company's identity key."));
    }

    private async Task CreateAsync(CancellationToken stop)
    {
        StatusAnswer[] statuses = await world.UntilAsync(
            "the network to be created",
            () => world.StatusesAsync(stop),
            all => all.All(each => each.Phase == "RUNNING"),
            stop);
        string[] networks = [.. statuses.Select(each => each.Network).Distinct()];
        world.Prove(
            Criterion.Exactly(
                "genesis",
                networks.Length,
                1,
                "network",
                "All three sign the same genesis block. They decide every further block of "
                + "their blockchain by Byzantine Paxos."),
            ["genesis"],
            ("count", statuses.Length));
        await world.UntilAsync(
            "the nodes' public APIs",
            () => Task.FromResult(world.Companies.Select(each => each.Endpoints)),
            all => all.All(each => each is { Http: not null, Mqtt: not null }),
            stop);
    }

    /// <summary>Starts the companies that joined in an earlier run of a kept network.</summary>
    private async Task RejoinAsync(CancellationToken stop)
    {
        int members = (await world.A.Control.StatusAsync(stop)).Members.Length;
        while (world.Companies.Count < members
            && PlayFolder.FindConfig(world.NextCompany) is not null)
        {
            DemoCompany company = world.NextCompany;
            world.Init(company);
            company.StartNode(isBehind: true);
            world.Admit(company);
            await CatchUpAsync(company, stop);
        }
    }

    private async Task PublishAsync(CancellationToken stop)
    {
        DemoStations stations = new(world);
        world.Backends = world.Options.Ocpi ? await DemoBackends.StartAsync(world) : null;
        await Task.WhenAll(world.StationOperators
            .Select(company => stations.StartAsync(
                company, world.Options.Ocpp && company == world.B, stop))
            .Append(world.Backends?.ConnectAsync(stop) ?? Task.CompletedTask));
    }

    private async Task FirstBlockAsync(long lastStarted, CancellationToken stop)
    {
        await world.UntilAsync(
            "the first block", () =>
                world.StatusesAsync(stop), all => all.All(each => each.Height > 0), stop);
        world.Record(Criterion.Measurement(
            "first-block",
            Math.Round(Stopwatch.GetElapsedTime(lastStarted).TotalMilliseconds),
            "ms",
            "From starting the nodes to the first block"));
    }

    private async Task StationsAsync(CancellationToken stop)
    {
        ChargingSite[] sites =
            [.. world.StationOperators.SelectMany(company => world.Data.SitesOf(company.Id))];
        int expected = sites.Length;
        StationAnswer[][] online = await world.UntilAsync(
            "the charging stations to connect",
            () => Task.WhenAll(
                world.StationOperators.Select(company => company.Control.StationsAsync(stop))),
            all => all.Sum(each => each.Count(station => station.Online)) == expected,
            stop);
        world.Prove(Criterion.Exactly(
            "stations-online",
            online.Sum(each => each.Count(station => station.Online)),
            expected,
            "stations",
            $"They publish {sites.Sum(site => site.Evses.Length)} charge points "
            + $"(EVSEs), and their {expected} charging stations connect over MQTT."));
    }
}
