using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.DriverApp;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes behind <c>tomada device</c>.</summary>
internal sealed class DeviceEndpoints(
    CompanyDevices devices, LedgerClient ledger, CardService cards, EmspService emsp,
    DriverAppService driverApp)
{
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
            async (DeviceRequest device, HttpContext context) =>
            {
                TextAnswer erased = await self().EraseAsync(
                    Note(device, context), device.Id, context.RequestAborted);
                await StaffGuard.EraseLogSubjectAsync(context);
                return erased;
            });

        void Post(
            string path, string name, string summary,
            Func<DeviceRegistry, DeviceKind, string, string> create) => routes.Post(
            Route(path, name, summary),
            (DeviceRequest device, HttpContext context) =>
                self().Enroll(Note(device, context), device.Id, create));
    }

    private EnrolAnswer Enroll(
        DeviceKind kind, string id, Func<DeviceRegistry, DeviceKind, string, string> create)
    {
        bool isReused = kind == DeviceKind.Car
            && Registry.LoginOf(new DeviceAddress(Registry.Company, kind, id)) is null
            && (devices.TripsOf(id).Count > 0 || emsp.SessionsOf(id, 1).Count > 0);
        string? warning = isReused
            ? $"car/{id} had no credential, but has earlier trips or receipts, which its driver "
                + "will see. If this is another person, revoke it again and choose another name."
            : null;
        return new(DeviceAddress.KindName(kind), id, create(Registry, kind, id), warning);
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

    private async Task<TextAnswer> EraseAsync(DeviceKind kind, string id, CancellationToken stop)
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
            bool hadSessions = await emsp.ForgetAsync(id, stop);
            result = hadCards || hadSessions ? Erasure.Done : result;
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

    private static bool IsActive(LedgerState state, TripId trip) =>
        state.Trips.GetValueOrDefault(trip)?.State
            is TripState.Waiting or TripState.Held or TripState.Confirmed;

    private static DeviceAnswer Describe(KnownCredential each) => new(
        DeviceAddress.KindName(each.Device.Kind), each.Device.Id,
        each.Kind.ToString().ToUpperInvariant(), each.Until?.ToString());
}
