using Tomada.Api.Control;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

public sealed class SessionCsvTests : IAsyncDisposable
{
    private readonly JournalWorld _world = new();

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [InlineData(false, "3.20,0.80,4.00")]
    [InlineData(true, "3.20,0.00,3.20")]
    public async Task The_retail_total_is_what_a_partner_owes(bool isReverseCharged, string amounts)
    {
        await _world.OpenAsync();
        await _world.Network.CpoNode.Emsp.Outside.WriteAsync(
            rows => rows.Parties.SetReverseCharge(CompanyId.Parse("fr-080"), isReverseCharged));
        await _world.ChargeAsync(Payer.Partner, 2);

        SessionRowAnswer row = new SessionDescriber(_world.SourcesOf(CpoId))
            .Describe(Assert.Single((await _world.SearchAsync(CpoId, new())).ReadAll()));

        Assert.Contains($",Partner,{amounts},", CsvSheet.Row(SessionCsv.Row(row, CpoId)));
    }
}
