using Tomada.Node.Backup;

namespace Tomada.Node.Operations.Tests.Backup;

public sealed class DataHistoryTests
{
    /// <summary>
    /// Every copy also has the plain set of its changes. A restore, a takeover and a plain copy all
    /// continue an earlier copy, and a backup or a standby is a copy in the middle of a branch.
    /// </summary>
    [Fact]
    public void A_copy_contains_another_exactly_if_it_has_all_its_changes()
    {
        for (int seed = 0; seed < 100; seed++)
        {
            List<Copy> copies = Generate(new Random(seed));
            foreach ((Copy one, Copy other) in copies.SelectMany(_ => copies, (x, y) => (x, y)))
            {
                Assert.True(
                    one.History.Contains(other.History.Tip)
                        == one.Changes.IsSupersetOf(other.Changes),
                    $"Seed {seed}: {one.History} and {other.History}");
            }

            Copy chosen = DataHistory.Choose(copies, each => each.History);
            Assert.DoesNotContain(copies, each => each.Changes.IsProperSupersetOf(chosen.Changes));
        }
    }

    [Fact]
    public void A_restored_copy_does_not_outrank_its_original_by_working_longer()
    {
        DataHistory original = DataHistory.Empty.Advance("a", 10);
        DataHistory restored = DataHistory.Empty.Advance("a", 9).Advance("b", 1_000);

        Assert.Same(original, DataHistory.Choose([restored, original], each => each));
        Assert.Same(original, DataHistory.Choose([original, restored], each => each));
    }

    [Fact]
    public void A_copy_that_loses_changes_does_not_regain_them_by_making_others()
    {
        DataHistory standby = DataHistory.Empty.Advance("a", 10).Advance("b", 2);
        DataHistory active = standby.Advance("c", -3).Advance("d", 50);

        Assert.Equal("a:9,d:59", active.ToString());
        Assert.False(active.Contains(standby));
    }

    [Fact]
    public void Only_the_descendants_of_an_earlier_release_contain_its_data()
    {
        Assert.True(DataHistory.Unrecorded.Advance("a", 5).Contains(DataHistory.Unrecorded));
        Assert.True(DataHistory.Unrecorded.Contains(DataHistory.UnrecordedBackup));
        Assert.False(DataHistory.UnrecordedBackup.Advance("a", 5).Contains(DataHistory.Unrecorded));
        Assert.False(DataHistory.Empty.Advance("a", 5).Contains(DataHistory.UnrecordedBackup));
    }

    [Fact]
    public void A_forgotten_ancestor_is_not_assumed_to_be_contained()
    {
        DataHistory first = DataHistory.Empty.Advance("first", 1);
        DataHistory full = Enumerable.Range(1, BackupLimits.BranchesMax - 1)
            .Aggregate(first, (history, start) => history.Advance($"{start}", 1));

        Assert.True(full.Advance("idle", 0).Contains(first));
        Assert.False(full.Advance("last", 1).Contains(first));
    }

    private static List<Copy> Generate(Random random)
    {
        List<Copy> copies = [new(DataHistory.Empty, [])];
        for (int start = 0; start < 12; start++)
        {
            Copy from = random.Next(2) == 0 ? copies[^1] : copies[random.Next(copies.Count)];
            for (int changes = random.Next(2); changes < 5; changes += random.Next(1, 4))
            {
                copies.Add(new(
                    DataHistory.Parse(from.History.Advance($"{start}", changes).ToString()),
                    [.. from.Changes, .. Enumerable.Range(start * 10, changes)]));
            }
        }

        return copies;
    }

    private sealed record Copy(DataHistory History, HashSet<int> Changes);
}
