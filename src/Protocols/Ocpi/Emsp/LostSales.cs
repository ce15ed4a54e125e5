using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>
/// Lists the sales to a roaming partner that <c>ocpi.db</c> has, but a restored <c>drivers.db</c>
/// lacks. They are not booked again, because their invoice may have been sent.
/// </summary>
internal sealed class LostSales(OcpiContext context, EmspService emsp)
{
    public const string Problem = "sale-lost";

    public async Task ListAsync(string connection, CancellationToken ct)
    {
        if (context.Loss.UntilMs is not { } restoredMs
            || !context.Loss.IsWithin(CpoLimits.LostSessionsAskedFor, context.Clock.GetUtcNow()))
        {
            return;
        }

        // Staff must not get a problem again that they have dealt with.
        if (context.Database.Read(db => db.Number(
            "SELECT count(*) FROM pulls WHERE (connection, module, pulled_at) = (?1, ?2, ?3)",
            connection, Problem, restoredMs)) > 0)
        {
            return;
        }

        long after = 0;
        while (ReadPage(connection, after, restoredMs) is [.., var last] page)
        {
            ct.ThrowIfCancellationRequested();
            await Task.WhenAll(page.Select(each => Compare(connection, each))
                .OfType<OcpiProblem>().Select(context.Problems.RaiseAsync));
            after = last.Number;
        }

        await context.Database.WriteAsync(db => db.Execute(
            "INSERT OR REPLACE INTO pulls VALUES (?1, ?2, ?3, ?3)",
            connection, Problem, restoredMs));
    }

    private List<Sent> ReadPage(string connection, long after, long restoredMs) =>
        context.Database.Read(db => db.Select(
            """
            SELECT number, leg, id, party FROM emsp_sessions s
            WHERE number > ?2 AND +connection = ?1 AND body IS NOT NULL
                AND NOT EXISTS (SELECT 1 FROM emsp_cdrs WHERE leg = s.leg AND updated_at >= ?3)
            ORDER BY number LIMIT ?4
            """,
            row => new Sent(
                row.GetInt64(0), LegId.Parse(row.GetString(1)), row.GetString(2), row.GetString(3)),
            connection, after, restoredMs, EmspModuleLimits.SessionsPerWriteMax));

    private OcpiProblem? Compare(string connection, Sent sent)
    {
        List<IssuedCdr> cdrs = context.Database.Read(db => SessionTables.CdrsOf(db, sent.Leg));
        if (cdrs.Count == 0)
        {
            return emsp.Find(sent.Leg) is null
                ? Describe("has no CDR. Write it off, and bill it again with --card.")
                : null;
        }

        (bool isPending, Money? sale) = emsp.Bills.Read(rows =>
            (rows.FindMark(sent.Leg) is not null, rows.Outside.FindSale(sent.Leg)?.Sum.Total));
        decimal booked = sale is { } total
            ? total.Amount * new decimal(1, 0, 0, false, (byte)total.Currency.Exponent)
            : 0;
        OcpiFields cdr = new(cdrs[^1].Body);
        decimal billed = cdrs[^1].IsCredit ? 0 : cdr.Object("total_cost").Number("incl_vat");
        return isPending || billed == booked ? null : Describe(
            FormattableString.Invariant(
                $"has CDRs for {billed} {cdr.Text("currency")}, but invoice lines for {booked}. ")
            + "Invoice or credit the difference by hand, unless an invoice that you sent has it.");

        OcpiProblem Describe(string text) => new(
            connection, Problem, $"{sent.Leg}",
            $"After a restore, session {sent.Id} of {sent.Party} {text}")
        {
            IsAboutMoney = true,
        };
    }

    private sealed record Sent(long Number, LegId Leg, string Id, string Party);
}
