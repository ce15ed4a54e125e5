using Tomada.Demo.Scenario;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Tests.Clearing;

public class DemoBankTests
{
    [Fact]
    public void The_demo_bank_writes_valid_notifications()
    {
        BankTransfer transfer = new("TOMADA-0123abcd-3-1", new Money(10_000, Currency.Brl));
        byte[] file = new DemoBank(TimeProvider.System).Tell("4711", [transfer], isCredit: true);

        BankEntry entry = Assert.Single(Assert.Single(BankFile.Read("demo.xml", file)).Entries);
        Assert.Equal((transfer.Reference, transfer.Amount), (entry.EndToEndId, entry.Amount));
        Assert.Empty(PublishedSchemas.FaultsIn(file, "camt.054.001.04"));
    }
}
