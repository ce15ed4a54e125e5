using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Doctor;

/// <summary><c>tomada doctor --chain</c>: validates the stored blocks.</summary>
internal static class ChainDoctor
{
    private static readonly TimeSpan s_progressPeriod = TimeSpan.FromSeconds(2);

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string directory, FileInfo? json, CancellationToken stop)
    {
        ChainAnswer answer = await CheckAsync(directory, stop);
        foreach (ChainFault fault in answer.Faults)
        {
            string entry = fault.Entry is { } index
                ? string.Create(CultureInfo.InvariantCulture, $", entry {index}")
                : string.Empty;
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"block {fault.Height}{entry}: {fault.What}"));
        }

        Console.WriteLine(Verdict(answer));
        if (json is not null)
        {
            await JsonFile.WriteAsync(json, answer, ControlJson.Default.ChainAnswer, stop);
        }

        return answer.Faults.Length == 0 ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static string Verdict(ChainAnswer answer) => answer switch
    {
        { Faults.Length: > 0 } =>
            "The node is fetching the damaged blocks from its peers. Run this command again soon.",
        { From: > 1 } =>
            $"Blocks {answer.From} to {answer.Height} are valid. Older blocks are not stored.",
        _ => $"The chain is valid up to block {answer.Height}.",
    };

    /// <summary>Runs the check and prints its progress periodically.</summary>
    private static async Task<ChainAnswer> CheckAsync(string directory, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        using ControlClient beside = ControlClient.Open(directory);
        Task<ChainAnswer> check = control.ChainAsync(stop);
        while (await Task.WhenAny(check, Task.Delay(s_progressPeriod, stop)) != check
            && !stop.IsCancellationRequested)
        {
            ChainProgressAnswer at = await beside.ChainProgressAsync(stop);
            Console.Error.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"Checked {at.Checked} of {at.Height} blocks"));
        }

        return await check;
    }
}
