using System.Text.Json;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The control API's part for devices: what <c>tomada device</c> asks for.</summary>
internal static class DeviceControl
{
    public static void MapDevices(this IEndpointRouteBuilder control, NodeStatus status)
    {
        control.MapGet("/devices", IResult () => status.Registry is { } registry
            ? TypedResults.Json<DeviceAnswer[]>(
                [.. registry.Credentials.Select(Describe)], ControlJson.Default.DeviceAnswerArray)
            : ControlApi.NotFormed()).Needs(StaffRole.Look);
        Map(control, status, "", (kind, id, registry) => TypedResults.Json(
            new EnrolAnswer(DeviceAddress.KindName(kind), id, registry.Enroll(kind, id)),
            ControlJson.Default.EnrolAnswer));
        Map(control, status, "/tokens", (kind, id, registry) => TypedResults.Json(
            new EnrolAnswer(DeviceAddress.KindName(kind), id, registry.IssueToken(kind, id)),
            ControlJson.Default.EnrolAnswer));
        Map(control, status, "/revoked", (kind, id, registry) => registry.Revoke(kind, id)
            ? TypedResults.Json(new TextAnswer("revoked"), ControlJson.Default.TextAnswer)
            : ControlApi.Problem(
                StatusCodes.Status404NotFound,
                $"{DeviceAddress.KindName(kind)}/{id} has no credential."));
        Map(control, status, "/erased", (kind, id, registry) => kind == DeviceKind.Car
            ? Describe(id, registry.Erase(id, trip => GoesOn(status.Desk!.State, trip)))
            : status.BadInput("control", "kind is 'car': what a station said proves its bills"));
        control.MapGet("/devices/authority", IResult () => status.Registry is { } registry
            ? TypedResults.Json(
                new TextAnswer(registry.Authority.Pem), ControlJson.Default.TextAnswer)
            : ControlApi.NotFormed()).Needs(StaffRole.Look);
    }

    private static void Map(
        IEndpointRouteBuilder control,
        NodeStatus status,
        string path,
        Func<DeviceKind, string, DeviceRegistry, IResult> answer) =>
        control.MapPost($"/devices{path}", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(
                request, status, status.Registry,
                (json, registry) => Task.FromResult(Read(json, status, registry, (kind, id, all) =>
                {
                    StaffGuard.Tell(
                        request.HttpContext, $"{DeviceAddress.KindName(kind)}/{id}");
                    return answer(kind, id, all);
                })), stop)).Needs(StaffRole.Operate);

    private static IResult Read(
        JsonElement json,
        NodeStatus status,
        DeviceRegistry registry,
        Func<DeviceKind, string, DeviceRegistry, IResult> answer)
    {
        string? id = ControlApi.Text(json, "id");
        return !DeviceAddress.TryParseKind(ControlApi.Text(json, "kind"), out DeviceKind kind)
            ? status.BadInput("control", "kind is 'car' or 'station'")
            : !IdRules.IsName(id)
            ? status.BadInput("control", $"id is {IdRules.NameAllowed}")
            : answer(kind, id!, registry);
    }

    private static bool GoesOn(LedgerState state, TripId trip) =>
        state.Trips.GetValueOrDefault(trip)?.State
            is TripState.Waiting or TripState.Held or TripState.Confirmed;

    private static IResult Describe(string car, Erasure end) => end switch
    {
        Erasure.Done => TypedResults.Json(new TextAnswer("erased"), ControlJson.Default.TextAnswer),
        Erasure.Unknown => ControlApi.Problem(
            StatusCodes.Status404NotFound, $"Nothing is kept of car/{car}."),
        Erasure.NotRevoked => ControlApi.Problem(
            StatusCodes.Status422UnprocessableEntity,
            $"car/{car} has a credential; revoke it first."),
        Erasure.UnderWay => ControlApi.Problem(
            StatusCodes.Status422UnprocessableEntity,
            $"car/{car} has a request or a trip that has not ended; ask again when it has."),
        _ => throw new System.Diagnostics.UnreachableException(end.ToString()),
    };

    private static DeviceAnswer Describe(KnownCredential each) => new(
        DeviceAddress.KindName(each.Device.Kind), each.Device.Id,
        each.Kind.ToString().ToUpperInvariant(), each.Until?.ToString());
}
