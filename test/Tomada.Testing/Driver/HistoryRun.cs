using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Checks a block against the state before it, and throws if it is wrong.</summary>
internal delegate void BlockCheck(LedgerState before, AppliedBlock block);

/// <summary>Takes the steps of a history, lets time pass between them, and winds it up.</summary>
internal sealed class HistoryRun
{
    /// <summary>A history that needs more blocks than this to come to rest never does.</summary>
    private const int SilentBlocksMax = 2_000;

    private const int SettlingRoundsMax = 8;

    /// <summary>Among random members, a longer jump of the clock becomes an outage.</summary>
    private const int HeartbeatsMax = 100;

    /// <summary>Honest members respond before more time than this passes.</summary>
    private const long ResponseMs = 10 * Turn.MinuteMs;

    private readonly List<(CompanyId Sender, Body Body)> _unsent = [];
    private readonly List<(Guarantee Guarantee, Body Body)> _insisted = [];
    private readonly History _history;
    private readonly Market _market;
    private readonly GuaranteeChecks _guarantees;
    private readonly TwoNodes _nodes;

    /// <summary>The last state to which the honest members have responded.</summary>
    private Digest? _answered;

    public HistoryRun(History history, BlockCheck? extra = null, Transcript? log = null)
    {
        _history = history;
        _market = new Market(history.Selfish);
        _guarantees = new GuaranteeChecks(history, _market);
        BlockCheck checks = new EconomicChecks().Check;
        _nodes = new TwoNodes(history.Genesis, checks + _guarantees.Check + extra, log);
    }

    /// <summary>How many transactions were signed so far.</summary>
    public long Transactions => _nodes.Transactions;

    private LedgerState State => _nodes.State;

    /// <summary>Runs all steps and then a long silence. Returns null if nothing failed.</summary>
    public Failure? Run()
    {
        int begun = 0;
        try
        {
            foreach (Step step in _history.Steps)
            {
                begun++;
                Take(step);
            }

            Flush(new Dice(0));
            Finish();
            return null;
        }
        catch (Exception error)
        {
            return new Failure(begun, error);
        }
    }

    private void Take(Move move, long seed = 0) =>
        Take(new Step(move, seed, seed, IsCareless: false, JoinsNext: false));

    private void Take(Step step)
    {
        Turn turn = new(State, _nodes.Now, step, _market);
        step.Move(turn);
        _answered = step.Move == HonestMoves.Respond ? _answered : null;
        _nodes.Restarts |= turn.Restarts;
        _nodes.Parks |= turn.Parks;
        long beats = (turn.Now.UnixMs - _nodes.Now.UnixMs) / Outages.IntervalMs(State) ?? 0;
        if (turn.IsOutage || (beats > HeartbeatsMax && _market.Selfish is null))
        {
            Stall(turn);
        }
        else
        {
            Pass(turn.Now, turn.Dice);
        }

        _unsent.AddRange(turn.Sent);
        _insisted.AddRange(_guarantees.Cover(State) ? turn.Insisted : []);
        if (!step.JoinsNext)
        {
            Flush(turn.Dice);
        }
    }

    private void Flush(Dice dice)
    {
        List<AppliedBlock> blocks = _nodes.Submit(_unsent, dice);
        _insisted.ForEach(each => GuaranteeChecks.CheckApplied(each.Guarantee, each.Body, blocks));
        _unsent.Clear();
        _insisted.Clear();
    }

    private void Stall(Turn turn)
    {
        // The ledger can tell an outage only by a missing heartbeat.
        bool isSeen = turn.Now.UnixMs - _nodes.Now.UnixMs > Outages.GapMaxMs(State);
        if (isSeen || (_guarantees.Cover(State) && !State.Edition.SurvivesOutages))
        {
            _market.AddOutage(new TimeWindow(_nodes.Now, turn.Now));
            _nodes.AdvanceTo(turn.Now);
        }
        else
        {
            Pass(turn.Now, turn.Dice);
        }

        if (turn.Recovery is { } plan && plan.WhyNotBy(State.Members) is null && State.Height > 0)
        {
            _nodes.Append([], turn.Dice, plan);
        }
    }

    /// <summary>Lets time pass in a running network, in which honest members respond.</summary>
    private void Pass(Timestamp until, Dice dice)
    {
        while (true)
        {
            bool isHonest =
                _market.Selfish is not null && until.UnixMs - _nodes.Now.UnixMs > ResponseMs;
            if (isHonest)
            {
                Respond();
            }

            if ((isHonest ? State.NextBlockDue : State.NextHeartbeat) is not { } next
                || next >= until)
            {
                break;
            }

            _nodes.AdvanceTo(next);
            _nodes.Append([], dice);
        }

        _nodes.AdvanceTo(until);
    }

    private void Respond()
    {
        while (_answered != State.StateRoot)
        {
            _answered = State.StateRoot;
            Take(HonestMoves.Respond, Transactions);
        }
    }

    /// <summary>
    /// From edition 3 on, silence ends everything but debts, and paying those ends the rest.
    /// </summary>
    private void Finish()
    {
        _nodes.Parks = false;

        // Matters of an earlier edition get their deadlines in the first block of the new one.
        Take(MemberMoves.SetPage);
        Take(OutageMoves.Release);
        Take(OutageMoves.Beat(366 * Turn.DayMs));
        StaySilent();
        if (State.Edition.Number < 3)
        {
            return;
        }

        // A refund's wait can end without a deadline. The next block then schedules its period.
        if (!State.Of(Tables.OpenCredits).IsEmpty)
        {
            Take(SaleMoves.Days(90, 90));
            Take(MemberMoves.SetPage);
            StaySilent();
        }

        if (_market.Selfish is { } selfish)
        {
            Repeat(SelfishScripts.WindUp, () => !State.Of(Tables.Debts).IsEmpty);
            _guarantees.CheckEnd(State, selfish);
            return;
        }

        SilenceChecks.CheckAfterSilence(State);
        Repeat(Scripts.SettleAll, () =>
            !State.Trips.IsEmpty || !State.Cdrs.IsEmpty || !State.Of(Tables.Debts).IsEmpty);
        SilenceChecks.CheckAfterSettling(State);
    }

    private void Repeat(Move[] script, Func<bool> isNeeded)
    {
        // Outages keep finished records in the state, and each block forgets only one of them.
        int rounds = SettlingRoundsMax + State.Of(Tables.Outages).Values.Sum(each => each.Length);
        for (int round = 0; round < rounds && isNeeded(); round++)
        {
            Array.ForEach(script, move => Take(move, round));
            StaySilent();
        }
    }

    /// <summary>Lets every deadline pass. Only honest members still send anything.</summary>
    private void StaySilent()
    {
        Dice dice = new(0);
        _nodes.Restarts = true;
        for (int blocks = 0; ; blocks++)
        {
            CheckFailedException.Require(
                blocks < SilentBlocksMax, "deadlines come to an end when nobody sends anything");
            if (_market.Selfish is not null)
            {
                Respond();
            }

            if (State.NextDeadline is not { } next)
            {
                return;
            }

            Pass(next, dice);
            if (_nodes.Append([], dice).IsEmpty)
            {
                return;
            }
        }
    }
}
