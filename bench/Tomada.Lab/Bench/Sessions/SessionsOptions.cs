namespace Tomada.Lab.Bench.Sessions;

internal enum SessionKind
{
    /// <summary>A card at an OCPP charging station.</summary>
    Ocpp,

    /// <summary>A card at an EVSE behind an OCPI backend.</summary>
    Ocpi,

    /// <summary>A trip with one stop at an OCPP charging station.</summary>
    Reserved,
}

/// <summary>The load of <c>tomada bench sessions</c>. Its help describes the values.</summary>
internal sealed record SessionsOptions(
    int Rate, TimeSpan Window, TimeSpan Warmup, int OcppPercent, int ReservedPercent,
    TimeSpan SessionLength, int OtherReadings, int Stations, int AgedTransactions,
    int AgedSessions)
{
    /// <summary>The length of a session before its time is compressed.</summary>
    public const int Minutes = 45;

    /// <summary>How much longer than planned the sessions can take before EVSEs run out.</summary>
    private const int SpareSeconds = 25;

    // It shares no factor with 100, so it shuffles each hundred sessions.
    private const int Stride = 61;

    /// <summary>Enough that no card is used twice at once.</summary>
    public int Cards => 1_000 + Enum.GetValues<SessionKind>().Sum(EvsesFor);

    public SessionKind KindOf(int session) => (session * Stride % 100) switch
    {
        var place when place < OcppPercent => SessionKind.Ocpp,
        var place when place < OcppPercent + ReservedPercent => SessionKind.Reserved,
        _ => SessionKind.Ocpi,
    };

    public int EvsesFor(SessionKind kind) => (int)Math.Ceiling(
        Rate * (SessionLength.TotalSeconds + SpareSeconds)
        * Enumerable.Range(0, 100).Count(each => KindOf(each) == kind) / 100);
}
