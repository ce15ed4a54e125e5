using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>
/// A plug in the socket of an EVSE, as the station has it: lines go both ways. The other side is a
/// simulated car on a <see cref="Cable"/>, or a real charger behind a gateway.
/// </summary>
public interface IPlug : IAsyncDisposable
{
    /// <summary>
    /// Whether all of it was over before the station heard of it: its session is signed with its
    /// own times, and nothing of it is shown.
    /// </summary>
    bool IsPast { get; }

    /// <summary>Tells the other side.</summary>
    Task SendAsync(CableLine line, CancellationToken ct);

    /// <summary>The next line; null when the other side has let go.</summary>
    Task<CableLine?> ReadAsync(CancellationToken ct);

    /// <summary>Makes a gateway report no further parking.</summary>
    void EndParking()
    {
    }
}

/// <summary>Where the plugs of one EVSE come from.</summary>
public interface IPlugSource : IAsyncDisposable
{
    /// <summary>Waits for the next plug. The one before it is out by then.</summary>
    Task<IPlug> NextAsync(CancellationToken ct);

    /// <summary>
    /// Whether the first plug goes on with a session that the last end of this process cut off.
    /// Otherwise that session ended with what had been signed.
    /// </summary>
    /// <param name="secret">What was shown for it.</param>
    bool GoesOn(byte[] secret);

    /// <summary>
    /// Whether a plug will offer this transaction again after a restart. Otherwise its session ends
    /// at its last saved reading.
    /// </summary>
    bool GoesOn(MessageId transaction) => false;
}
