using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>
/// One version of OCPP: what its chargers say, as <see cref="ReportHandler"/> takes it, and what
/// they are told, in their own form.
/// </summary>
internal interface IOcppVersion
{
    /// <summary>The name of the WebSocket subprotocol.</summary>
    string Subprotocol { get; }

    /// <summary>The answer to a call; null for a call that this version does not have.</summary>
    Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk);

    /// <summary>The requests that configure and maintain a station.</summary>
    IOcppManagement Management { get; }

    /// <summary>Asks whether it can hold a reservation, among other things.</summary>
    Order AskForFeatures();

    /// <summary>What it answered; a charger that does not say it may be able to.</summary>
    bool HasReservations(JsonElement answer);

    /// <summary>Asks for a message now.</summary>
    /// <param name="message">As OCPP 1.6 names it.</param>
    /// <param name="connector">From 1; null for the whole charger.</param>
    /// <param name="connectorId">In OCPP 2.0.1, the connector within that EVSE; default 1.</param>
    Order Trigger(string message, int? connector = null, int? connectorId = null);

    Order Start(int connector, string tag, int number);

    Order Stop(OcppTransaction transaction);

    Order Reserve(int number, int connector, string tag, string group, DateTimeOffset until);

    Order CancelReservation(int number);

    Order Switch(int connector, bool isOperative);

    /// <summary>To start anew: when nobody charges, or at once.</summary>
    Order Reset(bool isForced);

    /// <summary>To let go of a cable.</summary>
    Order Unlock(int connector, int? connectorId);
}
