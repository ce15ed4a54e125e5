using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that publish and withdraw locations, tariffs and EVSEs.</summary>
internal static class StationMoves
{
    public static void PublishLocation(Turn turn)
    {
        Dice dice = turn.Dice;
        string zone = dice.Of("America/Bahia", "Europe/Lisbon", "Australia/Lord_Howe", "UTC");
        turn.Send(turn.Company, LedgerWorld.Site(turn.Company) with
        {
            Location = LocationOf(turn),
            LatitudeE6 = dice.Mostly(-12_970_000, -90_000_000, 90_000_000),
            TimeZone = turn.Or(zone, "America/Sao Paulo", "utc"),
            Hours = dice.OneIn(5) && Allows(turn, edition => edition.HasPlugPrices)
                ? Hours(turn)
                : null,
        });
    }

    public static void PublishTariff(Turn turn) => turn.Send(
        turn.Company,
        turn.Dice.OneIn(2)
            ? new PutTariff(TariffOf(turn), RandomTariffs.Simple(turn))
            : new PutOcpiTariff(TariffOf(turn), RandomTariffs.Ocpi(turn)));

    public static void PublishEvse(Turn turn)
    {
        Dice dice = turn.Dice;
        EvseId id = EvseOf(turn);
        TariffId[] tariffs =
            [TariffOf(turn), .. turn.State.TariffHashes.Keys.Where(x => x.Company == id.Company)];
        bool hasOwnPrices = dice.OneIn(3) && Allows(turn, edition => edition.HasPlugPrices);
        bool isFull = dice.OneIn(3) && Allows(turn, edition => edition.DescribesEvsesFully);
        ImmutableArray<Connector> connectors =
        [
            .. Enumerable.Range(1, dice.Mostly(2, 1, LedgerLimits.ConnectorsMax)).Select(
                number => new Connector(
                    turn.Or(number, 1),
                    isFull ? dice.Any<ConnectorStandard>() : (ConnectorStandard)dice.Of(1, 2, 3),
                    isFull ? dice.Any<PowerType>() : (PowerType)dice.Of(1, 2, 3),
                    dice.Mostly(150_000, 1, LedgerLimits.PowerWMax),
                    hasOwnPrices ? dice.Of<TariffId>(tariffs) : null)),
        ];
        turn.Send(turn.Company, new PutEvse(
            id,
            turn.State.Evses.GetValueOrDefault(id)?.Published.Location ?? LocationOf(turn),
            dice.Mostly(LedgerWorld.StationKey(id), new PublicKey(dice.Digest())),
            connectors,
            TariffOf(turn),
            isFull ? dice.Of(null, "1", "Vaga 3") : null,
            isFull ? dice.Of<Digest?>(null, dice.Digest()) : null,
            isFull ? dice.Maybe(3, dice.Any<ReservationGuarantee>()) : null));
    }

    /// <summary>Renews the offers that have run out, as the nodes of their CPOs would.</summary>
    public static void Offer(Turn turn)
    {
        foreach ((EvseId id, Evse evse) in turn.State.Evses)
        {
            if (!evse.IsWithdrawn && !evse.IsInService(turn.In(Turn.HourMs))
                && turn.State.Members.ContainsKey(id.Company))
            {
                turn.Send(id.Company, new SetEvseAvailability(
                    id, Availability.Available, turn.In(LedgerLimits.AvailabilityMaxMs)));
            }
        }
    }

    public static void SetAvailability(Turn turn)
    {
        long forMs = turn.Dice.Of(1, Turn.MinuteMs, Turn.DayMs);
        Timestamp until = turn.In(turn.Or(forMs, 0, LedgerLimits.AvailabilityMaxMs + 1));
        foreach (EvseId id in turn.Pick(turn.State.Evses.Keys))
        {
            turn.Send(
                id.Company, new SetEvseAvailability(id, turn.Dice.Any<Availability>(), until));
        }
    }

    public static void RemoveEvse(Turn turn)
    {
        foreach (EvseId id in turn.Pick(turn.State.Evses.Keys))
        {
            turn.Send(id.Company, new WithdrawEvse(id));
        }
    }

    public static void RemoveTariff(Turn turn) =>
        turn.Send(turn.Company, new WithdrawTariff(TariffOf(turn)));

    public static void RemoveLocation(Turn turn) =>
        turn.Send(turn.Company, new WithdrawLocation(LocationOf(turn)));

    /// <summary>Publishes a location and a tariff that no EVSE uses.</summary>
    public static void PublishSpares(Turn turn)
    {
        turn.Send(turn.Company, LedgerWorld.Site(turn.Company));
        turn.Send(
            turn.Company,
            new PutTariff(LedgerWorld.TariffOf(turn.Company), RandomTariffs.Simple(turn)));
    }

    public static void RemoveSpares(Turn turn)
    {
        turn.Send(turn.Company, new WithdrawLocation(LedgerWorld.Location(turn.Company)));
        turn.Send(turn.Company, new WithdrawTariff(LedgerWorld.TariffOf(turn.Company)));
    }

    /// <summary>Whether to use a feature: the edition has it, or the step errs.</summary>
    public static bool Allows(Turn turn, Func<Edition, bool> has) =>
        has(turn.State.Edition) || turn.Errs();

    private static OpenHours Hours(Turn turn)
    {
        Dice dice = turn.Dice;
        int from = dice.Of(0, 0, 90, 360);
        int until = turn.Or(dice.Of(OpenSpan.DayMinutes, 1_320), 1);
        return new OpenHours(
            [.. Enum.GetValues<Weekday>().Select(day => new OpenSpan(day, from, until))],
            [.. Dice.List(dice.Int(0, 2), Window)],
            [.. Dice.List(dice.Int(0, 2), Window)]);

        TimeWindow Window()
        {
            long inMs = dice.Long(0, 3 * Turn.DayMs);
            return new TimeWindow(turn.In(inMs), turn.In(inMs + dice.Long(1, 6 * Turn.HourMs)));
        }
    }

    // Each company has few ids, so that subjects often overwrite each other's rows.
    private static int NumberOf(Turn turn) => turn.SubjectDice.Int(1, 3);

    private static EvseId EvseOf(Turn turn) => LedgerWorld.Evse(turn.Company, NumberOf(turn));

    private static LocationId LocationOf(Turn turn) =>
        LocationId.Parse($"{turn.Company}/location-{NumberOf(turn) / 2}");

    private static TariffId TariffOf(Turn turn) =>
        TariffId.Parse($"{turn.Company}/tariff-{NumberOf(turn)}");
}
