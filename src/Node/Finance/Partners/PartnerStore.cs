using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Partners;

/// <summary>Stores what partners have sent, and which of them have had a credit limit.</summary>
internal sealed class PartnerStore(NodeStore store)
{
    /// <summary>The tables. Pass them to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension { get; } = new("partners", [
        """
        CREATE TABLE partner_details (
            company TEXT PRIMARY KEY, id TEXT NOT NULL, bytes BLOB NOT NULL,
            is_decided INTEGER NOT NULL) STRICT;
        CREATE TABLE partner_limits (name TEXT PRIMARY KEY, amount INTEGER NOT NULL) STRICT;
        """,
    ]);

    /// <summary>Skips a damaged row, which its partner replaces after the next start.</summary>
    public List<(SharedDetails Details, bool IsDecided)> ListDetails() =>
    [
        .. from row in store.Read(db => db.Select(
               "SELECT id, bytes, is_decided FROM partner_details ORDER BY company",
               row => (Id: row.GetString(0), Bytes: row.Blob(1), IsDecided: row.GetBoolean(2))))
           where $"{Digest.Of(row.Bytes)}" == row.Id
           select (new SharedDetails(PaymentAccounts.Codec.Decode(row.Bytes)), row.IsDecided),
    ];

    public void Put(SharedDetails details) => store.Write(db => db.Execute(
        """
        INSERT INTO partner_details VALUES (?1, ?2, ?3, 0) ON CONFLICT (company)
        DO UPDATE SET id = ?2, bytes = ?3, is_decided = 0 WHERE id <> ?2 OR bytes <> ?3
        """,
        details.Company.Value, details.Id, PaymentAccounts.Codec.Encode(details.Sent)));

    public void Remove(CompanyId company) => store.Write(db =>
        db.Execute("DELETE FROM partner_details WHERE company = ?1", company.Value));

    public void MarkDecided(SharedDetails details) => store.Write(db =>
        db.Execute("UPDATE partner_details SET is_decided = 1 WHERE id = ?1", details.Id));

    public bool HadLimit(CompanyId debtor, Currency currency) => store.Read(db => db.Select(
        "SELECT 1 FROM partner_limits WHERE name = ?1", _ => 1, $"{debtor}/{currency}")).Count > 0;

    public void NoteLimit(CompanyId debtor, Money limit) => store.Write(db => db.Execute(
        "INSERT OR IGNORE INTO partner_limits VALUES (?1, ?2)",
        $"{debtor}/{limit.Currency}", limit.Amount));
}
