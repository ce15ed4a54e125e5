using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>The network, and how much it withstands.</summary>
/// <param name="Id">Digest of the genesis.</param>
/// <param name="Name">The network's name.</param>
/// <param name="ProtocolVersion">Of the protocol between nodes.</param>
/// <param name="Height">Of the last applied block.</param>
/// <param name="TreeSize">Entries of the log.</param>
/// <param name="Members">Company ids, in order.</param>
/// <param name="N">Members.</param>
/// <param name="F">Liars tolerated.</param>
/// <param name="Q">Votes that decide.</param>
/// <param name="CrashesSurvived">n − q: members that may be down while blocks are still
/// decided.</param>
/// <param name="LiarsToFork">2q − n: liars needed before two blocks of one height can be
/// decided.</param>
/// <param name="Clock">The ledger's clock.</param>
/// <param name="Self">The company whose node answers.</param>
/// <param name="Checkpoint">The newest checkpoint, a signed note; absent before the first.</param>
/// <param name="BlocksFrom">The first block that this node keeps; 1 when it keeps all.</param>
public sealed record NetworkAnswer(
    Digest Id,
    string Name,
    int ProtocolVersion,
    long Height,
    long TreeSize,
    IEnumerable<CompanyId> Members,
    int N,
    int F,
    int Q,
    int CrashesSurvived,
    int LiarsToFork,
    ClockAnswer Clock,
    CompanyId Self,
    string? Checkpoint,
    long BlocksFrom);

/// <summary>The ledger's clock.</summary>
/// <param name="Now">Ledger time at this answer.</param>
/// <param name="Factor">Its speed against wall time, 1 or more.</param>
/// <param name="Simulated">Whether the genesis says so.</param>
public sealed record ClockAnswer(Timestamp Now, int Factor, bool Simulated);

/// <summary>How the node is.</summary>
/// <param name="Status">UP as long as the process answers; READY once it has read its whole
/// chain.</param>
public sealed record StatusAnswer(string Status);
