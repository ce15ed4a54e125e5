using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>Decides whether an idTag or idToken may charge. It never logs one.</summary>
internal sealed class TagAuthorizer(ChargerParts parts, TransactionStore store)
{
    private readonly Lock _gate = new();

    // When each tag was accepted that has not started a transaction yet.
    private readonly Dictionary<string, DateTimeOffset> _accepted =
        new(StringComparer.OrdinalIgnoreCase);

    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Returns true if a tag has the form of a card ID.</summary>
    public static bool IsCard(string tag) =>
        tag.Length <= DeviceLimits.CardMax && !string.IsNullOrWhiteSpace(tag);

    /// <summary>
    /// Handles an Authorize, and waits for a node that restarts. A station would cache a guessed
    /// rejection, and a guessed acceptance would let any card start.
    /// </summary>
    /// <exception cref="TimeoutException">The node has not decided.</exception>
    public async Task<TagAnswer> DecideAsync(string tag)
    {
        DateTimeOffset until = Now + OcppLimits.CardDecisionMax;
        do
        {
            if (await AuthorizeAsync(tag).ConfigureAwait(false) is { IsUndecided: false } answer)
            {
                return answer;
            }

            await Task.Delay(OcppLimits.WatchInterval, parts.Wall, parts.Stopping)
                .ConfigureAwait(false);
        }
        while (Now < until);
        throw new TimeoutException("The card cannot be checked now.");
    }

    /// <summary>Authorizes a tag that a driver has just presented.</summary>
    /// <param name="tag">A card ID, a reservation code or the tag of a remote start.</param>
    public async Task<TagAnswer> AuthorizeAsync(string tag)
    {
        if (parts.Starts.IsExpected(tag))
        {
            return TagAnswer.Yes;
        }

        // The tag that started a transaction can also stop it.
        if (store.Active.FirstOrDefault(each => each is { IsOpen: true, IsRefused: false }
            and { IsHalted: false } && each.BelongsTo(tag)) is { } running)
        {
            // A card that started without an Authorize may be unchecked, and must not stay cached.
            DateTimeOffset? until = running.IsApproved ? null : Now + OcppLimits.PlugInMax;
            return LimitCache(new TagAnswer(true, until, running.Group), tag, running);
        }

        ChargerEvse[] evses = [.. parts.Config.Evses];
        if (Array.Find(evses, each => parts.SecretOf(tag, each.Id) is not null) is { } reserved)
        {
            Accept(tag);
            return new TagAnswer(true, Group: parts.GroupAt(reserved.Id));
        }

        using CancellationTokenSource timeout = new(OcppLimits.TagAnswerMax, parts.Wall);
        CardAnswer card = await AskAsync(tag, evses, timeout.Token).ConfigureAwait(false);
        if (card.Why is not null && parts.Config.FreeCharging == true)
        {
            card = await AskForFreeAsync(evses, timeout.Token).ConfigureAwait(false);
        }

        if (card.IsUndecided)
        {
            parts.Warn($"cannot check a card now: {card.Why}");
            return TagAnswer.Undecided(Now);
        }

        if (card.Why is not null)
        {
            parts.Warn($"rejected a card: {card.Why}");
            parts.Profile.RejectedCard(tag, card.Why);
            return TagAnswer.No with
            {
                IsInvalid = !IsCard(tag)
                    || card.Why is CardReaders.UnknownCard or CardReaders.SeveralCards,
            };
        }

        Accept(tag);
        return LimitCache(new TagAnswer(true, parts.ToWall(card.LeaveBy), GroupOf(card)), tag);
    }

    /// <summary>Lets a card that must be authorized online expire once its driver has had time to
    /// plug in. Nobody would pay for a session that the station starts from its cache.</summary>
    /// <param name="answer">The response to the tag.</param>
    /// <param name="tag">Any tag.</param>
    /// <param name="transaction">The tag's transaction. After a restart, only it shows that the tag
    /// is a card, which may be such a one.</param>
    public TagAnswer LimitCache(TagAnswer answer, string tag, OcppTransaction? transaction = null)
    {
        DateTimeOffset soon = Now + OcppLimits.PlugInMax;
        bool isOnlineOnly =
            parts.Station.IsOnlineOnly(tag) ?? transaction is { Card: not null, IsFree: false };
        return answer.IsAccepted && isOnlineOnly && !(answer.Until < soon)
            ? answer with { Until = soon }
            : answer;
    }

    /// <summary>Checks the card of a transaction that started offline.</summary>
    public async Task<TagAnswer> CheckAsync(string card, ChargerEvse evse)
    {
        CardAnswer answer =
            await parts.Station.CheckCardAsync(card, evse.Id, parts.Stopping).ConfigureAwait(false);
        if (answer.IsUndecided)
        {
            return TagAnswer.Undecided(Now);
        }

        if (answer.Why is { } why)
        {
            parts.Profile.RejectedCard(card, why);
        }

        return new TagAnswer(answer.Why is null);
    }

    /// <summary>Returns when a tag was accepted, if that was recently, and forgets it.</summary>
    public DateTimeOffset? Take(string tag)
    {
        lock (_gate)
        {
            return _accepted.Remove(tag, out DateTimeOffset at) && Now - at < OcppLimits.PlugInMax
                ? at
                : null;
        }
    }

    /// <summary>Returns when a tag was accepted that has not started a transaction yet.</summary>
    public DateTimeOffset? AcceptedAt(string tag)
    {
        lock (_gate)
        {
            return _accepted.TryGetValue(tag, out DateTimeOffset at)
                && Now - at < OcppLimits.PlugInMax
                ? at
                : null;
        }
    }

    private void Accept(string tag)
    {
        lock (_gate)
        {
            _accepted[tag] = Now;
            if (_accepted.Count > OcppLimits.EvsesMax)
            {
                _accepted.Remove(_accepted.MinBy(each => each.Value).Key);
            }
        }
    }

    /// <summary>The group ID lets a card use a connector that ReserveNow has locked.</summary>
    private string? GroupOf(CardAnswer card)
    {
        if (card is not { Secret: { } secret, Evse: { } evse })
        {
            return card.Evse is { } held ? parts.GroupAt(held) : null;
        }

        string text = Convert.ToHexStringLower(secret);
        return parts.GroupAt(evse)
            ?? store.Active.LastOrDefault(each => each.Secret == text)?.Group;
    }

    private async Task<CardAnswer> AskAsync(string tag, ChargerEvse[] evses, CancellationToken ct)
    {
        if (!IsCard(tag))
        {
            return new CardAnswer($"its ID must have 1 to {DeviceLimits.CardMax} characters");
        }

        try
        {
            return await parts.Station
                .AuthorizeAsync(tag, evses is [{ } only] ? only.Id : null, parts.Stopping)
                .WaitAsync(ct).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return new CardAnswer("the node did not respond in time") { IsUndecided = true };
        }
    }

    /// <summary>Free charging needs only an EVSE that nobody has reserved.</summary>
    private async Task<CardAnswer> AskForFreeAsync(ChargerEvse[] evses, CancellationToken ct)
    {
        string why = "no EVSE is free";
        foreach (ChargerEvse evse in evses.Where(each => parts.Station.TurnOf(each.Id) is null))
        {
            try
            {
                WalkInAnswer answer = await parts.Station.AskWalkInAsync(evse.Id, parts.Stopping)
                    .WaitAsync(ct).ConfigureAwait(false);
                if (answer.Why is null)
                {
                    return new CardAnswer(null, answer.LeaveBy);
                }

                why = answer.Why;
            }
            catch (OperationCanceledException)
            {
                // Free charging continues without the node. The start is checked again.
                return new CardAnswer(null);
            }
        }

        return new CardAnswer(why);
    }
}
