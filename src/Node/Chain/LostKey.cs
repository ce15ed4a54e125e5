using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Retires a voting key whose votes are missing from the database. The key never signs again, even
/// after a restart, and the node asks the ledger to accept a new one.
/// </summary>
internal sealed partial class LostKey
{
    private const string MetaKey = "lost-voting-key";

    /// <summary>
    /// Consecutive checks that must find an unknown voting key on the ledger. A node that is still
    /// catching up briefly sees old keys.
    /// </summary>
    private const int UnknownLooks = 5;

    /// <summary>The most retired keys that are remembered. One loss retires up to three.</summary>
    private const int RememberedMax = 16;

    private const int KeyBytes = 32;

    private static readonly TimeSpan s_look = TimeSpan.FromSeconds(1);
    private readonly NodeStore _store;
    private readonly NodeKeys _keys;
    private readonly ILogger _logger;
    private volatile byte[][] _lost;

    /// <summary>The status is served before <see cref="ReadVotes"/> has retired the key.</summary>
    private volatile bool _willRetire;

    public LostKey(NodeStore store, NodeKeys keys, ILogger logger)
    {
        _store = store;
        _keys = keys;
        _logger = logger;
        _lost = [.. (store.ReadMeta(MetaKey) ?? []).Chunk(KeyBytes)];
        _willRetire = store.ReadMeta(Salvage.VotesLostKey) is not null;
    }

    /// <summary>
    /// Returns the signer for one of the company's voting keys, unless it is retired.
    /// </summary>
    public SignMessage? SignerOf(PublicKey key) => IsLost(key) ? null : _keys.SignerOf(key);

    /// <summary>
    /// Reads the votes above a state's height. A damaged vote counts as forgotten, so the key is
    /// retired before anything else is signed.
    /// </summary>
    /// <param name="state">The state at which the node starts.</param>
    /// <param name="self">Whose votes they are.</param>
    public IReadOnlyList<VoteRecord> ReadVotes(LedgerState state, CompanyId self)
    {
        IReadOnlyList<VoteRecord> votes =
            _store.ReadSoundVotes(state.Height + 1, out IReadOnlyList<VoteRecord> damaged);
        // The database was malformed or restored, so an unknown number of votes is lost.
        bool areLost = _store.ReadMeta(Salvage.VotesLostKey) is not null;
        if (!areLost && damaged.Count == 0)
        {
            _willRetire = false;
            return votes;
        }

        // The lost blocks may have admitted the company or made a newer key valid, so any key in
        // keys/ may have voted.
        PublicKey[] named =
            state.Members.TryGetValue(self, out MemberRecord? member) ? [member.VotingKey] : [];
        _keys.DiscardNextVotingKey();
        _store.Write(new StoreBatch
        {
            Meta = [Retire([.. named, .. _keys.StoredVotingKeys()])],
            Also = connection =>
            {
                VoteRows.Remove(connection, damaged);
                MetaRows.Remove(connection, Salvage.VotesLostKey);
            },
        });
        _willRetire = false;
        if (areLost)
        {
            LogSetAside(_logger);
        }
        else
        {
            LogDamaged(_logger, damaged.Count, damaged[0].Height);
        }

        return votes;
    }

    /// <summary>
    /// Returns the record that retires the key, to be written together with these outputs.
    /// </summary>
    public MetaRecord? Keep(IEnumerable<ReplicatorOutput> outputs)
    {
        LostVote? lost = outputs.Select(each => each.Lost).LastOrDefault(each => each is not null);
        if (lost is null)
        {
            return null;
        }

        LogLost(_logger, lost.ShownBy, lost.Vote.Type, lost.Vote.Height);
        return Retire([lost.Key]);
    }

    /// <summary>Explains why the node does not vote; empty if its voting key is usable.</summary>
    public string WhyNotVoting(LedgerClient desk) => desk.WhyPaused is { } paused ? paused
        : _willRetire || IsNamed(desk)
            ? "the database lacks votes that this node signed; it will vote again when the ledger "
                + "has accepted a new voting key"
        : IsUnknown(desk)
            ? "the voting key on the ledger is not in keys/; this node is requesting a new one"
            : "";

    /// <summary>Creates the worker that requests a new key until the ledger has replaced the
    /// retired one.</summary>
    /// <param name="desk">The ledger.</param>
    /// <param name="networkHeight">The newest block that an honest member has.</param>
    /// <param name="wall">The wall clock.</param>
    public Worker CreateWorker(LedgerClient desk, Func<long> networkHeight, TimeProvider wall)
    {
        int unknown = 0;
        return Worker.Every("lost key", s_look, async stop =>
        {
            // A restored directory can be older than the key on the ledger.
            unknown = IsUnknown(desk) && desk.State.Height >= networkHeight() ? unknown + 1 : 0;
            if ((IsNamed(desk) || unknown >= UnknownLooks) && desk.WhyPaused is null)
            {
                RotateKey body = new(
                    _keys.Prepare(KeyKind.Voting, desk.State.Network, desk.Self, wall));
                string outcome = (await desk.SubmitAsync(body, stop)).Explain();
                LogAsked(_logger, outcome);
            }
        });
    }

    /// <summary>
    /// Returns whether the ledger still has the retired key, so that this node cannot vote.
    /// </summary>
    public bool IsNamed(LedgerClient desk) =>
        desk.State.Members.TryGetValue(desk.Self, out MemberRecord? member)
        && IsLost(member.VotingKey);

    /// <summary>
    /// Returns whether admitting this candidate would stop the network. Two members need both
    /// votes, so they could never replace its retired key.
    /// </summary>
    public bool WouldStopNetwork(LedgerState state) =>
        state.Members.Count == 1 && IsLost(_keys.VotingKey);

    // Without the current identity key, the ledger would reject every request.
    private bool IsUnknown(LedgerClient desk) =>
        desk.State.Members.TryGetValue(desk.Self, out MemberRecord? member)
        && member.IdentityKey == _keys.IdentityKey
        && _keys.SignerOf(member.VotingKey) is null;

    private bool IsLost(PublicKey key) =>
        _lost.Any(lost => key.ToArray().AsSpan().SequenceEqual(lost));

    private MetaRecord Retire(IEnumerable<PublicKey> keys)
    {
        IEnumerable<byte[]> added =
            keys.Distinct().Where(key => !IsLost(key)).Select(key => key.ToArray());
        _lost = [.. _lost.Concat(added).TakeLast(RememberedMax)];
        return new MetaRecord(MetaKey, [.. _lost.SelectMany(key => key)]);
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{ShownBy} has a vote from this node ({Type} at height {Height}) that is missing "
            + "from node.db. The database was lost or restored from a backup. The voting key is "
            + "retired, and this node is requesting a new one.")]
    private static partial void LogLost(
        ILogger logger, CompanyId shownBy, VoteType type, long height);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{Count} stored votes from height {Height} on do not match their checksums. The "
            + "voting key is retired, and this node is requesting a new one.")]
    private static partial void LogDamaged(ILogger logger, int count, long height);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "node.db was restored or repaired, so it may lack votes. The voting key is "
            + "retired, and this node is requesting a new one.")]
    private static partial void LogSetAside(ILogger logger);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Requested a new voting key: {Outcome}")]
    private static partial void LogAsked(ILogger logger, string outcome);
}
