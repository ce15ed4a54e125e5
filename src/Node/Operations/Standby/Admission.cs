using System.Security.Cryptography;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Backup;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>
/// Lets a backup create only one standby. The active node stores the hash of its standby's secret
/// pass. A new standby must show that hash, which it has from its backup, and then replaces it.
/// </summary>
internal static class Admission
{
    public const string Key = "standby-pass";

    public const string RejectedText =
        "The active node has admitted another standby since the backup from which this one was "
        + "created. If that was not you, someone has a copy of your keys; see "
        + "docs/how-to/keys.md. Otherwise, make a new backup and run 'tomada standby "
        + "create' with --replace.";

    /// <summary>Reads the stored hash; null if no standby has been admitted.</summary>
    public static string? Read(SqliteConnection db) =>
        DatabaseSnapshot.ReadMeta(db, Key) is { } hash ? Convert.ToHexString(hash) : null;

    /// <summary>Returns whether a request comes from the standby with a stored hash.</summary>
    public static bool IsFrom(byte[]? admitted, EventsRequest request) =>
        admitted is not null && CryptographicOperations.FixedTimeEquals(admitted, HashOf(request));

    /// <summary>Admits a new standby, inside a write. Returns false if its backup is too old.
    /// </summary>
    public static bool TryAdmit(SqliteConnection db, EventsRequest request)
    {
        if (request.Pass is null)
        {
            return false;
        }

        if (Read(db) is { } expected && !CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(request.Invitation ?? "")))
        {
            return false;
        }

        MetaRows.Write(db, new MetaRecord(Key, HashOf(request)));
        return true;
    }

    private static byte[] HashOf(EventsRequest request) =>
        SHA256.HashData(Encoding.UTF8.GetBytes(request.Pass ?? ""));
}
