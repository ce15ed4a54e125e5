using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>
/// Passes operators' requests to the gateway, in whichever process it runs. Each request is a file
/// <c>orders/ID.STATION.order</c>, and the gateway responds with a file <c>.answer</c>.
/// </summary>
public static class OperatorOrders
{
    private const string Waiting = ".order";
    private const string Taken = ".taken";
    private const string Answered = ".answer";

    /// <summary>Submits a request and waits. Returns null if no gateway picks it up.</summary>
    /// <param name="gatewayFolder">The directory of <c>gateway.json</c>.</param>
    /// <param name="station">The charging station's device ID.</param>
    /// <param name="order">The request.</param>
    /// <param name="stop">Cancels the request, unless the gateway has picked it up.</param>
    public static async Task<OperatorAnswer?> SubmitAsync(
        string gatewayFolder, string station, OperatorOrder order, CancellationToken stop)
    {
        string folder = Directory.CreateDirectory(FolderOf(gatewayFolder)).FullName;
        string path = Path.Combine(folder, $"{Guid.NewGuid():N}.{station}");

        // Only the owner may read the file, because it can contain a card ID or a password.
        AtomicFile.Replace(
            path + Waiting,
            JsonSerializer.SerializeToUtf8Bytes(order, ManagementJson.Default.OperatorOrder));
        try
        {
            return await WaitAsync(path, stop).ConfigureAwait(false);
        }
        finally
        {
            File.Delete(path + Waiting);
            File.Delete(path + Answered);
        }
    }

    /// <summary>Executes the requests that arrive, until cancelled.</summary>
    /// <param name="gatewayFolder">The directory of <c>gateway.json</c>.</param>
    /// <param name="execute">Executes a request at the station with this device ID.</param>
    /// <param name="warn">Receives file errors.</param>
    /// <param name="stop">Stops picking up requests.</param>
    internal static async Task ServeAsync(
        string gatewayFolder, Func<string, OperatorOrder, Task<OperatorAnswer>> execute,
        Action<string> warn, CancellationToken stop)
    {
        DirectoryInfo folder = new(FolderOf(gatewayFolder));
        string? lastError = null;
        using PeriodicTimer poll = new(ManagementLimits.OrderPoll);
        while (await poll.WaitForNextTickAsync(stop).ConfigureAwait(false))
        {
            try
            {
                folder.Refresh();
                foreach (FileInfo file in folder.Exists ? folder.GetFiles() : [])
                {
                    Take(file, execute, warn);
                }
            }
            catch (Exception failure) when (Files.IsFailure(failure))
            {
                if (failure.Message != lastError)
                {
                    warn($"cannot read the requests in {folder.FullName}: {failure.Message}");
                }

                lastError = failure.Message;
            }
        }
    }

    private static async Task<OperatorAnswer?> WaitAsync(string path, CancellationToken stop)
    {
        long since = TimeProvider.System.GetTimestamp();
        using PeriodicTimer poll = new(ManagementLimits.OrderPoll);
        while (true)
        {
            await poll.WaitForNextTickAsync(stop).ConfigureAwait(false);
            if (File.Exists(path + Answered))
            {
                return JsonFile.Read(path + Answered, ManagementJson.Default.OperatorAnswer);
            }

            TimeSpan waited = TimeProvider.System.GetElapsedTime(since);
            if (waited > OcppLimits.OrderTakenMax && Claim(path) is not null)
            {
                return null;
            }

            if (waited > ManagementLimits.OrderDoneMax)
            {
                return OperatorAnswer.Failed(
                    "the gateway took the request but reported no result. Check the station with "
                    + "'tomada ocpp list' before you try again.");
            }
        }
    }

    private static void Take(
        FileInfo file, Func<string, OperatorOrder, Task<OperatorAnswer>> execute,
        Action<string> warn)
    {
        // Its sender was killed. A forgotten reset must not run when a gateway starts days later.
        if (TimeProvider.System.GetUtcNow() - file.LastWriteTimeUtc > ManagementLimits.OrderDoneMax)
        {
            file.Delete();
            return;
        }

        string path = Path.ChangeExtension(file.FullName, null);
        if (file.Extension == Waiting && Claim(path) is { } order)
        {
            string station = Path.GetExtension(path).TrimStart('.');
            _ = RespondAsync(path, () => execute(station, order), warn);
        }
    }

    private static async Task RespondAsync(
        string path, Func<Task<OperatorAnswer>> execute, Action<string> warn)
    {
        OperatorAnswer answer;
        try
        {
            answer = await Task.Run(execute).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            answer = OperatorAnswer.Failed($"the gateway failed: {failure.Message}");
        }

        try
        {
            AtomicFile.Replace(
                path + Answered,
                JsonSerializer.SerializeToUtf8Bytes(answer, ManagementJson.Default.OperatorAnswer));
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            warn($"cannot write {path}{Answered}: {failure.Message}");
        }
    }

    /// <summary>
    /// Removes a request. The rename is atomic, so either the gateway executes the request or its
    /// sender withdraws it, never both.
    /// </summary>
    private static OperatorOrder? Claim(string path)
    {
        try
        {
            File.Move(path + Waiting, path + Taken, overwrite: true);
        }
        catch (FileNotFoundException)
        {
            return null;
        }

        OperatorOrder? order = JsonFile.Read(path + Taken, ManagementJson.Default.OperatorOrder);
        File.Delete(path + Taken);
        return order;
    }

    private static string FolderOf(string gatewayFolder) => Path.Combine(gatewayFolder, "orders");
}
