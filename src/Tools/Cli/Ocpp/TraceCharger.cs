using System.CommandLine;
using System.Text;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp trace</c>.</summary>
internal static class TraceCharger
{
    private const string Help =
        """
        Print a charging station's OCPP messages until you press Ctrl-C.

        '<' marks messages from the station and '>' messages to it. Times are in UTC. Card IDs,
        plug codes and passwords are masked. It works with the node's gateway and a separate one.

        Example: tomada ocpp trace --data aratu ALP-0012
        """;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    public static Command Create() => ChargerCommand.Create("trace", Help, [], call =>
        RunAsync(GatewayFile.FolderOf(call.DataDirectory, call.Charger), call.Stop));

    private static async Task<int> RunAsync(string folder, CancellationToken stop)
    {
        MessageFile messages = new(folder, TimeProvider.System);
        string path = messages.Today;
        long read = File.Exists(path) ? new FileInfo(path).Length : 0;
        using PeriodicTimer poll = new(s_pollInterval);
        try
        {
            do
            {
                messages.Trace();
                read = await PrintAsync(path, read, stop);
                if (messages.Today != path)
                {
                    path = messages.Today;
                    read = 0;
                }
            }
            while (await poll.WaitForNextTickAsync(stop));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Cancellation is the normal way to stop.
        }

        return ExitCodes.Passed;
    }

    /// <summary>Prints the complete lines after an offset and returns the new offset.</summary>
    private static async Task<long> PrintAsync(string path, long from, CancellationToken stop)
    {
        if (!File.Exists(path))
        {
            return from;
        }

        await using FileStream file = new(
            path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        file.Position = from;
        byte[] bytes = new byte[file.Length - from];
        int length = await file.ReadAtLeastAsync(
            bytes, bytes.Length, throwOnEndOfStream: false, stop);
        int whole = Array.LastIndexOf(bytes, (byte)'\n', length - 1, length) + 1;
        Console.Write(Encoding.UTF8.GetString(bytes, 0, whole));
        return from + whole;
    }
}
