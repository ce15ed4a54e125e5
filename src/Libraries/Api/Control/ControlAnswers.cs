using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>The state of the node.</summary>
/// <param name="Company">This node's company.</param>
/// <param name="Phase">FOUNDING, MUST_JOIN, JOINING or RUNNING.</param>
/// <param name="Candidates">Before the network is formed, the other companies that are
/// connected.</param>
/// <param name="Network">The network ID; empty before the network is formed.</param>
/// <param name="Height">The height of the latest block.</param>
/// <param name="Tip">The hash of the latest block.</param>
/// <param name="StateRoot">The root hash of the ledger state.</param>
/// <param name="ClockFactor">The speed of the ledger clock; 1 is real time.</param>
/// <param name="LedgerNow">The time on the ledger clock.</param>
/// <param name="Members">The members of the network.</param>
/// <param name="Reachable">The companies that this node is connected to.</param>
/// <param name="Pending">The number of transactions that wait for a block.</param>
/// <param name="Counters">Counters since the process started, keyed by "name tag=value".</param>
public sealed record StatusAnswer(
    string Company,
    string Phase,
    string[] Candidates,
    string Network,
    long Height,
    string Tip,
    string StateRoot,
    int ClockFactor,
    string LedgerNow,
    string[] Members,
    string[] Reachable,
    int Pending,
    SortedDictionary<string, long> Counters)
{
    /// <summary>Members that are proven to have signed conflicting messages.</summary>
    public string[] Guilty { get; init; } = [];

    /// <summary>Why this node does not vote; empty if it votes or is not a member.</summary>
    public string NotVoting { get; init; } = "";

    /// <summary>
    /// The latest block that other members are known to have. It exceeds `height` while this node
    /// catches up.
    /// </summary>
    public long NetworkHeight { get; init; }

    /// <summary>Ledger rules that failed recently, and parked work; empty if all is well.</summary>
    public string[] Problems { get; set; } = [];

    /// <summary>Every problem that the health checks find, the critical ones first.</summary>
    public HealthProblemAnswer[] Health { get; set; } = [];
}

/// <summary>A charging station of this company.</summary>
/// <param name="Id">Its device ID.</param>
/// <param name="Online">Whether it is connected.</param>
/// <param name="Evses">Its EVSEs.</param>
public sealed record StationAnswer(string Id, bool Online, StationEvseAnswer[] Evses);

/// <summary>The live state of an EVSE.</summary>
/// <param name="Uid">Its ID without the company.</param>
/// <param name="Status">Its OCPI status, such as AVAILABLE.</param>
/// <param name="Reservation">The leg that currently reserves it, if any.</param>
/// <param name="Acknowledged">The reserved legs that its charging station has acknowledged.</param>
public sealed record StationEvseAnswer(
    string Uid,
    string Status,
    string? Reservation,
    string[] Acknowledged);

/// <summary>The result of a submitted transaction.</summary>
/// <param name="Id">The transaction ID.</param>
/// <param name="End">How the wait ended; `Decided` if the transaction is in a block.</param>
/// <param name="Outcome">`Applied` or a rejection code; null if the transaction is in no
/// block.</param>
/// <param name="Height">The block that contains it.</param>
/// <param name="Index">Its index in the log.</param>
/// <param name="Explanation">The result in English.</param>
/// <param name="Detail">Why it was not applied, in the language of `Accept-Language`.</param>
public sealed record SubmitAnswer(
    string Id,
    string End,
    string? Outcome,
    long Height,
    long Index,
    string Explanation,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Detail = null);

/// <summary>A device's new credential.</summary>
/// <param name="Kind">`car` or `station`.</param>
/// <param name="Id">The device ID.</param>
/// <param name="Secret">The MQTT password or enrollment token. It is returned only once.</param>
public sealed record EnrolAnswer(string Kind, string Id, string Secret);

/// <summary>A device's credential, without its secret.</summary>
/// <param name="Kind">`car` or `station`.</param>
/// <param name="Id">The device ID.</param>
/// <param name="Credential">SECRET, CERTIFICATE or TOKEN.</param>
/// <param name="Until">When a token expires; null for other credentials.</param>
public sealed record DeviceAnswer(string Kind, string Id, string Credential, string? Until);

/// <summary>The network's companies and open membership changes.</summary>
/// <param name="Phase">FOUNDING, MUST_JOIN, JOINING or RUNNING.</param>
/// <param name="Self">This node's company.</param>
/// <param name="Members">The companies that vote.</param>
/// <param name="Parties">Former and suspended members.</param>
/// <param name="Candidates">Connected companies that are not on the ledger.</param>
/// <param name="Proposals">Open membership changes, oldest first.</param>
public sealed record NetworkAnswer(
    string Phase,
    string Self,
    string[] Members,
    PartyAnswer[] Parties,
    CandidateAnswer[] Candidates,
    ProposalAnswer[] Proposals)
{
    /// <summary>What the node is waiting for; empty once it has entered the network.</summary>
    public string Founding { get; init; } = "";

    /// <summary>The messages of the failed health checks that concern members, clocks and the
    /// quorum.</summary>
    public string[] Troubles { get; init; } = [];

    /// <summary>Each company's name, keyed by its ID.</summary>
    public SortedDictionary<string, string> Names { get; init; } = [];

    /// <summary>The edition of the ledger rules; null before the network is formed.</summary>
    public UpgradeAnswer? Upgrade { get; init; }

    /// <summary>The public part of this company's recovery key; null if none is in force.</summary>
    public string? RecoveryKey { get; init; }

    /// <summary>This company's public identity key, which members compare before they admit it.
    /// </summary>
    public string IdentityKey { get; init; } = "";
}

/// <summary>What a new member needs.</summary>
/// <param name="Text">The invitation. It holds no secret.</param>
/// <param name="Code">The secret invitation code; null if the node stores only its hash.</param>
/// <param name="IsReachable">Whether the invitation has an address that another machine could
/// reach.</param>
public sealed record NetworkInvitationAnswer(string Text, string? Code, bool IsReachable);

/// <summary>A company that no longer votes.</summary>
/// <param name="Company">Its ID.</param>
/// <param name="Status">Its membership status.</param>
/// <param name="Since">When it got that status.</param>
/// <param name="Open">Whether it still has open obligations.</param>
public sealed record PartyAnswer(string Company, string Status, string Since, bool Open);

/// <summary>A connected company that is not a member.</summary>
/// <param name="Company">Its ID.</param>
/// <param name="Name">Its name.</param>
/// <param name="IdentityKey">Its public identity key. Verify it before you approve the
/// company.</param>
public sealed record CandidateAnswer(string Company, string Name, string IdentityKey);

/// <summary>An open membership change.</summary>
/// <param name="Id">The proposal ID.</param>
/// <param name="Kind">Admit, Suspend, Remove, Replace, Depart, Rotate or ReplaceKeys.</param>
/// <param name="Leaving">The company that leaves, if any.</param>
/// <param name="Joining">The company that joins, if any.</param>
/// <param name="JoiningIdentity">The identity key of the company that joins.</param>
/// <param name="ProposedBy">The member that proposed it.</param>
/// <param name="ProposedAt">When it was proposed. It expires seven days later.</param>
/// <param name="Votes">The members whose votes count now.</param>
/// <param name="VotesNeeded">The quorum; 0 if the change needs no vote.</param>
/// <param name="Approved">Whether it has enough votes.</param>
/// <param name="Ready">The members after the change that have reported ready.</param>
/// <param name="ReadyNeeded">How many of them must be ready.</param>
/// <param name="Awaited">The members after the change that have not reported ready.</param>
public sealed record ProposalAnswer(
    string Id,
    string Kind,
    string? Leaving,
    string? Joining,
    string? JoiningIdentity,
    string ProposedBy,
    string ProposedAt,
    string[] Votes,
    int VotesNeeded,
    bool Approved,
    string[] Ready,
    int ReadyNeeded,
    string[] Awaited)
{
    /// <summary>The company whose keys change; null for other changes.</summary>
    public string? KeysOf { get; init; }

    /// <summary>The key that changes: identity, voting, tls, recovery or all.</summary>
    public string? KeyKind { get; init; }

    /// <summary>The new public key. If all keys change, it is the identity key.</summary>
    public string? NewKey { get; init; }

    /// <summary>When an announced key takes effect; null for changes without a delay.</summary>
    public string? NotBefore { get; init; }
}

/// <summary>A response that consists of one text.</summary>
/// <param name="Text">The text.</param>
public sealed record TextAnswer(string Text);

/// <summary>The result of verifying every stored block.</summary>
/// <param name="Height">The last block that was verified.</param>
/// <param name="Faults">The faults, lowest block first; empty if there are none.</param>
/// <param name="From">The first block that the node keeps.</param>
public sealed record ChainAnswer(long Height, ChainFault[] Faults, long From = 1);

/// <summary>A fault in a stored block.</summary>
/// <param name="Height">The block.</param>
/// <param name="Entry">The log index of the faulty entry; null if the fault is not in one
/// entry.</param>
/// <param name="What">The fault in English.</param>
public sealed record ChainFault(long Height, long? Entry, string What);

/// <summary>The progress of the latest verification of the stored blocks.</summary>
/// <param name="Checked">The blocks verified so far; 0 before the first verification.</param>
/// <param name="Height">The height of the latest block.</param>
public sealed record ChainProgressAnswer(long Checked, long Height);

/// <summary>An error, as RFC 9457 problem details.</summary>
/// <param name="Type">A link to the definition of the status code.</param>
/// <param name="Title">The name of the status code.</param>
/// <param name="Status">The HTTP status code.</param>
/// <param name="Detail">What failed and what to do. The wording may change between
/// releases.</param>
public sealed record ControlProblemAnswer(string Type, string Title, int Status, string Detail);
