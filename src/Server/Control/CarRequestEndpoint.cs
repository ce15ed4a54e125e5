using System.Net.Mime;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.DeviceApi.Contract;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Handlers;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Lets a company's backend send the MQTT requests of any of its cars.</summary>
internal sealed class CarRequestEndpoint(DeviceHandlers handlers)
{
    public const string Name = "sendCarRequest";
    public const string KeyHeader = "Idempotency-Key";

    private static readonly SortedDictionary<string, RequestOp> s_ops = new(
        Enum.GetValues<RequestOp>()
            .Where(op => op is not (RequestOp.Boot or RequestOp.Enroll)
                && DeviceContract.IsFor(new UpTopic.Request(op), DeviceKind.Car))
            .ToDictionary(OpNames.Of),
        StringComparer.Ordinal);

    private static readonly string s_opNames = string.Join(", ", s_ops.Keys);
    private static readonly ControlParameter s_car = new("id", typeof(string), "The car's ID.");
    private static readonly ControlParameter s_op =
        new("op", typeof(string), $"One of {s_opNames}.");

    public static void Map(ControlRoutes routes, Func<CarRequestEndpoint> self) => routes.Map(
        HttpMethods.Post,
        new("/cars/{id}/requests/{op}", Name, StaffRole.Operate,
            "Send a request of the MQTT API for a car, such as `plan` or `reserve`.", s_car, s_op)
        {
            IsQuery = context => s_ops.TryGetValue(s_op.Text(context)!, out var op) && !Changes(op),
        },
        new ControlBodies(typeof(string), typeof(string), MediaTypeNames.Application.Json),
        context => self().AskAsync(context));

    private static bool Changes(RequestOp op) =>
        op is RequestOp.Reserve or RequestOp.Replace or RequestOp.Charge or RequestOp.Cancel
            or RequestOp.Extend or RequestOp.Snooze or RequestOp.Start or RequestOp.Stop;

    /// <summary>The handlers know a request by a UUID of version 7, and a key is any text.
    /// </summary>
    private static MessageId IdOf(string key)
    {
        Span<byte> bytes = SHA256.HashData(Encoding.UTF8.GetBytes(key)).AsSpan(0, 16);
        bytes[6] = (byte)((bytes[6] & 0x0F) | 0x70);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new(new Guid(bytes, bigEndian: true));
    }

    private async Task AskAsync(HttpContext context)
    {
        (string id, string name) = (s_car.Text(context)!, s_op.Text(context)!);
        if (!s_ops.TryGetValue(name, out RequestOp op))
        {
            throw ControlProblem.Invalid("op", name, $"one of {s_opNames}");
        }

        DeviceAddress car = IdRules.IsName(id)
            ? new(handlers.Registry.Company, DeviceKind.Car, id)
            : throw ControlProblem.Invalid("id", id, IdRules.NameAllowed);
        StaffGuard.SetLogSubject(context, car.User);

        // The car can be revoked while its body arrives, so that comes first.
        using JsonDocument body = await RequestBody.ParseAsync(context);
        if (handlers.Registry.LoginOf(car) is null)
        {
            throw ControlProblem.NotFound(handlers.Registry.IsHeld(car)
                ? $"{car.User} is suspended after a restore. Run 'tomada restore confirm'."
                : $"{car.User} has no credential. Enroll it once with POST /devices.");
        }

        string key = context.Request.Headers[KeyHeader].ToString();
        if (Changes(op) && key.Length == 0)
        {
            throw ControlProblem.BadRequest(
                $"'{name}' needs the header {KeyHeader}. Send a new value, such as a UUID, for "
                + "each request, and the same one when you repeat it.");
        }

        Reply reply = await handlers.Direct.AskAsync(
            car, op, Changes(op) ? IdOf(key) : handlers.Broker.NewId(), body.RootElement,
            context.RequestAborted);

        // BUSY is not final either: an earlier call with this key can still succeed.
        if (reply.Code is ReplyCode.Pending or ReplyCode.Busy)
        {
            context.Response.StatusCode = StatusCodes.Status202Accepted;
            context.Response.Headers.RetryAfter = "1";
        }

        await context.Response.WriteAsJsonAsync(reply, Reply.Json);
    }
}
