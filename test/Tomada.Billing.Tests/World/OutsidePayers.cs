using System.Globalization;
using Tomada.Charging;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Journal;

namespace Tomada.Billing.Tests.World;

/// <summary>
/// The services of the CPO's node that authorize and book the sessions of a hub's eMSPs. Each
/// driver has a different eMSP, so a line shows whose card paid. The hub gets no requests.
/// </summary>
internal sealed class OutsidePayers : IDisposable
{
    private const string Hub = "hub";

    private readonly SimulatedNode _node;
    private readonly OcpiContext _context;
    private readonly EmspModule _module;
    private readonly DriverBills _bills;

    public OutsidePayers(SimulatedNode node, ErrorLog log)
    {
        _node = node;
        _context = new OcpiContext(
            OcpiDatabase.Open(node.Folder, OcpiModules.Tables), node.Ledger, node.Tasks, log)
        {
            Plans = node.Emsp.Plans,
        };
        _module = node.Services.CreateEmspModule(_context, new FeedDirectory(_context));
        _bills = node.Services.Bills;
    }

    public static int DriverOf(OutsideSale sale) =>
        int.Parse(sale.Party.PartyId, CultureInfo.InvariantCulture);

    /// <summary>Adds the hub, enables the drivers' eMSPs, and stores their tokens.</summary>
    public async Task ConnectAsync(IEnumerable<int> drivers)
    {
        await _context.Partners.AddAsync(
            new OcpiConnection(Hub, OcpiParty.Of(_node.Ledger.Self), [OcpiParty.Parse("FR-HUB")])
            {
                GuestsOf = _node.Ledger.Self,
                OnlyRole = OcpiRole.Emsp,
                Outside = OutsideKind.Hub,
            });
        foreach (int driver in drivers)
        {
            await _node.Emsp.Outside.AddAsync(Hub, [PartyOf(driver).Company], isOn: true);
            await PutTokenAsync(driver, isValid: true);
        }
    }

    /// <summary>Adds a payment provider, with the token of one guest.</summary>
    public async Task ConnectGuestAsync(int guest)
    {
        OcpiParty party = OcpiParty.Parse("BR-PAY");
        await _context.Partners.AddAsync(
            new OcpiConnection("pay", OcpiParty.Of(_node.Ledger.Self), [party])
            {
                GuestsOf = _node.Ledger.Self,
                OnlyRole = OcpiRole.Emsp,
            });
        await _module.Tokens.StoreAsync(
        [
            new(
                "pay", $"{party}", CardType.Rfid, SimulatedNetwork.CardOf(guest), $"C{guest}",
                TokenWhitelist.Always, true, _context.Clock.GetUtcNow().ToUnixTimeMilliseconds(),
                "Issuer", Rest: null),
        ]);
    }

    public async Task PutTokenAsync(int driver, bool isValid)
    {
        BackendToken token = new(
            Hub, $"{PartyOf(driver)}", CardType.Rfid, SimulatedNetwork.CardOf(driver),
            $"C{driver}", TokenWhitelist.Always, isValid,
            _context.Clock.GetUtcNow().ToUnixTimeMilliseconds(), "Issuer", Rest: null);
        await _module.Tokens.StoreAsync([token with { IsOutside = true }]);
    }

    /// <summary>Reads the sales that are not credited. It checks that they add up to each eMSP's
    /// debt, and that the drivers' bills are empty.</summary>
    public List<OutsideSale> ReadSales()
    {
        BillStore store = _node.Emsp.Bills;
        List<OutsideSale> sales = [];
        IEnumerable<int> months =
            store.Read(rows => rows.Outside.ListClosed()).Order().Append(_bills.Current.Number);
        foreach (OutsideLine line in months
            .SelectMany(period => store.Read(rows => rows.Outside.List(period, 0, int.MaxValue))))
        {
            if (line.Corrects is null)
            {
                sales.Add(line.Sale);
                continue;
            }

            int credited = sales.RemoveAll(x => (x.Leg, x.Party) == (line.Sale.Leg, line.Sale.Party)
                && x.Parts.SequenceEqual(line.Sale.Parts));
            Assert.True(credited == 1, $"A credit does not match one sale.\n{line}");
        }

        bool addsUp = store.Read(rows => rows.Outside.ListDebts())
            .Select(each => (each.Party, Cents: each.Total.Amount))
            .Concat(sales.Select(each => (each.Party, Cents: -each.Sum.Total.Amount)))
            .GroupBy(each => each.Party, each => each.Cents)
            .All(same => same.Sum() == 0);
        Assert.True(addsUp, "An outside eMSP's debt differs from its lines.");
        bool billsDriver = _bills.List(_bills.Current.Plus(-1)).Any()
            || _bills.List(_bills.Current).Any();
        Assert.False(billsDriver, "An outside eMSP's session is in the drivers' bills.");
        return sales;
    }

    public void Dispose()
    {
        _module.Dispose();
        _context.Dispose();
    }

    private static OcpiParty PartyOf(int driver) => OcpiParty.Parse($"FR-{driver:D3}");
}
