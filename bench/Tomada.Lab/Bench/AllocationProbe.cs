using System.Globalization;
using System.Text;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>
/// Reads how many bytes a node has allocated. A startup hook adds a thread to the node, which
/// sleeps until a line arrives on standard input. That works with any release, but not with a
/// native program.
/// </summary>
internal static class AllocationProbe
{
    private const string Prefix = "allocated-bytes=";

    private static readonly TimeSpan s_responseMax = TimeSpan.FromSeconds(10);

    /// <summary>The variable that makes the runtime load the hook.</summary>
    public static KeyValuePair<string, string> Variable => new(
        "DOTNET_STARTUP_HOOKS", Path.Combine(AppContext.BaseDirectory, "tomada-lab.dll"));

    /// <summary>Runs in the node, so it must use no other assembly of Tomada.</summary>
    public static void StartResponding() => new Thread(() =>
    {
        using StreamReader requests = new(Console.OpenStandardInput());
        using Stream responses = Console.OpenStandardOutput();
        while (requests.ReadLine() is not null)
        {
            responses.Write(Encoding.ASCII.GetBytes(string.Create(
                CultureInfo.InvariantCulture, $"{Prefix}{GC.GetTotalAllocatedBytes()}\n")));
        }
    })
    { IsBackground = true }.Start();

    /// <summary>Returns the bytes allocated since the start, or null without a response.</summary>
    public static async Task<long?> ReadAsync(ChildProcess node, CancellationToken stop)
    {
        using CancellationTokenSource timeout =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(s_responseMax);
        try
        {
            await node.WriteLineAsync("");
            await foreach (string line in node.Lines.ReadAllAsync(timeout.Token))
            {
                if (line.Split(Prefix) is [_, string bytes])
                {
                    return long.Parse(bytes, CultureInfo.InvariantCulture);
                }
            }
        }
        catch (Exception failure) when (
            failure is IOException or OperationCanceledException && !stop.IsCancellationRequested)
        {
            // The node has exited, or its runtime does not load hooks.
        }

        return null;
    }
}
