using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>Lists OCPP charging stations from the data directory, even if no node runs.</summary>
public static class ChargerList
{
    /// <summary>Lists all stations, or only the one with an ID.</summary>
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public static ChargerAnswer[] Read(string dataDirectory, string? id = null)
    {
        string file = GatewayFile.PathOf(dataDirectory);
        return File.Exists(file)
            ? [.. GatewayFile.Load(file).Chargers.Where(each => id is null || each.Id == id)
                .Select(each => Describe(each, file))]
            : [];
    }

    /// <summary>Returns whether no gateway runs. The lock of one on another machine may not be
    /// visible here, so that one never counts as down.</summary>
    public static bool IsGatewayDown(string dataDirectory)
    {
        string folder = Path.Combine(dataDirectory, GatewayDatabase.Folder);
        return !GatewayDatabase.IsRemote(folder)
            && !DataLock.IsLocked(Path.Combine(folder, GatewayDatabase.LockFileName));
    }

    /// <summary>Returns the station that serves an EVSE, and its folder.</summary>
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    internal static (ChargerAnswer Charger, string Folder)? Find(
        string dataDirectory, Primitives.EvseId evse)
    {
        string file = GatewayFile.PathOf(dataDirectory);
        ChargerConfig? found = File.Exists(file)
            ? GatewayFile.Load(file).Chargers.FirstOrDefault(
                each => each.Evses.Any(served => served.Id == evse))
            : null;
        return found is null
            ? null
            : (Describe(found, file),
                Gateway.FolderOf(Path.GetDirectoryName(file)!, found.Station));
    }

    private static ChargerAnswer Describe(ChargerConfig charger, string file)
    {
        string folder = Gateway.FolderOf(Path.GetDirectoryName(file)!, charger.Station);
        ChargerSeen? seen = ChargerSeen.Read(folder);
        ChargerConnectorAnswer[] connectors =
            ConnectorsOf(charger, seen?.Connectors ?? [], KeptAvailability.Read(folder));
        return new ChargerAnswer(
            charger.Id, [.. charger.Evses.Select(each => $"{each.Id}")], seen?.Model ?? "",
            seen?.Firmware ?? "", seen?.Version ?? "", seen?.HeardAt, [.. seen?.Cannot ?? []],
            seen?.IsOnline(TimeProvider.System.GetUtcNow()) == true, charger.FreeCharging == true,
            charger.MeterFactor > 1, connectors, [.. NotesOf(seen, connectors).Distinct()],
            Describe(seen?.FirmwareUpdate), Describe(seen?.Diagnostics), charger.CardReader,
            charger.GridPhase,
            seen?.RejectedCard is { } card ? new(card.At, card.MaskedId, card.Why) : null);
    }

    private static ChargerTransferAnswer? Describe(Transfer? transfer) => transfer is null
        ? null
        : new ChargerTransferAnswer(
            transfer.Status, transfer.At,
            transfer.HasSucceeded() || transfer.HasFailed() ? transfer.HasSucceeded() : null,
            transfer.FileName);

    private static ChargerConnectorAnswer[] ConnectorsOf(
        ChargerConfig charger, ConnectorSeen[] reported, KeptAvailability availability) =>
    [
        .. from number in charger.Evses.SelectMany(each => each.Connectors)
               .Union(reported.Select(each => each.Connector)).Order()
           from status in reported.Where(each => each.Connector == number).DefaultIfEmpty()
           let evse = charger.Evses.FirstOrDefault(each => each.Connectors.Contains(number))
           select new ChargerConnectorAnswer(
               number, status?.ConnectorId, evse?.Id.ToString(),
               status?.Status, status?.Error, availability.ByOperator.Contains(number)),
    ];

    private static IEnumerable<string> NotesOf(
        ChargerSeen? seen, ChargerConnectorAnswer[] connectors)
    {
        foreach (ChargerConnectorAnswer each in
            connectors.Where(each => each is { Connector: > 0, Evse: null }))
        {
            yield return $"Connector {each.Connector} has no EVSE. Publish one, and run "
                + "'tomada ocpp add' again.";
        }

        if (seen?.RebootFor is [_, ..] keys)
        {
            yield return $"Needs a restart to apply {string.Join(", ", keys)}. "
                + (seen.IsResetDue
                    ? "The gateway restarts it when it is idle."
                    : "Run 'tomada ocpp reset'.");
        }

        foreach (string what in seen?.Cannot ?? [])
        {
            yield return Explain(what);
        }
    }

    /// <summary>Explains the effect of a request that a station rejected or ignored.</summary>
    private static string Explain(string what) => what switch
    {
        "reservation" => "Cannot hold reservations. The gateway rejects other drivers instead.",
        "boot notification" =>
            "Does not report its model on request. The model is updated at its next restart.",
        _ when what.StartsWith("status of", StringComparison.Ordinal) =>
            "Does not send its status on request. The status is updated when it next changes.",
        "MeterValueSampleInterval" or "TxUpdatedInterval" =>
            $"Did not accept {what}. It sends meter readings at its own interval.",
        "MeterValuesSampledData" or "TxUpdatedMeasurands" =>
            $"Did not accept {what}. Without readings, energy limits cannot stop a car.",
        "TxStartedMeasurands" or "TxEndedMeasurands" =>
            $"Did not accept {what}. Energy outside its periodic readings may be unbilled.",
        "StopTxnSampledData" => $"Did not accept {what}. The final reading is still billed.",
        "StopTransactionOnInvalidId" or "StopTxOnInvalidId" =>
            $"Did not accept {what}. The gateway stops rejected cards remotely.",
        "TxStartPoint" or "TxStopPoint" =>
            $"Did not accept {what}. It decides itself when a transaction starts or ends.",
        "ConnectionTimeOut" or "EVConnectionTimeOut" =>
            $"Did not accept {what}. It decides itself how long a driver has to plug in.",
        "local list" => "Did not store the whole local list. Some cards do not work offline.",
        "LocalAuthListEnabled" or "Enabled" or "LocalAuthorizeOffline" =>
            "Did not switch its local list on. Cards may not work offline.",
        "AllowOfflineTxForUnknownId" or "OfflineTxForUnknownIdEnabled" =>
            $"Did not accept {what}. Unknown cards may charge for free while it is offline.",
        "LocalPreAuthorize" =>
            $"Did not accept {what}. A blocked card may charge until the gateway stops it.",
        _ => $"Did not accept {what}. Charging and billing do not depend on it.",
    };
}
