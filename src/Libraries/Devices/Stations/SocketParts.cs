using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Whether a station has power; once it is cut nothing is written any more.</summary>
internal sealed class PowerSupply
{
    private volatile bool _isCut;

    public bool IsCut => _isCut;

    public void Cut() => _isCut = true;
}

/// <summary>What a socket and the turns of cars at it work with.</summary>
internal sealed record SocketParts(
    StationEvse Evse,
    StationOptions Options,
    DeviceLink Link,
    SessionSigner Signer,
    SessionJournal Journal,
    IProgress<StationEvent> Progress,
    PowerSupply Power,
    AdHocJournal AdHoc,
    AcceptedCards Cards)
{
    public NodeRequests Node { get; } = new(Link, Options.CardReader);

    public InvitationFile Invitation { get; } = new(Options.Link.Folder, Evse.Id, Power);

    public IPlugSource Plugs { get; } =
        Options.Plugs?.Invoke(Evse.Id) ?? new CableSocket(Options.CableFolder, Evse.Id);

    public EvseMeter Meter { get; } = new(Options.Records, Evse.Id);

    public ReservationFile Reservations { get; } = new(Options.Link.Folder, Evse.Id);

    public string Name => Options.Link.Address.Id;

    /// <summary>
    /// A leg's session that the last end of this process cut off, when a plug goes on with it.
    /// </summary>
    public KeptSession? CutOff(LegId leg) =>
        Journal.OpenOf(leg) is { } open && GoesOn(open) ? open : null;

    private bool GoesOn(KeptSession open) => Plugs.GoesOn(open.Messages[0].Secret!)
        || (open.Transaction is { } transaction && Plugs.GoesOn(transaction));
}
