using System.CommandLine;
using System.Net;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Node.Configuration;
using Tomada.Primitives;
using static Tomada.Node.Common.HealthCodes;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada network</c>: shows the network's status and manages its members.</summary>
internal static class NetworkCommand
{
    private const int LabelWidth = 17;
    private const int LineWidth = 100;
    private const string None = "none";

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command status = new("status", NetworkHelp.Status) { data };
        status.SetAction(
            (parsed, stop) => ShowStatusAsync(parsed.GetRequiredValue(data).FullName, stop));
        Command network = new("network", "Show the network's status and manage its members.")
        {
            status, NetworkUpgrade.Create(), new Recovery.RecoverCommand(),
        };
        foreach (Command each in NetworkChanges.Create())
        {
            network.Add(each);
        }

        return network;
    }

    public static async Task<int> ShowStatusAsync(string directory, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        Show(
            await control.StatusAsync(stop),
            await control.NetworkAsync(stop),
            NodeEndpoints.TryLoad(directory)?.Http);
        return ExitCodes.Passed;
    }

    private static void Show(StatusAnswer status, NetworkAnswer network, string? page)
    {
        Row("company", Named(network, status.Company));
        Row("phase", status.Phase);
        if (status.Members.Length == 0)
        {
            Row("founding", network.Founding);
        }
        else
        {
            ShowMembers(status, network);
            ShowLedger(status, network);
        }

        foreach (CandidateAnswer each in network.Candidates)
        {
            Row(
                status.Members.Length == 0 ? "connected" : "candidate",
                $"{each.Company} ({each.Name})\n  identity key {each.IdentityKey}");
        }

        foreach (ProposalAnswer proposal in network.Proposals)
        {
            Row("proposal", NetworkChanges.Describe(proposal));
        }

        // Failed rules have their own rows.
        foreach (HealthProblemAnswer problem in status.Health
            .Where(each => each.Code is not (RuleFailed or RuleParked)))
        {
            Row(problem.Severity, $"{problem.Message} [{problem.Code}]");
        }

        if (page is not null)
        {
            Row("explorer", $"{PageAddress.Of(IPEndPoint.Parse(page))}");
        }
    }

    private static void ShowMembers(StatusAnswer status, NetworkAnswer network)
    {
        int n = status.Members.Length;
        Row("network", status.Network);
        Row("members", List(status.Members.Select(each => Named(network, each))));
        Row("reachable", List(status.Reachable));
        Row("may be down", $"{Quorum.CrashesSurvived(n)} of {n}");
        Row(
            "may be Byzantine",
            $"{Quorum.Faults(n)} of {n}; a fork takes {Quorum.LiarsToFork(n)} and leaves proof");
        Row("proven faulty", status.Guilty.Length == 0
            ? None : $"{List(status.Guilty)}; the proof is at /v1/evidence");
        foreach (PartyAnswer party in network.Parties)
        {
            string since = Display.Time(Timestamp.Parse(party.Since));
            string open = party.Open ? "; it still has open business" : "";
            Row("former member", $"{party.Company}, {party.Status} since {since}{open}");
        }
    }

    private static void ShowLedger(StatusAnswer status, NetworkAnswer network)
    {
        Row("block", $"{status.Height} {status.Tip}");
        if (status.NetworkHeight > status.Height)
        {
            long behind = status.NetworkHeight - status.Height;
            Row("catching up", $"{Display.Count(behind, "block")} to go");
        }

        Row("state root", status.StateRoot);
        if (network.Upgrade is { } upgrade)
        {
            Row("edition", NetworkUpgrade.Describe(upgrade));
        }

        if (network.RecoveryKey is { } recoveryKey)
        {
            Row("recovery key", recoveryKey);
        }

        string speed = status.ClockFactor == 1 ? "" : $" (clock factor {status.ClockFactor})";
        Row("ledger time", Display.Time(Timestamp.Parse(status.LedgerNow)) + speed);
        Row("pending", Display.Count(status.Pending, "transaction"));
        if (status.NotVoting.Length > 0)
        {
            Row("not voting", status.NotVoting);
        }

        foreach (string problem in status.Problems)
        {
            Row("problem", problem);
        }
    }

    private static string Named(NetworkAnswer network, string company) =>
        network.Names?.GetValueOrDefault(company) is { } name ? $"{company} ({name})" : company;

    private static string List(IEnumerable<string> items) =>
        string.Join(", ", items.DefaultIfEmpty(None));

    /// <summary>Prints a labeled value. Lines wrap at spaces, so that a key stays whole.</summary>
    private static void Row(string label, string value)
    {
        foreach (string paragraph in value.Split('\n'))
        {
            string line = label.PadRight(LabelWidth);
            label = "";
            foreach (string word in paragraph.Split(' '))
            {
                if (line.Length > LabelWidth && line.Length + 1 + word.Length > LineWidth)
                {
                    Console.WriteLine(line);
                    line = new string(' ', LabelWidth);
                }

                line += $" {word}";
            }

            Console.WriteLine(line);
        }
    }
}
