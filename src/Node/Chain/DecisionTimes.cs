using System.Collections.Immutable;
using Tomada.Node.Common;

namespace Tomada.Node.Chain;

/// <summary>
/// How long own transactions took lately, from their submission until their end was known. Only
/// counts are kept, by minute and by length, so that it costs the same however many there are. Any
/// thread.
/// </summary>
internal sealed class DecisionTimes(TimeProvider wall)
{
    /// <summary>Minutes that count, the one that runs included; older ones are forgotten.</summary>
    public const int MinutesMax = 10;

    private const long MinuteMs = 60_000;

    private readonly Lock _gate = new();
    private readonly (long Number, int[] Counts)[] _minutes = new (long, int[])[MinutesMax];

    /// <summary>
    /// The longest that is counted in each place, in ms; what took longer than all counts in the
    /// last. Ten steps to a tenfold, and 2 s and 3 s among them: those are promised.
    /// </summary>
    public static ImmutableArray<int> LongestMs { get; } =
    [
        1, 2, 3, 4, 5, 6, 8,
        .. from tenfold in (int[])[1, 10, 100, 1_000]
           from step in (int[])[10, 12, 15, 20, 25, 30, 40, 50, 60, 80]
           select step * tenfold,
    ];

    /// <summary>How many there were of each length of <see cref="LongestMs"/>.</summary>
    public int[] Counts
    {
        get
        {
            int[] sums = new int[LongestMs.Length];
            lock (_gate)
            {
                long oldest = Minute() - MinutesMax + 1;
                foreach ((long number, int[] counts) in _minutes)
                {
                    for (int i = 0; counts is not null && number >= oldest && i < sums.Length; i++)
                    {
                        sums[i] += counts[i];
                    }
                }
            }

            return sums;
        }
    }

    /// <summary>One more has ended.</summary>
    public void Add(TimeSpan took)
    {
        DurationMetrics.RecordDecision(took);
        int at = LongestMs.BinarySearch(
            (int)Math.Clamp(Math.Ceiling(took.TotalMilliseconds), 1, LongestMs[^1]));
        lock (_gate)
        {
            long minute = Minute();
            ref (long Number, int[] Counts) place = ref _minutes[minute % MinutesMax];
            if (place.Counts is null || place.Number != minute)
            {
                place = (minute, new int[LongestMs.Length]);
            }

            place.Counts[at < 0 ? ~at : at]++;
        }
    }

    private long Minute() => wall.MonotonicMs() / MinuteMs;
}
