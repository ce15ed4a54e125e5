using System.Diagnostics;
using System.Text;
using Tomada.Api.Control;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>Drivers tap their cards at another company, and charge without a reservation.</summary>
internal sealed class DemoCharge(DemoWorld world)
{
    /// <summary>At this speed, a short session takes a second or two.</summary>
    public const int ClockFactor = 60;

    private const double OpenLimitMs = 5_000;
    private const int EnergyWh = 3_000;
    private const int SocPermille = 300;
    private const string UnknownCard = "08F3A9C1";

    public async Task RunAsync(CancellationToken stop)
    {
        DemoCompany cpo = world.StationOperators.Last(each => each != world.B);
        (Cdr cdr, double openMs) = await ChargeAsync("Bruno", world.B, cpo, stop);
        world.Prove(
            world.Target(
                "charge-now", "Start charging without a reservation", openMs, OpenLimitMs,
                $"Bruno taps his card at {cpo.Name} without a reservation, and charges "
                + $"{CarText.Energy(cdr.EnergyWh)} for {cdr.Total}."),
            ["bills", $"{cdr.Session}"],
            ("amount", cdr.Total.Amount));
        if (!world.Options.Ocpp)
        {
            return;
        }

        EvseId evse = (await world.UnusedEvsesAsync(world.B, stop))[0].Id;
        world.Prove(Criterion.Exactly(
            "unknown-card", await TapAsync(evse, UnknownCard, stop) is null ? 1 : 0, 1, "rejection",
            $"A charging station of {world.B.Name} rejects a card that no member has issued."));
        (cdr, _) = await ChargeAsync("Davi", world.A, world.B, stop);
        world.Prove(
            Criterion.Exactly(
                "card-session", (int)cdr.EnergyWh, EnergyWh, "Wh",
                $"Davi taps a card of {world.A.Name} there, and charges "
                + $"{CarText.Energy(EnergyWh)} for {cdr.Total}. The ledger has the CDR, but not "
                + "the card."),
            ["bills", $"{cdr.Session}"],
            ("amount", cdr.Total.Amount));
    }

    /// <summary>Issues a card, charges with it, and waits until the CDR is accepted.</summary>
    /// <returns>The CDR, and the time until the session started.</returns>
    public async Task<(Cdr Cdr, double OpenMs)> ChargeAsync(
        string driver, DemoCompany home, DemoCompany cpo, CancellationToken stop)
    {
        string card = Convert.ToHexString(Encoding.UTF8.GetBytes(driver));
        await home.Control.AddCardAsync(new(card, Label: driver, Replace: true), stop);
        long cards = (await home.Control.CardStatusAsync(stop)).Cards;
        await world.UntilAsync(
            $"the card list of {home.Name} to reach {cpo.Name}",
            () => cpo.Control.CardStatusAsync(stop),
            status => status.Members.Any(each =>
                each.Company == home.Id.Value && each.Received?.Cards >= cards),
            stop);
        EvseId evse = (await world.UnusedEvsesAsync(cpo, stop))[0].Id;
        SessionId? before = (await FindCdrAsync())?.Session;

        // On a busy machine, the station may stop waiting for the authorization.
        double? openMs = null;
        for (int attempt = 0; openMs is null && attempt < DemoWorld.AttemptsMax; attempt++)
        {
            openMs = await TapAsync(evse, card, stop);
        }

        double tookMs = openMs ?? throw DemoWorld.Failure($"{evse} rejected {driver}'s card.");
        Cdr? cdr = await world.UntilAsync(
            "the card session to be billed",
            FindCdrAsync,
            found => found?.State == CdrState.Accepted && found.Session != before,
            stop);
        return (cdr!, tookMs);

        async Task<Cdr?> FindCdrAsync() => (await home.Control.CdrsAsync(null, stop)).Items
            .FirstOrDefault(each => each.Evse == evse);
    }

    /// <summary>Returns the time until the session started, or null if the card is rejected.
    /// </summary>
    private async Task<double?> TapAsync(EvseId evse, string card, CancellationToken stop)
    {
        long asked = Stopwatch.GetTimestamp();
        TaskCompletionSource<double> started = new();
        TypedPlug plug = new(world.Cables, world.Clock.Ledger, new Progress<CarEvent>(
            _ => started.TrySetResult(Stopwatch.GetElapsedTime(asked).TotalMilliseconds)));
        try
        {
            await world.Watchdog.WaitAsync("a card session", plug.ChargeAsync(
                new Presented(evse, Card: card), world.Data.Car, SocPermille, EnergyWh, stop));
            return await started.Task;
        }
        catch (DriveFailedException)
        {
            return null;
        }
    }
}
