namespace Tomada.Ocpp;

/// <summary>Handles a charging station's messages, whatever its version of OCPP.</summary>
internal sealed class ReportHandler(
    ChargerParts parts, TransactionHandler transactions, ConnectorHandler connectors,
    ReservationOrders reservations, CardMask mask)
{
    private const int ActionMax = 50;

    private readonly HashSet<string> _noted = [];

    /// <summary>The time to which charging stations set their clocks.</summary>
    public DateTimeOffset Now => parts.Wall.GetUtcNow();

    public TransactionHandler Transactions => transactions;

    /// <summary>The connector of a start that names none. 0 if there are several.</summary>
    public int OnlyConnector => parts.Config.Evses is [{ Connectors: [int only] }] ? only : 0;

    /// <summary>Returns the response to a call.</summary>
    public async Task<byte[]> AnswerAsync(IOcppVersion version, OcppFrame.Call call)
    {
        try
        {
            if (await version.AnswerAsync(call, this).ConfigureAwait(false) is { } answer)
            {
                if (call.Action is "MeterValues" or "TransactionEvent")
                {
                    await transactions.SyncAsync().ConfigureAwait(false);
                }

                return OcppMessages.Result(call.Id, answer);
            }
        }
        catch (OperationCanceledException) when (parts.Stopping.IsCancellationRequested)
        {
            return OcppMessages.Failure(call.Id, "InternalError", "The gateway is stopping.");
        }
        catch (TimeoutException late)
        {
            return OcppMessages.Failure(call.Id, "InternalError", late.Message);
        }
        catch (Exception failed) when (!parts.Stopping.IsCancellationRequested)
        {
            // The charging station repeats a transaction message after an error.
            parts.Warn(failed is IOException or UnauthorizedAccessException
                ? $"cannot store {call.Action}: {failed.Message}"
                : $"internal error in {call.Action}: {failed}");
            return OcppMessages.Failure(call.Id, "InternalError", string.Empty);
        }

        string action = string.Concat(call.Action.Where(char.IsAsciiLetterOrDigit).Take(ActionMax));
        parts.Warn($"'{action}' is not a request of a charging station in {version.Subprotocol}");
        return OcppMessages.Failure(call.Id, "NotImplemented", string.Empty);
    }

    /// <summary>Handles a BootNotification. One that was not requested means a reboot.</summary>
    public void Hear(BootReport word)
    {
        if (parts.Profile.Boot(word))
        {
            transactions.Rebooted();
        }
    }

    public void Hear(StatusReport status)
    {
        // The text of a fault goes to the node, and can quote a card.
        connectors.Hear(status with { Error = status.Error is { } text ? mask.Text(text) : null });
        transactions.StatusChanged(status);
    }

    /// <summary>Handles a reservation that the charging station no longer holds.</summary>
    public void Dropped(int reservation) => reservations.Dropped(reservation);

    /// <summary>Logs a malformed message. It is still answered, or it would be repeated.</summary>
    /// <param name="call">The message.</param>
    /// <param name="required">The fields that its schema requires and the gateway uses.</param>
    public void Check(OcppFrame.Call call, params string[] required)
    {
        string[] missing = Array.FindAll(required, name => !IsUsable(call, name));
        if (missing.Length > 0)
        {
            parts.Warn($"{call.Action} has no valid {string.Join(", ", missing)}");
        }
    }

    /// <summary>Reports a message that no session depends on, once for each kind.</summary>
    public void Note(OcppFrame.Call call)
    {
        string kind = $"{call.Action} {call.Payload.Text("vendorId")}";
        if (_noted.Count < OcppLimits.NotedMax && _noted.Add(kind))
        {
            parts.Progress.Report(new ChargerEvent.Noted(
                parts.Config.Id, call.Action, call.Payload.GetRawText()));
        }
    }

    private static bool IsUsable(OcppFrame.Call call, string name) => name switch
    {
        "timestamp" => call.Payload.Time(name) is not null,
        "meterStart" or "meterStop" => MeterValues.ParseRegister(call.Payload, name) is not null,
        "connectorId" or "evseId" or "seqNo" => call.Payload.Int(name) >= 0,
        "meterValue" => call.Payload.Items(name).Any(),
        "eventType" => call.Payload.Text(name) is "Started" or "Updated" or "Ended",
        "idToken" => call.Payload.Field(name)?.Text(name) is not null,
        "transactionInfo" => Ocpp201.NameOf(call.Payload) is not null,
        _ => call.Payload.Text(name) is not null,
    };
}
