using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.History;

/// <summary>Narrowed lists read few entries of many, and miss none.</summary>
public sealed class EntryMarksTests : IDisposable
{
    private const int Entries = 5 * EntryMarks.PerRow;
    private static readonly CompanyId[] s_companies =
        [.. "abcdefgh".Select(letter => CompanyId.Parse($"br-aa{letter}"))];

    private static readonly Body[] s_bodies =
        [new Leave(), new ClosePeriod(1), new ClosePeriod(2), new ClosePeriod(3)];

    private readonly Random _random = new(20261224);
    private readonly TempDirectory _directory = new();
    private readonly HistoryIndex _index;
    private readonly List<EntryView> _log = [];
    private MarksOfRows _known = new();

    public EntryMarksTests()
    {
        _index = HistoryIndex.Open(_directory.Path);
        List<BlockView> blocks = [];
        while (_log.Count < Entries)
        {
            int first = _log.Count;
            _log.AddRange(Enumerable.Range(first, _random.Next(1, 400)).Select(Transaction));
            _log.Add(new EntryView(_log.Count, new RuleEntry([]), null));
            blocks.Add(new BlockView(Digest.Zero, null!, [.. _log[first..]]));
        }

        // Old blocks are read again in any order.
        BlockView[] mixed = [.. blocks];
        _random.Shuffle(mixed);
        _index.Read(connection =>
        {
            Array.ForEach(mixed, block => EntryMarks.Write(connection, block));
            return true;
        });
    }

    public void Dispose()
    {
        _index.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public void Every_entry_that_is_meant_is_found_and_few_others()
    {
        foreach (EntryFilter filter in Filters())
        {
            long[] meant = [.. _log.Where(filter.Matches).Select(each => each.Index).Reverse()];
            long[] found = Walk(filter, _random.Next(1, 100));
            Assert.Equal(meant, found.Where(each => filter.Matches(_log[(int)each])));
            // Of these companies no two share a mark.
            Assert.Equal(meant, found);
        }
    }

    [Fact]
    public void An_entry_without_a_mark_may_be_meant()
    {
        EntryFilter filter = new(nameof(Leave), true, s_companies[0]);
        _index.Read(connection =>
            new SqliteCommand("DELETE FROM marks WHERE row = 1", connection).ExecuteNonQuery());
        Assert.Equal(
            _log.Where(each => filter.Matches(each) || each.Index / EntryMarks.PerRow == 1)
                .Select(each => each.Index).Reverse(),
            Walk(filter, 100));
    }

    [Fact]
    public void A_row_that_was_read_without_what_is_meant_is_not_read_again()
    {
        EntryFilter absent = new(nameof(SetRules), null, null);
        Assert.Empty(Walk(absent, 100));
        // Whoever read it now would take all of its entries as meant.
        _index.Read(connection => connection.Execute("DELETE FROM marks WHERE row = 1"));
        Assert.Empty(Walk(absent, 100));
    }

    [Fact]
    public void A_row_that_was_read_before_it_was_full_is_read_again()
    {
        EntryFilter any = new(null, null, null);
        EntryFilter late = new(null, null, CompanyId.Parse("br-zzz"));
        Walk(any, 100);
        Assert.Empty(Walk(late, 100));
        _log.Add(Transaction(_log.Count, late.Company!.Value));
        _index.Read(connection =>
        {
            EntryMarks.Write(connection, new BlockView(Digest.Zero, null!, [_log[^1]]));
            return true;
        });
        Assert.Equal([_log.Count - 1], Walk(late, 100));
    }

    [Fact]
    public void What_has_no_room_in_memory_is_read_again()
    {
        EntryFilter filter = new(nameof(Leave), true, s_companies[0]);
        long[] meant = Walk(filter, 100);
        _known = new MarksOfRows(bytesMax: 1);
        Assert.Equal(meant, Walk(filter, 100));
        Assert.Single(Enumerable.Range(0, 5), row => _known.Of(row) is not null);
    }

    [Fact]
    public void Every_kind_has_a_mark_of_its_own() =>
        Assert.All(Body.Kinds, kind => Assert.InRange(Body.NumberOf(kind.Name), 1, 254));

    private static IEnumerable<EntryFilter> Filters() =>
        from kind in (string?[])[null, nameof(Leave), nameof(ClosePeriod), nameof(SetRules)]
        from isApplied in (bool?[])[null, true, false]
        from company in (CompanyId?[])[null, s_companies[0], s_companies[^1]]
        select new EntryFilter(kind, isApplied, company);

    private long[] Walk(EntryFilter filter, int max)
    {
        List<long> found = [];
        long below = _log.Count;
        while (below > 0)
        {
            EntrySearch search = _index.Read(connection =>
                EntryMarks.Find(connection, _known, filter, below, lowest: 0, max));
            Assert.InRange(search.Indexes.Count, 0, max);
            Assert.InRange(search.Reached, 0, below - 1);
            found.AddRange(search.Indexes);
            below = search.Reached;
        }

        return [.. found];
    }

    private EntryView Transaction(int index) =>
        Transaction(index, s_companies[_random.Next(s_companies.Length)]);

    private EntryView Transaction(int index, CompanyId company)
    {
        SignedTransaction transaction = SignedTransaction.Sign(
            new Transaction(
                Digest.Zero, company, 0, index + 1, new Timestamp(1),
                s_bodies[_random.Next(s_bodies.Length)]),
            _ => new byte[64]);
        Outcome outcome = _random.Next(2) == 0
            ? Outcome.Applied : Outcome.Refused(OutcomeCode.WrongState, "no");
        TransactionEntry entry = new(transaction.Bytes.ToArray(), outcome, []);
        return new EntryView(index, entry, transaction);
    }
}
