using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// A ledger with the most members and the widest rules, on which a case prepares its blocks. Only
/// the blocks that are measured have real signatures.
/// </summary>
internal sealed class BlockWorld
{
    public const int Members = LedgerLimits.MembersMax;
    public const long MinuteMs = 60_000;
    public const long HourMs = 60 * MinuteMs;
    public const long DayMs = 24 * HourMs;

    /// <summary>Transactions that are offered to a block at once during the set-up.</summary>
    private const int BatchMax = 500;

    private static readonly Timestamp s_founded = Timestamp.Parse("2026-11-01T00:00:00Z");
    private static readonly SignMessage s_unsigned = static _ => new byte[64];

    /// <summary>The identity keys of the members, and the key of all charging stations.</summary>
    private static readonly Ed25519Key[] s_keys =
        [.. Enumerable.Range(0, Members + 1).Select(i => new Ed25519Key(Hash(i).ToArray()))];

    private long _number;

    public BlockWorld()
    {
        Rules rules = Rules.Default with
        {
            DecisionMaxMs = HourMs,
            HorizonMs = 366 * DayMs,
            SessionGraceMs = 30 * DayMs,
            CreditLimit = ClearingLimits.DebtMax,
            PaymentMs = DayMs,
        };
        ImmutableArray<SignedMember> founders = [.. Enumerable.Range(0, Members).Select(Member)];
        State = LedgerState.FromGenesis(new Genesis(
            new GenesisDraft("blocks", founders, rules, s_founded, false),
            [.. founders.Select(each => each.Signature)]));
    }

    /// <summary>Continues from another world without changing it.</summary>
    public BlockWorld(BlockWorld other) => (State, _number) = (other.State, other._number);

    public static Ed25519Key Station => s_keys[Members];

    public LedgerState State { get; private set; }

    /// <summary>The blocks to measure, each with the state before it.</summary>
    public List<(LedgerState Parent, AppliedBlock Block)> Watched { get; } = [];

    public static CompanyId Company(int number) => CompanyId.Parse($"br-{number:d3}");

    public static byte[] SignAs(int member, byte[] message) => s_keys[member].Sign(message);

    public static Digest Hash(long number) => Digest.Of(BitConverter.GetBytes(number));

    /// <summary>Returns the time that is so long after genesis.</summary>
    public static Timestamp At(long ms) => new(s_founded.UnixMs + ms);

    /// <summary>Returns a founder, or a candidate if the number is beyond the founders.</summary>
    public static SignedMember Member(int number) => new(
        new MemberRecord(
            Company(number),
            $"Company {number}",
            number < Members ? s_keys[number].Public : new PublicKey(Hash(-number)),
            new PublicKey(Hash(1_000 + number)),
            Hash(number)),
        s_unsigned([]));

    /// <summary>Applies transactions in as many blocks as they need, and returns their IDs.
    /// </summary>
    public TripId[] Send(IEnumerable<(int Sender, Body Body)> bodies, bool mayBeRejected = false)
    {
        SignedTransaction[] all =
            [.. bodies.Select(each => SignedTransaction.Sign(Number(each, 0), s_unsigned))];
        foreach (SignedTransaction[] batch in all.Chunk(BatchMax))
        {
            for (SignedTransaction[] left = batch; left.Length > 0;)
            {
                AppliedBlock block = Build(left, 1);
                Outcome? rejected = block.Entries.OfType<TransactionEntry>()
                    .Select(entry => entry.Outcome).FirstOrDefault(each => !each.IsApplied);
                Invariant.Require(
                    mayBeRejected || rejected is null, $"the set-up is valid: {rejected?.Detail}");
                Invariant.Require(!block.IsEmpty, "the set-up enters a block");
                left = [.. left.Except(block.Transactions.OfType<SignedTransaction>())];
            }
        }

        return [.. all.Select(each => new TripId(each.Id.Digest))];
    }

    /// <summary>Advances the clock and acts on every deadline that is due then.</summary>
    public void Pass(long ms)
    {
        Build([], ms);
        while (State.NextDeadline <= State.Time)
        {
            Build([], 1);
        }
    }

    /// <summary>
    /// Makes a block to measure from as many transactions as fit. Those of member 0 come first, so
    /// it can use the shared steps and leave the reserved ones to the others.
    /// </summary>
    public void Watch(
        IEnumerable<(int Sender, Body Body)> bodies, long afterMs = 1, bool signsTogether = false)
    {
        List<SignedTransaction> all = [];
        foreach (var sent in bodies.GroupBy(each => each.Sender))
        {
            UnsignedTransaction[] own = [.. sent.Select(each => InOrder(each, afterMs))];
            SignMessage sign = s_keys[sent.Key].Sign;
            all.AddRange(signsTogether
                ? SignedTransaction.SignTogether(own, sign)
                : own.Select(each => SignedTransaction.Sign(each, sign)));
        }

        Watched.Add((State, Build(all, afterMs)));
    }

    /// <summary>Writes background rows that would take too long to make by transactions.</summary>
    public void Load(Action<Working> write)
    {
        Working rows = new(State, State.Time);
        write(rows);
        RetiringIndex.Update(rows);
        Footprints.Update(rows);
        OverviewIndexes.Update(rows);
        (StateRows all, Transparency.StateTree tree) = rows.Finish();
        State = State.With(all, tree);
    }

    // A block is ordered by ID, and a sender can try IDs until one suits it.
    private UnsignedTransaction InOrder((int Sender, Body Body) sent, long afterMs)
    {
        UnsignedTransaction transaction;
        do
        {
            transaction = Number(sent, afterMs);
        }
        while ((transaction.Id.Digest.ToArray()[0] < 128) != (sent.Sender == 0));

        return transaction;
    }

    private UnsignedTransaction Number((int Sender, Body Body) sent, long afterMs)
    {
        int lane = (int)(++_number / LedgerLimits.LaneWindow % LedgerLimits.LaneMax);
        Timestamp validUntil = new(State.Time.UnixMs + afterMs + MinuteMs);
        return new UnsignedTransaction(new Transaction(
            State.Network, Company(sent.Sender), lane, _number, validUntil, sent.Body));
    }

    private AppliedBlock Build(IReadOnlyList<SignedTransaction> transactions, long afterMs)
    {
        AppliedBlock block = BlockExecution.Build(
            State, transactions, new Timestamp(State.Time.UnixMs + afterMs), Company(Members - 1),
            State.Height == 0 ? null : [1], static (_, _, _) => true);
        State = block.After;
        return block;
    }
}
