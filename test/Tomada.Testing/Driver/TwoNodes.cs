using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>
/// Makes blocks and checks each one. Two nodes take turns: one builds a block, and the other
/// repeats it, sometimes after a restart from its snapshot.
/// </summary>
internal sealed class TwoNodes(Genesis genesis, BlockCheck check, Transcript? log)
{
    private const int BlockIntervalMs = 150;
    private const int HeartbeatsPerCheck = 50;
    private const int Lanes = 8;

    private LedgerState _follower = LedgerState.FromGenesis(genesis);
    private Seal? _seal;

    public LedgerState State { get; private set; } = LedgerState.FromGenesis(genesis);

    /// <summary>The time of the next block.</summary>
    public Timestamp Now { get; private set; } = genesis.Draft.Time.Plus(TimeSpan.FromSeconds(1));

    /// <summary>Whether the follower restarts as soon as it can.</summary>
    public bool Restarts { get; set; }

    /// <summary>Whether the next deadline that is due gets parked.</summary>
    public bool Parks { get; set; }

    /// <summary>How many transactions were signed so far.</summary>
    public long Transactions { get; private set; }

    public void AdvanceTo(Timestamp time) => Now = time > Now ? time : Now;

    /// <summary>Makes blocks until no admissible transaction is left over.</summary>
    public List<AppliedBlock> Submit(IEnumerable<(CompanyId Sender, Body Body)> sent, Dice dice)
    {
        SignedTransaction[] waiting = [.. Sign(sent, dice).Select(Decode)];
        List<AppliedBlock> blocks = [];
        if (waiting.Length == 0 && !(State.NextBlockDue <= Now))
        {
            return blocks;
        }

        do
        {
            blocks.Add(Append(waiting, dice));
            waiting =
            [
                .. waiting.Except(blocks[^1].Transactions.OfType<SignedTransaction>()).Where(
                    each => Admission.Refuse(State, each, Now, LedgerWorld.Verify) is null),
            ];
        }
        while (waiting.Length > 0);
        return blocks;
    }

    public AppliedBlock Append(
        SignedTransaction[] transactions, Dice dice, RecoveryPlan? recovery = null)
    {
        LedgerState before = State;
        Proposal proposal = new(transactions, Now, dice.Of<CompanyId>([.. before.Members.Keys]))
        {
            Parked = recovery is null ? TakeParked() : [],
            Recovery = recovery,
        };
        bool restarts = Restarts && _seal is not null && _follower.CanBeStored;
        log?.Propose(before, proposal, restarts);
        AppliedBlock block = proposal.Build(before);
        log?.Add(block);
        Now = new Timestamp(Now.UnixMs + dice.Int(1, BlockIntervalMs));
        BlockChecks.CheckProgress(before, proposal, block);

        // Consensus never decides a block without entries.
        if (block.IsEmpty)
        {
            return block;
        }

        // Most heartbeats change nothing, and a history has hundreds of them.
        if (block.Entries is [RuleEntry { Effects: [Heartbeat] }]
            && block.After.StateRoot == before.StateRoot
            && !dice.OneIn(HeartbeatsPerCheck))
        {
            check(before, block);
            (State, _follower, _seal) = (block.After, block.After, block.Seal);
            return block;
        }

        Invariants.Check(block.After);
        LedgerState follower = restarts
            ? BlockChecks.Restart(_follower, _seal!, before, proposal, block)
            : _follower;
        follower = BlockChecks.Repeat(follower, block, "another node accepts the block");
        check(before, block);
        (State, _follower) = dice.OneIn(4) ? (follower, block.After) : (block.After, follower);
        _seal = block.Seal;
        Restarts &= !restarts;
        return block;
    }

    private TimerWork[] TakeParked()
    {
        if (!Parks || !State.Edition.ParksFailedWork)
        {
            return [];
        }

        TimerWork[] due =
        [
            .. State.Of(Tables.Deadlines).Keys.Take(1)
                .Where(each => each.At <= Now && each.Subject.Kind != DeadlineKind.ParkedWork)
                .Select(each => TimerWork.Of(each.Subject)),
        ];
        Parks = due.Length == 0;
        return due;
    }

    private IEnumerable<SignedTransaction> Sign(
        IEnumerable<(CompanyId Sender, Body Body)> sent, Dice dice) =>
        sent.GroupBy(each => each.Sender, each => each.Body).SelectMany(bodies =>
        {
            Timestamp validUntil = new(Now.UnixMs + State.Rules.ValidityMaxMs);

            // The order in a block is arbitrary, so the numbers of a lane must stay close together.
            UnsignedTransaction[] unsigned = [.. bodies.Select(body => new UnsignedTransaction(new(
                State.Network, bodies.Key, (int)(Transactions % Lanes),
                (Transactions++ / Lanes) + 1, validUntil, body)))];
            PublicKey key = IdentityKeyOf(bodies.Key);
            return State.Edition.SignsTogether && dice.OneIn(4)
                ? SignedTransaction.SignTogether(unsigned, bytes => LedgerWorld.Sign(key, bytes))
                : unsigned.Select(
                    each => SignedTransaction.Sign(each, bytes => LedgerWorld.Sign(key, bytes)));
        });

    private PublicKey IdentityKeyOf(CompanyId company) =>
        State.Members.GetValueOrDefault(company)?.IdentityKey
        ?? State.Parties.GetValueOrDefault(company)?.Member.IdentityKey
        ?? LedgerWorld.KeyOf(company);

    private static SignedTransaction Decode(SignedTransaction sent)
    {
        bool isRead = SignedTransaction.TryDecode(
            sent.Bytes, out SignedTransaction? received, out string? why);
        CheckFailedException.Require(isRead, "a transaction decodes from its bytes", why);
        return received!;
    }
}
