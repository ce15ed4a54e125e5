using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;

namespace Tomada.Billing.Tests;

/// <summary>The outcome of one story.</summary>
/// <param name="Sessions">Its true sessions.</param>
/// <param name="Held">Those that waited for staff.</param>
/// <param name="Violation">The first broken check.</param>
internal sealed record StoryResult(int Sessions, int Held, Violation? Violation)
{
    public TimeSpan Cpu { get; init; }

    /// <summary>The sessions with any entry on the review list, including the held ones.</summary>
    public int Listed { get; init; }

    /// <summary>Describes each held session.</summary>
    public string[] Holds { get; init; } = [];

    /// <summary>The true amount, and the part of it that was billed without staff.</summary>
    public (long Due, long Billed) Cents { get; init; }

    /// <summary>Plays a story on a new network, and checks the bills.</summary>
    public static async Task<StoryResult> RunAsync(Story story, VirtualTime? time = null)
    {
        time ??= new VirtualTime(story.Seed);
        try
        {
            await using SimulatedNetwork network =
                new(time, story.Drivers, hasOutsidePayers: story.HasOutsidePayers);
            await using Teller teller = Teller.Create(story.Protocol, network);
            StoryPlayer player = new(story, network, teller);
            await player.PlayAsync();
            return await CheckAsync(player.Sessions, network, teller);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            int sessions = story.Episodes.Sum(each => each.Visits.Length);
            return new StoryResult(sessions, 0, new(failure.Message.Split('\n')[0], $"{failure}"));
        }
    }

    private static StoryResult Count(List<TrueSession> all, ILookup<TrueSession, Bill> bills) =>
        new(all.Count, all.Count(each => BillChecks.IsHeld(each, bills[each])), null)
        {
            Listed = all.Count(each => bills[each].Any(bill => bill.Review is not null)),
            Holds =
            [
                .. all.Where(each => BillChecks.IsHeld(each, bills[each]))
                    .Select(each => $"{each.Episode}\n  {string.Join("\n  ", bills[each])}"),
            ],
            Cents = (
                all.Sum(each => each.Due),
                all.Sum(each => Math.Min(each.Due, bills[each].Sum(bill => bill.Cents ?? 0)))),
        };

    private static async Task<StoryResult> CheckAsync(
        List<TrueSession> sessions, SimulatedNetwork network, Teller teller)
    {
        ILookup<TrueSession, Bill> bills = await ReadBillsAsync();
        StoryResult counted = Count(sessions, bills);
        Violation? violation = Check(isReviewed: false);
        List<string> notes = [];
        if (violation?.IsNeedlessReview != false)
        {
            foreach (var each in bills.Where(all => all.Any(bill => bill.Review is not null)))
            {
                string? why = await new Staff(network).ReviewAsync(each.Key, [.. each]);
                notes.AddRange(why is null ? [] : [$"Staff cannot bill {each.Key}: {why}"]);
            }

            bills = await ReadBillsAsync();
            violation = Check(isReviewed: true) ?? violation;
        }

        string problems =
            string.Join('\n', [.. notes, .. network.Log.Errors, .. teller.ListProblems()]);
        violation ??= problems.Length > 0 ? new("a problem remains", "") : null;
        violation = violation is null ? null : violation with
        {
            Details = $"{violation.Details}\n{problems}",
            Trace =
            [
                .. network.Messages.Where(each => each.Name != "Heartbeat")
                    .Select(x => $"{x.At:dd HH:mm:ss} {x.Name} {x.Body.ToJsonString()}"),
                .. bills.SelectMany(all => all.Select(x => $"session {all.Key.Number}: {x}")),
            ],
        };
        return counted with { Violation = violation };

        async Task<ILookup<TrueSession, Bill>> ReadBillsAsync()
        {
            // Outside sales are booked once a minute.
            await (network.HasOutsidePayers ? network.Time.PassAsync(120) : Task.CompletedTask);
            return BillChecks.Assign(sessions, network.ReadBills(teller.FindOrigin));
        }

        // A needless review must not hide a wrong bill.
        Violation? Check(bool isReviewed) => sessions
            .Select(x => BillChecks.Check(x, [.. bills[x]], sessions, isReviewed))
            .OfType<Violation>()
            .MinBy(each => each.IsNeedlessReview);
    }
}
