using System.CommandLine;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Cli.Audit;
using Tomada.Common;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary>The commands that invite, join, vote on members, leave and rotate keys.</summary>
internal static class NetworkChanges
{
    public static IEnumerable<Command> Create() =>
    [
        Invite(),
        Join(),
        Proposals(),
        Approve(),
        KeyReplacementCommands.Approve(),
        Exclude("suspend", NetworkHelp.Suspend),
        Exclude("remove", NetworkHelp.Remove),
        Replace(),
        Leave(),
        KeysCommand.Rotate("network", "rotate-key"),
        Abandon(),
    ];

    /// <summary>Describes an open proposal: the change, its progress and its ID.</summary>
    public static string Describe(ProposalAnswer proposal)
    {
        string whom = (proposal.Leaving, proposal.Joining) switch
        {
            ({ } leaving, { } joining) => $"{leaving} with {joining}",
            ({ } leaving, null) => leaving,
            (null, { } joining) => joining,
            _ => proposal.KeysOf ?? proposal.ProposedBy,
        };
        string kind = proposal.KeyKind is null or "all" ? "identity" : proposal.KeyKind;
        string key = (proposal.JoiningIdentity ?? proposal.NewKey) is { } brought
            ? $"\n  {kind} key {brought}"
            : "";
        return $"{proposal.Kind} {whom}: {Progress(proposal)}\n  ID {proposal.Id}{key}";
    }

    private static string Progress(ProposalAnswer proposal)
    {
        if (proposal.NotBefore is { } due)
        {
            return $"announced; takes effect at {Display.Time(Timestamp.Parse(due))}";
        }

        if (!proposal.Approved)
        {
            return $"{proposal.Votes.Length} of {proposal.VotesNeeded} votes";
        }

        return proposal.Ready.Length < proposal.ReadyNeeded
            ? $"approved; {proposal.Ready.Length} of {proposal.ReadyNeeded} nodes ready, "
                + $"waiting for {string.Join(", ", proposal.Awaited)}"
            : "approved and ready; waiting for its turn";
    }

    private static Command Invite()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("invite", NetworkHelp.Invite) { data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            string line = await control.InvitationAsync(stop);
            Console.WriteLine(line);
            if (JoinInvitation.TryParse(line, out JoinInvitation? invitation, out _)
                && !invitation.IsReachable)
            {
                Console.Error.WriteLine(
                    "tomada: warning: the invitation has no address that another machine can "
                    + "reach.\n"
                    + "Set 'advertise' in tomada.json, or give the new member a seed address.");
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Join()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> invitation = new("invitation")
        {
            Description = "The line that a member printed with 'tomada network invite'.",
        };
        Option<Digest[]> breaks = AuditOptions.AcceptBreak();
        breaks.Description = "Follow the break in the network's log that has this digest. Repeat "
            + "it for each break. Default: an invitation with a break is rejected.";
        Command command = new("join", NetworkHelp.Join) { data, invitation, breaks };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            JsonObject request = new() { ["invitation"] = parsed.GetRequiredValue(invitation) };
            if (parsed.GetValue(breaks) is [_, ..] accepted)
            {
                request["acceptBreaks"] =
                    new JsonArray([.. accepted.Select(each => (JsonNode)each.ToString())]);
            }

            await control.OrderAsync("join", request, stop);
            Console.WriteLine(
                "Invitation accepted. Unless this company is already a member, the members must "
                + "now approve it.");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Proposals()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("proposals", NetworkHelp.Proposals) { data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            NetworkAnswer network = await control.NetworkAsync(stop);
            foreach (ProposalAnswer each in network.Proposals)
            {
                Console.WriteLine(Describe(each));
            }

            Console.WriteLine($"Open proposals: {network.Proposals.Length}");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Approve()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> what = new("company-or-proposal")
        {
            Description = "The company ID of a candidate, or the ID of a proposal.",
        };
        Command command = new("approve", NetworkHelp.Approve) { data, what };
        command.SetAction((parsed, stop) =>
        {
            string named = parsed.GetRequiredValue(what);
            string field = Digest.TryParse(named, out _) ? "proposal" : "company";
            return SubmitAsync(
                parsed.GetRequiredValue(data), "approve", new JsonObject { [field] = named }, stop);
        });
        return command;
    }

    private static Command Exclude(string name, string description)
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> company = new("company") { Description = "The member's company ID." };
        Option<string> reason = Reason();
        Command command = new(name, description) { data, company, reason };
        command.SetAction((parsed, stop) => SubmitAsync(
            parsed.GetRequiredValue(data),
            name,
            new JsonObject
            {
                ["company"] = parsed.GetRequiredValue(company),
                ["reason"] = parsed.GetValue(reason),
            },
            stop));
        return command;
    }

    private static Command Replace()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> company = new("company") { Description = "The member to remove." };
        Option<string> with = new("--with")
        {
            HelpName = "company",
            Description = "The company ID of the candidate that takes its place.",
            Required = true,
        };
        Option<string> reason = Reason();
        Command command = new("replace", NetworkHelp.Replace) { data, company, with, reason };
        command.SetAction((parsed, stop) => SubmitAsync(
            parsed.GetRequiredValue(data),
            "replace",
            new JsonObject
            {
                ["company"] = parsed.GetRequiredValue(company),
                ["with"] = parsed.GetRequiredValue(with),
                ["reason"] = parsed.GetValue(reason),
            },
            stop));
        return command;
    }

    private static Command Leave()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> yes = new("--yes") { Description = "Do not ask, even in a terminal." };
        Command command = new("leave", NetworkHelp.Leave) { data, yes };
        command.SetAction(async (parsed, stop) =>
        {
            Console.WriteLine(
                """
                When your company leaves the network:
                  Your drivers' future reservations are canceled, with any late fee.
                  Your EVSEs can no longer be reserved, but you must honor their reservations.
                  Your debts and claims remain. Keep the node running until they are settled.
                  To return, you need the members' votes.
                """);
            if (Question.HasTerminal && !parsed.GetValue(yes)
                && !await Question.AskAsync("Leave the network?", stop))
            {
                Console.WriteLine("Nothing was submitted.");
                return ExitCodes.Failed;
            }

            return await SubmitAsync(parsed.GetRequiredValue(data), "leave", [], stop);
        });
        return command;
    }

    private static Command Abandon()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("abandon", NetworkHelp.Abandon) { data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            await control.OrderAsync("abandon", [], stop);
            Console.WriteLine("Abandoned the attempt to create a network.");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Option<string> Reason() => new("--reason")
    {
        Description = "The reason, which is public on the ledger. Only the first 50 characters are "
            + "kept.",
        DefaultValueFactory = _ => "no reason given",
    };

    private static async Task<int> SubmitAsync(
        DirectoryInfo data, string verb, JsonObject order, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(data.FullName);
        SubmitAnswer answer = await control.ChangeAsync(verb, order, stop);
        Console.WriteLine($"{verb}: {answer.Message()}");
        if (answer.Outcome != "Applied")
        {
            return ExitCodes.Failed;
        }

        NetworkAnswer network = await control.NetworkAsync(stop);
        string named = (string?)(order["proposal"] ?? order["company"]) ?? network.Self;
        foreach (ProposalAnswer each in network.Proposals
            .Where(each => named == each.Id || named == each.Joining || named == each.Leaving))
        {
            Console.WriteLine(Describe(each));
            if (!each.Approved)
            {
                string missing = Display.Count(each.VotesNeeded - each.Votes.Length, "more vote");
                string others = string.Join(", ", network.Members.Except(each.Votes));
                Console.WriteLine($"  It needs {missing}. Not voted yet: {others}");
            }
        }

        return ExitCodes.Passed;
    }
}
