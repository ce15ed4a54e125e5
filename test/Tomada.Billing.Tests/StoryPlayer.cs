using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Node.Roaming.Cards;
using Tomada.Testing.Driver;
using static Tomada.Billing.Tests.Stories.Distortion;

namespace Tomada.Billing.Tests;

/// <summary>Makes a story happen, and records its true sessions.</summary>
internal sealed class StoryPlayer(Story story, SimulatedNetwork network, Teller teller)
{
    private const int SettleSeconds = 260;
    private const int SilenceSeconds = 13 * 3_600;
    private const int CdrWaitSeconds = 8 * 24 * 3_600;

    private Prices _prices = story.Prices;

    public List<TrueSession> Sessions { get; } = [];

    private DateTimeOffset Now => network.Time.Now;

    public async Task PlayAsync()
    {
        if (network.CpoNode.Payers is { } payers)
        {
            await network.Time.RunAsync(payers.ConnectAsync(story.Drivers));
        }

        await teller.OpenAsync(_prices);
        await WaitAsync(10);
        foreach (Episode episode in story.Episodes)
        {
            await PlayAsync(episode);
        }

        teller.ExchangeOvertaken(keeps: false);
        await teller.ReconnectAsync();
        await WaitAsync(SettleSeconds);
        teller.Disconnect();
        await WaitAsync(
            story.Episodes.Any(each => each.Has(LosesCdr)) ? CdrWaitSeconds : SilenceSeconds);
        await teller.SortProblemsAsync();

        // A wait that ended in the last long step may need a retry.
        await WaitAsync(SettleSeconds);
    }

    /// <summary>Waits until a whole second, because protocols have no finer times.</summary>
    private Task WaitAsync(int seconds) => teller.WaitUntilAsync(
        DateTimeOffset.FromUnixTimeSeconds(Now.ToUnixTimeSeconds() + seconds));

    private async Task PlayAsync(Episode episode)
    {
        await ChangePricesAsync(episode, PriceChangesBefore);
        await teller.BeginAsync(episode);
        bool returnsAfterLoss =
            episode.Has(LosesLink) && episode.TimeOf(LosesLink) < episode.TimeOf(RegainsLink);
        if (episode.Has(Offline) || (episode.Has(RegainsLink) && !returnsAfterLoss))
        {
            teller.Disconnect();
        }

        await WaitAsync(episode.Gap);
        Dice replies = episode.DiceFor("replies");
        network.Calls.LosesReply = (_, _, _) => episode.Has(LosesReplies) && replies.OneIn(3);
        if (episode.Has(EmspUnreachable))
        {
            network.Calls.Cut(SimulatedNetwork.EmspId);
        }

        DateTimeOffset start = Now;
        foreach ((int at, Func<Task> act) in ListEvents(episode, start).OrderBy(each => each.At))
        {
            await teller.WaitUntilAsync(start.AddSeconds(at));
            await act();
        }

        await FinishAsync(episode);
    }

    private IEnumerable<(int At, Func<Task> Act)> ListEvents(Episode episode, DateTimeOffset start)
    {
        foreach (Visit visit in episode.Visits)
        {
            TrueSession session = null!;
            yield return (visit.Offset, BeginAsync);
            foreach (int phases in Enumerable.Range(1, visit.Phases.Length))
            {
                yield return (
                    visit.Offset + visit.SecondsAfter(phases),
                    () => teller.ReportAsync(session, phases));
            }

            yield return (visit.Offset + visit.Seconds, () => teller.LeaveAsync(session));

            Task BeginAsync()
            {
                DateTimeOffset at = start.AddSeconds(visit.Offset);
                session = new(Sessions.Count + 1, story, episode, visit, at, _prices);
                Sessions.Add(session);
                return teller.ReportAsync(session, 0);
            }
        }

        foreach (Distortion each in episode.Distortions)
        {
            yield return (episode.TimeOf(each), () => InterfereAsync(episode, each));
        }
    }

    private Task InterfereAsync(Episode episode, Distortion what)
    {
        if (what == LosesLink)
        {
            teller.Disconnect();
        }

        teller.ClockError += TimeSpan.FromSeconds(what == ClockJumps ? episode.ClockJump : 0);
        return what switch
        {
            RegainsLink => teller.ReconnectAsync(),
            PriceChangesDuring => ChangePricesAsync(episode, what),
            CpoRestarts => teller.RestartCpoAsync(),
            EmspRestarts => network.CrashAsync(SimulatedNetwork.EmspId),
            GatewayRestarts => teller.RestartGatewayAsync(),
            _ => Task.CompletedTask,
        };
    }

    /// <summary>Changes the terms, delivers the delayed messages, and restores the terms.</summary>
    private async Task FinishAsync(Episode episode)
    {
        await WaitAsync(5);
        await ChangePricesAsync(episode, PriceChangesAfter);
        await OfferAsync(episode, false);
        await WaitAsync(teller.IsOnline ? 5 : episode.Delay);
        teller.ExchangeOvertaken(keeps: episode.Has(Overtaken));
        await teller.ReconnectAsync();
        network.Calls.Reconnect(SimulatedNetwork.EmspId);
        network.Calls.LosesReply = (_, _, _) => false;
        await WaitAsync(episode.Has(EmspUnreachable, CardBlockedAfter, EvseRemovedAfter) ? 20 : 1);
        await OfferAsync(episode, true);
        await WaitAsync(1);
    }

    private async Task OfferAsync(Episode episode, bool isOffered)
    {
        Visit visit = episode.Visits[0];
        if (episode.Has(CardBlockedAfter) && network.CpoNode.Payers is { } payers)
        {
            await network.Time.RunAsync(payers.PutTokenAsync(visit.Driver, isOffered));
        }
        else if (episode.Has(CardBlockedAfter))
        {
            CardFilter card = CardFilter.OfId(SimulatedNetwork.CardOf(visit.Driver));
            OwnCards cards = network.HomeOf(visit.Driver).Cards.Own;
            _ = isOffered ? cards.Unblock(card) : cards.Block(card);
        }

        if (episode.Has(EvseRemovedAfter))
        {
            await teller.OfferAsync(visit.Evse, isOffered);
        }
    }

    private async Task ChangePricesAsync(Episode episode, Distortion when)
    {
        if (episode.Has(when))
        {
            _prices = episode.PricesAfter(when);
            await teller.PublishAsync(_prices);
        }
    }
}
