using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>Checks the credentials, payment files and invoices, which are not on the ledger.
/// </summary>
public static class OfficeChecker
{
    /// <summary>Returns the inconsistencies.</summary>
    public static IEnumerable<string> Check(
        IReadOnlyList<Operation> operations, IReadOnlyList<LossWindow> losses)
    {
        Operation[] accepted = [.. operations.Where(each => each.Response == Response.Accepted)];
        ILookup<(CompanyId, string), CredentialChange> revocations = operations
            .OfType<CredentialChange>().Where(each => each.IsRevocation)
            .ToLookup(each => (each.Company, each.Name));
        return
        [
            .. CheckUses(accepted.OfType<CredentialUse>(), revocations, losses),
            .. CheckOrders(accepted.OfType<PaymentOrder>()),
            .. CheckInvoices(accepted.OfType<InvoiceIssue>()),
            .. CheckInventories(accepted, revocations, losses),
        ];
    }

    /// <summary>Staff repeat their revocations before they confirm, so none may ever work.
    /// </summary>
    private static IEnumerable<string> CheckUses(
        IEnumerable<CredentialUse> uses, ILookup<(CompanyId, string), CredentialChange> revocations,
        IReadOnlyList<LossWindow> losses) =>
        from use in uses
        let revoked = revocations[(use.Company, use.Name)]
            .Where(each => each.Response == Response.Accepted && each.Until < use.From)
            .MaxBy(each => each.Until)
        where revoked is not null
        where !losses.Any(each => each.Kind == LossKind.Uncopied && each.Overlaps(revoked))
        select $"A revoked credential works again: {use.Describe()}, after {revoked.Describe()}.";

    private static IEnumerable<string> CheckOrders(IEnumerable<PaymentOrder> orders) =>
        from order in orders
        group order by order.Reference into same
        where same.Count() > 1
        select $"A payment was ordered twice: {Describe(same)}.";

    private static IEnumerable<string> CheckInvoices(IEnumerable<InvoiceIssue> invoices) =>
        from invoice in invoices
        group invoice by (invoice.Company, invoice.Number) into same
        where same.DistinctBy(each => each.Content).Count() > 1
        select $"An invoice number has two contents: {Describe(same)}.";

    private static IEnumerable<string> CheckInventories(
        Operation[] accepted, ILookup<(CompanyId, string), CredentialChange> revocations,
        IReadOnlyList<LossWindow> losses)
    {
        ILookup<CompanyId, Inventory> inventories =
            accepted.OfType<Inventory>().ToLookup(each => each.Company);
        return
            from change in accepted
            let lacking = inventories[change.Company].FirstOrDefault(each =>
                each.Since <= change.From && change.Until < each.From && Lacks(each, change))
            where lacking is not null
            where !losses.Any(each => each.Kind != LossKind.Temporary && each.Overlaps(change))
            select $"A change was lost: {change.Describe()} is missing in {lacking.Describe()}.";

        bool Lacks(Inventory inventory, Operation change) => change switch
        {
            CredentialChange { IsRevocation: true } each => inventory.Items.Contains(each.Name),
            CredentialChange each => !inventory.Items.Contains(each.Name)
                && !revocations[(each.Company, each.Name)].Any(x => x.From <= inventory.Until),
            PaymentOrder each => !inventory.Items.Contains(each.File!),
            InvoiceIssue each => !inventory.Items.Contains(each.Number),
            _ => false,
        };
    }

    private static string Describe(IEnumerable<Operation> operations) =>
        string.Join(", and ", operations.Select(each => each.Describe()));
}
