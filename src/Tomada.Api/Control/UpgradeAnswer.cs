using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>Which edition of the ledger's rules the network follows, and who could follow the
/// next.</summary>
/// <param name="Edition">The one in force.</param>
/// <param name="From">The first block that follows it, when this node saw it raised.</param>
/// <param name="Next">The one that can be voted for; null when this program knows none
/// later.</param>
/// <param name="Members">Every member's program.</param>
/// <param name="Votes">Members that have voted for the next one.</param>
/// <param name="VotesNeeded">A quorum.</param>
public sealed record UpgradeAnswer(
    int Edition,
    long? From,
    int? Next,
    MemberProgramAnswer[] Members,
    string[] Votes,
    int VotesNeeded)
{
    /// <summary>Who could not follow the next edition, or was not heard.</summary>
    [JsonIgnore]
    public IEnumerable<MemberProgramAnswer> LeftBehind => Members.Where(each => !each.Ready);
}

/// <summary>What a member's program can do.</summary>
/// <param name="Company">The member.</param>
/// <param name="Edition">The newest edition that it follows; null when it was not heard since this
/// node started.</param>
/// <param name="Version">Its program's version; empty when it says none.</param>
/// <param name="Connected">Whether it is connected now.</param>
/// <param name="At">Since when it is connected, or when that ended; null for this node
/// itself.</param>
/// <param name="Ready">Whether it could follow the next edition.</param>
public sealed record MemberProgramAnswer(
    string Company, int? Edition, string Version, bool Connected, DateTimeOffset? At, bool Ready);
