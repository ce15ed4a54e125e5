using System.Collections.Concurrent;
using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.DriverApp;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes behind <c>tomada device</c>.</summary>
internal sealed class DeviceEndpoints(
    CompanyDevices devices, LedgerClient ledger, CardService cards, EmspService emsp,
    DriverAppService driverApp, NodeStore store)
{
    /// <summary>Cars whose rows are deleted, while copies may remain on the disk.</summary>
    private readonly ConcurrentDictionary<string, bool> _unfinished = [];

    private DeviceRegistry Registry => devices.Registry;

    public static void Map(ControlRoutes routes, Func<DeviceEndpoints> self)
    {
        routes.Get(
            new("/devices", "listDevices", StaffRole.Look, "List the credentials of all devices."),
            _ => self().Registry.Credentials.Select(Describe).ToArray());
        routes.Get(
            new("/devices/authority", "getDeviceAuthority", StaffRole.Look,
                "Get the CA certificate that devices trust, in PEM format."),
            _ => new TextAnswer(self().Registry.Authority.Pem));
        Post(
            "/devices", "enrollDevice", "Create or replace a device's MQTT password.",
            (registry, kind, id) => registry.Enroll(kind, id));
        Post(
            "/devices/tokens", "createDeviceToken",
            "Create a token with which a device enrolls itself.",
            (registry, kind, id) => registry.IssueToken(kind, id));
        routes.Post(
            Route("/devices/revoked", "revokeDevice", "Revoke all credentials of a device."),
            (DeviceRequest device, HttpContext context) =>
                self().RevokeAsync(Note(device, context), device.Id));
        routes.Post(
            Route("/devices/erased", "eraseDevice", "Erase this node's data about a revoked car."),
            (DeviceRequest device, HttpContext context) =>
                self().EraseAsync(Note(device, context), device.Id, context));

        void Post(
            string path, string name, string summary,
            Func<DeviceRegistry, DeviceKind, string, string> create) => routes.Post(
            Route(path, name, summary),
            (EnrollDeviceRequest device, HttpContext context) =>
                self().Enroll(Note(new(device.Kind, device.Id), context), device, create));
    }

    private EnrolAnswer Enroll(
        DeviceKind kind, EnrollDeviceRequest device,
        Func<DeviceRegistry, DeviceKind, string, string> create)
    {
        if (kind == DeviceKind.Car)
        {
            DriverEndpoints.RequireSameDriver(devices, emsp, device.Id, device.SameDriver);
        }

        return new(DeviceAddress.KindName(kind), device.Id, create(Registry, kind, device.Id));
    }

    private static ControlRoute Route(string path, string name, string summary) =>
        new(path, name, StaffRole.Operate, summary);

    /// <summary>Validates a device and names it in the audit log.</summary>
    private static DeviceKind Note(DeviceRequest device, HttpContext context)
    {
        DeviceKind kind = Validate(device);
        StaffGuard.SetLogSubject(context, $"{DeviceAddress.KindName(kind)}/{device.Id}");
        return kind;
    }

    private static DeviceKind Validate(DeviceRequest device)
    {
        if (!DeviceAddress.TryParseKind(device.Kind, out DeviceKind kind))
        {
            throw ControlProblem.Invalid("kind", device.Kind, "'car' or 'station'");
        }

        return IdRules.IsName(device.Id)
            ? kind
            : throw ControlProblem.Invalid("id", device.Id, IdRules.NameAllowed);
    }

    private async Task<TextAnswer> RevokeAsync(DeviceKind kind, string id)
    {
        // A driver may have cards and no credential.
        bool hasCards = kind == DeviceKind.Car
            && cards.Own.Block(CardFilter.OfDriver(id)) is [_, ..];
        bool hadCredential = Registry.Revoke(kind, id);
        if (kind == DeviceKind.Car)
        {
            await emsp.RevokeAsync(id, CancellationToken.None);
        }

        return hadCredential || hasCards
            ? new TextAnswer("revoked")
            : throw ControlProblem.NotFound(
                $"Cannot revoke {DeviceAddress.KindName(kind)}/{id}, because it has no "
                + "credential. Check the ID with 'tomada device list'.");
    }

    private async Task<TextAnswer> EraseAsync(DeviceKind kind, string id, HttpContext context)
    {
        if (kind != DeviceKind.Car)
        {
            throw ControlProblem.BadRequest(
                $"Cannot erase station/{id}, because its messages are evidence for its CDRs. "
                + "Only kind 'car' can be erased. Revoke the charging station instead.");
        }

        DeviceRegistry registry = Registry;
        Erasure result = emsp.IsCharging(id)
            ? Erasure.UnderWay
            : registry.Erase(id, trip => IsActive(ledger.State, trip));
        if (result is Erasure.Done or Erasure.Unknown)
        {
            result = driverApp.Erase(id) ? Erasure.Done : result;
            registry.Names.Forget(id);
            bool hadCards = cards.Own.Erase(id);
            bool hadSessions = await emsp.ForgetAsync(id, CancellationToken.None);
            bool wasUnfinished = _unfinished.TryRemove(id, out _);
            result = hadCards || hadSessions || wasUnfinished ? Erasure.Done : result;

            // Also for an unknown car, because the last attempt may have been interrupted.
            await PurgeAsync(id, context);
        }

        return result switch
        {
            Erasure.Done => new TextAnswer("erased"),
            Erasure.Unknown => throw ControlProblem.NotFound(
                $"This node has no data about car/{id}. Check the ID; it may be erased already."),
            Erasure.NotRevoked => throw ControlProblem.Unprocessable(
                $"Cannot erase car/{id} while it has a credential; revoke it first."),
            Erasure.UnderWay => throw ControlProblem.Unprocessable(
                $"Cannot erase car/{id} while it has an open request or trip, or a running "
                + "session. Try again when that has ended.",
                "Não é possível apagar o motorista enquanto houver uma reserva aberta ou uma "
                + "sessão em andamento. Tente novamente depois que ela terminar."),
            _ => throw new UnreachableException(result.ToString()),
        };
    }

    /// <summary>Removes the copies that deleting the rows has left in the node's files.</summary>
    private async Task PurgeAsync(string id, HttpContext context)
    {
        await ChangeLog.ForgetKeysAsync(
            store.Database, id, $"car/{id}", ledger.Wall, CancellationToken.None);
        string?[] reasons = await Task.WhenAll(
            store.Database.PurgeAsync(), cards.Own.PurgeAsync(), emsp.PurgeAsync(),
            StaffGuard.EraseLogSubjectAsync(context));
        if (reasons.FirstOrDefault(each => each is not null) is { } why)
        {
            _unfinished[id] = true;
            throw ControlProblem.NotReady(
                $"The driver is deleted, but a copy remains on the disk: {why} Then erase the "
                + "driver again.",
                "O motorista foi excluído, mas resta uma cópia no disco. Exclua-o de novo mais "
                + $"tarde. Detalhe técnico: {why}");
        }
    }

    private static bool IsActive(LedgerState state, TripId trip) =>
        state.Trips.GetValueOrDefault(trip)?.State
            is TripState.Waiting or TripState.Held or TripState.Confirmed;

    private static DeviceAnswer Describe(KnownCredential each) => new(
        DeviceAddress.KindName(each.Device.Kind), each.Device.Id,
        each.Kind.ToString().ToUpperInvariant(), each.Until?.ToString());
}
