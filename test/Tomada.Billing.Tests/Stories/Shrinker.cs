using System.Collections.Immutable;

namespace Tomada.Billing.Tests.Stories;

/// <summary>Removes everything from a story that its failure does not need.</summary>
internal static class Shrinker
{
    public static async Task<Story> ShrinkAsync(Story story, Func<Story, Task<bool>> stillFails)
    {
        // After a removal, the same index names the next candidate.
        for (bool hasShrunk = true; hasShrunk;)
        {
            hasShrunk = false;
            for (int i = 0; ListSmaller(story).ElementAtOrDefault(i) is { } smaller;)
            {
                bool fails = await stillFails(smaller);
                (story, i, hasShrunk) = fails ? (smaller, i, true) : (story, i + 1, hasShrunk);
            }
        }

        return story;
    }

    private static IEnumerable<Story> ListSmaller(Story story) =>
        (story.Episodes.Length > 2 ? story.Episodes.Select(ImmutableArray.Create) : [])
            .Concat(Reduce(story.Episodes, ListSmaller))
            .Select(each => story with { Episodes = each });

    private static IEnumerable<Episode> ListSmaller(Episode episode) => episode.Distortions
        .Select(each => episode with { Distortions = episode.Distortions.Remove(each) })
        .Concat(Reduce(episode.Visits, ListSmaller).Select(x => episode with { Visits = x }));

    /// <summary>A visit keeps some energy, because the rules for one without it differ.</summary>
    private static IEnumerable<Visit> ListSmaller(Visit visit) => Reduce(visit.Phases, _ => [])
        .Select(each => visit with { Phases = each })
        .Where(each => each.Wh > 0)
        .Concat(visit.Lingers > 0 ? [visit with { Lingers = 0 }] : []);

    /// <summary>Lists the lists without one item, and then those with one smaller item.</summary>
    private static IEnumerable<ImmutableArray<T>> Reduce<T>(
        ImmutableArray<T> all, Func<T, IEnumerable<T>> listSmaller) =>
        Enumerable.Range(0, all.Length > 1 ? all.Length : 0).Select(all.RemoveAt)
            .Concat(all.SelectMany((x, i) => listSmaller(x).Select(less => all.SetItem(i, less))));
}
