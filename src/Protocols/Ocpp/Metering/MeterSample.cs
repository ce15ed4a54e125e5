using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>A value of the energy register, with all its decimals.</summary>
/// <param name="Wh">The value after its unit and multiplier were applied.</param>
/// <param name="IsKwh">Whether it was labelled as kWh, so that --meter-kwh does not apply.</param>
internal readonly record struct RegisterValue(decimal Wh, bool IsKwh = false);

/// <summary>Everything that a charging station measured at one time.</summary>
/// <param name="At">By the station's clock. Null if it sent no valid time.</param>
/// <param name="Register">The energy register of the outlet.</param>
internal sealed record MeterSample(DateTimeOffset? At, RegisterValue? Register)
{
    /// <summary>The register with the context Transaction.Begin, whatever its timestamp.</summary>
    public RegisterValue? Begin { get; init; }

    /// <summary>The register with the location Body, which some wallboxes use for their outlet.
    /// </summary>
    public RegisterValue? Body { get; init; }

    /// <summary>Whether <see cref="Register"/> has the context Transaction.End.</summary>
    public bool IsEnd { get; init; }

    public int? PowerW { get; init; }

    /// <summary>The current of the phase that has most.</summary>
    public int? PhaseCurrentMa { get; init; }

    public int? VoltageMv { get; init; }

    /// <summary>The average voltage of the outlet's phases that are in use.</summary>
    public int? OutletV { get; init; }

    /// <summary>The same at the station's connection to the grid.</summary>
    public int? InletV { get; init; }

    public int? InletW { get; init; }

    public int? SocPermille { get; init; }

    public ImmutableArray<SignedValue> SignedValues { get; init; } = [];

    /// <summary>Why a register value or a signed value could not be used, for the log.</summary>
    public string? Unusable { get; init; }
}
