using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>How much the company's backend has reported about a session.</summary>
internal enum BackendStage
{
    /// <summary>The session is running.</summary>
    Running = 1,

    /// <summary>It has ended, and the backend has not sent its CDR.</summary>
    Ended = 2,

    /// <summary>The CDR did not come in time, so the session's last values are billed.</summary>
    Overdue = 3,

    /// <summary>The backend has sent its CDR.</summary>
    Final = 4,

    /// <summary>The backend has credited its CDR, or declared the session invalid.</summary>
    Void = 5,
}

/// <summary>The reservation that pays for a session at a backend's EVSE.</summary>
/// <param name="Key">The leg and its secret.</param>
/// <param name="At">The start on the ledger. It also shows which session used the leg.</param>
/// <param name="Fallback">Pays for the session if the ledger no longer accepts the leg.</param>
internal sealed record LegClaim(LegSecret Key, Timestamp At, Grant? Fallback)
{
    public static Codec<LegClaim> Codec { get; } = RecordCodec<LegClaim>.Part()
        .Field(1, "key", x => x.Key, LegSecret.Codec)
        .Field(2, "at", x => x.At, Timestamp.Codec)
        .Optional(3, "fallback", x => x.Fallback, Grant.Codec);
}

/// <summary>What is stored only for a session that a backend reports.</summary>
/// <param name="Stage">The stage of the session's current report.</param>
/// <param name="Cdr">Identifies the backend's CDR, if the report comes from one.</param>
/// <param name="Claim">Present if a reservation pays.</param>
internal sealed record BackendFacts(BackendStage Stage, Digest? Cdr = null, LegClaim? Claim = null)
{
    public static Codec<BackendFacts> Codec { get; } = RecordCodec<BackendFacts>.Part()
        .Field(1, "stage", x => x.Stage, Codecs.Enum<BackendStage>())
        .OptionalValue(2, "cdr", x => x.Cdr, Digest.Codec)
        .Optional(3, "claim", x => x.Claim, LegClaim.Codec);
}

/// <summary>A backend's newest statement about a session.</summary>
/// <param name="Report">The session's times and energy.</param>
/// <param name="Stage">Any but <see cref="BackendStage.Overdue"/>.</param>
/// <param name="Cdr">Identifies the backend's CDR, if the report comes from one.</param>
internal sealed record BackendReport(ReportRequest Report, BackendStage Stage, Digest? Cdr = null);

/// <summary>Sends commands to the EVSEs of the company's backends, from any thread.</summary>
internal interface ICpoBackend : ICpoStations
{
    /// <summary>Returns whether a backend operates the EVSE.</summary>
    bool Operates(EvseId evse);

    /// <summary>Stops a session, also one that has no authorization.</summary>
    Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct);

    /// <summary>Unlocks a connector, if its latest session belongs to the eMSP.</summary>
    Task<OrderResult> UnlockAsync(CompanyId home, UnlockCall call, CancellationToken ct);
}

/// <summary>Sends each command to the EVSE's backend if it has one, or else to its station.
/// </summary>
internal sealed class StationRouter(ICpoStations stations) : ICpoStations
{
    /// <summary>Null while the company has no backend.</summary>
    public ICpoBackend? Backend
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    public Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct) =>
        For(command.Evse).StartAsync(command, ct);

    public Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct) =>
        For(command.Evse).StopAsync(command, ct);

    public Task<OrderResult> StopLegAsync(LegId leg, StopCommand command, CancellationToken ct) =>
        For(command.Evse).StopLegAsync(leg, command, ct);

    public Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct) =>
        Backend?.StopSessionAsync(session, ct) ?? Task.FromResult(
            CpoParts.Rejected(ReplyCode.Unavailable, "the CPO's backend is not connected"));

    private ICpoStations For(EvseId evse) =>
        Backend is { } backend && backend.Operates(evse) ? backend : stations;
}
