using Tomada.Api.Control;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sessions;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The route from which a company bills its drivers for ad hoc sessions.</summary>
internal sealed class DriverSessionEndpoints(EmspService emsp, NodeConfig config)
{
    private static readonly ControlParameter s_driver =
        new("driver", typeof(string), "Only sessions of the car with this ID.");

    private static readonly ControlParameter s_card =
        new("card", typeof(long), "Only sessions of the card with this number.");

    private static readonly ControlParameter s_from =
        new("from", typeof(string), "Only sessions that started at or after this RFC 3339 time.");

    private static readonly ControlParameter s_until =
        new("until", typeof(string), "Only sessions that started before this RFC 3339 time.");

    public static void Map(ControlRoutes routes, Func<DriverSessionEndpoints> self) =>
        routes.Get(
            new("/driver-sessions", "listDriverSessions", StaffRole.Look,
                "List the ad hoc sessions of this company's drivers at all CPOs, newest first.",
                s_driver, s_card, s_from, s_until, ControlParameter.Before),
            context => self().List(context));

    private DriverSessionPageAnswer List(HttpContext context)
    {
        SessionFilter filter = new(
            s_driver.Text(context) is { Length: > 0 } driver ? driver : null,
            s_card.Number(context), Time(s_from, context), Time(s_until, context),
            ControlParameter.Before.Number(context), EmspLimits.ListedMax);
        List<DriverSession> found = emsp.List(filter);
        return new DriverSessionPageAnswer(
            [.. found.Select(each => DriverSessionView.Of(each, config.Company))],
            found.Count < filter.Limit ? null : found[^1].Number);
    }

    private static Timestamp? Time(ControlParameter parameter, HttpContext context) =>
        parameter.Parse(context, Timestamp.Parse, Timestamp.Codec.Allowed);
}
