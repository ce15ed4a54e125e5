using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>The edition of the ledger rules, and which members support the next one.</summary>
/// <param name="Edition">The edition in force.</param>
/// <param name="From">The first block of that edition, if this node observed the change.</param>
/// <param name="Next">The edition that members can vote for; null if this node's version has no
/// later one.</param>
/// <param name="Members">Each member's software version.</param>
/// <param name="Votes">The members that have voted for the next edition.</param>
/// <param name="VotesNeeded">The quorum.</param>
public sealed record UpgradeAnswer(
    int Edition,
    long? From,
    int? Next,
    MemberProgramAnswer[] Members,
    string[] Votes,
    int VotesNeeded)
{
    /// <summary>The members that are not known to support the next edition.</summary>
    [JsonIgnore]
    public IEnumerable<MemberProgramAnswer> LeftBehind => Members.Where(each => !each.Ready);
}

/// <summary>A member's software version.</summary>
/// <param name="Company">The member.</param>
/// <param name="Edition">The latest edition that it supports; null if it has not connected since
/// this node started.</param>
/// <param name="Version">Its version; empty if it reports none.</param>
/// <param name="Connected">Whether it is connected now.</param>
/// <param name="At">When it connected or disconnected; null for this node.</param>
/// <param name="Ready">Whether it supports the next edition.</param>
public sealed record MemberProgramAnswer(
    string Company,
    int? Edition,
    string Version,
    bool Connected,
    DateTimeOffset? At,
    bool Ready);
