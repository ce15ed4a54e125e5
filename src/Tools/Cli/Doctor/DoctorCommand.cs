using System.CommandLine;
using System.Globalization;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Standby;
using Tomada.Primitives;

namespace Tomada.Cli.Doctor;

/// <summary><c>tomada doctor</c>: shows the failed health checks and collects diagnostics.
/// </summary>
internal static class DoctorCommand
{
    private const string Help =
        """
        Check the health of a running node or standby, and collect diagnostics.

        Prints each problem with its code. The runbook in the manual has an entry for every
        code. Exits with code 0 if all checks pass, with code 1 if a check fails or the node has
        not finished starting, and with code 4 if the node does not respond. A notice, such as a
        dispute that waits for you, does not change the exit code.

        Example: tomada doctor --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> chain = new("--chain")
        {
            Description = "Instead of the health checks, validate the checksum, order, roots and "
                + "certificate of every stored block, and replay them all.",
        };
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also write the result to this file as JSON.",
        };
        Option<FileInfo?> bundle = new("--bundle")
        {
            Description = "Also write diagnostics without secrets to a ZIP file, even if the node "
                + "is down. Default file: tomada-diagnostics-TIME.zip.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Option<FileInfo?> log = new("--log")
        {
            Description = "Add the end of this log file to the bundle. Default: no log.",
        };
        Command doctor = new("doctor", Help) { data, chain, json, bundle, log };
        doctor.Validators.Add(result =>
        {
            if (result.GetResult(log) is not null && result.GetResult(bundle) is null)
            {
                result.AddError("--log adds a file to a bundle, so it needs --bundle.");
            }
        });
        doctor.SetAction(async (parsed, stop) =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            if (parsed.GetResult(bundle) is not null)
            {
                FileInfo file = parsed.GetValue(bundle) ?? NameBundle();
                await new DiagnosticsBundle(directory).WriteAsync(file, parsed.GetValue(log), stop);
                Console.WriteLine($"Wrote diagnostics to {file}.");
            }

            return parsed.GetValue(chain)
                ? await ChainDoctor.RunAsync(directory, parsed.GetValue(json), stop)
                : await CheckHealthAsync(directory, parsed.GetValue(json), stop);
        });
        return doctor;
    }

    /// <summary>Sends one request. A node that is frozen counts as unreachable.</summary>
    public static async Task<T> RequestAsync<T>(
        string directory, Func<ControlClient, CancellationToken, Task<T>> send,
        CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(HealthLimits.ResponseTimeout);
        try
        {
            return await send(control, late.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Unreachable(
                $"The node did not respond within {HealthLimits.ResponseTimeout.TotalSeconds} s. "
                + "Check its disk, the machine's load and whether the process is paused.");
        }
    }

    /// <summary>Reads the health checks. A standby has keys, but no control API.</summary>
    public static Task<HealthAnswer> ReadHealthAsync(string directory, CancellationToken stop) =>
        NodeEndpoints.TryLoad(directory) is { Control: null, Http: not null }
        && NodeKeys.Exist(directory)
            ? StandbyDirectory.HealthAsync(directory, stop)
            : RequestAsync(directory, (node, late) => node.HealthAsync(late), stop);

    private static FileInfo NameBundle() => new(string.Create(
        CultureInfo.InvariantCulture,
        $"tomada-diagnostics-{TimeProvider.System.GetUtcNow():yyyyMMdd'T'HHmmss}Z.zip"));

    private static async Task<int> CheckHealthAsync(
        string directory, FileInfo? json, CancellationToken stop)
    {
        HealthAnswer health = await ReadHealthAsync(directory, stop);
        foreach (HealthProblemAnswer problem in health.Problems)
        {
            string since = Display.Second(Timestamp.Parse(problem.Since));
            Console.WriteLine($"{problem.Code} ({problem.Severity}, since {since})");
            Screen.Write($"  {problem.Message}");
            if (problem is { Action: not null, Link: { } link })
            {
                Console.WriteLine($"  {link}");
            }
        }

        Screen.Write(Summarize(health));
        if (json is not null)
        {
            await JsonFile.WriteAsync(json, health, ControlJson.Default.HealthAnswer, stop);
        }

        return ExitCodeOf(health);
    }

    internal static int ExitCodeOf(HealthAnswer health) =>
        health.Started && CountFailed(health) == 0 ? ExitCodes.Passed : ExitCodes.Failed;

    private static int CountFailed(HealthAnswer health) =>
        health.Problems.Count(each => each.Severity != HealthProblemAnswer.Notice);

    private static string Summarize(HealthAnswer health)
    {
        if (!health.Started)
        {
            return "The node has not finished starting. 'tomada network status' shows what it is "
                + "waiting for.";
        }

        int failed = CountFailed(health);
        string notices = health.Problems is [] ? "" : " The notices above need your attention.";
        return failed == 0
            ? $"All health checks pass.{notices}"
            : $"Found {Display.Count(failed, "problem")}. The runbook "
                + "in the manual (how-to/runbook.md) explains what to do.";
    }
}
