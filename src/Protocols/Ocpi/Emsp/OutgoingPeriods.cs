using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>
/// Writes the periods of a charge so that their receiver can price them. It takes the prices at the
/// start of each period, so a new one begins wherever they may change. No amount depends on this.
/// </summary>
internal sealed class OutgoingPeriods
{
    /// <summary>OCPI's numbers have four decimals, and 0.0001 hours are 360 ms.</summary>
    private const long MsPerUnit = 360;

    private const long MsPerSecond = 1_000;

    private readonly OcpiTariff? _tariff;
    private readonly List<PricedPiece> _pieces;
    private readonly SessionPrice? _price;

    /// <param name="charge">The charge.</param>
    /// <param name="tariff">Its tariff as it is sent, if it has one.</param>
    /// <param name="toWall">Converts a ledger time.</param>
    /// <param name="timeZone">The location's time zone.</param>
    public OutgoingPeriods(
        OwedCharge charge, OcpiTariff? tariff, Func<Timestamp, Timestamp> toWall, string timeZone)
    {
        _tariff = tariff;

        // The time price of a simple tariff also applies while the car is parked.
        bool isAllTime = charge.HasSimpleTariff && Prices.Any(x => x.Type == PriceDimension.Time);
        List<ChargingPeriod> periods = [];
        foreach (ChargingPeriod each in charge.Periods.Count > 0
            ? charge.Periods
            : [new(charge.Cdr.Period, Activity.Charging, charge.Cdr.EnergyWh)])
        {
            // A fast ledger clock can leave a period without any wall time.
            long from = Math.Max(
                toWall(each.Window.From).UnixMs, periods.LastOrDefault()?.Window.Until.UnixMs ?? 0);
            long until = Math.Max(toWall(each.Window.Until).UnixMs, from + 1);
            bool isTime = isAllTime && each.Activity == Activity.Parking;
            periods.Add(new(
                new(new(from), new(until)), isTime ? Activity.Charging : each.Activity,
                each.EnergyWh));
        }

        PricedSession session = new([.. periods], charge.IsNoShow, timeZone);
        if (tariff is null || periods.Sum(each => each.EnergyWh) > LedgerLimits.EnergyWhMax
            || periods[^1].Window.Until.UnixMs - periods[0].Window.From.UnixMs
                > LedgerLimits.SessionMsMax)
        {
            _pieces = periods.ConvertAll(each => new PricedPiece(each, 0, IsTimePriced: false));
            return;
        }

        _pieces = [.. OcpiPricing.Split(tariff, session)];
        _price = OcpiPricing.Price(tariff, session);
    }

    private IEnumerable<OcpiPrice> Prices =>
        _tariff?.Elements.SelectMany(each => each.Components) ?? [];

    private bool DependsOnPower => HasRule(each => (each.MinPowerW ?? each.MaxPowerW) is not null);

    /// <summary>Whether prices can change within a second, and not only with the local time.
    /// </summary>
    private bool NeedsMilliseconds => DependsOnPower
        || HasRule(x => (x.MinWh ?? x.MaxWh ?? x.MinDurationS ?? x.MaxDurationS) is not null);

    /// <summary>Rounds to four decimals, but never into another second, which could add or drop a
    /// whole billing step.</summary>
    public static decimal Hours(long ms)
    {
        long second = (ms + MsPerSecond - 1) / MsPerSecond * MsPerSecond;
        long units = Math.Clamp(
            (ms + (MsPerUnit / 2)) / MsPerUnit,
            ms == 0 ? 0 : ((second - MsPerSecond) / MsPerUnit) + 1, second / MsPerUnit);
        return units / 10_000m;
    }

    /// <summary>Returns what a receiver gets from the periods and the tariff. It is null if the
    /// receiver's version cannot express the prices, or OCPI has another rule than the ledger.
    /// </summary>
    public SessionPrice? FindPrice(OcpiVersion version)
    {
        bool isReserved = _pieces[0].Period.Activity == Activity.Reserved;
        if (version == OcpiVersion.V211
            && (_price?.Limit != MetLimit.None || isReserved || DependsOnPower))
        {
            return null;
        }

        // The ledger rounds up the kind of time that came last, and OCPI always the parking time.
        List<Activity> timed =
            [.. _pieces.Where(each => each.IsTimePriced).Select(each => each.Period.Activity)];
        bool roundsOtherTime = timed.Contains(Activity.Parking) && timed[^1] != Activity.Parking
            && Prices.Any(each =>
                each is { Type: PriceDimension.Time or PriceDimension.ParkingTime, StepSize: > 1 });

        // The ledger applies no minimum price to an unused reservation.
        bool skipsMinimum = _tariff?.MinPrice is not null
            && _pieces[^1].Period.Activity == Activity.Reserved;
        return roundsOtherTime || skipsMinimum ? null : _price;
    }

    /// <summary>Writes a wall time as precisely as the periods' starts.</summary>
    public string Time(Timestamp wall) => NeedsMilliseconds
        ? wall.ToDateTimeOffset().UtcDateTime
            .ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture)
        : OcpiJson.Time(wall.ToDateTimeOffset());

    /// <summary>Periods with the same written start become one, because backends identify a period
    /// by its start.</summary>
    public JsonArray Write(string? tariffId)
    {
        Dictionary<(Activity, bool), (long Ms, decimal Hours)> sums = [];
        JsonArray all = [];
        foreach (IGrouping<string, PricedPiece> same in
            _pieces.GroupBy(each => Time(each.Period.Window.From)))
        {
            JsonArray dimensions = new(
            [
                .. from each in same.SelectMany(piece => Measure(piece, sums))
                   group each.Volume by each.Type into type
                   select new JsonObject { ["type"] = type.Key, ["volume"] = type.Sum() },
            ]);
            all.Add((JsonNode)new JsonObject
            {
                ["start_date_time"] = same.Key,
                ["dimensions"] = dimensions,
                ["tariff_id"] = same.All(IsFree) ? null : tariffId,
            });
        }

        return all;
    }

    private bool HasRule(Func<PriceRestrictions, bool> matches) =>
        _tariff?.Elements.Any(each => each.Restrictions is { } rule && matches(rule)) == true;

    /// <summary>A flat fee can fall due during a pause.</summary>
    private bool IsFree(PricedPiece piece) =>
        piece.Period is { Activity: Activity.Unbilled, EnergyWh: 0 }
        && _price?.Lines.Any(each => each.From == piece.Period.Window.From) == false;

    private IEnumerable<(string Type, decimal Volume)> Measure(
        PricedPiece piece, Dictionary<(Activity, bool), (long Ms, decimal Hours)> sums)
    {
        // Each volume is a difference of rounded sums, so that the errors do not add up. It is
        // never zero, because the shortest time can cost a whole billing step.
        (TimeWindow window, Activity activity, long energyWh, _) = piece.Period;
        (long ms, decimal written) = sums.GetValueOrDefault((activity, piece.IsTimePriced));
        ms += window.Until.UnixMs - window.From.UnixMs;
        decimal hours = Math.Max(Hours(ms) - written, Hours(1));
        sums[(activity, piece.IsTimePriced)] = (ms, written + hours);
        if (activity is Activity.Charging or Activity.Unbilled || energyWh > 0)
        {
            yield return ("ENERGY", energyWh / 1_000m);
        }

        if (activity != Activity.Unbilled)
        {
            string type = activity switch
            {
                Activity.Reserved => "RESERVATION_TIME",
                Activity.Parking => "PARKING_TIME",
                _ => "TIME",
            };
            yield return (type, hours);
        }

        if (DependsOnPower)
        {
            yield return ("MIN_POWER", piece.PowerW / 1_000m);
            yield return ("MAX_POWER", piece.PowerW / 1_000m);
        }
    }
}
