using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Ledger;

namespace Tomada.Demo.Scenario;

/// <summary>Adds a company to the running network, with the steps that its operators would take.
/// </summary>
internal sealed class DemoJoin(DemoWorld world)
{
    private const string MustJoin = "MUST_JOIN";

    /// <summary>Starts the next company's node, and has the members admit it.</summary>
    /// <returns>The company, and the block that admitted it.</returns>
    public async Task<(DemoCompany Company, long Height)> AddAsync(CancellationToken stop)
    {
        DemoCompany company = world.NextCompany;
        await DiscoverAsync(company, stop);
        await AdmitAsync(company, stop);
        world.Admit(company);
        await new DemoNetwork(world).CatchUpAsync(company, stop);
        return (company, await FindAdmissionAsync(company, stop));
    }

    // A node that an earlier attempt left running continues where it was.
    private async Task DiscoverAsync(DemoCompany company, CancellationToken stop)
    {
        if (!company.IsRunning)
        {
            world.Init(company);
            company.StartNode(isBehind: true);
        }

        await world.StartedAsync(company, stop);
        StatusAnswer status = await world.UntilAsync(
            $"{company.Name} to find the network",
            () => company.Control.StatusAsync(stop),
            seen => seen.Phase != "FOUNDING",
            stop);
        if (status.Phase == MustJoin)
        {
            string invitation = await world.Up[0].Control.InvitationAsync(stop);
            await company.Control.OrderAsync(
                "join", new JsonObject { ["invitation"] = invitation }, stop);
        }
    }

    private async Task AdmitAsync(DemoCompany company, CancellationToken stop)
    {
        string id = company.Id.Value;
        await Task.WhenAll(world.Up.Take(world.Quorum).Select(ApproveAsync));
        await world.UntilAsync(
            $"the members to admit {company.Name}",
            () => world.StatusesAsync(stop),
            all => all.All(each => each.Members.Contains(id)),
            stop);

        async Task ApproveAsync(DemoCompany member)
        {
            NetworkAnswer seen = await world.UntilAsync(
                $"{company.Name} to connect to {member.Name}",
                () => member.Control.NetworkAsync(stop),
                network => network.Members.Contains(id)
                    || network.Candidates.Any(each => each.Company == id),
                stop);
            if (!seen.Members.Contains(id))
            {
                await member.Control.ChangeAsync(
                    "approve", new JsonObject { ["company"] = id }, stop);
            }
        }
    }

    private static async Task<long> FindAdmissionAsync(DemoCompany company, CancellationToken stop)
    {
        long height = (await company.Public.Blocks(max: 1).FirstAsync(stop)).Height;
        while (await company.Public.FindStateAsync(
            Tables.MemberHistory.Name, $"{height}", ConcludedChange.Codec, null, stop) is null)
        {
            height--;
        }

        return height;
    }
}
