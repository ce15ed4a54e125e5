using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Who pays for a session that is about to start.</summary>
/// <param name="Start">The start of the session, if it is ad hoc.</param>
internal sealed record Payer(Timestamp Start)
{
    /// <summary>For a reserved session.</summary>
    public byte[]? Secret { get; init; }

    /// <summary>For an ad hoc session.</summary>
    public Digest? Authorization { get; init; }

    /// <summary>For an ad hoc session: the driver's own reservation.</summary>
    public LegId? InPlaceOf { get; init; }

    /// <summary>A card that the node has yet to accept or reject.</summary>
    public string? PendingCard { get; init; }

    public bool IsFree { get; init; }

    /// <summary>The remote start that the session uses.</summary>
    public Invitation? Invitation { get; init; }

    public Timestamp? LeaveBy { get; init; }

    /// <summary>Why the session may not start.</summary>
    public string? Why { get; init; }
}

/// <summary>Finds the payer of a plug by its secret, its card or a remote start.</summary>
internal sealed class PayerFinder(SocketParts parts, CableLine line)
{
    private bool IsGateway => line.Transaction is not null;

    private LedgerClock Clock => parts.Link.Clock;

    // A simulated car draws power only after it is let in, however early it plugged in.
    private Timestamp Start => IsGateway ? PlugTimes.Of(line, default, Clock.Now) : Clock.Now;

    public async Task<Payer> FindAsync(CancellationToken ct)
    {
        if (IsGateway && line.Why is { } rejected)
        {
            return new Payer(Start) { Why = rejected };
        }

        if (line.Secret is not null)
        {
            return Digest.TryParse(line.Secret, out Digest secret)
                ? new Payer(Start) { Secret = secret.ToArray() }
                : new Payer(Start) { Why = "secret: must be 64 hexadecimal digits" };
        }

        if (line.Card is { } card)
        {
            return await ByCardAsync(card, ct).ConfigureAwait(false);
        }

        // Somebody who charges for free must not use the remote start of a driver who pays.
        if (!line.IsFree && ByInvitation() is { } invited)
        {
            return invited;
        }

        return line.IsFree || !IsGateway
            ? new Payer(Start) { IsFree = true }
            : new Payer(Start) { Why = "the transaction has no card, plug code or remote start" };
    }

    /// <summary>Finds who pays if a secret starts no session. Only a card can pay ad hoc.</summary>
    public async Task<Payer?> FindAdHocAsync(CancellationToken ct) =>
        line.Card is { } card
        && await AskAsync(card, isAdHoc: true, ct).ConfigureAwait(false) is { Secret: null } payer
            ? payer
            : null;

    private Payer? ByInvitation()
    {
        if (parts.Invitation.Find(Start, Clock) is not { Command: var command } invitation)
        {
            return null;
        }

        // A crash can leave the invitation behind after its session was recorded.
        if (command.Authorization is { } used && parts.AdHoc.Find(used) is not null)
        {
            return null;
        }

        return new Payer(PlugTimes.Later(Start, invitation.At))
        {
            Secret = command.Secret,
            Authorization = command.Authorization,
            IsFree = command is { Secret: null, Authorization: null },
            InPlaceOf = command.InPlaceOf,
            Invitation = invitation,
            LeaveBy = command.LeaveBy,
        };
    }

    private async Task<Payer> ByCardAsync(string card, CancellationToken ct)
    {
        if (parts.Cards.Take(card, parts.Evse.Id, Start) is { } accepted)
        {
            return Of(accepted.Reply, PlugTimes.Later(Start, accepted.At));
        }

        return await AskAsync(card, null, ct).ConfigureAwait(false);
    }

    private async Task<Payer> AskAsync(string card, bool? isAdHoc, CancellationToken ct)
    {
        Timestamp start = Start;
        AuthorizeRequest request =
            new(card, parts.Evse.Id, IsGateway ? start : null, AdHoc: isAdHoc);
        CardDecision decision = await parts.Node.AuthorizeAsync(request, ct).ConfigureAwait(false);

        // A gateway's transaction goes on meanwhile, and its card is repeated with its report.
        for (int asked = 1; asked < ClientLimits.AuthorizeRequestsMax && !IsGateway
            && decision.Why == CardReaders.StillDeciding; asked++)
        {
            decision = await parts.Node.AuthorizeAsync(request, ct).ConfigureAwait(false);
        }

        if (decision.Accepted is { } reply)
        {
            return Of(reply, IsGateway ? start : Clock.Now);
        }

        // A transaction that its charging station has started goes on until the node can decide.
        bool goesOn = line.IsFree || (IsGateway && !decision.IsAnswered);
        return new Payer(start)
        {
            PendingCard = decision.IsFinal ? null : card,
            IsFree = line.IsFree,
            Why = goesOn ? null : decision.Why,
        };
    }

    private static Payer Of(AuthorizeReply reply, Timestamp start) => new(start)
    {
        Secret = reply.Secret,
        Authorization = reply.Authorization,
        InPlaceOf = reply.InPlaceOf,
    };
}
