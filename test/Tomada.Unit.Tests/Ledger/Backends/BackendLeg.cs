using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Backends;

/// <summary>
/// A confirmed leg at B's first EVSE, which has no station key. Its usual report has 20 kWh from
/// minute 1 to 21 of the window. At 2.00 per kWh that costs 40.00, and the cap is 50.00.
/// </summary>
internal sealed class BackendLeg
{
    private readonly LedgerWorld _world;
    private readonly int _slot;

    public BackendLeg(
        LedgerWorld world, int slot = 1, CompanyId? home = null, OcpiTariff? tariff = null)
    {
        (_world, _slot) = (world, slot);
        world.Apply(B, Published);
        LegRequest request = Leg(Evse(B), slot);
        if (tariff is not null)
        {
            world.Apply(B, new PutOcpiTariff(TariffOf(B), tariff));
            request = request with { Tariff = world.State.TariffHashes[TariffOf(B)] };
        }

        Id = new LegId(world.Confirm(home ?? A, request), 1);
    }

    public static PutEvse Published { get; } =
        Plug(Evse(B)) with { StationKey = null, Keeps = ReservationGuarantee.Promised };

    /// <summary>
    /// 12.00 per hour reserved, 2.00 for a no-show, 2.00 per kWh, 3.00 per hour of charging and
    /// 6.00 per hour of parking.
    /// </summary>
    public static OcpiTariff Detailed { get; } = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Time, 12_000_000, null, 60)],
                new PriceRestrictions { Reservation = ReservationKind.Reservation }),
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 2_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement(
            [
                new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1),
                new OcpiPrice(PriceDimension.Time, 3_000_000, null, 60),
                new OcpiPrice(PriceDimension.ParkingTime, 6_000_000, null, 60),
            ]),
        ],
        null,
        null,
        LocalClock.Version);

    public LegId Id { get; }

    public SessionId Session => new(Id, 1);

    public Leg Now => _world.State.Trips[Id.Trip].Legs[0];

    public Cdr? Cdr => LegReports.CdrOf(_world.State, Id);

    public UseLeg Use => new(Id, Secret(_slot), At(1));

    public Timestamp At(int minutes) => Slot(_slot).From.Plus(TimeSpan.FromMinutes(minutes));

    public ReportLeg Report(long energyWh = 20_000) =>
        Report(21, new ReportedPeriod(At(1), Activity.Charging, energyWh));

    public ReportLeg Report(int endMinute, params ReportedPeriod[] periods) => LegReports.Report(
        _world.State, Id, new ReportedPeriods([.. periods], At(endMinute)), ChargeWitness.Backend);

    /// <summary>Advances the clock to a minute of the window, and submits UseLeg.</summary>
    public BackendLeg UseAt(int minute)
    {
        _world.AppendAt(At(minute));
        _world.Apply(B, Use);
        return this;
    }
}
