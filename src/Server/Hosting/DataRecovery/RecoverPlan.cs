using System.Text.Json;
using System.Text.Json.Serialization;

namespace Tomada.Node.Hosting.DataRecovery;

/// <summary>How a run of <c>tomada recover</c> ends.</summary>
public enum RecoverOutcome
{
    /// <summary>There is nothing to recover.</summary>
    Healthy,

    /// <summary>The steps can be performed.</summary>
    Planned,

    /// <summary>The steps were performed.</summary>
    Done,

    /// <summary>The operator must choose or act first.</summary>
    NeedsOperator,
}

/// <summary>The kinds of copies, in the order in which equal ones are preferred.</summary>
public enum CopyKind
{
    Standby,
    Events,
    Backup,
}

/// <summary>What a step does.</summary>
public enum RecoverAction
{
    /// <summary>Replaces the whole directory.</summary>
    Restore,

    /// <summary>Replaces only the lost databases.</summary>
    RestoreFiles,

    /// <summary>Makes a standby the active node.</summary>
    Promote,

    /// <summary>Continues without the lost databases.</summary>
    AcceptLoss,

    /// <summary>Lets the directory displace a newer copy of the node.</summary>
    TakeOver,
}

/// <summary>The result of <c>tomada recover</c>. See docs/reference/recovery.md.</summary>
public sealed record RecoverPlan(RecoverOutcome Outcome, string Summary)
{
    /// <summary>The hold of devices, cards and staff.</summary>
    public const string Credentials = "credentials";

    public IReadOnlyList<string> Findings { get; init; } = [];

    public IReadOnlyList<CopyReport> Copies { get; init; } = [];

    /// <summary>The values of <c>--use</c> among which the operator must choose.</summary>
    public IReadOnlyList<string> Choices { get; init; } = [];

    public IReadOnlyList<RecoverStep> Steps { get; init; } = [];

    public IReadOnlyList<DataLoss> Losses { get; init; } = [];

    public IReadOnlyList<string> Holds { get; init; } = [];

    public IReadOnlyList<NextStep> Next { get; init; } = [];

    /// <summary>Where the steps have moved the earlier files.</summary>
    public IReadOnlyList<string> MovedTo { get; init; } = [];

    public string ToJson() => JsonSerializer.Serialize(this, RecoverJson.Default.RecoverPlan);
}

/// <summary>One copy that was inspected.</summary>
public sealed record CopyReport(
    CopyKind Kind, string Source, string? History, DateTimeOffset? Until, string? Problem);

/// <summary>One step that the command performs. Without a standby's address, it promotes the
/// directory's own node.</summary>
public sealed record RecoverStep(
    RecoverAction Action, string Text, string? Backup = null, string? Events = null,
    string? Standby = null, IReadOnlyList<string>? Files = null);

/// <summary>Changes that the steps give up, and the copy that has or had them.</summary>
public sealed record DataLoss(string Source, string Text);

/// <summary>Something that only the operator does.</summary>
public sealed record NextStep(string Text, string? Command = null);

internal sealed class KebabCase<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.KebabCaseLower)
    where T : struct, Enum;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters =
    [
        typeof(KebabCase<RecoverOutcome>), typeof(KebabCase<CopyKind>),
        typeof(KebabCase<RecoverAction>),
    ])]
[JsonSerializable(typeof(RecoverPlan))]
internal sealed partial class RecoverJson : JsonSerializerContext;
