using System.Text;
using Tomada.Api.Public;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Proofs;

namespace Tomada.Node.PublicApi.Network;

/// <summary>The network as a whole.</summary>
internal sealed class NetworkEndpoints(
    LedgerClient desk, PublicHistory chronicle, LogEndpoints log, FollowSide side)
{
    private const string OpenApiResource = "Tomada.Node.PublicApi.openapi.json";
    private const int ProtocolVersion = 1;

    private bool IsMember => side.Follower is null;

    public Answer<NetworkAnswer> Network(HttpContext context)
    {
        LedgerState state = desk.State;
        int n = state.Members.Count;
        return new NetworkAnswer(
            state.Network,
            state.Genesis.Draft.Name,
            ProtocolVersion,
            state.Height,
            state.Size,
            state.Members.Keys,
            n,
            Quorum.Faults(n),
            Quorum.Votes(n),
            Quorum.CrashesSurvived(n),
            Quorum.LiarsToFork(n),
            new(desk.Now(), state.Clock.Factor, state.Simulated),
            IsMember ? desk.Self : FollowerAnswer.Self,
            log.Newest is { } note ? Encoding.UTF8.GetString(note) : null,
            chronicle.KeptHeight,
            Recoveries(state) is [_, ..] recoveries ? recoveries : null,
            desk.IsRestricted ? true : null,
            ReaderGuard.ReaderOf(context, desk),
            side.Follower?.Invoke());
    }

    private static RecoveryAnswer[] Recoveries(LedgerState state) =>
    [
        .. from each in state.MemberHistory
           let plan = (each.Value.Change as MemberChange.Recover)?.Plan
           where plan is not null
           select new RecoveryAnswer(
               each.Key, each.Value.At, plan.Kind, plan.Participants.Select(one => one.Company),
               plan.Removed),
    ];

    public static Answer<StatusAnswer> Health(HttpContext context) =>
        new(new StatusAnswer("UP"), ApiJson.NoStore);

    /// <summary>
    /// Reports whether the node serves current data. The history is a moment behind every new
    /// block, so a node that is merely busy is ready too.
    /// </summary>
    public async Task<Answer<StatusAnswer>> ReadinessAsync(HttpContext context)
    {
        if (desk.IsHalted)
        {
            throw new ApiProblemException(
                StatusCodes.Status503ServiceUnavailable,
                "standstill",
                "The node has stopped following the ledger because it cannot execute a decided "
                    + "block. Use another member's node.");
        }

        // Only the codes are public, because the messages describe the company's machine.
        if (side.ListOutages() is [_, ..] codes)
        {
            throw new ApiProblemException(
                StatusCodes.Status503ServiceUnavailable,
                "unhealthy",
                (IsMember ? "The node cannot record transactions" : "The follower lags")
                    + ", and its data may be old. Failed health checks: "
                    + $"{string.Join(", ", codes)}.");
        }

        await chronicle.CurrentAsync(context.RequestAborted);
        return new(new StatusAnswer("READY"), ApiJson.NoStore);
    }

    /// <summary>The contract of this API for programs.</summary>
    public static async Task OpenApiAsync(HttpContext context)
    {
        await using Stream document =
            typeof(NetworkEndpoints).Assembly.GetManifestResourceStream(OpenApiResource)!;
        context.Response.ContentType = ApiJson.ContentType;
        context.Response.ContentLength = document.Length;
        context.Response.Headers.CacheControl = ApiJson.NoCache;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await document.CopyToAsync(context.Response.Body, context.RequestAborted);
        }
    }
}
