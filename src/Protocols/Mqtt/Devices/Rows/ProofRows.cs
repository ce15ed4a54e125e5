using System.Buffers.Binary;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Devices.Rows;

/// <summary>Certificates and tokens of devices, beside their secrets.</summary>
internal static class ProofRows
{
    private const string Table = "device_proofs";
    private const int HeaderSize = 8;

    public static LoggedMessage EventOf(KeptProof kept)
    {
        byte[] bytes = new byte[HeaderSize + kept.Proof.Length];
        BinaryPrimitives.WriteInt64BigEndian(bytes, kept.UntilMs);
        kept.Proof.CopyTo(bytes, HeaderSize);
        return new LoggedMessage(kept.Device, TopicOf(kept.Kind), bytes);
    }

    public static LoggedMessage RemovalOf(string device, CredentialKind kind) =>
        new(device, TopicOf(kind), []);

    /// <summary>Does what a row of the log says, when it is about a proof.</summary>
    public static bool TryApply(SqliteConnection connection, LoggedMessage message)
    {
        if (!message.Topic.StartsWith(EventTopic.Proof, StringComparison.Ordinal))
        {
            return false;
        }

        long kind = long.Parse(
            message.Topic[EventTopic.Proof.Length..], CultureInfo.InvariantCulture);
        connection.Execute(
            "DELETE FROM device_proofs WHERE device = ?1 AND kind = ?2", message.Device, kind);
        if (message.Payload.Length > HeaderSize)
        {
            KeptProof kept = new(
                message.Device, (CredentialKind)kind, message.Payload[HeaderSize..],
                BinaryPrimitives.ReadInt64BigEndian(message.Payload));
            connection.Execute(
                "INSERT INTO device_proofs VALUES (?1, ?2, ?3, ?4, ?5)",
                kept.Device, kind, kept.UntilMs, kept.Proof,
                RowHash.Of(Table, KeyOf(kept), kept.Proof));
        }

        return true;
    }

    public static List<KeptProof> Read(SqliteConnection connection) => connection.Select(
        "SELECT device, kind, until_ms, proof, sha256 FROM device_proofs ORDER BY device, kind",
        row =>
        {
            KeptProof kept = new(
                row.GetString(0), (CredentialKind)row.GetInt64(1), row.Blob(3), row.GetInt64(2));
            RowHash.Check(Table, KeyOf(kept), kept.Proof, row.Blob(4));
            return kept;
        });

    public static void Clear(SqliteConnection connection) =>
        connection.Execute("DELETE FROM device_proofs");

    /// <summary>Every row as a text, in an order of their own.</summary>
    public static List<string> Dump(SqliteConnection connection) => connection.Select(
        "SELECT device || ' ' || kind || ' ' || until_ms || ' ' || hex(proof) "
        + "|| hex(sha256) FROM device_proofs ORDER BY device, kind",
        row => row.GetString(0));

    private static string TopicOf(CredentialKind kind) =>
        EventTopic.Proof + ((int)kind).ToString(CultureInfo.InvariantCulture);

    private static string KeyOf(KeptProof kept) => string.Create(
        CultureInfo.InvariantCulture, $"{kept.Device} {(int)kept.Kind} {kept.UntilMs}");
}
