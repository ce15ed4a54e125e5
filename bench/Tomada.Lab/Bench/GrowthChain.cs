using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Builds a network's chain with the ledger's own rules, without consensus. The signatures of
/// transactions are placeholders of the real size, because a year of real ones would take hours.
/// Members and votes have real signatures.
/// </summary>
internal abstract class GrowthChain : IDisposable
{
    protected const int HourMs = 3_600_000;

    // A block sorts every transaction that it is offered, so a long list is offered in batches.
    private const int BatchMax = 1_000;
    private static readonly Digest s_reference = Digest.Of([1]);

    private readonly long[] _numbers;
    private readonly Ed25519Key[] _others;
    private readonly NodeKeys _first;
    private readonly Action<AppliedBlock> _made;

    // A placeholder until a block is certified.
    private byte[] _certificate = [1];

    /// <param name="companies">The number of members.</param>
    /// <param name="first">The keys of the company whose node may store the chain.</param>
    /// <param name="start">When the network was created.</param>
    /// <param name="made">Receives each block.</param>
    /// <param name="rules">The rules, if not the default ones.</param>
    protected GrowthChain(
        int companies, NodeKeys first, Timestamp start, Action<AppliedBlock> made,
        Rules? rules = null)
    {
        (_first, _made, _numbers) = (first, made, new long[companies]);
        Ids = [.. Enumerable.Range(0, companies).Select(i => CompanyId.Parse($"br-{i:d3}"))];
        _others = [.. Enumerable.Range(1, 2 * (companies - 1))
            .Select(i => new Ed25519Key(Digest.Of(BitConverter.GetBytes(i)).ToArray()))];
        SignedMember[] founders =
        [
            first.SignedMember(Ids[0], "Company 0"),
            .. Enumerable.Range(1, companies - 1).Select(OtherFounder),
        ];
        GenesisDraft draft = new("growth", [.. founders], rules ?? Rules.Default, start, false);
        byte[] message = draft.SignedMessage();
        Genesis = new Genesis(
            draft,
            [
                first.SignIdentity(message),
                .. Enumerable.Range(1, companies - 1).Select(i => Identity(i).Sign(message)),
            ]);
        State = LedgerState.FromGenesis(Genesis);
    }

    public ImmutableArray<CompanyId> Ids { get; }

    public Genesis Genesis { get; }

    public LedgerState State { get; private set; }

    /// <summary>The newest block, or null before the first.</summary>
    public AppliedBlock? Newest { get; private set; }

    /// <summary>The company whose keys were given.</summary>
    public CompanyId First => Ids[0];

    /// <summary>Transactions that were decided.</summary>
    public long Transactions => _numbers.Sum();

    /// <summary>Signatures that the rules would have checked.</summary>
    public long SignatureChecks { get; private set; }

    /// <summary>The encoded size of all blocks.</summary>
    public long BlockBytes { get; private set; }

    /// <summary>Whether new transactions get real signatures, so that a node can replay them.
    /// </summary>
    public bool SignsTransactions { get; set; }

    protected static byte[] Signature { get; } = new byte[64];

    /// <summary>The proof that a quorum decided the newest block.</summary>
    /// <param name="block">The newest.</param>
    /// <param name="members">Who decided it.</param>
    public Certificate Certify(AppliedBlock block, MemberSet members)
    {
        VoteContent content = new(VoteType.Accept, block.Seal.Height, 0, block.Digest);
        byte[] message = content.SignedBytes(State.Network, members.Hash);
        Certificate certificate = new(
            content.Type, content.Height, 0, content.Digest,
            [
                .. Enumerable.Range(0, members.Q).Select(i => new VoteSeal(
                    Ids[i], i == 0 ? _first.SignVote(message) : Voter(i).Sign(message))),
            ]);
        _certificate = Certificate.Codec.Encode(certificate);
        return certificate;
    }

    public void Dispose()
    {
        foreach (Ed25519Key key in _others)
        {
            key.Dispose();
        }
    }

    private Ed25519Key Identity(int company) => _others[company - 1];

    private Ed25519Key Voter(int company) => _others[company - 1 + Ids.Length - 1];

    private SignedMember OtherFounder(int number)
    {
        MemberRecord member = new(
            Ids[number],
            $"Company {number}",
            Identity(number).Public,
            Voter(number).Public,
            Digest.Of([(byte)number]));
        return new SignedMember(member, Identity(number).Sign(member.SignedMessage()));
    }

    /// <summary>Closes the open period and pays it, at the end of an hour.</summary>
    public void Settle(long hour)
    {
        // The rules may have ended one themselves.
        Net();
        At(hour, 53, [(0, new ClosePeriod(State.Periods.Keys.Last()))]);
        Net();
        (int Period, Payment Payment)[] due =
        [
            .. State.Periods.Values.SelectMany(period => period.Payments
                .Where(payment => payment.State == PaymentState.Instructed)
                .Select(payment => (period.Number, payment))),
        ];
        At(hour, 54, due.Select(each => (
            Ids.IndexOf(each.Payment.From),
            (Body)new ReportPayment(each.Period, each.Payment.Number, s_reference))));
        At(hour, 55, due.Select(each => (
            Ids.IndexOf(each.Payment.To),
            (Body)new ConfirmPayment(each.Period, each.Payment.Number, s_reference))));
    }

    /// <summary>Each block nets a part, whether anybody sends something or not.</summary>
    private void Net()
    {
        while (State.Periods.Values.Any(period => period.State == PeriodState.CutOff))
        {
            Decide(State.Time.Plus(TimeSpan.FromMilliseconds(10)), []);
        }
    }

    protected void At(long hour, int minute, IEnumerable<(int Company, Body Body)> bodies)
    {
        Timestamp time = new((hour * HourMs) + (minute * 60_000));
        Append(time, bodies.Select(each => Sign(time, each.Company, each.Body)));
    }

    protected void Append(Timestamp time, IEnumerable<SignedTransaction> transactions)
    {
        foreach (SignedTransaction[] batch in transactions.Chunk(BatchMax))
        {
            SignedTransaction[] left = batch;
            while (left.Length > 0)
            {
                left = Decide(new Timestamp(Math.Max(time.UnixMs, State.Time.UnixMs + 1)), left);
            }
        }
    }

    /// <summary>Makes a block, and returns the transactions that did not fit.</summary>
    /// <param name="time">The block time.</param>
    /// <param name="all">The transactions.</param>
    /// <param name="pad">Writes synthetic rows. Such a block cannot be replayed.</param>
    protected SignedTransaction[] Decide(
        Timestamp time, SignedTransaction[] all, Action<Working>? pad = null)
    {
        Working state = new(State, time);
        pad?.Invoke(state);
        AppliedBlock block = BlockExecution.Run(
            state,
            new Ledger.BlockParts([]),
            all,
            Ids[0],
            State.Height == 0 ? null : _certificate,
            (_, _, _) => ++SignatureChecks > 0);
        (State, Newest) = (block.After, block);
        BlockBytes += Block.Codec.Encode(block.Block).Length;
        Outcome? refused = block.Entries.OfType<TransactionEntry>()
            .Select(entry => entry.Outcome).FirstOrDefault(outcome => !outcome.IsApplied);
        SignedTransaction[] left = [.. all.Except(block.Transactions.OfType<SignedTransaction>())];
        if (refused is not null || (left.Length > 0 && !block.IsFull))
        {
            throw UserException.Failed($"block {State.Height}: {refused?.Detail ?? "left out"}");
        }

        _made(block);
        return left;
    }

    protected SignedTransaction Sign(Timestamp time, int company, Body body) =>
        SignedTransaction.Sign(new Transaction(
            State.Network, Ids[company], 0, ++_numbers[company],
            time.Plus(TimeSpan.FromMinutes(5)), body), message => SignAs(company, message));

    protected byte[] SignAs(int company, ReadOnlySpan<byte> message) => company switch
    {
        _ when !SignsTransactions => Signature,
        0 => _first.SignIdentity(message.ToArray()),
        _ => Identity(company).Sign(message),
    };

    protected static PublicKey Key(int number) => new(Digest.Of(BitConverter.GetBytes(number)));
}
