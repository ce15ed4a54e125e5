using System.Globalization;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Selects rows of the session list. A null field matches all.</summary>
/// <param name="From">The earliest start.</param>
/// <param name="Until">The start is before this.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Driver">The ID of the driver's car.</param>
/// <param name="IsFees">True for penalties and no-show fees. False for sessions and no-show fees,
/// which are what a company bills its drivers for.</param>
internal sealed record SessionQuery(
    Timestamp? From = null, Timestamp? Until = null, EvseId? Evse = null, string? Driver = null,
    bool IsFees = false)
{
    /// <summary>A result of <see cref="ListedCharge.DirectionOf"/>.</summary>
    public string? Direction { get; init; }

    public ChargeState? State { get; init; }

    /// <summary>Words that must all occur in the row's IDs and names.</summary>
    public string? Text { get; init; }

    /// <summary>The legs that OCPI knows by <see cref="Text"/>.</summary>
    public IReadOnlyList<LegId> Named { get; init; } = [];

    /// <summary>True for only the company's own drivers, at any CPO.</summary>
    public bool IsOwnDrivers { get; init; }

    /// <summary>Returns whether it lists charges of a kind, in which the company has a role.
    /// </summary>
    public bool Includes(ChargeRole role, ChargeType type) =>
        (type == ChargeType.NoShow || type == ChargeType.Penalty == IsFees)
        && (Direction is null || Direction == ListedCharge.DirectionOf(role, type))
        && !(IsOwnDrivers && role == ChargeRole.Visitor);
}

/// <summary>The last row of a page. The next page has the rows that follow it.</summary>
internal readonly record struct SessionCursor(long StartedMs, string Key)
{
    public static SessionCursor First { get; } = new(long.MaxValue, "");

    /// <exception cref="FormatException">The text is not a cursor.</exception>
    public static SessionCursor Parse(string text) =>
        text.Split('.') is [var start, var key]
        && long.TryParse(start, NumberStyles.None, CultureInfo.InvariantCulture, out long ms)
            ? new(ms, key.Replace('-', '/'))
            : throw new FormatException("A cursor has a time and a key.");

    public override string ToString() =>
        FormattableString.Invariant($"{StartedMs}.{Key.Replace('/', '-')}");
}
