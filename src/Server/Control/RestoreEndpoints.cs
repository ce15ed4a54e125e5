using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes behind <c>tomada restore status</c>, <c>confirm</c> and shipping.</summary>
internal sealed class RestoreEndpoints(
    PeerNetwork peers,
    NodeStore store,
    StaffServices staff,
    Started<EventShipper> shipping,
    Started<ReplicationLoop> replication,
    Started<EmspService> drivers,
    Started<CpoService> cpo,
    Started<CompanyDevices> devices)
{
    // A request that was running during the backup reaches the ledger a little later.
    private static readonly TimeSpan s_slack = TimeSpan.FromMinutes(1);

    public static void Map(ControlRoutes routes, Func<RestoreEndpoints> self)
    {
        routes.Get(
            new("/shipping", "getShipping", StaffRole.Look,
                "Get how far the local events have been shipped."),
            _ => self().DescribeShipping());
        routes.Get(
            new("/restore", "getRestore", StaffRole.Look,
                "Get what the latest restore has suspended or lost."),
            _ => self().DescribeAsync());
        routes.Post(
            new ControlRoute("/restore/confirmed", "confirmRestore", StaffRole.Operate,
                "Confirm devices or cards that a restore has suspended."),
            (ConfirmRestoreRequest request, HttpContext context) =>
                self().ConfirmAsync(request, context));
    }

    private ShippingAnswer DescribeShipping() => shipping.Current is { } shipper
        ? new(shipper.Directory, shipper.ShippedUntil, shipper.IsBehind, shipper.Failure)
        : new(null, null, IsBehind: false, null);

    private Task<RestoreAnswer> ConfirmAsync(ConfirmRestoreRequest request, HttpContext context)
    {
        RestoreHolds holds = store.Holds;
        Dictionary<string, Hold> held = holds.Devices.ToDictionary(NameOf);
        List<Hold> chosen =
        [
            .. holds.All.Where(each => each.Kind switch
            {
                HoldKind.Station => request.Stations,
                HoldKind.Car => request.Cars,
                HoldKind.Cards => request.Cards,
                _ => false,
            }),
        ];
        foreach (string? name in request.Devices ?? [])
        {
            chosen.Add(held.TryGetValue(name ?? "", out Hold hold)
                ? hold
                : throw ControlProblem.Invalid(
                    "devices", name ?? "", "a device that 'tomada restore status' lists"));
        }

        int count = chosen.Distinct().Count(each => each.Kind != HoldKind.Cards);
        string cards = request.Cards ? " and the cards" : "";
        string compared = request.Compared ? ", and the comparison of sales" : "";
        StaffGuard.SetLogSubject(context, $"{count} of {held.Count} devices{cards}{compared}");
        if (request.Compared)
        {
            store.Gaps.NoteCompared();
        }

        // The report of a lost file ends with the last suspension.
        Hold[] left = [.. holds.All.Except(chosen)];
        holds.Release(left.All(each => each.Kind == HoldKind.File) ? holds.All : chosen);
        return DescribeAsync();
    }

    private async Task<RestoreAnswer> DescribeAsync()
    {
        if (store.Holds is not { Restore: { } restore } holds)
        {
            return AddGaps(new(null, null, true, [], false, [], true, [], [], []));
        }

        RestoreAnswer answer = AddGaps(new(
            restore.At, restore.DataAt, restore.IsComplete,
            [.. holds.Devices.Select(NameOf)],
            holds.IsHeld(HoldKind.Cards), await StaffRestore.UnconfirmedAsync(staff.Database),
            IsCaughtUp: false, [], [], [.. holds.Files],
            IsPaused: replication.Current?.Desk.WhyPaused is not null));
        if (devices.Current?.Registry is not { } registry)
        {
            return answer;
        }

        ReplicationLoop loop = replication.Require();
        (Ledger.LedgerState state, CompanyId company) = (loop.Desk.State, loop.Desk.Self);
        EmspService emsp = drivers.Require();
        HistoryView history = new(state, store.History);
        (Timestamp from, Timestamp until) =
            (ToLedger(restore.DataAt - s_slack), ToLedger(restore.At));

        // Archived trips are found through the index of log entries.
        bool hasHistory = !history.Archive.HasGaps(state) && (Ledger.Archive.NewestBatch(state) == 0
            || store.History.From(HistoryPart.Entries) <= store.Chain.KeptHeight);
        return answer with
        {
            IsCaughtUp = state.Height >= Math.Max(loop.NetworkHeight, loop.Recovery.ClaimedHeight)
                && hasHistory && (state.Members.Count == 1 || !peers.Reachable.IsEmpty),
            LostTrips =
            [
                .. state.Trips.Values
                    .Where(trip => trip.ProposedAt > from && trip.ProposedAt < until)
                    .Concat(ArchivedTrips.ProposedBetween(history, store.Chain, from, until))
                    .Where(trip => trip.Home == company && !registry.HasTrip(trip.Id))
                    .Select(trip => trip.Id.ToString()),
            ],

            // The node notes every CDR, also an archived one, in a session without a driver.
            LostSessions =
            [
                .. state.Cdrs.Values
                    .Where(cdr => cdr.Home == company && cdr.Voucher is not null)
                    .Where(cdr => cdr.IssuedAt > from && emsp.Find(cdr.Session.Leg) is null)
                    .Select(cdr => cdr.Session)
                    .Union(emsp.WithoutVoucher().Where(IsLost).Select(each => each.Cdr!.Session))
                    .Select(id => id.ToString()),
            ],
        };

        Timestamp ToLedger(DateTimeOffset wall) =>
            state.Clock.ToLedger(new Timestamp(wall.ToUnixTimeMilliseconds()));

        // A session under a standing voucher has no driver until the CPO names its card.
        bool IsLost(DriverSession session) => session.CreatedAt > from
            && (!session.IsOnlyStanding || session.Describe()!.StartedAt < until);
    }

    private RestoreAnswer AddGaps(RestoreAnswer answer)
    {
        DataGapAnswer[] gaps =
        [
            .. store.Gaps.All.Select(each => new DataGapAnswer(
                each.FromMs > 0 ? DateTimeOffset.FromUnixTimeMilliseconds(each.FromMs.Value) : null,
                DateTimeOffset.FromUnixTimeMilliseconds(each.UntilMs), each.IsBrief,
                each.IsCompared)),
        ];
        if (gaps is [] || drivers.Current is not { } emsp || cpo.Current is not { } sessions)
        {
            return answer with { Gaps = gaps, Partners = [] };
        }

        return answer with
        {
            Gaps = gaps,
            RecoveredSales = emsp.Bills.Read(rows => rows.Journal.CountRecovered()),
            HeldSessions = sessions.Store.ListUnfinished(0, long.MaxValue).Count(each =>
                each.HasCause(HoldCode.LostInRestore) || each.HasCause(HoldCode.MayBeInvoiced)),
            Partners = [.. emsp.Outside.List().Select(each => $"{each.Id}").Distinct()],
        };
    }

    private static string NameOf(Hold device) =>
        DeviceAddress.KindName(device.Kind == HoldKind.Car ? DeviceKind.Car : DeviceKind.Station)
        + $"/{device.Id}";
}
