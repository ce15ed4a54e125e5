using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Prices a session by an OCPI tariff in full (OCPI 2.2.1, module Tariffs), in exact integers.
/// A session is cut wherever a restriction may begin or end to hold; in each piece the first
/// element that holds and has a dimension prices it. FLAT counts once. The step rounds up only the
/// dimension of time that was priced last, and energy, each by its last price. A reservation is
/// priced by its own elements alone, and rounded by itself. If it expired, a TIME of
/// RESERVATION_EXPIRES replaces that of RESERVATION, and the FLAT fees of both are due.
/// </summary>
public static class OcpiPricing
{
    private const long MsPerHour = 3_600_000;
    private const long WhPerKwh = 1_000;

    /// <summary>Elements that are matched against one piece in a step of work.</summary>
    private const int ElementsPerStep = 16;

    /// <summary>Reading a large tariff's restrictions takes as long as so many pieces.</summary>
    private const int SetupPieces = 16;

    /// <summary>
    /// Costs are kept in so many parts of a millionth: the least common multiple of Wh per kWh and
    /// ms per hour.
    /// </summary>
    internal const long PartsPerMicro = MsPerHour;

    private static readonly ReservationKind?[] s_groups =
        [ReservationKind.Reservation, ReservationKind.ReservationExpires, null];

    /// <summary>What the session costs.</summary>
    /// <param name="tariff">The pinned tariff, whose zones this program has
    /// (<see cref="ZoneData.Has"/>).</param>
    /// <param name="session">At most <see cref="LedgerLimits.SessionMsMax"/> long and
    /// <see cref="LedgerLimits.EnergyWhMax"/> large.</param>
    public static SessionPrice Price(OcpiTariff tariff, PricedSession session) =>
        Price(tariff, session, session.ReservationExpired);

    /// <summary>Cuts a session's periods wherever its prices may change. No rule uses this.
    /// </summary>
    public static IEnumerable<PricedPiece> Split(OcpiTariff tariff, PricedSession session) =>
        from cut in new SessionPieces(tariff, session).All()
        let time = cut.Piece.Activity == Activity.Parking
            ? PriceDimension.ParkingTime
            : PriceDimension.Time
        select new PricedPiece(
            cut.Piece, cut.At.PowerW, cut.Piece.Activity != Activity.Unbilled && s_groups.Any(
                x => IsOf(session, cut.Piece, x) && FirstOf(tariff, x, cut.At, time) is not null));

    /// <summary>
    /// Prices an expired reservation as edition 2 does, which differs from OCPI: it bills the TIME
    /// of both reservation elements, rounds each by itself, and applies the minimum price.
    /// </summary>
    internal static SessionPrice PriceAsEdition2(OcpiTariff tariff, PricedSession session) =>
        Price(tariff, session, expiresByOcpi: false);

    private static SessionPrice Price(OcpiTariff tariff, PricedSession session, bool expiresByOcpi)
    {
        Invariant.Require(
            ZoneData.Has(tariff.TimeZones),
            $"a tariff's time zones {tariff.TimeZones} are at hand");
        RequireBounded(session);
        List<Tally> tallies = [];
        SessionPieces pieces = new(tariff, session);
        foreach ((ChargingPeriod piece, Stretch at) in pieces.All())
        {
            foreach (ReservationKind? group in s_groups)
            {
                if (IsOf(session, piece, group))
                {
                    bool isTimeReplaced = expiresByOcpi && group == ReservationKind.Reservation
                        && HasExpiryTime(tariff, at);
                    Add(tallies, tariff, group, piece, at, billsTime: !isTimeReplaced);
                }
            }
        }

        if (expiresByOcpi)
        {
            // Each moment is billed once, so the time is rounded once. The minimum price is that
            // of a charging session, and there was none.
            RoundUp([.. tallies]);
            return PriceSum.Of(
                tariff with { MinPrice = null }, [.. tallies.Select(each => each.ToLine())]);
        }

        foreach (ReservationKind? group in s_groups)
        {
            RoundUp([.. tallies.Where(each => each.Group == group)]);
        }

        return PriceSum.Of(tariff, [.. tallies.Select(each => each.ToLine())]);
    }

    /// <summary>
    /// Estimates the steps of work (<see cref="WorkMeter"/>) that pricing one period takes.
    /// </summary>
    internal static long StepsOf(OcpiTariff tariff, TimeWindow window)
    {
        // An element can cut the period at two times of each day, two ages and two energies.
        long elements = tariff.Elements.Length;
        long days = tariff.UsesLocalTime()
            ? 1 + ((window.Until.UnixMs - window.From.UnixMs) / (24 * MsPerHour))
            : 0;
        long pieces = OcpiTariffSize.IsLarge(tariff)
            ? CountPieces(tariff, window, days)
            : 1 + (4 * elements) + (days * (1 + (2 * elements)));
        return pieces * (1 + (elements / ElementsPerStep));
    }

    /// <summary>A line's exact cost in parts of a millionth.</summary>
    internal static Int128 ExactCost(PriceLine line) => line.Type switch
    {
        PriceDimension.Energy =>
            (Int128)line.Billed * line.PriceMicros * (PartsPerMicro / WhPerKwh),
        PriceDimension.Flat => (Int128)line.PriceMicros * PartsPerMicro,
        _ => (Int128)line.Billed * line.PriceMicros,
    };

    /// <summary>
    /// Counts only the cuts that a tariff really has. By its number of elements, a large tariff
    /// would make every trip too complex to check.
    /// </summary>
    private static long CountPieces(OcpiTariff tariff, TimeWindow window, long days)
    {
        long amounts = tariff.Elements.Select(each => each.Restrictions).Sum(each => new[]
        {
            each?.MinWh, each?.MaxWh, each?.MinDurationS, each?.MaxDurationS,
        }.Count(amount => amount is not null));
        int[] minutes = [.. OcpiTariffSize.MinutesOf(tariff.Elements).Union([0, 24 * 60]).Order()];
        long gapMs = 60_000L * minutes.Skip(1).Zip(minutes, (next, each) => next - each).Min();
        long lengthMs = window.Until.UnixMs - window.From.UnixMs;
        return SetupPieces + amounts + days + Math.Min(days * minutes.Length, lengthMs / gapMs);
    }

    private static void RequireBounded(PricedSession session)
    {
        long energyWh = 0;
        for (int i = 0; i < session.Periods.Length; i++)
        {
            ChargingPeriod period = session.Periods[i];
            energyWh += period.EnergyWh;
            Invariant.Require(
                period.Window.From < period.Window.Until && period.EnergyWh >= 0
                    && (i == 0 || period.Window.From >= session.Periods[i - 1].Window.Until),
                "a session's periods follow one another");
        }

        Invariant.Require(
            session.Periods.IsEmpty || session.Periods[^1].Window.Until.UnixMs
                - session.Periods[0].Window.From.UnixMs <= 2 * LedgerLimits.SessionMsMax,
            "a priced session has bounded length");
        Invariant.Require(
            energyWh <= LedgerLimits.EnergyWhMax, "a priced session has bounded energy");
    }

    private static bool IsOf(PricedSession session, ChargingPeriod piece, ReservationKind? group) =>
        (piece.Activity == Activity.Reserved) == (group is not null)
        && (group != ReservationKind.ReservationExpires || session.ReservationExpired);

    private static bool HasExpiryTime(OcpiTariff tariff, Stretch at) =>
        FirstOf(tariff, ReservationKind.ReservationExpires, at, PriceDimension.Time) is not null;

    private static void Add(
        List<Tally> tallies,
        OcpiTariff tariff,
        ReservationKind? group,
        ChargingPeriod piece,
        Stretch at,
        bool billsTime)
    {
        bool isParking = piece.Activity == Activity.Parking;
        PriceDimension time = isParking ? PriceDimension.ParkingTime : PriceDimension.Time;
        long lengthMs = piece.Window.Until.UnixMs - piece.Window.From.UnixMs;
        if (billsTime && piece.Activity != Activity.Unbilled)
        {
            AddOne(time, lengthMs);
        }

        if (piece.EnergyWh > 0)
        {
            AddOne(PriceDimension.Energy, piece.EnergyWh);
        }

        if (!tallies.Exists(each => each.Group == group && each.Price.Type == PriceDimension.Flat))
        {
            AddOne(PriceDimension.Flat, 1);
        }

        void AddOne(PriceDimension dimension, long volume)
        {
            if (FirstOf(tariff, group, at, dimension) is not var (element, price))
            {
                return;
            }

            Tally? known = tallies.Find(
                each => each.Element == element && ReferenceEquals(each.Price, price));
            if (known is null)
            {
                known = new Tally(group, element, price, piece.Window.From);
                tallies.Add(known);
            }

            known.Volume += volume;
            known.Last = piece.Window.From;
        }
    }

    internal static (int Element, OcpiPrice Price)? FirstOf(
        OcpiTariff tariff, ReservationKind? group, Stretch at, PriceDimension dimension)
    {
        for (int i = 0; i < tariff.Elements.Length; i++)
        {
            OcpiElement element = tariff.Elements[i];
            if (element.Restrictions?.Reservation != group
                || element.Restrictions?.Hold(at) == false)
            {
                continue;
            }

            foreach (OcpiPrice price in element.Components)
            {
                if (price.Type == dimension)
                {
                    return (i + 1, price);
                }
            }
        }

        return null;
    }

    // OCPI 2.2.1, Tariffs 4.4: the step counts once for time, at its end, and once for energy.
    private static void RoundUp(ImmutableArray<Tally> group)
    {
        if (group.IsEmpty)
        {
            return;
        }

        Tally? energy = LastOf(group.Where(each => each.Price.Type == PriceDimension.Energy));
        Tally? time = LastOf(group.Where(each =>
            each.Price.Type is PriceDimension.Time or PriceDimension.ParkingTime));
        if (energy is not null)
        {
            Fill(energy, energy.Price.StepSize);
        }

        if (time is not null)
        {
            Fill(time, time.Price.StepSize * 1_000L);
        }

        void Fill(Tally last, long step)
        {
            long total = group.Where(each => each.Price.Type == last.Price.Type)
                .Sum(each => each.Volume);
            last.Step = ((total + step - 1) / step * step) - total;
        }
    }

    private static Tally? LastOf(IEnumerable<Tally> tallies) => tallies.MaxBy(each => each.Last);

    /// <summary>What one price of the tariff adds up to.</summary>
    private sealed class Tally(
        ReservationKind? group, int element, OcpiPrice price, Timestamp from)
    {
        public ReservationKind? Group => group;

        public int Element => element;

        public OcpiPrice Price => price;

        public long Volume { get; set; }

        public long Step { get; set; }

        public Timestamp Last { get; set; }

        public PriceLine ToLine()
        {
            PriceLine line = new(
                price.Type,
                group,
                element,
                from,
                Volume,
                Volume + Step,
                price.PriceMicros,
                price.VatMicros,
                0);
            Int128 cost = TariffEngine.HalfEven(ExactCost(line), PartsPerMicro);
            return line with { CostMicros = (long)cost };
        }
    }
}
