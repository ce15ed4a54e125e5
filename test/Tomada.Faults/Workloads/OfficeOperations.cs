using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>Staff created or revoked a credential.</summary>
/// <param name="Company">Their company.</param>
/// <param name="Name">The kind and a name that is used only once, such as car/office-7.</param>
/// <param name="IsRevocation">Whether they revoked it.</param>
public sealed record CredentialChange(CompanyId Company, string Name, bool IsRevocation)
    : Operation(Company)
{
    public override string Kind => "credential changes";

    protected override string Subject => $"{(IsRevocation ? "revocation" : "creation")} of {Name}";
}

/// <summary>Staff tried a credential that they had revoked.</summary>
/// <param name="Company">Their company.</param>
/// <param name="Name">The credential.</param>
/// <param name="IsListed">Whether the node had it again, so that only a hold could stop it.</param>
public sealed record CredentialUse(CompanyId Company, string Name, bool IsListed)
    : Operation(Company)
{
    public override string Kind => "revoked credentials";

    protected override string Subject => $"use of {Name}{(IsListed ? ", which is listed" : "")}";
}

/// <summary>Staff requested a payment file, and sent it to the bank.</summary>
/// <param name="Company">The payer.</param>
/// <param name="Reference">One payment.</param>
/// <param name="File">The ID of the file; null if the node held the payment.</param>
public sealed record PaymentOrder(CompanyId Company, string Reference, string? File)
    : Operation(Company)
{
    public override string Kind => "payment orders";

    protected override string Subject => $"order of {Reference} in {File ?? "no file"}";
}

/// <summary>Staff issued an invoice, and sent it to the buyer.</summary>
/// <param name="Company">The seller.</param>
/// <param name="Number">Its number.</param>
/// <param name="Content">The hash of its PDF file; null if the node held the invoice.</param>
public sealed record InvoiceIssue(CompanyId Company, string Number, string? Content)
    : Operation(Company)
{
    public override string Kind => "invoices";

    protected override string Subject => $"invoice {Number} with content {Content ?? "none"}";
}

/// <summary>Staff listed what their node has, when it should have everything.</summary>
/// <param name="Company">Their company.</param>
/// <param name="Since">The list need not cover earlier changes.</param>
/// <param name="Items">The credentials that are not revoked, the IDs of the payment files, and the
/// numbers of the issued invoices.</param>
public sealed record Inventory(
    CompanyId Company, DateTimeOffset Since, ImmutableHashSet<string> Items) : Operation(Company)
{
    public override string Kind => "inventories";

    protected override string Subject => $"inventory of {Items.Count} items";
}
