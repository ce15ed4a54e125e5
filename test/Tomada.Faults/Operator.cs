using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Faults.Lan;
using Tomada.Faults.Workloads;
using Tomada.Node.Common;
using Tomada.Node.Configuration;

namespace Tomada.Faults;

/// <summary>Performs the manual's procedures with an operator's commands.</summary>
public static partial class Operator
{
    private const string MustJoin = "MUST_JOIN";

    /// <summary>Backs up the active node, and returns the file.</summary>
    public static async Task<string> BackUpAsync(
        Site site, CancellationToken stop, string name = "node")
    {
        string file = Path.Combine(SecondDisk(site), $"{name}.backup");
        await site.Active.RunAsync(["backup", "--data", site.DataDirectory, "--out", file], stop);
        return file;
    }

    /// <summary>Restores a node on a machine where none is running, and starts it.</summary>
    /// <returns>The time up to which the local data is complete.</returns>
    public static async Task<DateTimeOffset> RestoreAsync(
        Site site, Machine machine, string backup, bool withEvents, CancellationToken stop)
    {
        string[] events = withEvents ? ["--events", EventsFolder(site)] : [];
        string[] replace = Directory.Exists(machine.DataDirectory) ? ["--replace"] : [];
        string output = await machine.RunAsync(
            ["restore", backup, "--data", machine.DataDirectory, .. events, .. replace], stop);
        if (replace.Length > 0)
        {
            Directory.Delete(Path.Combine(machine.DataDirectory, "replaced"), recursive: true);
        }

        Start(site, machine);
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
            CopyLinks(site.Active, standby);
            standby.Configure(standby.Listening);
            NamePartner(site, standby);
        }

        standby.Start();
        await StandbyReadyAsync(site, stop);
    }

    public static Task StandbyReadyAsync(Site site, CancellationToken stop) => RetryAsync(
        site.Standby!, ["standby", "status", "--data", site.Standby!.DataDirectory], stop);

    /// <summary>Makes the standby the active node in a planned handover.</summary>
    /// <returns>The duration that the command printed.</returns>
    public static async Task<TimeSpan> HandOverAsync(Site site, CancellationToken stop)
    {
        string output = await site.Standby!.RunAsync([.. Promote(site), "--json"], stop);
        site.Active = site.Standby;
        return TimeSpan.FromMilliseconds(
            long.Parse(Elapsed().Match(output).Groups[1].Value, CultureInfo.InvariantCulture));
    }

    /// <summary>Promotes the standby without the active node.</summary>
    /// <returns>The time up to which it has the local data.</returns>
    public static async Task<DateTimeOffset> TakeOverAsync(Site site, CancellationToken stop)
    {
        await StandbyStatusAsync(site, "respond", DataUntil().IsMatch, stop);
        string output = await site.Standby!.RunAsync([.. Promote(site), "--force", "--json"], stop);
        site.Active = site.Standby;
        return Time(DataUntil().Match(output), output);
    }

    internal static string[] Promote(Site site) =>
        ["promote", "--data", site.Standby!.DataDirectory];

    /// <summary>Deletes a data directory. Clients cannot write to it once it is renamed.</summary>
    internal static void Erase(Machine machine)
    {
        string erased = $"{machine.DataDirectory}.erased";
        Directory.Move(machine.DataDirectory, erased);
        Directory.Delete(erased, recursive: true);
    }

    /// <summary>Copies a running node's directory at one instant, as a disk snapshot does.
    /// </summary>
    internal static void TakeSnapshot(Machine machine, string target)
    {
        machine.Pause();
        Tool.Run("cp", "-a", machine.DataDirectory, target);
        machine.Resume();
    }

    /// <summary>Takes files from a backup without <c>tomada restore</c>.</summary>
    internal static void Unpack(string backup, Machine machine, params string[] paths) => Tool.Run(
        "tar",
        [
            "-xf", backup, "-C", machine.DataDirectory, "--strip-components=1",
            .. paths.Select(each => $"data/{each}"),
        ]);

    /// <summary>Starts a node in a new directory with only the keys and tomada.json.</summary>
    internal static void StartWithKeys(Site site, Machine machine, string backup)
    {
        Directory.CreateDirectory(machine.DataDirectory);
        Unpack(backup, machine, "keys", NodeConfig.FileName);
        Tool.Run("chmod", "-R", "go=", machine.DataDirectory);
        Start(site, machine);
    }

    /// <summary>An empty node needs an invitation if any key differs from the genesis.</summary>
    internal static async Task JoinIfAskedAsync(Site site, Site member, CancellationToken stop)
    {
        string? phase = null;
        await Wait.UntilAsync(
            $"{site.Active} to find the network",
            async limit =>
                (phase = (await site.Active.TryStatusAsync(limit))?.Phase) is "RUNNING" or MustJoin,
            stop);
        if (phase == MustJoin)
        {
            string invitation = await new WorkloadSite(member, null)
                .RetryAsync((control, late) => control.InvitationAsync(late), stop);
            await site.Active.RunAsync(
                ["network", "join", invitation, "--data", site.DataDirectory], stop);
        }
    }

    /// <summary>Starts a node whose tomada.json may come from another machine.</summary>
    internal static void Start(Site site, Machine machine)
    {
        machine.Configure(machine.Listening);
        NamePartner(site, machine);
        machine.Start();
    }

    /// <summary>Waits until the shipped events have every change before a time.</summary>
    internal static Task ShippedAsync(Site site, DateTimeOffset time, CancellationToken stop) =>
        Wait.UntilAsync(
            $"{site.Active} to ship its events",
            async limit => (await new WorkloadSite(site, null).RetryAsync(
                (control, late) => control.ShippingAsync(late), limit)).ShippedUntil > time,
            stop);

    /// <summary>Waits until the standby has every change before a time.</summary>
    internal static Task StandbyCopiedAsync(
        Site site, DateTimeOffset time, CancellationToken stop) => StandbyStatusAsync(
        site, "copy the newest changes",
        output => DataUntil().Match(output) is { Success: true } found
            && Time(found, output) > time,
        stop);

    /// <summary>Returns whether the standby reports changes that the active node lacks.</summary>
    internal static async Task<bool> IsStandbyAheadAsync(Site site, CancellationToken stop)
    {
        DateTimeOffset asked = Journal.Now;
        return IsAhead(await StandbyStatusAsync(
            site, "copy or to report why it does not",
            output => IsAhead(output)
                || (DataUntil().Match(output) is { Success: true } found
                    && Time(found, output) > asked),
            stop));

        static bool IsAhead(string output) =>
            output.Contains("local changes that the active node lacks", StringComparison.Ordinal);
    }

    /// <summary>Returns a health problem of the active node, if one appears in time.</summary>
    internal static async Task<HealthProblemAnswer?> FindProblemAsync(
        Site site, string[] codes, TimeSpan wait, CancellationToken stop)
    {
        // A node compares the generations of events at its first shipment.
        await ShippedAsync(site, DateTimeOffset.MinValue, stop);
        for (DateTimeOffset until = Journal.Now + wait; ; await Wait.BackOffAsync(stop))
        {
            HealthAnswer health = await new WorkloadSite(site, null)
                .RetryAsync((control, late) => control.HealthAsync(late), stop);
            HealthProblemAnswer? found = Array.Find(health.Problems, x => codes.Contains(x.Code));
            if (found is not null || Journal.Now >= until)
            {
                return found;
            }
        }
    }

    /// <summary>Deletes each folder that the node reports as diverged.</summary>
    internal static Task GiveUpDivergedEventsAsync(Site site, CancellationToken stop) =>
        Wait.UntilAsync(
            $"{site.Active} to stop reporting {HealthCodes.EventsDiverged}",
            async limit =>
            {
                HealthProblemAnswer? problem = await FindProblemAsync(
                    site, [HealthCodes.EventsDiverged], TimeSpan.Zero, limit);
                string? folder = Array.Find(
                    Directory.GetDirectories(EventsFolder(site)),
                    each => problem?.Message.Contains(each, StringComparison.Ordinal) == true);
                if (folder is not null)
                {
                    Directory.Delete(folder, recursive: true);
                }

                return problem is null;
            },
            stop);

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
        if (site.Standby is not { } standby)
        {
            return;
        }

        Machine partner = machine == standby ? site.Active : standby;
        string file = Path.Combine(machine.DataDirectory, NodeConfig.FileName);
        JsonNode config = JsonNode.Parse(File.ReadAllText(file))!;
        config["standby"] = new JsonObject
        {
            ["listen"] = $"{machine.Partner}",
            ["partner"] = $"{partner.Partner}",
        };
        File.WriteAllText(file, config.ToJsonString());
    }

    private static async Task<string> StandbyStatusAsync(
        Site site, string what, Func<string, bool> isFinal, CancellationToken stop)
    {
        Machine standby = site.Standby!;
        string output = "";
        await Wait.UntilAsync(
            $"the standby {standby} to {what}",
            async limit =>
            {
                (_, output) = await standby.TryRunAsync(
                    ["standby", "status", "--json", "--data", standby.DataDirectory], limit);
                return isFinal(output) || await Wait.BackOffAsync(limit);
            },
            stop);
        return output;
    }

    // The sandbox has its own /dev/shm, which never fills up during a fault.
    private static string SecondDisk(Site site) => $"/dev/shm/{site.Id}";

    /// <summary>
    /// Gives a new data directory the symbolic links of another one. They lead to the folders of an
    /// external broker and gateway.
    /// </summary>
    private static void CopyLinks(Machine from, Machine to)
    {
        foreach (DirectoryInfo link in new DirectoryInfo(from.DataDirectory).GetDirectories()
            .Where(each => each.LinkTarget is not null))
        {
            string path = Path.Combine(to.DataDirectory, link.Name);
            if (Directory.Exists(path))
            {
                Directory.Delete(path, recursive: true);
            }

            Directory.CreateSymbolicLink(path, link.LinkTarget!);
        }
    }

    private static DateTimeOffset Time(Match found, string output) => found.Success
        ? DateTimeOffset.Parse(
            found.Groups[1].Value, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal)
        : throw UserException.Failed($"The output does not state what was lost: {output}");

    [GeneratedRegex(@"(?:complete|reaches) up to ([\d-]+ [\d:]+)")]
    private static partial Regex RestoredUpTo();

    [GeneratedRegex("\"dataUntil\": ?\"([^\"]+)\"")]
    private static partial Regex DataUntil();

    [GeneratedRegex(@"""elapsedMs"": ?(\d+)")]
    private static partial Regex Elapsed();
}
