using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Rows;

/// <summary>
/// Topics of rows in the log that no device said: what the company did for one, beside the ledger.
/// The other tables follow from these rows.
/// </summary>
internal static class EventTopic
{
    // All of them are from the first to before the second: '0' follows '/' in the order of texts.
    public const string From = "node/";
    public const string To = "node0";

    public const string Credential = "node/credential";
    public const string Name = "node/name";
    public const string Proof = "node/proof/";
    public const string Reply = "node/reply/";
    public const string Transaction = "node/transaction/";
    public const string Reservation = "node/reservation/";
    public const string Trip = "node/trip/";
    public const string Itinerary = "node/itinerary/";
    public const string End = "node/end/";

    /// <summary>The request that a topic names after its beginning.</summary>
    public static bool TryReadId(string topic, string beginning, out MessageId id)
    {
        bool isSo = topic.StartsWith(beginning, StringComparison.Ordinal);
        id = isSo ? MessageId.Parse(topic[beginning.Length..]) : default;
        return isSo;
    }
}
