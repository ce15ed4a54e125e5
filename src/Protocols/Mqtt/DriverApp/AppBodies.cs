using System.Text.Json.Serialization;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.DriverApp;

/// <summary>A charge point, by the names that a driver knows.</summary>
internal sealed record Place(
    string Evse, string Operator, string? Location, string? Address, string? Label)
{
    /// <summary>Looks the names up. An EVSE that has left the ledger has only its operator.
    /// </summary>
    public static Place Of(LedgerState state, EvseId id)
    {
        PutEvse? evse = state.Evses.GetValueOrDefault(id)?.Published;
        PutLocation? at = evse is null ? null : state.Locations.GetValueOrDefault(evse.Location);
        string? address = at is null || at.Address.Contains(at.City, StringComparison.Ordinal)
            ? at?.Address
            : $"{at.Address}, {at.City}";
        return new Place(
            id.ToString(), state.Members.GetValueOrDefault(id.Company)?.Name ?? id.Company.Value,
            at?.Name, address, evse?.Label);
    }
}

internal sealed record AppProblem(string Code, string Detail);

internal sealed record AppCompany(string Name, SupportContact Support, string? PushKey);

internal sealed record AppGuest(string? Url);

internal sealed record AppCredential(string Company, string Car, string Secret);

internal sealed record AppPairing(string Code, int ValidMinutes = 0);

internal sealed record AppAccount(string? Name, AppCard[] Cards, AppReport[] Reports);

internal sealed record AppCard(long Number, string Name, string Status, DateTimeOffset? ExpiresAt);

internal sealed record AppCardChoice(long Number);

internal sealed record AppReport(
    string Id, Place Place, string Problem, string At, bool IsResolved);

internal sealed record AppNewReport(Guid Id, string Evse, string Problem, string? Comment = null);

internal sealed record AppSubscription(
    string Endpoint, [property: JsonPropertyName("p256dh")] string Key, string Auth,
    string Language);

internal sealed record AppEndpoint(string Endpoint);

internal sealed record AppReceipts(AppReceipt[] Items, AppAmount[] Totals, bool IsCut);

internal sealed record AppAmount(long Amount, string Currency)
{
    public static AppAmount? Of(Money? money) =>
        money is { } known ? new(known.Amount, known.Currency.ToString()) : null;
}

/// <summary>A session or a no-show fee. It has no cost while staff must decide it.</summary>
internal sealed record AppReceipt(
    string Id, Place Place, string From, string Until, long EnergyWh, AppAmount? Cost, string State,
    bool IsReserved, string? Card, string? Cdr)
{
    public bool? IsFee { get; init; }

    /// <summary>The cost before a refund.</summary>
    public AppAmount? Original { get; init; }

    public AppRetail? Retail { get; init; }

    /// <summary>Only a receipt that was requested by its ID has these.</summary>
    public AppDetails? Details { get; init; }
}

/// <summary>The parts of a cost under a plan, in minor units.</summary>
internal sealed record AppRetail(string Plan, long Energy, long Fees, long Tax);

/// <summary>Explains a cost. All prices include tax, as they did before the start.</summary>
/// <param name="Lines">The list prices. Empty under a plan.</param>
/// <param name="Energy">The part of the cost that pays for energy, in minor units.</param>
/// <param name="Tax">The tax in the cost, in minor units.</param>
/// <param name="FeeReason">NO_SHOW, FREED, CANCELED or REPLACED.</param>
/// <param name="FeeUntil">The time up to which a fee counts.</param>
internal sealed record AppDetails(
    AppLine[] Lines, long Energy, long Tax, string? FeeReason, string? FeeUntil);

/// <summary>A priced line. Its quantity is in Wh or milliseconds.</summary>
internal sealed record AppLine(
    string Type, string? Reservation, long Billed, long PriceMicros, long CostMicros);

/// <summary>The driver's prices by tariff. Without a plan, the public tariffs apply.</summary>
internal sealed record AppPrices(string? Plan, AppTariff[] Items);

internal sealed record AppTariff(string Id, string Hash, AppUnitPrices? Ac, AppUnitPrices? Dc);

internal sealed record AppUnitPrices(
    [property: JsonConverter(typeof(OcpiTariffConverter))] OcpiTariff Ocpi, long FeePerKwhMicros,
    long FeePerSessionMicros, bool IsExcluded);

internal sealed class OcpiTariffConverter() : CodecConverter<OcpiTariff>(OcpiTariff.Codec);

/// <summary>The content of a push message. The app's service worker displays it.</summary>
internal sealed record AppNotification(string Title, string Body, string Tag, string Address);

/// <summary>Serializes the bodies that the node exchanges with its own driver app.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(AppAccount))]
[JsonSerializable(typeof(AppCardChoice))]
[JsonSerializable(typeof(AppCompany))]
[JsonSerializable(typeof(AppCredential))]
[JsonSerializable(typeof(AppEndpoint))]
[JsonSerializable(typeof(AppGuest))]
[JsonSerializable(typeof(AppNewReport))]
[JsonSerializable(typeof(AppNotification))]
[JsonSerializable(typeof(AppPairing))]
[JsonSerializable(typeof(AppPrices))]
[JsonSerializable(typeof(AppProblem))]
[JsonSerializable(typeof(AppReceipts))]
[JsonSerializable(typeof(AppSubscription))]
internal sealed partial class AppJson : JsonSerializerContext;
