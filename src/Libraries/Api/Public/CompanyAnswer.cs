using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A company's membership status.</summary>
public enum CompanyStatus
{
    Member = 0,
    Left = PartyStatus.Left,
    Suspended = PartyStatus.Suspended,
    Removed = PartyStatus.Removed,
    Replaced = PartyStatus.Replaced,
}

/// <summary>A current or former member.</summary>
/// <param name="Id">The company id, in the form cc-ppp.</param>
/// <param name="Name">The name that the company chose.</param>
/// <param name="IdentityKey">The public key that identifies the company and signs its
/// transactions.</param>
/// <param name="VotingKey">The public key that signs its consensus votes.</param>
/// <param name="TlsKeyHash">The hash of the TLS key that its node presents to other nodes.</param>
/// <param name="Locations">The number of its locations that are not retired.</param>
/// <param name="Evses">The number of its EVSEs that are not retired.</param>
/// <param name="Member">False if the company has left.</param>
/// <param name="Status">Its membership status.</param>
/// <param name="Since">When it left. Absent for a member.</param>
/// <param name="Open">Whether it still has an unfinished leg or a balance. Absent for a
/// member.</param>
/// <param name="LegsAccepted">The number of legs that it has accepted as CPO since the
/// genesis.</param>
/// <param name="LegsRefused">The number of legs that it has rejected as CPO since the
/// genesis.</param>
/// <param name="LegsCountedFrom">The first block that those two counts cover. Present only while
/// the node rebuilds its history index.</param>
/// <param name="Conduct">Its reliability in the last 30 days of ledger time.</param>
/// <param name="Page">The public address of its web apps and of this API, such as
/// https://aratu.example. Absent if it has not published one.</param>
/// <param name="RecoveryKey">The public key that can replace its other keys without a vote. Absent
/// if it has none.</param>
/// <param name="CountsWithheld">True if the audit is restricted and the request has no valid reader
/// token. The counts of legs and the reliability are then zero. Otherwise absent.</param>
public sealed record CompanyAnswer(
    CompanyId Id,
    string Name,
    PublicKey IdentityKey,
    PublicKey VotingKey,
    Digest TlsKeyHash,
    int Locations,
    int Evses,
    bool Member,
    CompanyStatus Status,
    Timestamp? Since,
    bool? Open,
    long LegsAccepted,
    long LegsRefused,
    long? LegsCountedFrom,
    ConductAnswer Conduct,
    string? Page,
    PublicKey? RecoveryKey = null,
    bool? CountsWithheld = null);

/// <summary>A company's reliability, as counted by the ledger.</summary>
/// <param name="Accepted">Legs that it accepted as CPO.</param>
/// <param name="Refused">Legs that it rejected as CPO.</param>
/// <param name="Silent">Legs that it did not respond to in time as CPO.</param>
/// <param name="Served">Confirmed legs at its EVSEs on which a car charged.</param>
/// <param name="Broken">Confirmed legs at its EVSEs that it failed to honor.</param>
/// <param name="Trips">Confirmed trips of its own drivers.</param>
/// <param name="Used">Legs on which its drivers charged.</param>
/// <param name="Unused">Legs for which its drivers did not show up.</param>
/// <param name="Emergencies">Trips of its drivers that had emergency priority.</param>
/// <param name="FailedDisputes">Its disputes that it withdrew or lost. They are counted from
/// edition 4 on.</param>
public sealed record ConductAnswer(
    long Accepted,
    long Refused,
    long Silent,
    long Served,
    long Broken,
    long Trips,
    long Used,
    long Unused,
    long Emergencies,
    long FailedDisputes = 0)
{
    public static ConductAnswer Of(Conduct conduct) => new(
        conduct.Accepted, conduct.Refused, conduct.Silent, conduct.Served, conduct.Broken,
        conduct.Trips, conduct.Used, conduct.Unused, conduct.Emergencies,
        conduct.FailedDisputes ?? 0);
}

/// <summary>A pending membership change.</summary>
/// <param name="Id">The proposal id.</param>
/// <param name="Kind">Admit, Suspend, Remove, Replace, Depart, Rotate or ReplaceKeys.</param>
/// <param name="Leaving">The company that leaves, or null.</param>
/// <param name="Joining">The company that joins, or null.</param>
/// <param name="Change">The change, as it appears in the transaction.</param>
/// <param name="ProposedBy">The company that first proposed it.</param>
/// <param name="ProposedAt">When it was proposed.</param>
/// <param name="Approved">Whether it has enough votes.</param>
/// <param name="VotesNeeded">The number of votes that it needs. 0 if it needs no vote.</param>
/// <param name="Votes">The members whose votes currently count.</param>
/// <param name="ReadyNeeded">How many members of the new membership must report that they are
/// ready.</param>
/// <param name="Ready">The members that are ready.</param>
/// <param name="Awaited">The members that are not ready yet.</param>
/// <param name="NotBefore">When an announced identity key or recovery key takes effect. Absent for
/// other changes.</param>
public sealed record ProposalAnswer(
    Digest Id,
    string Kind,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Leaving,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Joining,
    LedgerRecord<MemberChange> Change,
    CompanyId ProposedBy,
    Timestamp ProposedAt,
    bool Approved,
    int VotesNeeded,
    string[] Votes,
    int ReadyNeeded,
    string[] Ready,
    string[] Awaited,
    Timestamp? NotBefore = null);
