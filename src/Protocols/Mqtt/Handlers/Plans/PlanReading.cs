using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Reads a car's plan request; a refusal names the field and what is allowed.</summary>
public static class PlanReading
{
    /// <summary>Reads a request.</summary>
    /// <param name="request">As the car sent it.</param>
    /// <param name="now">The ledger clock: the earliest departure.</param>
    /// <param name="currencies">What stations here charge in, the most common first.</param>
    /// <param name="query">When the answer is true.</param>
    /// <param name="why">Otherwise the field and what is allowed there.</param>
    public static bool TryRead(
        PlanRequest request,
        Timestamp now,
        IReadOnlyList<Currency> currencies,
        [NotNullWhen(true)] out TripQuery? query,
        [NotNullWhen(false)] out string? why)
    {
        query = null;
        if (!VehicleModels.TryRead(request.Vehicle, out VehicleModel? vehicle, out string? wrong))
        {
            why = $"body.vehicle: {wrong}";
            return false;
        }

        try
        {
            query = Read(request, vehicle, now, currencies);
            why = null;
            return true;
        }
        catch (FormatException refused)
        {
            why = $"body.{refused.Message}";
            return false;
        }
    }

    private static Timestamp DepartureOf(PlanRequest request, Timestamp now)
    {
        Timestamp latest = now.Plus(TripPlanLimits.DepartureAheadMax);
        if (request.Departure > latest)
        {
            throw new FormatException($"departure: {request.Departure}; expected at most {latest}");
        }

        return request.Departure is { } at && at > now ? at : now;
    }

    /// <summary>Returns the currency of the driver's price caps, or the most common one.</summary>
    private static Currency CurrencyOf(PlanRequest request, IReadOnlyList<Currency> currencies)
    {
        Currency usual = currencies.Count > 0 ? currencies[0] : Currency.Brl;
        Currency asked =
            request.PriceMax?.Currency ?? request.PricePerKwhMax?.Currency ?? usual;
        return asked == usual || currencies.Contains(asked)
            ? asked
            : throw new FormatException(
                $"{(request.PriceMax is null ? "pricePerKwhMax" : "priceMax")}: {asked}; stations "
                + $"here charge in {string.Join(", ", currencies.Append(usual).Distinct())}");
    }

    private static TripQuery Read(
        PlanRequest request,
        VehicleModel vehicle,
        Timestamp now,
        IReadOnlyList<Currency> currencies)
    {
        return new TripQuery
        {
            From = Place("from", request.From),
            To = Place("to", request.To),
            Vias = [.. (request.Via ?? []).Select(via => new ViaPlace(
                Place("via", via.Place), TimeSpan.FromMilliseconds(via.StayMs ?? 0, 0)))],
            Departure = DepartureOf(request, now),
            WindowsFrom = now.Plus(TripPlanLimits.ReserveWithin),
            Vehicle = request.BatteryWh is { } wh ? vehicle.WithBattery(wh) : vehicle,
            SpeedMaxKmh = request.SpeedMaxKmh ?? RoutingLimits.DefaultTopSpeedKmh,
            PayloadKg = request.PayloadKg,
            TemperatureC = request.TemperatureC,
            StartSocPermille = request.StartSocPermille,
            ReserveSocPermille = request.ReserveSocPermille ?? 100,
            ArrivalSocPermille = request.ArrivalSocPermille,
            ChargeMaxPermille = request.ChargeMaxPermille ?? 1000,
            Objective = ObjectiveOf(request.Objective),
            Connectors = [.. (request.Connectors ?? []).Select(Connector)],
            Currency = CurrencyOf(request, currencies),
            OtherCurrencies = [.. currencies],
            MixCurrencies = request.MixCurrencies == true,
            AllowUnreserved = request.AllowUnreserved == true,
            PreferCompanies = Companies("preferCompanies", request.PreferCompanies),
            AvoidCompanies = Companies("avoidCompanies", request.AvoidCompanies),
            PlansMax = request.PlansMax ?? 3,
            WaitMax = request.WaitMaxMs is { } ms
                ? TimeSpan.FromMilliseconds(ms, 0)
                : TimeSpan.FromHours(2),
            PriceMax = request.PriceMax,
            PricePerKwhMax = request.PricePerKwhMax,
        };
    }

    private static Objective ObjectiveOf(PlanObjective? objective) => objective switch
    {
        PlanObjective.Cheapest => Objective.Cheapest,
        PlanObjective.FewestStops => Objective.FewestStops,
        PlanObjective.Greenest => Objective.Greenest,
        _ => Objective.Fastest,
    };

    private static PlaceId Place(string field, string text) => IdRules.IsName(text)
        ? PlaceId.Parse(text)
        : throw new FormatException(
            $"{field}: '{text}'; expected {IdRules.NameAllowed}, or latitude,longitude");

    private static ImmutableSortedSet<CompanyId> Companies(
        string field, ImmutableArray<string>? names) => [.. (names ?? []).Select(each =>
            CompanyId.TryParse(each, out CompanyId company)
                ? company
                : throw new FormatException(
                    $"{field}: '{each}'; expected {CompanyId.Allowed}"))];

    private static ConnectorStandard Connector(string name) =>
        ConnectorStandards.Find(name) ?? throw new FormatException(
            $"connectors: '{name}'; expected an OCPI connector type, such as IEC_62196_T2_COMBO");
}
