using Tomada.Lab.Bench.Sessions;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Creates the rarer records with real traffic. Each live station gets an own driver, a
/// visitor, a completed trip, and either a penalty or a no-show fee.</summary>
internal sealed class LiveTraffic(MonthNetwork network)
{
    private const int Readings = 3;

    private static readonly TimeSpan s_length = TimeSpan.FromSeconds(2);

    public Task RunAsync(CancellationToken stop)
    {
        BenchRun.Say("Charging at the live stations");
        return Task.WhenAll(network.Sides.SelectMany(cpo => cpo.Stations.Stations.Select(
            (station, number) => UseAsync(cpo, station, number, stop))));
    }

    private async Task UseAsync(
        MonthSide cpo, OcppStation station, int number, CancellationToken stop)
    {
        MonthSide other = network.OtherThan(cpo);
        foreach (string card in (string[])[cpo.CardOf(number), other.CardOf(number)])
        {
            await ChargeAsync(station, number, card, stop);
        }

        string code = OcppCharger.NewCode();
        TripId used = await BenchTrip.ReserveAsync(other.Company, station.Evse, code, stop);
        await ChargeAsync(station, number, code, stop);
        await network.System.WaitAsync(
            "the trip to end",
            async () => await TripSystem.StateAsync(cpo.Company, used, stop) == TripState.Completed,
            stop);

        TripId trip =
            await BenchTrip.ReserveAsync(other.Company, station.Evse, OcppCharger.NewCode(), stop);
        BreakReason reason = number % 2 == 0 ? BreakReason.Faulted : BreakReason.NotUsed;
        if (reason == BreakReason.NotUsed)
        {
            await other.Company.SubmitAsync(new CancelTrip(trip), stop);
        }

        // After a late cancellation, the CPO's node may be quicker.
        LegBreak broken = new(new(trip, 1), station.Evse, reason, OcppCharger.TimeOf(null));
        await cpo.Company.Control.SubmitAsync(new BreakLeg(broken, null), stop);
    }

    private async Task ChargeAsync(
        OcppStation station, int number, string tag, CancellationToken stop)
    {
        await network.System.WaitAsync(
            $"{station.Evse} to accept {tag}", () => station.IsAuthorizedAsync(tag, stop), stop);
        await station.ChargeAsync(tag, new SessionPlan(number, tag, s_length, Readings), stop);
    }
}
