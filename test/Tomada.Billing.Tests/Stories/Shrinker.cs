using System.Collections.Immutable;

namespace Tomada.Billing.Tests.Stories;

/// <summary>Removes everything from a story that its failure does not need.</summary>
internal static class Shrinker
{
    /// <summary>Shrinks a story. It first tries the failed episode with few of its neighbors.
    /// </summary>
    public static async Task<Story> ShrinkAsync(
        Story story, Episode? failed, Func<Story, Task<bool>> stillFails)
    {
        int at = failed is null ? -1 : story.Episodes.IndexOf(failed);
        Range[] ranges = at < 0
            ? [.. story.Episodes.Select((_, i) => i..(i + 1))]
            : [at..(at + 1), Math.Max(0, at - 2)..(at + 1), at..^0, 0..(at + 1)];
        foreach (Range range in ranges)
        {
            if (await stillFails(story with { Episodes = story.Episodes[range] }))
            {
                story = story with { Episodes = story.Episodes[range] };
                break;
            }
        }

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
        Reduce(story.Episodes, ListSmaller).Select(each => story with { Episodes = each });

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
