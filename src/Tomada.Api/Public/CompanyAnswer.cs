using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>What a company is to the network.</summary>
public enum CompanyStatus
{
    Member = 0,
    Left = PartyStatus.Left,
    Suspended = PartyStatus.Suspended,
    Removed = PartyStatus.Removed,
    Replaced = PartyStatus.Replaced,
}

/// <summary>A company that is or was a member.</summary>
/// <param name="Id">As cc-ppp.</param>
/// <param name="Name">As it calls itself.</param>
/// <param name="IdentityKey">Names the company and signs for it.</param>
/// <param name="VotingKey">Signs its votes.</param>
/// <param name="TlsKeyHash">Of the key that its node shows other nodes.</param>
/// <param name="Locations">How many it has that are not retired.</param>
/// <param name="Evses">How many it has that are not retired.</param>
/// <param name="Member">False after it left.</param>
/// <param name="Status">What it is.</param>
/// <param name="Since">When it left; absent of a member.</param>
/// <param name="Open">Whether a leg or a balance of it has not come to its end; absent of a
/// member.</param>
/// <param name="LegsAccepted">Its answers as an owner, since genesis.</param>
/// <param name="LegsRefused">The same.</param>
/// <param name="LegsCountedFrom">The block that the two counts begin at, while the node makes the
/// index of its history again.</param>
/// <param name="Conduct">How it kept its word in the last 30 days of the ledger.</param>
/// <param name="Page">Where people open its pages, as https://aratu.example: there its node serves
/// this API too. Absent when it has not said so.</param>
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
    string? Page);

/// <summary>How a company kept its word, as the ledger counts it.</summary>
/// <param name="Accepted">Legs at its EVSEs that it accepted.</param>
/// <param name="Refused">Legs there that it refused.</param>
/// <param name="Silent">Legs there that it did not answer in time.</param>
/// <param name="Served">Promised legs there at which a car charged.</param>
/// <param name="Broken">Promised legs there that it did not keep.</param>
/// <param name="Trips">Trips of its own drivers that were confirmed.</param>
/// <param name="Used">Legs of theirs at which they charged.</param>
/// <param name="Unused">Legs of theirs to which nobody came.</param>
/// <param name="Emergencies">Trips of theirs that went before all others.</param>
public sealed record ConductAnswer(
    long Accepted,
    long Refused,
    long Silent,
    long Served,
    long Broken,
    long Trips,
    long Used,
    long Unused,
    long Emergencies)
{
    public static ConductAnswer Of(Conduct conduct) => new(
        conduct.Accepted, conduct.Refused, conduct.Silent, conduct.Served, conduct.Broken,
        conduct.Trips, conduct.Used, conduct.Unused, conduct.Emergencies);
}

/// <summary>A change of the members that has neither taken effect nor ended.</summary>
/// <param name="Id">The change's id.</param>
/// <param name="Kind">Admit, Suspend, Remove, Replace, Depart or Rotate.</param>
/// <param name="Leaving">Who goes; null when nobody does.</param>
/// <param name="Joining">Who comes; null when nobody does.</param>
/// <param name="Change">As in its transaction.</param>
/// <param name="ProposedBy">Who asked first.</param>
/// <param name="ProposedAt">When.</param>
/// <param name="Approved">Whether enough stand behind it.</param>
/// <param name="VotesNeeded">A quorum; 0 when nobody votes on it.</param>
/// <param name="Votes">Members whose votes count now.</param>
/// <param name="ReadyNeeded">How many of the members after the change must be ready.</param>
/// <param name="Ready">Who of them is.</param>
/// <param name="Awaited">Who of them is not.</param>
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
    string[] Awaited);
