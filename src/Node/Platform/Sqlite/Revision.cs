using System.Buffers.Binary;
using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Microsoft.Win32.SafeHandles;
using SQLitePCL;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Shows whether a database is the one that this directory last wrote. Every synced change raises a
/// number in the database's header, and the number is then recorded in <c>revisions/</c>. The
/// record can lag but never lead, so only a lost or replaced file is behind it.
/// </summary>
internal sealed class Revision : IDisposable
{
    /// <summary>The folder of the records. A directory without it keeps none.</summary>
    public const string FolderName = "revisions";

    private const int RecordBytes = 8;
    private const string DamageSuffix = ".damaged";

    private readonly string _path;
    private readonly SafeFileHandle _record;
    private int? _pending;

    private Revision(string path)
    {
        _path = path;
        _record = File.OpenHandle(
            path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
    }

    /// <summary>Reads a database's number; 0 if it has none.</summary>
    public static int Of(SqliteConnection db) => (int)db.Number("PRAGMA application_id");

    /// <summary>Returns whether a database has existed at this path.</summary>
    public static bool IsExpected(string path) => Read(path) is not null || IsDamaged(path);

    /// <summary>Returns whether a database is another one than its record describes.</summary>
    public static bool IsReplaced(string path, SqliteConnection db) => Read(path) is { } recorded
        && unchecked((uint)(Of(db) - recorded)) > NodeLimits.RevisionLeadMax;

    /// <summary>Continues a database's record, or begins one.</summary>
    /// <returns>Null if the directory keeps no records, or if the file was replaced. The record of
    /// such a file stays as it is, so that the next start still finds the mismatch.</returns>
    public static Revision? Open(string path, SqliteConnection db)
    {
        string record = RecordOf(path);
        if (!Directory.Exists(Path.GetDirectoryName(record)) || IsReplaced(path, db))
        {
            return null;
        }

        if (Read(path) is null)
        {
            // A random start also tells apart two files that continue the same backup.
            int first = RandomNumberGenerator.GetInt32(1, int.MaxValue / 2);
            db.RunScript(SetTo(first));
            AtomicFile.Replace(record, Encode(first));
        }

        return new Revision(record);
    }

    /// <summary>Creates the folder for a database's record.</summary>
    public static void KeepRecordsBeside(string path) =>
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(RecordOf(path))!);

    /// <summary>Deletes a database's record, so that the next file there is accepted.</summary>
    public static void Forget(string path)
    {
        string record = RecordOf(path);
        if (File.Exists(record) || IsDamaged(path))
        {
            File.Delete(record);
            File.Delete(record + DamageSuffix);
            DiskSync.Folder(Path.GetDirectoryName(record)!);
        }
    }

    /// <summary>Leaves a mark for the health check and the next start.</summary>
    public static void NoteDamage(string path)
    {
        try
        {
            PrivateFiles.Create(RecordOf(path) + DamageSuffix).Dispose();
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // The mark exists, or the directory keeps no records. The caller reports the damage.
        }
    }

    public static bool IsDamaged(string path) => File.Exists(RecordOf(path) + DamageSuffix);

    /// <summary>Returns a value that differs after each changed row.</summary>
    public static int CountChanges(SqliteConnection db) => raw.sqlite3_total_changes(db.Handle);

    /// <summary>Raises the number at the end of a synced write that has changed a row.</summary>
    /// <param name="db">A connection inside the write.</param>
    /// <param name="changesBefore"><see cref="CountChanges"/> at the start of the write.</param>
    public void Raise(SqliteConnection db, int changesBefore)
    {
        _pending = CountChanges(db) == changesBefore ? null : unchecked(Of(db) + 1);
        if (_pending is { } number)
        {
            SqliteException.ThrowExceptionForRC(
                raw.sqlite3_exec(db.Handle, SetTo(number)), db.Handle);
        }
    }

    /// <summary>Records the raised number, once its write is on disk.</summary>
    public void Record()
    {
        if (_pending is not { } number)
        {
            return;
        }

        try
        {
            RandomAccess.Write(_record, Encode(number), 0);
            if (number % (NodeLimits.RevisionLeadMax / 4) == 0)
            {
                DiskSync.File(_record, _path, dataOnly: true);
            }
        }
        catch (IOException)
        {
            // The write itself has succeeded. The record lags until the next one.
        }
    }

    public void Dispose() => _record.Dispose();

    /// <summary>The name does not begin like the database's, which <c>rm bank.db*</c> deletes.
    /// </summary>
    private static string RecordOf(string path) => Path.Combine(
        Path.GetDirectoryName(path)!, FolderName, Path.GetFileName(path).Replace(".db", ""));

    private static string SetTo(int number) =>
        FormattableString.Invariant($"PRAGMA application_id = {number}");

    private static byte[] Encode(int number)
    {
        byte[] bytes = new byte[RecordBytes];
        BinaryPrimitives.WriteInt32BigEndian(bytes, number);
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(sizeof(int)), ~number);
        return bytes;
    }

    /// <summary>A damaged record counts as none, because it says nothing about the database.
    /// </summary>
    private static int? Read(string path)
    {
        string record = RecordOf(path);
        byte[] bytes = File.Exists(record) ? File.ReadAllBytes(record) : [];
        return bytes.Length == RecordBytes
            && BinaryPrimitives.ReadInt32BigEndian(bytes) is var number
            && bytes.AsSpan().SequenceEqual(Encode(number))
                ? number
                : null;
    }
}
