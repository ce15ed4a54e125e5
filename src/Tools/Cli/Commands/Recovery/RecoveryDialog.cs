using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo;

namespace Tomada.Cli.Commands.Recovery;

/// <summary>Leads the operator through a recovery: wait, confirm the plan, sign and wait.</summary>
/// <param name="node">The company's node.</param>
/// <param name="isConfirmed">Whether to sign without asking.</param>
/// <param name="timeout">How long to wait at one step.</param>
internal sealed class RecoveryDialog(RecoveryClient node, bool isConfirmed, TimeSpan timeout)
{
    private const int LabelWidth = 13;

    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_cancelTimeout = TimeSpan.FromSeconds(2);

    private readonly Stopwatch _waited = new();
    private RecoveryPlanAnswer? _plan;
    private string? _progress;

    /// <exception cref="UserException">The network was not recovered.</exception>
    public async Task RunAsync(StartRecoveryRequest request, CancellationToken stop)
    {
        long? before = (await node.GetAsync(stop)).RecoveredAt;
        RecoveryAnswer now = await node.StartAsync(request, stop);
        _waited.Restart();
        try
        {
            using PeriodicTimer timer = new(s_pollPeriod);
            while (now.Participants.Length > 0 || now.RecoveredAt == before)
            {
                await StepAsync(now, request, stop);
                await timer.WaitForNextTickAsync(stop);
                now = await node.GetAsync(stop);
            }
        }
        catch (Exception ended) when (ended is OperationCanceledException
            or UserException { ExitCode: ExitCodes.Failed })
        {
            await WithdrawAsync();
            throw;
        }

        Console.WriteLine($"Recovered at block {now.RecoveredAt}.");
        if (_plan is { IsBreak: true, KeepsLockedBlock: false })
        {
            Console.WriteLine("Send auditors this digest, so that they can accept the break:");
            Console.WriteLine($"  {_plan.Digest}");
        }

        Console.WriteLine("The voting key has changed. Make a backup, unless the node does so.");
    }

    private static void Show(RecoveryPlanAnswer plan)
    {
        Row("plan", plan.IsBreak ? "continue after a BREAK in the public log" : "resume voting");
        Row("last block", $"{plan.Height - 1} {plan.Previous}");
        Row("new block", $"{plan.Height} {plan.Digest}");
        Row("signed by", string.Join(", ", plan.Participants));
        Row("removed", plan.Removed.Length == 0
            ? "nobody"
            : $"{string.Join(", ", plan.Removed)}; their debts and claims remain");
        Row("may be lost", plan.KeepsLockedBlock
            ? $"nothing yet. Block {plan.Height} may have been decided, so it is kept. A second "
                + "plan follows."
            : $"any block after {plan.Height - 1} that no participant has, with its reservations "
                + "and payments");
        if (!plan.KeepsLockedBlock)
        {
            Row("canceled", "open proposals, and announced identity and recovery keys");
        }
    }

    /// <summary>Limits <c>--yes</c> to the plan that the options describe.</summary>
    private static void RequireRequested(RecoveryPlanAnswer plan, StartRecoveryRequest request)
    {
        // The node may have fetched blocks that admit new members since the request.
        string unnamed = string.Join(", ", plan.Removed.Except(request.Without ?? []));
        if (unnamed.Length > 0)
        {
            throw UserException.Failed(
                $"The plan removes {unnamed}, which --without does not name, so it was not signed. "
                + "Check 'tomada network status', and run the command again.");
        }

        // Another participant can turn a resume into a break.
        if (plan is { IsBreak: true, Removed: [] } && request.AcceptLoss != true)
        {
            throw UserException.Failed(
                "The plan is a break, which you did not ask for, so it was not signed. To sign it, "
                + "add --accept-loss or omit --yes.");
        }
    }

    private static void Row(string label, string text) =>
        TextLayout.WriteLine(text, label.PadRight(LabelWidth));

    private static string Progress(RecoveryAnswer now)
    {
        string awaited = string.Join(", ", now.Awaited);
        string waiting = now switch
        {
            { Problem: { } problem } => problem,
            { Awaited: [] } => "Waiting for the plan.",
            { PlanSigned: true } => $"Waiting for {awaited} to sign.",
            _ => $"Waiting for {awaited} to run 'tomada network recover' and catch up.",
        };
        return now.Unreachable.Length == 0 || now.Problem is not null
            ? waiting
            : $"{waiting} Not connected: {string.Join(", ", now.Unreachable)}. To leave a member "
                + "out, use --without.";
    }

    private async Task StepAsync(
        RecoveryAnswer now, StartRecoveryRequest request, CancellationToken stop)
    {
        if (now.Participants.Length == 0)
        {
            throw UserException.Failed(now.Problem ?? now.Conflict?.Message
                ?? "The recovery ended without a recovery block: the members changed, it was "
                    + "canceled, or the node restarted. Check 'tomada network status' before you "
                    + "run the command again.");
        }

        if (now is { Plan: { } plan, PlanSigned: false })
        {
            Show(plan);
            if (now.Paused && !plan.IsBreak)
            {
                Row("check", "Mirrors and shipped events lag behind the node. If an auditor has "
                    + $"block {plan.Height} already, do not sign. Pass that mirror with --mirror.");
            }

            await ConfirmAsync(plan, request, stop);
            await SignAsync(plan, stop);
            return;
        }

        _plan = now.Plan ?? _plan;
        string progress = now.Conflict?.Message ?? Progress(now);
        if (_waited.Elapsed > timeout)
        {
            throw UserException.Failed(
                $"The recovery did not finish within {timeout.TotalSeconds} seconds. {progress}");
        }

        if (progress != _progress)
        {
            TextLayout.WriteLine(_progress = progress);
        }
    }

    private async Task SignAsync(RecoveryPlanAnswer plan, CancellationToken stop)
    {
        _waited.Restart();
        RecoveryAnswer now = await node.GetAsync(stop);
        if (now.Plan?.Digest == plan.Digest)
        {
            now = await node.SignAsync(plan.Digest, stop);
        }

        bool isSigned = now.PlanSigned || now.Tip == plan.Digest || now.RecoveredAt == plan.Height;
        _plan = isSigned ? plan : _plan;
        Console.WriteLine(
            isSigned ? "Signed the plan." : "The plan has changed and was not signed.");
    }

    private async Task ConfirmAsync(
        RecoveryPlanAnswer plan, StartRecoveryRequest request, CancellationToken stop)
    {
        if (isConfirmed)
        {
            RequireRequested(plan, request);
            return;
        }

        Console.WriteLine("Compare the new block's digest with the other participants.");
        bool isSigned =
            await Question.AskAsync("A signature cannot be withdrawn. Sign this plan?", stop);
        if (Console.IsInputRedirected)
        {
            Console.WriteLine();
        }

        if (!isSigned)
        {
            throw UserException.Failed("The plan was not signed. Answer 'y', or pass --yes.");
        }
    }

    /// <summary>Cancels the request, unless it is signed and the node must finish it.</summary>
    private async Task WithdrawAsync()
    {
        using CancellationTokenSource limit = new(s_cancelTimeout);
        try
        {
            if ((await node.GetAsync(limit.Token)).PlanSigned)
            {
                TextLayout.WriteLine(
                    "Your signature stays valid. The node finishes the recovery by itself when "
                    + "the other participants have signed.");
                return;
            }

            await node.CancelAsync(limit.Token);
        }
        catch (Exception away) when (away is UserException or OperationCanceledException)
        {
            // An unsigned request is harmless, and the first error matters more.
        }
    }
}
