using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Finds the charges that a company can still dispute.</summary>
internal static class DisputableCharges
{
    public static string[] List(
        HistoryView history, CompanyId company, IEnumerable<Cdr> cdrs,
        IEnumerable<BrokenLeg> broken) =>
    [
        .. cdrs.Select(each => (Id: (ChargeId)each.Session, each.Total.Currency))
            .Concat(broken.Select(each => (Id: (ChargeId)each.Leg, each.Penalty.Currency)))
            .Where(each => DisputeOffer.Stands(
                history.Archive.Include(history.State, each.Id.Leg.Trip), company, each.Id,
                each.Currency))
            .Select(each => each.Id.ToString()),
    ];
}
