using System.Diagnostics;
using System.Globalization;
using System.Text;
using Tomada.Common;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.PublicApi.Network;

/// <summary>Writes the daily totals as CSV. Every row states its unit and meaning.</summary>
internal static class StatisticsCsv
{
    private const string Count = "count";

    public static string Write(IEnumerable<DaySum> sums)
    {
        StringBuilder text =
            new("day,company,measure,unit,value,value_unit,amount,description\r\n");
        foreach (DaySum sum in sums)
        {
            (string? unit, string description) = Describe(sum.Measure);
            decimal? amount = null;
            if (unit is null)
            {
                decimal minorUnit = new(1, 0, 0, false, (byte)Currency.Parse(sum.Unit).Exponent);
                unit = string.Create(CultureInfo.InvariantCulture, $"{minorUnit} {sum.Unit}");
                amount = sum.Value * minorUnit;
            }

            text.Append(Csv.Row(
                DateTime.UnixEpoch.AddDays(sum.Day)
                    .ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
                sum.Company, EnumNames.UpperSnake($"{sum.Measure}"), sum.Unit, sum.Value, unit,
                amount, description));
        }

        return text.ToString();
    }

    /// <summary>The unit is null for money, which is stored in the currency's minor unit.</summary>
    private static (string? Unit, string Description) Describe(DayMeasure measure) => measure switch
    {
        DayMeasure.Sessions => (Count, "Charging sessions"),
        DayMeasure.EnergyWh => ("Wh", "Energy delivered"),
        DayMeasure.ChargingMs => ("ms", "Duration of all sessions"),
        DayMeasure.RoamingSessions => (Count, "Sessions of other companies' drivers"),
        DayMeasure.RoamingEnergyWh => ("Wh", "Energy delivered to other companies' drivers"),
        DayMeasure.Revenue => (null, "Amount billed minus credits"),
        DayMeasure.RoamingRevenue => (null, "Amount billed to other companies minus credits"),
        DayMeasure.TripsAsked => (Count, "Trips requested"),
        DayMeasure.TripsRefused => (Count, "Trips rejected for the cause in 'unit'"),
        DayMeasure.TripsWaited => (Count, "Trips that joined the waiting list"),
        DayMeasure.LegsRefused => (Count, "Reservations rejected for the cause in 'unit'"),
        DayMeasure.LegsBroken => (Count, "Reservations that the operator did not honor"),
        DayMeasure.TripsConfirmed => (Count, "Trips confirmed"),
        DayMeasure.TripsExpired => (Count, "Trips that expired unconfirmed"),
        DayMeasure.TripsServed => (Count, "Trips served from the waiting list"),
        DayMeasure.LegsUnused => (Count, "No-shows"),
        DayMeasure.Paid => (null, "Amount due after netting whether paid yet or not"),
        DayMeasure.Owed => (null, "Amount owed between companies before netting"),
        DayMeasure.Debts => (Count, "Number of debts before netting"),
        DayMeasure.Payments => (Count, "Number of payments due after netting"),
        _ => throw new UnreachableException($"{measure}"),
    };
}
