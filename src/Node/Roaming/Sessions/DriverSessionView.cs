using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Describes an ad hoc session of one of the company's drivers.</summary>
internal static class DriverSessionView
{
    public static DriverSessionAnswer Of(DriverSession session, CompanyId self)
    {
        ProgressBody state = session.Describe()!;
        return new DriverSessionAnswer(
            session.Authorization!.Value, state.Evse.ToString(), state.StartedAt, state.At,
            state.EnergyWh, state.Cost,
            session switch
            {
                { Cdr: { } cdr } => cdr.State.ToString().ToUpperInvariant(),
                { HasEnded: false } => "CHARGING",
                _ => session.Owner == self ? "OWN" : "ENDED",
            },
            session.OwnCard, session.Driver, session.Cdr?.Session.ToString(),
            session.Cdr is null ? null : session.WhyReview(state.Evse, state.EnergyWh));
    }
}
