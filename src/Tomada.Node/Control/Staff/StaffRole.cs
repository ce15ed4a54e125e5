namespace Tomada.Node.Control.Staff;

/// <summary>A permission at the control API. A sign-in has one or more.</summary>
[Flags]
public enum StaffRole
{
    /// <summary>Marks the sign-in route, which needs no authentication.</summary>
    None = 0,

    /// <summary>Reads everything that the staff app shows.</summary>
    Look = 1,

    /// <summary>Changes charging stations, devices and tariffs.</summary>
    Operate = 2,

    /// <summary>Handles disputes, payments and credit limits.</summary>
    Money = 4,

    /// <summary>Marks what only the control token allows; no sign-in has it.</summary>
    Token = 8,

    /// <summary>Votes on members, their keys and the network's rules.</summary>
    Govern = 16,
}

/// <summary>Converts roles to and from their names.</summary>
public static class StaffRoles
{
    /// <summary>Every role that a sign-in can have.</summary>
    public const StaffRole All = StaffRole.Look | StaffRole.Operate | StaffRole.Money;

    private static readonly Dictionary<string, StaffRole> s_byName = new(StringComparer.Ordinal)
    {
        ["look"] = StaffRole.Look,
        ["operate"] = StaffRole.Operate,
        ["money"] = StaffRole.Money,
        ["govern"] = StaffRole.Govern,
    };

    /// <summary>The single roles, in lower case: "look", "operate", "money".</summary>
    public static string[] Names(this StaffRole roles) =>
        [.. s_byName.Where(each => roles.HasFlag(each.Value)).Select(each => each.Key)];

    /// <summary>Parses role names. Every role includes <c>look</c>.</summary>
    /// <param name="names">As <see cref="Names"/> has them; none means all.</param>
    /// <param name="roles">All of them together.</param>
    /// <returns>False if a name is unknown.</returns>
    public static bool TryRead(IEnumerable<string?> names, out StaffRole roles)
    {
        roles = StaffRole.None;
        foreach (string? name in names)
        {
            if (!s_byName.TryGetValue(name ?? "", out StaffRole role))
            {
                return false;
            }

            roles |= role;
        }

        roles = roles == StaffRole.None ? All : roles | StaffRole.Look;
        return true;
    }
}
