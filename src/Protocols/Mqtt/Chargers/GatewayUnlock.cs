using Tomada.Api.Control;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Roaming;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>Passes an eMSP's request to unlock a connector to the OCPP gateway.</summary>
internal sealed class GatewayUnlock(string dataDirectory)
{
    /// <summary>Returns null if the gateway does not serve the EVSE.</summary>
    public async Task<OrderResult?> UnlockAsync(UnlockCall call, CancellationToken stop)
    {
        string file = GatewayFile.PathOf(dataDirectory);
        try
        {
            IEnumerable<ChargerUnlockRequest> requests =
                from charger in File.Exists(file) ? GatewayFile.Load(file).Chargers : []
                from evse in charger.Evses
                where evse.Id == call.Evse
                let at = Math.Min(call.Connector ?? 1, evse.Connectors.Length) - 1
                select new ChargerUnlockRequest(charger.Id, evse.Connectors[at]);
            if (requests.FirstOrDefault() is not { } request)
            {
                return null;
            }

            ChargerResultAnswer answer =
                await new ChargerControl(dataDirectory).UnlockAsync(request, stop);
            return answer.Accepted ? OrderResult.Done : Describe(answer.Result);
        }
        catch (Exception failure) when (failure is UserException or GatewayConfigException)
        {
            // The message is for the company's own staff, and can name its files.
            return OrderResult.Unanswered("the gateway did not respond");
        }
    }

    /// <summary>Any result but a certain failure is unknown.</summary>
    private static OrderResult Describe(string result) => result switch
    {
        "NotSupported" =>
            OrderResult.Rejected(ReplyCode.Invalid, "the station cannot unlock this connector"),
        "UnlockFailed" or "UnknownConnector" => Failed("the station did not unlock the connector"),
        "the charging station is not connected" => Failed(result),
        _ when result == "OngoingAuthorizedTransaction"
            || result.StartsWith("a car is charging", StringComparison.Ordinal) =>
            Failed("the station did not unlock the connector; stop the session first"),
        _ => OrderResult.Unanswered("the station reported no result"),
    };

    private static OrderResult Failed(string why) =>
        OrderResult.Rejected(ReplyCode.Unavailable, why);
}
