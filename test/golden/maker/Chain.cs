using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Golden;

/// <summary>
/// A chain that the program's own rules make, block by block, at times that a story chooses; each
/// block has the certificate of a quorum. What the rules answer must be what the story says.
/// </summary>
internal sealed class Chain : IDisposable
{
    private static readonly TimeSpan s_validity = TimeSpan.FromMinutes(5);
    private readonly SortedDictionary<CompanyId, Company> _companies = [];
    private readonly SortedDictionary<LaneId, long> _numbers = [];
    private readonly List<(SignedTransaction Transaction, string? Refusal)> _waiting = [];
    private readonly Dictionary<TransactionId, ReasonCode> _reasons = [];
    private BlockProof? _tip;
    private LeaderTerm _term;

    public Chain(string name, bool isSimulated, Timestamp start, params CompanyId[] founders)
        : this(name, isSimulated, start, Rules.Default, founders)
    {
    }

    public Chain(
        string name, bool isSimulated, Timestamp start, Rules rules, params CompanyId[] founders)
    {
        ImmutableArray<Company> all = [.. founders.Order().Select(each => this[each])];
        GenesisDraft draft = new(
            name, [.. all.Select(each => each.Member())], rules, start, isSimulated);
        byte[] message = draft.SignedMessage();
        Genesis = new Genesis(draft, [.. all.Select(each => each.Identity.Sign(message))]);
        Invariant.Require(Genesis.IsValid(Ed25519.Verify), "the genesis is valid");
        State = LedgerState.FromGenesis(Genesis);
        Next = start.Plus(TimeSpan.FromSeconds(1));
        _term = LeaderTerm.AtGenesis(MemberSets.Of(State), start);
    }

    public Genesis Genesis { get; }

    public LedgerState State { get; private set; }

    /// <summary>Time of the block that is being filled.</summary>
    public Timestamp Next { get; private set; }

    public List<ConsensusMessage.Decided> Blocks { get; } = [];

    public List<AppliedBlock> Applied { get; } = [];

    /// <summary>How often the rules differed from the story. Each case is printed.</summary>
    public int Faults { get; private set; }

    public Company this[CompanyId id]
    {
        get
        {
            if (!_companies.TryGetValue(id, out Company? company))
            {
                _companies[id] = company = new Company(id);
            }

            return company;
        }
    }

    /// <summary>The next block has this time.</summary>
    public void At(string time) => At(Timestamp.Parse(time));

    public void At(Timestamp time)
    {
        Invariant.Require(_waiting.Count == 0, "a block's time is set before it is filled");
        Next = time;
    }

    /// <summary>Delays the next block.</summary>
    public void Skip(TimeSpan time) => At(Next.Plus(time));

    /// <summary>Into the next block, where the rules must accept it.</summary>
    public TransactionId Ok(CompanyId sender, Body body) => Add(Sign(sender, body), null);

    /// <summary>Into the next block, where the rules must refuse it with these words.</summary>
    public TransactionId No(CompanyId sender, Body body, string refusal) =>
        Add(Sign(sender, body), refusal);

    /// <summary>Adds a transaction that the rules must reject with this code.</summary>
    public void No(CompanyId sender, Body body, ReasonCode reason) =>
        _reasons[Ok(sender, body)] = reason;

    /// <summary>Makes a block with one transaction, which the rules must accept.</summary>
    public TransactionId Apply(CompanyId sender, Body body)
    {
        TransactionId id = Ok(sender, body);
        Seal();
        return id;
    }

    /// <summary>Adds transactions that share one signature.</summary>
    public void OkTogether(CompanyId sender, params Body[] bodies)
    {
        UnsignedTransaction[] all =
            [.. bodies.Select(body => new UnsignedTransaction(Sign(sender, body).Content))];
        foreach (SignedTransaction each in
            SignedTransaction.SignTogether(all, this[sender].Identity.Sign))
        {
            Add(each, null);
        }
    }

    /// <summary>Records a fault of the story unless the condition holds.</summary>
    public void Expect(bool condition, string what)
    {
        if (!condition)
        {
            Report($"{Genesis.Draft.Name}, after block {State.Height}: expected that {what}.");
        }
    }

    /// <summary>One that was signed elsewhere.</summary>
    /// <param name="transaction">The transaction.</param>
    /// <param name="refusal">Null: it must be accepted; beginning with '?': it may be.</param>
    public TransactionId Add(SignedTransaction transaction, string? refusal)
    {
        _waiting.Add((transaction, refusal));
        return transaction.Id;
    }

    public SignedTransaction Sign(
        CompanyId sender, Body body, int lane = 0, SignMessage? sign = null)
    {
        LaneId id = new(sender, lane);
        long number = _numbers.GetValueOrDefault(id) + 1;
        _numbers[id] = number;
        return Sign(sender, body, lane, number, Next.Plus(s_validity), sign);
    }

    public SignedTransaction Sign(
        CompanyId sender, Body body, int lane, long number, Timestamp validUntil, SignMessage? sign)
        => SignedTransaction.Sign(
            new Transaction(State.Network, sender, lane, number, validUntil, body),
            sign ?? this[sender].Identity.Sign);

    /// <summary>Makes the block and appends it; the next one comes a second later.</summary>
    public AppliedBlock Seal(params TimerWork[] parked)
    {
        MemberSet members = MemberSets.Of(State);
        CompanyId leader = members.Members[_term.StartIndex(members)].Company;
        AppliedBlock block = BlockExecution.Build(
            State,
            [.. _waiting.Select(each => each.Transaction)],
            Next,
            leader,
            _tip is null ? null : Certificate.Codec.Encode(_tip.Certificate),
            Ed25519.Verify,
            parked);
        CheckOutcomes(block);
        _tip = new BlockProof(Certify(block, members), null);
        Blocks.Add(_tip.With(Block.Codec.Encode(block.Block)));
        Applied.Add(block);
        State = block.After;
        Invariants.Check(State);
        Expect(!block.Entries.IsEmpty, "the block has an entry, as every decided block has");
        _term = _term.After(leader, State.Time, MemberSets.Of(State));
        _waiting.Clear();
        Next = State.Time.Plus(TimeSpan.FromSeconds(1));
        return block;
    }

    /// <summary>Makes blocks until no deadline is due.</summary>
    public void Drain()
    {
        while (State.NextDeadline <= State.Time)
        {
            Seal();
        }
    }

    public void Dispose()
    {
        foreach (Company company in _companies.Values)
        {
            company.Dispose();
        }
    }

    private void CheckOutcomes(AppliedBlock block)
    {
        Dictionary<TransactionId, Outcome> outcomes = [];
        foreach ((Entry entry, SignedTransaction? transaction)
            in block.Entries.Zip(block.Transactions))
        {
            if (transaction is not null)
            {
                outcomes[transaction.Id] = ((TransactionEntry)entry).Outcome;
            }
        }

        foreach ((SignedTransaction transaction, string? refusal) in _waiting)
        {
            Outcome? outcome = outcomes.GetValueOrDefault(transaction.Id);
            bool hasReason = _reasons.TryGetValue(transaction.Id, out ReasonCode reason);
            bool isRight = hasReason ? outcome?.Reason?.Code == reason
                : refusal is null
                ? outcome is { IsApplied: true }
                : (refusal[0] == '?' && outcome is { IsApplied: true })
                    || outcome?.Detail?.Contains(
                        refusal.TrimStart('?'), StringComparison.Ordinal) == true;
            if (!isRight)
            {
                Report(
                    $"{Genesis.Draft.Name}, block {block.Seal.Height} at {block.Seal.Time}: "
                    + $"{transaction.Content.Body.Kind} of {transaction.Content.Company} was "
                    + $"{outcome?.Detail ?? outcome?.Code.ToString() ?? "not admitted"}, "
                    + $"not '{(hasReason ? reason.ToString() : refusal ?? "applied")}'.");
            }
        }
    }

    private void Report(string fault)
    {
        Console.Error.WriteLine(fault);
        Faults++;
    }

    private Certificate Certify(AppliedBlock block, MemberSet members)
    {
        VoteContent content = new(VoteType.Accept, block.Seal.Height, 0, block.Digest);
        byte[] message = content.SignedBytes(State.Network, members.Hash);
        return new Certificate(
            content.Type, content.Height, 0, content.Digest,
            [
                .. members.Members.Take(members.Q).Select(each => new VoteSeal(
                    each.Company, this[each.Company].Voting.Sign(message))),
            ]);
    }
}
