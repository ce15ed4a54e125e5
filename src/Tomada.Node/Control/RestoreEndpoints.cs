using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes behind <c>tomada restore status</c>, <c>confirm</c> and shipping.</summary>
internal static class RestoreEndpoints
{
    // A request that was running during the backup reaches the ledger a little later.
    private static readonly TimeSpan s_slack = TimeSpan.FromMinutes(1);

    public static void MapRestore(this ControlRoutes routes, NodeStatus status)
    {
        routes.Get(
            new("/shipping", "getShipping", StaffRole.Look,
                "Get how far the local events have been shipped."),
            _ => status.Shipper is { } shipper
                ? new ShippingAnswer(
                    shipper.Directory, shipper.ShippedUntil, shipper.IsBehind, shipper.Failure)
                : new ShippingAnswer(null, null, IsBehind: false, null));
        routes.Get(
            new("/restore", "getRestore", StaffRole.Look,
                "Get what the latest restore has suspended or lost."),
            _ => DescribeAsync(status));
        routes.Post(
            new ControlRoute("/restore/confirmed", "confirmRestore", StaffRole.Operate,
                "Confirm devices or cards that a restore has suspended.")
            {
                Needs = node => node.Holds,
            },
            (ConfirmRestoreRequest request, HttpContext context) =>
                ConfirmAsync(request, status, context));
    }

    private static Task<RestoreAnswer> ConfirmAsync(
        ConfirmRestoreRequest request, NodeStatus status, HttpContext context)
    {
        RestoreHolds holds = status.Holds!;
        Dictionary<string, Hold> devices = holds.All
            .Where(each => each.Kind != HoldKind.Cards)
            .ToDictionary(NameOf);
        List<Hold> chosen =
        [
            .. holds.All.Where(each => each.Kind switch
            {
                HoldKind.Station => request.Stations,
                HoldKind.Car => request.Cars,
                _ => request.Cards,
            }),
        ];
        foreach (string? name in request.Devices ?? [])
        {
            chosen.Add(devices.TryGetValue(name ?? "", out Hold hold)
                ? hold
                : throw ControlProblem.Invalid(
                    "devices", name ?? "", "a device that 'tomada restore status' lists"));
        }

        int count = chosen.Distinct().Count(each => each.Kind != HoldKind.Cards);
        string cards = request.Cards ? " and the cards" : "";
        StaffGuard.SetLogSubject(context, $"{count} of {devices.Count} devices{cards}");
        holds.Release(chosen);
        return DescribeAsync(status);
    }

    private static async Task<RestoreAnswer> DescribeAsync(NodeStatus status)
    {
        if (status.Holds is not { Restore: { } restore } holds)
        {
            return new RestoreAnswer(null, null, true, [], false, [], true, [], []);
        }

        RestoreAnswer answer = new(
            restore.At, restore.DataAt, restore.IsComplete,
            [.. holds.All.Where(each => each.Kind != HoldKind.Cards).Select(NameOf)],
            holds.IsHeld(HoldKind.Cards), await status.SuspendedStaffAsync(), IsCaughtUp: false,
            [], []);
        if (status is not { Desk.State: var state, Registry: { } registry, Emsp: { } emsp })
        {
            return answer;
        }

        return answer with
        {
            IsCaughtUp = state.Height >= status.NetworkHeight()
                && (state.Members.Count == 1 || status.Reachable().Any()),
            LostTrips =
            [
                .. state.Trips.Values
                    .Where(trip => trip.Home == status.Company && IsAfter(trip.ProposedAt))
                    .Where(trip => state.Clock.ToWall(trip.ProposedAt).UnixMs
                        < restore.At.ToUnixTimeMilliseconds())
                    .Where(trip => !registry.HasTrip(trip.Id))
                    .Select(trip => trip.Id.ToString()),
            ],
            LostSessions =
            [
                .. state.Cdrs.Values
                    .Where(cdr => cdr.Home == status.Company && cdr.Voucher is not null)
                    .Where(cdr => IsAfter(cdr.IssuedAt) && emsp.Find(cdr.Session.Leg) is null)
                    .Select(cdr => cdr.Session.ToString()),
            ],
        };

        bool IsAfter(Timestamp ledgerTime) => state.Clock.ToWall(ledgerTime).UnixMs
            > (restore.DataAt - s_slack).ToUnixTimeMilliseconds();
    }

    private static string NameOf(Hold device) =>
        DeviceAddress.KindName(device.Kind == HoldKind.Car ? DeviceKind.Car : DeviceKind.Station)
        + $"/{device.Id}";
}
