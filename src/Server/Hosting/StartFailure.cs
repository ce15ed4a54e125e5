using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Hosting;

/// <summary>
/// Recognizes the failures of a node that can pass without a change of its configuration. They must
/// not exit with code 3, after which systemd does not restart the node.
/// </summary>
public static class StartFailure
{
    /// <summary>Returns the error to report, or null if the failure is of another kind.</summary>
    public static UserException? AsTemporary(Exception failure, string dataDirectory)
    {
        if (failure is StoreFailedException)
        {
            return null;
        }

        for (Exception? cause = failure; cause is not null; cause = cause.InnerException)
        {
            if (cause is StoreFailedException)
            {
                return new UserException(ExitCodes.Disk, cause.Message);
            }

            if (IsDisk(cause, dataDirectory))
            {
                return new UserException(
                    ExitCodes.Disk,
                    $"{dataDirectory} cannot be written: {cause.Message.TrimEnd('.')}. No data was "
                    + "lost. Free some space or replace the disk, then start the node again.");
            }

            if (failure is DataDirectoryException
                && cause is SocketException { SocketErrorCode: SocketError.AddressNotAvailable })
            {
                return UserException.Unreachable(
                    $"{failure.Message.TrimEnd('.')}. If the network is not up yet, start the node "
                    + "again when it is.");
            }
        }

        return null;
    }

    private static bool IsDisk(Exception cause, string dataDirectory) => cause switch
    {
        SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_FULL } => true,
        SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_IOERR } => true,
        // SQLite does not report why it cannot create a file.
        SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_CANTOPEN } =>
            new DriveInfo(dataDirectory).AvailableFreeSpace == 0,
        _ => Files.IsDiskFailure(cause),
    };
}
