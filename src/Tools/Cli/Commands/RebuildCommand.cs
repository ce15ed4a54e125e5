using System.CommandLine;
using System.Globalization;
using Tomada.Common;
using Tomada.Node.Hosting;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada rebuild</c>: rebuilds the data that derives from the logs.</summary>
internal static class RebuildCommand
{
    private const string Help =
        """
        Rebuild a stopped node's derived data and compare the result.

        Deletes the data that can be derived from the blocks and the local event log, derives it
        again and compares it with what was there. Keys, votes, blocks and the event log are never
        changed. It is safe to interrupt the command.

        Exit codes: 0 identical, 1 different or not possible, 3 a block is damaged.

        Example: tomada rebuild --data aratu --what index
        """;

    private const int ProgressLines = 20;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<string> what = new("--what")
        {
            HelpName = "part",
            Description = "The data to rebuild: state (snapshots, past states and history), index "
                + "(the transaction index), devices (credentials, replies and reservations) or "
                + "all.",
            DefaultValueFactory = _ => "all",
        };
        what.AcceptOnlyFromAmong("state", "index", "devices", "all");
        Command command = new("rebuild", Help) { data, what };
        command.SetAction(parsed => Run(
            parsed.GetRequiredValue(data).FullName,
            Enum.Parse<RebuildParts>(parsed.GetRequiredValue(what), ignoreCase: true)));
        return command;
    }

    private static int Run(string directory, RebuildParts parts)
    {
        IReadOnlyList<Rebuilt> results = Rebuild.Run(directory, parts, ShowProgress);
        foreach (Rebuilt each in results)
        {
            string verdict = each.IsIdentical ? "identical" : "DIFFERENT";
            Console.WriteLine($"{Name(each.Part)}: {verdict}: {each.Detail}");
        }

        return results.All(each => each.IsIdentical) ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static void ShowProgress(RebuildParts part, long done, long of)
    {
        if (done == of || done % Math.Max(1, of / ProgressLines) == 0)
        {
            Console.Error.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{Name(part)}: {done} of {of}"));
        }
    }

    private static string Name(RebuildParts part) => part switch
    {
        RebuildParts.State => "state",
        RebuildParts.Index => "index",
        RebuildParts.Devices => "devices",
        _ => throw new System.Diagnostics.UnreachableException(part.ToString()),
    };
}
