using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>A time in which no price changes, and what an hour would cost in it.</summary>
/// <param name="Window">The time.</param>
/// <param name="Charging">An hour of charging with its energy. Rates only serve to compare.</param>
/// <param name="Parking">An hour of parking, in the same unit.</param>
public sealed record RatedSlot(TimeWindow Window, Int128 Charging, Int128 Parking);

/// <summary>Shows when a tariff makes charging and parking cheap. The rules do not use it.
/// </summary>
public static class OcpiRates
{
    private const long Million = 1_000_000;
    private const long WPerKw = 1_000;

    /// <summary>Cuts the time after a session's periods wherever a price may change.</summary>
    /// <param name="tariff">The tariff.</param>
    /// <param name="before">The session up to the window. It may have no periods.</param>
    /// <param name="window">The time to cut.</param>
    /// <param name="powerW">The power at which the car would charge.</param>
    /// <param name="billsTime">False if only the energy of charging is billed.</param>
    public static List<RatedSlot> List(
        OcpiTariff tariff, PricedSession before, TimeWindow window, long powerW, bool billsTime)
    {
        PricedSession whole =
            before with { Periods = before.Periods.Add(new(window, Activity.Parking, 0)) };
        return
        [
            .. from each in new SessionPieces(tariff, whole).All()
               where each.Piece.Window.From >= window.From
               let charging = each.At with { PowerW = powerW }
               let time = billsTime ? PriceOf(charging, PriceDimension.Time) : 0
               select new RatedSlot(
                   each.Piece.Window,
                   (time * WPerKw) + (PriceOf(charging, PriceDimension.Energy) * powerW),
                   PriceOf(each.At, PriceDimension.ParkingTime) * WPerKw),
        ];

        Int128 PriceOf(Stretch at, PriceDimension dimension)
        {
            if (OcpiPricing.FirstOf(tariff, null, at, dimension) is not var (_, price))
            {
                return 0;
            }

            bool addsTax = tariff.TaxIncluded is not (TaxIncluded.Yes or TaxIncluded.NotApplicable);
            return (Int128)price.PriceMicros * (Million + (addsTax ? price.VatMicros ?? 0 : 0));
        }
    }
}
