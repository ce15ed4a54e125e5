using System.Net;
using System.Security.Cryptography;
using System.Text;
using Tomada.Api.Control;

namespace Tomada.Node.Control.Staff;

/// <summary>The authenticated sender of a request to the control API.</summary>
/// <param name="Actor">Its name in the audit log.</param>
/// <param name="Roles">The roles that it was given.</param>
/// <param name="Until">When its credential expires; null if it never does.</param>
/// <param name="Account">The name of its staff account, if it has one.</param>
internal sealed record Caller(
    string Actor, StaffRole Roles, DateTimeOffset? Until, string? Account = null)
{
    private const string LinkPrefix = "link:";

    /// <summary>The holder of the control token.</summary>
    public static Caller Operator { get; } =
        new(ControlToken.FileName, StaffRoles.All | StaffRole.Token, null);

    /// <summary>Whether it is a person who has signed in, and not a token.</summary>
    public bool IsSignIn =>
        Account is not null || Actor.StartsWith(LinkPrefix, StringComparison.Ordinal);

    public static string AccountActor(string name) => $"staff:{name}";

    public static string TokenActor(string name) => $"token:{name}";

    public static string LinkActor(string id) => LinkPrefix + id;

    /// <summary>Returns the client's IP address.</summary>
    public static string AddressOf(HttpContext context) =>
        context.Connection.RemoteIpAddress is { IsIPv4MappedToIPv6: true } mapped
            ? mapped.MapToIPv4().ToString()
            : (context.Connection.RemoteIpAddress ?? IPAddress.None).ToString();

    /// <summary>Returns whether the caller has at least one of the roles.</summary>
    public bool HasAny(StaffRole needed)
    {
        // Released versions let a link with the role operate vote, and scripts rely on that.
        bool isVotingLink = Roles.HasFlag(StaffRole.Operate)
            && Actor.StartsWith(LinkPrefix, StringComparison.Ordinal);
        return ((isVotingLink ? Roles | StaffRole.Govern : Roles) & needed) != StaffRole.None;
    }

    /// <summary>Returns the caller as the node's log names it.</summary>
    public override string ToString() =>
        Roles.HasFlag(StaffRole.Token) ? Actor : $"{Actor} ({Roles.Text()})";
}

/// <summary>Creates and hashes the secrets of links, sign-ins and API tokens.</summary>
internal static class StaffSecret
{
    /// <summary>The characters of a secret.</summary>
    public const int Length = 2 * SecretBytes;

    private const int SecretBytes = 32;
    private const int IdBytes = 4;

    public static string Create() => RandomHex(SecretBytes);

    /// <summary>Creates a short name that is not secret.</summary>
    public static string CreateId() => RandomHex(IdBytes);

    /// <summary>
    /// Returns the form in which a secret is stored. A copy of the database then grants no access,
    /// and the duration of a look-up reveals nothing about the secret.
    /// </summary>
    public static byte[] Hash(string secret) => SHA256.HashData(Encoding.UTF8.GetBytes(secret));

    private static string RandomHex(int bytes) =>
        Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(bytes));
}
