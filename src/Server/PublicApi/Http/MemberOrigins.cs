using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// The other companies' pages that a reader's browser may read beside this node: to compare what
/// the companies signed, and to go on when this node is away.
/// </summary>
internal static class MemberOrigins
{
    /// <summary>
    /// In the order of ids from the company's own on, as in a ring. So each page is among those of
    /// some other company, also where there are more than
    /// <see cref="PublicApiLimits.OtherPagesMax"/>.
    /// </summary>
    /// <param name="pages">Those on the ledger, by id.</param>
    /// <param name="self">Whose node this is.</param>
    public static IEnumerable<PageOrigin> Of(
        IReadOnlyDictionary<CompanyId, PageOrigin> pages, CompanyId self) =>
        pages.Where(each => each.Key != self)
            .OrderBy(each => each.Key < self)
            .Select(each => each.Value)
            .Take(PublicApiLimits.OtherPagesMax);
}
