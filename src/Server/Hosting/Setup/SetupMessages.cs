using System.Text.Json.Serialization;

namespace Tomada.Node.Hosting.Setup;

/// <summary>The set-up form. A new company has a network's name, or an invitation.</summary>
/// <param name="Secret">The secret of the set-up link.</param>
/// <param name="Name">The company's display name.</param>
/// <param name="Company">The company's ID.</param>
/// <param name="Address">The peer address of a node without a public URL.</param>
/// <param name="Network">The name of a new network.</param>
/// <param name="Invitation">The invitation to an existing network; null to create one.</param>
/// <param name="Code">The invitation code of that network.</param>
/// <param name="Seed">A member's address, in addition to those of the invitation.</param>
/// <param name="AcceptBreaks">The invitation's breaks that the owner has confirmed.</param>
/// <param name="Currency">The main currency of a new network.</param>
/// <param name="TimeZone">The time zone in which its months end.</param>
/// <param name="Url">The public URL. Empty means none, and null keeps the command line's.</param>
/// <param name="SkipUrlTest">Whether to accept that URL without a test.</param>
/// <param name="Administrator">The name of the first staff account; null for none.</param>
/// <param name="Backup">Whether the node protects the company with backups.</param>
/// <param name="RestrictedAudit">Whether only members and auditors read a new ledger.</param>
/// <param name="BackupDirectory">Where backups and events are; null for the command line's.</param>
/// <param name="Passphrase">The passphrase of the backups to restore.</param>
/// <param name="Use">The copy that the owner has chosen to restore.</param>
/// <param name="Review">Whether the node ran for longer than the copy shows.</param>
/// <param name="Until">The time of the plan to perform; null to return only the plan.</param>
internal sealed record SetupForm(
    string Secret,
    string? Name = null,
    string? Company = null,
    string? Address = null,
    string? Network = null,
    string? Invitation = null,
    string? Code = null,
    string? Seed = null,
    string[]? AcceptBreaks = null,
    string? Currency = null,
    string? TimeZone = null,
    string? Url = null,
    bool SkipUrlTest = false,
    string? Administrator = null,
    bool Backup = false,
    bool RestrictedAudit = false,
    string? BackupDirectory = null,
    string? Passphrase = null,
    string? Use = null,
    bool Review = false,
    DateTimeOffset? Until = null);

/// <summary>What a restore does, or the copies among which the owner must choose first.</summary>
/// <param name="Name">The company's display name.</param>
/// <param name="Until">Local changes after this time are lost.</param>
/// <param name="Suspends">Whether devices, cards and staff must be confirmed.</param>
/// <param name="Unused">The copies that may have further changes, which are lost.</param>
/// <param name="Choices">The copies to choose from.</param>
/// <param name="AsksAge">Whether the owner must judge the copy's age, because no member responds.
/// </param>
internal sealed record RestorePlan(
    string? Name = null, DateTimeOffset? Until = null, bool Suspends = false,
    string[]? Unused = null, RestoreChoice[]? Choices = null, bool AsksAge = false);

/// <summary>A copy, and the time of its newest change if that is known.</summary>
internal sealed record RestoreChoice(string Source, DateTimeOffset? Until);

/// <summary>Why a form was rejected. The staff app has a text for each field and reason.</summary>
internal sealed record SetupProblem(string Field, string Reason, params string[] Values);

/// <summary>The form's initial values, or the results of the set-up.</summary>
/// <param name="Address">The peer address from the command line.</param>
/// <param name="Url">The public URL from the command line.</param>
/// <param name="SignInCode">The code of a sign-in link.</param>
/// <param name="InvitationCode">The code with which the administrator creates a passkey.</param>
/// <param name="BackupDirectory">The directory of the backups and events.</param>
/// <param name="Passphrase">The passphrase of a new company's backups.</param>
/// <param name="Restore">The plan of a restore.</param>
internal sealed record SetupResponse(
    string? Address = null, string? Url = null, string? SignInCode = null,
    string? InvitationCode = null, string? BackupDirectory = null, string? Passphrase = null,
    RestorePlan? Restore = null);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(SetupForm))]
[JsonSerializable(typeof(SetupProblem))]
[JsonSerializable(typeof(SetupResponse))]
internal sealed partial class SetupJson : JsonSerializerContext;
