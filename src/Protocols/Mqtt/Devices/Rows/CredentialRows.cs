using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Devices.Rows;

/// <summary>The secrets of devices, as their HMAC.</summary>
internal static class CredentialRows
{
    private const string Table = "device_credentials";

    /// <param name="device">kind/id.</param>
    /// <param name="hmac">Empty: it has none any more.</param>
    public static LoggedMessage EventOf(string device, byte[] hmac) =>
        new(device, EventTopic.Credential, hmac);

    /// <summary>Does what a row of the log says, when it is about a secret.</summary>
    public static bool TryApply(SqliteConnection connection, LoggedMessage message)
    {
        if (message.Topic != EventTopic.Credential)
        {
            return false;
        }

        connection.Execute("DELETE FROM device_credentials WHERE device = ?1", message.Device);
        if (message.Payload.Length > 0)
        {
            connection.Execute(
                "INSERT INTO device_credentials VALUES (?1, ?2, ?3)",
                message.Device, message.Payload, RowHash.Of(
                    Table, message.Device, message.Payload));
        }

        return true;
    }

    public static List<(string Device, byte[] Hmac)> Read(SqliteConnection connection) =>
        connection.Select(
            "SELECT device, hmac, sha256 FROM device_credentials ORDER BY device",
            row =>
            {
                string device = row.GetString(0);
                return (device, RowHash.Check(Table, device, row.Blob(1), row.Blob(2)));
            });

    public static void Clear(SqliteConnection connection) =>
        connection.Execute("DELETE FROM device_credentials");

    /// <summary>Every row as a text, in an order of their own.</summary>
    public static List<string> Dump(SqliteConnection connection) => connection.Select(
        "SELECT device || ' ' || hex(hmac) || hex(sha256) FROM device_credentials "
        + "ORDER BY device",
        row => row.GetString(0));
}
