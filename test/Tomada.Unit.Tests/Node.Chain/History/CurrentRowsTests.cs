using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.History;

/// <summary>A company's first EVSE shows whether its empty node is new, or has lost data.</summary>
public sealed class CurrentRowsTests : IDisposable
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_other = CompanyId.Parse("br-bbb");

    private readonly TempDirectory _directory = new();
    private readonly LocalLedger _ledger = new(s_company, Rules.Default, other: s_other);
    private readonly HistoryIndex _index;

    public CurrentRowsTests() => _index = HistoryIndex.Open(_directory.Path);

    public void Dispose()
    {
        _index.Dispose();
        _ledger.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public void A_whole_history_has_the_time_of_each_companys_first_evse()
    {
        Timestamp first = Publish(s_company);
        Timestamp second = Publish(s_other);
        Publish(s_company);

        Index(skipped: 0);

        Assert.Equal((first, second), (FindFirst(s_company), FindFirst(s_other)));
    }

    [Fact]
    public void An_evse_from_before_a_snapshot_stays_old_when_it_is_published_again()
    {
        Publish(s_company);
        int skipped = _ledger.Blocks.Count;
        Publish(s_company);

        Index(skipped);

        Assert.Equal(new Timestamp(0), FindFirst(s_company));
    }

    [Fact]
    public void A_member_that_joins_from_a_snapshot_has_no_earlier_evse()
    {
        Publish(s_other);
        int skipped = _ledger.Blocks.Count;
        Timestamp first = Publish(s_company);

        Index(skipped);

        Assert.Equal(first, FindFirst(s_company));
    }

    private Timestamp Publish(CompanyId company)
    {
        _ledger.Offer(
            EvseId.Parse($"{company}/dc-1"), new(Digest.Of([8])),
            _ledger.Now().Plus(TimeSpan.FromDays(5)));
        return _ledger.Blocks
            .Last(block => block.Transactions.Any(each => each?.Content.Body is PutEvse)).Seal.Time;
    }

    private void Index(int skipped) =>
        _index.Fill([.. _ledger.Blocks.Skip(skipped).Select(BlockView.Of)]);

    private Timestamp? FindFirst(CompanyId company) =>
        _index.Read(connection => CurrentRows.FindFirst(connection, company));
}
