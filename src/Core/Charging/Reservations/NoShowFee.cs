using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>Why a no-show fee is not due. The numbers are stored.</summary>
public enum CreditReason
{
    /// <summary>The node has no watch of the leg, because it has lost data.</summary>
    NoEvidence = 1,

    /// <summary>The node or the charging station was offline in the window.</summary>
    Outage = 2,

    /// <summary>The EVSE was faulty, closed or occupied.</summary>
    Unusable = 3,

    /// <summary>The CPO moved the leg from its lead time on.</summary>
    Moved = 4,

    /// <summary>The driver came to the location, or may have.</summary>
    Came = 5,

    /// <summary>The driver came for a reservation that replaced the leg.</summary>
    Replaced = 6,

    /// <summary>The CPO freed the EVSE although the driver had reported a delay.</summary>
    Delayed = 7,
}

/// <summary>A no-show fee with the CPO's evidence for it.</summary>
/// <param name="Booked">The fee as the ledger booked it.</param>
/// <param name="Trip">Its trip.</param>
/// <param name="Watch">What the node saw of the leg; null if it has nothing.</param>
public sealed record NoShowFee(BrokenLeg Booked, Trip Trip, LegWatch? Watch = null)
{
    public static Codec<NoShowFee> Codec { get; } = RecordCodec<NoShowFee>.Versioned(1)
        .Field(1, "booked", x => x.Booked, BrokenLeg.Codec)
        .Field(2, "trip", x => x.Trip, Trip.Codec)
        .Optional(3, "watch", x => x.Watch, LegWatch.Codec);

    public Leg Leg => Trip.Legs[Booked.Leg.Number - 1];
}
