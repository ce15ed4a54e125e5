using System.Buffers.Text;
using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Control;

/// <summary>The routes behind <c>tomada network recover</c>.</summary>
internal sealed class RecoveryEndpoints(
    NetworkRecovery service, LedgerClient ledger, PeerNetwork peers)
{
    private const string Path = "/network/recovery";

    public static void Map(ControlRoutes routes, Func<RecoveryEndpoints> self)
    {
        routes.Get(
            new(Path, "getRecovery", StaffRole.Look, "Get the progress of a recovery."),
            _ => self().Describe());
        routes.Post(
            Route("", "startRecovery", "Start recovering from a lost quorum."),
            (StartRecoveryRequest request, HttpContext context) =>
                self().StartAsync(request, context.RequestAborted));
        routes.Post(
            Route("/signed", "signRecovery", "Sign the plan of a recovery. This is binding."),
            (RecoveryBlockRequest request, HttpContext context) =>
                self().SignAsync(DigestOf(request, context), context.RequestAborted));
        routes.Post(
            Route("/canceled", "cancelRecovery", "Cancel a recovery that you have not signed."),
            (EmptyRequest _, HttpContext context) =>
                self().StepAsync(new ReplicatorInput.CancelRecovery(), context.RequestAborted));
        routes.Post(
            Route("/accepted", "acceptBreak", "Follow a break that this company did not sign."),
            (RecoveryBlockRequest request, HttpContext context) =>
                self().AcceptAsync(DigestOf(request, context), context.RequestAborted));
        routes.Upload(
            Route("/blocks", "importBlocks", "Import decided blocks from an audit mirror."),
            typeof(ImportBlocksRequest), NodeLimits.ImportedBlocksBytesMax,
            context => self().ImportAsync(context));
    }

    private static ControlRoute Route(string path, string name, string summary) =>
        new(Path + path, name, StaffRole.Token, summary);

    private NetworkRecovery Require() =>
        service.View is not null ? service : throw ControlProblem.NotReady(
            "The node is still starting, or is fetching blocks that are missing from its database. "
            + "Check 'tomada network status' and try again.");

    private static Digest DigestOf(RecoveryBlockRequest request, HttpContext context)
    {
        if (!Digest.TryParse(request.Digest, out Digest digest))
        {
            throw ControlProblem.Invalid("digest", request.Digest, "all 64 hexadecimal digits");
        }

        StaffGuard.SetLogSubject(context, $"block {digest}");
        return digest;
    }

    private async Task<RecoveryAnswer> StartAsync(
        StartRecoveryRequest request, CancellationToken stop)
    {
        NetworkRecovery recovery = Require();
        LedgerState state = ledger.State;
        ImmutableSortedSet<CompanyId> participants = ParticipantsOf(request, state, ledger.Self);
        (bool acceptsLoss, bool isForced) = (request.AcceptLoss == true, request.Force == true);
        bool isBreak = acceptsLoss || participants.Count < Governance.QuorumOf(state.Members.Count);
        bool isPaused = recovery.Store.IsPaused(state);
        PeerHeights heights = peers.Heights;
        string? risk = SplitGuard.DescribeLaterBlocks(state.Height, heights)
            ?? SplitGuard.DescribeLeftOut(state.Members.Keys.Except(participants), heights);
        if (risk is not null && (isBreak || isPaused) && !isForced)
        {
            throw ControlProblem.Unprocessable(risk);
        }

        if (isPaused && !acceptsLoss
            && !recovery.Store.HasShippedBlocks && request.MirrorHeight != state.Height)
        {
            throw ControlProblem.Unprocessable(
                $"This node was restored at block {state.Height}, and knows no other member. If "
                + "a company has joined since, wait until its node connects. Otherwise, pass "
                + "--mirror with an up-to-date copy from 'tomada audit mirror'. If there is none, "
                + "pass --accept-loss to give up everything after that block.");
        }

        return await recovery.StartAsync(participants, acceptsLoss, isForced, stop)
            ? Describe()
            : throw ControlProblem.NotReady("The node is switching its voting key. Try again.");
    }

    private static ImmutableSortedSet<CompanyId> ParticipantsOf(
        StartRecoveryRequest request, LedgerState state, CompanyId self)
    {
        if (!state.Members.ContainsKey(self))
        {
            throw ControlProblem.Unprocessable(
                $"{self} is not a member at block {state.Height}, so it cannot take part in a "
                + "recovery. Ask the members to admit it.");
        }

        ImmutableSortedSet<CompanyId> participants = [.. state.Members.Keys];
        foreach (string? text in request.Without ?? [])
        {
            if (!CompanyId.TryParse(text, out CompanyId company) || company == self
                || !state.Members.ContainsKey(company))
            {
                throw ControlProblem.Invalid(
                    "company", text ?? "", "the ID of another member from 'tomada network status'");
            }

            participants = participants.Remove(company);
        }

        return participants;
    }

    private Task<RecoveryAnswer> SignAsync(Digest digest, CancellationToken stop) =>
        Describe().Plan?.Digest == digest
            ? StepAsync(new ReplicatorInput.SignRecovery(digest), stop)
            : throw ControlProblem.Unprocessable(
                $"{digest} is not the current plan, so it was not signed. Run 'tomada network "
                + "recover' again to see the current one.");

    private Task<RecoveryAnswer> AcceptAsync(Digest digest, CancellationToken stop) =>
        Require().View!.Status.Conflict is { CanAccept: false } conflict
        && conflict.Digest == digest
            ? throw ControlProblem.Unprocessable(conflict.Message)
            : StepAsync(new ReplicatorInput.AcceptBlock(digest), stop);

    private async Task<RecoveryAnswer> StepAsync(ReplicatorInput input, CancellationToken stop)
    {
        await Require().StepAsync(input, stop);
        return Describe();
    }

    private async Task<RecoveryAnswer> ImportAsync(HttpContext context)
    {
        ImportBlocksRequest request =
            await RequestBody.ReadAsync(context, ControlJson.Default.ImportBlocksRequest);
        byte[] bytes =
            Base64.IsValid(request.Blocks) ? Convert.FromBase64String(request.Blocks) : [];
        if (!PeerMessage.BlockAnswer.Codec.TryDecode(bytes, out var blocks, out _))
        {
            throw ControlProblem.Invalid(
                "blocks", request.Blocks, "'tomada network recover --mirror' to import blocks");
        }

        await Require().ImportAsync(blocks, context.RequestAborted);
        return Describe();
    }

    private RecoveryAnswer Describe()
    {
        NetworkRecovery recovery = Require();
        RecoveryView view = recovery.View!;
        (RecoveryStatus now, LedgerState state) = recovery.WhyNotSign(view) is { } risk
            ? view with { Status = view.Status with { Draft = null, Problem = risk } }
            : view;
        return new RecoveryAnswer(
            state.Height,
            state.Tip,
            recovery.Store.IsPaused(state),
            Names(now.Participants),
            Names(now.Awaited),
            Names(now.Participants.Except([ledger.Self, .. peers.Reachable])),
            now.Draft is not { } plan ? null : new RecoveryPlanAnswer(
                plan.Height, plan.Digest, plan.Previous, plan.Kind == RecoveryKind.Break,
                Names(plan.Participants), Names(plan.Removed), plan.KeepsLockedBlock),
            now.IsSigned,
            now.Problem,
            now.Conflict is not { } conflict ? null : new RecoveryConflictAnswer(
                conflict.Height, conflict.Digest, conflict.CanAccept, conflict.Message),
            state.MemberHistory.Where(each => each.Value.Change is MemberChange.Recover)
                .Max(each => (long?)each.Key));
    }

    private static string[] Names(IEnumerable<CompanyId> companies) =>
        [.. companies.Select(each => each.Value)];
}
