namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>
/// Why an object belongs to its charge. The numbers are stored. If a session object fits several
/// CDRs, the lowest number wins.
/// </summary>
internal enum MatchRule
{
    /// <summary>The others are matched with this one.</summary>
    First = 1,

    SessionId = 2,

    Reference = 3,

    /// <summary>The same card, EVSE and start.</summary>
    Start = 4,

    /// <summary>The same card and EVSE, and mostly the same time.</summary>
    Overlap = 5,

    /// <summary>The same card, EVSE and energy, although the times differ.</summary>
    Energy = 6,

    /// <summary>The session has no end, and a CDR of its card and EVSE starts soon after it.
    /// </summary>
    LaterStart = 7,

    /// <summary>A CDR that differs from another only in its IDs.</summary>
    Repetition = 8,

    /// <summary>An earlier release put them together.</summary>
    Legacy = 9,

    /// <summary>Staff made this object a session of its own.</summary>
    Separated = 10,
}
