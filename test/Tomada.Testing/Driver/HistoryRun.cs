using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Checks a block against the state before it, and throws if it is wrong.</summary>
internal delegate void BlockCheck(LedgerState before, AppliedBlock block);

/// <summary>
/// Turns the steps of a history into blocks, and checks each block. Two nodes take turns: one
/// builds a block, and the other repeats it, sometimes after a restart from its snapshot.
/// </summary>
internal sealed class HistoryRun(History history, BlockCheck? extra = null, Transcript? log = null)
{
    /// <summary>A history that needs more blocks than this to come to rest never does.</summary>
    private const int SilentBlocksMax = 2_000;

    private const int SettlingRoundsMax = 8;
    private const int BlockIntervalMs = 150;
    private const int Lanes = 8;

    private readonly List<(CompanyId Sender, Body Body)> _unsent = [];
    private readonly EconomicChecks _economics = new();
    private LedgerState _state = LedgerState.FromGenesis(history.Genesis);
    private LedgerState _follower = LedgerState.FromGenesis(history.Genesis);
    private Timestamp _now = history.Genesis.Draft.Time.Plus(TimeSpan.FromSeconds(1));
    private Seal? _seal;
    private bool _restarts;

    /// <summary>How many transactions were signed so far.</summary>
    public long Transactions { get; private set; }

    /// <summary>Runs all steps and then a long silence. Returns null if nothing failed.</summary>
    public Failure? Run()
    {
        int begun = 0;
        try
        {
            foreach (Step step in history.Steps)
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

    private void Take(Step step)
    {
        Turn turn = new(_state, _now, step);
        step.Move(turn);
        _now = turn.Now;
        _restarts |= turn.Restarts;
        _unsent.AddRange(turn.Sent);
        if (!step.JoinsNext)
        {
            Flush(turn.Dice);
        }
    }

    /// <summary>Makes blocks until no admissible transaction is left over.</summary>
    private void Flush(Dice dice)
    {
        SignedTransaction[] waiting = [.. Sign(dice).Select(Decode)];
        _unsent.Clear();
        if (waiting.Length == 0 && !(_state.NextDeadline <= _now))
        {
            return;
        }

        do
        {
            AppliedBlock block = Append(waiting, dice);
            waiting =
            [
                .. waiting.Except(block.Transactions.OfType<SignedTransaction>()).Where(
                    each => Admission.Refuse(_state, each, _now, LedgerWorld.Verify) is null),
            ];
        }
        while (waiting.Length > 0);
    }

    private AppliedBlock Append(SignedTransaction[] transactions, Dice dice)
    {
        LedgerState before = _state;
        Proposal proposal = new(transactions, _now, dice.Of<CompanyId>([.. before.Members.Keys]));
        bool restarts = _restarts && _seal is not null && _follower.CanBeStored;
        log?.Propose(before, proposal, restarts);
        AppliedBlock block = proposal.Build(before);
        log?.Add(block);
        _now = new Timestamp(_now.UnixMs + dice.Int(1, BlockIntervalMs));
        BlockChecks.CheckProgress(before, proposal, block);

        // Consensus never decides a block without entries.
        if (block.IsEmpty)
        {
            return block;
        }

        Invariants.Check(block.After);
        LedgerState follower = restarts
            ? BlockChecks.Restart(_follower, _seal!, before, proposal, block)
            : _follower;
        follower = BlockChecks.Repeat(follower, block, "another node accepts the block");
        _economics.Check(before, block);
        extra?.Invoke(before, block);
        (_state, _follower) = dice.OneIn(4) ? (follower, block.After) : (block.After, follower);
        _seal = block.Seal;
        _restarts &= !restarts;
        return block;
    }

    /// <summary>
    /// From edition 3 on, silence ends everything but debts, and paying those ends the rest.
    /// </summary>
    private void Finish()
    {
        // Matters of an earlier edition get their deadlines in the first block of the new one.
        Take(new Step(MemberMoves.SetPage, 0, 0, IsCareless: false, JoinsNext: false));
        StaySilent();
        if (_state.Edition.Number < 3)
        {
            return;
        }

        SilenceChecks.CheckAfterSilence(_state);
        for (int round = 0; round < SettlingRoundsMax && IsUnsettled(); round++)
        {
            foreach (Move move in Scripts.SettleAll)
            {
                Take(new Step(move, round, round, IsCareless: false, JoinsNext: false));
            }

            StaySilent();
        }

        SilenceChecks.CheckAfterSettling(_state);

        bool IsUnsettled() =>
            !_state.Trips.IsEmpty || !_state.Cdrs.IsEmpty || !_state.Of(Tables.Debts).IsEmpty;
    }

    /// <summary>Sends nothing more, and lets every deadline pass.</summary>
    private void StaySilent()
    {
        Dice dice = new(0);
        _restarts = true;
        for (int blocks = 0; _state.NextDeadline is { } next; blocks++)
        {
            CheckFailedException.Require(
                blocks < SilentBlocksMax, "deadlines come to an end when nobody sends anything");
            _now = next > _now ? next : _now;
            if (Append([], dice).IsEmpty)
            {
                break;
            }
        }
    }

    private IEnumerable<SignedTransaction> Sign(Dice dice) =>
        _unsent.GroupBy(each => each.Sender, each => each.Body).SelectMany(bodies =>
        {
            Timestamp validUntil = new(_now.UnixMs + _state.Rules.ValidityMaxMs);

            // The order in a block is arbitrary, so the numbers of a lane must stay close together.
            UnsignedTransaction[] unsigned = [.. bodies.Select(body => new UnsignedTransaction(new(
                _state.Network, bodies.Key, (int)(Transactions % Lanes),
                (Transactions++ / Lanes) + 1, validUntil, body)))];
            PublicKey key = IdentityKeyOf(bodies.Key);
            return _state.Edition.SignsTogether && dice.OneIn(4)
                ? SignedTransaction.SignTogether(unsigned, bytes => LedgerWorld.Sign(key, bytes))
                : unsigned.Select(
                    each => SignedTransaction.Sign(each, bytes => LedgerWorld.Sign(key, bytes)));
        });

    private PublicKey IdentityKeyOf(CompanyId company) =>
        _state.Members.GetValueOrDefault(company)?.IdentityKey
        ?? _state.Parties.GetValueOrDefault(company)?.Member.IdentityKey
        ?? LedgerWorld.KeyOf(company);

    private static SignedTransaction Decode(SignedTransaction sent)
    {
        bool isRead = SignedTransaction.TryDecode(
            sent.Bytes, out SignedTransaction? received, out string? why);
        CheckFailedException.Require(isRead, "a transaction decodes from its bytes", why);
        return received!;
    }
}
