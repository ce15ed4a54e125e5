namespace Tomada.Billing.Tests.Stories;

/// <summary>Something that makes a session harder to bill.</summary>
internal enum Distortion
{
    /// <summary>The charging station accepts the card without asking.</summary>
    CachedCard,

    /// <summary>All messages arrive after the end.</summary>
    Offline,

    /// <summary>The messages from some time on arrive after the end.</summary>
    LosesLink,

    /// <summary>The session starts offline, or the link returns before the end.</summary>
    RegainsLink,

    /// <summary>Delayed messages arrive only after the next episode.</summary>
    Overtaken,

    Repeats,

    /// <summary>Some readings between the start and the end never arrive.</summary>
    LosesReadings,

    /// <summary>Delayed messages arrive in any order.</summary>
    Reorders,

    ClockWrong,

    ClockJumps,

    /// <summary>The charging station has restarted, and its clock counts from 1970.</summary>
    ClockResets,

    /// <summary>The session ends with a power cut, and is reported after the restart.</summary>
    PowerCut,

    /// <summary>After a power cut, the stop is never sent.</summary>
    LosesStop,

    /// <summary>The connector is reported free only on request.</summary>
    LeavesSilently,

    /// <summary>Messages lack the ID of their session or authorization.</summary>
    LacksIds,

    /// <summary>Each EVSE counts its sessions from 1 again.</summary>
    ReusesIds,

    /// <summary>The whole session is sent again under another ID.</summary>
    ChangesIds,

    /// <summary>The backend sends one charging period with the sums.</summary>
    SumsPeriods,

    /// <summary>The backend sends a CDR and no session.</summary>
    OnlyCdr,

    /// <summary>The backend sends a session and no CDR.</summary>
    LosesCdr,

    /// <summary>The first CDR is wrong. A credit and the right CDR follow.</summary>
    CorrectsCdr,

    /// <summary>The backend credits a quarter of the price.</summary>
    CreditsPart,

    PriceChangesBefore,

    PriceChangesDuring,

    /// <summary>The price changes after the end, before the delayed messages arrive.</summary>
    PriceChangesAfter,

    /// <summary>The card is blocked at that time.</summary>
    CardBlockedAfter,

    /// <summary>The EVSE is withdrawn at that time.</summary>
    EvseRemovedAfter,

    CpoRestarts,

    EmspRestarts,

    GatewayRestarts,

    EmspUnreachable,

    /// <summary>Some of the eMSP's replies are lost.</summary>
    LosesReplies,
}
