using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Faults;

/// <summary>Performs the manual's procedures with an operator's commands.</summary>
public static partial class Operator
{
    /// <summary>Backs up the active node, and returns the file.</summary>
    public static async Task<string> BackUpAsync(Site site, CancellationToken stop)
    {
        string file = Path.Combine(SecondDisk(site), "node.backup");
        await site.Active.RunAsync(["backup", "--data", site.DataDirectory, "--out", file], stop);
        return file;
    }

    /// <summary>Restores the stopped active node, starts it and confirms its devices.</summary>
    /// <returns>The time up to which the local data is complete.</returns>
    public static async Task<DateTimeOffset> RestoreAsync(
        Site site, string backup, bool withEvents, CancellationToken stop)
    {
        Machine machine = site.Active;
        string[] events = withEvents ? ["--events", EventsFolder(site)] : [];
        Action link = RememberLinks(machine, machine);
        Directory.Delete(machine.DataDirectory, recursive: true);
        string output = await machine.RunAsync(
            ["restore", backup, "--data", machine.DataDirectory, .. events], stop);
        link();
        machine.Start();
        if (output.Contains("restore confirm", StringComparison.Ordinal))
        {
            await RetryAsync(
                machine, ["restore", "confirm", "--all", "--data", machine.DataDirectory], stop);
        }

        return Time(RestoredUpTo().Match(output), output);
    }

    /// <summary>Creates the standby from a new backup, and waits until it can take over.</summary>
    public static async Task CreateStandbyAsync(Site site, CancellationToken stop)
    {
        Machine standby = site.Standby!;
        await standby.KillAsync();
        string backup = await BackUpAsync(site, stop);
        string[] create = ["standby", "create", backup, "--data", standby.DataDirectory];
        if (Directory.Exists(standby.DataDirectory))
        {
            await standby.RunAsync([.. create, "--replace"], stop);
            Directory.Delete(Path.Combine(standby.DataDirectory, "replaced"), recursive: true);
        }
        else
        {
            await standby.RunAsync(create, stop);
            RememberLinks(site.Active, standby)();
            standby.Configure(standby.Listening);
            NamePartner(site, standby);
        }

        standby.Start();
        await StandbyReadyAsync(site, stop);
    }

    public static Task StandbyReadyAsync(Site site, CancellationToken stop) => RetryAsync(
        site.Standby!, ["standby", "status", "--data", site.Standby!.DataDirectory], stop);

    /// <summary>Makes the standby the active node in a planned handover.</summary>
    public static async Task HandOverAsync(Site site, CancellationToken stop)
    {
        await site.Standby!.RunAsync(Promote(site), stop);
        site.Active = site.Standby;
    }

    /// <summary>Promotes the standby without the active node.</summary>
    /// <returns>The time up to which it has the local data.</returns>
    public static async Task<DateTimeOffset> TakeOverAsync(Site site, CancellationToken stop)
    {
        string output = await site.Standby!.RunAsync([.. Promote(site), "--force", "--json"], stop);
        site.Active = site.Standby;
        if (output.Contains("\"isSuspended\":true", StringComparison.Ordinal))
        {
            await RetryAsync(
                site.Active, ["restore", "confirm", "--all", "--data", site.DataDirectory], stop);
        }

        return Time(PromotedUpTo().Match(output), output);
    }

    internal static string[] Promote(Site site) =>
        ["promote", "--data", site.Standby!.DataDirectory];

    /// <summary>Repeats a command until it succeeds.</summary>
    internal static async Task RetryAsync(
        Machine machine, string[] arguments, CancellationToken stop)
    {
        try
        {
            await Wait.UntilAsync(
                $"'tomada {string.Join(' ', arguments[..^2])}' to succeed on {machine}",
                async limit => (await machine.TryRunAsync(arguments, limit)).ExitCode == 0
                    || await Wait.BackOffAsync(limit),
                stop);
        }
        catch (TimeoutException timeout)
        {
            throw new TimeoutException($"{timeout.Message} Last output: {machine.LastError()}");
        }
    }

    internal static string EventsFolder(Site site) => Path.Combine(SecondDisk(site), "events");

    internal static void NamePartner(Site site, Machine machine)
    {
        if (site.Machines.FirstOrDefault(each => each != machine) is not { } partner)
        {
            return;
        }

        string file = Path.Combine(machine.DataDirectory, NodeConfig.FileName);
        JsonNode config = JsonNode.Parse(File.ReadAllText(file))!;
        config["standby"] = new JsonObject
        {
            ["listen"] = $"{machine.Partner}",
            ["partner"] = $"{partner.Partner}",
        };
        File.WriteAllText(file, config.ToJsonString());
    }

    // The sandbox has its own /dev/shm, which never fills up during a fault.
    private static string SecondDisk(Site site) => $"/dev/shm/{site.Id}";

    /// <summary>
    /// Returns an action that gives a new data directory the symbolic links of an old one. They
    /// lead to the folders of an external broker and gateway.
    /// </summary>
    private static Action RememberLinks(Machine from, Machine to)
    {
        (string Path, string Target)[] links =
        [
            .. new DirectoryInfo(from.DataDirectory).GetDirectories()
                .Where(each => each.LinkTarget is not null)
                .Select(each => (Path.Combine(to.DataDirectory, each.Name), each.LinkTarget!)),
        ];
        return () =>
        {
            foreach ((string path, string target) in links)
            {
                if (Directory.Exists(path))
                {
                    Directory.Delete(path, recursive: true);
                }

                Directory.CreateSymbolicLink(path, target);
            }
        };
    }

    private static DateTimeOffset Time(Match found, string output) => found.Success
        ? DateTimeOffset.Parse(
            found.Groups[1].Value, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal)
        : throw UserException.Failed($"The output does not state what was lost: {output}");

    [GeneratedRegex(@"(?:complete|reaches) up to ([\d-]+ [\d:]+)")]
    private static partial Regex RestoredUpTo();

    [GeneratedRegex("\"dataUntil\": ?\"([^\"]+)\"")]
    private static partial Regex PromotedUpTo();
}
