using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>Which answers of an owner go alone, which together, and that none is lost.</summary>
public sealed class LegAnswersTests : IDisposable
{
    private const int Alone = Acceptances.OnTheirWayMax;

    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly Queue<(Body Body, TaskCompletionSource<Submission> End)> _onTheirWay = [];
    private readonly LegAnswers _answers;
    private readonly LocalLedger _ledger = Found(Rules.Default);
    private int _trips;

    public LegAnswersTests() =>
        _answers = new(_ledger.Desk with { Submit = (body, _) => Wait(body) });

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private IEnumerable<int> Sizes => _onTheirWay.Select(x => Acceptances.LegsOf(x.Body).Count);

    public void Dispose() => _ledger.Dispose();

    [Fact]
    public async Task A_few_go_at_once_and_what_comes_meanwhile_shares_the_next_transaction()
    {
        LegId[] legs = Hold(Alone + 4);
        foreach (LegId leg in legs.Concat(legs))
        {
            Accept(leg);
        }

        Assert.Equal(
            legs[..Alone].Select(leg => new AnswerLeg(leg, null)),
            _onTheirWay.Select(each => each.Body));

        // One of those that wait is owed no more.
        _ledger.Submit(new CancelTrip(legs[^1].Trip));
        await EndFirstAsync();
        Assert.Equal(legs[Alone..^1], Assert.IsType<AcceptLegs>(_onTheirWay.Last().Body).Legs);
        await EndAllAsync();
        AssertConfirmed(legs[..^1]);
    }

    [Fact]
    public async Task A_flood_waits_for_nothing_but_its_last_transaction()
    {
        LegId[] legs = Hold(Alone + LedgerLimits.AcceptedLegsMax + 2);
        Accept(legs[..Alone]);
        Accept(legs[Alone..]);
        Assert.Equal([.. Enumerable.Repeat(1, Alone), LedgerLimits.AcceptedLegsMax], Sizes);
        await EndAllAsync();
        AssertConfirmed(legs);
    }

    [Fact]
    public async Task What_got_into_no_block_is_said_again_and_holds_up_no_other()
    {
        LegId[] legs = Hold(Alone + 1);
        for (int round = 0; round <= Alone; round++)
        {
            Accept(legs);
            Assert.Equal([legs.Length], Sizes);
            await EndFirstAsync(isLost: true);
            LegId[] fresh = Hold(Alone + 1);
            Accept([legs[0], .. fresh]);
            Assert.Equal(fresh, Acceptances.LegsOf(Assert.Single(_onTheirWay).Body));
            await EndAllAsync();
            ((FakeTimeProvider)_ledger.Desk.Wall).Advance(SubmitLimits.UndecidedMax);
        }

        Accept(legs);
        await EndAllAsync();
        AssertConfirmed(legs);
    }

    [Fact]
    public async Task Refusals_and_replacements_go_alone_and_no_leg_has_two_answers_on_their_way()
    {
        LegId[] busy = Hold(Alone + 1);
        Accept(busy);
        _answers.Add(busy[1], RefusalReason.StationUnreachable, Stop);
        Assert.Equal([busy.Length], Sizes);
        await EndAllAsync();

        LegId[] instead = [.. busy.Select(old => Hold(replaces: old.Trip))];
        _answers.Add(instead[0], RefusalReason.Occupied, Stop);
        Accept(instead);
        Assert.Equal(
            instead.Select((leg, i) => new AnswerLeg(leg, i == 0 ? RefusalReason.Occupied : null)),
            _onTheirWay.Select(each => each.Body));
    }

    private static LocalLedger Found(Rules rules)
    {
        LocalLedger ledger = new(
            BrokerWorld.Company,
            rules,
            new FakeTimeProvider(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null)));
        ledger.Offer(
            s_evse,
            new PublicKey(Digest.Of([9])),
            ledger.Now().Plus(TimeSpan.FromDays(10)));
        return ledger;
    }

    private Task<Submission> Wait(Body body)
    {
        TaskCompletionSource<Submission> end = new();
        _onTheirWay.Enqueue((body, end));
        return end.Task;
    }

    private void Accept(params LegId[] legs)
    {
        Array.ForEach(legs, leg => _answers.Add(leg, null, Stop));
        _answers.Send(Stop);
    }

    private async Task EndFirstAsync(bool isLost = false)
    {
        (Body body, TaskCompletionSource<Submission> end) = _onTheirWay.Dequeue();
        Submission result = isLost ? new(default, null, "expired") : _ledger.Submit(body);

        // Without the test's synchronization context, the continuations run before this returns.
        await Task.Run(() => end.SetResult(result), Stop);
    }

    private async Task EndAllAsync()
    {
        while (_onTheirWay.Count > 0)
        {
            await EndFirstAsync();
        }
    }

    private void AssertConfirmed(LegId[] legs) => Assert.All(
        legs, leg => Assert.Equal(TripState.Confirmed, _ledger.State.Trips[leg.Trip].State));

    private LegId[] Hold(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Hold(replaces: null))];

    private LegId Hold(TripId? replaces)
    {
        Timestamp from = _ledger.State.Genesis.Draft.Time.Plus(TimeSpan.FromHours(++_trips));
        LegRequest request = new(
            s_evse,
            new TimeWindow(from, from.Plus(TimeSpan.FromHours(1))),
            5_000,
            _ledger.State.TariffHashes.Values.Single(),
            new Money(1_000, Currency.Brl),
            Digest.Of([8]));
        Submission held = _ledger.Submit(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request], replaces));
        Assert.Equal(Outcome.Applied, held.Outcome);
        return new LegId(new TripId(held.Id.Digest), 1);
    }
}
