using System.Collections.Immutable;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// How many sessions a second get their CDR: by a plain price list, and by one of OCPI with day,
/// night, parking and a tax.
/// </summary>
internal static class ClearingPrices
{
    private const int NightMicros = 1_490_000;
    private const int DayMicros = 2_290_000;
    private const int Vat = 180_000;
    private const int Readings = 5;

    public static OcpiTariff Ocpi { get; } = new(
        Currency.Brl,
        TaxIncluded.No,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Energy, DayMicros, Vat, 1)],
                new PriceRestrictions(StartTime: new TimeOnly(7, 0), EndTime: new TimeOnly(22, 0))),
            new OcpiElement(
            [
                new OcpiPrice(PriceDimension.Energy, NightMicros, Vat, 1),
                new OcpiPrice(PriceDimension.ParkingTime, 6_000_000, Vat, 60),
                new OcpiPrice(PriceDimension.Flat, 500_000, Vat, 1),
            ]),
        ],
        null,
        null,
        ZoneData.Newest);

    public static IEnumerable<Criterion> Measure(ClearingWorld world, double least)
    {
        ImmutableArray<ClearingWorld.Charge> charges = world.Charges;
        byte[][] bytes = [.. charges.Select(each => Cdr.Codec.Encode(each.Cdr))];
        double hashes = ClearingBench.Rate(charges.Length, () =>
        {
            foreach (byte[] each in bytes)
            {
                Digest.Of(each);
            }
        });
        double plain = ClearingBench.Rate(charges.Length, () =>
        {
            foreach (ClearingWorld.Charge each in charges)
            {
                CdrRules.Compute(
                    each.Session, each.Request, ClearingWorld.Price, each.Cdr.IssuedAt, null);
            }
        });
        string peer = $"SHA-256 of the same CDRs, {BenchReport.Number(hashes)} /s";
        yield return ClearingBench.AtLeast("priced-cdrs", plain, least, peer, hashes);

        SessionReadings[] readings = [.. charges.Select(each => ReadingsOf(each.Session))];
        double ocpi = ClearingBench.Rate(charges.Length, () =>
        {
            for (int i = 0; i < readings.Length; i++)
            {
                ClearingWorld.Charge each = charges[i];
                CdrRules.Compute(
                    each.Session, each.Request, Ocpi, readings[i], each.Cdr.IssuedAt, null);
            }
        });
        yield return ClearingBench.AtLeast("priced-cdrs-ocpi", ocpi, least, peer, hashes);
    }

    /// <summary>Evenly from start to end; in the last stretch the car only stands there.</summary>
    private static SessionReadings ReadingsOf(Session session)
    {
        long stepMs = (session.LastAt.UnixMs - session.Start.At.UnixMs) / (Readings - 1);
        return new SessionReadings(
            "America/Bahia",
            [
                .. Enumerable.Range(0, Readings).Select(i => new TimedReading(
                    new Timestamp(session.Start.At.UnixMs + (i * stepMs)),
                    session.Start.MeterWh
                        + (session.EnergyWh * Math.Min(i, Readings - 2) / (Readings - 2)))),
            ]);
    }
}
