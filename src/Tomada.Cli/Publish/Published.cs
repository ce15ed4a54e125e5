using System.Diagnostics;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Cli.Publish;

/// <summary>What a company has on the ledger, as its own node tells it.</summary>
internal sealed class Published(IReadOnlyList<Body> all)
{
    /// <summary>What can be named, shown and retired.</summary>
    public static string[] Kinds { get; } = ["site", "tariff", "evse"];

    public IEnumerable<Body> Prices => all.Where(each => each is PutTariff or PutOcpiTariff);

    public IEnumerable<PutLocation> Sites => all.OfType<PutLocation>();

    public IEnumerable<PutEvse> EvsesOf(PutLocation site) =>
        all.OfType<PutEvse>().Where(each => each.Location == site.Location);

    public SetEvseAvailability? OfferOf(PutEvse evse) =>
        all.OfType<SetEvseAvailability>().FirstOrDefault(each => each.Evse == evse.Evse);

    /// <exception cref="UserException">The company has none of that id.</exception>
    public Body Find(string kind, string id)
    {
        Body[] those = [.. all.Where(each => KindOf(each) == kind)];
        return those.FirstOrDefault(each => IdOf(each) == id || IdOf(each).Split('/')[1] == id)
            ?? throw UserException.Failed(those.Length == 0
                ? $"the company has no {kind} on the ledger"
                : $"the company has no {kind} '{id}'; there are "
                    + string.Join(", ", those.Select(IdOf)));
    }

    /// <summary>The transactions that take it away; a site leaves with the last of its EVSEs.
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

    public static string IdOf(Body body) => body switch
    {
        PutEvse evse => $"{evse.Evse}",
        PutTariff tariff => $"{tariff.Id}",
        PutOcpiTariff tariff => $"{tariff.Id}",
        PutLocation site => $"{site.Location}",
        _ => throw new UnreachableException(body.Kind),
    };

    /// <summary>What publishes it.</summary>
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
        PutLocation => "site",
        _ => "",
    };
}
