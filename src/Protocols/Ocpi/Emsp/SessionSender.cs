using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Pushes stored sessions and CDRs to their backend, and serves its pulls.</summary>
internal sealed class SessionSender
{
    /// <summary>The outbox kinds. The key of both is the session's OCPI ID.</summary>
    public const string SessionKind = "emsp-session";
    public const string CdrKind = "emsp-cdr";

    /// <summary>The problem of a CDR that the backend keeps rejecting.</summary>
    public const string RejectedProblem = "cdr-rejected";

    /// <summary>The problem of a credit for which the backend gets no credit CDR.</summary>
    public const string CreditProblem = "cdr-credit";

    private const string Delivered = "delivered";

    private readonly OcpiContext _context;
    private readonly SessionFollower _follower;

    public SessionSender(OcpiContext context, SessionFollower follower)
    {
        (_context, _follower) = (context, follower);
        context.Outbox.Register(SessionKind, SendSessionAsync);

        // In OCPI 2.1.1 both have one ID, and ev-server loses a CDR that overlaps its session.
        context.Outbox.Register(CdrKind, SendCdrsAsync, after: (SessionKind, OcpiVersion.V211));
        context.Problems.Handle(RejectedProblem, ResolveAsync);
        context.Routes.Map(
            new(HttpMethod.Get, ModuleIds.Sessions, OcpiSide.Sender, "",
                DataKind: ObjectKind.Session),
            (request, _) => PageAsync(request, "emsp_sessions", "body IS NOT NULL"));
        context.Routes.Map(
            new(HttpMethod.Get, ModuleIds.Cdrs, OcpiSide.Sender, "", DataKind: ObjectKind.Cdr),
            (request, _) => PageAsync(
                request, "emsp_cdrs",
                request.Partner.Connection.HasCreditCdrs ? "TRUE" : "NOT is_credit"));
        context.Routes.Map(
            new(HttpMethod.Put, ModuleIds.Sessions, OcpiSide.Sender,
                "{session_id}/charging_preferences", ObjectKind.Other),
            (_, _) => Task.FromResult(OcpiReply.Ok("NOT_POSSIBLE")));
    }

    /// <summary>Sends a session's CDRs in order, so that a credit never precedes its CDR.</summary>
    public async Task<OcpiResponse?> SendCdrsAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiPartner partner = item.Partner;
        foreach (IssuedCdr cdr in _context.Database.Read(db => Unsent(db, partner.Name, item.Key)))
        {
            bool isListed = cdr.IsCredit && !partner.Connection.HasCreditCdrs;
            bool isPulled = partner is { IsRegistered: true, IsEmsp: true }
                && !partner.Offers(ModuleIds.Cdrs, OcpiSide.Receiver);
            OcpiResponse? response = isListed || isPulled
                ? null
                : await partner.SendAsync(
                    CallOf(HttpMethod.Post, ModuleIds.Cdrs, ObjectKind.Cdr, cdr.Body), ct);

            // A conflict means that an earlier attempt arrived, and only its response was lost.
            if (response is { IsSuccess: false, HttpStatus: not 409 })
            {
                return await FailAsync(item, cdr, response);
            }

            await _context.Database.WriteAsync(db =>
            {
                SessionTables.MarkSent(db, cdr.Id);
                OcpiProblems.Clear(db, partner.Name, RejectedProblem, item.Key);
                if (isListed)
                {
                    ListCredit(db, partner.Name, cdr);
                }
            });
        }

        return null;
    }

    private static OcpiCall CallOf(
        HttpMethod method, string module, ObjectKind kind, JsonObject body, params string[] path) =>
        new(method, module, OcpiSide.Receiver, [.. path])
        {
            Body = body,
            BodyKind = kind,
            From = new OcpiFields(body).Party(),
            To = new OcpiFields(body).Object("cdr_token").Party(),
        };

    private static List<IssuedCdr> Unsent(SqliteConnection db, string connection, string session) =>
        SessionTables.FindLeg(db, connection, session) is { } leg
            ? SessionTables.CdrsOf(db, leg, onlyUnsent: true)
            : [];

    private async Task<OcpiReply> PageAsync(OcpiRequest request, string table, string condition)
    {
        // A backend that continues from the time of this request would skip what is being written.
        await _follower.Stored;
        PageQuery query = request.ReadPage();
        long after = request.ReadCursorNumber();
        int limit = Math.Min(query.Limit, EmspModuleLimits.PageSizeMax);
        string matching = $"FROM {table} WHERE connection = ?1 AND updated_at >= ?2 "
            + $"AND updated_at < ?3 AND {condition} AND "
            + (request.Sender is null ? "?4 IN ('', cpo)" : "party = ?4");
        object[] values =
        [
            request.Partner.Name, query.From?.ToUnixTimeMilliseconds() ?? 0,
            query.To?.ToUnixTimeMilliseconds() ?? long.MaxValue,
            (request.Sender?.Company ?? request.Partner.Connection.MemberOf(request.To))?.Value
                ?? "",
        ];
        return _context.Database.Read(db =>
        {
            // The inner query sorts only numbers from the index, and reads no body.
            List<(long Number, byte[] Body)> rows = db.Select(
                $"SELECT number, body FROM {table} WHERE number IN (SELECT number {matching} "
                    + "AND number > ?5 ORDER BY number LIMIT ?6 OFFSET ?7) ORDER BY number",
                row => (row.GetInt64(0), row.Blob(1)),
                [.. values, after, limit + 1, query.Offset]);
            return OcpiReply.Page(
                rows.Take(limit).Select(each => SessionTables.Parse(each.Body)),
                db.Number($"SELECT count(*) {matching}", values),
                rows.Count > limit
                    ? rows[limit - 1].Number.ToString(CultureInfo.InvariantCulture)
                    : null);
        });
    }

    private async Task<OcpiResponse?> SendSessionAsync(OutboxItem item, CancellationToken ct)
    {
        JsonObject? body = _context.Database.Read(db =>
            SessionTables.FindLeg(db, item.Partner.Name, item.Key) is { } leg
                ? SessionTables.Find(db, leg)!.Body
                : null);
        if (body is null || !item.Partner.Offers(ModuleIds.Sessions, OcpiSide.Receiver))
        {
            return item.Partner.IsRegistered ? null : OcpiResponse.NotSent("It is not registered.");
        }

        OcpiParty party = new OcpiFields(body).Party();
        return await item.Partner.SendAsync(
            CallOf(
                HttpMethod.Put, ModuleIds.Sessions, ObjectKind.Session, body, party.CountryCode,
                party.PartyId, item.Key),
            ct);
    }

    private async Task<OcpiResponse> FailAsync(OutboxItem item, IssuedCdr cdr, OcpiResponse failed)
    {
        if (failed.Outcome != OcpiOutcome.Rejected)
        {
            return failed;
        }

        if (item.Failures + 1 >= OcpiLimits.RejectionsUntilListed)
        {
            await _context.Problems.RaiseAsync(new OcpiProblem(
                item.Partner.Name, RejectedProblem, item.Key,
                $"The backend has not accepted CDR {cdr.Id}. {failed.Why} The node keeps retrying. "
                    + $"If the backend already has this CDR, choose '{Delivered}'.")
            {
                Actions = ["retry", Delivered],
                IsAboutMoney = true,
            });
        }

        // The outbox would list the rejection a second time.
        return OcpiResponse.NotSent(failed.Why);
    }

    private void ListCredit(SqliteConnection db, string connection, IssuedCdr credit)
    {
        OcpiFields cdr = new(credit.Body);
        decimal amount = -cdr.Object("total_cost").Number("incl_vat");
        if (amount > 0)
        {
            string id = cdr.Text("credit_reference_id");
            _context.Problems.Raise(db, new OcpiProblem(
                connection, CreditProblem, id,
                FormattableString.Invariant($"CDR {id} of {cdr.Text("currency")} {amount} was ")
                    + "credited, and OCPI 2.1.1 has no credit CDR. Cancel it in the backend. Any "
                    + "amount that is still owed arrives as a new CDR.")
            {
                IsAboutMoney = true,
            });
        }
    }

    private Task<string?> ResolveAsync(OcpiProblem problem, string action, CancellationToken ct) =>
        _context.Database.WriteAsync<string?>(db =>
        {
            if (action == Delivered && Unsent(db, problem.Connection, problem.Key) is [var cdr, ..])
            {
                SessionTables.MarkSent(db, cdr.Id);
            }

            _context.Outbox.Mark(
                db, problem.Connection, CdrKind, problem.Key, OutboxPriority.Money);
            return null;
        });
}
