using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>Reserves a trip with one stop that starts now.</summary>
internal static class BenchTrip
{
    private const int WindowMinutes = 60;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);

    /// <exception cref="UserException">The trip is not confirmed.</exception>
    public static async Task<TripId> ReserveAsync(
        DemoCompany emsp, EvseId evse, string code, CancellationToken stop)
    {
        SubmitAnswer held;
        ProposeTrip proposal;
        do
        {
            // The ledger rejects a proposal whose minute has ended before its block.
            proposal = Propose();
            held = await emsp.Control.SubmitAsync(proposal, stop);
        }
        while (held.Outcome != nameof(OutcomeCode.Applied)
            && proposal.Legs[0].Window != Propose().Legs[0].Window);

        if (held.Outcome != nameof(OutcomeCode.Applied))
        {
            throw UserException.Failed($"The trip got {held.Outcome}.");
        }

        TripId trip = new(Digest.Parse(held.Id));
        TripState? state;
        do
        {
            await Task.Delay(s_poll, stop);
            state = await TripSystem.StateAsync(emsp, trip, stop);
        }
        while (state is null or TripState.Held);

        return state == TripState.Confirmed
            ? trip
            : throw UserException.Failed($"The trip is {state}.");

        ProposeTrip Propose() =>
            OcppCharger.TripNow(evse, BenchStations.Tariff.Hash(), code, WindowMinutes) with
            {
                Driver = Digest.Of(Encoding.ASCII.GetBytes(code)),
            };
    }
}
