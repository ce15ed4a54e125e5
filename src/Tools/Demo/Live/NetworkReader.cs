using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Live;

/// <summary>Reads the companies, their chargers and their debts from the nodes.</summary>
internal sealed class NetworkReader(DemoWorld world)
{
    /// <summary>A node that takes longer is shown without its data.</summary>
    private static readonly TimeSpan s_readMax = TimeSpan.FromSeconds(5);

    private readonly ChargingSite[] _sites =
        [.. world.Data.Sites.Sites, DemoPlug.SiteOf(world.Data)];

    /// <summary>The EVSEs that were ever listed. They stay on the map while their node is down.
    /// </summary>
    private readonly HashSet<EvseId> _published = [];

    public string? FindTown(EvseId evse) => _sites
        .Where(site => site.Evses.Any(each => each.Id == evse))
        .Select(site => world.Data.NameOf(site.Place.Value)).FirstOrDefault();

    public async Task<(CompanyView[] Companies, TownView[] Towns, MoneyView? Money)> ReadAsync(
        CancellationToken stop)
    {
        Task<MoneyView?> money = ReadMoneyAsync(stop);
        Reading[] readings =
            await Task.WhenAll(world.Companies.Select(each => ReadAsync(each, stop)));
        CompanyId? leader = readings.MaxBy(each => each.Block?.Height ?? 0)!.Block?.Proposer;
        CompanyView[] companies = [.. readings.Select(each => ViewOf(each, leader))];
        return (companies, ListTowns(readings), await money);
    }

    private static async Task<Reading> ReadAsync(DemoCompany company, CancellationToken stop)
    {
        Reading reading = new(company, null, []);
        if (company.IsUp)
        {
            await LiveTasks.TryAsync(
                async limited => reading = new(
                    company,
                    await company.Public.Blocks(max: 1).FirstOrDefaultAsync(limited),
                    [.. (await company.Public.StatusesAsync(company.Id, limited)).Items]),
                s_readMax,
                stop);
        }

        return reading;
    }

    private CompanyView ViewOf(Reading reading, CompanyId? leader)
    {
        (DemoCompany company, BlockSummaryAnswer? block, _) = reading;
        string node = company switch
        {
            { IsUp: true } => "up",
            { IsRunning: true } => "starting",
            _ => "down",
        };
        bool leads = company.IsUp && company.Id == leader && world.Up.Count >= world.Quorum;
        return new CompanyView(
            company.Id.Value, company.Name, node, leads, block?.Height,
            block?.StateRoot.ToString());
    }

    private TownView[] ListTowns(Reading[] readings)
    {
        Dictionary<EvseId, string> statuses = readings.SelectMany(each => each.Statuses)
            .ToDictionary(each => each.Id, each => each.Status);
        lock (_published)
        {
            _published.UnionWith(statuses.Keys);
            return
            [
                .. from site in _sites
                   from evse in site.Evses
                   where _published.Contains(evse.Id)
                   let status = statuses.GetValueOrDefault(evse.Id, "UNKNOWN")
                   group new ChargerView(evse.Id.Company.Value, status) by site.Place into town
                   join place in world.Data.Places on town.Key equals place.Id
                   select new TownView(place.Name, MapPosition.Of(place.At), [.. town]),
            ];
        }
    }

    private async Task<MoneyView?> ReadMoneyAsync(CancellationToken stop)
    {
        MoneyOverviewAnswer? money = null;
        if (world.Up is [var company, ..])
        {
            await LiveTasks.TryAsync(
                async limited => money = await company.Control.MoneyAsync(limited),
                s_readMax,
                stop);
        }

        return money is null ? null : new MoneyView(money.Period,
        [
            .. money.Payments.Select(each => DebtOf(money.Period, each)),
            .. money.Unpaid.SelectMany(period => period.Payments.Where(each => each.IsOpen)
                .Select(each => DebtOf(period.Number, each))),
        ]);
    }

    private static DebtView DebtOf(int period, Payment payment) => new(
        period, payment.From.Value, payment.To.Value, payment.Amount.Amount,
        payment.Amount.Currency.Code);

    private sealed record Reading(
        DemoCompany Company, BlockSummaryAnswer? Block, EvseStatusAnswer[] Statuses);
}
