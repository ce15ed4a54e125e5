using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>A stored session object or CDR, with all that matching needs to know about it.
/// </summary>
internal sealed class ChargeObject(ChargeFields fields, EvseId evse, string token)
{
    public ChargeFields Fields => fields;

    public EvseId Evse => evse;

    /// <summary>The ID of its card or token.</summary>
    public string Token => token;

    public long EnergyWh { get; } = ChargePeriods.EnergyWhOf(fields);

    /// <summary>Its row. Absent if the object is only compared.</summary>
    public ReceivedObject? Stored { get; init; }

    /// <summary>The amounts of a CDR's credits. Null credits all.</summary>
    public IReadOnlyList<BackendTotal?> Credits { get; init; } = [];

    /// <summary>The correction of its charging station's clock, if one is known.</summary>
    public TimeSpan Shift { get; init; }

    /// <summary>Whether staff wrote off this CDR before its session had it.</summary>
    public bool IsWaived { get; init; }

    /// <summary>Whether its token is neither a card nor the token of a command.</summary>
    public bool HasUnknownToken { get; init; }

    /// <summary>Its place in the order of arrival.</summary>
    public long Number => Stored?.Number ?? 0;

    public DateTimeOffset Start => fields.Start;

    public DateTimeOffset End => fields.End;

    public bool IsInvalid => fields.Status == "INVALID";

    /// <summary>False if <see cref="End"/> is only the time of its last update.</summary>
    public bool HasEnd => fields.IsEnded && !IsInvalid;

    /// <summary>A CDR's total less its credits. Null if nothing is left.</summary>
    public BackendTotal? Left => IsWaived ? null : CdrCredits.Apply(fields.Total, Credits);

    public bool IsSeparated => Stored?.Rule == MatchRule.Separated;

    /// <summary>Whether an earlier release matched it, which recorded no rule.</summary>
    public bool IsLegacy => Stored is { Charge: not null, Rule: null };
}
