using System.Text.Json;
using System.Text.Json.Serialization;

namespace Tomada.Node.Standby;

/// <summary>The role of one of the two data directories of a company with a standby.</summary>
public enum PairRole
{
    /// <summary>It votes, signs and serves the company's devices.</summary>
    [JsonStringEnumMemberName("active")]
    Active = 1,

    /// <summary>It follows the chain and copies the active node's local events.</summary>
    [JsonStringEnumMemberName("standby")]
    Standby = 2,

    /// <summary>It has stopped for a handover, and keeps its data until that is complete.</summary>
    [JsonStringEnumMemberName("released")]
    Released = 3,
}

/// <summary>The state of one node of a pair.</summary>
/// <param name="Role">Its role.</param>
/// <param name="Process">A random ID, by which a node notices that it is its own partner.</param>
/// <param name="Generation">See <see cref="RoleFile.Generation"/>.</param>
/// <param name="Ticket">See <see cref="RoleFile.Ticket"/>.</param>
/// <param name="Version">The version of its program.</param>
/// <param name="Height">Its newest block; null while it is not serving.</param>
/// <param name="DataUntil">The standby has every local change before this time.</param>
/// <param name="Problem">Why a planned handover cannot start; null if it can.</param>
/// <param name="History">A standby's <see cref="Backup.DataHistory"/>, once it has loaded.</param>
public sealed record PairStatus(
    PairRole Role, string Process, long Generation, string? Ticket, string Version, long? Height,
    DateTimeOffset? DataUntil, string? Problem, string? History = null)
{
    public string ToJson() => JsonSerializer.Serialize(this, PairJson.Default.PairStatus);
}

/// <summary>The result of <c>tomada promote</c>.</summary>
/// <param name="IsPlanned">Whether the old node handed over, so that nothing was lost.</param>
/// <param name="DataUntil">The new node has every local change before this time; null if it has
/// only its backup.</param>
/// <param name="ElapsedMs">The time from the start of the handover until the node served.</param>
/// <param name="IsSuspended">Whether devices, cards and staff wait for a confirmation.</param>
/// <param name="WasActive">Whether the node was active already, so that nothing changed.</param>
public sealed record Promoted(
    bool IsPlanned, DateTimeOffset? DataUntil, long ElapsedMs, bool IsSuspended = false,
    bool WasActive = false)
{
    public string ToJson() => JsonSerializer.Serialize(this, PairJson.Default.Promoted);
}

/// <summary>The options of <c>tomada promote</c>.</summary>
/// <param name="Force">Whether to take over if no active node responds.</param>
/// <param name="Review">Whether a forced takeover suspends all credentials.</param>
public sealed record PromoteRequest(bool Force, bool Review);

/// <summary>A standby's request for local events.</summary>
/// <param name="Generation">The generation of the node that it expects to respond.</param>
/// <param name="Cursor">The ID of the last segment that it applied; null after its start.</param>
/// <param name="Ticket">Set to request a handover.</param>
/// <param name="Height">Its newest block. A handover includes all later ones.</param>
/// <param name="Block">The checksum of that block, which the active node compares.</param>
/// <param name="History">The tip of its data history, which the active node must contain.</param>
/// <param name="Pass">See <see cref="RoleFile.Pass"/>.</param>
/// <param name="Invitation">The <see cref="Admission"/> that its own database holds.</param>
/// <param name="Places">Its <see cref="CopiedPlaces"/>, for a node that does not know the cursor.
/// </param>
/// <param name="CanListFiles">Whether it answers <see cref="EventFeed.FilesWantedText"/>.</param>
/// <param name="Files">That answer: the hash of each of its files, by path.</param>
/// <param name="HasGateway">Whether its gateway folder is in use, so that it wants no copy of the
/// gateway's database.</param>
internal sealed record EventsRequest(
    long Generation, string? Cursor, string? Ticket = null, long Height = 0, string? Block = null,
    string? History = null, string? Pass = null, string? Invitation = null,
    Dictionary<string, string?>? Places = null, bool CanListFiles = false,
    Dictionary<string, string>? Files = null, bool HasGateway = false);

/// <summary>What the successor must know before it uses the released voting key.</summary>
/// <param name="Height">The old node has deleted its votes up to this block.</param>
/// <param name="HasAllVotes">Whether the old node had every vote that its keys signed.</param>
/// <param name="Restored">The old node's mark of an unfinished restore, if it had one.</param>
internal sealed record HandoverTerms(long Height, bool HasAllVotes, byte[]? Restored);

/// <summary>The other node, or the node of a command, rejected a request.</summary>
internal sealed class PairRejectedException(string message) : Exception(message);

/// <summary>The JSON of the link between the two nodes, and of <c>standby.json</c>.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(PairStatus))]
[JsonSerializable(typeof(Promoted))]
[JsonSerializable(typeof(PromoteRequest))]
[JsonSerializable(typeof(EventsRequest))]
[JsonSerializable(typeof(HandoverTerms))]
[JsonSerializable(typeof(RoleFile))]
internal sealed partial class PairJson : JsonSerializerContext;
