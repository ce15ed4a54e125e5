using System.Diagnostics;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Import.Publishing.PublishedRecords;

namespace Tomada.Cli.Publish;

/// <summary>What a company has on the ledger, as its node reports it.</summary>
internal sealed class Published(IReadOnlyList<Body> all)
{
    private readonly ILookup<LocationId, PutEvse> _evses =
        all.OfType<PutEvse>().ToLookup(each => each.Location);

    private readonly ILookup<EvseId, SetEvseAvailability> _offers =
        all.OfType<SetEvseAvailability>().ToLookup(each => each.Evse);

    /// <summary>The records that can be shown and retired. "site" means "location".</summary>
    public static string[] Kinds { get; } = ["location", "site", "tariff", "evse"];

    public IEnumerable<Body> Prices => all.Where(each => each is PutTariff or PutOcpiTariff);

    public IEnumerable<PutLocation> Sites => all.OfType<PutLocation>();

    public IEnumerable<PutEvse> EvsesOf(PutLocation site) => _evses[site.Location];

    public SetEvseAvailability? OfferOf(PutEvse evse) => _offers[evse.Evse].FirstOrDefault();

    /// <exception cref="UserException">The company has none of that id.</exception>
    public Body Find(string kind, string id)
    {
        kind = kind == "site" ? "location" : kind;
        Body[] those = [.. all.Where(each => KindOf(each) == kind)];
        return those.FirstOrDefault(each => IdOf(each) == id || IdOf(each).Split('/')[1] == id)
            ?? throw UserException.Failed(those.Length == 0
                ? $"there is no {kind} '{id}', because you have not published any"
                : $"you have no {kind} '{id}'; use one of "
                    + string.Join(", ", those.Select(IdOf)));
    }

    /// <summary>Returns the transactions that remove it. A location goes with its last EVSE.
    /// </summary>
    public IEnumerable<Body> Withdrawals(Body found) => found switch
    {
        PutEvse evse => [new WithdrawEvse(evse.Evse)],
        PutTariff tariff => [new WithdrawTariff(tariff.Id)],
        PutOcpiTariff tariff => [new WithdrawTariff(tariff.Id)],
        PutLocation site => EvsesOf(site).ToArray() is { Length: > 0 } evses
            ? evses.Select(each => new WithdrawEvse(each.Evse))
            : [new WithdrawLocation(site.Location)],
        _ => throw new UnreachableException(found.Kind),
    };

    /// <summary>Describes what an applied transaction did.</summary>
    public static string Describe(Body body) => body switch
    {
        PutLocation site => $"Published location {site.Location}: {site.Name}, {site.City}.",
        PutEvse evse => $"Published EVSE {evse.Evse} with tariff {evse.Tariff}.",
        PutTariff or PutOcpiTariff => $"Published tariff {IdOf(body)}: {PriceWords.Of(body)}",
        WithdrawEvse evse => $"Withdrew EVSE {evse.Evse}. Existing reservations remain.",
        WithdrawTariff tariff => $"Withdrew tariff {tariff.Id}.",
        WithdrawLocation site => $"Withdrew location {site.Location}.",
        _ => throw new UnreachableException(body.Kind),
    };

    /// <summary>Returns the command that publishes it.</summary>
    public static string CommandOf(Body body) => body switch
    {
        PutEvse => "put-evse",
        PutTariff => "put-tariff",
        PutOcpiTariff => "put-ocpi-tariff",
        PutLocation => "put-location",
        _ => throw new UnreachableException(body.Kind),
    };

    private static string KindOf(Body body) => body switch
    {
        PutEvse => "evse",
        PutTariff or PutOcpiTariff => "tariff",
        PutLocation => "location",
        _ => "",
    };
}
