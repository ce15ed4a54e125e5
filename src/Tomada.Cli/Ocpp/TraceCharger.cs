using System.CommandLine;
using System.Text;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary><c>tomada ocpp trace</c>: what is said between a charger and its gateway.</summary>
internal static class TraceCharger
{
    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(200);

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = new("charger") { Description = "What it calls itself." };
        Command command = new(
            "trace",
            "Prints every message of a charger (<) and to it (>) until Ctrl-C, whichever process "
            + "serves it.")
        {
            data, charger,
        };
        command.SetAction((parsed, stop) => RunAsync(
            GatewayFile.FolderOf(
                parsed.GetRequiredValue(data).FullName, parsed.GetRequiredValue(charger)),
            stop));
        return command;
    }

    private static async Task<int> RunAsync(string folder, CancellationToken stop)
    {
        MessageFile messages = new(folder, TimeProvider.System);
        string path = messages.Today;
        long read = File.Exists(path) ? new FileInfo(path).Length : 0;
        using PeriodicTimer look = new(s_look);
        try
        {
            do
            {
                messages.Trace();
                read = await TellAsync(path, read, stop);
                if (messages.Today != path)
                {
                    path = messages.Today;
                    read = 0;
                }
            }
            while (await look.WaitForNextTickAsync(stop));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Being stopped is how this ends.
        }

        return ExitCodes.Passed;
    }

    /// <summary>Prints the whole lines from a place on: where the next begins.</summary>
    private static async Task<long> TellAsync(string path, long from, CancellationToken stop)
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
