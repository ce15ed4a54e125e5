using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Which transactions are looked for; null where any will do.</summary>
/// <param name="Kind">As ProposeTrip.</param>
/// <param name="IsApplied">How it ended.</param>
/// <param name="Company">Who asked.</param>
internal sealed record EntryFilter(string? Kind, bool? IsApplied, CompanyId? Company)
{
    /// <summary>Whether an entry is a transaction that is looked for.</summary>
    public bool Matches(EntryView entry) => entry.Transaction is { Content: var content }
        && (Kind is null || content.Body.Kind == Kind)
        && (IsApplied is null || entry.Outcome!.IsApplied == IsApplied)
        && (Company is null || content.Company == Company);
}
