using System.Collections.Immutable;
using CsCheck;

namespace Tomada.Ledger.Tests;

public sealed class WorkingTableTests
{
    private const int Keys = 6;

    private enum Deed
    {
        Put,
        Remove,
        Mark,
        RollBack,
        Look,
    }

    /// <summary>Against a sorted dictionary that is copied at each mark.</summary>
    [Fact]
    public void Rows_and_changes_are_those_of_a_plain_table_whatever_is_taken_back() =>
        Gen.Select(Gen.Enum<Deed>(), Gen.Int[1, Keys], Gen.Int[1, 3]).Array[0, 60].Sample(deeds =>
        {
            ImmutableSortedDictionary<int, int> before =
                ImmutableSortedDictionary<int, int>.Empty.Add(1, 1).Add(2, 2);
            Stack<WorkingTable> written = [];
            WorkingTable<int, int> table =
                new(Tables.PeriodClaims, before, written, new WorkMeter());
            ImmutableSortedDictionary<int, int> plain = before;
            Stack<(int Writes, ImmutableSortedDictionary<int, int> Rows)> marks = [];
            foreach ((Deed deed, int key, int value) in deeds)
            {
                switch (deed)
                {
                    case Deed.Put:
                        table.Put(key, value);
                        plain = plain.SetItem(key, value);
                        break;
                    case Deed.Remove:
                        table.Remove(key);
                        plain = plain.Remove(key);
                        break;
                    case Deed.Mark:
                        marks.Push((written.Count, plain));
                        break;
                    case Deed.RollBack when marks.TryPop(out var mark):
                        while (written.Count > mark.Writes)
                        {
                            written.Pop().Undo();
                        }

                        plain = mark.Rows;
                        break;
                    default:
                        AssertSame(before, plain, table);
                        break;
                }

                Assert.Equal(plain.ContainsKey(key), table.TryGet(key, out int got));
                Assert.Equal(plain.GetValueOrDefault(key), got);
            }

            AssertSame(before, plain, table);
        });

    private static void AssertSame(
        ImmutableSortedDictionary<int, int> before, ImmutableSortedDictionary<int, int> plain,
        WorkingTable<int, int> table)
    {
        Assert.Equal(plain.ToArray(), table.Rows.ToArray());
        Assert.Equal(
            Enumerable.Range(1, Keys)
                .Select(key => (key, before.GetValueOrDefault(key), plain.GetValueOrDefault(key)))
                .Where(row => row.Item2 != row.Item3),
            table.Changes.Select(row => (row.Key, row.Before, row.Now))
                .Where(row => row.Before != row.Now));
    }
}
