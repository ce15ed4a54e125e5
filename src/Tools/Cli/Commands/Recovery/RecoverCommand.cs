using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Audit;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli.Commands.Recovery;

/// <summary><c>tomada network recover</c>: continues the ledger after its quorum is lost.</summary>
internal sealed class RecoverCommand : Command
{
    private const string Help =
        """
        Continue the ledger after the quorum is lost.

        Every participating company runs this command at the same time, with the same --without.
        The nodes catch up to the last certified block, and each operator confirms the plan.
        Debts, charge detail records and reservations continue.

        If a quorum takes part, voting resumes with new voting keys and nobody is removed.
        Otherwise the absent members are removed, and the public log records a break.

        The only member of a network runs this after 'tomada restore'.

        Exit codes: 0 recovered; 1 not confirmed, not possible or timed out; 3 unusable mirror.

        Examples:
          tomada network recover --data aratu
          tomada network recover --data aratu --without br-bbb --without br-ccc
          tomada network recover --data aratu --mirror mirror
        """;

    private const int TimeoutSecondsMax = 86_400;

    private readonly Option<DirectoryInfo> _data = Cli.Options.Data();
    private readonly Option<string[]> _without = new("--without")
    {
        HelpName = "company",
        Description = "A member that does not take part. Repeat it, or separate IDs with commas. "
            + "Default: all members take part.",
    };

    private readonly Option<DirectoryInfo?> _mirror = AuditOptions.Mirror(
        "First import the blocks that the node lacks from this 'tomada audit mirror' folder.",
        required: false);

    private readonly Option<bool> _acceptLoss = new("--accept-loss")
    {
        Description = "Give up any blocks after the node's last one, and record a break. A "
            + "restored sole member needs this if it has no mirror.",
    };

    private readonly Option<bool> _force = new("--force")
    {
        Description = "Continue although a member that is left out is connected, or a connected "
            + "node reports a later block. This can split the network.",
    };

    private readonly Option<Digest?> _acceptBreak = new("--accept-break")
    {
        HelpName = "digest",
        Description = "Do not start a recovery. Follow the block with this digest, which other "
            + "members signed without this company.",
        CustomParser = result => OptionValue.Parse<Digest?>(result, text => Digest.Parse(text)),
    };

    private readonly Option<bool> _yes = new("--yes")
    {
        Description = "Sign the plan without asking.",
    };

    private readonly Option<int> _timeout = new("--timeout")
    {
        HelpName = "seconds",
        Description = "How long to wait for the other participants at each step, in seconds.",
        DefaultValueFactory = _ => 900,
    };

    public RecoverCommand()
        : base("recover", Help)
    {
        foreach (Option each in (Option[])
            [_data, _without, _mirror, _acceptLoss, _force, _acceptBreak, _yes, _timeout])
        {
            Add(each);
        }

        SetAction(RunAsync);
    }

    private static async Task<int> AcceptAsync(
        RecoveryClient node, Digest block, CancellationToken stop)
    {
        await node.AcceptAsync(block, stop);
        TextLayout.WriteLine(
            $"Accepted block {block}. The node follows it as soon as a peer supplies it. Check "
            + "'tomada network status'.");
        return ExitCodes.Passed;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        string[] without = [.. (parsed.GetValue(_without) ?? []).SelectMany(x => x.Split(','))];
        bool acceptsLoss = parsed.GetValue(_acceptLoss);
        int seconds = parsed.GetValue(_timeout);
        if (seconds is < 1 or > TimeoutSecondsMax)
        {
            throw UserException.Usage(
                $"Invalid --timeout {seconds}. Use 1 to {TimeoutSecondsMax}.");
        }

        DirectoryInfo? mirror = parsed.GetValue(_mirror);
        Digest? accepted = parsed.GetValue(_acceptBreak);
        if (accepted is not null && (without.Length > 0 || acceptsLoss || mirror is not null))
        {
            throw UserException.Usage(
                "--accept-break starts no recovery. Remove --without, --accept-loss and --mirror.");
        }

        using ControlClient control = parsed.OpenControl(_data);
        RecoveryClient node = new(control);
        if (accepted is { } block)
        {
            return await AcceptAsync(node, block, stop);
        }

        bool wasPaused = (await node.GetAsync(stop)).Paused;
        long? mirrorHeight = mirror is null
            ? null
            : await MirrorImport.RunAsync(control, AuditOptions.Open(mirror), stop);
        if (wasPaused && !(await node.GetAsync(stop)).Paused)
        {
            TextLayout.WriteLine(
                "Other members have joined since the backup, so no recovery is needed. The node "
                + "fetches any later blocks from them.");
            return ExitCodes.Passed;
        }

        RecoveryDialog dialog = new(node, parsed.GetValue(_yes), TimeSpan.FromSeconds(seconds));
        await dialog.RunAsync(
            new StartRecoveryRequest(without, acceptsLoss, parsed.GetValue(_force), mirrorHeight),
            stop);
        return ExitCodes.Passed;
    }
}
