using System.CommandLine;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada doctor</c>: validates the stored chain.</summary>
internal static class DoctorCommand
{
    private const string Help =
        """
        Check the blocks that a running node has stored.

        Exits with code 0 if every block is valid, and with code 1 if not. The node fetches
        damaged blocks from its peers, so run the command again after a failure.

        Example: tomada doctor --data aratu --chain
        """;

    private static readonly TimeSpan s_progressPeriod = TimeSpan.FromSeconds(2);

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> chain = new("--chain")
        {
            Description = "Validate the checksum, order, roots and certificate of every stored "
                + "block, and replay them all.",
            Required = true,
        };
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also write the result to this file as JSON.",
        };
        Command doctor = new("doctor", Help) { data, chain, json };
        doctor.SetAction(async (parsed, stop) =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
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
            if (parsed.GetValue(json) is { } file)
            {
                await JsonFile.WriteAsync(file, answer, ControlJson.Default.ChainAnswer, stop);
            }

            return answer.Faults.Length == 0 ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return doctor;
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
            await Console.Error.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture, $"Checked {at.Checked} of {at.Height} blocks"));
        }

        return await check;
    }
}
