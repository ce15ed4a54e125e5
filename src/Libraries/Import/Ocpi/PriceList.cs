using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>A price list and for whom and when it holds.</summary>
/// <param name="Id">Its name here.</param>
/// <param name="Tariff">The prices.</param>
/// <param name="Type">OCPI's TariffType; null: for every session.</param>
/// <param name="From">From then on; null: always was.</param>
/// <param name="Until">Until then; null: has no end.</param>
public sealed record PriceList(
    TariffId Id, OcpiTariff Tariff, string? Type, Timestamp? From, Timestamp? Until)
{
    /// <summary>
    /// Whether it prices a car that comes with its own company's contract. Others are for who pays
    /// at the station, or chose to charge in a cheap, fast or green way.
    /// </summary>
    public bool IsForRoaming => Type is null or "REGULAR";

    /// <summary>Of a tariff that came clean out of the import.</summary>
    public static PriceList Of(JsonObject tariff, TariffId id, OcpiTariff prices) => new(
        id,
        prices,
        tariff.Text("type"),
        OcpiTimes.Read(tariff, "start_date_time"),
        OcpiTimes.Read(tariff, "end_date_time"));

    public bool HoldsAt(Timestamp time) => !(time < From) && !(time >= Until);

    /// <summary>Whether both hold for the same session at some time: nobody knows the price.
    /// </summary>
    public bool Disputes(PriceList other) => Type == other.Type
        && !(Until <= other.From) && !(other.Until <= From);
}
