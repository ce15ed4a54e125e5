using Microsoft.Extensions.Time.Testing;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Finance.Tests.Statements;

/// <summary>Periods 1 to 3 and the partners' month 202701 are closed.</summary>
public sealed class InvoiceWatchTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly Dictionary<int, int> _drafts = new() { [3] = 0, [2] = 2, [1] = 0 };
    private readonly Dictionary<int, int> _rebates = [];
    private readonly HashSet<int> _unreadable = [];
    private readonly List<int> _read = [];
    private readonly InvoiceWatch _watch;

    public InvoiceWatchTests()
    {
        _drafts[202701] = 1;
        _watch = new(
            _ => Task.FromResult<InvoicedPeriod[]>(
            [
                .. _drafts.Keys.Select(each => new InvoicedPeriod(
                    each, each > 3, IsDuty: true, [_rebates.GetValueOrDefault(each)])),
            ]),
            (period, _) => Task.FromResult(List(period)),
            _clock);
    }

    [Fact]
    public async Task The_drafts_of_any_period_are_a_duty_until_they_are_issued()
    {
        Assert.Equal([new(2, false, 2), new(202701, true, 1)], (await RefreshAsync()).Items);
        Assert.Equal(
            [("finance/invoices?period=2", 200), ("finance/partners/invoices?month=202701", 100)],
            _watch.CheckHealth().Select(each => (each.Duty!.Page, each.Duty.Amount!.Value.Amount)));

        _drafts[2] = 0;
        _watch.NoteIssue(2);

        Assert.Equal([new(202701, true, 1)], (await RefreshAsync()).Items);
        Assert.Equal([2], _read);
        Assert.Single(_watch.CheckHealth());
    }

    [Fact]
    public async Task A_period_is_read_again_only_when_it_gets_another_document()
    {
        await RefreshAsync();
        _clock.Advance(TimeSpan.FromDays(40));
        await RefreshAsync();
        Assert.Empty(_read);

        (_drafts[1], _rebates[1]) = (1, 1);

        Assert.Equal(new(1, false, 1), (await RefreshAsync()).Items[0]);
        Assert.Equal([1], _read);
    }

    [Fact]
    public async Task An_unreadable_period_hides_no_other_and_is_retried_ever_less_often()
    {
        _unreadable.UnionWith([1, 3]);
        Assert.False((await RefreshAsync()).Complete);
        _unreadable.Remove(3);
        int retries = 0;
        for (int i = 0; i < 6 * 24 * 7; i++)
        {
            _clock.Advance(TimeSpan.FromMinutes(10));
            Assert.True((await RefreshAsync()).Complete);
            retries += _read.Count(each => each == 1);
        }

        Assert.InRange(retries, 7, 25);
        Assert.Equal(2, _watch.CheckHealth().Count());
    }

    private Task<InvoiceDraftsAnswer> RefreshAsync()
    {
        _read.Clear();
        return _watch.RefreshAsync(TestContext.Current.CancellationToken);
    }

    /// <summary>Returns one issued invoice and the period's drafts, for 1.00 each.</summary>
    private InvoiceListAnswer List(int period)
    {
        _read.Add(period);
        Money one = new(100, Currency.Brl);
        InvoiceAnswer draft =
            new("1", "br-aaa", false, null, new(one, one, one, one), null!, [], []);
        InvoiceAnswer issued = draft with { IssuedOn = "2027-01-04" };
        return _unreadable.Contains(period)
            ? throw UserException.Failed("The period is pruned.")
            : new(period, [issued, .. Enumerable.Repeat(draft, _drafts[period])], []);
    }
}
