using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>What a charger says, in the same words for every version of OCPP.</summary>
internal sealed class ReportHandler(
    ChargerParts parts, TransactionHandler transactions, ConnectorHandler connectors,
    ReservationOrders reservations)
{
    private readonly HashSet<string> _noted = [];

    /// <summary>What the clock of a charger shall be.</summary>
    public DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Handles a BootNotification. One that was not requested means a reboot.</summary>
    public void Hear(BootReport word)
    {
        if (parts.Profile.Boot(word))
        {
            transactions.Rebooted();
        }
    }

    public void Hear(StatusReport word) => connectors.Hear(word);

    public void Hear(ReadingsReport word) => transactions.Hear(word);

    public Task<StartAnswer> StartAsync(StartReport word) => transactions.StartAsync(word);

    public void Stop(StopReport word) => transactions.Stop(word);

    /// <summary>It keeps a reservation no longer.</summary>
    public void Dropped(int reservation) => reservations.Dropped(reservation);

    /// <summary>What it was told to start with, by the number of that order.</summary>
    public string? TagOf(int? order) => order is null ? null : parts.Starts.TagOf(order);

    /// <summary>
    /// Whether a tag may charge somewhere at this charger: OCPP does not say at which connector.
    /// </summary>
    public async Task<TagAnswer> AuthorizeAsync(string tag)
    {
        TagAnswer answer = await AnswerAsync(tag).ConfigureAwait(false);
        if (answer.IsAccepted)
        {
            transactions.CameIn(tag);
        }

        return answer;
    }

    /// <summary>Something that no session depends on; the same kind is told once.</summary>
    public void Note(OcppFrame.Call call)
    {
        string kind = $"{call.Action} {call.Payload.Text("vendorId")}";
        if (_noted.Count < OcppLimits.NotedMax && _noted.Add(kind))
        {
            parts.Progress.Report(new ChargerEvent.Noted(
                parts.Config.Id, call.Action, call.Payload.GetRawText()));
        }
    }

    private async Task<TagAnswer> AnswerAsync(string tag)
    {
        // Who charges may also end that.
        if (parts.Starts.IsExpected(tag)
            || transactions.Has(each => each.IsOpen && each.Tag == tag))
        {
            return TagAnswer.Yes;
        }

        foreach (ChargerEvse evse in parts.Config.Evses)
        {
            if (parts.SecretOf(tag, evse.Id) is not null)
            {
                string? group = parts.Station.TurnOf(evse.Id) is { } turn
                    ? parts.TagOf("group", turn.Leg)
                    : null;
                return new TagAnswer(true, Group: group);
            }
        }

        foreach (ChargerEvse evse in parts.Config.Evses)
        {
            WalkInAnswer answer = await parts.Station.AskWalkInAsync(
                evse.Id, CancellationToken.None).ConfigureAwait(false);
            if (answer.Why is null)
            {
                return new TagAnswer(true, answer.LeaveBy is { } leaveBy
                    ? Now + (leaveBy.Since(parts.Clock.Now) / parts.Clock.Factor)
                    : null);
            }
        }

        return TagAnswer.No;
    }
}
