using Tomada.Node.Common;

namespace Tomada.Node.Control.Staff;

/// <summary>A permission at the control API. The database stores these numbers.</summary>
[Flags]
public enum StaffRole
{
    /// <summary>Marks the sign-in routes, which need no authentication.</summary>
    None = 0,

    /// <summary>Reads everything except accounts, API tokens and the audit log.</summary>
    Look = 1,

    /// <summary>Changes charging stations, devices and tariffs.</summary>
    Operate = 2,

    /// <summary>Handles disputes, payments and credit limits.</summary>
    Money = 4,

    /// <summary>Marks what only the control token allows; no account or API token has it.</summary>
    Token = 8,

    /// <summary>Votes on members, their keys and the network's rules.</summary>
    Govern = 16,

    /// <summary>Manages accounts and API tokens, and reads the audit log.</summary>
    Admin = 32,
}

/// <summary>Converts roles to and from their names.</summary>
public static class StaffRoles
{
    /// <summary>The roles of a link that names none.</summary>
    public const StaffRole LinkDefault = StaffRole.Look | StaffRole.Operate | StaffRole.Money;

    /// <summary>Every role that a link can have.</summary>
    public const StaffRole OfLinks = LinkDefault | StaffRole.Govern;

    /// <summary>Every role that an account or API token can have.</summary>
    public const StaffRole All = OfLinks | StaffRole.Admin;

    private static readonly Dictionary<string, StaffRole> s_byName = new(StringComparer.Ordinal)
    {
        ["look"] = StaffRole.Look,
        ["operate"] = StaffRole.Operate,
        ["money"] = StaffRole.Money,
        ["govern"] = StaffRole.Govern,
        ["admin"] = StaffRole.Admin,
    };

    /// <summary>Returns the name of each role, such as "look".</summary>
    public static string[] Names(this StaffRole roles) =>
        [.. s_byName.Where(each => roles.HasFlag(each.Value)).Select(each => each.Key)];

    /// <summary>Returns the names as one text, such as "look, money".</summary>
    internal static string Text(this StaffRole roles) => string.Join(", ", roles.Names());

    /// <summary>Parses role names and adds <c>look</c>. Returns null if there are none.</summary>
    /// <exception cref="ControlProblemException">A name is not one of the allowed roles.
    /// </exception>
    internal static StaffRole? Parse(string?[]? names, StaffRole allowed = All)
    {
        if (names is null or [])
        {
            return null;
        }

        StaffRole roles = StaffRole.Look;
        foreach (string? name in names)
        {
            roles |= s_byName.TryGetValue(name ?? "", out StaffRole role) && allowed.HasFlag(role)
                ? role
                : throw ControlProblem.Invalid(
                    "roles", string.Join(", ", names), $"any of {allowed.Text()}");
        }

        return roles;
    }
}
