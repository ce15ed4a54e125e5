using Tomada.Api.Control;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>A card of company A charges at an OCPP charging station of company B.</summary>
internal sealed class DemoCard(DemoWorld world)
{
    private const string Card = "04A1B2C3D4E5F6";
    private const string UnknownCard = "08F3A9C1";
    private const int EnergyWh = 3_000;
    private const long HourMs = 3_600_000;

    public async Task RunAsync(CancellationToken stop)
    {
        int cards = 1 + (world.Backends is null ? 0 : DemoBackends.Cards);
        await world.A.Control.AddCardAsync(new AddCardRequest(Card, Label: "Davi"), stop);
        await world.UntilAsync(
            $"the card list of {world.A.Name} to reach {world.B.Name}",
            () => world.B.Control.CardStatusAsync(stop),
            status => status.Members.Any(each => each.Received?.Cards >= cards),
            stop);
        PlannerEvse evse = (await world.UnusedEvsesAsync(world.B, stop))
            .MaxBy(each => each.Connectors.Max(connector => connector.PowerMaxW))!;
        bool isRejected = !await ChargeAsync(evse, UnknownCard, stop);
        world.Prove(
            Criterion.Exactly(
                "unknown-card", isRejected ? 1 : 0, 1, "rejection",
                $"A charging station of {world.B.Name} rejects a card that no member has issued."));

        if (!await ChargeAsync(evse, Card, stop))
        {
            throw DemoWorld.Failure($"The card of {world.A.Name} was rejected at {evse.Id}.");
        }

        Cdr? cdr = await world.UntilAsync(
            "the card session to be billed",
            async () => (await world.A.Control.CdrsAsync(null, stop)).Items
                .FirstOrDefault(each => each.Evse == evse.Id),
            found => found?.State == CdrState.Accepted,
            stop);
        world.Prove(
            Criterion.Exactly(
                "card-session", (int)cdr!.EnergyWh, EnergyWh, "Wh",
                $"Davi taps a card of {world.A.Name} there, and charges "
                + $"{CarText.Energy(EnergyWh)} for {cdr.Total}. The ledger has the CDR, but not "
                + "the card."),
            ["bills", $"{cdr.Session}"],
            ("amount", cdr.Total.Amount));
    }

    /// <summary>Taps a card and charges at full power. Returns false if it is rejected.</summary>
    private async Task<bool> ChargeAsync(PlannerEvse evse, string card, CancellationToken stop)
    {
        await using Cable cable =
            await Cable.PlugAsync(world.Cables, evse.Id, TimeProvider.System, stop);
        await cable.SendAsync(new CableLine(CableKind.Plug) { Card = card }, stop);
        CableLine? answer = await world.Watchdog.WaitAsync(
            "a card to be authorized", cable.ReadAsync(stop));
        if (answer?.Kind != CableKind.Started)
        {
            return false;
        }

        long chargingMs = EnergyWh * HourMs / evse.Connectors.Max(each => each.PowerMaxW);
        long endMs = await LedgerMsAsync(stop) + chargingMs;
        await world.UntilAsync(
            "the car to charge", () => LedgerMsAsync(stop), now => now >= endMs, stop);
        await cable.SendAsync(new CableLine(CableKind.Unplug, EnergyWh: EnergyWh), stop);
        await world.Watchdog.WaitAsync("the card session to end", cable.ReadAsync(stop));
        return true;
    }

    private async Task<long> LedgerMsAsync(CancellationToken stop) =>
        Timestamp.Parse((await world.B.Control.StatusAsync(stop)).LedgerNow).UnixMs;
}
