using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control.Staff;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The control API's part for the network: what <c>tomada network</c> asks for.</summary>
internal static class NetworkControl
{
    private const int MostBytesOfARune = 4;

    public static void MapNetwork(this IEndpointRouteBuilder control, NodeStatus status)
    {
        control.MapGet("/network", () => TypedResults.Json(
            status.Network!.Snapshot(), ControlJson.Default.NetworkAnswer)).Needs(StaffRole.Look);
        control.MapGet("/network/invitation", IResult () => status.Desk is { } desk
            ? Text(status.Network!.Invite(desk).ToText())
            : ControlApi.NotFormed()).Needs(StaffRole.Operate);
        Map(control, status, "join", (json, network) =>
            !JoinInvitation.TryParse(
                ControlApi.Text(json, "invitation"), out JoinInvitation? invitation, out var why)
                ? status.BadInput("control", why)
                : network.Join(invitation) is { } refused ? Conflict(refused) : Text("joining"));
        Map(control, status, "abandon", (_, network) =>
            network.Abandon() is { } refused ? Conflict(refused) : Text("abandoned"));
        MapChange(control, status, "approve", Approve);
        MapChange(control, status, "suspend", (json, _, _) =>
            Company(json, "company") is { } company
                ? new ProposeMember(new MemberChange.Suspend(company, Reason(json)))
                : null);
        MapChange(control, status, "remove", (json, _, _) =>
            Company(json, "company") is { } company
                ? new ProposeMember(new MemberChange.Remove(company, Reason(json)))
                : null);
        MapChange(control, status, "replace", (json, network, desk) =>
            Company(json, "company") is { } company && Company(json, "with") is { } with
            && network.FindCandidate(desk.State, with) is { } candidate
                ? new ProposeMember(new MemberChange.Replace(company, candidate, Reason(json)))
                : null);
        control.MapPost("/network/upgrade", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(request, status, status.Desk, (json, desk) =>
                UpgradeAsync(request.HttpContext, json, status.Network!, desk, stop), stop))
            .Needs(StaffRole.Operate);
        MapChange(control, status, "leave", (_, _, _) => new Leave(), StaffRole.Token);
        MapChange(control, status, "rotate-key", (json, network, desk) =>
            Enum.TryParse(ControlApi.Text(json, "key"), ignoreCase: true, out KeyKind kind)
            && Enum.IsDefined(kind)
                ? network.Rotation(desk, kind)
                : null, StaffRole.Token);
    }

    private static Body? Approve(JsonElement json, NetworkActions network, LedgerClient desk)
    {
        if (Digest.TryParse(ControlApi.Text(json, "proposal"), out Digest proposal))
        {
            return new VoteMember(proposal, Approves: true);
        }

        // A name means the keys that this node shook hands with, and never those that another
        // member proposed under it: equal ones are a vote for the same change.
        return Company(json, "company") is { } company
            && network.FindCandidate(desk.State, company) is { } candidate
                ? new ProposeMember(new MemberChange.Admit(candidate))
                : null;
    }

    /// <summary>Votes for the next edition, unless that would leave a member behind.</summary>
    private static async Task<IResult> UpgradeAsync(
        HttpContext context, JsonElement json, NetworkActions network, LedgerClient desk,
        CancellationToken stop)
    {
        UpgradeAnswer upgrade = network.Upgrade(desk);
        bool isForced = json.ValueKind == JsonValueKind.Object
            && json.TryGetProperty("force", out JsonElement force)
            && force.ValueKind == JsonValueKind.True;
        string behind = string.Join(", ", upgrade.LeftBehind.Select(each => each.Company));
        return UpgradeStatus.NextRules(desk.State) is not { } next
            ? Conflict($"the network follows edition {upgrade.Edition}, and this program knows no "
                + "later one")
            : behind.Length > 0 && !isForced
                ? Conflict($"edition {next.Edition} would leave {behind} behind")
                : ControlApi.Answer(
                    context, nameof(SetRules), await desk.SubmitAsync(new SetRules(next), stop));
    }

    private static void Map(
        IEndpointRouteBuilder control,
        NodeStatus status,
        string verb,
        Func<JsonElement, NetworkActions, IResult> answer) =>
        control.MapPost($"/network/{verb}", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(request, status, status.Network, (json, network) =>
                Task.FromResult(answer(json, network)), stop)).Needs(StaffRole.Token);

    /// <summary>Maps what becomes a transaction; null is an input that names nobody.</summary>
    private static void MapChange(
        IEndpointRouteBuilder control,
        NodeStatus status,
        string verb,
        Func<JsonElement, NetworkActions, LedgerClient, Body?> bodyOf,
        StaffRole needed = StaffRole.Operate) =>
        control.MapPost($"/network/{verb}", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(request, status, status.Desk, async (json, desk) =>
                bodyOf(json, status.Network!, desk) is { } body
                    ? ControlApi.Answer(
                        request.HttpContext, body.Kind, await desk.SubmitAsync(body, stop))
                    : status.BadInput(
                        "control",
                        $"{verb}: it names no such company, proposal or key; "
                        + "who shall come in must be connected"), stop)).Needs(needed);

    /// <summary>
    /// What an operator wrote, as the ledger takes text: without line breaks, and no longer.
    /// </summary>
    internal static string Reason(JsonElement json)
    {
        StringBuilder reason = new();
        foreach (Rune each in (ControlApi.Text(json, "reason") ?? string.Empty).EnumerateRunes()
            .Take(LedgerLimits.TextMax / MostBytesOfARune))
        {
            reason.Append(Rune.IsControl(each) ? " " : each.ToString());
        }

        return reason.Length > 0 ? reason.ToString() : "no reason given";
    }

    private static CompanyId? Company(JsonElement json, string name) =>
        CompanyId.TryParse(ControlApi.Text(json, name), out CompanyId company) ? company : null;

    private static JsonHttpResult<TextAnswer> Text(string text) =>
        TypedResults.Json(new TextAnswer(text), ControlJson.Default.TextAnswer);

    private static ProblemHttpResult Conflict(string why) =>
        ControlApi.Problem(StatusCodes.Status422UnprocessableEntity, why);
}
